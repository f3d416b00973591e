"""psycopg 3. Each check is a line: its name, and ok or what went wrong."""
import concurrent.futures
import threading

import psycopg


def check(name, work):
    try:
        work()
        print(f"{name}: ok", flush=True)
    except Exception as e:  # told, whatever it is
        print(f"{name}: {type(e).__name__}: {e}".splitlines()[0], flush=True)


def draw(connection):
    return connection.execute("SELECT nextval('orders')").fetchone()[0]


def rising(numbers):
    assert numbers == sorted(set(numbers)), numbers


with psycopg.connect("", autocommit=True) as own:
    check("numbers", lambda: rising([draw(own) for _ in range(10)]))

    def name():
        ask = "SELECT nextval(%s)"
        first = own.execute(ask, ["orders"]).fetchone()[0]
        assert own.execute(ask, ["orders"], binary=True).fetchone()[0] == first + 1

    check("bound name", name)

    def error():
        try:
            own.execute("SELECT nextval('nowhere')")
            raise AssertionError("no error")
        except psycopg.errors.UndefinedTable as e:
            assert e.diag.message_primary == 'relation "nowhere" does not exist', e
        draw(own)

    check("error, then reuse", error)

    def cancel():
        timer = threading.Timer(0.5, own.cancel)
        timer.start()
        try:
            own.execute("SELECT nextval('orders') FROM generate_series(1, 1000000000)")
            raise AssertionError("not cancelled")
        except psycopg.errors.QueryCanceled:
            pass
        draw(own)

    check("cancel", cancel)

with psycopg.connect("") as block:

    def transaction():
        rising([draw(block) for _ in range(10)])
        block.commit()
        try:
            block.execute("SELECT nextval('nowhere')")
        except psycopg.errors.UndefinedTable:
            pass
        try:
            draw(block)
            raise AssertionError("the transaction goes on")
        except psycopg.errors.InFailedSqlTransaction:
            block.rollback()
        draw(block)

    check("transaction", transaction)


def pool():
    def worker(_):
        with psycopg.connect("", autocommit=True) as one:
            return [draw(one) for _ in range(20)]

    with concurrent.futures.ThreadPoolExecutor(8) as threads:
        numbers = [n for some in threads.map(worker, range(8)) for n in some]
    assert len(set(numbers)) == 160


check("pool", pool)
