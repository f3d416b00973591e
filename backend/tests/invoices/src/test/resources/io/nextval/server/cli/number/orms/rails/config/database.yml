development:
  adapter: postgresql
  database: <%= ENV.fetch("DATABASE", "shop") %>
