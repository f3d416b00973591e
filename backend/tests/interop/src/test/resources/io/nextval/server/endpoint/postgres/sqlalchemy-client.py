"""SQLAlchemy over psycopg2. Each check is a line: its name, and ok or what went wrong."""
import concurrent.futures

from sqlalchemy import Sequence, create_engine, inspect, text
from sqlalchemy.exc import ProgrammingError
from sqlalchemy.orm import Session

engine = create_engine("postgresql+psycopg2://", pool_size=8)


def check(name, work):
    try:
        work()
        print(f"{name}: ok", flush=True)
    except Exception as e:  # told, whatever it is
        print(f"{name}: {type(e).__name__}: {e}".splitlines()[0], flush=True)


def draw(connection):
    return connection.execute(Sequence("orders"))


def rising(numbers):
    assert numbers == sorted(set(numbers)), numbers


def numbers():
    with engine.connect().execution_options(isolation_level="AUTOCOMMIT") as own:
        rising([draw(own) for _ in range(10)])


def transaction():
    with engine.begin() as own:
        rising([draw(own) for _ in range(10)])
        with own.begin_nested():
            draw(own)


def session():
    with Session(engine) as own:
        rising([own.scalar(text("SELECT nextval('orders')")) for _ in range(10)])


def name():
    with engine.begin() as own:
        first = own.execute(text("SELECT nextval(:s)"), {"s": "orders"}).scalar()
        assert own.execute(text("SELECT nextval(:s)"), {"s": "orders"}).scalar() == first + 1


def error():
    with engine.connect() as own:
        try:
            own.execute(text("SELECT nextval('nowhere')"))
            raise AssertionError("no error")
        except ProgrammingError:
            own.rollback() if hasattr(own, "rollback") else own.invalidate()
    with engine.begin() as own:
        draw(own)


def pool():
    def worker(_):
        with engine.begin() as own:
            return [draw(own) for _ in range(20)]

    with concurrent.futures.ThreadPoolExecutor(8) as threads:
        numbers = [n for some in threads.map(worker, range(8)) for n in some]
    assert len(set(numbers)) == 160


check("numbers", numbers)
check("transaction", transaction)
check("no cache in a session", session)
check("bound name", name)
check("error, then reuse", error)
check("pool", pool)
check("list", lambda: inspect(engine).get_sequence_names().index("orders"))
