# Follows the recipe of docs/develop/gap-free.md, and crashes it after each of its statements in turn.
import sys

db = psycopg.connect(port=sys.argv[1], user="postgres", dbname="postgres", autocommit=True)
cluster = psycopg.connect(autocommit=True)
cluster.execute("CREATE SEQUENCE invoices WITH SERIES PER YEAR FORMAT '{YY}-{N}' WITH ACCOUNTS")
cluster.execute("ALTER SEQUENCE invoices CLOSE BEFORE '2020-01-01'")
db.execute("""CREATE TABLE invoice (id uuid DEFAULT gen_random_uuid(), tenant text DEFAULT 'acme',
    issued_on date DEFAULT '2026-05-01', created_at timestamptz DEFAULT clock_timestamp(), code text)""")
db.execute("INSERT INTO invoice (issued_on) VALUES ('2019-01-01')")


class Crashing:
    left = 0

    def __init__(self, connection):
        self.connection = connection

    def execute(self, *arguments):
        result = self.connection.execute(*arguments)
        Crashing.left -= 1
        if Crashing.left == 0:
            raise InterruptedError
        return result


for step in range(1, 7):
    db.execute("INSERT INTO invoice DEFAULT VALUES")
    Crashing.left = step
    try:
        number_invoices(Crashing(db), Crashing(cluster))
        sys.exit(f"no crash at step {step}")
    except InterruptedError:
        number_invoices(db, cluster)

codes = [code for code, in db.execute("SELECT code FROM invoice ORDER BY created_at")]
assert codes == [None] + [f"26-{n}" for n in range(1, 7)], codes
states = cluster.execute("SELECT state FROM nextval.numbers WHERE sequence_name = 'invoices'").fetchall()
assert states == [("settled",)] * 6, states

# Another database could have the same serial id, and would get the same number.
db.execute("ALTER TABLE invoice DROP id, ADD id bigserial")
db.execute("INSERT INTO invoice DEFAULT VALUES")
# The first connection has prepared the query with the column's earlier type.
db = psycopg.connect(port=sys.argv[1], user="postgres", dbname="postgres", autocommit=True)
try:
    number_invoices(db, cluster)
    sys.exit("a serial id got a number")
except TypeError as refusal:
    assert "must be a UUID" in str(refusal), refusal
