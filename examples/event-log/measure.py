"""measure.py NODES DATABASE...: measures the log while `nextval number` runs and nothing else writes."""
import statistics
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from itertools import islice

import psycopg2

import reader

BACKLOG = 20_000
STEADY = 1_000
STEADY_PER_SECOND = 50
INSERT = "INSERT INTO outbox (payload) SELECT to_jsonb(%s) FROM generate_series(1, %s) RETURNING id"

nodes, *urls = sys.argv[1:]
cluster = psycopg2.connect(nodes)
databases = [psycopg2.connect(url) for url in urls]
for connection in (cluster, *databases):
    connection.autocommit = True
events = reader.follow(nodes, urls, reader.query(cluster, "SELECT settled('events')")[0][0] or 0)


def delays(count):
    """Reads events, whose payload is the time of their INSERT."""
    return [time.time() - inserted for _, _, inserted in islice(events, count)]


def write_steadily():
    for i in range(STEADY):
        reader.query(databases[i % len(databases)], INSERT, time.time(), 1)
        time.sleep(1 / STEADY_PER_SECOND)


for label in ("warm-up", "rate", "rate", "rate"):
    start = time.time()
    for database in databases:
        reader.query(database, INSERT, start, BACKLOG // len(databases))
    count = len(delays(BACKLOG // len(databases) * len(databases)))
    print(f"{label}: {count / (time.time() - start):.0f} events per second", flush=True)

with ThreadPoolExecutor(1) as thread:
    writing = thread.submit(write_steadily)
    percentiles = statistics.quantiles(delays(STEADY), n=100)
    writing.result()
print(f"delay: median {percentiles[49]:.2f} s, 99th percentile {percentiles[98]:.2f} s")
