// Inserts until the standard input ends.
const { setTimeout } = require('node:timers/promises')
const { drizzle } = require('drizzle-orm/node-postgres')
const { orders, items, refunds } = require('./schema')

async function serve (db) {
  while (!process.stdin.resume().readableEnded) {
    await db.transaction(async tx => {
      const [{ id: order }] = await tx.insert(orders).values({}).returning()
      await tx.insert(items).values([{ order }, { order }])
      if (refunds) await tx.insert(refunds).values({ order })
    })
    await setTimeout(10)
  }
  await db.$client.end()
}

serve(drizzle({ connection: {} }))
