# Rails' ActiveRecord over Ruby's pg. Each check is a line: its name, and ok or what went wrong.
require 'active_record'

$stdout.sync = true

def check(name)
  yield
  puts "#{name}: ok"
rescue StandardError => e
  puts "#{name}: #{e.class}: #{e.message}".lines.first
end

def draw(own)
  own.select_value("SELECT nextval('orders')")
end

def ten(own)
  numbers = Array.new(10) { draw(own) }
  raise numbers.to_s unless numbers == numbers.sort.uniq
end

ActiveRecord::Base.establish_connection(adapter: 'postgresql', pool: 9)
own = ActiveRecord::Base.connection
check('numbers') { ten(own) }
check('transaction') do
  own.transaction do
    ten(own)
    own.transaction(requires_new: true) { draw(own) }
  end
end
check('bound name') do
  bind = ActiveRecord::Relation::QueryAttribute.new('s', 'orders', ActiveRecord::Type::String.new)
  first = own.exec_query('SELECT nextval($1)', 'SQL', [bind], prepare: true).rows[0][0]
  second = own.exec_query('SELECT nextval($1)', 'SQL', [bind], prepare: true).rows[0][0]
  raise "#{second} after #{first}" unless second == first + 1
end
check('error, then reuse') do
  begin
    own.execute("SELECT nextval('nowhere')")
    raise 'no error'
  rescue ActiveRecord::StatementInvalid
    draw(own)
  end
end
check('pool') do
  numbers = Array.new(8) do
    Thread.new do
      ActiveRecord::Base.connection_pool.with_connection { |c| Array.new(20) { draw(c) } }
    end
  end.flat_map(&:value)
  raise numbers.size.to_s unless numbers.uniq.size == 160
end
# Rails wraps each request and each job in this executor, which turns the query cache on.
check('query cache') do
  ActiveRecord::Base.try(:legacy_connection_handling=, false)
  class Numbers < ActiveRecord::Base
    self.abstract_class = true
    establish_connection(adapter: 'postgresql')
  end
  documented = File.read(ENV.fetch('MANUAL_PAGE'))[/```ruby\n(.*?)```/m, 1]
  executor = Class.new(ActiveSupport::Executor)
  ActiveRecord::QueryCache.install_executor_hooks(executor)
  executor.wrap do
    cached = Array.new(3) { draw(Numbers.connection) }
    raise "the page warns of a cache, but #{cached}" unless cached.uniq.size == 1

    numbers = Array.new(3) { eval(documented) }
    raise numbers.to_s unless numbers == (1..3).map { |step| cached[0] + step }
  end
end

check('reset') { own.reset!; draw(own) }
