package io.nextval.server.state;

import io.nextval.server.command.AdvanceCommand;
import io.nextval.server.command.Command;
import io.nextval.server.command.EndNumbersCommand;
import io.nextval.server.command.ForgetNumbersCommand;
import io.nextval.server.command.RestoreAccountsCommand;
import io.nextval.server.command.SetQuotaCommand;
import io.nextval.server.command.value.AccountBatch;
import io.nextval.server.command.value.AccountEntry;
import io.nextval.server.command.value.CounterChoice;
import io.nextval.sql.model.DataType;
import io.nextval.sql.model.SequenceDefinition;
import io.nextval.wire.Ticket;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** Generates commands on accounts for {@link RandomHistory}. */
final class RandomAccounts {
    private RandomAccounts() {}

    static SequenceDefinition definition(long increment) {
        return TestDefinitions.of(
                DataType.BIGINT,
                5,
                increment,
                Long.MIN_VALUE,
                Long.MAX_VALUE,
                false,
                1,
                true,
                SequenceDefinition.KEEP_KEYS_SECONDS,
                true);
    }

    static Command.Ticketed told(
            Ticket ticket, String schema, String name, SplittableRandom random) {
        if (random.nextInt(5) == 0) {
            return new ForgetNumbersCommand(ticket, schema, name, random.nextInt(-3, 30));
        }
        List<Long> numbers = new ArrayList<>();
        long first = random.nextInt(-3, 30);
        for (int count = random.nextInt(1, 5); count > 0; count--) {
            numbers.add(first + (long) numbers.size() * random.nextInt(1, 3));
        }
        String reason = random.nextInt(3) == 0 ? "reason " + random.nextInt(2) : null;
        return new EndNumbersCommand(ticket, schema, name, numbers, reason);
    }

    /** Commands that skip numbers, restore accounts or set quotas. */
    static Command.Ticketed later(
            Ticket ticket, String schema, String name, SplittableRandom random) {
        return switch (random.nextInt(5)) {
            case 0 ->
                    new SetQuotaCommand(
                            ticket,
                            schema,
                            name,
                            random.nextLong(-1, 9),
                            random.nextBoolean() ? null : (Long) random.nextLong(-1, 30));
            case 1, 2 -> new AdvanceCommand(ticket, schema, name, random.nextInt(-40, 40), "moved");
            default ->
                    new RestoreAccountsCommand(
                            ticket,
                            schema,
                            name,
                            new AccountBatch(
                                            random.nextInt(5) == 0,
                                            CounterChoice.NONE,
                                            entries(random))
                                    .pack()
                                    .get(0));
        };
    }

    private static List<AccountEntry> entries(SplittableRandom random) {
        List<AccountEntry> entries = new ArrayList<>();
        long step = random.nextInt(1, 3) * (random.nextBoolean() ? 1L : -1L);
        long number = step * random.nextInt(12);
        for (int left = random.nextInt(1, 4); left > 0; left--) {
            String key = "key " + random.nextInt(12);
            String user = "user" + random.nextInt(3);
            long last = number + step * random.nextInt(4);
            AccountEntry entry =
                    switch (random.nextInt(7)) {
                        case 0 -> AccountEntry.margin(number, "restored");
                        case 1 -> AccountEntry.forgotten(number);
                        case 2 ->
                                new AccountEntry(
                                        AccountEntry.Kind.SKIPPED,
                                        number,
                                        last,
                                        step,
                                        5,
                                        user,
                                        "",
                                        5,
                                        user,
                                        "lost");
                        case 3 ->
                                new AccountEntry(
                                        AccountEntry.Kind.OPEN,
                                        number,
                                        number,
                                        0,
                                        9,
                                        user,
                                        key,
                                        0,
                                        "",
                                        "");
                        case 4 ->
                                new AccountEntry(
                                        AccountEntry.Kind.VOID,
                                        number,
                                        number,
                                        0,
                                        9,
                                        "",
                                        "",
                                        3,
                                        user,
                                        "no");
                        default -> AccountEntry.stored(number, key);
                    };
            entries.add(entry);
            number = entry.last() + step * random.nextInt(1, 3);
        }
        return entries;
    }
}
