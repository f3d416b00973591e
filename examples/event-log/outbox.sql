-- The application inserts an event in the transaction of its change, and leaves the number empty.
CREATE TABLE outbox (
    id      bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    payload jsonb NOT NULL,
    number  bigint
);
