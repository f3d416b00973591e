package io.nextval.purchases;

import io.nextval.hibernate.NextvalSequence;
import io.nextval.jdbc.DocumentNumberer;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;

import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;

import java.util.UUID;

import javax.sql.DataSource;

/** An entity that gets its number after the commit. */
@Entity
public class Receipt {
    @Id private UUID id = UUID.randomUUID();
    private boolean sent;

    @NextvalSequence(value = "later", afterCommit = true, listener = Sender.class)
    private @Nullable Long number;

    public UUID id() {
        return id;
    }

    public boolean isSent() {
        return sent;
    }

    public @Nullable Long number() {
        return number;
    }

    /** Spring injects into it. */
    public record Sender(DataSource database) implements DocumentNumberer.Listener {
        @Override
        public void numbered(DocumentNumberer.Numbered receipt) {
            JdbcClient.create(database)
                    .sql("UPDATE receipt SET sent = true WHERE id = ?")
                    .param(receipt.id())
                    .update();
        }
    }
}
