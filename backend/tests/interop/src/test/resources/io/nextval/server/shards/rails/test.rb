require_relative "config/environment"

# Rails loads fixtures in this way.
Order.create!(id: 7)
Order.connection.reset_pk_sequence!("orders")
puts "id in the test database: #{Order.create!.id}"
