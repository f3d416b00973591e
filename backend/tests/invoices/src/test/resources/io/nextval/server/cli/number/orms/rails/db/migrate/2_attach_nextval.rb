class AttachNextval < ActiveRecord::Migration[6.1]
  def up
    execute File.read("#{__dir__}/nextval.sql")
  end
end
