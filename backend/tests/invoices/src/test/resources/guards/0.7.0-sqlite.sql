-- The key says which document a row is. Without a default, adding it rewrites no row.
ALTER TABLE invoice ADD COLUMN nextval_key text;

-- The guard fills the key of a new row, and protects the key, number, series and date.
CREATE TABLE IF NOT EXISTS nextval_correction (began text NOT NULL DEFAULT CURRENT_TIMESTAMP);

CREATE TRIGGER "nextval_invoice_guard_789b46" BEFORE UPDATE ON "invoice" FOR EACH ROW
BEGIN
  SELECT 'nextval guard: sequence shop.invoices, key nextval_key, number code, fills keys, version 789b46';
  SELECT RAISE(ABORT, 'Nextval guard: a row keeps its key. For a deliberate correction, first run INSERT INTO nextval_correction DEFAULT VALUES')
    WHERE NOT (coalesce(lower(CASE typeof(OLD.nextval_key) WHEN 'blob' THEN hex(OLD.nextval_key) ELSE replace(trim(OLD.nextval_key), '-', '') END), '') IN ('', '00000000000000000000000000000000')) AND NOT (coalesce(lower(CASE typeof(NEW.nextval_key) WHEN 'blob' THEN hex(NEW.nextval_key) ELSE replace(trim(NEW.nextval_key), '-', '') END), '') IN ('', '00000000000000000000000000000000')) AND lower(CASE typeof(OLD.nextval_key) WHEN 'blob' THEN hex(OLD.nextval_key) ELSE replace(trim(OLD.nextval_key), '-', '') END) <> lower(CASE typeof(NEW.nextval_key) WHEN 'blob' THEN hex(NEW.nextval_key) ELSE replace(trim(NEW.nextval_key), '-', '') END) AND NOT EXISTS (SELECT 1 FROM nextval_correction WHERE began > datetime('now', '-1 minute'));
  SELECT RAISE(ABORT, 'Nextval guard: a numbered row keeps its number. For a deliberate correction, first run INSERT INTO nextval_correction DEFAULT VALUES')
    WHERE NOT (NEW.code IS NULL OR NEW.code IN ('')) AND NEW.code IS NOT OLD.code COLLATE BINARY AND NOT (OLD.code IS NULL OR OLD.code IN ('')) AND (SELECT CASE WHEN kind = 'sale' THEN 1 ELSE 0 END FROM (SELECT OLD."kind" AS "kind") AS "invoice") = 1 AND NOT EXISTS (SELECT 1 FROM nextval_correction WHERE began > datetime('now', '-1 minute'));
  SELECT RAISE(ABORT, 'Nextval guard: a numbered row keeps its series. For a deliberate correction, first run INSERT INTO nextval_correction DEFAULT VALUES')
    WHERE (SELECT lower(tenant) FROM (SELECT NEW."tenant" AS "tenant") AS "invoice") IS NOT (SELECT lower(tenant) FROM (SELECT OLD."tenant" AS "tenant") AS "invoice") AND NOT (OLD.code IS NULL OR OLD.code IN ('')) AND (SELECT CASE WHEN kind = 'sale' THEN 1 ELSE 0 END FROM (SELECT OLD."kind" AS "kind") AS "invoice") = 1 AND NOT EXISTS (SELECT 1 FROM nextval_correction WHERE began > datetime('now', '-1 minute'));
  SELECT RAISE(ABORT, 'Nextval guard: a numbered row keeps its date. For a deliberate correction, first run INSERT INTO nextval_correction DEFAULT VALUES')
    WHERE NEW.issued_on <> OLD.issued_on AND coalesce(abs(julianday(NEW.issued_on) - julianday(OLD.issued_on)) * 86400, 1) > 0.9995 AND NOT (OLD.code IS NULL OR OLD.code IN ('')) AND (SELECT CASE WHEN kind = 'sale' THEN 1 ELSE 0 END FROM (SELECT OLD."kind" AS "kind") AS "invoice") = 1 AND NOT EXISTS (SELECT 1 FROM nextval_correction WHERE began > datetime('now', '-1 minute'));
  SELECT RAISE(ABORT, 'Nextval guard: a numbered row keeps its sequence. For a deliberate correction, first run INSERT INTO nextval_correction DEFAULT VALUES')
    WHERE NOT ((SELECT CASE WHEN kind = 'sale' THEN 1 ELSE 0 END FROM (SELECT NEW."kind" AS "kind") AS "invoice") = 1) AND NOT (OLD.code IS NULL OR OLD.code IN ('')) AND (SELECT CASE WHEN kind = 'sale' THEN 1 ELSE 0 END FROM (SELECT OLD."kind" AS "kind") AS "invoice") = 1 AND NOT EXISTS (SELECT 1 FROM nextval_correction WHERE began > datetime('now', '-1 minute'));
END;

CREATE TRIGGER "nextval_invoice_guard_789b46_keep" AFTER UPDATE ON "invoice" FOR EACH ROW
BEGIN
  SELECT 'nextval guard: sequence shop.invoices, key nextval_key, number code, fills keys, version 789b46';
  UPDATE "invoice" SET nextval_key = CASE WHEN coalesce(lower(CASE typeof(NEW.nextval_key) WHEN 'blob' THEN hex(NEW.nextval_key) ELSE replace(trim(NEW.nextval_key), '-', '') END), '') IN ('', '00000000000000000000000000000000') AND OLD.nextval_key IS NOT NULL AND NEW.nextval_key IS NOT OLD.nextval_key THEN OLD.nextval_key ELSE nextval_key END,
      code = CASE WHEN (NEW.code IS NULL OR NEW.code IN ('')) AND NOT (OLD.code IS NULL OR OLD.code IN ('')) AND (SELECT CASE WHEN kind = 'sale' THEN 1 ELSE 0 END FROM (SELECT OLD."kind" AS "kind") AS "invoice") = 1 THEN OLD.code ELSE code END,
      issued_on = CASE WHEN NEW.issued_on IS NULL AND OLD.issued_on IS NOT NULL AND (NOT (OLD.code IS NULL OR OLD.code IN ('')) AND (SELECT CASE WHEN kind = 'sale' THEN 1 ELSE 0 END FROM (SELECT OLD."kind" AS "kind") AS "invoice") = 1 OR (SELECT CASE WHEN (kind = 'sale') AND (status <> 'l''essai') THEN 1 ELSE 0 END FROM (SELECT OLD."kind" AS "kind", OLD."status" AS "status") AS "invoice") = 1) THEN OLD.issued_on ELSE issued_on END
    WHERE _rowid_ = NEW._rowid_ AND (coalesce(lower(CASE typeof(NEW.nextval_key) WHEN 'blob' THEN hex(NEW.nextval_key) ELSE replace(trim(NEW.nextval_key), '-', '') END), '') IN ('', '00000000000000000000000000000000') AND OLD.nextval_key IS NOT NULL AND NEW.nextval_key IS NOT OLD.nextval_key OR (NEW.code IS NULL OR NEW.code IN ('')) AND NOT (OLD.code IS NULL OR OLD.code IN ('')) AND (SELECT CASE WHEN kind = 'sale' THEN 1 ELSE 0 END FROM (SELECT OLD."kind" AS "kind") AS "invoice") = 1 OR NEW.issued_on IS NULL AND OLD.issued_on IS NOT NULL AND (NOT (OLD.code IS NULL OR OLD.code IN ('')) AND (SELECT CASE WHEN kind = 'sale' THEN 1 ELSE 0 END FROM (SELECT OLD."kind" AS "kind") AS "invoice") = 1 OR (SELECT CASE WHEN (kind = 'sale') AND (status <> 'l''essai') THEN 1 ELSE 0 END FROM (SELECT OLD."kind" AS "kind", OLD."status" AS "status") AS "invoice") = 1)) AND NOT EXISTS (SELECT 1 FROM nextval_correction WHERE began > datetime('now', '-1 minute'));
  UPDATE "invoice" SET nextval_key = lower(hex(randomblob(16))) WHERE _rowid_ = NEW._rowid_ AND coalesce(lower(CASE typeof(nextval_key) WHEN 'blob' THEN hex(nextval_key) ELSE replace(trim(nextval_key), '-', '') END), '') IN ('', '00000000000000000000000000000000') AND (SELECT CASE WHEN kind = 'sale' THEN 1 ELSE 0 END FROM (SELECT NEW."kind" AS "kind") AS "invoice") = 1 AND NOT ((SELECT CASE WHEN kind = 'sale' THEN 1 ELSE 0 END FROM (SELECT OLD."kind" AS "kind") AS "invoice") = 1);
END;

CREATE TRIGGER "nextval_invoice_guard_789b46_insert" AFTER INSERT ON "invoice" FOR EACH ROW
BEGIN
  SELECT 'nextval guard: sequence shop.invoices, key nextval_key, number code, fills keys, version 789b46';
  UPDATE "invoice" SET nextval_key = lower(hex(randomblob(16))) WHERE _rowid_ = NEW._rowid_ AND coalesce(lower(CASE typeof(nextval_key) WHEN 'blob' THEN hex(nextval_key) ELSE replace(trim(nextval_key), '-', '') END), '') IN ('', '00000000000000000000000000000000');
END;

-- The guard refuses every number that the numbering has not stored.
CREATE TRIGGER "nextval_invoice_strict_224082" BEFORE UPDATE ON "invoice" FOR EACH ROW
BEGIN
  SELECT 'nextval strict part of nextval guard: sequence shop.invoices, key nextval_key, number code, version 224082';
  SELECT RAISE(ABORT, 'Nextval guard: only the numbering gives numbers. For a deliberate correction, first run INSERT INTO nextval_correction DEFAULT VALUES')
    WHERE NOT (NEW.code IS NULL OR NEW.code IN ('')) AND (SELECT CASE WHEN kind = 'sale' THEN 1 ELSE 0 END FROM (SELECT NEW."kind" AS "kind") AS "invoice") = 1 AND NOT EXISTS (SELECT 1 FROM nextval_correction WHERE began > datetime('now', '-1 minute')) AND NOT (NOT (OLD.code IS NULL OR OLD.code IN ('')) AND (SELECT CASE WHEN kind = 'sale' THEN 1 ELSE 0 END FROM (SELECT OLD."kind" AS "kind") AS "invoice") = 1) AND NOT EXISTS (SELECT 1 FROM nextval_correction WHERE began = '- ' || NEW.code);
  DELETE FROM nextval_correction WHERE began = '- ' || NEW.code;
  INSERT INTO nextval_correction SELECT '- ' || OLD.code WHERE (NEW.code IS NULL OR NEW.code IN ('')) AND NOT (OLD.code IS NULL OR OLD.code IN ('')) AND (SELECT CASE WHEN kind = 'sale' THEN 1 ELSE 0 END FROM (SELECT OLD."kind" AS "kind") AS "invoice") = 1 AND NOT EXISTS (SELECT 1 FROM nextval_correction WHERE began > datetime('now', '-1 minute'));
END;

CREATE TRIGGER "nextval_invoice_strict_224082_insert" AFTER INSERT ON "invoice" FOR EACH ROW
BEGIN
  SELECT 'nextval strict part of nextval guard: sequence shop.invoices, key nextval_key, number code, version 224082';
  SELECT RAISE(ABORT, 'Nextval guard: only the numbering gives numbers. For a deliberate correction, first run INSERT INTO nextval_correction DEFAULT VALUES')
    WHERE NOT (NEW.code IS NULL OR NEW.code IN ('')) AND (SELECT CASE WHEN kind = 'sale' THEN 1 ELSE 0 END FROM (SELECT NEW."kind" AS "kind") AS "invoice") = 1 AND NOT EXISTS (SELECT 1 FROM nextval_correction WHERE began > datetime('now', '-1 minute'));
END;

-- This trigger records how many rows have old numbers.
CREATE TRIGGER "nextval_invoice_takeover_2a1d5c" AFTER DELETE ON "invoice" FOR EACH ROW
BEGIN
  SELECT 'nextval takeover of nextval guard: sequence shop.invoices, key nextval_key, number code, old rows 0, with a key 0';
END;
