// Runs the example in the opening comment of each main path, and requires the comment to have the resulting table.
#include <algorithm>
#include <fstream>
#include <sstream>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "base/text.h"
#include "source_dir.h"
#include "tests/cluster/server/services.h"

namespace orrery::server {
namespace {

using namespace testing;
using ExampleTable = std::vector<std::vector<std::string>>;

void expect_table_in(const std::string& file, const ExampleTable& rows) {
  std::vector<std::size_t> widths(rows.front().size());
  for (const auto& row : rows) {
    for (std::size_t i = 0; i < row.size(); ++i) widths[i] = std::max(widths[i], row[i].size());
  }
  std::string table;
  for (const auto& row : rows) {
    std::string line = "//   ";
    for (std::size_t i = 0; i < row.size(); ++i)
      line += row[i] + std::string(widths[i] + 2 - row[i].size(), ' ');
    table += line.substr(0, line.find_last_not_of(' ') + 1) + "\n";
  }
  std::stringstream source;
  source << std::ifstream(ORRERY_SOURCE_DIR "/core/cluster/" + file).rdbuf();
  EXPECT_NE(source.str().find("//\n" + table + "//\n"), std::string::npos)
      << file << " should have this table:\n"
      << table;
}

std::string cell(Index index) {
  return std::to_string(index.value());
}

std::string cell(std::int64_t number) {
  return std::to_string(number);
}

void run_until_backend_is_saved(World& world) {
  ASSERT_TRUE(run_until(world, [](const World& w) { return memory(w, 1).backend.pending() == 0; }));
}

TEST(WorkedExamples, AnEntryIsSavedAndCommitted) {
  World world = elected();
  const std::uint32_t leader = leader_of(world);
  const std::uint32_t follower = leader % 3 + 1;
  for (const std::uint32_t no : {1U, 2U, 3U}) hold(world, lane(no, LaneKind::Raft));
  ASSERT_TRUE(world.perform(put("a", "1", 1, leader)));
  ASSERT_TRUE(
      run_until(world, [&](const World& w) { return memory(w, leader).waiters.size() == 1; }));
  const Index entry = memory(world, leader).raft.log().last_index();

  ExampleTable table{
      {"", "leader's log", "disk", "follower's log", "disk", "copies counted", "commit index"}};
  const auto copies = [&](const World& w) {
    std::int64_t count = 0;
    for (const auto& [id, progress] : *memory(w, leader).raft.progress())
      count += progress.match == entry ? 1 : 0;
    return count;
  };
  const auto add = [&](const char* after) {
    const raft::Log& log = memory(world, leader).raft.log();
    table.push_back({after, cell(log.last_index()), cell(durable_last(world, leader)),
                     cell(memory(world, follower).raft.log().last_index()),
                     cell(durable_last(world, follower)), cell(copies(world)),
                     cell(log.committed())});
  };
  const auto run_up_to = [&](std::uint32_t no, RaftPhase next) {
    ASSERT_TRUE(world.perform(lane(no, LaneKind::Raft)));
    ASSERT_TRUE(step_until(world, lane(no, LaneKind::Raft),
                           [&](const VolatileState& now) { return now.raft_lane.phase == next; }));
  };
  add("the put is proposed");
  run_up_to(leader, RaftPhase::WalWrite);
  ASSERT_TRUE(run_until(
      world, [&](const World& w) { return memory(w, follower).raft.log().last_index() == entry; }));
  add("the leader's message arrives");
  run_up_to(leader, RaftPhase::Append);
  add("the leader syncs");
  run_up_to(leader, RaftPhase::TakeReady);
  add("the leader advances");
  run_up_to(follower, RaftPhase::Append);
  add("the follower syncs");
  run_up_to(follower, RaftPhase::TakeReady);
  ASSERT_TRUE(run_until(world, [&](const World& w) { return copies(w) == 2; }));
  add("its reply arrives");

  expect_table_in("server/writes/raft_lane.h", table);
}

TEST(WorkedExamples, APut) {
  World world = alone();
  ASSERT_TRUE(world.perform(sim::testing::watch("a", 0, "w1", 2)));
  ASSERT_TRUE(
      run_until(world, [](const World& w) { return !memory(w, 1).watches.synced().empty(); }));
  run_until_backend_is_saved(world);
  const sim::RunLane apply = lane(1, LaneKind::Apply);
  hold(world, apply);
  ASSERT_TRUE(world.perform(put("a", "1")));
  ASSERT_TRUE(run_until(world, [](const World& w) { return !memory(w, 1).apply.jobs.empty(); }));

  ExampleTable table{{"", "consistent index", "revision", "a is readable", "locks held", "applied",
                      "index on disk"}};
  const auto add = [&](std::string_view after) {
    const VolatileState& now = memory(world, 1);
    std::string locks = now.batch_tx.free() ? "none" : "batch tx";
    if (!now.watch_mutex.free()) locks += ", watch";
    table.push_back({std::string(after), cell(now.consistent), cell(now.store.current_revision()),
                     has_key(world, 1, "a") ? "yes" : "no", locks, cell(now.applied),
                     cell(now.consistent_on_disk)});
  };
  while (!memory(world, 1).apply.jobs.empty()) {
    const ApplyLane::Phase phase = memory(world, 1).apply.phase;
    ASSERT_TRUE(world.perform(apply));
    add(to_text(phase));
  }
  run_until_backend_is_saved(world);
  add("100 ms later");

  expect_table_in("server/writes/apply_lane.h", table);
}

TEST(WorkedExamples, ALinearizableRead) {
  World world = elected();
  const std::uint32_t leader = leader_of(world);
  const std::uint32_t follower = leader % 3 + 1;
  hold(world, lane(follower, LaneKind::Apply));
  ASSERT_TRUE(world.perform(put("a", "1", 1, leader)));
  ASSERT_TRUE(run_until(world, [](const World& w) { return answered(w); }));
  ASSERT_TRUE(world.perform(get("a", 1, follower)));

  ExampleTable table{{"", "next phase", "read index", "applied", "a is in its store"}};
  const auto add = [&](const char* after, ReadLane::Phase phase) {
    ASSERT_TRUE(
        run_until(world, [&](const World& w) { return memory(w, follower).read.phase == phase; }));
    const VolatileState& now = memory(world, follower);
    table.push_back({after, std::string(to_text(phase)),
                     now.read.index == Index(0) ? "unknown" : cell(now.read.index),
                     cell(now.applied), has_key(world, follower, "a") ? "yes" : "no"});
  };
  add("the follower asks the leader", ReadLane::Phase::WaitIndex);
  add("the leader answers", ReadLane::Phase::WaitApplied);
  unhold(world, lane(follower, LaneKind::Apply));
  add("the apply lane catches up", ReadLane::Phase::Release);

  expect_table_in("server/reads/read_lane.h", table);
}

TEST(WorkedExamples, AWatch) {
  const watch::WatcherKey key{watch::StreamId(1), 0};
  watch::WatchStore store({.event_slots = 1});
  std::vector<mvccpb::Event> history;
  std::int64_t revision = 1;
  std::int64_t compacted = -1;
  const auto write = [&] {
    history.push_back({.type = {}, .kv = {}, .prev_kv = {}});
    history.back().kv.key = Blob("a");
    history.back().kv.mod_revision = ++revision;
    watch::NotifyPlan plan = store.begin_notify(revision, {history.back()});
    while (!plan.done()) store.notify_one(plan);
  };
  const auto catch_up = [&] {
    watch::SyncRound round = store.choose_unsynced(revision, compacted);
    const auto first =
        round.wants_scan() ? history.begin() + (round.min_revision - 2) : history.end();
    store.give_events(round, {first, history.end()});
    while (!round.done()) store.send_one(round);
  };
  const auto read_and_retry = [&] {
    store.receive(key.stream);
    watch::VictimRound round = store.take_victims();
    store.retry_one(round);
    store.settle(round, revision);
  };
  ExampleTable table{{"", "place", "min_revision", "the batch in the channel"}};
  const auto add = [&](const char* after) {
    std::vector<std::string> queued;
    for (const watch::WatchBatch& batch : store.streams().find(key.stream)->events.queue()) {
      for (const mvccpb::Event& event : *batch.events)
        queued.push_back(cell(event.kv.mod_revision));
      if (batch.compact_revision != 0) queued.emplace_back("the error");
    }
    table.push_back({after, std::string(to_text(store.find(key)->place)),
                     cell(store.find(key)->min_revision),
                     queued.empty() ? "none" : joined(queued, ", ")});
  };
  rpc::WatchCreateRequest request;
  request.key = Blob("a");
  request.start_revision = 2;
  store.open_stream(key.stream);
  write(), write();

  ASSERT_TRUE(store.watch(key.stream, request, revision));
  add("the watch is created");
  catch_up(), add("a catch-up round");
  write(), add("put 4 does not fit, and is kept for a retry");
  write(), add("put 5 skips the victim");
  read_and_retry(), add("the client reads, and the victim is retried");
  store.receive(key.stream);
  catch_up(), add("the client reads, and a round catches up");
  store.receive(key.stream);
  write(), add("the client reads, and put 6 notifies it");
  write(), write(), write(), add("put 7 is kept, and puts 8 and 9 skip it");
  read_and_retry(), add("the client reads, and the victim is retried");
  compacted = 9;
  add("the history before 9 is compacted");
  store.receive(key.stream);
  catch_up(), add("the client reads, and a round finds 8 gone");

  expect_table_in("watch/watcher.h", table);
}

TEST(WorkedExamples, ALease) {
  const LeaseId id(1);
  backend::Backend backend;
  std::vector<lease::Lessor> lessors(2);
  ExampleTable table{{"time", "", "expiry at n1", "expiry at n2"}};
  const auto add = [&](std::int64_t time, const char* what) {
    table.push_back({cell(time), what});
    for (const lease::Lessor& lessor : lessors) {
      const lease::Lease* lease = lessor.find(id);
      std::string expiry = lease == nullptr ? "no lease" : "none";
      if (lease != nullptr && lease->expiry) expiry = cell(lease->expiry->value() / lease::kSecond);
      table.back().push_back(expiry);
    }
  };
  lessors[0].promote(seconds(0), seconds(1));

  for (lease::Lessor& lessor : lessors) lessor.grant(backend, id, 10, seconds(0));
  add(0, "n1 leads, and both apply the grant");
  ASSERT_TRUE(lessors[0].finish_renew(id, seconds(4)));
  add(4, "the client renews it at n1");
  lessors[0].demote();
  lessors[1].promote(seconds(9), seconds(1));
  add(9, "n2 becomes the leader");
  std::int64_t time = 9;
  while (lessors[1].take_expired(seconds(time)).empty()) ++time;
  add(time, "n2 finds it expired, and proposes its revocation");
  for (lease::Lessor& lessor : lessors) lessor.erase(backend, id);
  add(time, "both apply that entry, which deletes its keys");

  expect_table_in("lease/lessor.h", table);
}

TEST(WorkedExamples, APermissionCheck) {
  backend::Backend backend;
  auth::AuthStore store;
  const auto permit = [&](const std::string& role, rpc::PermissionType type, BytesView from,
                          BytesView to) {
    rpc::Permission range;
    range.type = type;
    range.key = Blob(from);
    range.range_end = Blob(to);
    ASSERT_TRUE(store.add_role(backend, role) && store.grant_permission(backend, {role, range}) &&
                store.grant_role(backend, "alice", role));
  };
  for (const char* name : {"root", "alice"}) {
    rpc::AuthUserAddRequest user;
    user.name = name;
    ASSERT_TRUE(store.add_user(backend, user, "hash"));
  }
  permit("first", rpc::PermissionType::ReadWrite, "a", "m");
  permit("second", rpc::PermissionType::Read, "m", "z");
  ASSERT_TRUE(store.grant_role(backend, "root", "root") && store.enable(backend));
  const auth::AuthInfo alice{.username = "alice", .revision = store.revision()};

  ExampleTable table{{"", "her request's auth revision", "the store's", "result"}};
  const auto add = [&](const char* what, const Result<void>& verdict) {
    table.push_back({what, std::to_string(alice.revision), std::to_string(store.revision()),
                     verdict
                         ? "allowed"
                         : verdict.error().detail.substr(verdict.error().detail.find(' ') + 1)});
  };
  add("read [c, p)", store.may_read(alice, "c", "p"));
  add("write c", store.may_write(alice, "c", ""));
  add("write [c, p)", store.may_write(alice, "c", "p"));
  ASSERT_TRUE(store.add_role(backend, "third"));
  add("write c, after a change", store.may_write(alice, "c", ""));

  expect_table_in("auth/auth_store.h", table);
}

TEST(WorkedExamples, ARestart) {
  World world = alone();
  for (const char* key : {"a", "b", "c"}) {
    run_until_backend_is_saved(world);
    ASSERT_TRUE(world.perform(put(key, "1")));
    ASSERT_TRUE(run_until(world, [](const World& w) { return answered(w); }));
  }
  ExampleTable table{{"", "last entry", "applied", "consistent index", "revision"}};
  const auto add = [&](const char* when) {
    const VolatileState& now = memory(world, 1);
    table.push_back({when, cell(now.raft.log().last_index()), cell(now.applied),
                     cell(now.consistent), cell(now.store.current_revision())});
  };
  const auto apply_up_to = [&](Index index) {
    ASSERT_TRUE(run_until(world, [&](const World& w) { return memory(w, 1).applied >= index; }));
  };
  const Index last = memory(world, 1).applied;

  add("before the crash");
  ASSERT_TRUE(world.perform(sim::Crash{.member = 1, .survivors = {}}));
  ASSERT_TRUE(world.perform(sim::Restart{.member = 1}));
  add("after restart()");
  apply_up_to(last - 1), add("the first two puts are skipped");
  apply_up_to(last), add("the third is applied again");

  expect_table_in("server/startup/restart.cc", table);
}

}  // namespace
}  // namespace orrery::server
