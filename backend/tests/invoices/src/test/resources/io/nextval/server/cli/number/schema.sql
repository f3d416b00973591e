-- An invoice commits without its number. `nextval number` stores that in the column code.
CREATE TABLE invoice (
    id        bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    tenant    text NOT NULL,
    customer  text NOT NULL,
    status    text NOT NULL DEFAULT 'issued',
    issued_on date NOT NULL,
    code      text,
    nextval_key uuid UNIQUE DEFAULT gen_random_uuid(),
    UNIQUE (code, tenant)
);

-- Reports each row that needs a number, so that it need not wait for the next search.
CREATE FUNCTION invoice_due() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    PERFORM pg_notify('nextval_due', 'public.invoice:' || NEW.id);
    RETURN NULL;
END $$;

CREATE TRIGGER invoice_inserted AFTER INSERT ON invoice FOR EACH ROW
    WHEN (NEW.code IS NULL AND NEW.status <> 'draft') EXECUTE FUNCTION invoice_due();
CREATE TRIGGER invoice_updated AFTER UPDATE ON invoice FOR EACH ROW
    WHEN (OLD.code IS NULL AND NEW.code IS NULL AND NEW.status <> 'draft') EXECUTE FUNCTION invoice_due();
