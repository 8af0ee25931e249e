// Tests at random steps that what the Storage view shows as durable survives a crash, and what it shows as volatile
// does not.
#include <map>
#include <tuple>

#include <gtest/gtest.h>

#include "base/seeded_random.h"
#include "gui/scene/member_detail/after_crash.h"
#include "tests/gui/scene/shown_run.h"
#include "tests/sim/cluster.h"

namespace orrery::scene {
namespace {

using sim::World;
using namespace sim::testing;
using sim::testing::put;

constexpr std::uint32_t kWalkMembers = 3;

Scene storage_scene(const World& world, std::uint32_t member) {
  return {.now = world, .before = world, .member = member, .viewport_size = {1280, 900}};
}

sim::Submit remove(std::string_view key, std::uint32_t client) {
  rpc::DeleteRangeRequest request;
  request.key = Blob(key);
  return {client,
          client::BeginCall{
              .line = "del " + std::string(key), .via = 0, .request = request, .login = {}}};
}

// Clients write, members crash and start again, lanes and messages take turns of their own.
class StorageWalk {
 public:
  explicit StorageWalk(std::uint64_t seed) : seed_(seed), world_(config_of(seed)) {}

  const World& world() const { return world_; }

  void step() {
    const std::uint64_t roll = pick(1000);
    if (roll < 60) return write();
    if (roll < 64) return crash_or_start();
    const auto next = world_.next();
    if (roll < 800 && next) return perform(*next);
    const auto enabled = world_.enabled();
    if (!enabled.empty()) perform(enabled[pick(std::min<std::size_t>(enabled.size(), 8))].action);
  }

 private:
  static sim::WorldConfig config_of(std::uint64_t seed) {
    sim::WorldConfig config;
    config.seed = seed;
    config.members = kWalkMembers;
    config.settings.snapshots.count = seed % 2 == 0 ? 40 : 0;
    config.settings.snapshots.catch_up_entries = 10;
    return config;
  }

  std::uint64_t pick(std::uint64_t bound) {
    return below(draw(seed_, Purpose::TestData, 1, ++draws_), bound);
  }

  void perform(const sim::Action& action) { std::ignore = world_.perform(action); }

  void write() {
    const std::string key(1, static_cast<char>('a' + pick(3)));
    const auto client = static_cast<std::uint32_t>(pick(3) + 1);
    if (pick(5) == 0) return perform(remove(key, client));
    perform(put(key, std::to_string(pick(4)), client));
  }

  void crash_or_start() {
    const auto no = static_cast<std::uint32_t>(pick(kWalkMembers) + 1);
    if (world_.member(no).up()) return perform(sim::Crash{.member = no, .survivors = {}});
    perform(sim::Restart{.member = no});
  }

  std::uint64_t seed_;
  std::uint64_t draws_ = 0;
  World world_;
};

// The member as it is after a crash now and a start.
World crashed_and_started(World world, std::uint32_t no) {
  EXPECT_TRUE(world.perform(sim::Crash{.member = no, .survivors = {}}));
  EXPECT_TRUE(world.perform(sim::Restart{.member = no}));
  EXPECT_TRUE(world.member(no).up()) << world.member(no).panic_text();
  return world;
}

struct SurvivalCounts {
  int safe = 0;
  int gone = 0;
};

// Does the member still have what this item stands for?
bool is_left(const Item& item, const server::VolatileState& memory) {
  if (item.ref.kind == Ref::Kind::Revision) {
    return static_cast<std::int64_t>(item.ref.number) <= memory.store.current_revision();
  }
  const Term term(std::stoull(item.name.substr(item.name.find("term ") + 5)));
  return memory.raft.log().has({term, Index(item.ref.number)});
}

void check_picture(const World& world, std::uint32_t no, SurvivalCounts& counted) {
  const Picture picture = draw_storage(storage_scene(world, no));
  const World after = crashed_and_started(world, no);
  const server::VolatileState& memory = after.member(no).running();
  for (const Item& item : picture.items) {
    const bool is_safe = script::has(item.name, "which survives a crash");
    const bool is_gone = script::has(item.name, "'s memory only");
    if (!is_safe && !is_gone) continue;
    EXPECT_EQ(is_left(item, memory), is_safe) << item.name << ", at step " << world.steps();
    ++(is_safe ? counted.safe : counted.gone);
  }
}

TEST(StorageView, WhatIsOnDiskSurvivesACrashAndWhatIsInMemoryOnlyDoesNot) {
  SurvivalCounts counted;
  for (std::uint64_t seed = 1; seed <= 4; ++seed) {
    StorageWalk walk(seed);
    for (int i = 1; i <= 4'000 && !::testing::Test::HasFailure(); ++i) {
      walk.step();
      const auto no = static_cast<std::uint32_t>(i) % kWalkMembers + 1;
      if (i % 10 == 0 && walk.world().member(no).up()) check_picture(walk.world(), no, counted);
    }
  }
  EXPECT_GT(counted.safe, 3'000);
  EXPECT_GT(counted.gone, 1'000);
}

// -- which entry made which revision

TEST(MemberContents, EachRevisionIsAttributedToTheLogEntryThatCreatedIt) {
  int labeled = 0;
  int revisions = 0;
  for (std::uint64_t seed = 11; seed <= 13; ++seed) {
    StorageWalk walk(seed);
    std::map<std::int64_t, std::uint64_t> makers;  // of all members: they apply the same log
    for (int i = 1; i <= 3'000; ++i) {
      const World before = walk.world();
      walk.step();
      const World& world = walk.world();
      for (std::uint32_t no = 1; no <= kWalkMembers; ++no) {
        if (!world.member(no).up() || !before.member(no).up()) continue;
        const server::VolatileState& is = world.member(no).running();
        const std::int64_t revision = is.store.current_revision();
        if (revision == before.member(no).running().store.current_revision() + 1) {
          makers.emplace(revision, is.applying.value());
        }
        if (i % 20 != 0) continue;
        const MemberContents held = read_holdings(world, no, 32);
        for (const auto& changes : {held.saved, held.unsaved}) {
          for (const HeldChange& change : changes) {
            if (!makers.contains(change.revision)) continue;
            ++revisions;
            if (change.entry == 0) continue;
            ++labeled;
            EXPECT_EQ(change.entry, makers[change.revision]) << "revision " << change.revision;
          }
        }
      }
    }
  }
  EXPECT_GT(labeled, revisions / 3) << "of " << revisions;
}

// -- what is said

// n1 leads, has applied hello = world1 and 2 others, and has an entry that isn't written.
World in_the_middle_of_a_put() {
  World world = elected();
  const std::uint32_t leader = leader_of(world);
  const auto all_done = [](const World& w) { return answered(w) && caught_up(w); };
  EXPECT_TRUE(world.perform(put("hello", "world1")));
  EXPECT_TRUE(run_until(world, all_done));
  EXPECT_TRUE(run_until(
      world, [&](const World& w) { return w.member(leader).running().backend.pending() == 0; }));
  EXPECT_TRUE(world.perform(put("color", "blue")));
  EXPECT_TRUE(run_until(world, all_done));
  EXPECT_TRUE(world.perform(put("hello", "world2", 2, leader)));
  EXPECT_TRUE(run_until(world, [&](const World& w) {
    const raft::Log& log = w.member(leader).running().raft.log();
    return log.last_index() > log.committed();
  }));
  return world;
}

TEST(StorageView, ShowsWhichWritesAreInMemoryAndWhichAreOnDiskDuringAPut) {
  const World world = in_the_middle_of_a_put();
  const std::uint32_t leader = leader_of(world);
  const auto last = world.member(leader).running().raft.log().last_index().value();
  const Picture picture = draw_storage(storage_scene(world, leader));
  EXPECT_TRUE(names(picture, text("c2: put hello world2, waits for entry {}", last)));
  EXPECT_TRUE(shows(picture, text("{} is to be written", last)));
  EXPECT_TRUE(shows(picture, "1 revision not in the backend"));
  EXPECT_TRUE(names(picture, text("color = blue, in n{}'s memory only", leader)));
  EXPECT_TRUE(names(picture,
                    text("hello = world1, in n{}'s backend file, which survives a crash", leader)));
  EXPECT_TRUE(shows(picture, text("entry {}", last - 1)));
}

TEST(StorageView, TheCrashPreviewShowsWhatWouldBeLostAndWhatARestartWouldReplay) {
  const World world = in_the_middle_of_a_put();
  const std::uint32_t leader = leader_of(world);
  const auto last = world.member(leader).running().raft.log().last_index().value();
  Scene scene = storage_scene(world, leader);
  apply_view_action(scene.view, item_named(draw_storage(scene), "crashed now")->view_action);
  const Picture picture = draw_storage(scene);
  EXPECT_TRUE(shows(picture, "Memory: all of it would be gone"));
  EXPECT_TRUE(
      shows(picture, text("n{} would lose entry {}. No other member has it yet.", leader, last)));
  EXPECT_TRUE(names(picture, text("Then it replays entry {} from its log", last - 1)));
  EXPECT_FALSE(shows(picture, "to be written")) << "nothing moves in what is gone";
}

TEST(StorageView, HighlightsAnEntryWhenItReachesTheWal) {
  ShownRun run;
  run.run("put a 1 &\nuntil n1.last == 5 within 1s");
  EXPECT_TRUE(names(run.draw("storage"), "entry 5 in n1's memory only, term 2; touched"));
  run.run("until n1.durable == 5 within 1s");
  EXPECT_TRUE(names(run.draw("storage"),
                    "entry 5 in n1's log file, which survives a crash, term 2; touched"));
  EXPECT_FALSE(names(run.draw("storage"),
                     "entry 4 in n1's log file, which survives a crash, term 2; touched"));
}

TEST(StorageView, ACrashedMemberShowsOnlyWhatIsOnItsDisk) {
  World world = in_the_middle_of_a_put();
  const std::uint32_t leader = leader_of(world);
  ASSERT_TRUE(world.perform(sim::Crash{.member = leader, .survivors = {}}));
  const Picture picture = draw_storage(storage_scene(world, leader));
  EXPECT_TRUE(shows(picture, text("n{} is down: its memory is gone", leader)));
  EXPECT_TRUE(names(picture, text("hello = world1, in n{}'s backend file", leader)));
  EXPECT_FALSE(names(picture, "memory only"));
}

}  // namespace
}  // namespace orrery::scene
