"""asyncpg. Each check is a line: its name, and ok or what went wrong."""
import asyncio
import os
import uuid

import asyncpg

DRAW = "SELECT nextval('orders')"


async def check(name, work):
    try:
        await work()
        print(f"{name}: ok", flush=True)
    except Exception as e:  # told, whatever it is
        print(f"{name}: {type(e).__name__}: {e}".splitlines()[0], flush=True)


def rising(numbers):
    assert numbers == sorted(set(numbers)), numbers


async def main():
    own = await asyncpg.connect()

    async def numbers():
        rising([await own.fetchval(DRAW) for _ in range(10)])

    async def transaction():
        async with own.transaction():
            rising([await own.fetchval(DRAW) for _ in range(10)])
            try:
                async with own.transaction():
                    await own.fetchval("SELECT nextval('nowhere')")
            except asyncpg.UndefinedTableError:
                pass
            await own.fetchval(DRAW)

    async def name():
        ask = "SELECT nextval($1)"
        first = await own.fetchval(ask, "orders")
        assert await own.fetchval(ask, "orders") == first + 1

    async def error():
        try:
            await own.fetchval("SELECT nextval('nowhere')")
            raise AssertionError("no error")
        except asyncpg.UndefinedTableError:
            pass
        await own.fetchval(DRAW)

    async def syntax():
        try:
            await own.fetchval("SELEC 1", timeout=30)
            raise AssertionError("no error")
        except asyncpg.PostgresSyntaxError:
            pass
        await own.fetchval(DRAW)

    async def keys():
        for cast, key in (("", f"order {os.getpid()}"), ("::bigint", os.getpid()), ("::uuid", uuid.uuid4())):
            first = await own.fetchval(f"SELECT number_for('orders', $1{cast})", key)
            assert await own.fetchval("SELECT number_for('orders', $1)", str(key)) == first
            assert await own.fetchval(DRAW) == first + 1

    async def cancel():
        try:
            await own.execute(
                "SELECT nextval('orders') FROM generate_series(1, 1000000000)", timeout=0.5
            )
            raise AssertionError("not cancelled")
        except asyncio.TimeoutError:
            pass
        await own.fetchval(DRAW)

    async def pool():
        async with asyncpg.create_pool(min_size=4, max_size=8) as all_of_them:
            numbers = await asyncio.gather(*(all_of_them.fetchval(DRAW) for _ in range(160)))
            assert len(set(numbers)) == 160

    await check("numbers", numbers)
    await check("transaction", transaction)
    await check("bound name", name)
    await check("error, then reuse", error)
    await check("syntax error", syntax)
    await check("keys", keys)
    await check("cancel", cancel)
    await check("pool", pool)


asyncio.run(main())
