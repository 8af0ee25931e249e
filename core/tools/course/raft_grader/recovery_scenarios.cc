// Implements the scenarios for crash recovery (lab 26). Most leave a restarted member as the only one in a majority
// that has a committed entry, so that the entry is lost if that member did not persist it.
#include "course/raft_grader/scenarios.h"

namespace orrery::course::raft_grader::scenarios {

namespace {

void restart_only_holder(Scenario& s, bool is_leader) {
  const Node behind = s.all_but({s.warm_up()}).back();
  s.keep_only(s.all_but({behind}));
  const Node leader = s.write(s.all_but({behind}), "a");
  const Node holder = is_leader ? leader : s.all_but({behind, leader}).front();
  s.begin_test();
  for (const Node node : s.all_but({behind})) s.crash(node);
  s.restart(holder);
  s.keep_only({holder, behind});
  s.converge({holder, behind});
  s.recover();
}

}  // namespace

// The log grows past index 9, where keys sort differently as text and as numbers.
void rolling_restarts(Scenario& s) {
  s.warm_up();
  s.begin_test();
  for (const Node node : s.all()) {
    for (int i = 0; i < 6; ++i) s.write(s.all(), "a");
    s.converge(s.all());
    s.crash(node);
    s.restart(node);
    s.converge(s.all());
  }
  s.read(s.all());
}

void only_leader_restarts(Scenario& s) {
  restart_only_holder(s, true);
}

void only_follower_restarts(Scenario& s) {
  restart_only_holder(s, false);
}

// A follower that acknowledges before its write is durable lets the leader commit an entry that only the leader keeps.
void followers_have_slow_disks(Scenario& s) {
  const Node leader = s.warm_up();
  const Group followers = s.all_but({leader});
  s.begin_test();
  for (const Node node : followers) s.stall_disk(node, true);
  const ClientCall call = s.put(leader, "a");
  s.wait([&] { return !s.is_open(call); }, s.timing().election);
  for (const Node node : s.all()) s.crash(node);
  for (const Node node : followers) s.restart(node);
  s.converge(followers);
  s.recover();
}

// Conflicting entries must also be deleted from the disk, or a restart brings them back after the new ones.
void overwritten_entries_restart(Scenario& s) {
  const Node old = s.warm_up();
  s.connect(s.all_but({old}));
  for (int i = 0; i < 8; ++i) s.put(old);
  s.run_rounds(1);
  s.pause({old});
  const Node leader = s.converge(s.all_but({old}));
  const Node third = s.all_but({old, leader}).front();
  s.pause({third});
  s.connect({old, leader});
  s.need(s.await(s.put(leader)),
         "the new leader to commit a write by replicating it to the old leader");
  s.begin_test();
  s.crash(leader);
  s.crash(old);
  s.restart(old);
  if (s.try_elect(third, {old})) s.await(s.put(third));
  s.recover();
}

// A follower that learned its term from AppendEntries, and not by voting, must still reject the old leader after a
// restart. Otherwise the old leader overwrites a committed entry.
void follower_forgets_term(Scenario& s) {
  const Node old = s.warm_up();
  const Group rest = s.all_but({old});
  const Node leader = rest[0];
  const Node follower = rest[3];
  s.connect({});
  s.block(old, follower);
  s.heal(old, follower);
  s.put(old);
  s.run_rounds(2);
  s.elect(leader, {rest[1], rest[2]});
  s.connect({leader, rest[1], follower});
  s.need(s.await(s.put(leader)), "a write to succeed with three of five members");
  s.begin_test();
  s.connect({});
  s.crash(follower);
  s.restart(follower);
  s.pause({follower});
  s.heal(old, follower);
  s.release(old, follower);
  s.run_rounds(1);
  if (s.try_elect(rest[2], {old, follower})) s.await(s.put(rest[2]));
  const Group minority{old, rest[2], follower};
  s.keep_only(minority);
  s.converge(minority);
  s.recover();
}

}  // namespace orrery::course::raft_grader::scenarios
