// Checks that files saved by Orrery 0.1.0 (commit 0d6668e), 0.2.0, 0.3.0 and 0.3.1 replay exactly. The files in the
// folders release-* were written by those releases and must never be regenerated.
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "base/orrery_version.h"
#include "course/grade.h"
#include "platform/files.h"
#include "script/runs/changed_core.h"
#include "script/runs/run_file.h"
#include "source_dir.h"
#include "tests/golden/pinned_digests.h"

namespace orrery::course {
namespace {

const std::string kOldFiles = std::string(ORRERY_SOURCE_DIR) + "/tests/golden/release-0.1/";

Result<sim::Timeline> replay_text(const std::string& bytes) {
  return script::read_run("run", bytes).and_then([](const script::SavedRun& run) {
    return script::replay("run", run);
  });
}

std::string old_file(const std::string& name) {
  return platform::read_file(kOldFiles + name).value_or("");
}

std::string with_replaced(std::string text, const std::string& from, const std::string& to) {
  for (auto at = text.find(from); at != std::string::npos; at = text.find(from, at + to.size())) {
    text.replace(at, from.size(), to);
  }
  return text;
}

class OldRuns : public testing::Test {
 protected:
  void SetUp() override {
    if (has_user_moved_digests()) GTEST_SKIP() << kSeePinnedDigests;
  }
};

using OldRecords = OldRuns;

TEST_F(OldRuns, ReplayAndKeepTheLegacyServerModelWhenSavedAgain) {
  std::size_t replayed = 0;
  for (const std::string& name : platform::names_in(kOldFiles)) {
    if (!name.ends_with(".orrery")) continue;
    const auto old = replay_text(old_file(name));
    ASSERT_TRUE(old) << name << ": " << old.error().detail;
    const auto again = replay_text(script::to_text(script::record(*old)));
    ASSERT_TRUE(again) << name << ": " << again.error().detail;
    EXPECT_TRUE(again->world().config().settings.legacy) << name;
    EXPECT_EQ(again->world().digest(), old->world().digest()) << name;
    ++replayed;
  }
  EXPECT_GE(replayed, 6U);
}

// Each of these runs would go another way on the current server.
void expect_runs_to_keep_model(const std::string& release, const std::string& model) {
  const std::string folder = ORRERY_SOURCE_DIR "/tests/golden/release-" + release + "/";
  ASSERT_GE(platform::names_in(folder).size(), 3U);
  for (const std::string& name : platform::names_in(folder)) {
    const std::string bytes = platform::read_file(folder + name).value_or("");
    const auto old = replay_text(bytes);
    ASSERT_TRUE(old) << name << ": " << old.error().detail;
    EXPECT_NE(script::to_text(script::record(*old)).find("\nset " + model + "\n"),
              std::string::npos)
        << name;
    EXPECT_FALSE(replay_text(with_replaced(bytes, model, "model 12"))) << name;
  }
}

TEST_F(OldRuns, OfOrrery02ReplayAndKeepTheirServerModelWhenSavedAgain) {
  expect_runs_to_keep_model("0.2", "model 2");
}

TEST_F(OldRuns, OfOrrery030ReplayAndKeepTheirServerModelWhenSavedAgain) {
  expect_runs_to_keep_model("0.3.0", "model 3");
}

// Their digests cover the text that `lock` and `elect` print.
TEST_F(OldRuns, OfOrrery031ReplayAndKeepTheirServerModelWhenSavedAgain) {
  expect_runs_to_keep_model("0.3.1", "model 4");
}

// Their clients ignore that a member is paused, and never give up a lease.
TEST_F(OldRuns, OfOrrery040ReplayAndKeepTheirServerModelWhenSavedAgain) {
  expect_runs_to_keep_model("0.4.0", "model 5");
}

// Their clients do not retry as clientv3 does.
TEST_F(OldRuns, OfOrrery041ReplayAndKeepTheirServerModelWhenSavedAgain) {
  expect_runs_to_keep_model("0.4.1", "model 6");
}

// Their members differ from etcd in tokens, renewals and defragmentation.
TEST_F(OldRuns, OfOrrery042ReplayAndKeepTheirServerModelWhenSavedAgain) {
  expect_runs_to_keep_model("0.4.2", "model 7");
}

// Their learners serve watches, their peer URLs are not parsed, and their clients are spared clientv3's hazards.
TEST_F(OldRuns, OfOrrery043ReplayAndKeepTheirServerModelWhenSavedAgain) {
  expect_runs_to_keep_model("0.4.3", "model 8");
}

// Their members drop or resend what etcd waits for, and their clients only approximate clientv3.
TEST_F(OldRuns, OfOrrery044ReplayAndKeepTheirServerModelWhenSavedAgain) {
  expect_runs_to_keep_model("0.4.4", "model 9");
}

// Their lines take the shortcuts of a script, and a patch number without --exact stands for its minor version.
TEST_F(OldRuns, OfOrrery045ReplayAndKeepTheirServerModelWhenSavedAgain) {
  expect_runs_to_keep_model("0.4.5", "model 10");
}

// Their removed leaders serve reads, their newest releases keep silent streams, and their commands all have a deadline.
TEST_F(OldRuns, OfOrrery046ReplayAndKeepTheirServerModelWhenSavedAgain) {
  expect_runs_to_keep_model("0.4.6", "model 11");
}

TEST(NewRuns, RecordTheServerModelVersionAndANewerVersionIsRefused) {
  const std::string saved = script::to_text(script::record(sim::Timeline()));
  ASSERT_NE(saved.find("\nset model 12\n"), std::string::npos) << saved;
  const auto same = replay_text(saved);
  ASSERT_TRUE(same) << same.error().detail;
  EXPECT_FALSE(same->world().config().settings.legacy);

  const auto newer = replay_text(with_replaced(saved, "model 12", "model 13"));
  ASSERT_FALSE(newer);
  EXPECT_NE(newer.error().detail.find("version \"13\" of the simulated server"), std::string::npos)
      << newer.error().detail;
  EXPECT_FALSE(replay_text(with_replaced(saved, "model 12\n", "model 12\nset stock-details 1\n")));
}

TEST(NewRuns, SayIfAChangedCoreMadeThemAndSoDoesAReplayThatDiverges) {
  sim::Timeline timeline;
  timeline.begin_command("step");
  ASSERT_TRUE(timeline.perform(timeline.world().next().value()));
  script::SavedRun run = script::record(timeline);
  EXPECT_EQ(run.release, std::string(release()) + (script::is_core_changed() ? "+changed" : ""));

  run.release = "0.4.2+changed";
  EXPECT_TRUE(replay_text(script::to_text(run))) << "a change need not affect this run";
  ++run.commands.at(0).actions.at(0).digest;
  const auto diverged = replay_text(script::to_text(run));

  ASSERT_FALSE(diverged);
  EXPECT_NE(diverged.error().detail.find("made with a changed core/cluster"), std::string::npos);
}

LabRecord timed_out_record(const std::string& bytes) {
  return LabRecord::read("timed-out.json", bytes, "timed-out").value();
}

Grade grade_timed_out(const LabRecord& record) {
  return grade(LabProgress::open("timed-out").value(), record).value();
}

TEST_F(OldRecords, ReplayToTheSameStatesAndKeepTheirPoints) {
  const LabRecord record = timed_out_record(old_file("timed-out.json"));
  const Grade graded = grade_timed_out(record);
  EXPECT_EQ(graded.points(), 11U);
  for (std::size_t part = 0; part < graded.parts.size(); ++part) {
    const Attempt attempt = record.attempt(part);
    if (attempt.end.empty()) continue;
    EXPECT_TRUE(attempt.led_to(graded.parts[part].end))
        << attempt.end << " against " << graded.parts[part].end;
  }
}

TEST_F(OldRecords, ANewAttemptUsesTheCurrentServerModelWhileOldAttemptsKeepTheLegacyOne) {
  LabRecord record = timed_out_record(old_file("timed-out.json"));
  const Attempt old = record.attempt(0);
  record.begin(0, "anna");
  for (const script::Command& command : old.commands) record.add(script::to_text(command.body));

  const Grade graded = grade_timed_out(record);

  EXPECT_EQ(record.attempt(0, 1), old);
  EXPECT_FALSE(old.led_to(graded.parts[0].end)) << "the new attempt runs on the current server";
  EXPECT_TRUE(record.attempt(1).led_to(graded.parts[1].end));
  EXPECT_EQ(graded.points(), 11U);
}

TEST_F(OldRecords, AreStillCheckedForEditsByHand) {
  const std::string edited =
      with_replaced(old_file("timed-out.json"), "1 lines\": \"", "1 lines\": \"run 1s\\n");
  EXPECT_TRUE(grade_timed_out(timed_out_record(edited)).parts[0].is_changed);
}

}  // namespace
}  // namespace orrery::course
