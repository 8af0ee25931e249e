// Implements the scenarios for snapshots (lab 28). A program decides for itself when to compact, so they write until
// its disk shrinks, and they recognize an installed snapshot by a gap in the indexes that a member applies.
#include <algorithm>

#include "base/text.h"
#include "course/raft_grader/scenarios.h"

namespace orrery::course::raft_grader::scenarios {

namespace {

constexpr int kWrites = 1'000;

// Writes until the member has compacted its log once more, and returns the number of writes.
int write_until_compaction(Scenario& s, const Group& group, Node node) {
  const std::uint64_t before = s.history(node).compactions;
  int writes = 0;
  for (; s.is_running() && s.history(node).compactions == before; ++writes) {
    s.need(writes < kWrites, text("n{} to compact its log", node));
    s.write(group);
  }
  return writes;
}

// Writes until the group no longer has the entries that a member outside it needs. One compaction is not enough,
// because a program may keep some entries before its snapshot.
void outrun(Scenario& s, const Group& group) {
  for (int i = 0; i < 2 + s.attempt(); ++i) {
    write_until_compaction(s, group, s.expect_leader(group));
  }
}

// Reconnects a paused member. It stays paused, so that its overdue election timer does not depose the leader.
void install_snapshot(Scenario& s, Node behind) {
  const std::uint64_t before = s.history(behind).snapshots_installed;
  s.connect(s.all());
  s.run_rounds(3);
  s.resume(s.all());
  s.converge(s.all());
  s.need(s.history(behind).snapshots_installed > before, text("n{} to install a snapshot", behind));
}

// Writes until the next few entries will make the member compact.
void approach_compaction(Scenario& s, Node node, int margin) {
  write_until_compaction(s, s.all(), node);
  const int period = write_until_compaction(s, s.all(), node);
  for (int i = 0; i < period - margin; ++i) s.write(s.all());
}

// The follower acknowledges an entry that nobody else gets, while the leader commits the entry before it and perhaps
// compacts. Returns the call of the later entry. `more` entries follow it in the leader's log.
ClientCall overtake_follower(Scenario& s, Node leader, Node follower, Node other, int more) {
  s.pause({follower, other});
  s.block(follower, leader);
  s.block(other, leader);
  s.put(leader);
  s.run_rounds(1);
  s.cut(leader, other);
  const ClientCall call = s.put(leader);
  s.run_rounds(1);
  s.cut(leader, follower);
  for (int i = 0; i < more; ++i) s.put(leader);
  s.run(5 * kMillisecond);
  s.release(other, leader);
  s.run(5 * kMillisecond);
  return call;
}

// A snapshot covers only a prefix of the follower's log. The follower must keep the rest (Figure 13, step 6), because
// its acknowledgment of the rest is still on its way. The leader's log grows by five entries, `early` of them before
// the commit that the snapshot ends with.
void snapshot_covers_prefix(Scenario& s, int early) {
  const Node leader = s.warm_up();
  const Node follower = s.all_but({leader}).front();
  const Node other = s.all_but({leader}).back();
  approach_compaction(s, leader, 4);
  s.need(s.leads(leader), text("n{} to remain the leader", leader));
  const ClientCall call = overtake_follower(s, leader, follower, other, early);
  for (int i = early; i < 5; ++i) s.put(leader);
  s.run(5 * kMillisecond);
  s.begin_test();
  s.heal(leader, follower);
  s.run_rounds(1);
  s.cut(leader, follower);
  s.release(follower, leader);
  s.wait([&] { return !s.is_open(call); }, s.timing().heartbeat);
  s.keep_only({follower, other});
  s.converge({follower, other});
  s.recover();
}

}  // namespace

void thousand_writes(Scenario& s) {
  s.begin_test();
  s.warm_up();
  for (int i = 0; i < kWrites && s.is_running(); ++i) s.write(s.all());
  s.converge(s.all());
}

// Restarting the others makes sure that they do not have the compacted entries in memory either.
void far_behind(Scenario& s) {
  const Node behind = s.all_but({s.warm_up()}).back();
  const Group rest = s.all_but({behind});
  s.write(s.all(), "a");
  s.crash(behind);
  s.write(rest, "a");
  outrun(s, rest);
  for (const Node node : s.attempt() > 0 ? rest : Group{}) {
    s.crash(node);
    s.restart(node);
  }
  s.begin_test();
  s.recover();
  s.need(s.history(behind).snapshots_installed > 0, text("n{} to install a snapshot", behind));
}

// A new leader compacts before it has committed an entry, so lastIncludedTerm is not its own term.
void snapshot_in_new_term(Scenario& s) {
  const Node old = s.warm_up();
  const Node leader = s.all_but({old}).front();
  approach_compaction(s, leader, 4);
  s.converge(s.all());
  s.elect(leader, {s.all_but({old}).back()});
  s.begin_test();
  s.connect({});
  for (int i = 0; i < 5; ++i) s.put(leader);
  s.run_rounds(1);
  s.connect(s.all());
  s.run_rounds(3);
  s.recover();
}

// The member that installed a snapshot becomes the only one in a majority that has the latest write.
void restart_after_install(Scenario& s) {
  const Node behind = s.all_but({s.warm_up()}).back();
  s.keep_only(s.all_but({behind}));
  outrun(s, s.all_but({behind}));
  install_snapshot(s, behind);
  const Node leader = s.expect_leader(s.all());
  s.need(leader != behind, "the leader to stay the same");
  s.keep_only({leader, behind});
  s.write({leader, behind}, "a");
  s.begin_test();
  s.crash(leader);
  s.crash(behind);
  s.restart(behind);
  s.keep_only(s.all_but({leader}));
  s.converge(s.all_but({leader}));
  s.read(s.all_but({leader}));
}

// A snapshot ends in the middle of a deposed leader's conflicting entries. If the later ones stay on its disk, a
// restart puts them behind the new entries, and their old term makes it vote for a candidate that lacks those.
void restart_after_conflicting_install(Scenario& s) {
  const Node old = s.warm_up();
  const Group rest = s.all_but({old});
  s.pause(rest);
  s.connect({});
  for (int i = 0; i < 26; ++i) s.put(old);
  s.run_rounds(1);
  s.keep_only(rest);
  write_until_compaction(s, rest, s.expect_leader(rest));
  const Node leader = s.converge(rest);
  const Node third = s.all_but({old, leader}).front();
  s.pause({third});
  s.connect({old, leader});
  s.need(s.await(s.put(leader)), "the new leader to commit a write with the old leader's help");
  s.begin_test();
  s.crash(leader);
  s.crash(old);
  s.restart(old);
  if (s.try_elect(third, {old})) s.await(s.put(third));
  s.recover();
}

// A duplicate reaches a member that knows of the original only through a snapshot, which came from a restarted member.
void duplicate_after_snapshot(Scenario& s) {
  const Node first = s.warm_up();
  const Node behind = s.all_but({first}).back();
  const Group rest = s.all_but({behind});
  s.pause({behind});
  for (const Node node : rest) s.cut(node, behind);
  const ClientCall call = s.submit("put a old", {behind, first}, 20);
  s.copy_request(call);
  s.await(call);
  s.keep_only(rest);
  s.read(rest);
  s.write(rest, "a");
  outrun(s, rest);
  for (const Node node : rest) s.crash(node);
  for (const Node node : rest) s.restart(node);
  s.write(rest);
  install_snapshot(s, behind);
  const Node leader = s.expect_leader(s.all());
  if (leader != behind) s.elect(behind, s.all_but({behind, leader}));
  s.begin_test();
  const Group group = leader == behind ? s.all() : s.all_but({leader});
  s.run_rounds(1);
  s.keep_only(group);
  s.converge(group);
  s.release_copy(call, behind);
  s.run_rounds(2);
  s.read(group);
}

// A voter whose log is empty must compare a candidate's log with its snapshot. Many entries are committed at once, so
// that the compaction leaves none of them.
void vote_after_compaction(Scenario& s) {
  const Node leader = s.warm_up();
  const Node voter = s.all_but({leader}).front();
  const Node behind = s.all_but({leader}).back();
  s.keep_only({leader, voter});
  const int period = write_until_compaction(s, {leader, voter}, voter);
  s.converge({leader, voter});
  s.block(voter, leader);
  for (int i = 0; i < std::min(period + 4, 30); ++i) s.put(leader);
  s.run_rounds(1);
  s.release(voter, leader);
  s.run_rounds(3);
  s.begin_test();
  if (s.try_elect(behind, {voter})) s.await(s.put(behind));
  s.recover();
}

// Copies of old AppendEntries and of an old InstallSnapshot arrive after the follower has moved on.
void stale_snapshot(Scenario& s) {
  const Node leader = s.warm_up();
  const Node behind = s.all_but({leader}).back();
  s.record(leader, behind);
  s.write(s.all());
  s.run_rounds(1);
  s.keep_only(s.all_but({behind}));
  outrun(s, s.all_but({behind}));
  install_snapshot(s, behind);
  s.stop_recording();
  s.converge(s.all());
  s.keep_only({leader, behind});
  s.write({leader, behind}, "a");
  s.begin_test();
  s.pause({leader});
  s.connect({});
  s.heal(leader, behind);
  s.release(leader, behind);
  s.run_rounds(1);
  s.keep_only(s.all_but({leader}));
  s.converge(s.all_but({leader}));
  s.read(s.all_but({leader}));
}

void snapshot_behind_log(Scenario& s) {
  snapshot_covers_prefix(s, 0);
}

// The same for a program that compacts when it applies an entry, and not when it appends one.
void snapshot_behind_long_log(Scenario& s) {
  snapshot_covers_prefix(s, 5);
}

}  // namespace orrery::course::raft_grader::scenarios
