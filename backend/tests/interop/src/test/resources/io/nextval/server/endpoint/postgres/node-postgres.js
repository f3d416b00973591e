// node-postgres. Each check is a line: its name, and ok or what went wrong.
const { Client, Pool, Query } = require('pg')

const DRAW = "SELECT nextval('orders')"

async function check(name, work) {
  try {
    await work()
    console.log(`${name}: ok`)
  } catch (e) {
    console.log(`${name}: ${e.name}: ${e.message}`.split('\n')[0])
  }
}

function assert(right, what) {
  if (!right) throw new Error(`not as it should be: ${what}`)
}

async function draw(client) {
  return BigInt((await client.query(DRAW)).rows[0].nextval)
}

async function ten(client) {
  let last = 0n
  for (let i = 0; i < 10; i++) {
    const next = await draw(client)
    assert(next > last, `${next} after ${last}`)
    last = next
  }
}

async function main() {
  const own = new Client()
  await own.connect()
  await check('numbers', () => ten(own))
  await check('transaction', async () => {
    await own.query('BEGIN')
    await ten(own)
    await own.query('COMMIT')
  })
  await check('bound name', async () => {
    const ask = { name: 'draw', text: 'SELECT nextval($1)', values: ['orders'] }
    const first = BigInt((await own.query(ask)).rows[0].nextval)
    assert(BigInt((await own.query(ask)).rows[0].nextval) === first + 1n, 'the next number')
  })
  await check('error, then reuse', async () => {
    const error = await own.query("SELECT nextval('nowhere')").catch(e => e)
    assert(error.code === '42P01', error)
    await draw(own)
  })
  await check('cancel', async () => {
    const other = new Client()
    await other.connect()
    const asking = new Query("SELECT nextval('orders') FROM generate_series(1, 1000000000)")
    const stopped = new Promise(done => {
      asking.on('error', done)
      asking.on('end', () => done(new Error('not cancelled')))
      asking.on('row', () => {})
    })
    other.query(asking)
    setTimeout(() => new Client().cancel(other, asking), 500)
    const error = await stopped
    assert(error.code === '57014', error)
    await draw(other)
    await other.end()
  })
  await own.end()
  await check('pool', async () => {
    const pool = new Pool({ max: 8 })
    const numbers = await Promise.all(Array.from({ length: 160 }, () => draw(pool)))
    assert(new Set(numbers).size === 160, numbers)
    await pool.end()
  })
}

main()
