// node shop.js PORT DATABASE_URL: an order service with the default pool of ten connections. It
// knows nothing of Nextval. POST adds an order and returns its id, and GET reads the highest id.
const http = require('http');
const { Pool } = require('pg');

const pool = new Pool({ connectionString: process.argv[3] });

// An idle connection stays open, or a request could race with its closing.
http.createServer({ keepAliveTimeout: 0 }, async (request, response) => {
  try {
    const { rows } = await pool.query(request.method === 'POST'
      ? "INSERT INTO orders (item) VALUES ('tea') RETURNING id"
      : 'SELECT max(id) AS id FROM orders');
    response.end(String(rows[0].id));
  } catch (error) {
    response.writeHead(500).end(String(error.code));
  }
}).listen(Number(process.argv[2]), '127.0.0.1');
