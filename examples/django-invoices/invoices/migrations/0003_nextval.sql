-- Written by nextval attach. Run these statements outside a transaction.
-- The key says which document a row is. Without a default, adding it rewrites no row.
DO $step$BEGIN
SET LOCAL lock_timeout = '2s';
ALTER TABLE invoices_invoice ADD COLUMN IF NOT EXISTS nextval_key uuid;
END $step$;

-- The guard fills the key of a new row, and protects the key, number, series and date.
DO $step$BEGIN
SET LOCAL lock_timeout = '2s';
CREATE FUNCTION "public"."nextval_invoices_invoice_guard_c49ccf"() RETURNS trigger LANGUAGE plpgsql AS $nextval$
#variable_conflict use_column
DECLARE
  nextval_mark CONSTANT text := 'nextval guard: sequence public.invoices, key nextval_key, number number, version c49ccf';
BEGIN
  IF TG_OP = 'INSERT' THEN
    IF coalesce(lower(translate(CAST(NEW.nextval_key AS text), '- ', '')), '') IN ('', '00000000000000000000000000000000') THEN
      NEW.nextval_key := gen_random_uuid();
    END IF;
  ELSIF current_setting('nextval.correction', true) IS DISTINCT FROM 'on' THEN
    IF coalesce(lower(translate(CAST(NEW.nextval_key AS text), '- ', '')), '') IN ('', '00000000000000000000000000000000') AND OLD.nextval_key IS NOT NULL AND NEW.nextval_key IS DISTINCT FROM OLD.nextval_key THEN
      NEW.nextval_key := OLD.nextval_key;
    END IF;
    IF (NEW.number IS NULL OR NEW.number IN ('')) AND NOT (OLD.number IS NULL OR OLD.number IN ('')) THEN
      NEW.number := OLD.number;
    END IF;
    IF NEW.finalized_at IS NULL AND OLD.finalized_at IS NOT NULL AND (NOT (OLD.number IS NULL OR OLD.number IN ('')) OR (SELECT CASE WHEN (finalized_at IS NOT NULL) THEN 1 ELSE 0 END FROM (SELECT OLD."finalized_at" AS "finalized_at") AS "invoices_invoice") = 1) THEN
      NEW.finalized_at := OLD.finalized_at;
    END IF;
    IF NOT (coalesce(lower(translate(CAST(OLD.nextval_key AS text), '- ', '')), '') IN ('', '00000000000000000000000000000000')) AND NOT (coalesce(lower(translate(CAST(NEW.nextval_key AS text), '- ', '')), '') IN ('', '00000000000000000000000000000000')) AND lower(translate(CAST(OLD.nextval_key AS text), '- ', '')) <> lower(translate(CAST(NEW.nextval_key AS text), '- ', '')) THEN
      RAISE EXCEPTION USING ERRCODE = '23000', MESSAGE = 'Nextval guard: a row keeps its key. For a deliberate correction, first run SET LOCAL nextval.correction = ''on''';
    END IF;
    IF NOT (NEW.number IS NULL OR NEW.number IN ('')) AND CAST(NEW.number AS text) COLLATE "C" IS DISTINCT FROM CAST(OLD.number AS text) AND NOT (OLD.number IS NULL OR OLD.number IN ('')) THEN
      RAISE EXCEPTION USING ERRCODE = '23000', MESSAGE = 'Nextval guard: a numbered row keeps its number. For a deliberate correction, first run SET LOCAL nextval.correction = ''on''';
    END IF;
    IF (NEW.finalized_at >= OLD.finalized_at + interval '1 second' OR NEW.finalized_at <= OLD.finalized_at - interval '1 second') AND NEW.finalized_at <> OLD.finalized_at AND NOT (OLD.number IS NULL OR OLD.number IN ('')) THEN
      RAISE EXCEPTION USING ERRCODE = '23000', MESSAGE = 'Nextval guard: a numbered row keeps its date. For a deliberate correction, first run SET LOCAL nextval.correction = ''on''';
    END IF;
    IF coalesce(lower(translate(CAST(NEW.nextval_key AS text), '- ', '')), '') IN ('', '00000000000000000000000000000000') OR NOT (coalesce(lower(translate(CAST(OLD.nextval_key AS text), '- ', '')), '') IN ('', '00000000000000000000000000000000')) THEN
      NEW.nextval_key := OLD.nextval_key;
    END IF;
    IF NEW.finalized_at <> OLD.finalized_at AND NOT (OLD.number IS NULL OR OLD.number IN ('')) THEN
      NEW.finalized_at := OLD.finalized_at;
    END IF;
  END IF;
  RETURN NEW;
END $nextval$;
CREATE TRIGGER "nextval_invoices_invoice_guard_c49ccf" BEFORE INSERT OR UPDATE ON invoices_invoice FOR EACH ROW EXECUTE FUNCTION "public"."nextval_invoices_invoice_guard_c49ccf"();
END $step$;

-- Every new row gets a key.
DO $step$BEGIN
SET LOCAL lock_timeout = '2s';
ALTER TABLE invoices_invoice ALTER COLUMN nextval_key SET DEFAULT gen_random_uuid();
END $step$;

-- Only the rows without a number get keys. With --apply, the command updates them in small batches.
DO $step$BEGIN
SET LOCAL lock_timeout = '2s';
UPDATE invoices_invoice SET nextval_key = gen_random_uuid() WHERE (number IS NULL OR number = '') AND coalesce(lower(translate(CAST(nextval_key AS text), '- ', '')), '') IN ('', '00000000000000000000000000000000');
END $step$;

-- Two rows cannot have the same key.
CREATE UNIQUE INDEX CONCURRENTLY "nextval_invoices_invoice_key_b70d8b" ON invoices_invoice (nextval_key) WHERE nextval_key IS NOT NULL;

-- Two documents cannot have the same number.
CREATE UNIQUE INDEX CONCURRENTLY "nextval_invoices_invoice_number_b84f60f9259d" ON invoices_invoice (number) WHERE number <> '';

-- The search finds the due rows without reading the others.
CREATE INDEX CONCURRENTLY "nextval_invoices_invoice_due_b84f608cfd24" ON invoices_invoice (finalized_at, id) WHERE (number IS NULL OR number = '') AND (finalized_at IS NOT NULL);
