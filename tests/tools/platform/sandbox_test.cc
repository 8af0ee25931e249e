// Tests running untrusted programs with limits, using small system programs as examples.
#include "platform/sandbox/sandbox.h"

#include <gtest/gtest.h>

#include "platform/files.h"
#include "platform/temp_directory.h"

namespace orrery::platform {
namespace {

std::vector<std::string> shell(const std::string& script) {
  return {"/bin/sh", "-c", script};
}

TEST(Sandboxed, AProgramsOutputAndStatusAreReturned) {
  const auto sandboxed = run_sandboxed(shell("echo out; exit 3"), {});
  const auto limited = run_limited(shell("echo out; echo err >&2"), {});

  ASSERT_TRUE(sandboxed) << sandboxed.error().detail;
  EXPECT_EQ(sandboxed->how, ProcessEnd::Exited);
  EXPECT_EQ(sandboxed->status, 3);
  EXPECT_EQ(sandboxed->printed, "out\n");
  ASSERT_TRUE(limited) << limited.error().detail;
  EXPECT_EQ(limited->printed, "out\nerr\n");
}

TEST(Sandboxed, FilesAreReadAndNotWritten) {
  const TempDirectory scratch;
  const std::string file = scratch.folder() + "/file";
  ASSERT_TRUE(write_file(file, "words"));

  const auto reads = run_sandboxed({"/bin/cat", file}, {});
  const auto writes = run_sandboxed(shell("echo other > " + file), {});
  const auto makes = run_sandboxed(shell("echo other > " + file + ".new"), {});

  ASSERT_TRUE(reads && writes && makes);
  EXPECT_EQ(reads->printed, "words");
  EXPECT_NE(writes->status, 0);
  EXPECT_NE(makes->status, 0);
  EXPECT_EQ(read_file(file), "words");
  EXPECT_EQ(names_in(scratch.folder()), std::vector<std::string>{"file"});
}

TEST(Sandboxed, AMissingProgramGivesAnErrorWithItsPath) {
  const auto ended = run_limited({"/no/such/program"}, {});

  ASSERT_FALSE(ended);
  EXPECT_EQ(ended.error().detail, "/no/such/program: there is no such program");
}

TEST(Sandboxed, AProgramThatComputesTooLongIsKilled) {
  const auto ended = run_limited(shell("while :; do :; done"), {.cpu_ms = 100});
  const auto kernels = run_limited(shell("ulimit -t"), {.cpu_ms = 5'000});

  ASSERT_TRUE(ended && kernels);
  EXPECT_EQ(ended->how, ProcessEnd::OutOfTime);
  EXPECT_EQ(kernels->printed, "7\n") << "seconds, should nobody watch any more";
}

TEST(Sandboxed, AProgramThatWaitsTooLongIsKilledEvenIfItComputedBefore) {
  const std::string computes = "i=0; while [ $i -lt 50000 ]; do i=$((i + 1)); done; ";

  const auto ended = run_limited(shell(computes + "exec sleep 3"), {.idle_ms = 200});

  ASSERT_TRUE(ended);
  EXPECT_EQ(ended->how, ProcessEnd::Waited);
}

TEST(Sandboxed, AProgramThatPrintsTooMuchIsKilled) {
  const auto ended = run_limited(shell("while :; do echo words; done"), {.printed = 1'000});

  ASSERT_TRUE(ended);
  EXPECT_EQ(ended->how, ProcessEnd::Talked);
  EXPECT_EQ(ended->printed.size(), 1'000U);
}

TEST(Sandboxed, FileSizeAndMemoryAreLimited) {
  const TempDirectory scratch;
  const std::string file = scratch.folder() + "/file";

  const auto writes =
      run_limited(shell("head -c 3000000 /dev/zero >" + file), {.written = 1'000'000});
  const auto memory = run_limited(shell("ulimit -v"), {.memory = std::uint64_t{1} << 29U});

  ASSERT_TRUE(writes && memory);
  EXPECT_NE(writes->status, 0);
  EXPECT_LE(read_file(file)->size(), 1'000'000U);
  EXPECT_EQ(memory->printed, "524288\n") << "units: KB";
}

// As a compiler does that works for a stranger.
TEST(Sandboxed, ChildProcessesInheritTheFilesystemLimits) {
  const TempDirectory own;
  const TempDirectory others;
  ASSERT_TRUE(write_file(own.folder() + "/mine", "my words"));
  ASSERT_TRUE(write_file(others.folder() + "/theirs", "a secret"));
  const SandboxPaths rooms{.own = own.folder(), .runnable = {"/usr", "/bin", "/lib", "/lib64"}};
  const std::string script = "cat " + own.folder() + "/mine " + others.folder() + "/theirs; cp " +
                             own.folder() + "/mine " + own.folder() + "/copy; cp " + own.folder() +
                             "/mine " + others.folder() + "/copy";

  const auto ended = run_limited(shell(script), {}, rooms);

  ASSERT_TRUE(ended) << ended.error().detail;
  EXPECT_NE(ended->printed.find("my words"), std::string::npos) << ended->printed;
  EXPECT_EQ(ended->printed.find("a secret"), std::string::npos) << ended->printed;
  EXPECT_EQ(read_file(own.folder() + "/copy"), "my words");
  EXPECT_EQ(names_in(others.folder()), std::vector<std::string>{"theirs"});
}

}  // namespace
}  // namespace orrery::platform
