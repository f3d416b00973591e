package io.nextval.hibernate.generation;

import static java.util.Objects.requireNonNull;

import io.nextval.hibernate.documents.FlushDraws;
import io.nextval.hibernate.mapping.ArgumentAttribute.Role;
import io.nextval.numbering.NumberRef;
import io.nextval.numbering.SequenceName;
import io.nextval.numbering.ledger.KeyedDraws;

import org.hibernate.engine.spi.SharedSessionContractImplementor;
import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.util.List;
import java.util.Map;

/**
 * {@code settle} with a key: after a rollback, the number stays open for the retry. Thread-safe.
 */
final class SettleByKeyMode extends SettleMode {
    private final FlushDraws flushes;

    SettleByKeyMode(AttributeNumbers numbers) {
        super(numbers);
        this.flushes =
                new FlushDraws(
                        service,
                        numbers.attribute(),
                        (session, entity) -> call(numbers.arguments(session, entity)));
    }

    /** A key whose number is void continues with the key of its next attempt. */
    @Override
    Object draw(
            SharedSessionContractImplementor session,
            @Nullable Object owner,
            UsedSequence used,
            Map<Role, String> given)
            throws SQLException {
        Object entity = requireNonNull(owner);
        boolean isCode = numbers.isCode(used);
        SequenceName sequence = used.sequence();
        for (int attempt = 1; ; attempt++) {
            KeyedDraws.Call call = call(given).attempt(attempt);
            KeyedDraws.Drawn drawn =
                    attempt == 1
                            ? flushes.draw(session, entity, sequence, isCode, call)
                            : cluster.draws().draw(sequence, isCode, List.of(call), 0).get(0);
            if (drawn.refusal() != null) {
                throw drawn.refusal();
            }
            Object codeOrNumber = isCode ? drawn.value() : Long.valueOf(drawn.value());
            if (drawn.isNew() || checks.mayReuse(session, entity, used, call, codeOrNumber)) {
                Object value =
                        codeOrNumber instanceof Long number
                                ? numbers.attribute().type().id(number, sequence)
                                : codeOrNumber;
                follow(
                        session,
                        entity,
                        NumberRef.ofKey(sequence, call.seriesOrEmpty(), call.key()),
                        value,
                        true,
                        given);
                return value;
            }
        }
    }

    private static KeyedDraws.Call call(Map<Role, String> given) {
        return new KeyedDraws.Call(
                requireNonNull(given.get(Role.KEY)), given.get(Role.SERIES), given.get(Role.DATE));
    }
}
