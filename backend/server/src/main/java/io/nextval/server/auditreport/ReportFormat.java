package io.nextval.server.auditreport;

import io.nextval.server.text.CsvStyle;
import io.nextval.server.text.CsvText;
import io.nextval.server.text.PlainText;
import io.nextval.server.text.TextTable;

import java.io.IOException;
import java.io.Writer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/** Writes a report. In each format, the texts of users stay text. */
public enum ReportFormat {
    TEXT,
    /** One table, with an apostrophe before a text that a spreadsheet would take for a formula. */
    CSV,
    /** One printable file, without scripts or links. */
    HTML;

    /** A longer cell does not widen the other rows. */
    private static final int WIDTH_MAX = 48;

    private static final String HEAD =
            """
        <!doctype html>
        <html lang="en">
        <meta charset="utf-8">
        <meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
        <style>
        @page { size: landscape; margin: 14mm; }
        body { font: 10pt/1.4 system-ui, sans-serif; font-variant-numeric: tabular-nums; margin: 1.5em; }
        h1 { font-size: 16pt; } h2 { font-size: 12pt; margin-top: 1.6em; break-after: avoid; } p { margin: .2em 0; }
        table { border-collapse: collapse; } tr { break-inside: avoid; }
        th, td { border: 1px solid #bbb; padding: .15em .6em; text-align: left; vertical-align: top; unicode-bidi: isolate; }
        td { max-width: 32em; overflow-wrap: break-word; } th { background: #eee; } .n { text-align: right; }
            .w { white-space: nowrap; } .total td { font-weight: bold; border-top: 2px solid #555; }
            .verdict { font-size: 13pt; font-weight: bold; padding: .5em .8em; border-left: .4em solid; }
            .PASSED { color: #14532d; background: #e7f5ea; } .PENDING { color: #713f12; background: #fdf4d7; }
            .FAILED { color: #7f1d1d; background: #fde8e8; }
            dl { display: grid; grid-template-columns: max-content auto; gap: .15em 1em; } dt { font-weight: bold; } dd { margin: 0; }
        @media print { body { margin: 0; font-size: 8pt; } }
        </style>
        """;

    void write(ReportText text, List<ReportTable> tables, Writer out) throws IOException {
        switch (this) {
            case TEXT -> text(text, tables, out);
            case CSV -> csv(text, tables, out);
            case HTML -> html(text, tables, out);
        }
        out.flush();
    }

    private static void text(ReportText text, List<ReportTable> tables, Writer out)
            throws IOException {
        out.write(
                PlainText.oneLine(text.title())
                        + "\n"
                        + PlainText.oneLine(text.verdict())
                        + "\n\n");
        for (String line : text.notes()) {
            out.write(PlainText.oneLine(line) + "\n");
        }
        for (ReportTable table : tables) {
            out.write("\n" + heading(table) + "\n");
            List<Column> columns = table.usedColumns();
            TextTable layout = new TextTable(TextTable.Style.INDENTED);
            for (Column column : columns) {
                layout.addColumn(
                        column.title(),
                        column.isNumber(),
                        Math.min(WIDTH_MAX, table.width(column)));
            }
            if (table.size() > 0) {
                out.write(layout.header() + "\n");
            }
            for (List<String> row : table.rows()) {
                out.write(layout.line(cells(row, columns).map(PlainText::oneLine).toList()) + "\n");
            }
            if (!table.total().isEmpty()) {
                out.write(layout.line(cells(table.total(), columns).toList()) + "\n");
            }
        }
    }

    private static Stream<String> cells(List<String> row, List<Column> columns) {
        return columns.stream().map(column -> ReportTable.cell(row, column));
    }

    private static String heading(ReportTable table) {
        return table.title() + (table.size() == 0 ? ": none" : "");
    }

    /** The text follows the tables, in the column {@code detail}. */
    private static void csv(ReportText text, List<ReportTable> tables, Writer out)
            throws IOException {
        csvLine("record", Column::label, out);
        for (ReportTable table : tables) {
            for (List<String> row : table.rows()) {
                csvRow(table.label(), column -> ReportTable.cell(row, column), out);
            }
        }
        csvSentence("verdict", text.verdict(), out);
        csvSentence("note", text.title() + ".", out);
        for (String note : text.notes()) {
            csvSentence("note", note, out);
        }
    }

    private static void csvSentence(String label, String sentence, Writer out) throws IOException {
        csvRow(label, column -> column == Column.DETAIL ? PlainText.oneLine(sentence) : "", out);
    }

    private static void csvRow(String label, Function<Column, String> cells, Writer out)
            throws IOException {
        csvLine(
                label,
                column ->
                        column.isNumber()
                                ? cells.apply(column)
                                : CsvText.inert(cells.apply(column)),
                out);
    }

    private static void csvLine(String label, Function<Column, String> cells, Writer out)
            throws IOException {
        List<String> fields = new ArrayList<>(List.of(label));
        Column.OF_CSV.forEach(column -> fields.add(cells.apply(column)));
        out.write(CsvStyle.SPREADSHEET.line(fields) + '\n');
    }

    private static void html(ReportText text, List<ReportTable> tables, Writer out)
            throws IOException {
        out.write(
                HEAD
                        + "<title>"
                        + escaped(text.title())
                        + "</title>\n<h1>"
                        + escaped(text.title())
                        + "</h1>\n");
        out.write(
                "<p class=\"verdict "
                        + text.grade()
                        + "\">"
                        + escaped(text.verdict())
                        + "</p>\n<h2>What was checked</h2>\n");
        for (String line : text.notes()) {
            out.write("<p>" + escaped(line) + "</p>\n");
        }
        for (ReportTable table : tables) {
            out.write("<h2>" + heading(table) + "</h2>\n");
            if (table.size() > 0) {
                List<Column> columns = table.usedColumns();
                out.write(
                        "<table>\n<thead>"
                                + htmlRow("th", columns, Column::title)
                                + "</thead>\n<tbody>\n");
                for (List<String> row : table.rows()) {
                    out.write(htmlRow("td", columns, column -> ReportTable.cell(row, column)));
                }
                if (!table.total().isEmpty()) {
                    out.write(
                            "</tbody>\n<tbody class=total>"
                                    + htmlRow(
                                            "td",
                                            columns,
                                            column -> ReportTable.cell(table.total(), column)));
                }
                out.write("</tbody>\n</table>\n");
            }
        }
        out.write("<h2>Legend</h2>\n<dl>\n");
        for (Map.Entry<String, String> term : text.legend()) {
            out.write("<dt>" + term.getKey() + "</dt><dd>" + term.getValue() + "</dd>\n");
        }
        out.write("</dl>\n</html>\n");
    }

    private static String htmlRow(
            String tag, List<Column> columns, Function<Column, String> cells) {
        StringBuilder row = new StringBuilder("<tr>");
        for (Column column : columns) {
            row.append('<')
                    .append(tag)
                    .append(
                            column.isNumber()
                                    ? " class=n>"
                                    : column.isOneWord() ? " class=w>" : ">")
                    .append(escaped(cells.apply(column)))
                    .append("</")
                    .append(tag)
                    .append('>');
        }
        return row + "</tr>\n";
    }

    private static String escaped(String text) {
        return PlainText.oneLine(text)
                .replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;");
    }
}
