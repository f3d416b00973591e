// The checks of the JavaScript clients. Each prints a line: its name, and ok or what went wrong.
const assert = require('node:assert')
const { randomUUID } = require('node:crypto')

const { PGHOST, PGPORT, PGUSER, PGPASSWORD, PGDATABASE } = process.env
exports.url = `postgres://${PGUSER}:${PGPASSWORD}@${PGHOST}:${PGPORT}/${PGDATABASE}`

const DRAW = "SELECT nextval('orders') AS n"

async function check(name, work) {
  try {
    await work()
    console.log(`${name}: ok`)
  } catch (e) {
    console.log(`${name}: ${e.name}: ${e.message}`.replace(/\s+/g, ' '))
  }
}

async function number(query, sql, ...values) {
  return BigInt((await query(sql, values))[0].n)
}

async function ten(query) {
  let last = 0n
  for (let i = 0; i < 10; i++) {
    const next = await number(query, DRAW)
    assert(next > last, `${next} after ${last}`)
    last = next
  }
}

// client.query(sql, values) returns rows, client.transaction(work) gives work such a function, and
// client.state(error) is the SQLSTATE. client.more has checks of the client's own features.
exports.run = async function (client) {
  const { query } = client
  async function refused(sql, state) {
    await number(query, DRAW)
    await assert.rejects(async () => await query(sql, ['orders']), error => client.state(error) === state)
    await number(query, DRAW)
  }
  await check('numbers', () => ten(query))
  await check('transaction', () => client.transaction(ten))
  await check('bound name', async () => {
    const first = await number(query, 'SELECT nextval($1) AS n', 'orders')
    assert.equal(await number(query, 'SELECT nextval($1) AS n', 'orders'), first + 1n)
  })
  await check('error, then reuse', () => refused("SELECT nextval('nowhere'), nextval($1)", '42P01'))
  await check('syntax error', () => refused('SELEC nextval($1)', '42601'))
  await check('keys', async () => {
    const keys = [['', `order ${process.pid}`], ['', process.pid], ['::bigint', -process.pid], ['::uuid', randomUUID()]]
    for (const [cast, key] of keys) {
      const first = await number(query, `SELECT number_for('orders', $1${cast}) AS n`, key)
      assert.equal(await number(query, `SELECT number_for('orders', '${key}') AS n`), first)
      assert.equal(await number(query, DRAW), first + 1n)
    }
  })
  await check('pool', async () => {
    const numbers = await Promise.all(Array.from({ length: 160 }, () => number(query, DRAW)))
    assert.equal(new Set(numbers).size, 160)
  })
  for (const [name, work] of Object.entries(client.more ?? {})) await check(name, work)
  await client.close()
  process.exit() // a client that failed to connect may keep its sockets open
}
