// Tests that random bytes survive a round trip through each writer and its reader.
#include <set>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "base/json.h"
#include "base/json_string.h"
#include "base/seeded_random.h"
#include "base/text.h"
#include "script/console/syntax/parser.h"
#include "script/console/syntax/txn_text.h"
#include "script/etcdctl/go_text.h"
#include "script/language/text/scanner.h"
#include "script/runs/saved_run.h"

namespace orrery::script {
namespace {

constexpr std::uint64_t kRounds = 4'000;

// Returns characters that are special in some syntax, or invisible.
const std::vector<std::string>& pieces() {
  static const std::vector<std::string> all{
      "a",      "Z",      "0",      " ",      "  ",     "\t",         "\n",
      "\r",     "\a",     "\b",     "\v",     "\f",     "\x1b",       "\x7f",
      "\"",     "'",      "\\",     "\\n",    "\\x",    "#",          "# ",
      ";",      "&",      "%",      "$",      "{",      "}",          "(",
      ")",      "=",      ",",      ", ",     "|",      "-",          "--",
      "-v",     "<",      ">",      "if",     " then ", " else ",     "and",
      "/",      "\u00a0", "\u00ad", "\u200b", "\u200d", "\ufeff",     "\u2028",
      "\u00e9", "\u201c", "\u201d", "\u2014", "\u3000", "\U0001f469", "\U000e0001",
      "\ue000", "\uffff", "\u0378", "\x80",   "\xff",   "\xc2",       "\xed\xa0\x80",
      "output"};
  return all;
}

std::string random_bytes(std::uint64_t round, std::uint64_t which = 0) {
  const auto pick = [&](std::uint64_t place, std::uint64_t below) {
    return draw(round, Purpose::TestData, which, place) % below;
  };
  std::string out;
  const std::uint64_t length = pick(0, 7);
  for (std::uint64_t i = 1; i <= length; ++i) out += pieces()[pick(i, pieces().size())];
  if (pick(8, 40) == 0) out += std::string(1, '\0');
  return out;
}

std::string random_text(std::uint64_t round, std::uint64_t which = 0) {
  return valid_utf8(random_bytes(round, which));
}

Result<std::string> word_of(const std::string& text) {
  const SourceLine line{.file = "t", .number = 1, .text = text};
  Scanner scanner(line);
  auto word = scanner.word();
  if (!word) return fail(word.error());
  if (!scanner.at_end()) return fail_at(scanner.place(), "more than a word");
  return word->text;
}

TEST(RoundTrips, QuotedStringsRoundTrip) {
  for (std::uint64_t round = 0; round < kRounds; ++round) {
    const std::string bytes = random_bytes(round);
    for (const std::string& written : {quoted(bytes), go_quoted(bytes), word_text(bytes)}) {
      const auto read = word_of(written);
      ASSERT_TRUE(read) << written << ": " << read.error().detail;
      ASSERT_EQ(*read, bytes) << written;
    }
  }
}

TEST(RoundTrips, CommandsWithRandomBytesAsArgumentsRoundTrip) {
  const std::vector<std::string> lines{
      "put @ @",
      "put @ @ --lease=2a --user=@",
      "get @ @ --rev=2",
      "get @ --prefix -w fields",
      "del @ --from-key",
      "watch @ @ --name w1",
      "poll @",
      "lock @ --name l",
      "elect @ @",
      "elect --listen @",
      "agent @",
      "informer @",
      "transfer @ @ 5",
      "user add @ --no-password",
      "user add @ --new-user-password=@",
      "user passwd @ @",
      "user get @",
      "user grant-role @ @",
      "role add @",
      "role grant-permission @ read @ @",
      "role revoke-permission @ @ --prefix",
      "member add n4 --peer-urls=@",
      "member update 2a --peer-urls=@",
      "snapshot save @",
      "snapshot status @",
      "save @",
      "load @",
      "open @ @",
      "include @",
      "eject n1 @",
      "txn if value(@) = @ and mod(@) > 3 then put @ @; get @ else del @ @",
      R"(txn if then put @ @; txn "if then put 'a; b' 'else' else txn 'if then get k'" else del @)"};
  std::set<std::string> never_parsed(lines.begin(), lines.end());
  for (std::uint64_t round = 0; round < kRounds; ++round) {
    std::string line = lines[round % lines.size()];
    std::uint64_t which = 0;
    for (std::size_t at = line.find('@'); at != std::string::npos; at = line.find('@', at)) {
      const std::string word = quoted(random_bytes(round, ++which));
      line.replace(at, 1, word);
      at += word.size();
    }
    const auto first = parse_command_text("t", line);
    if (!first) continue;  // an empty list of URLs, say
    never_parsed.erase(lines[round % lines.size()]);
    const std::string written = to_text(first->body);

    const auto again = parse_command_text("t", written);

    ASSERT_TRUE(again) << line << "\n" << written << "\n" << again.error().detail;
    ASSERT_EQ(first->body, again->body) << line << "\n" << written;
    ASSERT_EQ(to_text(again->body), written);
  }
  EXPECT_EQ(never_parsed, std::set<std::string>());
}

TEST(RoundTrips, ASavedRunRoundTrips) {
  const auto one_line = [](std::string text) {
    std::erase_if(text, [](char c) { return c == '\n' || c == '\r'; });
    return text;
  };
  for (std::uint64_t round = 0; round < kRounds; ++round) {
    SavedRun run;
    run.release = "1";
    run.configuration.push_back({"seed", one_line(random_text(round, 1))});
    RecordedCommand command{.text = "say " + one_line(random_text(round, 2)), .actions = {}};
    command.text += "\n= " + one_line(random_text(round, 3));
    command.actions.push_back({.text = "c1 put k " + word_text(random_bytes(round, 4))});
    run.commands.push_back(std::move(command));

    const auto read = read_run("t.orrery", to_text(run));

    ASSERT_TRUE(read) << to_text(run) << "\n" << read.error().detail;
    ASSERT_EQ(*read, run) << to_text(run);
  }
}

TEST(RoundTrips, JsonStringsRoundTrip) {
  for (std::uint64_t round = 0; round < kRounds; ++round) {
    const std::string text = random_text(round);
    for (const JsonEscapes escapes : {JsonEscapes::Fewest, JsonEscapes::Go}) {
      const std::string json = "{\"a\":" + json_string(text, escapes) + "}";
      const Json read = parse_json(json);
      ASSERT_TRUE(read.is_object()) << json;
      ASSERT_EQ(json_string_field(read, "a"), text) << json;
    }
  }
}

TEST(RoundTrips, Base64AndHexRoundTrip) {
  for (std::uint64_t round = 0; round < kRounds; ++round) {
    const std::string bytes = random_bytes(round);
    EXPECT_EQ(from_base64(base64(bytes)), bytes);
    EXPECT_EQ(word_of("\"" + hex_escaped(bytes) + "\"").value_or("?"), bytes);
  }
}

}  // namespace
}  // namespace orrery::script
