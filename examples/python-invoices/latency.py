"""Measures the time from an invoice's commit to its announcement: latency.py COUNT PAUSE_SECONDS"""

import math
import sys
import time

import psycopg

from invoices import Numbers, insert


def main(count, pause):
    millis = []
    with psycopg.connect(dbname="shop", autocommit=True) as db, Numbers(db) as numbers:
        for _ in range(count):
            invoice_id = insert(db, "latency", "nobody")
            committed = time.monotonic()
            if numbers.wait_for(invoice_id, timeout=60) is None:
                sys.exit("an invoice got no number; check that nextval number runs")
            millis.append(1000 * (time.monotonic() - committed))
            time.sleep(pause)
    millis.sort()
    median, p99 = (millis[math.ceil(share * count) - 1] for share in (0.5, 0.99))
    print(f"{count} invoices: median {median:.1f} ms, 99th percentile {p99:.1f} ms, maximum {millis[-1]:.1f} ms")


if __name__ == "__main__":
    main(int(sys.argv[1]), float(sys.argv[2]))
