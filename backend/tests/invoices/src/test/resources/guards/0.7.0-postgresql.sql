-- The key says which document a row is. Without a default, adding it rewrites no row.
DO $step$BEGIN
SET LOCAL lock_timeout = '2s';
ALTER TABLE invoice ADD COLUMN IF NOT EXISTS nextval_key uuid;
END $step$;

-- The guard fills the key of a new row, and protects the key, number, series and date.
DO $step$BEGIN
SET LOCAL lock_timeout = '2s';
CREATE FUNCTION "public"."nextval_invoice_guard_f537fd"() RETURNS trigger LANGUAGE plpgsql AS $nextval$
#variable_conflict use_column
DECLARE
  nextval_mark CONSTANT text := 'nextval guard: sequence shop.invoices, key nextval_key, number code, fills keys, version f537fd';
BEGIN
  IF TG_OP = 'INSERT' THEN
    IF coalesce(lower(translate(CAST(NEW.nextval_key AS text), '- ', '')), '') IN ('', '00000000000000000000000000000000') THEN
      NEW.nextval_key := gen_random_uuid();
    END IF;
  ELSIF current_setting('nextval.correction', true) IS DISTINCT FROM 'on' THEN
    IF coalesce(lower(translate(CAST(NEW.nextval_key AS text), '- ', '')), '') IN ('', '00000000000000000000000000000000') AND OLD.nextval_key IS NOT NULL AND NEW.nextval_key IS DISTINCT FROM OLD.nextval_key THEN
      NEW.nextval_key := OLD.nextval_key;
    END IF;
    IF (NEW.code IS NULL OR NEW.code IN ('')) AND NOT (OLD.code IS NULL OR OLD.code IN ('')) AND (SELECT CASE WHEN kind = 'sale' THEN 1 ELSE 0 END FROM (SELECT OLD."kind" AS "kind") AS "invoice") = 1 THEN
      NEW.code := OLD.code;
    END IF;
    IF NEW.issued_on IS NULL AND OLD.issued_on IS NOT NULL AND (NOT (OLD.code IS NULL OR OLD.code IN ('')) AND (SELECT CASE WHEN kind = 'sale' THEN 1 ELSE 0 END FROM (SELECT OLD."kind" AS "kind") AS "invoice") = 1 OR (SELECT CASE WHEN (kind = 'sale') AND (status <> 'l''essai') THEN 1 ELSE 0 END FROM (SELECT OLD."kind" AS "kind", OLD."status" AS "status") AS "invoice") = 1) THEN
      NEW.issued_on := OLD.issued_on;
    END IF;
    IF NOT (coalesce(lower(translate(CAST(OLD.nextval_key AS text), '- ', '')), '') IN ('', '00000000000000000000000000000000')) AND NOT (coalesce(lower(translate(CAST(NEW.nextval_key AS text), '- ', '')), '') IN ('', '00000000000000000000000000000000')) AND lower(translate(CAST(OLD.nextval_key AS text), '- ', '')) <> lower(translate(CAST(NEW.nextval_key AS text), '- ', '')) THEN
      RAISE EXCEPTION USING ERRCODE = '23000', MESSAGE = 'Nextval guard: a row keeps its key. For a deliberate correction, first run SET LOCAL nextval.correction = ''on''';
    END IF;
    IF NOT (NEW.code IS NULL OR NEW.code IN ('')) AND CAST(NEW.code AS text) COLLATE "C" IS DISTINCT FROM CAST(OLD.code AS text) AND NOT (OLD.code IS NULL OR OLD.code IN ('')) AND (SELECT CASE WHEN kind = 'sale' THEN 1 ELSE 0 END FROM (SELECT OLD."kind" AS "kind") AS "invoice") = 1 THEN
      RAISE EXCEPTION USING ERRCODE = '23000', MESSAGE = 'Nextval guard: a numbered row keeps its number. For a deliberate correction, first run SET LOCAL nextval.correction = ''on''';
    END IF;
    IF (SELECT lower(tenant) FROM (SELECT NEW."tenant" AS "tenant") AS "invoice") IS DISTINCT FROM (SELECT lower(tenant) FROM (SELECT OLD."tenant" AS "tenant") AS "invoice") AND NOT (OLD.code IS NULL OR OLD.code IN ('')) AND (SELECT CASE WHEN kind = 'sale' THEN 1 ELSE 0 END FROM (SELECT OLD."kind" AS "kind") AS "invoice") = 1 THEN
      RAISE EXCEPTION USING ERRCODE = '23000', MESSAGE = 'Nextval guard: a numbered row keeps its series. For a deliberate correction, first run SET LOCAL nextval.correction = ''on''';
    END IF;
    IF NEW.issued_on <> OLD.issued_on AND NOT (OLD.code IS NULL OR OLD.code IN ('')) AND (SELECT CASE WHEN kind = 'sale' THEN 1 ELSE 0 END FROM (SELECT OLD."kind" AS "kind") AS "invoice") = 1 THEN
      RAISE EXCEPTION USING ERRCODE = '23000', MESSAGE = 'Nextval guard: a numbered row keeps its date. For a deliberate correction, first run SET LOCAL nextval.correction = ''on''';
    END IF;
    IF NOT ((SELECT CASE WHEN kind = 'sale' THEN 1 ELSE 0 END FROM (SELECT NEW."kind" AS "kind") AS "invoice") = 1) AND NOT (OLD.code IS NULL OR OLD.code IN ('')) AND (SELECT CASE WHEN kind = 'sale' THEN 1 ELSE 0 END FROM (SELECT OLD."kind" AS "kind") AS "invoice") = 1 THEN
      RAISE EXCEPTION USING ERRCODE = '23000', MESSAGE = 'Nextval guard: a numbered row keeps its sequence. For a deliberate correction, first run SET LOCAL nextval.correction = ''on''';
    END IF;
    IF coalesce(lower(translate(CAST(NEW.nextval_key AS text), '- ', '')), '') IN ('', '00000000000000000000000000000000') OR NOT (coalesce(lower(translate(CAST(OLD.nextval_key AS text), '- ', '')), '') IN ('', '00000000000000000000000000000000')) THEN
      NEW.nextval_key := OLD.nextval_key;
    END IF;
    IF coalesce(lower(translate(CAST(NEW.nextval_key AS text), '- ', '')), '') IN ('', '00000000000000000000000000000000') AND (SELECT CASE WHEN kind = 'sale' THEN 1 ELSE 0 END FROM (SELECT NEW."kind" AS "kind") AS "invoice") = 1 AND NOT ((SELECT CASE WHEN kind = 'sale' THEN 1 ELSE 0 END FROM (SELECT OLD."kind" AS "kind") AS "invoice") = 1) THEN
      NEW.nextval_key := gen_random_uuid();
    END IF;
    IF NEW.issued_on <> OLD.issued_on AND NOT (OLD.code IS NULL OR OLD.code IN ('')) AND (SELECT CASE WHEN kind = 'sale' THEN 1 ELSE 0 END FROM (SELECT OLD."kind" AS "kind") AS "invoice") = 1 THEN
      NEW.issued_on := OLD.issued_on;
    END IF;
  END IF;
  RETURN NEW;
END $nextval$;
CREATE TRIGGER "nextval_invoice_guard_f537fd" BEFORE INSERT OR UPDATE ON invoice FOR EACH ROW EXECUTE FUNCTION "public"."nextval_invoice_guard_f537fd"();
END $step$;

-- This trigger tells nextval number of each row that becomes due.
DO $step$BEGIN
SET LOCAL lock_timeout = '2s';
CREATE FUNCTION "public"."nextval_invoice_notify_e33f6b"() RETURNS trigger LANGUAGE plpgsql AS $nextval$
#variable_conflict use_column
DECLARE
  nextval_mark CONSTANT text := 'nextval notifier of nextval guard: sequence shop.invoices, key nextval_key, number code, version e33f6b';
BEGIN
  IF (NEW.code IS NULL OR NEW.code IN ('')) AND (SELECT CASE WHEN (kind = 'sale') AND (status <> 'l''essai') THEN 1 ELSE 0 END FROM (SELECT NEW."kind" AS "kind", NEW."status" AS "status") AS "invoice") = 1 AND (TG_OP = 'INSERT' OR ((OLD.code IS NULL OR OLD.code IN ('')) AND NOT ((SELECT CASE WHEN (kind = 'sale') AND (status <> 'l''essai') THEN 1 ELSE 0 END FROM (SELECT OLD."kind" AS "kind", OLD."status" AS "status") AS "invoice") = 1))) THEN
    PERFORM pg_notify('nextval_due', TG_TABLE_SCHEMA || '.' || TG_TABLE_NAME || ':' || NEW.id);
  END IF;
  RETURN NULL;
END $nextval$;
CREATE TRIGGER "nextval_invoice_notify_e33f6b" AFTER INSERT OR UPDATE ON invoice FOR EACH ROW EXECUTE FUNCTION "public"."nextval_invoice_notify_e33f6b"();
END $step$;

-- Every new row gets a key.
DO $step$BEGIN
SET LOCAL lock_timeout = '2s';
ALTER TABLE invoice ALTER COLUMN nextval_key SET DEFAULT gen_random_uuid();
END $step$;

-- The guard refuses every number that the numbering has not stored.
DO $step$BEGIN
SET LOCAL lock_timeout = '2s';
CREATE FUNCTION "public"."nextval_invoice_strict_d0d94d"() RETURNS trigger LANGUAGE plpgsql AS $nextval$
#variable_conflict use_column
DECLARE
  nextval_mark CONSTANT text := 'nextval strict part of nextval guard: sequence shop.invoices, key nextval_key, number code, version d0d94d';
BEGIN
  IF TG_OP = 'DELETE' THEN
    PERFORM set_config('nextval.moved', CAST(OLD.code AS text), true);
  ELSIF NOT (NEW.code IS NULL OR NEW.code IN ('')) AND (SELECT CASE WHEN kind = 'sale' THEN 1 ELSE 0 END FROM (SELECT NEW."kind" AS "kind") AS "invoice") = 1 AND (TG_OP = 'INSERT' OR NOT (NOT (OLD.code IS NULL OR OLD.code IN ('')) AND (SELECT CASE WHEN kind = 'sale' THEN 1 ELSE 0 END FROM (SELECT OLD."kind" AS "kind") AS "invoice") = 1))
      AND current_setting('nextval.numbering', true) IS DISTINCT FROM 'on'
      AND current_setting('nextval.correction', true) IS DISTINCT FROM 'on'
      AND current_setting('nextval.moved', true) IS DISTINCT FROM CAST(NEW.code AS text) THEN
    RAISE EXCEPTION USING ERRCODE = '23000', MESSAGE = 'Nextval guard: only the numbering gives numbers. For a deliberate correction, first run SET LOCAL nextval.correction = ''on''';
  END IF;
  RETURN NULL;
END $nextval$;
CREATE TRIGGER "nextval_invoice_strict_d0d94d" AFTER INSERT OR UPDATE ON invoice FOR EACH ROW EXECUTE FUNCTION "public"."nextval_invoice_strict_d0d94d"();
END $step$;

-- This trigger records how many rows have old numbers.
DO $step$BEGIN
SET LOCAL lock_timeout = '2s';
CREATE FUNCTION "public"."nextval_invoice_takeover_2a1d5c"() RETURNS trigger LANGUAGE plpgsql AS $nextval$
#variable_conflict use_column
DECLARE
  nextval_mark CONSTANT text := 'nextval takeover of nextval guard: sequence shop.invoices, key nextval_key, number code, old rows 0, with a key 0';
BEGIN
  RETURN NULL;
END $nextval$;
CREATE TRIGGER "nextval_invoice_takeover_2a1d5c" AFTER INSERT ON invoice FOR EACH ROW WHEN (false) EXECUTE FUNCTION "public"."nextval_invoice_takeover_2a1d5c"();
END $step$;
