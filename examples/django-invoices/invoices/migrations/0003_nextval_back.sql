-- First stop the numbering, once nextval number --once has nothing left to do.
-- The numbers and the keys stay in their rows, and the sequence stays in the cluster.
DO $step$BEGIN SET LOCAL lock_timeout = '2s'; DROP TRIGGER IF EXISTS "nextval_invoices_invoice_guard_601585" ON invoices_invoice; DROP FUNCTION IF EXISTS "public"."nextval_invoices_invoice_guard_601585"(); DROP TRIGGER IF EXISTS "nextval_invoices_invoice_notify_f63d3e" ON invoices_invoice; DROP FUNCTION IF EXISTS "public"."nextval_invoices_invoice_notify_f63d3e"(); DROP TRIGGER IF EXISTS "nextval_invoices_invoice_strict_05f55a" ON invoices_invoice; DROP FUNCTION IF EXISTS "public"."nextval_invoices_invoice_strict_05f55a"(); DROP TRIGGER IF EXISTS "nextval_invoices_invoice_takeover_b84f60" ON invoices_invoice; DROP FUNCTION IF EXISTS "public"."nextval_invoices_invoice_takeover_b84f60"(); ALTER TABLE invoices_invoice ALTER COLUMN nextval_key DROP DEFAULT; END $step$;

DROP INDEX CONCURRENTLY IF EXISTS "public"."nextval_invoices_invoice_key_b70d8b";

DROP INDEX CONCURRENTLY IF EXISTS "public"."nextval_invoices_invoice_number_b84f60f9259d";

DROP INDEX CONCURRENTLY IF EXISTS "public"."nextval_invoices_invoice_due_b84f608cfd24";
