class CreateOrders < ActiveRecord::Migration[6.1]
  def change
    create_table :orders
    create_table(:items) { |t| t.references :order, foreign_key: true }
  end
end
