# Waits for children and signals, which Ruby implements with a self-pipe.
begin_at = Process.clock_gettime(Process::CLOCK_MONOTONIC)
report = ->(text) { puts "#{(Process.clock_gettime(Process::CLOCK_MONOTONIC) - begin_at).round} #{text}" }
$stdout.sync = true
3.times { sleep 1; report.call(`date +%s`.strip) }
Signal.trap("TERM") { exit 0 }
at_exit { report.call("stops") }
sleep
