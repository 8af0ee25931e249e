// Replays saved runs with every line and value recorded. A replay compares the digests that the run has stored.
// ORRERY_RUNS names a folder with other runs to try, in place of those of earlier releases.
#include <cstdlib>
#include <filesystem>
#include <string>

#include <gtest/gtest.h>

#include "base/probes/recording.h"
#include "platform/files.h"
#include "script/runs/run_file.h"
#include "source_dir.h"
#include "tests/golden/pinned_digests.h"

namespace orrery::script {
namespace {

// Empties its recording between steps.
struct Counter {
  probes::Recording recording;
  std::size_t values = 0;

  bool forget() {
    values += std::exchange(recording, {}).values.size();
    return true;
  }
};

TEST(RecordedReplay, GivesTheSavedDigests) {
  if (has_user_moved_digests()) GTEST_SKIP() << kSeePinnedDigests;
  const char* other = std::getenv("ORRERY_RUNS");
  int runs = 0;
  std::size_t values = 0;
  for (const auto& entry : std::filesystem::recursive_directory_iterator(
           other != nullptr ? other : ORRERY_SOURCE_DIR "/tests/golden/release-0.2")) {
    const std::string path = entry.path().string();
    if (!path.ends_with(".orrery")) continue;
    const auto run = read_run(path, platform::read_file(path).value_or(""));
    ASSERT_TRUE(run) << run.error().detail;
    Counter counter;
    const probes::Recorder recorder(counter.recording, {.has_values = true});
    const auto replayed =
        replay(path, *run, {[&](std::uint64_t, std::uint64_t) { return counter.forget(); }});
    EXPECT_TRUE(replayed) << replayed.error().detail;
    values += counter.values + counter.recording.values.size();
    ++runs;
  }
  EXPECT_GT(values, 0U);
  RecordProperty("runs", runs);
}

}  // namespace
}  // namespace orrery::script
