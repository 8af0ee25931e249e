// Tests the format, source positions and playing of scripts.
#include "script/console/syntax/script.h"

#include <string>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "script/console/script_cursor.h"
#include "script/console/syntax/txn_text.h"

namespace orrery::script {
namespace {

constexpr std::string_view kStory =
    R"(# A candidate cut off from the majority asks for votes but never leads.
cluster 3
partition n1 | n2 n3
# inside
until n1.role == candidate
----
n1@1 follower -> candidate
n1@1 x n2 MsgVote last=0@0

put hello world1

txn
mod("hello") > "0"

get hello

get other

----
----
SUCCESS

hello
world1
----
----

expect output
SUCCESS

# the end
)";

Script read(std::string_view text) {
  auto script = read_script("story.crank", text);
  EXPECT_TRUE(script) << script.error().detail;
  return script ? *script : Script{};
}

TEST(Script, AScriptParsesIntoBlocksOfCommandsAndExpectedOutput) {
  const Script script = read(kStory);

  ASSERT_EQ(script.blocks.size(), 4U);
  EXPECT_EQ(script.blocks[0].commands.size(), 3U);
  EXPECT_EQ(script.blocks[0].expected.size(), 2U);
  EXPECT_EQ(script.blocks[0].expected_line, 7U);
  EXPECT_FALSE(script.blocks[1].has_expectation);
  const auto& txn = get<PlainCommand>(script.blocks[2].commands[0].body);
  EXPECT_EQ(parse_txn(txn.arguments)->failure.size(), 1U);
  EXPECT_EQ(script.blocks[2].expected,
            (std::vector<std::string>{"SUCCESS", "", "hello", "world1"}));
  EXPECT_EQ(to_text(script.blocks[3].commands[0].body), "expect output\nSUCCESS");
  EXPECT_EQ(script.end_comments, std::vector<std::string>{"# the end"});
  EXPECT_EQ(script.blocks[0].commands[2].place, (TextPlace{.file = "story.crank", .line = 5}));
}

TEST(Script, AScriptRoundTripsThroughText) {
  const Script script = read(kStory);

  EXPECT_EQ(read(to_text(script)), script);
  EXPECT_EQ(to_text(script), kStory);
}

TEST(Script, TheFirstParseErrorIsReportedWithItsLineAndColumn) {
  const auto error_of = [](std::string_view text) {
    const auto script = read_script("s.crank", text);
    return script ? "no error" : script.error().detail;
  };

  EXPECT_EQ(error_of("put k v\n\nstep fast\n"),
            "s.crank:3:6: expected phase, event, round, story, change, notable or a "
            "positive number, found \"fast\"");
  EXPECT_EQ(error_of("\n----\nx\n"), "s.crank:2:1: expected a command before this ---- line");
  EXPECT_EQ(error_of("step\n----\n----\nx\n"),
            "s.crank:3:1: expected two ---- lines to close this block of expected output");
}

TEST(Script, CrlfLineEndingsParseTheSameAsLf) {
  EXPECT_EQ(read("put k v\r\n----\r\nOK\r\n"), read("put k v\n----\nOK\n"));
}

TEST(Script, TheOutputDividerMayHaveTrailingWhitespaceOrTypographicDashes) {
  const Script expected = read("put k v\n----\nOK\n\nget k\n----\n----\nk\n\nv\n----\n----\n");
  for (const std::string divider :
       {"---- ", "----\t ", "\u2014\u2014", "\u2013\u2013\u2013\u2013"}) {
    std::string other = to_text(expected);
    for (std::size_t at = 0; (at = other.find("----\n", at)) != std::string::npos; at += 2) {
      other.replace(at, 4, divider);
    }
    EXPECT_EQ(read(other), expected) << other;
  }
}

TEST(Script, PlayingAScriptComparesEachBlocksOutputWithTheExpectedOutput) {
  const Script script = read("put a 1\nput b 2\n----\nOK\nOK\n\nstep\n");
  const auto play = [&](const char* second) {
    const auto execute = [&](const ScriptCursor& at) -> Result<Outcome> {
      Outcome out;
      out.add(Piece::Kind::Output, at.command(script).place.line == 2 ? second : "OK\n");
      return out;
    };
    return play_script(script, execute, [&](std::size_t block, const Outcome& printed) {
      return compare_output(script.file, script.blocks[block], output_of(printed));
    });
  };

  EXPECT_TRUE(play("OK\n"));
  const auto played = play("KO\n");

  ASSERT_FALSE(played);
  EXPECT_EQ(played.error().detail, "story.crank:5:1: expected \"OK\", found \"KO\"");
  EXPECT_EQ(exit_status(played.error()), 1);
}

TEST(Script, ExpectedOutputWithABlankLineIsWrittenBetweenDoubleDividers) {
  Script script = read("step\n----\nold\n");

  script.blocks.front().expected = line_texts("one\n\ntwo\n");

  EXPECT_EQ(to_text(script), "step\n----\n----\none\n\ntwo\n----\n----\n");
}

std::string utf16(std::string_view text, bool is_big) {
  std::string out;
  for (const char c : text) out += is_big ? std::string{'\0', c} : std::string{c, '\0'};
  return out;
}

// What Notepad, PowerShell and old editors make of the same text.
TEST(Script, AcceptsAnyLineEndingAByteOrderMarkAndUtf16) {
  const std::string text = "# Two lines.\ncluster 3\nput hello world1\n";
  const Script expected = read(text);
  std::string returns = text;
  for (std::size_t at = 0; (at = returns.find('\n', at)) != std::string::npos; at += 2) {
    returns.replace(at, 1, "\r\n");
  }
  std::string old = text;
  for (char& c : old) c = c == '\n' ? '\r' : c;
  for (const std::string& bytes :
       {returns, old, "\xef\xbb\xbf" + text, "\xff\xfe" + utf16(returns, false),
        "\xfe\xff" + utf16(text, true)}) {
    EXPECT_EQ(read(bytes), expected);
  }
  EXPECT_EQ(read(std::string("\xff\xfes\0a\0y\0 \0=\xd8\x00\xde", 14)),
            read("say \xf0\x9f\x98\x80"));
}

TEST(Script, ASavedRunIsRefusedAsAScript) {
  const auto script = read_script("a.crank", "orrery 1\nrelease 0.1.0\n");
  ASSERT_FALSE(script);
  EXPECT_EQ(script.error().detail,
            "a.crank: this is a saved run, not a script: use `orrery replay` to replay it, or "
            "`load` in a console to continue it");
}

TEST(Script, ADocumentOrArchiveIsNamedAsWhatItIs) {
  const auto error_of = [](std::string_view bytes) {
    return read_script("work", bytes).error().detail;
  };
  EXPECT_EQ(error_of("%PDF-1.4\n"), "work: this is a PDF document; expected a plain text file");
  EXPECT_THAT(error_of("PK\3\4\x14"), ::testing::HasSubstr("ZIP archive"));
  EXPECT_THAT(error_of("\x1f\x8b\x08"), ::testing::HasSubstr("gzip"));
}

TEST(Script, InvalidUtf8IsRefusedWithItsPosition) {
  const auto script = read_script("old.crank", "cluster 3\nput name J\xf6rg\n");
  ASSERT_FALSE(script);
  EXPECT_EQ(script.error().detail,
            "old.crank:2:11: expected UTF-8 text, found the byte \\xf6: save the file as UTF-8. To "
            "put this byte in a key or value, use the escape \"\\xf6\"");
}

}  // namespace
}  // namespace orrery::script
