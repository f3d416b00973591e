// Sequelize.
const { Sequelize, QueryTypes } = require('sequelize')
const checks = require('./checks')

const sequelize = new Sequelize(checks.url, { logging: false })
const through = transaction => (sql, bind) => sequelize.query(sql, { bind, transaction, type: QueryTypes.SELECT })

checks.run({
  query: through(null),
  transaction: work => sequelize.transaction(transaction => work(through(transaction))),
  state: error => error.original.code,
  more: { authenticate: () => sequelize.authenticate() },
  close: () => sequelize.close()
})
