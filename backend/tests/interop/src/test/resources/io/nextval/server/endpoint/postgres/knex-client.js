// Knex.
const assert = require('node:assert')
const checks = require('./checks')
const knex = require('knex')({ client: 'pg', connection: checks.url })

const through = runner => async (sql, values) => (await runner.raw(sql.replace('$1', '?'), values)).rows

checks.run({
  query: through(knex),
  transaction: work => knex.transaction(transaction => work(through(transaction))),
  state: error => error.code,
  more: {
    async first() {
      const drawn = await knex.first(knex.raw("nextval('orders') AS n"))
      const keyed = await knex.first(knex.raw("number_for('orders', ?) AS n", [`first ${process.pid}`]))
      assert.equal(BigInt(keyed.n), BigInt(drawn.n) + 1n)
    }
  },
  close: () => knex.destroy()
})
