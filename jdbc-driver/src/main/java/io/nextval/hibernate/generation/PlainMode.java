package io.nextval.hibernate.generation;

import io.nextval.client.IdWait;
import io.nextval.hibernate.cluster.ClusterErrors;
import io.nextval.hibernate.cluster.NextvalCluster;

import org.hibernate.engine.spi.SharedSessionContractImplementor;
import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.util.function.Supplier;

/** Draws in the transaction, from the reserve where it can, and keeps no track of the number. */
record PlainMode(AttributeNumbers numbers) implements NumberMode {
    @Override
    public Object next(SharedSessionContractImplementor session, @Nullable Object entity) {
        UsedSequence used = numbers.sequenceOf(session);
        Long reserved = used.reserved();
        if (reserved != null) {
            return numbers.attribute().type().id(reserved, used.sequence());
        }
        NextvalCluster cluster = numbers.service().cluster();
        Supplier<Object> draw = () -> draw(session, entity, used);
        return IdWait.run(
                used,
                () -> cluster.afterStart(numbers.definition(), used.sequence(), session, draw));
    }

    private Object draw(
            SharedSessionContractImplementor session, @Nullable Object entity, UsedSequence used) {
        try {
            boolean isCode = numbers.isCode(used);
            return isCode || numbers.definition().drawsOnDemand()
                    ? numbers.draw(used, isCode, numbers.arguments(session, entity))
                    : numbers.attribute().type().id(id(used), used.sequence());
        } catch (SQLException e) {
            throw AttributeNumbers.drawFailed(used, e);
        }
    }

    private static long id(UsedSequence used) {
        try {
            return used.next();
        } catch (SQLException e) {
            throw ClusterErrors.of("could not draw from sequence " + used.sequence(), e);
        }
    }
}
