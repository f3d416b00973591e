-- First stop the numbering, once nextval number --once has nothing left to do.
-- The numbers stay in their rows, and the sequence stays in the cluster.
DROP TRIGGER "nextval_invoices_invoice_guard_c49ccf" ON invoices_invoice;

DROP FUNCTION "public"."nextval_invoices_invoice_guard_c49ccf"();

DROP INDEX CONCURRENTLY IF EXISTS "public"."nextval_invoices_invoice_key_b70d8b";

DROP INDEX CONCURRENTLY IF EXISTS "public"."nextval_invoices_invoice_number_b84f60f9259d";

DROP INDEX CONCURRENTLY IF EXISTS "public"."nextval_invoices_invoice_due_b84f608cfd24";

ALTER TABLE invoices_invoice DROP COLUMN nextval_key;
