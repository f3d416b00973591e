class CreateInvoice < ActiveRecord::Migration[6.1]
  def change
    create_table :invoice do |t|
      t.text :tenant, null: false
      t.column :finalized_at, :timestamptz
      t.text :code, null: false, default: ""
      t.timestamps
    end
  end
end
