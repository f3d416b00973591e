// TypeORM.
const { DataSource } = require('typeorm')
const checks = require('./checks')

new DataSource({ type: 'postgres', url: checks.url }).initialize().then(source =>
  checks.run({
    query: (sql, values) => source.query(sql, values),
    transaction: work => source.transaction(manager => work((sql, values) => manager.query(sql, values))),
    state: error => error.driverError.code,
    close: () => source.destroy()
  })
)
