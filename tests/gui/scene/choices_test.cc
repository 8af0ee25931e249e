// Tests that each action offered for an object is a command that works.
#include <set>

#include <gtest/gtest.h>

#include "gui/scene/actions/client_connections.h"
#include "gui/scene/actions/context_actions.h"
#include "gui/scene/actions/message_label.h"
#include "script/console/interpreter.h"
#include "script/console/syntax/parser.h"

namespace orrery::scene {
namespace {

using script::Interpreter;

// Empty = it was done.
std::string error_of(Interpreter& interpreter, const std::string& line) {
  const auto command = script::parse_command_text("test", line);
  if (!command) return command.error().detail;
  const script::Outcome outcome = interpreter.execute(*command, line);
  return outcome.error ? outcome.error->detail : std::string();
}

Interpreter after(const std::vector<const char*>& lines) {
  Interpreter out;
  for (const char* line : lines) EXPECT_EQ(error_of(out, line), "") << line;
  return out;
}

std::vector<Ref> messages_in(const sim::World& world) {
  std::vector<Ref> out;
  for (const auto& [channel, state] : world.network().channels()) {
    for (const sim::InFlight& message : state.queue) {
      out.push_back({.kind = Ref::Kind::Message,
                     .text = std::string(sim::to_text(sim::MessageId{
                         channel.from, channel.to, channel.channel, message.number}))});
    }
  }
  return out;
}

// Everything in the world that can be chosen.
std::vector<Ref> all_refs(const sim::World& world) {
  std::vector<Ref> out = messages_in(world);
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    out.push_back({.kind = Ref::Kind::Member, .member = no});
    if (no > 1) out.push_back({.kind = Ref::Kind::Link, .text = text("n1->n{}", no)});
    if (!world.member(no).up()) continue;
    const auto last = world.member(no).running().raft.log().last_index();
    out.push_back({.kind = Ref::Kind::Entry, .member = no, .number = last.value()});
  }
  for (const auto& [no, client] : world.clients()) {
    out.push_back({.kind = Ref::Kind::Client, .number = no});
    for (const auto& [number, watch] : client->watches()) {
      const Ref ref = watcher_ref(world, no, watch);
      if (ref.kind != Ref::Kind::Nothing) out.push_back(ref);
    }
  }
  return out;
}

std::size_t expect_all_work(const Interpreter& before, const std::vector<Choice>& rows) {
  std::size_t tried = 0;
  for (const Choice& row : rows) {
    EXPECT_FALSE(row.label.empty());
    EXPECT_EQ(row.label.find('{'), std::string::npos) << row.label;
    EXPECT_EQ(row.then.find('{'), std::string::npos) << row.then;
    EXPECT_TRUE(!row.command.empty() || !row.look.empty() || !row.more.empty())
        << row.label << " does nothing";
    tried += expect_all_work(before, row.more);
    if (row.command.empty()) continue;
    Interpreter copy = before;
    EXPECT_EQ(error_of(copy, row.command), "") << row.label << ": " << row.command;
    ++tried;
  }
  return tried;
}

struct Moment {
  const char* name;
  std::vector<const char*> lines;
};

TEST(Choices, EveryContextMenuCommandOfEveryItemRunsWithoutError) {
  const std::vector<Moment> moments{
      {"the beginning", {}},
      {"an election", {"until any m: m.role == candidate within 5s"}},
      {"a put on its way", {"settle", "put hello world1", "put hello world2 &", "step 8"}},
      {"a watch",
       {"settle", "put a 1", "watch a --rev=1 --name w1 &", "settle", "put a 2 &", "step 5"}},
      {"a paused watch", {"settle", "watch a --name w1 &", "settle", "pause w1"}},
      {"one is cut off", {"settle", "partition n1", "put a 1 --via n2 &", "step 20"}},
      {"half a cut", {"settle", "cut n1->n2", "put a 1 &", "step 12"}},
      {"one is down", {"settle", "crash n2", "put a 1 --via n1 &", "step 9"}},
      {"lasting faults",
       {"settle", "freeze n1", "disk n2 full", "disk n2 slow 1s", "wallclock n2 behind 1h",
        "failpoint n3 defragdbFail return(\"a b\")", "link n1->n3 loss 5", "put a 1 --via n3 &",
        "step 12"}},
      {"a wiped member", {"settle", "wipe n2"}},
      {"a held channel",
       {"settle", "hold n1->n2", "hold n3->n2", "hold n2->n1", "hold n2->n3", "put a 1 &",
        "step 9"}}};
  for (const Moment& moment : moments) {
    SCOPED_TRACE(moment.name);
    const Interpreter before = after(moment.lines);
    std::size_t tried = 0;
    for (const Ref& ref : all_refs(before.world())) {
      const Choices choices = choices_for(before.world(), ref);
      EXPECT_FALSE(choices.title.empty());
      EXPECT_FALSE(choices.rows.empty()) << choices.title;
      tried += expect_all_work(before, choices.rows);
    }
    EXPECT_GT(tried, 20U);
  }
}

TEST(Choices, AMemberThatIsUpCanCrashAndOneThatIsDownCanStart) {
  Interpreter world = after({"settle"});
  const Ref ref{.kind = Ref::Kind::Member, .member = 2};
  const std::vector<Choice> up = choices_for(world.world(), ref).rows;
  ASSERT_NE(find_choice(up, "X"), nullptr);
  EXPECT_EQ(find_choice(up, "X")->label, "Crash n2: its memory is lost");
  EXPECT_EQ(find_choice(up, "R"), nullptr);
  ASSERT_EQ(error_of(world, find_choice(up, "X")->command), "");
  const std::vector<Choice> down = choices_for(world.world(), ref).rows;
  EXPECT_EQ(find_choice(down, "X"), nullptr);
  ASSERT_NE(find_choice(down, "R"), nullptr);
}

// A member that has just begun has yet to apply the entries that made the cluster.
TEST(Choices, AnElectionTimeoutCanBeFiredOnAMemberThatJustStarted) {
  Interpreter world;
  for (std::uint32_t no = 1; no <= 3; ++no) {
    const std::vector<Choice> rows =
        choices_for(world.world(), {.kind = Ref::Kind::Member, .member = no}).rows;
    const Choice* times_out = find_choice(rows, "T");
    ASSERT_NE(times_out, nullptr);
    ASSERT_EQ(error_of(world, times_out->command), "");
    EXPECT_EQ(world.world().member(no).running().raft.role(), raft::RoleName::PreCandidate);
  }
}

TEST(Choices, TheElectionTimeoutActionIsOfferedToNonLeadersAndStartsACampaign) {
  Interpreter world = after({"settle"});
  for (std::uint32_t no = 1; no <= 3; ++no) {
    const std::vector<Choice> rows =
        choices_for(world.world(), {.kind = Ref::Kind::Member, .member = no}).rows;
    const Choice* times_out = find_choice(rows, "T");
    const bool leads = world.world().member(no).running().raft.is_leader();
    EXPECT_EQ(times_out == nullptr, leads);
    if (times_out == nullptr) continue;
    Interpreter copy = world;
    ASSERT_EQ(error_of(copy, times_out->command), "");
    const raft::RoleName role = copy.world().member(no).running().raft.role();
    EXPECT_TRUE(role == raft::RoleName::PreCandidate || role == raft::RoleName::Candidate);
  }
}

TEST(Choices, AGoroutinesMenuOffersTheOtherCasesOfItsSelectStatement) {
  Interpreter world = after({"settle"});
  const Ref read{.kind = Ref::Kind::Lane, .member = 2, .text = "read"};

  const std::vector<Choice> rows = choices_for(world.world(), read).rows;

  ASSERT_EQ(rows.size(), 2U);
  ASSERT_EQ(error_of(world, rows[0].command), "");
  EXPECT_EQ(world.world().member(2).select_choices().read(), server::ReadCase::Answer);
  EXPECT_EQ(choices_for(world.world(), read).rows[0].command, "select n2 read leader-changed");
  EXPECT_TRUE(choices_for(world.world(), {.kind = Ref::Kind::Lane, .member = 2, .text = "apply"})
                  .rows.empty());
}

TEST(Choices, AnItemThatIsGoneHasNoActions) {
  const Interpreter world = after({"settle"});
  EXPECT_TRUE(choices_for(world.world(), {.kind = Ref::Kind::Message, .text = "n1->n2 append#99"})
                  .rows.empty());
  EXPECT_TRUE(
      choices_for(world.world(), {.kind = Ref::Kind::Message, .text = "rubbish"}).rows.empty());
  EXPECT_TRUE(choices_for(world.world(), {.kind = Ref::Kind::Member, .member = 9}).rows.empty());
  EXPECT_TRUE(choices_for(world.world(), {.kind = Ref::Kind::Client, .number = 9}).rows.empty());
  EXPECT_TRUE(choices_for(world.world(), {}).rows.empty());
}

TEST(Choices, AMenuHasEightRowsAndTheRestBehindMore) {
  std::vector<Choice> rows(11);
  for (std::size_t i = 0; i < rows.size(); ++i) rows[i].label = std::to_string(i);
  const std::vector<Choice> menu = menu_rows(rows);
  ASSERT_EQ(menu.size(), kMenuRows);
  EXPECT_EQ(menu.back().more.size(), 4U);
  EXPECT_EQ(menu.back().more.front().label, "7");
  EXPECT_EQ(menu_rows(std::vector<Choice>(8)).size(), 8U);
}

TEST(Choices, BracesInAUsersKeyOrValueDoNotLeakIntoMenuCommands) {
  const Interpreter world = after({"settle", "put {n} {m} &", "step 8"});
  for (const Ref& ref : messages_in(world.world())) {
    const Choices choices = choices_for(world.world(), ref);
    for (const Choice& row : choices.rows) EXPECT_EQ(row.command.find('{'), std::string::npos);
  }
}

TEST(MessageLabel, IsNeverEmptyAndNeverExceedsTheLengthLimit) {
  Interpreter world =
      after({"settle", "put a-very-long-key-indeed/with/parts a-very-long-value &"});
  std::set<std::string> labels;
  for (int i = 0; i < 400; ++i) {
    ASSERT_EQ(error_of(world, "step"), "");
    for (const auto& [channel, state] : world.world().network().channels()) {
      for (const sim::InFlight& message : state.queue) {
        const MessageLabel carried = carried_by(world.world(), message.payload);
        EXPECT_LE(carried.text.size(), kCarriedCharacters) << carried.text;
        EXPECT_FALSE(carried.text.empty());
        labels.insert(carried.text);
      }
    }
  }
  EXPECT_TRUE(labels.contains("matchIndex 5"));
}

}  // namespace
}  // namespace orrery::scene
