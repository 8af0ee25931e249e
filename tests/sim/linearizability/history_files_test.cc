// Tests that all history file formats give the same history, and that uncheckable input is reported.
#include <string>
#include <vector>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "base/text.h"
#include "sim/linearizability/checker.h"
#include "sim/linearizability/history.h"

namespace orrery::linearizability {
namespace {

using ::testing::HasSubstr;

std::string verdict_on(const std::string& file) {
  const auto history = read_history("h", file);
  return history ? to_text(check_history(*history)) : history.error().detail;
}

// Process 0 writes 1, process 1 reads it.
const std::vector<std::string> kForms{
    // history.edn: a map a line, or one list of them; of the nemesis, too
    R"({:process 0, :type :invoke, :f :write, :value 1, :time 10, :index 0}
{:process :nemesis, :type :info, :f :start, :value nil}
{:process 0, :type :ok, :f :write, :value 1, :time 20, :index 1}
{:process 1, :type :invoke, :f :read, :value nil}
{:process 1, :type :ok, :f :read, :value 1})",
    R"(; one register
[{:process 0, :type :invoke, :f :write, :value 1}
 {:process 0, :type :ok, :f :write, :value 1} ; it is written
 {:process 1, :type :invoke, :f :read, :value nil}
 {:process 1, :type :ok, :f :read, :value 1}])",
    R"(({:type :invoke :process 0 :f :write :value 1} {:type :ok :process 0 :f :write :value 1}
{:type :invoke :process 1 :f :read} {:type :ok :process 1 :f :read :value 1}))",
    // as pprint has it, and with tags
    ("{:process 0,\n :type :invoke,\n :f :write,\n :value 1}\n{:process 0,\n :type :ok,\n :f "
     ":write,\n"
     " :value 1}\n{:process 1,\n :type :invoke,\n :f :read}\n{:process 1,\n :type :ok,\n :f "
     ":read,\n"
     " :value 1}\n"),
    R"([#jepsen.history.Op{:process 0, :type :invoke, :f :write, :value 1, :at #inst "2026-01-01"}
#jepsen.history.Op{:process 0, :type :ok, :f :write, :value 1, :nodes #{"n1" "n2"}}
#jepsen.history.Op{:process 1, :type :invoke, :f :read, :value nil} #_{:process 1 :type :odd}
#jepsen.history.Op{:process 1, :type :ok, :f :read, :value 1}])",
    // as the first ones were
    "[[0 :invoke :write 1] [0 :ok :write 1] [1 :invoke :read nil]\n [1 :ok :read 1]]",
    "[0 :invoke :write 1]\n[0 :ok :write 1]\n[1 :invoke :read nil]\n[1 :ok :read 1]\n",
    // JSON: one list, or an object a line
    R"([{"process":0,"type":"invoke","f":"write","value":1},{"process":0,"type":"ok","f":"write","value":1},
{"process":1,"type":"invoke","f":"read","value":null},{"process":1,"type":"ok","f":"read","value":1}])",
    R"({"process": 0, "type": "invoke", "f": "write", "value": 1}
{"process": 0, "type": "ok", "f": "write", "value": 1}
{"process": 1, "type": "invoke", "f": "read", "value": null}
{"process": 1, "type": "ok", "f": "read", "value": 1})",
    // through a table
    R"({"process": 0.0, "type": "Invoke", "f": "write", "value": 1.0}
{"process": 0.0, "type": "ok ", "f": "write", "value": 1.0}
{"process": 1.0, "type": "invoke", "f": "read", "value": NaN}
{"process": 1.0, "type": "ok", "f": "read", "value": 1})",
    // history.txt, and logs of several years
    "0\t:invoke\t:write\t1\n0\t:ok\t:write\t1\n1\t:invoke\t:read\tnil\n1\t:ok\t:read\t1\n",
    ("INFO [2017-03-30 15:28:18,315] jepsen worker 0 - jepsen.util 0  :invoke :write 1\n"
     "INFO [2017-03-30 15:28:18,316] jepsen worker 0 - jepsen.util 0  :ok :write 1\n"
     "INFO [2017-03-30 15:28:18,317] jepsen worker 1 - jepsen.util 1  :invoke :read nil\n"
     "INFO [2017-03-30 15:28:18,318] jepsen worker 1 - jepsen.util 1  :ok :read 1\n"),
    "2026-01-01 10:00:00,001{GMT}\tINFO\t[jepsen worker 0] jepsen.util: 0\t:invoke\t:write\t1\n"
    "2026-01-01 10:00:00,002{GMT}\tWARN\t[jepsen node n1] jepsen.control: Retrying\n"
    "2026-01-01 10:00:00,003{GMT}\tINFO\t[jepsen worker 0] jepsen.util: 0\t:ok\t:write\t1\n"
    "2026-01-01 10:00:00,004{GMT}\tINFO\t[jepsen worker 1] jepsen.util: 1\t:invoke\t:read\tnil\n"
    "2026-01-01 10:00:00,005{GMT}\tINFO\t[jepsen worker 1] jepsen.util: 1\t:ok\t:read\t1\n",
    // porcupine's operations, in any order
    R"({"ClientId":1,"Input":{"Op":0,"Key":"a"},"Call":30,"Output":{"Value":"1"},"Return":40}
{"ClientId":0,"Input":{"Op":1,"Key":"a","Value":"1"},"Call":10,"Output":{"Value":""},"Return":20})"};

TEST(HistoryFiles, EveryFormatGivesTheSameVerdicts) {
  for (const std::string& file : kForms) {
    EXPECT_EQ(verdict_on(file), "linearizable: a valid order exists for 2 operations") << file;
    std::string other = file;
    const std::size_t read =
        other.starts_with("{\"ClientId") ? other.find("\"1\"") : other.find_last_of('1');
    other[read + (other[read] == '"' ? 1 : 0)] = '7';
    EXPECT_EQ(verdict_on(other),
              "not linearizable: 2 operations have no order that is consistent with every response")
        << other;
  }
}

// Lines of maps, without what all have.
std::string maps(const std::vector<std::string>& lines) {
  std::string out;
  for (const std::string& line : lines) out += "{:process " + line + "}\n";
  return out;
}

bool fits(const std::vector<std::string>& lines) {
  const std::string verdict = verdict_on(maps(lines));
  EXPECT_THAT(verdict, HasSubstr("linearizable: ")) << maps(lines);
  return verdict.starts_with("linearizable");
}

TEST(HistoryFiles, AFailedOperationHasNoEffectWhateverItsErrorButAnUnknownOneMay) {
  const std::string invocation = "1, :type :invoke, :f :cas, :value [1 2]";
  const std::string wrote = "0, :type :invoke, :f :write, :value 1";
  const std::string written = "0, :type :ok, :f :write, :value 1";
  const std::vector<std::string> reads_1{"2, :type :invoke, :f :read",
                                         "2, :type :ok, :f :read, :value 1"};

  for (const std::string reason : {"", ", :error :no-leader", ", :error [:unavailable \"x\"]"}) {
    const std::string failed = "1, :type :fail, :f :cas, :value [1 2]" + reason;
    EXPECT_TRUE(fits({wrote, written, invocation, failed, reads_1[0], reads_1[1]}));
  }
  EXPECT_FALSE(fits(
      {wrote, written, invocation, "1, :type :ok, :f :cas, :value [1 2]", reads_1[0], reads_1[1]}));
  // The outcome is unknown, so both results are valid.
  const std::string unknown = "1, :type :info, :f :cas, :value [1 2], :error :timeout";
  EXPECT_TRUE(fits({wrote, written, invocation, unknown, reads_1[0], reads_1[1]}));
  EXPECT_TRUE(
      fits({wrote, written, invocation, unknown, reads_1[0], "2, :type :ok, :f :read, :value 2"}));
}

TEST(HistoryFiles, AValueMayCarryAVersionNumber) {
  const std::vector<std::string> first{"0, :type :invoke, :f :write, :value [7 [nil 3]]",
                                       "0, :type :ok, :f :write, :value [7 [1 3]]",
                                       "0, :type :invoke, :f :cas, :value [7 [nil [3 4]]]",
                                       "0, :type :ok, :f :cas, :value [7 [2 [3 4]]]",
                                       "1, :type :invoke, :f :read, :value [7 [nil nil]]"};
  const auto with = [&](const std::string& last) {
    std::vector<std::string> out = first;
    out.push_back(last);
    return out;
  };
  EXPECT_TRUE(fits(with("1, :type :ok, :f :read, :value [7 [2 4]]")));
  EXPECT_FALSE(fits(with("1, :type :ok, :f :read, :value [7 [3 4]]")));
  EXPECT_FALSE(fits(with("1, :type :ok, :f :read, :value [7 [2 3]]")));
  // The same without keys, and where only answers have versions.
  EXPECT_TRUE(fits(
      {"0, :type :invoke, :f :write, :value [nil 3]", "0, :type :ok, :f :write, :value [1 3]",
       "1, :type :invoke, :f :read, :value [nil nil]", "1, :type :ok, :f :read, :value [1 3]"}));
  EXPECT_TRUE(
      fits({"0, :type :invoke, :f :write, :value 3", "0, :type :ok, :f :write, :value [1 3]",
            "1, :type :invoke, :f :read, :value nil", "1, :type :ok, :f :read, :value [1 3]"}));
}

TEST(HistoryFiles, TransactionsAreAtomic) {
  const std::vector<std::string> first{
      "0, :type :invoke, :f :txn, :value [[:append :x 1] [:append :y 1]]",
      "0, :type :ok, :f :txn, :value [[:append :x 1] [:append :y 1]]",
      "1, :type :invoke, :f :txn, :value [[:append :x 2] [:r :y nil]]"};
  const auto with = [&](const std::string& steps) {
    std::vector<std::string> out = first;
    out.push_back("1, :type :ok, :f :txn, :value " + steps);
    out.push_back("2, :type :invoke, :f :txn, :value [[:r :x nil] [:r :z nil]]");
    out.push_back("2, :type :ok, :f :txn, :value [[:r :x [1 2]] [:r :z nil]]");
    return out;
  };
  EXPECT_TRUE(fits(with("[[:append :x 2] [:r :y [1]]]")));
  EXPECT_FALSE(fits(with("[[:append :x 2] [:r :y nil]]")));
  EXPECT_TRUE(fits({"0, :type :invoke, :value [[:w 5 1] [:r 6 nil]]",
                    "0, :type :ok, :value [[:w 5 1] [:r 6 nil]]",
                    "1, :type :invoke, :value [[:r 5 nil]]", "1, :type :ok, :value [[:r 5 1]]"}));
}

TEST(HistoryFiles, AnInitialValueCountsOnlyIfItIsGiven) {
  const std::vector<std::string> read{"0, :type :invoke, :f :txn, :value [[:r :x nil] [:r :y nil]]",
                                      "0, :type :ok, :f :txn, :value [[:r :x 0] [:r :y 0]]"};
  const std::vector<std::string> write{"1, :type :invoke, :f :txn, :value [[:w :y 2]]",
                                       "1, :type :ok, :f :txn, :value [[:w :y 2]]"};

  History history = *read_history("h", maps({read[0], read[1], write[0], write[1]}));
  EXPECT_EQ(check_history(history).order, Order::None);
  history.initial = "0";
  EXPECT_EQ(check_history(history).order, Order::Exists);
  EXPECT_FALSE(fits({write[0], write[1], read[0], read[1]}));
  EXPECT_FALSE(fits({"0, :type :invoke, :f :read", "0, :type :ok, :f :read, :value nil",
                     "0, :type :invoke, :f :read", "0, :type :ok, :f :read, :value 0"}));
  EXPECT_FALSE(fits({"0, :type :invoke, :f :read", "0, :type :ok, :f :read, :value 5"}));
}

TEST(HistoryFiles, AMissingFieldIsAnErrorThatNamesItsLine) {
  const std::string read = "0 :type :invoke :f :read";
  const std::string txn = "0 :type :invoke :f :txn :value [[:w 1 2]]";
  const std::vector<std::pair<std::string, const char*>> cases{
      {maps({"0 :type :invoke :value 1"}), "h:1: expected an :f field"},
      {maps({"0 :type :invoke"}), "h:1: expected an :f field"},
      {maps({"0 :f :write :value 1"}), "h:1: the event has no :type field"},
      {maps({"0 :type :invoke :f :write"}), "h:1: the write has no :value field"},
      {"0 :invoke :write\n", "h:1: the write has no :value field"},
      {maps({read, "0 :type :ok :f :read"}), "h:2: the response to a read has no :value"},
      {maps({txn, "0 :type :ok :f :txn"}), "h:2: expected an :f field"},
      {maps({"0 :type :invoke :f :txn :value [[:w 1]]"}), "h:1: expected each step"},
      {maps({read}) + "{:type :ok :f :read :value 1}", "h:2: this event has no :process field"},
      {maps({"1 :type :invoke :f :read :key 5", read}), "h:2: this event has no :key field"}};
  for (const auto& [file, error] : cases) EXPECT_THAT(verdict_on(file), HasSubstr(error)) << file;
}

TEST(HistoryFiles, AHistoryWithOnlyFaultsIsLinearizable) {
  EXPECT_EQ(verdict_on("[{:process :nemesis, :type :info, :f :kill, :value nil}]"),
            "linearizable: a valid order exists for 0 operations");
}

TEST(HistoryFiles, ALockHistoryWithTwoHoldersAtOnceIsNotLinearizable) {
  const std::string first = "0, :type :invoke, :f :acquire, :value nil";
  const std::string held = "0, :type :ok, :f :acquire, :value nil";
  const std::string second = "1, :type :invoke, :f :acquire, :value nil";

  EXPECT_TRUE(fits({first, held, second, "0, :type :invoke, :f :release",
                    "1, :type :ok, :f :acquire", "0, :type :ok, :f :release"}));
  EXPECT_FALSE(
      fits({first, held, second, "1, :type :ok, :f :acquire", "0, :type :invoke, :f :release"}));
}

TEST(HistoryFiles, UnsupportedOperationsAreReported) {
  const std::string read = "0, :type :invoke, :f :read, :value nil";

  EXPECT_THAT(verdict_on(maps({"0, :type :invoke, :f :transfer, :value {:from 1, :to 2}"})),
              HasSubstr("h:1: the checker does not support the operation \"transfer\""));
  EXPECT_THAT(verdict_on(maps({read, "0, :type :ok, :f :read, :value {0 97, 1 3}"})),
              HasSubstr("h:2: can't check this history: its reads return lists, but its writes "
                        "store single values"));
  EXPECT_THAT(verdict_on(maps({"0, :type :invoke, :f :txn, :value [[:rp [:= 1] nil]]"})),
              HasSubstr("h:1: expected each step of a transaction to be"));
  EXPECT_THAT(verdict_on(maps({"\"c1\", :type :invoke, :f :read"})),
              HasSubstr("h:1: expected an integer in the event's :process field, found \"c1\""));
  EXPECT_THAT(
      verdict_on(R"({"ClientId":0,"Input":{"Type":"range"},"Call":1,"Output":{},"Return":2})"),
      HasSubstr("h:1: the Porcupine operation has no Input.Op field"));
  EXPECT_THAT(verdict_on("\n{:process 0,\n :type :odd,\n :f :read}\n"),
              HasSubstr("h:2: expected the event type :invoke, :ok, :fail or :info, found :odd"));
  EXPECT_EQ(verdict_on(std::string(100, '\0')), "h: not a text file: byte 1 is zero");
  EXPECT_THAT(verdict_on("[{:process 0, :type :invoke, :f :read}\n"),
              HasSubstr("h:1: column 39: expected ]"));
}

// A Porcupine operation on one key, as Go's encoding/json writes it.
std::string timed(int call, int end, const std::string& input, const std::string& output) {
  return text(R"({{"ClientId":0,"Input":{{"Key":"k",{}}},"Call":{},"Output":{{{}}},"Return":{}}})",
              input, call, output, end);
}

std::string versioned_put(int call, const char* value, int version, const char* error) {
  return timed(call, call + 5, text(R"("Op":1,"Value":"{}","Version":{})", value, version),
               text(R"("Value":"","Version":0,"Err":"{}")", error));
}

std::string versioned_get(int call, const char* value, int version, const char* error = "OK") {
  return timed(call, call + 5, R"("Op":0,"Value":"","Version":0)",
               text(R"("Value":"{}","Version":{},"Err":"{}")", value, version, error));
}

TEST(HistoryFiles, AVersionedPutTakesEffectExactlyIfItsVersionMatches) {
  const std::string red = versioned_put(10, "red", 0, "OK");
  const std::vector<std::pair<std::string, bool>> cases{
      {red + versioned_put(20, "blue", 0, "ErrVersion") + versioned_get(30, "red", 1), true},
      {red + versioned_put(20, "blue", 0, "ErrVersion") + versioned_get(30, "blue", 1), false},
      {red + versioned_put(20, "blue", 0, "OK"), false},
      {red + versioned_put(20, "blue", 1, "ErrVersion"), false},
      {red + versioned_put(20, "blue", 1, "ErrMaybe") + versioned_get(30, "blue", 2), true},
      {red + versioned_put(20, "blue", 1, "ErrMaybe") + versioned_get(30, "red", 1), false},
      {red + versioned_put(20, "blue", 0, "ErrMaybe") + versioned_get(30, "red", 1), true},
      {red + versioned_get(30, "red", 2), false},
      {red + versioned_get(30, "", 0, "ErrNoKey"), false},
      {versioned_get(0, "", 0, "ErrNoKey") + versioned_put(6, "a", 3, "ErrNoKey") + red, true}};
  for (const auto& [file, is_linearizable] : cases) {
    EXPECT_THAT(verdict_on(file),
                testing::StartsWith(is_linearizable ? "linearizable" : "not linearizable"))
        << file;
  }
}

TEST(HistoryFiles, PorcupineOperationsAreOrderedByTimeAlone) {
  const std::string put = R"("Op":1,"Value":"x")";
  const std::string sees = R"("Value":"x")";
  for (const std::string& file :
       {timed(0, 100, put, "") + timed(25, 75, R"("Op":0)", sees),
        timed(0, 10, put, "") + timed(10, 20, R"("Op":0)", sees),
        "[" + timed(20, 30, R"("Op":0)", sees) + "]\n[" + timed(0, 10, put, "") + "]"}) {
    EXPECT_THAT(verdict_on(file), testing::StartsWith("linearizable")) << file;
  }
}

TEST(HistoryFiles, UnknownFieldsAndInvalidTimesAreReportedInsteadOfSilentlyIgnored) {
  EXPECT_THAT(verdict_on(timed(0, 1, R"("Op":1,"Value":"x","Expected":"y")", "")),
              HasSubstr("Input has the unknown field \"Expected\""));
  EXPECT_THAT(verdict_on(timed(0, 1, R"("Op":1,"Value":"x")", R"("Ok":false)")),
              HasSubstr("Output has the unknown field \"Ok\""));
  EXPECT_THAT(verdict_on(versioned_put(0, "x", 0, "ErrWrongLeader")), HasSubstr("ErrWrongLeader"));
  EXPECT_THAT(verdict_on(timed(5, 0, R"("Op":0)", "")),
              HasSubstr("Return time 0 is before its Call time 5"));
  EXPECT_THAT(verdict_on(R"({"Input":{"Op":0},"Call":1,"Output":{},"Return":2.5})"),
              HasSubstr("expected an integer for Return"));
  const auto jepsen = read_history("h", "{:process 0 :type :invoke :f :read :time 1 :stale true}");
  EXPECT_EQ(jepsen->ignored_fields, std::vector<std::string>{"stale"});
}

constexpr const char* kWroteOne =
    "{:process 0 :type :invoke :f :write :value 1}\n{:process 0 :type :ok :f :write :value 1}\n";
constexpr const char* kLoggedWrite = "0 :invoke :write 1\n0 :ok :write 1\n1 :invoke :read nil\n";

TEST(HistoryFiles, AnEventBehindAPrefixIsChecked) {
  for (const char* prefix : {"retrying...", "INFO:root:", "[12:00:01] ", "# a comment\n"}) {
    EXPECT_THAT(verdict_on(text(R"({0}{1}{{"process":1,"type":"invoke","f":"read"}}
{1}{{"process":1,"type":"ok","f":"read","value":2}})",
                                kWroteOne, prefix)),
                testing::StartsWith("not linearizable"))
        << prefix;
  }
}

TEST(HistoryFiles, AnUnreadableEventLeavesTheVerdictUndecided) {
  for (const char* line :
       {"INFO {'process': 1, 'type': 'ok', 'f': 'read', 'value': 2}",
        R"({"proces":1,"typ":"ok","f":"read","value":2})",
        R"({"level":"info","event":{"process":1,"type":"ok","f":"read","value":2}})",
        R"({"msg":"{\"process\":1,\"type\":\"ok\",\"f\":\"read\"}"})",
        R"(cess":1,"type":"ok","f":"read","value":2})"}) {
    EXPECT_THAT(verdict_on(std::string(kWroteOne) + line), HasSubstr("not decided: line 3 "))
        << line;
  }
  for (const char* line : {"retrying...1 :ok :read 2", "1 :okay :read 2", "1 ok read 2",
                           "2 :invoke :read nil 1 :ok :read 2"}) {
    EXPECT_THAT(verdict_on(std::string(kLoggedWrite) + line), HasSubstr("not decided: line 4 "))
        << line;
  }
}

TEST(HistoryFiles, OtherLinesOfALogAreCountedButDoNotChangeTheVerdict) {
  const std::string rest =
      "WARN Process 3 crashed\n\tat jepsen.etcd$read.invoke(etcd.clj:1)\n"
      "INFO jepsen.core: {:valid? false,\n :op\n {:process 1,\n  :type :ok,\n  :f :read},\n"
      " :paths\n ([{:op {:process 1, :type :ok, :f :read}}])}\n";
  const std::string good = text("{}1 :ok :read 1\n{}", kLoggedWrite, rest);

  EXPECT_THAT(verdict_on(good), testing::StartsWith("linearizable"));
  EXPECT_THAT(read_history("h", good)->notes,
              testing::ElementsAre(HasSubstr("skipped: 9 (the first is line 5)")));
  EXPECT_THAT(verdict_on(text("{}1 :ok :read 2\n{}", kLoggedWrite, rest)),
              testing::StartsWith("not linearizable"));
}

TEST(HistoryFiles, InfinityAndNaNAreValues) {
  EXPECT_TRUE(fits({"0 :type :invoke :f :write :rate ##-Inf :value 1",
                    "0 :type :ok :f :write :value 1 :a ##NaN :rate ##Inf"}));
}

TEST(HistoryFiles, AResponseForAnotherOperationLeavesTheVerdictUndecided) {
  for (const char* response :
       {":f :read :value 2", ":f :write :value 2", ":f :write :key \"b\" :value 1"}) {
    EXPECT_THAT(verdict_on(maps({"0 :type :invoke :f :write :key \"a\" :value 1",
                                 text("0 :type :ok {}", response)})),
                HasSubstr("not decided: the response on line 2"))
        << response;
  }
  EXPECT_THAT(verdict_on(maps({"0 :type :invoke :f :write :value 1 :value 2"})),
              HasSubstr("two values for the field \"value\""));
}

TEST(HistoryFiles, TimesThatContradictTheFilesOrderMatterOnlyIfTheyChangeTheVerdict) {
  const auto with = [](const char* value) {
    return verdict_on(
        maps({"1 :type :invoke :f :read :time 3.5", "0 :type :invoke :f :write :value 1 :time 1",
              "0 :type :ok :f :write :value 1 :time 3.25",
              text("1 :type :ok :f :read :value {} :time 4", value)}));
  };
  EXPECT_THAT(with("1"), testing::StartsWith("linearizable"));
  EXPECT_THAT(with("nil"),
              HasSubstr("not decided: the events are not in the order of their :time"));
}

TEST(HistoryFiles, ALogLineBetweenPorcupineOperationsDoesNotChangeTheirOrder) {
  EXPECT_THAT(verdict_on(timed(20, 30, R"("Op":0)", R"("Value":"")") + "\nclient 2 is done\n" +
                         timed(0, 10, R"("Op":1,"Value":"x")", "")),
              testing::StartsWith("not linearizable"));
}

}  // namespace
}  // namespace orrery::linearizability
