"""Prints the events of several outbox tables in the order of their numbers."""
import argparse
import json
import re
import select
import sys
import time
from contextlib import ExitStack, closing

import psycopg2
import psycopg2.extensions

BATCH = 1000
RETRY_SECONDS = 1
STALL_SECONDS = 5
ANSWER_SECONDS = 15
ACCOUNTS = """SELECT number, last_number, state, key,
                     extract(epoch FROM drawn_at), extract(epoch FROM now())
                FROM nextval.numbers
               WHERE sequence_schema = current_schema AND sequence_name = 'events' """


class BrokenLog(Exception):
    """A number is on two rows, or its event is gone."""


class Reports:
    """Prints why the reader waits, but not the same text twice in a row."""

    def __init__(self):
        self.last = None

    def say(self, text):
        if text and text != self.last:
            print(text, file=sys.stderr, flush=True)
        self.last = text


def wait(connection):
    """Waits for an answer with a time limit, because a frozen server never sends one."""
    while (state := connection.poll()) != psycopg2.extensions.POLL_OK:
        reads = state == psycopg2.extensions.POLL_READ
        sockets = ([connection], []) if reads else ([], [connection])
        if not any(select.select(*sockets, [], ANSWER_SECONDS)):
            raise psycopg2.OperationalError(f"no answer within {ANSWER_SECONDS} seconds")


def connect(stack, url):
    psycopg2.extensions.set_wait_callback(None)  # with one, libpq ignores connect_timeout
    settings = {"connect_timeout": ANSWER_SECONDS, **psycopg2.extensions.parse_dsn(url)}
    connection = stack.enter_context(closing(psycopg2.connect(**settings)))
    psycopg2.extensions.set_wait_callback(wait)
    connection.autocommit = True  # each query must see the latest commits
    return connection


def query(connection, sql, *values):
    with connection.cursor() as cursor:
        cursor.execute(sql, values)
        return cursor.fetchall() if cursor.description else None


def sleep(databases, seconds):
    """Returns when the numbering has settled something. The time covers a lost notification."""
    if not any(database.notifies for database in databases):
        for database in select.select(databases, [], [], seconds)[0]:
            database.poll()
    for database in databases:
        database.notifies.clear()


def account(cluster, condition, *values):
    """Returns the first account that fulfils the condition, or None."""
    rows = query(cluster, f"{ACCOUNTS} {condition} ORDER BY number LIMIT 1", *values)
    return rows[0] if rows else None


def uuid_of(key):
    match = re.match(r"row@key:([0-9a-f-]{36})", key or "")
    return match[1] if match else None


def row_of(databases, key):
    """Returns a name, the number and the database of the row of an account's key, or None."""
    if uuid := uuid_of(key):
        for database in databases:
            sql = "SELECT id, number FROM outbox WHERE nextval_key = %s"
            for row_id, number in query(database, sql, uuid):
                return f"row {row_id} in {database.info.dbname}", number, database
    return None


def purged(databases, settled):
    """Returns the last number before all remaining events. Any later one may be a loss."""
    least = [query(database, "SELECT min(number) FROM outbox")[0][0] for database in databases]
    return min([settled, *(number - 1 for number in least if number)])


def fetch(databases, after, settled):
    """Returns the next events by their numbers, and the number up to which they are complete."""
    events, last = {}, settled
    sql = """SELECT number, nextval_key, payload FROM outbox
              WHERE number > %s AND number <= %s ORDER BY number LIMIT %s"""
    for database in databases:
        rows = query(database, sql, after, last, BATCH)
        for number, key, payload in rows:
            if number in events:
                raise BrokenLog(f"two rows have the number {number}; run nextval audit")
            events[number] = (key, database.info.dbname, payload)
        if len(rows) == BATCH:
            last = rows[-1][0]
    return {number: events[number] for number in sorted(events) if number <= last}, last


def gone(cluster, databases, first, last):
    """Returns up to where no table has the row of an account. Checks one batch of accounts."""
    sql = f"{ACCOUNTS} AND last_number >= %s AND number <= %s ORDER BY number LIMIT %s"
    accounts = query(cluster, sql, first, last, BATCH)
    uuids = [uuid_of(key) for _, _, _, key, *_ in accounts]
    sql = "SELECT nextval_key::text FROM outbox WHERE nextval_key = ANY (%s::uuid[])"
    stored = {row[0] for database in databases for row in query(database, sql, uuids)}
    for (number, *_), uuid in zip(accounts, uuids):
        if uuid in stored:
            return number - 1
    return min(last, accounts[-1][1]) if len(accounts) == BATCH else last


def passable(cluster, databases, number, lost, reports):
    """Takes a number that no row has. Returns up to where the reader may pass, or None to wait."""
    first, last, state, key, *_ = account(cluster, "AND last_number >= %s", number) or [None] * 4
    if first is None or first > number:
        last, state, key = first - 1 if first else sys.maxsize, "forgotten", None
    if state in ("void", "skipped"):
        return last
    row = row_of(databases, key)
    if row and row[1] in (None, number):
        reports.say(f"waiting at event {number}: {row[0]} must get its number back")
        return None
    for low, high in lost:
        if low <= number <= high:
            return max(min(last, high), gone(cluster, databases, number, high))
    if state == "forgotten":
        raise BrokenLog(
            f"event {number} was purged before this reader had it;"
            " to do without the purged events, give the last of their numbers as --after"
        )
    raise BrokenLog(
        f"no table has event {number}; check that you have named every database. After a failover,"
        " nextval number --void-lost --dry-run shows the numbers to pass with --lost. After a purge,"
        " a new reader can begin with the last purged number as --after"
    )


def read(cluster, databases, after, settled, lost, reports):
    """Yields each new position with its event or None, until settled or until it must wait."""
    while after < settled:
        events, last = fetch(databases, after, settled)
        for number, event in [*events.items(), (last + 1, None)]:
            while after < number - 1:
                passed = passable(cluster, databases, after + 1, lost, reports)
                if passed is None:
                    return
                after = min(passed, number - 1)
                yield after, None
            if event:
                after = number
                yield number, event


def stalled(cluster):
    """Returns the number and the key of the first open account, unless that is young."""
    if first := account(cluster, "AND state = 'open'"):
        number, _, _, key, drawn, now = first
        if drawn is None or now - drawn >= STALL_SECONDS:
            return number, key
    return None


def explain(cluster, databases):
    """Says which open number stops the log, and why. Returns None if none does."""
    stall = stalled(cluster)
    if not stall:
        return None
    number, key = stall
    name, stored, database = row_of(databases, key) or (None, None, None)
    locker = """SELECT pid FROM outbox JOIN pg_locks ON transactionid = outbox.xmax AND granted
                 WHERE nextval_key = %s"""
    if not name:
        cause = (
            "no table has its row; check that you have named every database."
            " Only if a failover has lost it, run nextval number --void-lost"
        )
    elif stored is not None:
        cause = f"{name} has the number {stored}, but the numbering has not settled it"
    elif pids := query(database, locker, key.split(":")[1][:36]):
        cause = f"{name} is locked by the process {pids[0][0]}"
    else:
        cause = f"{name} lacks it; the numbering is down, or its log says why the UPDATE fails"
    return f"waiting at the open number {number}: {cause}"


def follow(nodes, urls, after=None, once=False, lost=(), poll_seconds=1):
    """Yields the number, key, database and payload of each later event, through any outage.

    After a restore of a database, an event can come again with a new number. Its key is the same,
    so store the keys that you have processed, and skip those.
    """
    reports = Reports()
    while True:
        stall = None
        try:
            with ExitStack() as stack:
                cluster = connect(stack, nodes)
                stall = stalled(cluster)
                databases = [connect(stack, url) for url in urls]
                for database in databases:
                    query(database, "LISTEN nextval_settled")  # a standby refuses this
                stall, checked = None, time.monotonic()
                while True:
                    # Ask the cluster first: a number is settled only after its row has it.
                    settled = query(cluster, "SELECT settled('events')")[0][0] or 0
                    if after is None:
                        start = purged(databases, settled)
                        after, lost = 0, [*lost, (1, start)]
                        if start:
                            reports.say(f"no table has an event up to {start}; beginning after it")
                    if settled > after:
                        for after, event in read(cluster, databases, after, settled, lost, reports):
                            reports.say(None)
                            checked = time.monotonic()
                            if event:
                                yield after, *event
                    if after >= settled and (once or time.monotonic() - checked >= STALL_SECONDS):
                        reports.say(explain(cluster, databases))
                        checked = time.monotonic()
                    if once and after >= settled:
                        return
                    sleep(databases, poll_seconds)
        except psycopg2.ProgrammingError:
            raise  # a missing table, sequence or privilege
        except psycopg2.Error as problem:
            if once:
                raise
            action = f"waiting at the open number {stall[0]}" if stall else "retrying"
            reports.say(f"{action}: {problem}".strip())
            time.sleep(RETRY_SECONDS)


def span(text):
    first, last = text.split("-")
    return int(first), int(last)


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    add = parser.add_argument
    add("--after", type=int, help="the last processed number; default: before the oldest event")
    add("--lost", type=span, action="append", default=[], metavar="FIRST-LAST",
        help="pass those of these numbers whose events are gone")
    add("--keys", action="store_true", help="print each event's key after its number")
    add("--once", action="store_true", help="exit at the end of the log")
    add("--poll", type=float, default=1, metavar="SECONDS", help="the wait for a notification")
    add("nodes", help="the libpq URL of the cluster")
    add("databases", nargs="+", help="the libpq URL of each database's primary")
    options = parser.parse_args()
    try:
        for number, key, database, payload in follow(
            options.nodes, options.databases, options.after, options.once, options.lost, options.poll
        ):
            names = (number, key) if options.keys else (number,)
            print(*names, database, json.dumps(payload), flush=True)
    except (BrokenLog, psycopg2.Error) as problem:
        sys.exit(str(problem).strip())


if __name__ == "__main__":
    main()
