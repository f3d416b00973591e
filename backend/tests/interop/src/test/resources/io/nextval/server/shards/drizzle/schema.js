const { bigserial, integer, pgTable, serial, text } = require('drizzle-orm/pg-core')

const second = process.env.RELEASE > 1
const order = () => integer('order_id').references(() => exports.orders.id)

exports.orders = pgTable('orders', {
  id: integer().primaryKey().generatedAlwaysAsIdentity(),
  ...(second && { note: text() })
})
exports.items = pgTable('items', { id: bigserial({ mode: 'number' }).primaryKey(), order: order() })
if (second) {
  exports.refunds = pgTable('refunds', { id: serial().primaryKey(), order: order() })
}
