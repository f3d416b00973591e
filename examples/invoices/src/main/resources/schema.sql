CREATE TABLE IF NOT EXISTS purchase (
    id           bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    tenant       text NOT NULL,
    delivered_on date NOT NULL
);

CREATE TABLE IF NOT EXISTS invoice (
    id          bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    purchase_id bigint NOT NULL UNIQUE REFERENCES purchase,
    tenant      text NOT NULL,
    issued_on   date NOT NULL,
    code        text NOT NULL,
    number      bigint NOT NULL,
    status      text NOT NULL,
    reason      text NOT NULL,
    UNIQUE (tenant, code)
);
