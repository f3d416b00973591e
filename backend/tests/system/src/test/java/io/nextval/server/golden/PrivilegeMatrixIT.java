package io.nextval.server.golden;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.testkit.golden.GoldenRunner;
import io.nextval.testkit.golden.PrivilegeMatrix;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;

/** Checks the privileges in {@code privileges.txt} over JDBC on one node. */
@Timeout(120)
@Tag("thorough")
class PrivilegeMatrixIT {
    private static final String URL = "jdbc:nextval:mem:PrivilegeMatrixIT";
    private static final int CELLS_MIN = 200;

    /** With {@code -Dnextval.golden.write=true} the outcomes are written into the file. */
    @Test
    void eachStatementIsAllowedWithThePrivilegesThatTheTableSays()
            throws SQLException, IOException {
        List<PrivilegeMatrix.Cell> cells =
                PrivilegeMatrix.run(GoldenRunner.DIRECTORY, GoldenRunner.target(URL));
        if (Boolean.getBoolean("nextval.golden.write")) {
            Path file = GoldenRunner.DIRECTORY.resolve("privileges.txt");
            Files.writeString(file, PrivilegeMatrix.rewritten(GoldenRunner.DIRECTORY, cells));
            return;
        }

        assertThat(cells).hasSizeGreaterThan(CELLS_MIN);
        List<PrivilegeMatrix.Cell> wrong =
                cells.stream().filter(cell -> !cell.actual().equals(cell.expected())).toList();
        assertThat(wrong).as(PrivilegeMatrix.text(wrong)).isEmpty();
    }
}
