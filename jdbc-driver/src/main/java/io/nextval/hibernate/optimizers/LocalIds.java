package io.nextval.hibernate.optimizers;

import static io.nextval.client.LogText.oneLine;

import io.nextval.hibernate.mapping.BootAccess;
import io.nextval.routing.url.GlobalName;
import io.nextval.routing.url.GlobalSequences;

import org.hibernate.MappingException;
import org.hibernate.SessionFactory;
import org.hibernate.SessionFactoryObserver;
import org.hibernate.boot.Metadata;
import org.hibernate.boot.model.naming.Identifier;
import org.hibernate.boot.model.relational.QualifiedTableName;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.id.IdentityGenerator;
import org.hibernate.id.IncrementGenerator;
import org.hibernate.id.enhanced.SequenceStyleGenerator;
import org.hibernate.id.enhanced.TableGenerator;
import org.hibernate.mapping.Column;
import org.hibernate.mapping.PersistentClass;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * Finds the entities whose ids a wrapping URL cannot make global, because they come from no
 * sequence of Hibernate's. The start fails if the URL lists the sequence behind such an id, and the
 * cluster has it too: both would then issue the same ids. Other entities cause a warning. Neither
 * applies if the database's sequence has a range. Hibernate calls this class once, at the end of
 * its start.
 */
public final class LocalIds implements SessionFactoryObserver {
    private static final long serialVersionUID = 1L;
    private static final int TIMEOUT_SECONDS = 5;
    private static final Logger LOGGER = Logger.getLogger("io.nextval.hibernate");

    private final transient Metadata metadata;
    private boolean isWrapped;

    public LocalIds(Metadata metadata) {
        this.metadata = metadata;
    }

    @Override
    public void sessionFactoryCreated(SessionFactory created) {
        SessionFactoryImplementor factory = (SessionFactoryImplementor) created;
        List<String> repeating = List.of();
        try {
            Map<String, Object> generators = localGenerators(factory);
            if (!generators.isEmpty() && BootAccess.isAllowed(factory)) {
                repeating =
                        BootAccess.read(factory, database -> check(database, generators, factory));
            }
        } catch (SQLException | RuntimeException | LinkageError e) { // no evidence stops nothing
            LOGGER.log(
                    isWrapped ? Level.INFO : Level.FINE,
                    oneLine(
                            "cannot check whether the cluster also issues the ids of IDENTITY entities: "
                                    + e));
        }
        if (!repeating.isEmpty()) {
            throw new MappingException(
                    oneLine(
                            "these entities take their ids from the database, although nextval.sequences lists their sequences and the Nextval cluster has them, so other databases would get the same ids: %s. Replace their @GeneratedValue with @NextvalSequence. If their ids are to stay local for now, list only the other sequences in nextval.sequences"
                                    .formatted(String.join(", ", repeating))));
        }
    }

    /** Returns the generators by the names of their root entities. */
    private static Map<String, Object> localGenerators(SessionFactoryImplementor factory) {
        Map<String, Object> generators = new TreeMap<>();
        factory.getMappingMetamodel()
                .forEachEntityDescriptor(
                        entity ->
                                SequenceGenerators.withDelegates(entity.getGenerator()).stream()
                                        .filter(LocalIds::isLocal)
                                        .forEach(
                                                each ->
                                                        generators.put(
                                                                entity.getRootEntityName(), each)));
        return generators;
    }

    /** On a database without sequences, such as MySQL, Hibernate emulates one with a table. */
    private static boolean isLocal(Object generator) {
        return generator instanceof IdentityGenerator
                || generator instanceof TableGenerator
                || generator instanceof IncrementGenerator
                || (generator instanceof SequenceStyleGenerator style
                        && !style.getDatabaseStructure().isPhysicalSequence());
    }

    /** Returns each entity whose sequence is on the cluster, with that sequence. */
    private List<String> check(
            Connection database, Map<String, Object> generators, SessionFactoryImplementor factory)
            throws SQLException {
        List<String> repeating = new ArrayList<>();
        isWrapped = database.isWrapperFor(GlobalSequences.class);
        if (!isWrapped) {
            return repeating;
        }
        GlobalSequences global = database.unwrap(GlobalSequences.class);
        Set<String> ranged = global.namesWithRanges();
        List<String> local = new ArrayList<>();
        for (Map.Entry<String, Object> each : generators.entrySet()) {
            if (!(each.getValue() instanceof IdentityGenerator
                    && ranged.contains(idColumn(each.getKey(), database, factory)))) {
                local.add(each.getKey());
            }
        }
        if (!local.isEmpty()) {
            LOGGER.warning(
                    oneLine(
                            "these entities take their ids from a table or have the strategy IDENTITY, so other databases can get the same ids: %s. Unless that is intended, use a global sequence or @NextvalSequence"
                                    .formatted(String.join(", ", local))));
        }
        Map<String, GlobalName> filled = global.columnsFilledLocally();
        for (Map.Entry<String, Object> each : generators.entrySet()) {
            GlobalName sequence =
                    each.getValue() instanceof SequenceStyleGenerator emulated
                            ? global.find(
                                    factory.getSqlStringGenerationContext()
                                            .format(
                                                    emulated.getDatabaseStructure()
                                                            .getPhysicalName()))
                            : each.getValue() instanceof IdentityGenerator
                                    ? filled.get(idColumn(each.getKey(), database, factory))
                                    : null;
            if (sequence != null && isOnCluster(global, sequence)) {
                repeating.add(each.getKey() + " (" + sequence.name() + ')');
            }
        }
        return repeating;
    }

    /** Returns {@code schema.table.column}. */
    private String idColumn(String name, Connection database, SessionFactoryImplementor factory)
            throws SQLException {
        PersistentClass entity = metadata.getEntityBinding(name);
        QualifiedTableName table = BootAccess.nameOf(entity.getRootTable(), factory);
        Identifier schema =
                table.getSchemaName() != null ? table.getSchemaName() : table.getCatalogName();
        String current = schema != null ? schema.getText() : database.getSchema();
        Column column = entity.getIdentifier().getColumns().get(0);
        return (current != null ? current : database.getCatalog())
                + '.'
                + table.getTableName().getText()
                + '.'
                + column.getName();
    }

    private static boolean isOnCluster(GlobalSequences global, GlobalName sequence)
            throws SQLException {
        String outage = global.outage();
        if (outage != null) {
            throw new SQLException("the cluster is unavailable: " + outage);
        }
        try (PreparedStatement query =
                global.clusterConnection()
                        .prepareStatement(
                                "SELECT name FROM nextval.sequences WHERE \"schema\" = ? AND name = ?")) {
            query.setQueryTimeout(TIMEOUT_SECONDS);
            query.setString(1, sequence.schema());
            query.setString(2, sequence.name());
            try (ResultSet rows = query.executeQuery()) {
                return rows.next();
            }
        }
    }
}
