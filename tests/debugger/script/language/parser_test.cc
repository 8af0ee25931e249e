// Tests parsing every row of the command table, and printing each command back to its text.
#include "script/console/syntax/parser.h"

#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "base/seeded_random.h"
#include "base/text.h"

namespace orrery::script {
namespace {

Result<Command> parsed(std::string_view text) {
  return parse_command_text("t.crank", text);
}

template <class T>
T body(std::string_view text) {
  const auto command = parsed(text);
  EXPECT_TRUE(command) << command.error().detail;
  return command ? get<T>(command->body) : T{};
}

PlainCommand typed(std::string_view text) {
  return body<PlainCommand>(text);
}

// What the command asks a client to begin.
template <class T>
T begun(std::string_view text) {
  const PlainCommand command = typed(text);
  const auto out = command.row->begin(command.arguments);
  EXPECT_TRUE(out) << out.error().detail;
  return out ? get<T>(*out) : T{};
}

template <class T>
T request(std::string_view text) {
  return get<T>(begun<client::BeginCall>(text).request);
}

TEST(Parser, EachCommandsExampleParsesAsThatCommandAndTheCommandHasAHandler) {
  for (const CommandRow& row : command_table()) {
    SCOPED_TRACE(row.name);

    const auto command = parsed(row.example);

    ASSERT_TRUE(command) << command.error().detail;
    EXPECT_EQ(to_text(command->body).substr(0, row.name.size()), row.name);
    const int ways = (row.act != nullptr || row.actions != nullptr ? 1 : 0) +
                     (row.build != nullptr ? 1 : 0) + (row.begin != nullptr ? 1 : 0);
    // `snapshot save` asks one member, and `snapshot status` asks none. `watch --slow` and `compaction --crash` do more
    // than start a request.
    const bool is_composite =
        row.name == "snapshot" || row.name == "watch" || row.name == "compaction";
    EXPECT_EQ(ways, is_composite ? 2 : 1) << "one function carries it out";
  }
}

TEST(Parser, EachCommandRoundTripsThroughText) {
  const std::vector<std::string> more{
      "put k \"\" --lease=2a --prev-kv --client=c2",
      "put \"a b\" \"-v\" -w fields --hex",
      "put k --ignore-value --lease=2a",
      "get a b --rev=3 --limit=2 --sort-by=modify --order descend --consistency=s --keys-only",
      "get \"\" --from-key --print-value-only",
      "get k --prefix --count-only -w json --endpoints n2",
      "del a b --prev-kv",
      (R"(txn if value("k") = "then" and lease("k") = "2a" then put "else" "; x"; get k --prefix )"
       R"(else del "and" --prev-kv; put a b)"),
      "txn -w json if then get k",
      "txn\nmod(\"k\") > \"0\"\n\nput k v\nget k\n\ndel k\n",
      "watch k z --rev=4 --prev-kv --progress-notify --name all -w fields",
      "compact 7 --physical --client=c3",
      "compact -- -5",
      "lease grant -- -5",
      "step",
      "step round 7",
      "perform deliver n1->n2 MsgApp #1",
      "until count(members) == 3 and now < 3s",
      "delay n1->n2 #4 1m30s",
      "hold n1->n2 MsgApp",
      "hold n3 raft",
      "release",
      "release n1->n2",
      "restart n2 --as=v3.4.23 --bug=none",
      "restart n2 --preset=v3.5.16",
      "cluster 3 --preset=mixed-3.2-3.3 --bug=auth_ops_skip_ci_save",
      ("cluster 1 --bug=auth_ops_skip_ci_save,compact_drops_tombstone_at_rev "
       "--compaction-batch-limit=5"),
      "crash n2",
      "crash n1 keep all",
      "put k v &",
      "put k \"&\" --client=c2 &",
      "txn if then get k &",
      "crash n2 keep torn 3 at walBeforeSync",
      "partition n1",
      "partition n1 c1 | n2 | n3",
      "heal",
      "heal n2",
      "jump before-election",
      "why",
      "why deliver n1->n2 MsgApp #1",
      "show",
      "show raft",
      "show n2",
      "expect eventually within 3s: leader != none",
      "expect output w1\nPUT\nhello",
      "delete 2",
      "cluster 5 --seed 9 --as v3.4.23",
      "cluster 1 --as v3.6.4 --exact",
      "cluster 1 --as v3.6.4 --exact=false",
      "say",
      "say # not a comment",
      "help",
  };
  std::vector<std::string> all = more;
  for (const CommandRow& row : command_table()) all.emplace_back(row.example);
  for (const std::string& line : all) {
    SCOPED_TRACE(line);
    const auto first = parsed(line);
    ASSERT_TRUE(first) << first.error().detail;

    const auto second = parsed(to_text(first->body));

    ASSERT_TRUE(second) << to_text(first->body) << "\n" << second.error().detail;
    EXPECT_EQ(first->body, second->body) << to_text(first->body);
  }
}

TEST(Parser, FlagsAreAcceptedInAnyPositionAndInEveryFormEtcdctlAccepts) {
  const PlainCommand want = typed("get k --prefix --rev=3 -w json");

  EXPECT_EQ(typed("get --prefix --rev 3 -w=json k"), want);
  EXPECT_EQ(typed("get -wjson k --prefix=true --rev=3"), want);
  EXPECT_EQ(typed("get --write-out json --prefix k --keys-only --rev 2 --rev 3 --keys-only=false"),
            want);
}

TEST(Parser, TheOrderOfACommandsOptionsDoesNotMatter) {
  for (const auto& [canonical, other] : {
           std::pair("crash n1 keep torn 1 at walBeforeSync",
                     "crash n1 at walBeforeSync keep torn 1"),
           std::pair("deliver n1->n2 MsgApp #2", "deliver n1->n2 #2 MsgApp"),
           std::pair("delay n1->n2 MsgApp #2 5ms", "delay n1->n2 #2 MsgApp 5ms"),
           std::pair("step event 3", "step 3 event"),
       }) {
    const auto first = parsed(canonical);
    const auto second = parsed(other);
    ASSERT_TRUE(first && second) << other << ": " << (second ? "" : second.error().detail);
    EXPECT_EQ(first->body, second->body) << other;
    EXPECT_EQ(to_text(second->body), canonical);
  }
}

TEST(Parser, TwoDashesEndTheFlags) {
  EXPECT_EQ(typed("put -- -k --v").arguments.text("KEY"), "-k");
  EXPECT_EQ(typed("put k -- -v").arguments.text("VALUE"), "-v");
}

TEST(Parser, FlagsMeanTheSameBeforeAndAfterTheCommand) {
  const PlainCommand behind = typed("get k --prefix --endpoints=n2 -w json");
  EXPECT_EQ(typed("etcdctl --endpoints n2 -w json get k --prefix"), behind);
  EXPECT_EQ(typed("--endpoints=n2 -w json get k --prefix"), behind);
}

TEST(Parser, TheLockAndAgentCommandsKeepTheValuesOfTheirFlags) {
  EXPECT_EQ(to_text(typed("lock door --ttl=5")), "lock door --ttl=5");
  EXPECT_EQ(to_text(typed("lock door --ttl=60")), "lock door --ttl=60");
  for (const char* fault :
       {"--no-revision", "--no-resume", "--no-relist", "--no-retry", "--no-deadline"}) {
    const auto work =
        get<client::ListWatch>(begun<client::BeginProgram>(std::string("agent /k ") + fault).work);
    const client::AgentFaults& has = work.faults;
    EXPECT_EQ(has.no_revision, fault == std::string("--no-revision"));
    EXPECT_EQ(has.no_resume, fault == std::string("--no-resume"));
    EXPECT_EQ(has.no_relist, fault == std::string("--no-relist"));
    EXPECT_EQ(has.no_retry, fault == std::string("--no-retry"));
    EXPECT_EQ(has.no_deadline, fault == std::string("--no-deadline"));
  }
}

TEST(Parser, IdsOfMembersAreHexadecimal) {
  const auto requested = request<rpc::ClusterRequest>("member remove 1a");
  EXPECT_EQ(get<rpc::MemberRemoveRequest>(requested).id, NodeId(0x1a));
}

TEST(Parser, TheAsPrefixSelectsTheClientLikeTheClientFlag) {
  EXPECT_EQ(typed("as c2: put k v").arguments.text("--client"), "c2");
  EXPECT_EQ(typed("put k v --client c2"), typed("as c2: put k v"));
}

TEST(Parser, QuotedArgumentsPreserveSpacesAndEscapedBytes) {
  EXPECT_EQ(typed(R"(put "a b" 'c\d "e"')").arguments.text("VALUE"), "c\\d \"e\"");
  EXPECT_EQ(typed(R"(put k "\x00\xff\n\t\"\\")").arguments.text("VALUE"),
            std::string("\0\xff\n\t\"\\", 6));
  EXPECT_EQ(typed(R"(put pre"fix ed"post v)").arguments.text("KEY"), "prefix edpost");
}

TEST(Parser, AHashInsideALineStartsACommentOnlyAsASeparateWord) {
  EXPECT_EQ(typed("put k v # a remark").arguments.text("VALUE"), "v");
  EXPECT_EQ(body<PlainCommand>("deliver n1->n2 MsgApp #2 # the second").arguments.count("#K", 1),
            2U);
  EXPECT_EQ(typed("put k v#w").arguments.text("VALUE"), "v#w");
  EXPECT_EQ(body<Say>("say 1 # 2").text, "1 # 2");
  EXPECT_EQ(body<PlainCommand>("expect leader == n1 # at last"),
            body<PlainCommand>("expect leader == n1"));
}

TEST(Parser, AOneLineTransactionParsesTheSameAsTheThreeSectionForm) {
  const auto line = request<rpc::TxnRequest>(
      "txn if mod(\"k\") > \"0\" and version(k) = 1 then put k v; get k else get other");
  const auto block = request<rpc::TxnRequest>(
      "txn\nmod(\"k\") > \"0\"\nver(k) = \"1\"\n\nput k v\nget k\n\nget other\n");

  EXPECT_EQ(line, block);
  EXPECT_EQ(line.compare.size(), 2U);
  EXPECT_EQ(line.success.size(), 2U);
}

TEST(Parser, ATransactionInQuotesIsARequestOfTheOuterOne) {
  const std::string inner = R"(if value("k") = "v" then put a 1; put b 2 else del a)";
  const auto outer = request<rpc::TxnRequest>("txn if then txn '" + inner + "'; get a else get b");

  ASSERT_EQ(outer.success.size(), 2U);
  EXPECT_EQ(outer.success[0], rpc::RequestOp{request<rpc::TxnRequest>("txn " + inner)});
  EXPECT_EQ(outer, request<rpc::TxnRequest>("txn\n\ntxn '" + inner + "'\nget a\n\nget b\n"));
}

TEST(Parser, TheKeyOfATxnCompareFollowsTheUsualQuotingRules) {
  const auto key = [](const std::string& written) {
    return request<rpc::TxnRequest>("txn if value(" + written + ") = x then").compare.at(0).key;
  };

  EXPECT_EQ(key(R"~("a)b")~"), Blob("a)b"));
  EXPECT_EQ(key("'a)b'"), Blob("a)b"));
  EXPECT_EQ(key(R"('a"b')"), Blob("a\"b"));
}

TEST(Parser, TheAskCommandParsesItsChoicesCorrectAnswerAndExplanation) {
  const Ask ask = body<Ask>("ask Which?\n- one\n+ two\n- three\n= Because.\n= Really.");

  EXPECT_EQ(ask.choices, (std::vector<std::string>{"one", "two", "three"}));
  EXPECT_EQ(ask.right, 2U);
  EXPECT_EQ(ask.explanation, "Because.\nReally.");
}

TEST(Parser, AQuizAnswerIsKnownWhenAChoiceIsMarkedOrTheSimulationHasSuppliedIt) {
  EXPECT_TRUE(body<Ask>("ask Which?\n- one\n+ two").is_revealed());
  EXPECT_FALSE(
      body<Ask>("ask Who leads?\n* one | leader == n1\n* two | leader == n2").is_revealed());
  Ask query_ask = body<Ask>("ask Who leads?\n? leader");
  EXPECT_FALSE(query_ask.is_revealed());

  query_ask.found = "n3";

  EXPECT_TRUE(query_ask.is_revealed());
}

// Whatever stands on a line: a command or an error with its place, never a crash.
TEST(Parser, MutatedExamplesParseOrGiveAPositionedError) {
  std::vector<std::string> lines;
  for (const CommandRow& row : command_table()) lines.emplace_back(row.example);
  const std::string letters = " \t\"'\\#-=<>()[]|:;.,@&x19n\n\xff";
  for (std::uint64_t round = 0; round < 20'000; ++round) {
    const auto draw = [&](std::uint64_t what, std::uint64_t below) {
      return static_cast<std::size_t>(mix(round * 16 + what) % below);
    };
    std::string line = lines[draw(0, lines.size())];
    for (std::uint64_t change = 0; change <= draw(1, 4); ++change) {
      const std::size_t at = draw(2 + 3 * change, line.size() + 1);
      if (draw(3 + 3 * change, 2) == 0) {
        line.insert(at, 1, letters[draw(4 + 3 * change, letters.size())]);
      } else {
        line.erase(at, 1 + draw(4 + 3 * change, 3));
      }
    }

    const auto command = parsed(line);

    if (command) {
      const auto again = parsed(to_text(command->body));
      ASSERT_TRUE(again) << line << "\n" << to_text(command->body) << again.error().detail;
      ASSERT_EQ(again->body, command->body) << line << "\n" << to_text(command->body);
    } else {
      ASSERT_TRUE(place_of(command.error())) << line << "\n" << command.error().detail;
    }
  }
}

}  // namespace
}  // namespace orrery::script
