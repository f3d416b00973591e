// Prisma, with a client that is generated in the working directory.
const { execFileSync } = require('node:child_process')
const fs = require('node:fs')
const path = require('node:path')
const { PrismaPg } = require('@prisma/adapter-pg')
const checks = require('./checks')

const command = require.resolve('prisma/build/index.js')
const project = fs.mkdtempSync(path.resolve('prisma-'))
fs.symlinkSync(path.resolve(command, '../../..'), path.join(project, 'node_modules'))
fs.writeFileSync(path.join(project, 'schema.prisma'), `
datasource db {
  provider = "postgresql"
}
generator client {
  provider = "prisma-client-js"
  output   = "./client"
}
`)
// Generating needs no schema engine; naming one keeps Prisma from downloading it.
const env = { ...process.env, CHECKPOINT_DISABLE: '1', PRISMA_SCHEMA_ENGINE_BINARY: process.execPath }
execFileSync(process.execPath, [command, 'generate'], { cwd: project, env, stdio: 'pipe' })

const { PrismaClient } = require(path.join(project, 'client'))
const prisma = new PrismaClient({ adapter: new PrismaPg({ connectionString: checks.url }) })
const through = client => (sql, values) => client.$queryRawUnsafe(sql, ...values)

checks.run({
  query: through(prisma),
  transaction: work => prisma.$transaction(client => work(through(client))),
  state: error => /Code: `(\w{5})`/.exec(error.message)[1],
  close: () => prisma.$disconnect()
})
