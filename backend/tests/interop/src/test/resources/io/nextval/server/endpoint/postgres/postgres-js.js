// postgres.js, which sends Sync only after the answer to Parse and Describe.
const assert = require('node:assert')
const postgres = require('postgres').default
const checks = require('./checks')

const sql = postgres(checks.url)
const through = connection => (text, values) => connection.unsafe(text, values, { prepare: true })

checks.run({
  query: through(sql),
  transaction: work => sql.begin(connection => work(through(connection))),
  state: error => error.code,
  more: {
    async cursor() {
      const sizes = []
      for await (const rows of sql`SELECT nextval('orders') FROM generate_series(1, ${5})`.cursor(2)) sizes.push(rows.length)
      assert.deepEqual(sizes, [2, 2, 1])
    }
  },
  close: () => sql.end()
})
