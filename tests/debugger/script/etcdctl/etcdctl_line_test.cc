// Tests etcdctl's command-line syntax: the program name, flags before the command, endpoint addresses and tables.
#include <gtest/gtest.h>

#include "script/console/interpreter.h"
#include "script/console/syntax/parser.h"
#include "script/console/syntax/txn_text.h"
#include "script/etcdctl/text_table.h"
#include "script/requests/client_submission.h"

namespace orrery::script {
namespace {

TEST(EtcdctlLine, FlagsMayPrecedeTheCommand) {
  const auto before = parse_command_text("t", "etcdctl --endpoints=n2 -w json get hello --prefix");
  const auto after = parse_command_text("t", "get hello --prefix --endpoints=n2 -w json");

  ASSERT_TRUE(before) << before.error().detail;
  ASSERT_TRUE(after);
  EXPECT_EQ(*before, *after);
}

TEST(EtcdctlLine, GlobalFlagsMayPrecedeAMultilineTransaction) {
  const auto command = parse_command_text("t", "--user=a:b txn\n\nput a 1\n\n\n");
  ASSERT_TRUE(command) << command.error().detail;
  const auto& typed = get<PlainCommand>(command->body);
  EXPECT_EQ(parse_txn(typed.arguments)->success.size(), 1U);
}

TEST(EtcdctlLine, ALineWithoutASubcommandIsAnError) {
  EXPECT_FALSE(parse_command_text("t", "--endpoints=n2"));
  EXPECT_FALSE(parse_command_text("t", "etcdctl etcdctl get a"));
}

TEST(EtcdctlLine, ASubcommandsOwnFlagMayPrecedeTheSubcommand) {
  const auto before = parse_command_text("t", "etcdctl --cluster -wtable endpoint hashkv");
  ASSERT_TRUE(before) << before.error().detail;
  EXPECT_EQ(to_text(before->body), "etcdctl endpoint hashkv -w table --cluster");
}

client::BeginCall call_of(const std::string& line) {
  const sim::World world(sim::WorldConfig{});
  const auto command = parse_command_text("t", line);
  EXPECT_TRUE(command) << command.error().detail;
  const auto submit = submission_of(command->body, world);
  EXPECT_TRUE(submit) << submit.error().detail;
  return get<client::BeginCall>(submit->command);
}

TEST(EtcdctlLine, EndpointsAreMembersOrTheirAddresses) {
  EXPECT_EQ(call_of("get a --endpoints=127.0.0.1:2379").via, 1U);
  EXPECT_EQ(call_of("get a --endpoints=http://127.0.0.1:22379").via, 2U);
  EXPECT_EQ(call_of("get a --endpoints=n3").via, 3U);
  EXPECT_EQ(call_of("get a --endpoints=n3,127.0.0.1:2379").endpoints,
            (std::vector<std::uint32_t>{3, 1}));
  EXPECT_EQ(call_of("get a --endpoints=n3,n1").via, 0U);
}

TEST(EtcdctlLine, EndpointAndDefragQueryEachEndpointSeparately) {
  EXPECT_TRUE(call_of("endpoint health").each);
  EXPECT_EQ(call_of("endpoint status --cluster").endpoints.size(), 3U);
  EXPECT_EQ(call_of("defrag").endpoints, std::vector<std::uint32_t>{1});
  EXPECT_FALSE(call_of("get a --endpoints=n1,n2").each);
}

TEST(EtcdctlLine, AnUnknownAddressIsAnError) {
  const sim::World world(sim::WorldConfig{});
  const auto command = parse_command_text("t", "get a --endpoints=127.0.0.1:1");
  ASSERT_TRUE(command);
  EXPECT_EQ(submission_of(command->body, world).error().detail,
            "there is no member 127.0.0.1:1: n1 is 127.0.0.1:2379, n2 is 127.0.0.1:22379, n3 is "
            "127.0.0.1:32379");
}

TEST(TextTable, HeadingsAreCenteredAndCellsRightAligned) {
  EXPECT_EQ(table_text({"id", "a name"}, {{"1", "x"}, {"12345", "yy"}}),
            "+-------+--------+\n"
            "|  ID   | A NAME |\n"
            "+-------+--------+\n"
            "|     1 |      x |\n"
            "| 12345 |     yy |\n"
            "+-------+--------+\n");
}

TEST(TextTable, ColumnsUseTheDisplayWidth) {
  EXPECT_EQ(table_text({"name"}, {{"m\u00fcnchen"}, {"\u6771\u4eac"}}),
            "+---------+\n"
            "|  NAME   |\n"
            "+---------+\n"
            "| m\u00fcnchen |\n"
            "|    \u6771\u4eac |\n"
            "+---------+\n");
}

TEST(EtcdctlLine, LoopbackAddressesMapToMembers) {
  const sim::World world(sim::WorldConfig{});
  for (const std::string endpoint : {"localhost:2379", "https://localhost:2379", "[::1]:2379",
                                     ":2379", "0.0.0.0:2379", "http://127.0.0.1:2379/", "n1"}) {
    const auto command = parse_command_text("t", "get a --endpoints=" + endpoint);
    ASSERT_TRUE(command) << command.error().detail;
    const auto submit = submission_of(command->body, world);
    ASSERT_TRUE(submit) << submit.error().detail;
    EXPECT_EQ(get<client::BeginCall>(submit->command).via, 1U) << endpoint;
  }
}

TEST(TextTable, SizesBelowTenUnitsHaveOneDecimalPlace) {
  EXPECT_EQ(size_text(999), "999 B");
  EXPECT_EQ(size_text(20'480), "20 kB");
  EXPECT_EQ(size_text(2'100'000), "2.1 MB");
}

TEST(ProgramLine, EveryClientProgramCommandRoundTripsThroughText) {
  for (const std::string line :
       {"lock mutex --name=a", "lock mutex --ttl=5 --name=a --client=c2 echo held",
        "elect boss bob", "elect --listen boss", "agent /task/ --faulty", "informer /p/ --name=i",
        "transfer a b 10 --isolation=serializable", "monkey --operations=3 --every=20ms --restarts",
        "monkey --operations=3", "snapshot save x.db", "snapshot status x.db -w json",
        "watch a --name=w2 --with=w1", "lease keep-alive 70cc",
        "endpoint health --cluster -w table",
        "cluster 3 --quota-backend-bytes=100 --snapshot-count=5 --snapshot-catchup-entries=2"}) {
    const auto command = parse_command_text("t", line);
    ASSERT_TRUE(command) << line << ": " << command.error().detail;
    const auto again = parse_command_text("t", to_text(command->body));
    ASSERT_TRUE(again) << to_text(command->body) << ": " << again.error().detail;
    EXPECT_EQ(*again, *command) << to_text(command->body);
  }
}

}  // namespace
}  // namespace orrery::script
