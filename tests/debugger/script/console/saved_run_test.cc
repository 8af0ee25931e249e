// Tests the format of saved runs, round trips, and the line numbers in errors.
#include "script/runs/saved_run.h"

#include <string>

#include <gtest/gtest.h>

#include "base/strings/markup.h"
#include "base/text.h"
#include "script/runs/run_in_html.h"

namespace orrery::script {
namespace {

SavedRun head() {
  SavedRun run;
  run.release = "0.1.0";
  run.configuration = {{"version", "v3.6.0"}, {"seed", "7"}, {"members", "3"}};
  return run;
}

SavedRun small_run() {
  RunRecorder recorder(head());
  recorder.command("put hello world1");
  recorder.action("deliver c1->n1 #1", false, 0x123456781f3a9c02U);
  recorder.action("fsync n1 wal", true, 0x77aa0011U);
  recorder.command("txn\nmod(\"k\") > \"0\"\n\nput k v");
  for (std::uint64_t i = 0; i < 300; ++i) recorder.action("tick", true, i);
  recorder.action("drop n1->n2 #1", false, 0xabcU);
  recorder.command("step");
  return recorder.take();
}

constexpr std::string_view kSmallText = R"(orrery 1
release 0.1.0
schedule 1
set version v3.6.0
set seed 7
set members 3

> put hello world1
  deliver c1->n1 #1  1f3a9c02
  fsync n1 wal  77aa0011

> txn
| mod("k") > "0"
| 
| put k v
  next x256  000000ff
  next x44  0000012b
  drop n1->n2 #1  00000abc

> step

end 303
)";

TEST(SavedRun, LongSequencesOfDefaultActionsAreCollapsedInTheText) {
  EXPECT_EQ(to_text(small_run()), kSmallText);
}

TEST(SavedRun, RoundTripsThroughText) {
  const auto read = read_run("a.orrery", kSmallText);

  ASSERT_TRUE(read) << read.error().detail;
  EXPECT_EQ(*read, small_run());
  EXPECT_EQ(to_text(*read), kSmallText);
  EXPECT_EQ(read->commands[1].line, 12U);
  EXPECT_EQ(read->commands[1].actions[2].line, 18U);
}

// requires: `line` counts from 1
std::string with_line(std::uint32_t line, std::string_view replacement) {
  std::string out;
  std::uint32_t number = 0;
  std::string_view rest = kSmallText;
  while (!rest.empty()) {
    const std::size_t end = rest.find('\n');
    out += text("{}\n", ++number == line ? replacement : rest.substr(0, end));
    rest.remove_prefix(end + 1);
  }
  return out;
}

TEST(SavedRun, AnErrorNamesItsLine) {
  struct Row {
    std::uint32_t line;
    std::string text;
    std::string error;
  };
  const Row rows[] = {
      {1, "orery 1",
       "1:1: expected \"orrery 1\" or \"orrery 2\", the first line of a saved run, found \"orery "
       "1\""},
      {1, "orrery 3",
       "1:8: this run was saved by a later release, in format 3; this release reads formats 1 to "
       "2: open "
       "it with the later release"},
      {2, "0.1.0", "2:1: expected \"release\" and a version, found \"0.1.0\""},
      {3, "schedule x", "3:1: expected \"schedule\" and a number, found \"schedule x\""},
      {4, "set version", "4:5: expected a name and a value, found \"version\""},
      {4, "  tick  00000000",
       "4:1: expected \"set\" or a command (\"> \"), found \"  tick  00000000\""},
      {9, "  deliver c1->n1 #1  1f3a9c0",
       "9:1: expected an action, two spaces and 8 hexadecimal digits, "
       "found \"  deliver c1->n1 #1  1f3a9c0\""},
      {9, "  deliver c1->n1 #1  1F3A9C02",
       "9:1: expected an action, two spaces and 8 hexadecimal digits, found \"  deliver c1->n1 #1  "
       "1F3A9C02\""},
      {10, "fsync",
       "10:1: expected a command (\"> \"), an action (two blanks) or \"end\", found "
       "\"fsync\""},
      {10, "| more",
       "10:1: expected an action; a command's continuation lines must come before its actions, "
       "found "
       "\"| more\""},
      {16, "  next x257  000000ff",
       "16:9: expected a number of steps from 1 to 256, found \"257  "
       "000000ff\""},
      {18, "set seed 8",
       "18:1: expected all settings to come before the first command, found \"set seed 8\""},
      {22, "end 302", "22:5: expected 303, the number of actions in the file, found \"302\""},
  };
  for (const Row& row : rows) {
    const auto read = read_run("a.orrery", with_line(row.line, row.text));
    ASSERT_FALSE(read) << row.text;
    EXPECT_EQ(read.error().detail, "a.orrery:" + row.error);
  }
}

TEST(SavedRun, ARunEmbeddedInAnHtmlPageIsExtractedUnchanged) {
  const std::string run = "> put \"a\" <b> & &amp; </script>\n";

  const std::string page = "<!doctype html>\n<p>A run</p>\n" + embed_run(run) + "<p>Its end</p>\n";

  EXPECT_EQ(run_within(page), run);
  EXPECT_EQ(run_within(run), run) << "it is no page";
}

TEST(SavedRun, ARunIsExtractedFromAnHtmlPageThatABrowserSavedAgain) {
  for (const char* page :
       {"<!DOCTYPE html>\n<!-- saved from url=(0014)about:internet -->\n<script>'<script "
        "id=\"orrery-run\">'</script><script type=\"text/plain\" id=\"orrery-run\">\nrun</script>",
        "\r\n<HTML><SCRIPT id=orrery-run\r\n type='text/plain'>\r\nrun</SCRIPT>"}) {
    EXPECT_EQ(run_within(page), "run") << page;
  }
}

TEST(SavedRun, BinaryBytesAreEscapedInHtmlAndExtractedUnchanged) {
  const std::string binary("k\xff\0&#xff;", 9);
  EXPECT_EQ(html_text(binary), "k&#xff;&#x00;&amp;#xff;");
  EXPECT_EQ(run_within(embed_run(binary)), binary);
}

TEST(SavedRun, APageWithoutARunIsReported) {
  const auto read = read_run("a.html", "<!DOCTYPE html><p>text");
  ASSERT_FALSE(read);
  EXPECT_TRUE(read.error().detail.starts_with("a.html: this HTML page contains no saved run"));
}

TEST(SavedRun, AWhitespaceOnlyLineIsAccepted) {
  EXPECT_TRUE(read_run("a.orrery", std::string(kSmallText) + "  \t\n"));
}

TEST(SavedRun, ATruncatedFileIsReported) {
  const std::size_t first_line = kSmallText.find('\n') + 1;
  for (std::size_t size = 0; size + 1 < kSmallText.size(); ++size) {
    const auto read = read_run("a.orrery", kSmallText.substr(0, size));
    ASSERT_FALSE(read) << size;
    if (size < first_line) continue;  // too short to be recognized as a run
    EXPECT_NE(read.error().detail.find(": the file is truncated here: "), std::string::npos)
        << size << ": " << read.error().detail;
  }
}

TEST(SavedRun, TextAfterTheEndLineIsNotIgnored) {
  const auto read = read_run("a.orrery", std::string(kSmallText) + "more");

  ASSERT_FALSE(read);
  EXPECT_EQ(read.error().detail, "a.orrery:23:1: expected nothing after \"end\", found \"more\"");
}

}  // namespace
}  // namespace orrery::script
