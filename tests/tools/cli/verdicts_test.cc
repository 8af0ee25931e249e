// Commands never report success for what they did not check, and never lose or overwrite the user's work.
#include <cstdlib>
#include <filesystem>
#include <string>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "base/hashes/sha.h"
#include "platform/temp_directory.h"
#include "tests/tools/cli/program.h"

namespace orrery {
namespace {

using testing::HasSubstr;
using testing::Not;

class CliSafeguards : public testing::Test {
 protected:
  std::string in(const std::string& name) const { return scratch_.folder() + "/" + name; }

  std::string file(const std::string& name, const std::string& bytes) const {
    EXPECT_TRUE(platform::write_file(in(name), bytes));
    return in(name);
  }

  std::string bytes_of(const std::string& name) const {
    return platform::read_file(in(name)).value_or("");
  }

  std::string snapshot(const std::string& release) const {
    const std::string path = in(release + ".db");
    const ProcessResult result =
        orrery("console", text("cluster 1 --as {}\nput a 1\nput a 2\nput b 1\ndel b\n"
                               "snapshot save {}\n",
                               release, path));
    EXPECT_EQ(result.status, 0) << result.err;
    return path;
  }

 private:
  platform::TempDirectory scratch_;
};

std::uint64_t word_at(const std::string& bytes, std::size_t at) {
  std::uint64_t out = 0;
  for (std::size_t i = 8; i > 0; --i)
    out = out << 8U | static_cast<std::uint8_t>(bytes[at + i - 1]);
  return out;
}

void set_word(std::string& bytes, std::size_t at, std::uint64_t value) {
  for (std::size_t i = 0; i < 8; ++i) bytes[at + i] = static_cast<char>(value >> (8 * i));
}

// Appends a freelist that names every page, and repairs both checksums. The offsets are in
// docs/reference/formats/bbolt.md.
std::string with_every_page_free(std::string db) {
  constexpr std::size_t kPage = 4096;
  const std::size_t meta = word_at(db, 64) > word_at(db, kPage + 64) ? 16 : kPage + 16;
  const std::uint64_t pages = word_at(db, meta + 40);
  db.resize(pages * kPage);
  db.resize((pages + 1) * kPage);
  set_word(db, pages * kPage, pages);
  set_word(db, pages * kPage + 8, 0x10U | (pages - 2) << 16U);
  for (std::uint64_t page = 2; page < pages; ++page) set_word(db, pages * kPage + 8 * page, page);
  set_word(db, meta + 32, pages);
  set_word(db, meta + 40, pages + 1);
  std::uint64_t fnv = 0xcbf29ce484222325;
  for (const char byte : db.substr(meta, 56)) {
    fnv = (fnv ^ static_cast<std::uint8_t>(byte)) * 0x100000001b3;
  }
  set_word(db, meta + 56, fnv);
  return db + sha256(db);
}

TEST_F(CliSafeguards, ASnapshotWithACorruptFreelistFailsStatusOpenAndCheckDb) {
  const std::string good = snapshot("v3.6.4");
  const std::string bad = file("bad.db", with_every_page_free(bytes_of("v3.6.4.db")));

  for (const std::string command : {"snapshot status ", "open ", "check-db "}) {
    EXPECT_EQ(orrery(command + good).status, 0) << command;
    const ProcessResult result = orrery(command + bad);
    EXPECT_EQ(result.status, 1) << command;
    EXPECT_THAT(result.out + result.err, HasSubstr("the freelist lists this page as free"))
        << command;
  }
}

TEST_F(CliSafeguards, SnapshotStatusCountsKeysLikeTheEtcdReleaseThatWroteTheFile) {
  EXPECT_THAT(orrery("snapshot status --json " + snapshot("v3.6.4")).out,
              HasSubstr("\"totalKey\":1,"));
  EXPECT_THAT(orrery("snapshot status --json " + snapshot("v3.5.16")).out,
              Not(HasSubstr("\"totalKey\":1,")));
}

TEST_F(CliSafeguards, ExportingAScriptThatStopsEarlyFailsAndWritesNoFileOrWarnsOfPartialOutput) {
  const std::string broken = file("a.crank", "cluster 1\nput a 1\ninclude missing.crank\n");
  const std::string failing = file("b.crank", "cluster 1\nput a 1\nexpect rev(n1) == 9\nput b 2\n");

  for (const bool is_export : {true, false}) {
    const auto command = [&](const std::string& script) {
      return is_export ? text("export {} keys --to {}", script, in("out"))
                       : text("share {} --text --page {}", script, in("out"));
    };
    std::filesystem::remove(in("out"));
    const ProcessResult stopped = orrery(command(broken));
    EXPECT_EQ(stopped.status, 2) << command(broken);
    EXPECT_THAT(stopped.err, HasSubstr("missing.crank"));
    EXPECT_FALSE(platform::file_exists(in("out")));
    const ProcessResult failed = orrery(command(failing));
    EXPECT_EQ(failed.status, 1) << command(failing);
    EXPECT_THAT(failed.err, HasSubstr("the output ends at step"));
    EXPECT_TRUE(platform::file_exists(in("out")));
  }
}

TEST_F(CliSafeguards, ACheckWithEmptyOrIncompleteInputExitsAsInconclusive) {
  const std::string empty = file("empty.txt", "");
  const std::string faults = file("faults.edn", "{:process :nemesis, :type :info, :f :start}\n");
  const std::string shard =
      file("shard.json", R"({"seeds":2,"violations":0,"range":"1..10","shard":"1/1"})");

  for (const std::string& command :
       {"sweep --from 9999 " + file("a.crank", "cluster 1\nput a 1\n"), "raft-script " + empty,
        "fuzz --merge " + empty, "fuzz --merge " + shard, "check-history " + faults}) {
    EXPECT_EQ(orrery(command).status, 3) << command;
  }
}

TEST_F(CliSafeguards, FuzzingDoesNotPassAClientThatFailsOrWritesNoKey) {
  const std::string history = file("history", "0 :invoke :write 1\n0 :ok :write 1\n");
  const std::string fuzz = text("fuzz --members 1 --save {} --client ", in("found"));

  const ProcessResult died = orrery(fuzz + text("'cat {}; exit 7'", history));
  const ProcessResult idle = orrery(fuzz + text("'cat {}'", history));

  EXPECT_EQ(died.status, 2);
  EXPECT_THAT(died.err, HasSubstr("exited with status 7"));
  EXPECT_EQ(idle.status, 3);
  EXPECT_THAT(idle.out, HasSubstr("wrote no key"));
}

TEST_F(CliSafeguards, OutputThatCannotBeWrittenIsAnError) {
  const std::string script = file("a.crank", "cluster 1\nput a 1\n");
  for (const std::string& command : {std::string("--help"), std::string("bugs"), "play " + script,
                                     "export " + script + " keys"}) {
    for (const char* const nowhere : {" >/dev/full", " >&-"}) {
      const ProcessResult result = orrery(command + nowhere);
      EXPECT_EQ(result.status, 2) << command << nowhere;
      EXPECT_THAT(result.err, HasSubstr("standard output: cannot write")) << command << nowhere;
    }
  }
}

TEST_F(CliSafeguards, AnUnwritableOutputPathIsRejectedBeforeAnyWork) {
  const std::string script = file("a.crank", "cluster 1\nput a 1\n");
  for (const std::string& command :
       {"play " + script + " --save", "export " + script + " keys --to",
        "share " + script + " --text --page", "join " + script + " -o", "snapshot save " + script,
        std::string("lab 1 --save"), std::string("lab 1 --record"), std::string("fuzz --save"),
        std::string("serve --listen-client-port 0 --paused --record"),
        "grade 1 --class " + in("") + " --csv"}) {
    const ProcessResult result = orrery(text("{} {}/below/a/file", command, script));
    EXPECT_EQ(result.status, 2) << command;
    EXPECT_THAT(result.err, HasSubstr("cannot write")) << command;
    EXPECT_EQ(result.out, "") << command;
  }
}

TEST_F(CliSafeguards, AnOutputNeverReplacesItsInput) {
  const std::string script = file("a.crank", "cluster 1\nput a 1\n");
  std::filesystem::create_symlink(script, in("link"));
  for (const std::string& command :
       {"play " + script + " --save", "export " + script + " keys --to",
        "lab " + script + " --record", "share " + script + " --text --page",
        "join " + script + " -o", "snapshot save " + script}) {
    const ProcessResult result = orrery(command + " " + in("link"));
    EXPECT_EQ(result.status, 2) << command;
    EXPECT_THAT(result.err, HasSubstr("would replace the input")) << command;
  }
  EXPECT_EQ(bytes_of("a.crank"), "cluster 1\nput a 1\n");
}

TEST_F(CliSafeguards, AClassReportNeverReplacesASubmission) {
  const std::string record = "# Lab: first-watch\n# Part 1\nanswer 3\n";
  const std::string grade = "grade first-watch --class " + in("") + " --csv ";

  const ProcessResult result = orrery(grade + file("anna.record", record));

  EXPECT_EQ(result.status, 2);
  EXPECT_THAT(result.err, HasSubstr("would replace the input"));
  EXPECT_EQ(bytes_of("anna.record"), record);
  EXPECT_EQ(orrery(grade + file("grades.csv", "old")).status, 0);
}

TEST_F(CliSafeguards, SavingWritesThroughSymlinksAndToDevStdout) {
  const std::string script = file("a.crank", "cluster 1\nput a 1\n");
  std::filesystem::create_symlink("real.orrery", in("link.orrery"));

  EXPECT_EQ(orrery(text("play {} --save {}", script, in("link.orrery"))).status, 0);

  EXPECT_TRUE(std::filesystem::is_symlink(in("link.orrery")));
  EXPECT_TRUE(bytes_of("real.orrery").starts_with("orrery 1\n"));
  EXPECT_THAT(orrery(text("export {} keys --to /dev/stdout", script)).out, HasSubstr("\"a\",2,2"));
}

TEST_F(CliSafeguards, ALinkInsideAnOutputFolderIsReplacedAndNotFollowed) {
  std::filesystem::create_directories(in("out"));
  std::filesystem::create_symlink(file("thesis", "mine"), in("out/lab.md"));

  EXPECT_EQ(orrery("lab starter 1 " + in("out")).status, 0);

  EXPECT_EQ(bytes_of("thesis"), "mine");
}

// The pipe stays open, so only the signal can end the session.
TEST_F(CliSafeguards, SighupStillSavesTheLabRecordAndTheRunFile) {
  const std::string session = file("session.sh", text(R"(cd '{}' && mkfifo typed
'{}' lab '{}/labs/01-first-watch' --record mine.json --save mine.orrery <typed >out &
exec 3>typed
echo 'put kept yes' >&3
until grep -q OK out || ! kill -0 $!; do sleep 0.05; done
kill -HUP $!
wait $!
test $? = 129
)",
                                                      in(""), ORRERY_PROGRAM, ORRERY_SOURCE_DIR));

  EXPECT_EQ(std::system(("sh " + session).c_str()), 0);

  EXPECT_THAT(bytes_of("mine.json"), HasSubstr("put kept yes"));
  EXPECT_THAT(bytes_of("mine.orrery"), HasSubstr("put kept yes"));
}

TEST_F(CliSafeguards, BinaryKeysAndValuesAreEscapedInCsvAndHtmlOutput) {
  const std::string script = file("a.crank", "cluster 1\nput \"k\\xff\" \"\\x00\\x1b\\\\\"\n");

  EXPECT_THAT(orrery("export " + script + " keys").out,
              HasSubstr(R"("k\xff",2,2,1,0,"\x00\x1b\\")"));
  ASSERT_EQ(orrery(text("share {} --text --page {}", script, in("a.htm"))).status, 0);
  EXPECT_EQ(bytes_of("a.htm").find('\xff'), std::string::npos);
  EXPECT_EQ(orrery("export " + in("a.htm") + " keys").out,
            orrery("export " + script + " keys").out);
}

TEST_F(CliSafeguards, EmptyAndCommentOnlyFilesCrashNoCommand) {
  for (const char* const bytes : {"", "# only a comment\n"}) {
    std::filesystem::create_directories(in("lab"));
    file("lab/lab.md", bytes);
    const std::string script = file("lab/scenario.crank", bytes);
    for (const char* const command :
         {"play", "console", "lab", "grade 1", "replay", "sweep", "raft-script", "fuzz --merge",
          "check-history", "open", "dump-db", "dump-logs", "check-db", "snapshot status"}) {
      const int status = orrery(text("{} {}", command, script)).status;
      EXPECT_TRUE(status >= 0 && status <= 3) << command << ": " << status;
    }
    const ProcessResult checked = orrery("lab check " + in("lab"));
    EXPECT_EQ(checked.status, 1);
    EXPECT_THAT(checked.out, HasSubstr("the script has no commands"));
  }
}

}  // namespace
}  // namespace orrery
