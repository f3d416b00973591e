package io.nextval.server.cli.workbook;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;

/** The kinds of file that hold a workbook. The first bytes decide, and not the name. */
public enum Container {
    /** The container of .xlsx, and also of .xlsb and .ods. */
    ZIP,
    /** The container of .xls, and of any encrypted workbook. */
    OLE,
    NONE;

    /** A pipe is {@link #NONE}, because the index of a workbook is at its end. */
    public static Container of(Path file) throws IOException {
        if (!Files.isRegularFile(file)) {
            return NONE;
        }
        try (InputStream in = Files.newInputStream(file)) {
            return switch (HexFormat.of().formatHex(in.readNBytes(4))) {
                case "504b0304" -> ZIP;
                case "d0cf11e0" -> OLE;
                default -> NONE;
            };
        }
    }
}
