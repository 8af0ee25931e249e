// Has regression tests for steps at which two pictures, or a picture and a sentence, contradicted each other.
#include <algorithm>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "gui/scene/actions/context_actions.h"
#include "gui/scene/cluster/cluster_model.h"
#include "gui/scene/views/views.h"
#include "narration/narration.h"
#include "tests/debugger/script/console/console_fixture.h"
#include "tests/gui/scene/glance.h"

namespace orrery::scene {
namespace {

using script::TestConsole;

std::uint32_t leader_of(const sim::World& world) {
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    if (world.member(no).up() && world.member(no).running().raft.is_leader()) return no;
  }
  return 0;
}

bool shows_text(const Picture& picture, std::string_view text) {
  return std::ranges::any_of(
      picture.items, [&](const Item& item) { return item.name.find(text) != std::string::npos; });
}

std::vector<Ref> messages_to(const sim::World& world, const server::Address& to) {
  std::vector<Ref> out;
  for (const auto& [channel, state] : world.network().channels()) {
    if (channel.to != to) continue;
    for (const sim::InFlight& message : state.queue) {
      const sim::MessageId id{channel.from, channel.to, channel.channel, message.number};
      out.push_back({.kind = Ref::Kind::Message, .member = to.no, .text = sim::to_text(id)});
    }
  }
  return out;
}

// What the choices for all messages to this member say would come of them.
std::string outlooks(const sim::World& world, std::uint32_t to) {
  std::string out;
  for (const Ref& ref : messages_to(world, server::member_address(to))) {
    for (const Choice& row : choices_for(world, ref).rows) out += row.then + "\n";
  }
  return out;
}

// The leader's put waits before a follower that has four entries.
struct Waiting {
  TestConsole console = script::elected();
  std::uint32_t leader = leader_of(console.interpreter.world());
  std::uint32_t follower = leader % 3 + 1;

  Waiting() {
    console.run(text("hold n{}->n{}", leader, follower));
    console.run(text("put hello world1 --endpoints=n{} &", leader));
    console.run("until leader.last > 4 within 1s\nstep 3");
  }
  const sim::World& world() const { return console.interpreter.world(); }
};

TEST(ViewsMatchState, AVoteStillInFlightIsNotCounted) {
  TestConsole console;
  console.run("cluster 3");
  console.run("until leader != none within 5s");
  const sim::World& world = console.interpreter.world();

  const std::vector<ShownMember> members = shown_members(world);

  const ShownMember& leader = members[leader_of(world) - 1];
  EXPECT_EQ(leader.votes.size(), 3U);
  EXPECT_EQ(leader.yes(), 2U) << "the third one is still to come";
}

TEST(ViewsMatchState, AnInFlightAppendEntriesIsDescribedAsAppendingAnEntryTheFollowerLacks) {
  const Waiting waiting;
  const auto last = waiting.world().member(waiting.follower).running().raft.log().last_index();

  const std::string outlook_text = outlooks(waiting.world(), waiting.follower);

  const std::string next = text("entry {}", last.value() + 1);
  EXPECT_NE(outlook_text.find(text("n{} accepts AppendEntries and appends {} in memory.",
                                   waiting.follower, next)),
            std::string::npos)
      << outlook_text;
  EXPECT_EQ(outlook_text.find("already has " + next), std::string::npos) << outlook_text;
}

TEST(ViewsMatchState, ACrashedSenderIsDescribedAsUnableToRetransmit) {
  Waiting waiting;
  const std::string sender = text("n{}", waiting.leader);
  EXPECT_NE(outlooks(waiting.world(), waiting.follower).find(sender + " will retransmit it."),
            std::string::npos);
  waiting.console.run("crash " + sender);

  const std::string outlook_text = outlooks(waiting.world(), waiting.follower);

  EXPECT_EQ(outlook_text.find(" will retransmit"), std::string::npos) << outlook_text;
  EXPECT_NE(outlook_text.find(sender + " is down and can't resend the message."), std::string::npos)
      << outlook_text;
}

Picture groups(const TestConsole& console, std::uint32_t member) {
  Scene scene = whole_scene(console.interpreter.world());
  scene.member = member;
  return draw_watchers(scene);
}

TEST(ViewsMatchState, ACanceledWatchIsNeverShownWithAFullChannel) {
  TestConsole console = script::elected();
  console.run("watch hello --via n1 --name w1 &\nsettle\nput hello world1\ncancel w1");
  for (int i = 0; i < 60; ++i) {
    EXPECT_FALSE(shows_text(groups(console, 1), "channel 128/128"))
        << groups(console, 1).text_twin();
    console.run("step");
  }
  EXPECT_FALSE(shows_text(groups(console, 1), "watches \"hello\"")) << "nobody keeps it";
}

TEST(ViewsMatchState, AWatcherOnAPartitionedMemberIsShownAsStarvedOnceItMissesAWrite) {
  TestConsole console = script::elected();
  console.run("move-leader n1\nsettle election\nwatch hello --via n3 --name w1 &\nsettle");
  console.run("partition n3\nput hello world --via n1\nrun 200ms");
  EXPECT_TRUE(shows_text(groups(console, 3), "starved: n3 is at revision 1 of 2"))
      << groups(console, 3).text_twin();
  console.run("heal\nrun 1s");
  EXPECT_TRUE(shows_text(groups(console, 3), "received rev 2; awaits new events"));
}

// Whatever comes next is what it waits for: no revision is named in one place and another one beside it.
TEST(ViewsMatchState, ANewWatchIsShownAsAwaitingNewEventsInBothClusterAndWatcherViews) {
  TestConsole console = script::elected();
  console.run("put a 1\nput a 2\nput a 3\nwatch hello --via n1 --name w1 &\nsettle");
  const Picture stage = draw_cluster(whole_scene(console.interpreter.world()));
  EXPECT_TRUE(shows_text(stage, "awaits new events")) << stage.text_twin();
  EXPECT_TRUE(shows_text(groups(console, 1), "awaits new events"))
      << groups(console, 1).text_twin();
  EXPECT_FALSE(shows_text(groups(console, 1), "next ")) << groups(console, 1).text_twin();
}

TEST(ViewsMatchState, APausedClientsUnreadEventCountIsShownInBothClusterAndWatcherViews) {
  TestConsole console = script::elected();
  console.run("watch hello --via n1 --name w1 &\nsettle\npause w1");
  for (int i = 0; i < 12; ++i) console.run(text("put hello {}", i));
  console.run("settle");
  EXPECT_TRUE(shows_text(groups(console, 1), "12 unread events")) << groups(console, 1).text_twin();
  EXPECT_TRUE(
      shows_text(draw_cluster(whole_scene(console.interpreter.world())), "12 unread events"));
}

// The headline, the stage and the logs, from a put to its end.
TEST(ViewsMatchState, TheHeadlineAndTheLogViewAgreeOnWhenAnEntryIsOnDisk) {
  TestConsole console = script::elected();
  console.run("put hello world1 &");
  std::size_t narrated_count = 0;
  for (int i = 0; i < 120; ++i) {
    const sim::World before = console.interpreter.world();
    console.run("step");
    const sim::World& after = console.interpreter.world();
    const auto& action =
        console.interpreter.timeline().action_before(console.interpreter.timeline().position());
    Statements statements;
    collect_members(after, statements);
    collect_narration(narration::narrate(before, action, after), statements);
    EXPECT_EQ(statements.contradictions(), std::vector<std::string>{});
    narrated_count += statements.agreed().contains("story") ? statements.agreed().at("story") : 0;
  }
  EXPECT_GT(narrated_count, 6U) << "three members have it in memory, and on disk";
}

TEST(ViewsMatchState, AMemberWithEntriesIsNeverShownSendingMatchIndexZero) {
  TestConsole console = script::elected();
  console.run("put a 1\nput a 2");
  const std::uint32_t old = leader_of(console.interpreter.world());
  console.run(text("partition n{}\nput a 3 --endpoints=n{} &\nuntil leader != n{} within 9s", old,
                   old % 3 + 1, old));
  console.run("heal");
  for (int i = 0; i < 600; ++i) {
    console.run("step");
    const Picture stage = draw_cluster(whole_scene(console.interpreter.world()));
    EXPECT_FALSE(shows_text(stage, "matchIndex 0")) << stage.text_twin();
  }
}

TEST(ViewsMatchState, TheNarrationReportsARequestLostOnACutLink) {
  TestConsole console = script::elected();
  console.run("cut c1<->n1");
  const sim::World before = console.interpreter.world();
  console.run("put hello world1 --via n1 &");
  const auto& run = console.interpreter.timeline();
  const narration::StepNarration step_narration =
      narration::narrate(before, run.action_before(run.position()), console.interpreter.world());
  EXPECT_EQ(step_narration.sentence.text,
            "c1 sends n1 a request: put hello world1. The link is cut, so the request is lost.");
}

// One way, the other, both: the cluster view and the console say the same.
TEST(ViewsMatchState, AllViewsAgreeOnWhichDirectionsOfALinkAreCut) {
  TestConsole console = script::elected();
  for (const char* line : {"cut n1->n2", "cut n2->n1", "heal n1->n2", "heal"}) {
    console.run(line);
    Statements statements;
    collect_members(console.interpreter.world(), statements);
    EXPECT_EQ(statements.contradictions(), std::vector<std::string>{}) << line;
    const sim::Network& network = console.interpreter.world().network();
    const auto n1 = server::member_address(1);
    const auto n2 = server::member_address(2);
    EXPECT_EQ(statements.value("n1->n2 open") == "no", network.is_cut(n1, n2)) << line;
    EXPECT_EQ(statements.value("n2->n1 open") == "no", network.is_cut(n2, n1)) << line;
  }
}

TEST(ViewsMatchState, AWatchWithAnEventInFlightIsNotShownAsAwaitingNewEvents) {
  TestConsole console = script::elected();
  console.run("watch hello --via n1 --name w1 --client c5 &\nsettle\nput hello world1 &");
  bool was_under_way = false;
  for (int i = 0; i < 80; ++i) {
    console.run("step");
    const sim::World& world = console.interpreter.world();
    const Picture stage = draw_cluster(whole_scene(world));
    const bool is_sent = shows_text(stage, "hello = world1, revision 2") &&
                         !messages_to(world, server::client_address(5)).empty();
    EXPECT_FALSE(is_sent && shows_text(stage, "awaits new events")) << stage.text_twin();
    was_under_way = was_under_way || shows_text(stage, "1 on its way");
  }
  EXPECT_TRUE(was_under_way);
  EXPECT_TRUE(shows_text(draw_cluster(whole_scene(console.interpreter.world())),
                         "received rev 2; awaits new events"));
}

TEST(ViewsMatchState, ACanceledWatchIsShownAsEndedOnItsClientsCard) {
  TestConsole console = script::elected();
  console.run("watch hello --via n1 --name w1 --client c5 &\nsettle");
  const sim::World before = console.interpreter.world();
  console.run("cancel w1");
  const Picture stage = draw_cluster(
      {.now = console.interpreter.world(), .before = before, .viewport_size = {900, 600}});
  EXPECT_TRUE(shows_text(stage, "c5, client of n1, watched hello, has ended")) << stage.text_twin();
}

// Who joins hears first of its cluster, and then whether it has a vote there.
TEST(ViewsMatchState, AnElectionIsOfferedOnlyToMembersThatCanCampaign) {
  const auto campaign = script::parse_command_text("menu", "campaign n4");
  ASSERT_TRUE(campaign);
  for (const char* as : {"", " --learner"}) {
    TestConsole console = script::elected();
    console.run(text("member add n4{} --peer-urls=http://127.0.0.1:42380\njoin n4", as));
    for (int i = 0; i < 150; ++i) {
      console.run("step");
      const Choices found =
          choices_for(console.interpreter.world(), {.kind = Ref::Kind::Member, .member = 4});
      const bool is_offered = std::ranges::any_of(
          found.rows, [](const Choice& one) { return one.command == "campaign n4"; });
      script::Interpreter hand(console.interpreter.timeline());
      EXPECT_EQ(is_offered, !hand.execute(*campaign).error) << "step " << i << as;
    }
  }
}

}  // namespace
}  // namespace orrery::scene
