-- Written by nextval attach. Run these statements outside a transaction.
-- The key says which document a row is. Without a default, adding it rewrites no row.
DO $step$BEGIN
SET LOCAL lock_timeout = '2s';
ALTER TABLE invoices_invoice ADD COLUMN IF NOT EXISTS nextval_key uuid;
END $step$;

-- The guard fills the key of a new row, and protects the key, number, series and date.
DO $step$BEGIN
SET LOCAL lock_timeout = '2s';
CREATE FUNCTION "public"."nextval_invoices_invoice_guard_601585"() RETURNS trigger LANGUAGE plpgsql AS $nextval$
#variable_conflict use_column
DECLARE
  nextval_mark CONSTANT text :=
    'nextval guard: sequence public.invoices, key nextval_key, number number, version 601585';
BEGIN
  IF TG_OP = 'INSERT' THEN
    IF (NEW.nextval_key IS NULL OR NEW.nextval_key = '00000000-0000-0000-0000-000000000000')
        AND ((NEW.number IS NULL OR NEW.number IN (''))
          OR current_setting('nextval.correction', true) IS DISTINCT FROM 'on') THEN
      NEW.nextval_key := gen_random_uuid();
    END IF;
  ELSIF current_setting('nextval.correction', true) IS DISTINCT FROM 'on' THEN
    DECLARE
      old_has_key boolean :=
        OLD.nextval_key IS NOT NULL
          AND OLD.nextval_key <> '00000000-0000-0000-0000-000000000000';
      new_has_key boolean :=
        NEW.nextval_key IS NOT NULL
          AND NEW.nextval_key <> '00000000-0000-0000-0000-000000000000';
      old_is_numbered boolean :=
        OLD.number IS NOT NULL AND OLD.number NOT IN ('');
      new_has_number boolean :=
        NEW.number IS NOT NULL AND NEW.number NOT IN ('');
    BEGIN
      IF old_is_numbered AND NOT new_has_number THEN
        NEW.number := OLD.number;
      END IF;
      IF NEW.finalized_at IS NULL AND OLD.finalized_at IS NOT NULL
          AND (old_is_numbered
            OR (SELECT CASE WHEN (finalized_at IS NOT NULL) THEN 1 ELSE 0 END
              FROM (SELECT OLD."finalized_at" AS "finalized_at") AS "invoices_invoice") = 1) THEN
        NEW.finalized_at := OLD.finalized_at;
      END IF;
      IF old_has_key AND new_has_key AND NEW.nextval_key <> OLD.nextval_key THEN
        RAISE EXCEPTION USING ERRCODE = '23000', MESSAGE =
          'Nextval guard: a row keeps its key. '
          'For a deliberate correction, first run SET LOCAL nextval.correction = ''on''';
      END IF;
      IF old_is_numbered
          AND new_has_number
          AND CAST(NEW.number AS text) COLLATE "C"
            IS DISTINCT FROM CAST(OLD.number AS text) THEN
        RAISE EXCEPTION USING ERRCODE = '23000', MESSAGE =
          'Nextval guard: a numbered row keeps its number. '
          'For a deliberate correction, first run SET LOCAL nextval.correction = ''on''';
      END IF;
      IF old_is_numbered
          AND NEW.finalized_at <> OLD.finalized_at
          AND (NEW.finalized_at >= OLD.finalized_at + interval '1 second'
            OR NEW.finalized_at <= OLD.finalized_at - interval '1 second') THEN
        RAISE EXCEPTION USING ERRCODE = '23000', MESSAGE =
          'Nextval guard: a numbered row keeps its date. '
          'For a deliberate correction, first run SET LOCAL nextval.correction = ''on''';
      END IF;
      IF old_has_key OR NOT new_has_key THEN
        NEW.nextval_key := OLD.nextval_key;
      END IF;
      IF old_is_numbered AND NEW.finalized_at <> OLD.finalized_at THEN
        NEW.finalized_at := OLD.finalized_at;
      END IF;
    END;
  END IF;
  RETURN NEW;
END $nextval$;
CREATE TRIGGER "nextval_invoices_invoice_guard_601585" BEFORE INSERT OR UPDATE ON invoices_invoice FOR EACH ROW
  WHEN (NEW.nextval_key IS NULL OR NEW.nextval_key IS NOT NULL)
  EXECUTE FUNCTION "public"."nextval_invoices_invoice_guard_601585"();
END $step$;

-- Every new row gets a key.
DO $step$BEGIN
SET LOCAL lock_timeout = '2s';
ALTER TABLE invoices_invoice ALTER COLUMN nextval_key SET DEFAULT gen_random_uuid();
END $step$;

-- Only the rows without a number get keys. With --apply, the command updates them in small batches.
DO $step$BEGIN
SET LOCAL lock_timeout = '2s';
UPDATE invoices_invoice SET nextval_key = gen_random_uuid() WHERE (number IS NULL OR number = '') AND (nextval_key IS NULL OR nextval_key = '00000000-0000-0000-0000-000000000000');
END $step$;

-- Two rows cannot have the same key.
CREATE UNIQUE INDEX CONCURRENTLY "nextval_invoices_invoice_key_b70d8b" ON invoices_invoice (nextval_key) WHERE nextval_key IS NOT NULL;

-- Two documents cannot have the same number.
CREATE UNIQUE INDEX CONCURRENTLY "nextval_invoices_invoice_number_b84f60f9259d" ON invoices_invoice (number) WHERE number <> '';

-- The search finds the due rows without reading the others.
CREATE INDEX CONCURRENTLY "nextval_invoices_invoice_due_b84f608cfd24" ON invoices_invoice (finalized_at, id) WHERE (number IS NULL OR number = '') AND (finalized_at IS NOT NULL);
