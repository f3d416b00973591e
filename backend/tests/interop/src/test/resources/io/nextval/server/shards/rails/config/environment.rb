require_relative "application"
Rails.application.initialize!

class Order < ActiveRecord::Base; end
class Item < ActiveRecord::Base; end
class Refund < ActiveRecord::Base; end
