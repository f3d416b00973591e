# Inserts until the standard input ends.
require_relative "config/environment"

until IO.select([$stdin], nil, nil, 0.01)
  Order.transaction do
    order = Order.create!
    Item.insert_all!([{ order_id: order.id }] * 2)
    Refund.create!(order_id: order.id) if ENV["RELEASE"] != "1"
  end
end
