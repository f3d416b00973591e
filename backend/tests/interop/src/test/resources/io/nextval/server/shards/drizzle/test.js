const { drizzle } = require('drizzle-orm/node-postgres')
const { orders } = require('./schema')

const db = drizzle({ connection: {} })
db.insert(orders).values({}).returning().then(([order]) => {
  console.log('id in the test database: ' + order.id)
  return db.$client.end()
})
