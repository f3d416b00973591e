"""Measures the time from an invoice's commit to its announcement: latency.py COUNT PAUSE_SECONDS

It needs psycopg 3, a database `shop` with schema.sql, and `nextval number` with invoice.table.
"""

import json
import math
import select
import sys
import time

import psycopg

INSERT = "INSERT INTO invoice (tenant, customer, issued_on) VALUES ('latency', 'c', '2026-03-02') RETURNING id"


def main(count, pause):
    millis = []
    announced = set()
    with psycopg.connect(dbname="shop", autocommit=True) as db:
        db.add_notify_handler(lambda each: announced.add(json.loads(each.payload)["id"]))
        db.execute("LISTEN nextval_numbered")
        for _ in range(count):
            invoice_id = str(db.execute(INSERT).fetchone()[0])
            committed = time.monotonic()
            while invoice_id not in announced:
                if not select.select([db], [], [], 60)[0]:
                    sys.exit("an invoice got no number; check that nextval number runs")
                db.execute("SELECT 1")  # psycopg passes on notifications during a statement
            millis.append(1000 * (time.monotonic() - committed))
            time.sleep(pause)
    millis.sort()
    median, p99 = (millis[math.ceil(share * count) - 1] for share in (0.5, 0.99))
    print(f"{count} invoices: median {median:.1f} ms, 99th percentile {p99:.1f} ms, maximum {millis[-1]:.1f} ms")


if __name__ == "__main__":
    main(int(sys.argv[1]), float(sys.argv[2]))
