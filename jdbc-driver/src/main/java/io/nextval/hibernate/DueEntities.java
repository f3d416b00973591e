package io.nextval.hibernate;

import static java.util.Objects.requireNonNull;

import io.nextval.jdbc.DocumentNumberer;
import io.nextval.numbering.Batches;
import io.nextval.numbering.Databases;
import io.nextval.numbering.Document;
import io.nextval.numbering.DueRows;
import io.nextval.numbering.SequenceName;

import org.hibernate.HibernateException;
import org.hibernate.Session;
import org.hibernate.annotations.CreationTimestamp;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.engine.spi.SharedSessionContractImplementor;
import org.hibernate.mapping.Column;
import org.hibernate.mapping.PersistentClass;
import org.hibernate.mapping.SingleTableSubclass;
import org.hibernate.mapping.Table;
import org.hibernate.metamodel.mapping.JdbcMapping;
import org.hibernate.type.descriptor.WrapperOptions;
import org.jspecify.annotations.Nullable;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The rows of an attribute with {@code afterCommit}. Thread-safe.
 *
 * <p>It stores a number with plain SQL. An update of the entity would raise its version, and fail
 * the application's next update; an HQL UPDATE would empty the entity's whole cache region.
 */
final class DueEntities implements DueRows {
    private final NextvalCluster cluster;
    private final EntityRows rows;
    private final MappedAttribute attribute;
    private final Definition definition;
    private final SessionFactoryImplementor factory;
    private final DocumentNumberer.Listener listener;
    private final Shape shape;
    private final String dueIds;
    private volatile @Nullable String keyPrefix;

    DueEntities(NextvalCluster cluster, EntityRows rows, DocumentNumberer.Listener listener) {
        this.cluster = cluster;
        this.rows = rows;
        this.attribute = rows.attribute;
        this.definition = attribute.definition();
        this.factory = rows.sessions.factory();
        this.listener = listener;
        this.shape =
                new Shape(
                        attribute.type() == IdType.STRING,
                        !definition.series().isEmpty(),
                        definition.date().isEmpty()
                                ? Dates.NONE
                                : attribute.setsDate() ? Dates.SET_IF_NULL : Dates.GIVEN);
        Stream<String> created =
                Stream.of(rows.persister.getPropertyNames())
                        .filter(
                                name ->
                                        AnnotatedMember.annotation(
                                                        rows.persister.getMappedClass(),
                                                        name,
                                                        CreationTimestamp.class)
                                                != null);
        String age =
                Stream.concat(Stream.of(definition.date()).filter(name -> !name.isEmpty()), created)
                        .distinct()
                        .map(name -> "e." + name + ", ")
                        .collect(Collectors.joining());
        this.dueIds =
                "select "
                        + rows.id()
                        + rows.from()
                        + " where e."
                        + attribute.name()
                        + " is null"
                        + (rows.isFinal == null ? "" : " and " + rows.isFinal)
                        + " order by "
                        + age
                        + rows.id();
    }

    @Override
    public String name() {
        return rows.name();
    }

    @Override
    public SequenceName sequence() {
        return rows.sequence();
    }

    @Override
    public Shape shape() {
        return shape;
    }

    @Override
    public Map<Object, Document> read(List<Object> ids) {
        return rows.read(ids);
    }

    @Override
    public @Nullable Object id(String text) {
        return KeyForm.value(rows.persister.getIdentifierType().getReturnedClass(), text);
    }

    @Override
    public String keyPrefix() {
        String prefix = keyPrefix;
        if (prefix == null) {
            PersistentClass entity = requireNonNull(attribute.entity());
            // Such an entity sees only some rows of its table, and would take the others for
            // deleted.
            boolean seesPart = entity instanceof SingleTableSubclass || entity.getWhere() != null;
            String table =
                    sql(requireNonNull(attribute.property()).getValue().getTable())
                            + '.'
                            + column(attribute.name())
                            + (seesPart ? '.' + entity.getJpaEntityName() : "");
            prefix =
                    rows.sessions.read(
                            rows.tenant,
                            session ->
                                    session.doReturningWork(
                                            connection ->
                                                    Databases.keyPrefix(
                                                            connection,
                                                            table,
                                                            cluster.settings().database(),
                                                            rows.tenant)));
            keyPrefix = prefix;
        }
        return prefix;
    }

    @Override
    public void prepare(SequenceName sequence) throws SQLException {
        if (definition.sequence().hasTenant() && cluster.schemaAction() == SchemaAction.CREATE) {
            cluster.create(sequence, definition.startWith(), definition);
        }
    }

    @Override
    public void announce(Document row) throws Exception {
        listener.numbered(
                new DocumentNumberer.Numbered(
                        row.id(),
                        requireNonNull(row.number()),
                        row.series(),
                        row.date(),
                        row.tenant()));
    }

    @Override
    public List<Object> due(int limit) {
        List<Object> ids =
                rows.sessions.read(
                        rows.tenant,
                        session ->
                                session.createSelectionQuery(dueIds, Object.class)
                                        .setMaxResults(
                                                rows.inJava == null ? limit : Integer.MAX_VALUE)
                                        .getResultList());
        if (rows.inJava == null) {
            return ids;
        }
        return Batches.of(ids).stream()
                .flatMap(batch -> batch.stream().map(read(batch)::get))
                .filter(row -> row != null && row.isFinal())
                .map(Document::id)
                .limit(limit)
                .toList();
    }

    @Override
    public List<Change> store(List<Change> changes) throws SQLException {
        List<Change> made = new ArrayList<>();
        for (Table table : attribute.tables()) {
            made.addAll(
                    rows.sessions.write(rows.tenant, session -> store(session, table, changes)));
        }
        made.forEach(
                change ->
                        CommitListeners.evict(
                                rows.persister, change.after().id(), change.after().tenant()));
        if (factory.getSessionFactoryOptions().isQueryCacheEnabled()) {
            boolean unused =
                    rows.sessions.read(
                            rows.tenant,
                            session -> {
                                factory.getCache()
                                        .getTimestampsCache()
                                        .invalidate(
                                                rows.persister.getSynchronizedQuerySpaces(),
                                                (SharedSessionContractImplementor) session);
                                return true;
                            });
        }
        return made;
    }

    /** With JTA, Hibernate closes its handle of the connection after each step. */
    private List<Change> store(Session session, Table table, List<Change> changes) {
        List<Object> locked =
                session.doReturningWork(connection -> lock(session, connection, table, changes));
        Map<Object, Document> now = locked.isEmpty() ? Map.of() : rows.read(session, locked);
        List<Change> made =
                changes.stream()
                        .filter(change -> change.before().equals(now.get(change.before().id())))
                        .toList();
        session.doWork(connection -> update(session, connection, table, made));
        return made;
    }

    private void update(Session session, Connection connection, Table table, List<Change> made)
            throws SQLException {
        String id = sql(table.getPrimaryKey().getColumn(0));
        boolean setsDate = shape.dates() == Dates.SET_IF_NULL;
        try (PreparedStatement update =
                connection.prepareStatement(
                        "UPDATE "
                                + sql(table)
                                + " SET "
                                + column(attribute.name())
                                + " = ?"
                                + (setsDate ? ", " + column(definition.date()) + " = ?" : "")
                                + " WHERE "
                                + id
                                + " = ?")) {
            for (Change change : made) {
                bind(session, update, 1, mapping(attribute.name()), number(change.after()));
                if (setsDate) {
                    bind(session, update, 2, mapping(definition.date()), date(change.after()));
                }
                bind(session, update, setsDate ? 3 : 2, idMapping(), change.after().id());
                update.addBatch();
            }
            Databases.updateEach(update);
        }
    }

    private List<Object> lock(
            Session session, Connection connection, Table table, List<Change> changes)
            throws SQLException {
        String id = sql(table.getPrimaryKey().getColumn(0));
        List<Change> padded = Batches.padded(changes);
        List<Object> locked = new ArrayList<>();
        try (PreparedStatement lock =
                connection.prepareStatement(
                        Databases.locking(connection, id, sql(table), id, padded.size()))) {
            for (int i = 0; i < padded.size(); i++) {
                bind(session, lock, i + 1, idMapping(), padded.get(i).before().id());
            }
            try (ResultSet row = lock.executeQuery()) {
                while (row.next()) {
                    locked.add(
                            idMapping()
                                    .getJdbcValueExtractor()
                                    .extract(row, 1, (WrapperOptions) session));
                }
            }
        }
        return locked;
    }

    /**
     * Gives an object the number of its row, and the date if the numbering sets that. Returns the
     * number.
     */
    Object copy(Document row, Object entity) throws SQLException {
        List<String> names = List.of(rows.persister.getPropertyNames());
        Object number = number(row);
        rows.persister.setValue(entity, names.indexOf(attribute.name()), number);
        if (shape.dates() == Dates.SET_IF_NULL) {
            rows.persister.setValue(entity, names.indexOf(definition.date()), date(row));
        }
        return number;
    }

    private Object number(Document row) throws SQLException {
        String text = requireNonNull(row.number());
        try {
            return shape.storesText()
                    ? text
                    : attribute.type().id(Long.parseLong(text), sequence());
        } catch (HibernateException e) {
            throw new SQLException(e.getMessage(), "22003", e);
        }
    }

    private @Nullable Object date(Document row) {
        LocalDate date = row.date();
        return date == null
                        || mapping(definition.date()).getJavaTypeDescriptor().getJavaTypeClass()
                                == LocalDate.class
                ? date
                : java.sql.Date.valueOf(date);
    }

    @SuppressWarnings("unchecked") // Hibernate's binder has no type argument
    private static void bind(
            Session session,
            PreparedStatement statement,
            int index,
            JdbcMapping mapping,
            @Nullable Object value)
            throws SQLException {
        mapping.getJdbcValueBinder()
                .bind(
                        statement,
                        mapping.convertToRelationalValue(value),
                        index,
                        (WrapperOptions) session);
    }

    private JdbcMapping idMapping() {
        return (JdbcMapping) rows.persister.getIdentifierType();
    }

    private JdbcMapping mapping(String name) {
        return rows.persister.findAttributeMapping(name).getSingleJdbcMapping();
    }

    private String column(String name) {
        return sql(
                requireNonNull(attribute.entity())
                        .getProperty(name)
                        .getValue()
                        .getColumns()
                        .get(0));
    }

    private String sql(Column column) {
        return column.getQuotedName(factory.getJdbcServices().getDialect());
    }

    private String sql(Table table) {
        return table.getQualifiedName(factory.getSqlStringGenerationContext());
    }
}
