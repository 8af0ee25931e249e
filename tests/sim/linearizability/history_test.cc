// Tests parsing client histories and checking them for linearizability.
#include "sim/linearizability/history.h"

#include <string>
#include <vector>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "base/seeded_random.h"
#include "base/text.h"
#include "sim/linearizability/checker.h"
#include "sim/linearizability/edn.h"

namespace orrery::linearizability {
namespace {

// Everything in the text, one behind the other.
Result<std::vector<Edn>> read_edn_all(std::string_view text) {
  EdnReader reader(text);
  std::vector<Edn> out;
  while (reader.peek() != '\0') {
    auto one = reader.read();
    if (!one) return fail(one.error());
    out.push_back(std::move(*one));
  }
  return out;
}

using ::testing::ElementsAre;
using ::testing::HasSubstr;
using Kind = Operation::Kind;

// ---- the notation

Edn one(Edn::Kind kind, std::string text, std::vector<Edn> items = {}) {
  return {.kind = kind, .text = std::move(text), .items = std::move(items)};
}

TEST(Edn, ParsesValuesSeparatedByAnyWhitespaceOrCommas) {
  const auto read = read_edn_all("{:a 1,:b\t\"x\\n\\\"y\"}\r\n[nil(-2)]");

  ASSERT_TRUE(read) << read.error().detail;
  const Edn map = one(Edn::Kind::Map, "",
                      {one(Edn::Kind::Keyword, "a"), one(Edn::Kind::Word, "1"),
                       one(Edn::Kind::Keyword, "b"), one(Edn::Kind::Text, "x\n\"y")});
  const Edn list =
      one(Edn::Kind::List, "", {Edn(), one(Edn::Kind::List, "", {one(Edn::Kind::Word, "-2")})});
  EXPECT_THAT(*read, ElementsAre(map, list));
  EXPECT_EQ(*map.find("b"), map.items[3]);
  EXPECT_EQ(map.find("c"), nullptr);
}

TEST(Edn, InvalidInputIsRefusedWithItsColumn) {
  const auto error = [](const std::string& text) {
    const auto read = read_edn_all(text);
    return read ? "" : read.error().detail;
  };
  EXPECT_EQ(error("[1"), "column 3: expected ]");
  EXPECT_EQ(error("1 )"), "column 3: unexpected )");
  EXPECT_EQ(error("{:a}"), "column 5: a key without a value");
  EXPECT_EQ(error("\"a"), "column 3: unterminated string");
  EXPECT_THAT(error(std::string(1000, '[')), HasSubstr("nested too deeply"));
}

// ---- files

History read(const std::string& lines) {
  const auto out = read_history("h", lines);
  EXPECT_TRUE(out) << out.error().detail;
  return out.value_or(History());
}

std::string error_of(const std::string& lines) {
  const auto read = read_history("h", lines);
  return read ? "" : read.error().detail;
}

TEST(History, LogAndMapFormatsGiveTheSameHistory) {
  const History log = read(
      "INFO  jepsen.core - Run starts\nINFO  jepsen.util - 0\t:invoke\t:write\t1\n"
      "INFO  jepsen.util - 1\t:invoke\t:cas\t[1 2]\r\nINFO  jepsen.util - 0\t:ok\t:write\t1\n"
      "INFO  jepsen.util - 1\t:ok\t:cas\t[1 2]\nINFO  jepsen.util - 2\t:invoke\t:read\tnil\n"
      "INFO  jepsen.util - 2\t:ok\t:read\t1\n");
  const History maps = read(
      "{:process :nemesis, :type :info, :f :start}\n"
      "{:process 0, :type :invoke, :f :write, :value 1}\n"
      "{:process 1, :type :invoke, :f :cas, :value [1 2]}\n"
      "{:process 0, :type :ok, :f :write, :value 1}\n"
      "{:process 1, :type :ok, :f :cas, :value [1 2]}\n"
      "{:process 2, :type :invoke, :f :read}\n"
      "{:process 2, :type :ok, :f :read, :value 1}\n");

  EXPECT_THAT(log.operations,
              ElementsAre(Operation{.kind = Kind::Write, .invoked = 2, .returned = 4, .value = "1"},
                          Operation{.kind = Kind::Swap,
                                    .process = 1,
                                    .invoked = 3,
                                    .returned = 5,
                                    .value = "2",
                                    .expected = "1"},
                          Operation{.process = 2, .invoked = 6, .returned = 7, .value = "1"}));
  EXPECT_EQ(log.initial, std::nullopt);
  EXPECT_EQ(log.operations, maps.operations);
  EXPECT_EQ(log.initial, maps.initial);
  EXPECT_THAT(log.notes,
              ElementsAre("lines that are not events, skipped: 1 (the first is line 1)"));
}

TEST(History, AKeyStartsEmptyInAppendHistories) {
  const std::string get = "{:process 2, :type :invoke, :f :get, :key \"a\", :value nil}\n";
  const std::string append = "{:process 1, :type :invoke, :f :append, :key \"a\", :value \"x\"}\n";
  const std::string put = "{:process 0, :type :invoke, :f :put, :key \"a\", :value \"y\"}\n";

  EXPECT_THAT(
      read(append + put).operations,
      ElementsAre(
          Operation{.kind = Kind::Append, .key = "a", .process = 1, .invoked = 1, .value = "x"},
          Operation{.kind = Kind::Write, .key = "a", .invoked = 2, .value = "y"}));
  for (const std::string& lines : {get, append, put}) EXPECT_EQ(read(lines).initial, "") << lines;
}

TEST(History, AFailedOperationIsDroppedAndAnIndeterminateOneIsKept) {
  const std::string invocation = "{:process 0, :type :invoke, :f :write, :value 1}\n";

  EXPECT_THAT(read(invocation + "{:process 0, :type :fail, :f :write, :value 1}\n").operations,
              ElementsAre());
  EXPECT_THAT(read(invocation + "{:process 0, :type :info, :f :write, :value 1}\n").operations,
              ElementsAre(Operation{.kind = Kind::Write, .invoked = 1, .value = "1"}));
}

TEST(History, IndependentRegisterValuesAreParsedAsKeyAndValuePairs) {
  const History history = read(
      "{:process 0, :type :invoke, :f :write, :value [7 1]}\n"
      "{:process 1, :type :invoke, :f :cas, :value [8 [1 2]]}\n");

  ASSERT_EQ(history.operations.size(), 2U);
  EXPECT_EQ(to_text(history.operations[0]), "process 0 writes 1 to key \"7\" (line 1, no answer)");
  EXPECT_EQ(to_text(history.operations[1]),
            "process 1 swaps 1 for 2 in key \"8\" (line 2, no answer)");
}

TEST(History, AnInvalidLineIsRefusedWithItsPosition) {
  const std::string invocation = "{:process 3, :type :invoke, :f :read, :value nil}\n";

  EXPECT_EQ(error_of(invocation + invocation),
            "h:2: process 3 invokes an operation while its previous one is pending");
  EXPECT_EQ(error_of(invocation + "{:process 4, :type :ok, :f :read, :value 1}\n"),
            "h:2: the history has a response for process 4 without an earlier invocation");
  EXPECT_EQ(error_of(invocation + "{:process 3, :type :odd, :f :read, :value 1}\n"),
            "h:2: expected the event type :invoke, :ok, :fail or :info, found :odd");
  EXPECT_EQ(error_of("{:process 3, :type :invoke, :f :sum, :value 1}\n"),
            "h:1: the checker does not support the operation \"sum\": expected read, write, cas, "
            "get, put, append, delete, acquire, "
            "release or txn");
  EXPECT_EQ(error_of("\n{:process\n"), "h:2: column 10: expected }");
  EXPECT_THAT(error_of("nothing of the kind\n"),
              HasSubstr("h: not a history of client operations"));
}

TEST(History, EachKindOfOperationHasAReadableDescription) {
  const Operation base{.process = 3, .invoked = 12, .returned = 15, .value = "4", .expected = "x"};
  const auto describe = [&](Kind kind, const std::string& key, bool swapped = true) {
    Operation out = base;
    out.kind = kind;
    out.key = key;
    out.swapped = swapped;
    return to_text(out);
  };
  EXPECT_EQ(describe(Kind::Read, ""), "process 3 reads 4 (lines 12 to 15)");
  EXPECT_EQ(describe(Kind::Read, "k"), "process 3 reads 4 from key \"k\" (lines 12 to 15)");
  EXPECT_EQ(describe(Kind::Append, "k"), "process 3 appends 4 to key \"k\" (lines 12 to 15)");
  EXPECT_EQ(describe(Kind::Swap, "", false), "process 3 can't swap \"x\" for 4 (lines 12 to 15)");
  EXPECT_EQ(value_text(std::nullopt), "nil");
  EXPECT_EQ(value_text(std::string(99, 'a') + "b"), "\"..." + std::string(59, 'a') + "b\"");
}

// ---- verdicts

// Lines of a log, without what stands before the process.
HistoryVerdict judged(const std::vector<std::string>& lines) {
  std::string log;
  for (const std::string& line : lines) log += "INFO  jepsen.util - " + line + "\n";
  return check_history(read(log));
}

TEST(Judge, AnImpossibleResponseIsReportedWithThePossibleOnes) {
  const HistoryVerdict verdict =
      judged({"0 :invoke :write 1", "0 :ok :write 1", "1 :invoke :write 2", "2 :invoke :write 3",
              "3 :invoke :read nil", "3 :ok :read 9", "1 :ok :write 2", "2 :ok :write 3"});

  EXPECT_EQ(to_text(verdict),
            "not linearizable: 4 operations have no order that is consistent with every response");
  ASSERT_EQ(verdict.keys.size(), 1U);
  EXPECT_EQ(verdict.keys[0].ordered, 3U);
  ASSERT_EQ(verdict.keys[0].order_violations.size(), 1U);
  EXPECT_EQ(to_text(verdict.keys[0].order_violations[0]),
            "process 3 reads 9 (lines 5 to 6): no operation had written that value; the value "
            "could only have been 1, 2 or 3");
}

TEST(Judge, ACompareAndSwapThatSucceededOnTheWrongValueIsReported) {
  const HistoryVerdict verdict =
      judged({"0 :invoke :write 1", "0 :ok :write 1", "1 :invoke :cas [2 3]", "1 :ok :cas [2 3]"});

  ASSERT_EQ(verdict.keys.at(0).order_violations.size(), 1U);
  EXPECT_EQ(to_text(verdict.keys[0].order_violations[0]),
            "process 1 swaps 2 for 3 (lines 3 to 4): the value could only have been 1");
}

// A client that writes and reads in turn.
History one_by_one(std::size_t operations) {
  History out;
  for (std::size_t i = 0; i < operations; ++i) {
    out.operations.push_back({.kind = i % 2 == 0 ? Kind::Write : Kind::Read,
                              .invoked = 2 * i + 1,
                              .returned = 2 * i + 2,
                              .value = text("{}", i / 2)});
  }
  return out;
}

TEST(Judge, MemoryGrowsLinearlyWithTheHistory) {
  constexpr std::size_t kBytes = 1000;  // for each operation

  for (const std::size_t length : {1000U, 30'000U}) {
    EXPECT_EQ(check_history(one_by_one(length), {.bytes = kBytes * length}).order, Order::Exists);
  }
  const HistoryVerdict verdict = check_history(one_by_one(30'000), {.bytes = 30'000});
  EXPECT_EQ(verdict.order, Order::NotKnown);
  EXPECT_EQ(verdict.keys.at(0).shortage, ExhaustedLimit::Memory);
}

TEST(Judge, ANonlinearizableKeyIsReportedEvenIfAnotherKeyExhaustsTheSearchBudget) {
  std::vector<std::string> lines;
  lines.reserve(26);
  // Writes that all overlap, and a read of another value: every order must be tried.
  for (int i = 0; i < 26; ++i) lines.push_back(text("{} :invoke :write [1 {}]", i, i));
  lines.insert(lines.end(), {"90 :invoke :read [1 nil]", "90 :ok :read [1 99]"});
  for (int i = 0; i < 26; ++i) lines.push_back(text("{} :ok :write [1 {}]", i, i));
  lines.insert(lines.end(), {"91 :invoke :read [2 nil]", "91 :ok :read [2 5]"});

  const HistoryVerdict verdict = judged(lines);

  EXPECT_EQ(verdict.order, Order::None);
  ASSERT_EQ(verdict.keys.size(), 2U);
  EXPECT_EQ(verdict.keys[0].order, Order::NotKnown);
  EXPECT_EQ(verdict.keys[1].order, Order::None);
}

TEST(Judge, EachKeyIsCheckedForLinearizabilitySeparately) {
  const HistoryVerdict verdict =
      judged({"0 :invoke :write [1 5]", "0 :ok :write [1 5]", "0 :invoke :read [2 nil]",
              "0 :ok :read [2 5]", "0 :invoke :read [3 nil]", "0 :ok :read [3 nil]"});

  EXPECT_EQ(verdict.order, Order::None);
  ASSERT_EQ(verdict.keys.size(), 3U);
  EXPECT_EQ(verdict.keys[0].order, Order::Exists);
  EXPECT_EQ(verdict.keys[1].order, Order::None);
  EXPECT_EQ(verdict.keys[2].order, Order::Exists);
}

// -- against a search that remembers nothing

using Value = std::optional<std::string>;

// What is there afterwards; nothing = it was answered otherwise.
std::optional<Value> effect(const Operation& one, const Value& there) {
  const bool fits = there == Value(one.expected);
  if (one.kind == Kind::Write) return one.value;
  if (one.kind == Kind::Read && there != one.value) return std::nullopt;
  if (one.kind == Kind::Read) return there;
  if (one.returned != 0 && fits != one.swapped) return std::nullopt;
  return fits ? one.value : there;
}

// Any operation that began before the first response may come next.
bool has_order(const std::vector<Operation>& left, const Value& there) {
  std::size_t answer = 0;
  for (const Operation& one : left) {
    if (one.returned != 0 && (answer == 0 || one.returned < answer)) answer = one.returned;
  }
  if (answer == 0) return true;
  for (std::size_t i = 0; i < left.size(); ++i) {
    const auto after = left[i].invoked < answer ? effect(left[i], there) : std::nullopt;
    if (!after) continue;
    std::vector<Operation> rest = left;
    rest.erase(rest.begin() + static_cast<std::ptrdiff_t>(i));
    if (has_order(rest, *after)) return true;
  }
  return false;
}

// Three processes that ask for anything and are told anything, or nothing.
std::vector<Operation> any_history(std::uint64_t seed) {
  std::uint64_t drawn = 0;
  const auto any = [&](std::uint64_t bound) {
    return below(draw(seed, Purpose::TestData, 0, ++drawn), bound);
  };
  std::vector<Operation> out;
  std::vector<std::optional<std::size_t>> open(3);
  for (std::size_t line = 1; line <= 14; ++line) {
    std::optional<std::size_t>& mine = open[any(3)];
    if (!mine) {
      mine = out.size();
      out.push_back({.kind = std::vector{Kind::Read, Kind::Write, Kind::Swap}[any(3)],
                     .invoked = line,
                     .value = text("{}", any(3)),
                     .expected = text("{}", any(3)),
                     .swapped = any(2) == 0});
      continue;
    }
    const bool has_returned = out[*mine].kind == Kind::Read || any(4) != 0;
    if (has_returned) out[*mine].returned = line;
    mine.reset();
  }
  // A read without an answer says nothing.
  std::erase_if(out, [](const Operation& one) { return one.kind == Kind::Read && !one.returned; });
  return out;
}

TEST(Judge, AgreesWithABruteForceSearch) {
  std::size_t with_order = 0;
  for (std::uint64_t seed = 1; seed <= 2000; ++seed) {
    const History history{.operations = any_history(seed), .initial = "0"};
    const bool expected = has_order(history.operations, history.initial);
    with_order += expected ? 1U : 0U;

    EXPECT_EQ(check_history(history).order, expected ? Order::Exists : Order::None) << seed;
  }
  EXPECT_GT(with_order, 200U);
  EXPECT_LT(with_order, 1800U);
}

}  // namespace
}  // namespace orrery::linearizability
