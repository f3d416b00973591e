# PgBouncer in transaction mode needs the last two settings.
development: &development
  adapter: postgresql
  database: shop
  prepared_statements: false
  advisory_locks: false
test:
  <<: *development
  database: shop_test
