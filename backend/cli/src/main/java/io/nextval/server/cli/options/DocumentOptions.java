package io.nextval.server.cli.options;

import io.nextval.server.cli.documents.cells.ExportStates;
import io.nextval.server.cli.documents.source.DescribedTable;
import io.nextval.server.cli.documents.source.DocumentColumns;
import io.nextval.server.cli.documents.source.DocumentSource;
import io.nextval.server.cli.documents.source.DocumentSources;
import io.nextval.server.cli.documents.source.SheetSelection;
import io.nextval.server.cli.tables.InvoiceTable;
import io.nextval.server.cli.tables.TableSettings;
import io.nextval.server.cli.terminal.Streams;
import io.nextval.server.config.StartupException;
import io.nextval.sql.model.QualifiedName;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A picocli mixin with the documents of sequences, the same for every command that reads them. */
public final class DocumentOptions {

    private static final Pattern PREFIXED =
            Pattern.compile("(?s)((?:\"[^\"]*\"|[^\"=:/\\s])++)=(.+)");

    @Option(
            names = "--documents",
            paramLabel = "SEQUENCE=SOURCE",
            description =
                    "The documents of SEQUENCE: a CSV or .xlsx file, - for standard input, or a JDBC URL with --query."
                            + " Repeat it for each source. A command that has --sequence needs only SOURCE."
                            + " With SEQUENCE= before its value, --query, --sheet or a column option applies to that sequence only.")
    private List<String> documents = new ArrayList<>();

    @Option(
            names = "--query",
            paramLabel = "SQL",
            description =
                    "SELECT that returns the documents from a JDBC URL: the"
                            + " columns code or number, and as needed series, on_date, key, state and reason.")
    private List<String> query = new ArrayList<>();

    @Option(
            names = "--sheet",
            paramLabel = "NAME",
            description =
                    "Sheet of an .xlsx file to read. Repeat it for each sheet. Default: the only sheet that has documents.")
    private List<String> sheet = new ArrayList<>();

    @Option(
            names = "--key-column",
            paramLabel = "COLUMN",
            description =
                    "Column of the keys: a header name, or a position starting at 1. Default: key.")
    private List<String> key = new ArrayList<>();

    @Option(
            names = "--number-column",
            paramLabel = "COLUMN",
            description = "Column of the bare numbers. Default: number.")
    private List<String> number = new ArrayList<>();

    @Option(
            names = "--code-column",
            paramLabel = "COLUMN",
            description =
                    "Column of the formatted numbers that nextcode returned, instead of --number-column. Default: code.")
    private List<String> code = new ArrayList<>();

    @Option(
            names = "--series-column",
            paramLabel = "COLUMN",
            description = "Column of the series, for a sequence WITH SERIES. Default: series.")
    private List<String> series = new ArrayList<>();

    @Option(
            names = "--date-column",
            paramLabel = "COLUMN",
            description =
                    "Column of the documents' dates. Default: on_date, date, or a usual header such as Invoice Date.")
    private List<String> date = new ArrayList<>();

    @Option(
            names = "--state-column",
            paramLabel = "COLUMN",
            description =
                    "Column that says settled, open or void. Default: state or status with --states;"
                            + " otherwise state, except when reconcile reads a file.")
    private List<String> state = new ArrayList<>();

    @Option(
            names = "--reason-column",
            paramLabel = "COLUMN",
            description = "Column of the reasons of void numbers. Default: reason.")
    private List<String> reason = new ArrayList<>();

    @Option(
            names = "--states",
            split = ",",
            paramLabel = "WORD=STATE",
            description =
                    "Map the export's own states to settled, open or void, as in Paid=settled,Voided=void.")
    private List<String> states = new ArrayList<>();

    @Option(
            names = "--verbatim",
            description = "Keep trailing spaces and the capitals of UUIDs in keys and series.")
    private boolean verbatim;

    @Option(
            names = "--line-items",
            description =
                    "The files and queries have a row for each line item, so a repeated number is no"
                            + " duplicate, unless the rows differ in id, key, date, state or customer.")
    private boolean lineItems;

    @Mixin private DatabaseOptions database = new DatabaseOptions();
    @Mixin private TableOptions tables = new TableOptions();

    /** The one sequence of a command: that of {@code --sequence}, or else of its documents. */
    public QualifiedName only(@Nullable String sequence, String schema) {
        if (sequence != null) {
            return DatabaseOptions.sequence(sequence, schema, "--sequence");
        }
        List<Value> values = Value.all(documents, schema);
        Set<QualifiedName> names = new LinkedHashSet<>(tables().sequences(null, schema));
        boolean hasTable = !names.isEmpty();
        values.forEach(value -> Optional.ofNullable(value.sequence()).ifPresent(names::add));
        if (names.size() != 1
                || !(hasTable || values.stream().allMatch(value -> value.sequence() != null))) {
            throw StartupException.usage(
                    "name one sequence, with --sequence NAME or --documents NAME=SOURCE, and give only its tables");
        }
        return names.iterator().next();
    }

    private TableOptions tables() {
        if (!documents.isEmpty()) {
            tables.sharePlaceholder();
        }
        return tables;
    }

    /** Whether any documents or tables were named. */
    public boolean isGiven() {
        return !documents.isEmpty() || tables.isGiven();
    }

    /** Returns the login to the application's databases. */
    public TableSettings.Login login(Streams streams, Map<String, String> environment) {
        return database.login(streams, environment);
    }

    /** The value of an option, and the sequence that it may begin with. */
    private record Value(String whole, @Nullable QualifiedName sequence, String rest) {
        static List<Value> all(List<String> texts, String schema) {
            return texts.stream().map(text -> of(text, schema)).toList();
        }

        private static Value of(String text, String schema) {
            Matcher parts = PREFIXED.matcher(text);
            try {
                return parts.matches()
                        ? new Value(
                                text,
                                DatabaseOptions.sequence(parts.group(1), schema, ""),
                                parts.group(2))
                        : new Value(text, null, text);
            } catch (StartupException noName) {
                return new Value(text, null, text);
            }
        }
    }

    /** Selects the values that apply to one of the sequences that have documents. */
    private record Selection(QualifiedName name, Set<QualifiedName> all, String schema) {
        List<String> own(List<String> texts) {
            return Value.all(texts, schema).stream()
                    .filter(value -> name.equals(value.sequence()))
                    .map(Value::rest)
                    .toList();
        }

        List<String> common(List<String> texts) {
            return Value.all(texts, schema).stream()
                    .filter(value -> !all.contains(value.sequence()))
                    .map(Value::whole)
                    .toList();
        }

        List<String> both(List<String> texts) {
            return Stream.concat(own(texts).stream(), common(texts).stream()).toList();
        }

        @Nullable String one(List<String> texts, String option) {
            List<String> values = own(texts).isEmpty() ? common(texts) : own(texts);
            if (values.size() > 1) {
                throw StartupException.usage(
                        option
                                + " is given twice for sequence "
                                + name.toSql()
                                + "; begin each value with SEQUENCE=");
            }
            return values.isEmpty() ? null : values.get(0);
        }
    }

    /**
     * Returns the documents by sequence.
     *
     * @param only the one sequence of the command; null if it takes any
     * @param schema of the names that have none
     * @param accepted the values of {@link AcceptOption}
     */
    public DocumentSources sources(
            @Nullable QualifiedName only,
            String schema,
            List<String> accepted,
            Streams streams,
            Map<String, String> environment) {
        Set<QualifiedName> names = new LinkedHashSet<>();
        for (Value value : Value.all(documents, schema)) {
            QualifiedName name = only != null ? only : value.sequence();
            if (name == null) {
                throw StartupException.usage(
                        "bad value for --documents; write SEQUENCE=SOURCE, beginning with the name of the sequence");
            }
            names.add(name);
        }
        for (Value value : Value.all(query, schema)) {
            // One query for several sequences would give each the documents of all.
            if (value.sequence() == null ? names.size() != 1 : !names.contains(value.sequence())) {
                throw StartupException.usage(
                        "--query must belong to one sequence that has --documents; write --query SEQUENCE=SQL");
            }
        }
        Set<QualifiedName> exported = Set.copyOf(names);
        names.addAll(tables().sequences(only, schema));
        List<InvoiceTable> described =
                tables().tables(
                                only,
                                schema,
                                name ->
                                        tableColumns(
                                                new Selection(name, names, schema),
                                                exported.contains(name)),
                                database.login(streams, environment));
        Map<QualifiedName, DocumentSources.Given> given = new LinkedHashMap<>();
        for (QualifiedName name : names) {
            Selection of = new Selection(name, names, schema);
            List<DocumentSource> sources = new ArrayList<>();
            described.stream()
                    .filter(table -> table.sequence().equals(name))
                    .forEach(table -> sources.add(new DescribedTable(table)));
            if (exported.contains(name)) {
                sources.addAll(
                        database.sources(
                                of.both(documents),
                                of.one(query, "--query"),
                                streams,
                                environment));
            }
            given.put(
                    name,
                    new DocumentSources.Given(
                            SheetSelection.apply(
                                    of.own(sheet).isEmpty() ? of.common(sheet) : of.own(sheet),
                                    sources),
                            columns(of),
                            AcceptOption.parse(of.both(accepted))));
        }
        return new DocumentSources(given);
    }

    /**
     * A column's type says whether it has texts, so both options name the same thing. Beside an
     * export, the key's option names only the export's column.
     */
    private TableOptions.Columns tableColumns(Selection of, boolean hasExport) {
        DocumentColumns columns = columns(of);
        return new TableOptions.Columns(
                hasExport ? null : columns.key(),
                columns.number() != null ? columns.number() : columns.code(),
                columns.series(),
                columns.date());
    }

    private DocumentColumns columns(Selection of) {
        DocumentColumns columns =
                new DocumentColumns(
                        of.one(key, "--key-column"),
                        of.one(number, "--number-column"),
                        of.one(code, "--code-column"),
                        of.one(series, "--series-column"),
                        of.one(date, "--date-column"),
                        of.one(state, "--state-column"),
                        of.one(reason, "--reason-column"),
                        ExportStates.parse(states),
                        verbatim,
                        lineItems);
        if (columns.code() != null && columns.number() != null) {
            throw StartupException.usage(
                    "--code-column replaces --number-column; give only one of them");
        }
        return columns.withPlaceholder(tables.placeholder());
    }
}
