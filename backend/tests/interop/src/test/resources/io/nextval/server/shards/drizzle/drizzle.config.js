const { PGUSER, PGHOST, PGPORT, PGDATABASE } = process.env

module.exports = {
  dialect: 'postgresql',
  schema: './schema.js',
  dbCredentials: { url: `postgresql://${PGUSER}@${PGHOST}:${PGPORT}/${PGDATABASE}` }
}
