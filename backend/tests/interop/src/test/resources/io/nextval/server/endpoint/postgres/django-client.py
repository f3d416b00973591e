"""Django over psycopg2. Each check is a line: its name, and ok or what went wrong."""
import concurrent.futures
import os
import uuid

from django.conf import settings
from django.core.signals import request_finished, request_started
from django.db import ProgrammingError, connection, transaction

settings.configure(
    USE_TZ=True,
    DATABASES={"default": {"ENGINE": "django.db.backends.postgresql", "NAME": "nextval"}},
)
DRAW = "SELECT nextval('orders')"


def check(name, work):
    try:
        work()
        print(f"{name}: ok", flush=True)
    except Exception as e:  # told, whatever it is
        print(f"{name}: {type(e).__name__}: {e}".splitlines()[0], flush=True)


def number(sql, *values):
    with connection.cursor() as cursor:
        cursor.execute(sql, values)
        return cursor.fetchone()[0]


def numbers():
    drawn = [number(DRAW) for _ in range(10)]
    assert drawn == sorted(set(drawn)), drawn


def atomic():
    with transaction.atomic():
        numbers()
        with transaction.atomic():
            number(DRAW)


def in_request():
    request_started.send(sender=None)
    numbers()
    request_finished.send(sender=None)


def name():
    assert number("SELECT nextval(%s)", "orders") + 1 == number("SELECT nextval(%s)", "orders")


def refused(sql, state):
    number(DRAW)
    try:
        number(sql)
        raise AssertionError("no error")
    except ProgrammingError as e:
        assert e.__cause__.pgcode == state, e
    number(DRAW)


def keys():
    for key in (f"order {os.getpid()}", os.getpid(), uuid.uuid4()):
        first = number("SELECT number_for('orders', %s)", key)
        assert number("SELECT number_for('orders', %s)", str(key)) == first
        assert number(DRAW) == first + 1


def pool():
    def request(_):  # Django's default: a connection for each request
        try:
            return number(DRAW)
        finally:
            connection.close()

    with concurrent.futures.ThreadPoolExecutor(8) as threads:
        assert len(set(threads.map(request, range(160)))) == 160


check("numbers", numbers)
check("transaction", atomic)
check("no cache in a request", in_request)
check("bound name", name)
check("error, then reuse", lambda: refused("SELECT nextval('nowhere')", "42P01"))
check("syntax error", lambda: refused("SELEC 1", "42601"))
check("keys", keys)
check("pool", pool)
