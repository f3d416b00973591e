package io.nextval.server.state.sequences.commands;

import io.nextval.rules.Per;
import io.nextval.server.command.EndDocumentsCommand;
import io.nextval.server.command.EndDocumentsCommand.Document;
import io.nextval.server.command.value.CounterChoice;
import io.nextval.server.state.accounts.Accounts;
import io.nextval.server.state.sequences.AccountAnswers;
import io.nextval.server.state.sequences.Counter;
import io.nextval.server.state.sequences.CounterRefusals;
import io.nextval.server.state.sequences.Damage;
import io.nextval.server.state.sequences.Selection;
import io.nextval.server.state.sequences.Sequence;
import io.nextval.server.state.sequences.SequenceTable;
import io.nextval.server.state.sequences.reads.CounterReads;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.value.CounterKeys;
import io.nextval.server.state.value.KeyId;
import io.nextval.server.state.value.NoticeText;
import io.nextval.server.state.view.Account;
import io.nextval.sql.model.CodeReading;
import io.nextval.sql.model.Days;
import io.nextval.sql.model.Numbering;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Finds the counters and numbers of the documents that one command names. Changes nothing. The
 * applying thread only.
 */
final class DocumentNumbers {
    private final SequenceTable table;
    private final Sequence sequence;
    private final Numbering numbering;
    private final long nowMillis;
    private final Map<CounterChoice, List<Long>> byCounter = new LinkedHashMap<>();
    private @Nullable NoticeText warning;

    DocumentNumbers(SequenceTable table, Sequence sequence, long nowMillis) {
        this.table = table;
        this.sequence = sequence;
        this.numbering = sequence.definition().numbering();
        this.nowMillis = nowMillis;
    }

    /** The numbers of each counter. Every such counter has accounts, and they are in order. */
    Map<CounterChoice, List<Long>> byCounter() {
        return byCounter;
    }

    /** The warning about a key that belongs to another period than its date. */
    @Nullable NoticeText warning() {
        return warning;
    }

    /** Returns the refusal for the first document that is not found. */
    @Nullable Answer addAll(EndDocumentsCommand command) {
        for (Document document : command.documents()) {
            boolean textNamesSeries =
                    command.by() == EndDocumentsCommand.By.CODE && numbering.printsSeries();
            Answer refusal =
                    textNamesSeries ? null : CounterRefusals.ofSeries(sequence, document.counter());
            if (refusal == null) {
                refusal =
                        switch (command.by()) {
                            case KEY -> addKey(document);
                            case CODE -> addCode(document);
                            case NUMBER ->
                                    addNumber(document.counter(), Long.parseLong(document.text()));
                        };
            }
            if (refusal != null) {
                return refusal;
            }
        }
        return null;
    }

    private @Nullable Answer addKey(Document document) {
        CounterChoice asked = document.counter();
        KeyId hash = CounterKeys.keyId(asked.series(), document.text());
        Long number = table.keys().find(hash, sequence.keyHistory(), nowMillis);
        if (number == null) {
            return CounterRefusals.invalid(
                    Conflicts.shown(document.text())
                            + " has no number in "
                            + (asked.series().isEmpty()
                                    ? ""
                                    : "series \"" + asked.series() + "\" of ")
                            + CounterRefusals.shown(sequence),
                    "Pass the key and the series exactly as the draw did; nextval.numbers shows them.");
        }
        int day = CounterKeys.day(table.keys().tag(hash, sequence.keyHistory()));
        warning =
                warning != null
                        ? warning
                        : AccountAnswers.otherPeriod(sequence, number, day, asked.day());
        return addNumber(new CounterChoice(asked.series(), day), number);
    }

    private @Nullable Answer addCode(Document document) {
        String series = document.counter().series();
        boolean dated = numbering.needsDate() && !numbering.format().isEmpty();
        List<CodeReading> drawn =
                dated
                        ? CodeReading.all(
                                        numbering,
                                        series,
                                        document.text(),
                                        (name, day) -> counter(name, day) != null)
                                .stream()
                                .filter(this::hasText)
                                .toList()
                        : List.of();
        CodeReading reading =
                drawn.isEmpty()
                        ? CodeReading.nearest(numbering, series, document.text(), Days.NONE)
                        : drawn.get(0);
        if (reading == null) {
            return CounterRefusals.invalid(
                    "the code "
                            + shown(document)
                            + " does not fit the format of "
                            + CounterRefusals.shown(sequence)
                            + (document.counter().series().isEmpty()
                                    ? ""
                                    : " for series \"" + document.counter().series() + '"'),
                    numbering.format().isEmpty()
                            ? "The sequence has no FORMAT, so its codes are bare numbers."
                            : "Pass the text exactly as nextcode returned it; the FORMAT is "
                                    + String.join(" or ", numbering.formats())
                                    + ".");
        } else if (!dated) {
            return addNumber(
                    new CounterChoice(reading.series(), document.counter().day()),
                    reading.number());
        }
        if (drawn.isEmpty()) {
            return CounterRefusals.invalid(
                    "the code "
                            + shown(document)
                            + " has no account in "
                            + CounterRefusals.shown(sequence),
                    "It was not drawn, or its account was forgotten; nextval.numbers shows the accounts.");
        } else if (drawn.size() > 1 && numbering.per() != Per.NONE) {
            return CounterRefusals.invalid(
                    "the code " + shown(document) + " was drawn in several centuries",
                    "Pass the bare number and on_date instead.");
        }
        return addNumber(new CounterChoice(reading.series(), reading.day()), reading.number());
    }

    private @Nullable Counter counter(String series, int day) {
        return Objects.requireNonNull(sequence.counters())
                .find(CounterKeys.key(series, numbering.periodStart(day)), series);
    }

    /** Whether the selected counter has an account for the number, and issued this code for it. */
    private boolean hasText(CodeReading reading) {
        Counter counter = counter(reading.series(), reading.day());
        Accounts accounts = counter == null ? null : counter.accounts();
        Account account = accounts == null ? null : accounts.find(reading.number());
        return account != null
                && (account.day() == Days.NONE
                        || reading.text()
                                .equals(
                                        numbering.codeIfKnown(
                                                reading.series(),
                                                reading.day(),
                                                account.day(),
                                                reading.number())));
    }

    private static String shown(Document document) {
        return Conflicts.quoted(document.text());
    }

    private @Nullable Answer addNumber(CounterChoice choice, long number) {
        if (numbering.per() != Per.NONE && choice.day() == Days.NONE) {
            return CounterRefusals.invalid(
                    "number "
                            + number
                            + " of "
                            + CounterRefusals.shown(sequence)
                            + " requires on_date, because each period has such a number",
                    "Pass the document's date, or its key instead of the number.");
        }
        CounterChoice counter =
                new CounterChoice(
                        choice.series(),
                        numbering.needsDate()
                                ? Math.max(numbering.periodStart(choice.day()), Days.MIN)
                                : Days.NONE);
        if (!byCounter.containsKey(counter)) {
            Selection selection =
                    sequence.counters() == null ? null : Selection.of(sequence, counter);
            Answer refusal =
                    CounterReads.accounts(sequence, counter) == null
                            ? AccountAnswers.notDrawn(sequence.name(), number)
                            : Damage.refusalOfAccounts(
                                    selection == null
                                            ? sequence
                                            : selection.asSequence(selection.counter()));
            if (refusal != null) {
                return selection == null
                        ? refusal
                        : CounterRefusals.naming(selection, (Answer.Rejected) refusal);
            }
        }
        byCounter.computeIfAbsent(counter, first -> new ArrayList<>()).add(number);
        return null;
    }
}
