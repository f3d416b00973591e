-- The key says which document a row is. Without a default, adding it rewrites no row.
SET SESSION lock_wait_timeout = 1, innodb_lock_wait_timeout = 1;

ALTER TABLE invoice ADD COLUMN nextval_key char(36) INVISIBLE, ALGORITHM=INSTANT;

SET SESSION lock_wait_timeout = DEFAULT, innodb_lock_wait_timeout = DEFAULT;

-- The guard fills the key of a new row, and protects the key, number, series and date.
SET SESSION lock_wait_timeout = 1, innodb_lock_wait_timeout = 1;

DELIMITER ;;

CREATE TRIGGER `nextval_invoice_guard_1178f1` BEFORE UPDATE ON invoice FOR EACH ROW
BEGIN
  DECLARE nextval_mark TEXT DEFAULT 'nextval guard: sequence shop.invoices, key nextval_key, number code, fills keys, version 1178f1';
  IF NOT (@nextval_correction <=> 1) THEN
    IF coalesce(LOWER(REPLACE(TRIM(CAST(NEW.nextval_key AS CHAR)), '-', '')), '') IN ('', '00000000000000000000000000000000') AND OLD.nextval_key IS NOT NULL AND NOT (NEW.nextval_key <=> OLD.nextval_key) THEN
      SET NEW.nextval_key = OLD.nextval_key;
    END IF;
    IF (NEW.code IS NULL OR NEW.code IN ('')) AND NOT (OLD.code IS NULL OR OLD.code IN ('')) AND (SELECT CASE WHEN kind = 'sale' THEN 1 ELSE 0 END FROM (SELECT OLD.`kind` AS `kind`) AS `invoice`) = 1 THEN
      SET NEW.code = OLD.code;
    END IF;
    IF NEW.issued_on IS NULL AND OLD.issued_on IS NOT NULL AND (NOT (OLD.code IS NULL OR OLD.code IN ('')) AND (SELECT CASE WHEN kind = 'sale' THEN 1 ELSE 0 END FROM (SELECT OLD.`kind` AS `kind`) AS `invoice`) = 1 OR (SELECT CASE WHEN (kind = 'sale') AND (status <> 'l''essai') THEN 1 ELSE 0 END FROM (SELECT OLD.`kind` AS `kind`, OLD.`status` AS `status`) AS `invoice`) = 1) THEN
      SET NEW.issued_on = OLD.issued_on;
    END IF;
    IF NOT (coalesce(LOWER(REPLACE(TRIM(CAST(OLD.nextval_key AS CHAR)), '-', '')), '') IN ('', '00000000000000000000000000000000')) AND NOT (coalesce(LOWER(REPLACE(TRIM(CAST(NEW.nextval_key AS CHAR)), '-', '')), '') IN ('', '00000000000000000000000000000000')) AND LOWER(REPLACE(TRIM(CAST(OLD.nextval_key AS CHAR)), '-', '')) <> LOWER(REPLACE(TRIM(CAST(NEW.nextval_key AS CHAR)), '-', '')) THEN
      SIGNAL SQLSTATE '45000' SET MESSAGE_TEXT = 'Nextval guard: a row keeps its key. For a deliberate correction, first run SET @nextval_correction = 1';
    END IF;
    IF NOT (NEW.code IS NULL OR NEW.code IN ('')) AND NOT (CAST(NEW.code AS BINARY) <=> CAST(OLD.code AS BINARY)) AND NOT (OLD.code IS NULL OR OLD.code IN ('')) AND (SELECT CASE WHEN kind = 'sale' THEN 1 ELSE 0 END FROM (SELECT OLD.`kind` AS `kind`) AS `invoice`) = 1 THEN
      SIGNAL SQLSTATE '45000' SET MESSAGE_TEXT = 'Nextval guard: a numbered row keeps its number. For a deliberate correction, first run SET @nextval_correction = 1';
    END IF;
    IF NOT ((SELECT lower(tenant) FROM (SELECT NEW.`tenant` AS `tenant`) AS `invoice`) <=> (SELECT lower(tenant) FROM (SELECT OLD.`tenant` AS `tenant`) AS `invoice`)) AND NOT (OLD.code IS NULL OR OLD.code IN ('')) AND (SELECT CASE WHEN kind = 'sale' THEN 1 ELSE 0 END FROM (SELECT OLD.`kind` AS `kind`) AS `invoice`) = 1 THEN
      SIGNAL SQLSTATE '45000' SET MESSAGE_TEXT = 'Nextval guard: a numbered row keeps its series. For a deliberate correction, first run SET @nextval_correction = 1';
    END IF;
    IF NEW.issued_on <> OLD.issued_on AND NOT (OLD.code IS NULL OR OLD.code IN ('')) AND (SELECT CASE WHEN kind = 'sale' THEN 1 ELSE 0 END FROM (SELECT OLD.`kind` AS `kind`) AS `invoice`) = 1 THEN
      SIGNAL SQLSTATE '45000' SET MESSAGE_TEXT = 'Nextval guard: a numbered row keeps its date. For a deliberate correction, first run SET @nextval_correction = 1';
    END IF;
    IF NOT ((SELECT CASE WHEN kind = 'sale' THEN 1 ELSE 0 END FROM (SELECT NEW.`kind` AS `kind`) AS `invoice`) = 1) AND NOT (OLD.code IS NULL OR OLD.code IN ('')) AND (SELECT CASE WHEN kind = 'sale' THEN 1 ELSE 0 END FROM (SELECT OLD.`kind` AS `kind`) AS `invoice`) = 1 THEN
      SIGNAL SQLSTATE '45000' SET MESSAGE_TEXT = 'Nextval guard: a numbered row keeps its sequence. For a deliberate correction, first run SET @nextval_correction = 1';
    END IF;
    IF coalesce(LOWER(REPLACE(TRIM(CAST(NEW.nextval_key AS CHAR)), '-', '')), '') IN ('', '00000000000000000000000000000000') OR NOT (coalesce(LOWER(REPLACE(TRIM(CAST(OLD.nextval_key AS CHAR)), '-', '')), '') IN ('', '00000000000000000000000000000000')) THEN
      SET NEW.nextval_key = OLD.nextval_key;
    END IF;
    IF coalesce(LOWER(REPLACE(TRIM(CAST(NEW.nextval_key AS CHAR)), '-', '')), '') IN ('', '00000000000000000000000000000000') AND (SELECT CASE WHEN kind = 'sale' THEN 1 ELSE 0 END FROM (SELECT NEW.`kind` AS `kind`) AS `invoice`) = 1 AND NOT ((SELECT CASE WHEN kind = 'sale' THEN 1 ELSE 0 END FROM (SELECT OLD.`kind` AS `kind`) AS `invoice`) = 1) THEN
      SET NEW.nextval_key = UUID();
    END IF;
    IF NEW.issued_on <> OLD.issued_on AND NOT (OLD.code IS NULL OR OLD.code IN ('')) AND (SELECT CASE WHEN kind = 'sale' THEN 1 ELSE 0 END FROM (SELECT OLD.`kind` AS `kind`) AS `invoice`) = 1 THEN
      SET NEW.issued_on = OLD.issued_on;
    END IF;
  END IF;
END;;

DELIMITER ;

DELIMITER ;;

CREATE TRIGGER `nextval_invoice_guard_1178f1_insert` BEFORE INSERT ON invoice FOR EACH ROW
BEGIN
  DECLARE nextval_mark TEXT DEFAULT 'nextval guard: sequence shop.invoices, key nextval_key, number code, fills keys, version 1178f1';
  IF coalesce(LOWER(REPLACE(TRIM(CAST(NEW.nextval_key AS CHAR)), '-', '')), '') IN ('', '00000000000000000000000000000000') THEN
    SET NEW.nextval_key = UUID();
  END IF;
END;;

DELIMITER ;

SET SESSION lock_wait_timeout = DEFAULT, innodb_lock_wait_timeout = DEFAULT;

-- Every new row gets a key.
SET SESSION lock_wait_timeout = 1, innodb_lock_wait_timeout = 1;

ALTER TABLE invoice ALTER COLUMN nextval_key SET DEFAULT (UUID()), ALGORITHM=INPLACE, LOCK=NONE;

SET SESSION lock_wait_timeout = DEFAULT, innodb_lock_wait_timeout = DEFAULT;

-- Two documents cannot have the same number.
SET SESSION lock_wait_timeout = 1, innodb_lock_wait_timeout = 1;

DELIMITER ;;

CREATE TRIGGER `nextval_invoice_unique_727e59` AFTER UPDATE ON invoice FOR EACH ROW
BEGIN
  DECLARE nextval_mark TEXT DEFAULT 'nextval unique check of nextval guard: sequence shop.invoices, key nextval_key, number code, version 727e59';
  IF (SELECT CASE WHEN code <> '' AND (kind = 'sale') THEN CONCAT(CAST(RTRIM(COALESCE(RTRIM(lower(tenant)), '')) AS BINARY), '|', CAST(RTRIM(code) AS BINARY)) END FROM (SELECT NEW.`code` AS `code`, NEW.`kind` AS `kind`, NEW.`tenant` AS `tenant`) AS `invoice`) IS NOT NULL AND NOT ((SELECT CASE WHEN code <> '' AND (kind = 'sale') THEN CONCAT(CAST(RTRIM(COALESCE(RTRIM(lower(tenant)), '')) AS BINARY), '|', CAST(RTRIM(code) AS BINARY)) END FROM (SELECT NEW.`code` AS `code`, NEW.`kind` AS `kind`, NEW.`tenant` AS `tenant`) AS `invoice`) <=> (SELECT CASE WHEN code <> '' AND (kind = 'sale') THEN CONCAT(CAST(RTRIM(COALESCE(RTRIM(lower(tenant)), '')) AS BINARY), '|', CAST(RTRIM(code) AS BINARY)) END FROM (SELECT OLD.`code` AS `code`, OLD.`kind` AS `kind`, OLD.`tenant` AS `tenant`) AS `invoice`)) THEN
    BEGIN
      DECLARE nextval_copies BIGINT;
      SELECT count(*) INTO nextval_copies FROM invoice AS `invoice` WHERE code = NEW.code AND CASE WHEN code <> '' AND (kind = 'sale') THEN CONCAT(CAST(RTRIM(COALESCE(RTRIM(lower(tenant)), '')) AS BINARY), '|', CAST(RTRIM(code) AS BINARY)) END = (SELECT CASE WHEN code <> '' AND (kind = 'sale') THEN CONCAT(CAST(RTRIM(COALESCE(RTRIM(lower(tenant)), '')) AS BINARY), '|', CAST(RTRIM(code) AS BINARY)) END FROM (SELECT NEW.`code` AS `code`, NEW.`kind` AS `kind`, NEW.`tenant` AS `tenant`) AS `invoice`);
      IF nextval_copies > 1 THEN
        SIGNAL SQLSTATE '23000' SET MYSQL_ERRNO = 1062, MESSAGE_TEXT = 'Nextval guard: duplicate number. Another row has it';
      END IF;
    END;
  END IF;
END;;

DELIMITER ;

DELIMITER ;;

CREATE TRIGGER `nextval_invoice_unique_727e59_insert` AFTER INSERT ON invoice FOR EACH ROW
BEGIN
  DECLARE nextval_mark TEXT DEFAULT 'nextval unique check of nextval guard: sequence shop.invoices, key nextval_key, number code, version 727e59';
  IF (SELECT CASE WHEN code <> '' AND (kind = 'sale') THEN CONCAT(CAST(RTRIM(COALESCE(RTRIM(lower(tenant)), '')) AS BINARY), '|', CAST(RTRIM(code) AS BINARY)) END FROM (SELECT NEW.`code` AS `code`, NEW.`kind` AS `kind`, NEW.`tenant` AS `tenant`) AS `invoice`) IS NOT NULL THEN
    BEGIN
      DECLARE nextval_copies BIGINT;
      SELECT count(*) INTO nextval_copies FROM invoice AS `invoice` WHERE code = NEW.code AND CASE WHEN code <> '' AND (kind = 'sale') THEN CONCAT(CAST(RTRIM(COALESCE(RTRIM(lower(tenant)), '')) AS BINARY), '|', CAST(RTRIM(code) AS BINARY)) END = (SELECT CASE WHEN code <> '' AND (kind = 'sale') THEN CONCAT(CAST(RTRIM(COALESCE(RTRIM(lower(tenant)), '')) AS BINARY), '|', CAST(RTRIM(code) AS BINARY)) END FROM (SELECT NEW.`code` AS `code`, NEW.`kind` AS `kind`, NEW.`tenant` AS `tenant`) AS `invoice`);
      IF nextval_copies > 1 THEN
        SIGNAL SQLSTATE '23000' SET MYSQL_ERRNO = 1062, MESSAGE_TEXT = 'Nextval guard: duplicate number. Another row has it';
      END IF;
    END;
  END IF;
END;;

DELIMITER ;

SET SESSION lock_wait_timeout = DEFAULT, innodb_lock_wait_timeout = DEFAULT;

-- The guard refuses every number that the numbering has not stored.
SET SESSION lock_wait_timeout = 1, innodb_lock_wait_timeout = 1;

DELIMITER ;;

CREATE TRIGGER `nextval_invoice_strict_6780e8` AFTER UPDATE ON invoice FOR EACH ROW
BEGIN
  DECLARE nextval_mark TEXT DEFAULT 'nextval strict part of nextval guard: sequence shop.invoices, key nextval_key, number code, version 6780e8';
  IF NOT (@nextval_numbering <=> 1 OR @nextval_correction <=> 1) AND NOT (NEW.code IS NULL OR NEW.code IN ('')) AND (SELECT CASE WHEN kind = 'sale' THEN 1 ELSE 0 END FROM (SELECT NEW.`kind` AS `kind`) AS `invoice`) = 1 AND NOT (NOT (OLD.code IS NULL OR OLD.code IN ('')) AND (SELECT CASE WHEN kind = 'sale' THEN 1 ELSE 0 END FROM (SELECT OLD.`kind` AS `kind`) AS `invoice`) = 1) THEN
    SIGNAL SQLSTATE '45000' SET MESSAGE_TEXT = 'Nextval guard: only the numbering gives numbers. For a deliberate correction, first run SET @nextval_correction = 1';
  END IF;
END;;

DELIMITER ;

DELIMITER ;;

CREATE TRIGGER `nextval_invoice_strict_6780e8_insert` AFTER INSERT ON invoice FOR EACH ROW
BEGIN
  DECLARE nextval_mark TEXT DEFAULT 'nextval strict part of nextval guard: sequence shop.invoices, key nextval_key, number code, version 6780e8';
  IF NOT (@nextval_numbering <=> 1 OR @nextval_correction <=> 1) AND NOT (NEW.code IS NULL OR NEW.code IN ('')) AND (SELECT CASE WHEN kind = 'sale' THEN 1 ELSE 0 END FROM (SELECT NEW.`kind` AS `kind`) AS `invoice`) = 1 THEN
    SIGNAL SQLSTATE '45000' SET MESSAGE_TEXT = 'Nextval guard: only the numbering gives numbers. For a deliberate correction, first run SET @nextval_correction = 1';
  END IF;
END;;

DELIMITER ;

SET SESSION lock_wait_timeout = DEFAULT, innodb_lock_wait_timeout = DEFAULT;

-- This trigger records how many rows have old numbers.
SET SESSION lock_wait_timeout = 1, innodb_lock_wait_timeout = 1;

CREATE TRIGGER `nextval_invoice_takeover_2a1d5c` AFTER DELETE ON invoice FOR EACH ROW DO 'nextval takeover of nextval guard: sequence shop.invoices, key nextval_key, number code, old rows 0, with a key 0';

SET SESSION lock_wait_timeout = DEFAULT, innodb_lock_wait_timeout = DEFAULT;
