class CreateRefunds < ActiveRecord::Migration[6.1]
  def change
    add_column :orders, :note, :text
    create_table(:refunds) { |t| t.references :order, foreign_key: true }
  end
end
