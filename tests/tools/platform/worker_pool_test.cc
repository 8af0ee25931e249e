// Tests that jobs run in separate processes, so that one's failure does not affect the others.
#include "platform/worker_pool.h"

#include <cstdlib>
#include <map>
#include <sys/wait.h>
#include <unistd.h>

#include <gtest/gtest.h>

#include "platform/interrupt.h"

namespace orrery::platform {
namespace {

TEST(WorkerPool, EachJobReturnsItsResultOrHowItsProcessEnded) {
  WorkerPool worker_pool;
  ASSERT_TRUE(worker_pool.begin(1, [] { return std::string(300'000, 'x'); }));
  ASSERT_TRUE(worker_pool.begin(2, []() -> std::string { std::abort(); }));
  ASSERT_TRUE(worker_pool.begin(3, []() -> std::string { ::_exit(7); }));
  std::map<std::size_t, WorkerPool::Done> done;
  while (worker_pool.size() > 0) {
    if (auto one = worker_pool.wait(1'000)) done[one->job] = *one;
  }
  EXPECT_EQ(done[1].bytes.size(), 300'000U);
  EXPECT_EQ(done[1].error, "");
  EXPECT_EQ(done[2].error, "ended by signal 6");
  EXPECT_EQ(done[3].error, "ended with status 7");
}

TEST(WorkerPool, AnInterruptedWorkerStillReports) {
  const Interrupt interrupt;
  WorkerPool worker_pool;
  ASSERT_TRUE(worker_pool.begin(1, [] {
    while (!Interrupt::came()) ::usleep(1'000);
    return std::string("partial");
  }));
  worker_pool.interrupt();
  std::optional<WorkerPool::Done> done;
  while (!done) done = worker_pool.wait(1'000);
  EXPECT_EQ(done->bytes, "partial");
}

TEST(WorkerPool, NoWorkerOutlivesThePool) {
  {
    WorkerPool worker_pool;
    ASSERT_TRUE(worker_pool.begin(1, [] {
      ::pause();
      return std::string();
    }));
    EXPECT_FALSE(worker_pool.wait(10));
  }
  EXPECT_EQ(::waitpid(-1, nullptr, WNOHANG), -1);
}

}  // namespace
}  // namespace orrery::platform
