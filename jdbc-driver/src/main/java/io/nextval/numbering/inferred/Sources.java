package io.nextval.numbering.inferred;

import io.nextval.numbering.DocumentTable;
import io.nextval.numbering.ledger.Ledger;

/** What the inference can ask of one table and of the cluster. */
record Sources(DocumentTable table, TableHistory history, Ledger ledger, AccountHistory accounts) {}
