package io.nextval.hibernate.generation;

import io.nextval.hibernate.mapping.ArgumentAttribute.Role;

import org.hibernate.engine.spi.SharedSessionContractImplementor;
import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.util.Map;

/** {@code settle} without a key: a rollback voids the number. Thread-safe. */
final class SettleByValueMode extends SettleMode {
    SettleByValueMode(AttributeNumbers numbers) {
        super(numbers);
    }

    @Override
    Object draw(
            SharedSessionContractImplementor session,
            @Nullable Object entity,
            UsedSequence used,
            Map<Role, String> given)
            throws SQLException {
        boolean isCode = numbers.isCode(used);
        if (!isCode) {
            requireDate(used, given);
        }
        Object value = numbers.draw(used, isCode, given);
        if (entity != null) {
            follow(
                    session,
                    entity,
                    byValue(used.sequence(), value, isCode, given),
                    value,
                    true,
                    given);
        }
        return value;
    }
}
