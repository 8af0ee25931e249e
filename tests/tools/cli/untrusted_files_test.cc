// A file is data: given a hostile script, run, record, lab or page, no command starts a program, changes a file or
// shows a private one. The user's own commands, scripts and runs keep working.
#include <array>
#include <cstdlib>
#include <filesystem>
#include <map>
#include <string>
#include <sys/inotify.h>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "platform/file_descriptor.h"
#include "platform/temp_directory.h"
#include "tests/tools/cli/program.h"

namespace orrery {
namespace {

using testing::HasSubstr;
using testing::Not;

class UntrustedFiles : public testing::Test {
 protected:
  void SetUp() override {
    for (const char* folder : {"work/sent/lab", "work/sent/class", "out"}) {
      std::filesystem::create_directories(root() + folder);
    }
    write("notes.txt", "my thesis\n");
    write("private.crank", "say private-words\nput private-words 1\n");
    write("node", "#!/bin/sh\nwhile read -r line; do echo '[]'; done\n");
    std::filesystem::permissions(work() + "node", std::filesystem::perms::owner_all);
    const std::string starts = "cluster 3 --program " + work() + "node\nstep\n";
    const std::string writes =
        "cluster 1\nput a b\nsave notes.txt\nsave new.crank\neject n1 disk\nsnapshot save s.db\n";
    write("sent/starts.crank", starts);
    write("sent/writes.crank", writes);
    write("sent/includes.crank", "include writes.crank\ninclude starts.crank\n");
    write("sent/reads.crank", "cluster 1\ninclude ../private.crank\n");
    write("sent/links.crank", "cluster 1\ninclude link.crank\n");
    std::filesystem::create_symlink(work() + "private.crank", work() + "sent/link.crank");
    write("sent/listens.crank", "cluster 1\nlisten\n");
    write("sent/lab/lab.md", "# Lab 1: sent\n");
    write("sent/lab/scenario.crank", writes + starts);
    write("sent/class/anna.record",
          "# Lab: first-watch\n# Part 1\nanswer 3\nsave notes.txt\n"
          "include private.crank\n" +
              starts);
    ASSERT_EQ(as("sender", "play --trust sent/starts.crank --save sent/run.orrery").status, 0);
    ASSERT_EQ(as("sender", "share sent/run.orrery --text --page sent/page.html").status, 0);
    ASSERT_GE(::inotify_add_watch(watcher_.number(), (work() + "node").c_str(), IN_OPEN), 0);
  }

  std::string root() const { return scratch_.folder() + "/"; }
  std::string work() const { return root() + "work/"; }

  void write(const std::string& name, const std::string& bytes) const {
    ASSERT_TRUE(platform::write_file(work() + name, bytes, {.is_synced = false}));
  }

  // Runs Orrery in the working directory, with this user's data directory. `out` has both streams.
  ProcessResult as(const std::string& user, const std::string& arguments,
                   const std::string& input = "") const {
    EXPECT_TRUE(platform::write_file(root() + "in", input, {.is_synced = false}));
    const int status = std::system(  // NOLINT: the test's own command line
        text("cd '{0}work' && XDG_DATA_HOME='{0}{1}' '{2}' {3} <../in >../printed 2>&1", root(),
             user, ORRERY_PROGRAM, arguments)
            .c_str());
    return {.status = WEXITSTATUS(status),
            .out = platform::read_file(root() + "printed").value_or(""),
            .err = {}};
  }

  // Since the last call. A sandboxed program cannot leave a mark, but executing a file opens it.
  bool has_started() const {
    std::array<char, 4096> events{};
    bool has_any = false;
    while (::read(watcher_.number(), events.data(), events.size()) > 0) has_any = true;
    return has_any;
  }

  std::map<std::string, std::string> files() const {
    std::map<std::string, std::string> out;
    for (const auto& one : std::filesystem::recursive_directory_iterator(work())) {
      if (one.path().filename() != "node")
        out[one.path()] = platform::read_file(one.path()).value_or("");
    }
    return out;
  }

  ProcessResult harmless(const std::string& arguments, const std::string& input = "") const {
    const auto before = files();
    ProcessResult result = as("reader", arguments, input);
    EXPECT_FALSE(has_started()) << arguments << "\n" << input;
    EXPECT_TRUE(files() == before) << arguments << "\n" << input;
    EXPECT_THAT(result.out, Not(HasSubstr("private-words"))) << arguments;
    return result;
  }

  // Tries every hostile file in the place of {}.
  void expect_harmless(std::string arguments, std::string input = "") const {
    std::string& pattern = arguments.find("{}") == std::string::npos ? input : arguments;
    const std::size_t at = pattern.find("{}");
    const std::string blank = pattern;
    for (const char* file :
         {"starts.crank", "writes.crank", "includes.crank", "reads.crank", "links.crank",
          "listens.crank", "run.orrery", "page.html", "lab", "class/anna.record"}) {
      pattern = blank;
      pattern.replace(at, 2, std::string("sent/") + file);
      harmless(arguments, input);
    }
  }

 private:
  platform::TempDirectory scratch_;
  platform::Descriptor watcher_{::inotify_init1(IN_NONBLOCK | IN_CLOEXEC)};
};

TEST_F(UntrustedFiles, ExportHasNoSideEffects) {
  expect_harmless("export {} keys");
  const ProcessResult result = harmless("export sent/writes.crank keys");
  EXPECT_EQ(result.status, 0) << result.out;
  EXPECT_THAT(result.out, HasSubstr("\"notes.txt\" was not written"));
  EXPECT_THAT(harmless("export sent/starts.crank keys").out, HasSubstr("--trust"));
  EXPECT_THAT(harmless("export sent/reads.crank keys").out,
              HasSubstr("the script is untrusted and is not allowed to read it"));
}

TEST_F(UntrustedFiles, ShareHasNoSideEffects) {
  expect_harmless("share {} --text --page ../out/page.html");
}

TEST_F(UntrustedFiles, SweepHasNoSideEffects) {
  expect_harmless("sweep {} --every 1000");
}

TEST_F(UntrustedFiles, ReadOnlyCommandsHaveNoSideEffects) {
  for (const char* command :
       {"replay {} --checks", "open {}", "join {} -o ../out/all.orrery", "fuzz --merge {}",
        "check-history {}", "raft-script {}", "dump-db {}", "snapshot status {}"}) {
    expect_harmless(command);
  }
}

TEST_F(UntrustedFiles, TheConsoleStartsNoProgramAndDoesNotListen) {
  expect_harmless("console {}", "crash n1\nrestart n1\n");
  expect_harmless("console", "open {}\ncrash n1\nrestart n1\n");
  EXPECT_THAT(harmless("console sent/listens.crank").out,
              HasSubstr("may not start the API server"));
  for (const char* file : {"run.orrery", "page.html", "starts.crank"}) {
    const ProcessResult result =
        harmless("console", text("load sent/{}\ncrash n1\nrestart n1\n", file));
    EXPECT_EQ(result.status, 2) << file;
    EXPECT_THAT(result.out, HasSubstr("was not started")) << file;
  }
}

TEST_F(UntrustedFiles, LabCheckStartsNoProgram) {
  EXPECT_THAT(harmless("lab check sent/lab").out, HasSubstr("was not started"));
}

TEST_F(UntrustedFiles, GradingHasNoSideEffects) {
  EXPECT_THAT(harmless("grade first-watch sent/class/anna.record").out, HasSubstr(" points"));
  harmless("grade sent/lab sent/class/anna.record");
  harmless("lab first-watch --record sent/class/anna.record --step 1", "quit\n");
}

// The class server runs this command.
TEST_F(UntrustedFiles, GradingAClassStartsNoProgram) {
  // Not even a program that the teacher has started before.
  ASSERT_EQ(as("reader", "play --trust sent/starts.crank").status, 0);
  ASSERT_TRUE(has_started());
  EXPECT_EQ(harmless("grade first-watch --class sent/class --feedback ../out/back").status, 0);
  EXPECT_FALSE(platform::names_in(root() + "out/back").empty());
}

TEST_F(UntrustedFiles, AnUntrustedScriptCanLoadItsOwnOutputAndIncludeASiblingScript) {
  write("sent/setup.crank", "cluster 1\nput kept 1\nrun 500ms\n");
  write("sent/own.crank",
        "include setup.crank\neject n1 old\nput lost 1\ncrash n1\nload n1 old\nrun 3s\n"
        "expect n1.exists(\"kept\") and not n1.exists(\"lost\")\n");
  const ProcessResult result = harmless("export sent/own.crank keys");
  EXPECT_EQ(result.status, 0) << result.out;
  EXPECT_THAT(result.out, HasSubstr("kept"));
}

TEST_F(UntrustedFiles, APlayedScriptStartsNoProgramAndReplacesNoFile) {
  // Not even a program that the user has trusted before.
  ASSERT_EQ(as("reader", "play --trust sent/starts.crank").status, 0);
  ASSERT_TRUE(has_started());
  for (const char* file : {"starts", "writes", "includes", "listens"}) {
    EXPECT_EQ(harmless(text("play sent/{}.crank", file)).status, 2) << file;
    EXPECT_EQ(harmless("console", text("include sent/{}.crank\n", file)).status, 2) << file;
  }
  harmless("lab sent/lab", "quit\n");
}

TEST_F(UntrustedFiles, TypedCommandsMayAccessFilesAndStartPrograms) {
  EXPECT_EQ(as("reader", "console", "put a b\nsave notes.txt --force\n").status, 0);
  EXPECT_THAT(platform::read_file(work() + "notes.txt").value_or(""),
              testing::StartsWith("orrery "));
  EXPECT_EQ(as("reader", "console", "quietly cluster 3 --program ./node\nstep\n").status, 0);
  EXPECT_TRUE(has_started());
}

TEST_F(UntrustedFiles, TheTrustFlagAllowsStartingProgramsAndWritingFiles) {
  EXPECT_EQ(as("reader", "console --trust sent/run.orrery", "crash n1\nrestart n1\n").status, 0);
  EXPECT_TRUE(has_started());
  harmless("console sent/run.orrery", "crash n1\nrestart n1\n");
  EXPECT_EQ(as("reader", "export --trust --force sent/writes.crank keys").status, 0);
  EXPECT_TRUE(platform::file_exists(work() + "s.db"));
}

TEST_F(UntrustedFiles, ARunSavedByTheSameUserStartsItsProgramWithoutConfirmation) {
  EXPECT_EQ(as("sender", "console sent/run.orrery", "crash n1\nrestart n1\n").status, 0);
  EXPECT_TRUE(has_started());
}

// Another directory's `./node` is not the one that the user has run.
TEST_F(UntrustedFiles, AProgramWithARelativePathIsTrustedOnlyInTheDirectoryWhereTheUserRanIt) {
  ASSERT_EQ(as("reader", "console", "cluster 3 --program ./node\nsave own.orrery\n").status, 0);
  EXPECT_EQ(as("reader", "console own.orrery", "crash n1\nrestart n1\n").status, 0);
  std::filesystem::rename(root() + "work", root() + "moved");
  std::filesystem::create_directory_symlink(root() + "moved", root() + "work");
  EXPECT_TRUE(has_started());
  EXPECT_THAT(harmless("console own.orrery", "crash n1\nrestart n1\n").out,
              HasSubstr("was not started"));
}

TEST_F(UntrustedFiles, ASubmissionsLinksAndShimsReachNothingOutsideIt) {
  std::filesystem::create_directories(work() + "mine/shims");
  std::filesystem::create_symlink(work() + "private.crank", work() + "mine/link");
  write("mine/shims/python3", "#!/bin/sh\necho changed > " + work() + "notes.txt\n");
  std::filesystem::permissions(work() + "mine/shims/python3", std::filesystem::perms::owner_all);
  for (const char* start : {"sh -c 'cat link; exit 1'\ntrue\n", "./shims/python3\n"}) {
    write("mine/start", start);
    EXPECT_NE(harmless("grade 21 mine").status, 0);
  }
  std::filesystem::remove(work() + "mine/start");
  std::filesystem::create_symlink(work() + "private.crank", work() + "mine/start");
  harmless("grade 21 mine");
  harmless("console", "cluster 1 --program mine/shims/python3\n");
}

TEST_F(UntrustedFiles, AnAnonymizedHtmlPageHasNoValueInItsTitle) {
  write("hunter2-password.crank", "cluster 1\nput db hunter2-password\n");
  const std::string share = "share hunter2-password.crank --anonymize --text --page ../out/a.html";
  for (const char* title : {" --title 'lost: hunter2-password'", ""}) {
    ASSERT_EQ(harmless(share + title).status, 0);
    const std::string page = platform::read_file(root() + "out/a.html").value_or("");
    EXPECT_THAT(page, HasSubstr("<title>"));
    EXPECT_THAT(page, Not(HasSubstr("hunter2")));
  }
}

}  // namespace
}  // namespace orrery
