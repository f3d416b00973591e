"""Issues invoices, and waits for the numbers that `nextval number` gives them."""

import json
import select
import time

import psycopg


class Numbers:
    """Hears the numbers of invoices on a connection with auto-commit. Enter it before the commit."""

    def __init__(self, db):
        self.db = db
        self.heard = {}

    def __enter__(self):
        self.db.add_notify_handler(self.hear)
        self.db.execute("LISTEN nextval_numbered")
        return self

    def __exit__(self, *error):
        self.db.remove_notify_handler(self.hear)
        self.db.execute("UNLISTEN nextval_numbered")

    def hear(self, notification):
        if notification.channel == "nextval_numbered":
            document = json.loads(notification.payload)
            if document["table"] == "public.invoice":
                self.heard[document["id"]] = document["number"]

    def wait_for(self, invoice_id, timeout):
        """Returns the invoice's number, or None if it is still pending after the timeout."""
        deadline = time.monotonic() + timeout
        while str(invoice_id) not in self.heard:
            remaining = deadline - time.monotonic()
            if remaining <= 0 or not select.select([self.db], [], [], remaining)[0]:
                query = "SELECT code FROM invoice WHERE id = %s"
                return self.db.execute(query, [invoice_id]).fetchone()[0]
            self.db.execute("SELECT 1")  # psycopg passes on notifications during a statement
        return self.heard[str(invoice_id)]


def insert(db, tenant, customer):
    """Inserts an invoice without a number, and returns its id."""
    statement = "INSERT INTO invoice (tenant, customer, issued_on) VALUES (%s, %s, '2026-03-02') RETURNING id"
    return db.execute(statement, [tenant, customer]).fetchone()[0]


def issue(db, tenant, customer):
    with Numbers(db) as numbers:
        with db.transaction():
            invoice_id = insert(db, tenant, customer)
        number = numbers.wait_for(invoice_id, timeout=60)
    print(f"{tenant}, {customer}: {number or 'the number is pending'}")


def main():
    with psycopg.connect(dbname="shop", autocommit=True) as db:
        issue(db, "acme", "Ada")
        with db.transaction(force_rollback=True):
            insert(db, "acme", "Bob")
        print("acme, Bob: rolled back")
        issue(db, "acme", "Cyd")
        issue(db, "beta", "Dee")


if __name__ == "__main__":
    main()
