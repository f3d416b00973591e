package io.nextval.server.cli.ranges;

import io.nextval.server.cli.ids.LocalCatalog;
import io.nextval.server.cli.ids.LocalColumn;
import io.nextval.server.cli.ids.LocalSequence;
import io.nextval.server.cli.ids.RangeRecord;
import io.nextval.server.cli.ids.ResolvedFile;
import io.nextval.server.cli.ids.ResolvedFile.Served;
import io.nextval.server.cli.ranges.Database.Identity;
import io.nextval.sql.model.QualifiedName;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * What a database's section of the id file selects.
 *
 * @param served those of the file, and those that a takeover would create
 * @param reserved the columns that draw from {@code id_reserve.sql}, with the cluster's sequences
 */
record Catalog(
        Identity identity,
        ResolvedFile file,
        List<Served> served,
        Map<LocalColumn, QualifiedName> reserved) {
    static Catalog read(Database database, Statement statement) throws SQLException {
        Identity identity = database.identify(statement);
        ResolvedFile file = database.section().resolve(statement.getConnection());
        if (!identity.site().hasReserve()) {
            return new Catalog(identity, file, file.served(), Map.of());
        }
        Map<LocalColumn, QualifiedName> reserved = Queries.reserved(statement);
        LocalCatalog keys = LocalCatalog.read(statement.getConnection());
        List<Served> served = new ArrayList<>(file.served());
        for (LocalColumn column : reserved.keySet()) {
            LocalSequence missing = sequenceFor(column);
            QualifiedName name = database.section().selects(missing) ? missing.name() : null;
            for (Map.Entry<QualifiedName, List<LocalColumn>> named : file.named().entrySet()) {
                name = named.getValue().contains(column) ? named.getKey() : name;
            }
            if (name != null
                    && served.stream().noneMatch(each -> each.columns().contains(column))
                    && file.others().stream().noneMatch(other -> column.equals(other.owner()))) {
                List<LocalColumn> columns = List.of(column);
                served.add(new Served(name, missing, columns, keys.references(columns)));
            }
        }
        return new Catalog(identity, file, served, reserved);
    }

    private static LocalSequence sequenceFor(LocalColumn column) {
        return new LocalSequence(
                0,
                new QualifiedName(column.schema(), column.table() + '_' + column.name() + "_seq"),
                "bigint",
                1,
                1,
                Long.MAX_VALUE,
                1,
                null,
                true,
                false,
                column,
                List.of());
    }

    Member member(Served each) {
        return new Member(
                identity.site(),
                each.sequence(),
                each.columns(),
                each.references(),
                each.columns().stream().filter(reserved::containsKey).toList());
    }

    /** Whether a line {@code sequence} stands for it, and not only a pattern. */
    boolean isNamed(Served each) {
        return file.named().containsKey(each.clusterName());
    }

    /** Returns the cluster's sequence that has given a sequence its ids; null if none has. */
    @Nullable QualifiedName source(Served each) {
        RangeRecord record = RangeRecord.of(each.sequence().comment());
        QualifiedName source = record == null ? null : record.sequence();
        for (LocalColumn column : each.columns()) {
            source = reserved.getOrDefault(column, source);
        }
        return source;
    }
}
