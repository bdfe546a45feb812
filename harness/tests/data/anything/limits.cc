// Each kind of timed wait in C++, with a timeout of one second.
#include <chrono>
#include <condition_variable>
#include <cstdio>
#include <future>
#include <mutex>
#include <semaphore>
#include <shared_mutex>
#include <thread>

using namespace std::chrono_literals;
using clock_type = std::chrono::steady_clock;

template <typename Wait> static void time(const char *name, Wait wait)
{
	auto begin = clock_type::now();

	wait();
	std::printf("%s %ld\n", name, static_cast<long>(std::chrono::round<std::chrono::milliseconds>(clock_type::now() - begin).count()));
}

int main()
{
	std::mutex mutex;
	std::unique_lock<std::mutex> lock(mutex);
	std::condition_variable never;
	std::timed_mutex locked;
	std::shared_timed_mutex shared;
	std::counting_semaphore<4> none(0);
	std::promise<int> promise;
	auto future = promise.get_future();

	locked.lock();
	shared.lock();
	time("sleep_for", [] { std::this_thread::sleep_for(1s); });
	time("condition_variable", [&] { never.wait_for(lock, 1s); });
	time("future", [&] { future.wait_for(1s); });
	time("semaphore", [&] { none.try_acquire_for(1s); });
	time("timed_mutex", [&] { std::thread([&] { locked.try_lock_for(1s); }).join(); });
	time("shared_timed_mutex", [&] { std::thread([&] { shared.try_lock_shared_for(1s); }).join(); });
}
