// TypeORM.
const { DataSource } = require('typeorm')
const checks = require('./checks')

// Raw queries must bypass even a cache that is always on.
new DataSource({ type: 'postgres', url: checks.url, cache: { alwaysEnabled: true } }).initialize().then(source =>
  checks.run({
    query: (sql, values) => source.query(sql, values),
    transaction: work => source.transaction(manager => work((sql, values) => manager.query(sql, values))),
    state: error => error.driverError.code,
    close: () => source.destroy()
  })
)
