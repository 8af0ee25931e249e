// Tests running system programs under the sandbox's limits. No program targets anything but itself.
#include "platform/sandbox/sandbox.h"

#include <gtest/gtest.h>

#include "platform/files.h"

namespace orrery::platform {
namespace {

TEST(Sandboxed, ReturnsAProgramsOutputAndExitStatus) {
  const auto ended = run_sandboxed({"sh", "-c", "echo hello; exit 7"}, {});

  ASSERT_TRUE(ended) << ended.error().detail;
  EXPECT_EQ(ended->how, ProcessEnd::Exited);
  EXPECT_EQ(ended->status, 7);
  EXPECT_EQ(ended->printed, "hello\n");
}

TEST(Sandboxed, AProgramCannotWriteFilesOrFork) {
  const std::string file = testing::TempDir() + "orrery-not-written";
  const auto writes = run_sandboxed({"sh", "-c", "echo x > " + file}, {});
  const auto starts = run_sandboxed({"sh", "-c", "ls /; echo on"}, {});

  ASSERT_TRUE(writes && starts);
  EXPECT_NE(writes->status, 0);
  EXPECT_FALSE(file_exists(file));
  EXPECT_NE(starts->status, 0);
  EXPECT_NE(starts->printed.find("fork"), std::string::npos) << starts->printed;
}

TEST(Sandboxed, StopsEndlessComputationOrOutput) {
  const auto busy = run_sandboxed({"sh", "-c", "while :; do :; done"}, {.cpu_ms = 200});
  const auto loud = run_sandboxed({"yes"}, {.cpu_ms = 2'000, .printed = 1'000});

  ASSERT_TRUE(busy && loud);
  EXPECT_EQ(busy->how, ProcessEnd::OutOfTime);
  EXPECT_EQ(loud->how, ProcessEnd::Talked);
  EXPECT_EQ(loud->printed.size(), 1'000U);
}

TEST(Sandboxed, RunningAMissingProgramFails) {
  EXPECT_FALSE(run_limited({"orrery-has-no-such-program"}, {}).has_value());
}

}  // namespace
}  // namespace orrery::platform
