// Tests that compressed, endless and oversized files are either read or refused with a short message.
#include <cstdlib>
#include <filesystem>
#include <string>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "base/json.h"
#include "base/text.h"
#include "platform/temp_directory.h"
#include "tests/tools/cli/program.h"

namespace orrery {
namespace {

using testing::EndsWith;
using testing::HasSubstr;

class OddFiles : public testing::Test {
 protected:
  std::string in(const std::string& name) const { return scratch_.folder() + "/" + name; }

  std::string file(const std::string& name, const std::string& bytes) const {
    EXPECT_TRUE(platform::write_file(in(name), bytes));
    return in(name);
  }

  // Zeros that take no room.
  std::string file_of(const std::string& name, std::uintmax_t bytes) const {
    const std::string path = file(name, "");
    std::filesystem::resize_file(path, bytes);
    return path;
  }

 private:
  platform::TempDirectory scratch_;
};

TEST_F(OddFiles, JsonOutputIsValidForANameThatIsNotUtf8) {
  const std::string run = in("caf\xe9.orrery");
  const std::string script = file("a.crank", "cluster 1\nuntil leader != none\nput a 1\n");
  ASSERT_EQ(orrery(text("play {} --save {}", script, run)).status, 0);

  for (const std::string& name : {run, run + ".absent"}) {
    const std::string output = orrery("replay --json " + name).out;
    EXPECT_THAT(json_string_field(parse_json(output), "file"), HasSubstr("caf\uFFFD.orrery"))
        << output;
  }
}

TEST_F(OddFiles, ASnapshotIsReadWithOrWithoutItsHashGzippedOrNot) {
  ASSERT_EQ(orrery("console", text("cluster 1\nuntil leader != none\nput key treasure\nrun 300ms\n"
                                   "eject n1 {}\n",
                                   in("n1")))
                .status,
            0);
  ASSERT_EQ(orrery(text("snapshot save {} {}", in("n1"), in("a.db"))).status, 0);
  const std::string bytes = platform::read_file(in("a.db")).value_or("");
  file("b.db", bytes.substr(0, bytes.size() - 32));
  const std::string status = orrery("snapshot status " + in("a.db")).out;
  for (const std::string name : {"a.db", "b.db"}) {
    ASSERT_EQ(std::system(text("gzip -k {}", in(name)).c_str()), 0);
    for (const std::string& path : {in(name), in(name) + ".gz"}) {
      EXPECT_EQ(orrery("snapshot status " + path).out, status) << path;
      const ProcessResult opened = orrery("console", text("open {}\nget key\n", path));
      EXPECT_THAT(opened.out, HasSubstr("treasure")) << path << opened.err;
    }
  }
}

TEST_F(OddFiles, AnUnterminatedInputLineOverTheLengthLimitIsRejected) {
  const ProcessResult result = orrery("console", std::string(20'000'000, 'a'));

  EXPECT_NE(result.status, 0);
  EXPECT_EQ(result.err, "orrery: line 1 is longer than the limit of 10000000 bytes\n");
}

TEST_F(OddFiles, ATextFileIsRefusedAsASnapshot) {
  const ProcessResult result = orrery("snapshot status " + file("a.txt", "some words\n"));

  EXPECT_NE(result.status, 0);
  EXPECT_THAT(result.err, HasSubstr("this is not an etcd database"));
}

TEST_F(OddFiles, AnErrorQuotesOnlyTheStartOfAHugeLine) {
  const std::string zeros = file_of("zeros.orrery", 1'000'000);
  const std::string line = file("line.orrery", "orrery 1\n" + std::string(1'000'000, 'a') + "\n");

  for (const std::string& path : {zeros, line}) {
    const ProcessResult result = orrery("replay " + path);
    EXPECT_EQ(result.status, 2);
    EXPECT_LT(result.err.size(), path.size() + 250) << path;
  }
}

std::string command_that_opens(const std::string& name) {
  if (name == "a.orrery") return "replay";
  if (name == "a.edn") return "check-history";
  return "play";
}

TEST_F(OddFiles, AnOversizedOrEndlessFileIsRefusedWithTheSizeLimit) {
  for (const std::string name : {"a.orrery", "a.crank", "a.edn"}) {
    const std::string path = file_of(name, 2'000'000'000);
    const std::string command = command_that_opens(name);
    const ProcessResult result = orrery(text("{} {}", command, path));
    EXPECT_EQ(result.status, 2);
    EXPECT_THAT(
        result.err,
        EndsWith(path + ": the file is larger than the limit of 200 MB for this kind of input\n"));
  }
  const ProcessResult script = orrery("play " + file("b.crank", std::string(10'000'001, '\n')));
  EXPECT_EQ(script.status, 2);
  EXPECT_THAT(script.err, EndsWith(": the script is larger than the limit of 10 MB\n"));
  const auto page =
      platform::read_file(std::string(ORRERY_SOURCE_DIR) + "/docs/reference/limits.md");
  EXPECT_THAT(page.value_or(""),
              HasSubstr(text("histories | {} MB |", platform::kMaxReadBytes / 1'000'000)));
  EXPECT_THAT(orrery("check-history /dev/zero").err,
              HasSubstr("/dev/zero: the file is larger than the limit of 200 MB"));
}

}  // namespace
}  // namespace orrery
