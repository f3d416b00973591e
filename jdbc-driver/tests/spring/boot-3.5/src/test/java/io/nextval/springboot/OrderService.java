package io.nextval.springboot;

import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

import java.util.List;

/** Draws numbers in transactions. Thread-safe. */
@Service
class OrderService {
    private final JdbcClient client;

    OrderService(JdbcClient client) {
        this.client = client;
    }

    @Transactional
    public long next() {
        return client.sql("SELECT nextval('orders')").query(Long.class).single();
    }

    @Transactional
    public List<Long> nextThree() {
        return List.of(next(), next(), next());
    }

    @Transactional
    public void drawAndFail() {
        throw new IllegalStateException("drew " + next());
    }

    /** Whether the session remembers the number that it drew last. */
    @Transactional
    public boolean remembersWhatItDrew() {
        return next() == client.sql("SELECT currval('orders')").query(Long.class).single();
    }

    @Transactional(readOnly = true)
    public long nextReadOnly() {
        return next();
    }
}
