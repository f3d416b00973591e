package io.nextval.hibernate.generation;

import org.hibernate.engine.spi.SharedSessionContractImplementor;
import org.jspecify.annotations.Nullable;

import java.sql.SQLException;

/** Draws in the transaction, from a block where it can, and keeps no track of the number. */
record PlainMode(AttributeNumbers numbers) implements NumberMode {
    @Override
    public Object next(SharedSessionContractImplementor session, @Nullable Object entity) {
        Block block = numbers.block(session);
        try {
            boolean isCode = numbers.isCode(block);
            return isCode || numbers.definition().drawsOnDemand()
                    ? numbers.draw(block, isCode, numbers.arguments(session, entity))
                    : numbers.attribute().type().id(block.next(), block.sequence());
        } catch (SQLException e) {
            throw AttributeNumbers.drawFailed(block, e);
        }
    }
}
