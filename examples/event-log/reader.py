"""Prints the events of several outbox tables in the order of their numbers."""
import argparse
import json
import select
import sys
import time
from contextlib import ExitStack, closing

import psycopg2
import psycopg2.extensions

BATCH = 1000
POLL_SECONDS = 0.1
RETRY_SECONDS = 1
ANSWER_SECONDS = 15


class BrokenLog(Exception):
    """The tables do not have exactly one event for a number that is neither open nor void."""


def wait(connection):
    """Waits for an answer with a time limit, because a frozen server never sends one."""
    while (state := connection.poll()) != psycopg2.extensions.POLL_OK:
        reads = state == psycopg2.extensions.POLL_READ
        sockets = ([connection], []) if reads else ([], [connection])
        if not any(select.select(*sockets, [], ANSWER_SECONDS)):
            raise psycopg2.OperationalError(f"no answer within {ANSWER_SECONDS} seconds")


def connect(stack, urls):
    psycopg2.extensions.set_wait_callback(None)  # with one, libpq ignores connect_timeout
    connections = [stack.enter_context(closing(psycopg2.connect(url))) for url in urls]
    psycopg2.extensions.set_wait_callback(wait)
    for connection in connections:
        connection.autocommit = True  # each query must see the latest commits
    return connections


def query(connection, sql, *values):
    with connection.cursor() as cursor:
        cursor.execute(sql, values)
        return cursor.fetchall()


def read(cluster, databases, after, last):
    """Yields each number up to last, which must be settled, with its event or None if void."""
    events = {}
    for database in databases:
        sql = "SELECT number, payload FROM outbox WHERE number > %s AND number <= %s"
        for number, payload in query(database, sql, after, last):
            if number in events:
                raise BrokenLog(f"two rows have the number {number}; run nextval audit")
            events[number] = (database.info.dbname, payload)
    for number in range(after + 1, last + 1):
        if number not in events and not is_void(cluster, number):
            raise BrokenLog(
                f"no table has event {number}; check that you have named every database,"
                f" or continue without the event with --after {number}"
            )
        yield number, events.get(number)


def is_void(cluster, number):
    sql = """SELECT 1 FROM nextval.numbers
              WHERE sequence_schema = current_schema AND sequence_name = 'events'
                AND number = %s AND state = 'void'"""
    return bool(query(cluster, sql, number))


def follow(nodes, urls, after, once=False):
    """Yields the number, the database and the payload of each later event, through any outage."""
    while True:
        try:
            with ExitStack() as stack:
                cluster, *databases = connect(stack, [nodes, *urls])
                while True:
                    # Ask the cluster first: a number is settled only after its row has it.
                    settled = query(cluster, "SELECT settled('events')")[0][0] or 0
                    if settled > after:
                        last = min(settled, after + BATCH)
                        for after, event in read(cluster, databases, after, last):
                            if event:
                                yield after, *event
                    elif once:
                        return
                    else:
                        time.sleep(POLL_SECONDS)
        except psycopg2.ProgrammingError:
            raise  # a missing table, sequence or privilege
        except psycopg2.Error as problem:
            if once:
                raise
            print(f"retrying: {problem}".strip(), file=sys.stderr)
            time.sleep(RETRY_SECONDS)


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--after", type=int, default=0, help="the last number that was processed")
    parser.add_argument("--once", action="store_true", help="exit at the end of the log")
    parser.add_argument("nodes", help="the libpq URL of the cluster")
    parser.add_argument("databases", nargs="+", help="the libpq URL of each database's primary")
    options = parser.parse_args()
    try:
        for number, database, payload in follow(
            options.nodes, options.databases, options.after, options.once
        ):
            print(number, database, json.dumps(payload), flush=True)
    except (BrokenLog, psycopg2.Error) as problem:
        sys.exit(str(problem).strip())


if __name__ == "__main__":
    main()
