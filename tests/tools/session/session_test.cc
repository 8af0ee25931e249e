// Tests that a script's file names are relative to the script, not to the working directory.
#include <filesystem>
#include <unistd.h>

#include <gtest/gtest.h>

#include "platform/files.h"
#include "script/console/syntax/parser.h"
#include "session/script_player.h"
#include "source_dir.h"

namespace orrery::course {
namespace {

namespace fs = std::filesystem;

class ScriptRelativePaths : public testing::Test {
 protected:
  void SetUp() override {
    folder_ = fs::path(testing::TempDir()) / ("orrery-beside-" + std::to_string(::getpid()));
    fs::create_directories(folder_ / "scripts");
    fs::create_directories(folder_ / "elsewhere");
    fs::current_path(folder_ / "elsewhere");
  }

  void TearDown() override {
    fs::current_path(testing::TempDir());
    fs::remove_all(folder_);
  }

  void write(const std::string& name, std::string_view contents) {
    ASSERT_TRUE(platform::write_file((folder_ / name).string(), contents));
  }

  // The error that ended the play; empty = none.
  std::string play(const std::string& name) {
    auto play = ScriptPlayer::open((folder_ / name).string());
    if (!play) return play.error().detail;
    play->session().grant(Capabilities::of_user());
    std::optional<Error> error;
    printed_.clear();
    while (!play->done()) {
      const LabScene scene = play->next();
      printed_ += script::output_of(scene.outcome);
      error = scene.outcome.error;
    }
    return error ? error->detail : "";
  }

  fs::path folder_;
  std::string printed_;
};

TEST_F(ScriptRelativePaths, TheLoadCommandAcceptsASavedRunOrAScriptNextToTheCurrentScript) {
  write("scripts/near.crank", "cluster 1\nput near 1\n");
  write("scripts/main.crank",
        "load \"near.crank\"\nexpect count(members) == 1 and n1.value(\"near\") == \"1\"\n"
        "save run.orrery\ncluster 3\nload run.orrery\nexpect n1.value(\"near\") == \"1\"\n");
  EXPECT_EQ(play("scripts/main.crank"), "");
  EXPECT_TRUE(platform::file_exists((folder_ / "elsewhere/run.orrery").string()));

  // What a script has just saved is meant, not an old file beside it.
  write("scripts/run.orrery", "no run");
  EXPECT_EQ(play("scripts/main.crank"), "");
}

TEST_F(ScriptRelativePaths, ABuiltInLabLeavesNoFileInTheWorkingDirectoryButAUsersLabMay) {
  const std::string backup_lab = ORRERY_SOURCE_DIR "/labs/31-backup/scenario.crank";

  EXPECT_EQ(play(backup_lab), "");
  EXPECT_TRUE(fs::is_empty(folder_ / "elsewhere"));
  EXPECT_EQ(printed_.find("untrusted"), std::string::npos);

  fs::copy_file(backup_lab, folder_ / "scripts/scenario.crank");
  EXPECT_EQ(play("scripts/scenario.crank"), "");
  EXPECT_TRUE(fs::exists(folder_ / "elsewhere/rescue.db"));
}

TEST_F(ScriptRelativePaths, TheIncludeCommandRunsNestedScriptsAndReportsCyclesAndMissingFiles) {
  fs::create_directories(folder_ / "scripts/more");
  write("scripts/users.crank", "put a 1\n----\nOK\n\ninclude more/keys.crank\n");
  write("scripts/more/keys.crank", "put b 2\n");
  write("scripts/main.crank", "cluster 1\ninclude users.crank\nexpect n1.keys == 2\n");
  EXPECT_EQ(play("scripts/main.crank"), "");
  EXPECT_EQ(printed_, "OK\nOK\n");

  write("scripts/more/keys.crank", "put b 2\nexpect n1.keys == 9\n");
  EXPECT_NE(play("scripts/main.crank").find("more/keys.crank:2:1: expectation failed:"),
            std::string::npos);
  write("scripts/main.crank", "include main.crank\n");
  EXPECT_NE(play("scripts/main.crank").find("does a script include itself?"), std::string::npos);
  write("scripts/main.crank", "include nothing.crank\n");
  EXPECT_NE(play("scripts/main.crank").find("main.crank:1:1: nothing.crank: cannot read"),
            std::string::npos);
}

TEST_F(ScriptRelativePaths, ARunSavedAsAScriptKeepsItsReleaseBugsAndFlags) {
  for (const std::string line :
       {"cluster 3 --as v3.5.16 --bug watch_accepts_rev_minus_one --pre-vote=false "
        "--heartbeat-interval 50 --auto-compaction-retention 1 --feature-gates "
        "CompactHashCheck=true",
        "cluster 3 --preset mixed-3.2-3.3 --snapshot-count 5 --compact-hash-check-time 3s"}) {
    FileSession session;
    session.grant(Capabilities::of_user());
    const auto run = [&](const std::string& one) {
      const auto command = script::parse_command_text("", one);
      return command && !session.execute(*command, one).error;
    };
    ASSERT_TRUE(run(line) && run("put a 1"));
    const sim::WorldConfig before = session.interpreter().world().config();

    ASSERT_TRUE(run("save run.crank") && run("cluster 1") && run("load run.crank"));

    EXPECT_TRUE(session.interpreter().world().config() == before) << line;
  }
}

TEST_F(ScriptRelativePaths, SnapshotSaveToAFullDeviceFailsWithoutPrintingSuccess) {
  write("scripts/main.crank", "cluster 1\nsnapshot save /dev/full\n");

  EXPECT_NE(play("scripts/main.crank").find("/dev/full"), std::string::npos);
  EXPECT_EQ(printed_, "");
}

TEST_F(ScriptRelativePaths, LabCommandsAreRefusedInAPlainScript) {
  write("scripts/main.crank", "again\n");
  EXPECT_NE(play("scripts/main.crank").find("main.crank:1:1: this command works only in a lab"),
            std::string::npos);
}

TEST_F(ScriptRelativePaths, SavingKeepsTheLoadedViewWhileItFitsTheRun) {
  FileSession session;
  session.grant(Capabilities::of_user());
  const auto saved_after = [&](const std::string& line) {
    EXPECT_FALSE(session.execute(script::parse_command_text("", line).value(), line).error) << line;
    return session.saved_text().value();
  };
  constexpr auto kView = script::RecordedProbe::Kind::View;
  session.set_view_to_save({{kView, "why", "3 leader"}, {kView, "since", "1"}});
  const std::string run = saved_after("step 5");
  write("elsewhere/a.orrery", run);
  session.set_view_to_save({});

  EXPECT_EQ(saved_after("load a.orrery"), run);
  const std::string later = saved_after("step");
  EXPECT_NE(later.find("view why 3 leader"), std::string::npos);
  EXPECT_EQ(later.find("view since"), std::string::npos);
  EXPECT_EQ(saved_after("cluster 1").find("view "), std::string::npos);
}

}  // namespace
}  // namespace orrery::course
