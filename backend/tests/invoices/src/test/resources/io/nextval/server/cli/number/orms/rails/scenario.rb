# Creates an invoice, lets the test number it, and prints what the application then sees.
require_relative "config/environment"
$stdout.sync = true
MARCH = Time.utc(2026, 3, 1)

class InvoicesController < ActionController::API
  def show
    invoice = Invoice.find(params[:id])
    render plain: invoice.code if stale?(invoice)
  end
end

def show(invoice, headers = {})
  Rack::MockRequest.new(InvoicesController.action(:show)).get("/?id=#{invoice.id}", headers)
end

invoice = Invoice.create!(tenant: "acme", finalized_at: MARCH)
tag = show(invoice).headers.fetch("ETag")
cache_key = Invoice.find(invoice.id).cache_key_with_version
# The executor turns the query cache on, as it does for a request or a job.
Rails.application.executor.wrap do
  Invoice.find(invoice.id)
  puts "waiting for the number"
  $stdin.gets
  puts "found again: #{Invoice.find(invoice.id).code.presence || "no number"}"
  puts "reloaded: #{invoice.reload.code}"
end
puts "GET: #{show(invoice, "HTTP_IF_NONE_MATCH" => tag).status}"
puts "cache key: #{invoice.cache_key_with_version == cache_key ? "same" : "new"}"
begin
  copy = invoice.dup
  copy.update!(code: "") if ARGV.include?("--clear-number")
  copy.save!
  puts "copy: #{copy.finalized_at ? "final" : "draft"}"
  copy.update!(finalized_at: MARCH)
rescue ActiveRecord::RecordNotUnique => e
  puts "copy: refused by #{e.message[/nextval_invoice_[a-z]+/]}"
end
