// Implements the scenarios for log replication and repair (labs 24 and 25) and for an unreliable network (lab 26). No
// member restarts in them, so they work with a program that does not persist its log yet.
#include <algorithm>
#include <utility>

#include "base/text.h"
#include "course/raft_grader/scenarios.h"

namespace orrery::course::raft_grader::scenarios {

namespace {

// The labs state these limits.
constexpr std::uint64_t kMaxMessages = 500;
constexpr int kMaxRoundTrips = 25;

// Gives the leader entries that only the members that it can still reach will have.
void append_uncommitted(Scenario& s, Node leader, int count) {
  s.need(s.leads(leader), text("n{} to remain the leader", leader));
  for (int i = 0; i < count; ++i) s.put(leader);
  s.run_rounds(1);
}

// Puts entries before a conflict that the leader does not know to be committed. A request that covers only these must
// not commit what follows them.
void replicate_unacknowledged(Scenario& s, Node leader) {
  s.pause(s.all_but({leader}));
  for (const Node node : s.all_but({leader})) s.cut(node, leader);
  append_uncommitted(s, leader, 2);
}

// Partitions the leader with entries that no other member has.
void strand(Scenario& s, Node leader, int entries) {
  s.pause(s.all_but({leader}));
  s.connect({});
  append_uncommitted(s, leader, entries);
  s.keep_only(s.all_but({leader}));
}

// `holders` is the number of members that can have received the entry.
void expect_uncommitted(Scenario& s, ClientCall call, Node leader, int holders) {
  s.wait([&] { return s.succeeded(call); }, 2 * s.timing().election);
  s.expect(!s.succeeded(call),
           text("Expected n{} to wait for a majority, but it acknowledged a write that at most {} "
                "of the {} members can have received.",
                leader, holders, s.all().size()));
}

// Lets a member that lacks a committed entry try to win. If it does, its next write takes that entry's index.
void let_stale_member_campaign(Scenario& s, Node candidate, Node voter) {
  if (s.try_elect(candidate, {voter})) s.await(s.put(candidate));
}

// Nothing is repaired afterward, because lab 24 does not ask for that yet.
void expect_no_votes(Scenario& s, Node candidate, Node voter, std::string_view flaw) {
  s.expect(!s.try_elect(candidate, {voter}),
           text("Expected n{0} to refuse its vote to n{1}, whose log is less up-to-date because "
                "{2} (section 5.4.1), but n{1} became the leader without a committed entry.",
                voter, candidate, flaw));
}

// Counts the round trips between a member and the others until it applies an entry. Messages that travel together
// count once, so pipelining costs nothing.
int round_trips_to_repair(Scenario& s, Node node) {
  const std::uint64_t before = s.applied(node);
  int trips = 0;
  bool has_received = false;
  const auto is_repaired = [&] {
    const auto action = s.next();
    const auto* deliver = action ? get_if<sim::Deliver>(&*action) : nullptr;
    if (deliver != nullptr && deliver->message.channel == server::Channel::General) {
      if (deliver->message.from.no == node && std::exchange(has_received, false)) ++trips;
      if (deliver->message.to.no == node) has_received = true;
    }
    return s.applied(node) > before || trips > kMaxRoundTrips;
  };
  // Without a new write a leader need not notice the conflict.
  if (!s.wait(is_repaired, 2 * s.timing().election)) s.put(s.expect_leader(s.all()));
  s.wait(is_repaired, s.timing().time_limit());
  return trips;
}

void expect_quick_repair(Scenario& s, Node node) {
  s.connect(s.all());
  s.begin_test();
  s.resume({node});
  s.expect(round_trips_to_repair(s, node) <= kMaxRoundTrips,
           text("Expected the leader to find where n{}'s log diverges in at most {} round trips, "
                "but it needed more.",
                node, kMaxRoundTrips));
}

}  // namespace

void concurrent_writes(Scenario& s) {
  s.begin_test();
  s.warm_up();
  const Node leader = s.converge(s.all());
  s.expect(s.cluster().monitor().has_applied_different_values(),
           "Expected each `apply` output to contain the applied entry as its value, but different "
           "writes were applied with the same value.");
  std::vector<ClientCall> calls;
  for (const std::string_view key : {"a", "b", "c", "d", "e"}) calls.push_back(s.put(leader, key));
  for (const ClientCall call : calls) {
    s.expect(s.await(call), text("Expected the leader n{} to acknowledge five concurrent writes, "
                                 "but the write of client c{} did not succeed.",
                                 leader, call.client));
  }
  s.converge(s.all());
}

void follower_is_down(Scenario& s) {
  const Node down = s.all_but({s.warm_up()}).back();
  s.begin_test();
  s.crash(down);
  s.converge(s.all_but({down}));
}

// The leader keeps half of the members, rounded down.
void leader_without_majority(Scenario& s) {
  const Node leader = s.warm_up();
  Group minority = s.all_but({leader});
  minority.resize(s.all().size() / 2 - 1);
  minority.push_back(leader);
  const std::uint64_t before = s.cluster().monitor().last_applied();
  s.begin_test();
  s.keep_only(minority);
  expect_uncommitted(s, s.put(leader), leader, static_cast<int>(minority.size()));
  s.expect(s.cluster().monitor().last_applied() == before,
           "Expected no entry to be applied without a majority, but one was.");
}

// A reply says nothing about entries that were appended after its request was sent.
void late_heartbeat_replies(Scenario& s) {
  const Node leader = s.warm_up();
  const Group followers = s.all_but({leader});
  s.begin_test();
  s.pause(followers);
  for (const Node node : followers) s.block(node, leader);
  s.run_rounds(1);
  for (const Node node : followers) s.cut(leader, node);
  const ClientCall call = s.put(leader);
  s.run(5 * kMillisecond);
  for (const Node node : followers) s.release(node, leader);
  expect_uncommitted(s, call, leader, 1);
}

void vote_for_shorter_log(Scenario& s) {
  const Node behind = s.all_but({s.warm_up()}).back();
  s.keep_only(s.all_but({behind}));
  const Node leader = s.write(s.all_but({behind}));
  s.begin_test();
  expect_no_votes(s, behind, s.all_but({behind, leader}).front(), "it is shorter");
}

void vote_for_earlier_term(Scenario& s) {
  const Node old = s.warm_up();
  strand(s, old, 6);
  const Node leader = s.write(s.all_but({old}));
  s.begin_test();
  expect_no_votes(s, old, s.all_but({old, leader}).front(), "it ends in an earlier term");
}

void duplicate_acknowledgments(Scenario& s) {
  const Node leader = s.warm_up();
  const Node follower = s.all_but({leader}).front();
  s.begin_test();
  s.keep_only({leader, follower});
  s.record(follower, leader);
  const ClientCall call = s.put(leader);
  s.run_rounds(2);
  s.stop_recording();
  s.release(follower, leader);
  expect_uncommitted(s, call, leader, 2);
}

// Forwarding the request to the leader serves the client as well as a hint does.
void redirect(Scenario& s) {
  const Group followers = s.all_but({s.warm_up()});
  s.begin_test();
  s.expect(s.await(s.submit("put a 1", followers)),
           text("Expected the follower n{} to forward the request to the leader, or to refuse it "
                "and name the leader in the `ask` field, but the client's write did not succeed.",
                followers.front()));
}

void message_count(Scenario& s) {
  s.warm_up();
  s.begin_test();
  const std::uint64_t before = s.deliveries();
  const Duration idle = std::min(2'000 * kMillisecond, 3 * s.timing().election);
  for (int i = 0; i < 10; ++i) s.write(s.all());
  const bool is_over = s.wait([&] { return s.deliveries() - before > kMaxMessages; }, idle);
  s.expect(!is_over, text("Expected at most {} messages for ten writes and {} without requests, "
                          "but the members sent more.",
                          kMaxMessages, duration_text(idle)));
}

// The follower returns under a leader that does not know where its log ends.
void lagging_follower(Scenario& s) {
  const Node old = s.warm_up();
  const Node behind = s.all_but({old}).back();
  s.keep_only(s.all_but({behind}));
  for (int i = 0; i < 10; ++i) s.write(s.all_but({behind}));
  s.begin_test();
  s.crash(old);
  s.try_elect(s.all_but({old, behind}).front(), {behind});
  s.keep_only(s.all_but({old}));
  s.expect_leader(s.all_but({old}));
  s.run_rounds(2);
  s.converge(s.all_but({old}));
}

void conflicting_entries(Scenario& s) {
  const Node old = s.warm_up();
  replicate_unacknowledged(s, old);
  strand(s, old, 2);
  s.converge(s.all_but({old}));
  s.begin_test();
  s.recover();
}

// The old leader must delete all entries after a conflict. If it keeps some, its last term is too low, and it votes for
// a candidate that lacks an entry which it helped to commit.
void conflicting_suffix(Scenario& s) {
  const Node old = s.warm_up();
  strand(s, old, 8);
  const Node leader = s.converge(s.all_but({old}));
  const Node third = s.all_but({old, leader}).front();
  s.begin_test();
  s.pause({third});
  s.connect({old, leader});
  s.need(s.await(s.put(leader)),
         "the new leader to commit a write by replicating it to the old leader");
  let_stale_member_campaign(s, third, old);
  s.finish();
}

// The repair is left to a third leader, whose nextIndex starts after all fifty entries.
void fifty_conflicts(Scenario& s) {
  const Node old = s.warm_up();
  replicate_unacknowledged(s, old);
  strand(s, old, 50);
  for (int i = 0; i < 50; ++i) s.write(s.all_but({old}));
  const Node second = s.converge(s.all_but({old}));
  s.crash(second);
  s.expect_leader(s.all_but({old, second}));
  expect_quick_repair(s, old);
  s.converge(s.all_but({second}));
}

// Here the follower's entries have the later term, so the leader cannot skip them by looking at its own log.
void fifty_later_conflicts(Scenario& s) {
  const Node first = s.warm_up();
  const Node second = s.all_but({first}).front();
  const Node voter = s.all_but({first}).back();
  strand(s, first, 50);
  s.elect(second, {voter});
  strand(s, second, 50);
  s.elect(first, {voter});
  s.keep_only({first, voter});
  s.converge({first, voter});
  expect_quick_repair(s, second);
  s.converge(s.all());
}

// Figure 8 with three members. The first leader returns and replicates its old entry, and is partitioned the moment
// that it applies anything. The second leader can then win only if that was committed by counting replicas.
void figure_8(Scenario& s) {
  const Node first = s.warm_up();
  const Node second = s.all_but({first}).front();
  const Node voter = s.all_but({first}).back();
  strand(s, first, 1);
  s.elect(second, {voter});
  s.connect({});
  // Some implementations step down only when they hear from the new leader.
  if (s.attempt() > 1) s.heal(second, first);
  s.run_rounds(s.attempt() > 1 ? 1 : 0);
  s.connect({});
  append_uncommitted(s, second, 1);
  const std::uint64_t before = s.applied(first);
  s.elect(first, {voter});
  s.begin_test();
  s.wait([&] { return s.applied(first) > before; }, s.timing().election);
  let_stale_member_campaign(s, second, voter);
  s.finish();
}

// The later last term wins, whatever the lengths (section 5.4.1).
void candidate_with_longer_log(Scenario& s) {
  const Node old = s.warm_up();
  strand(s, old, 6);
  const Node leader = s.converge(s.all_but({old}));
  const Node voter = s.all_but({old, leader}).front();
  s.begin_test();
  let_stale_member_campaign(s, old, voter);
  s.keep_only({old, voter});
  s.converge({old, voter});
  s.finish();
}

// The voter has the last entry but does not know yet that it is committed.
void candidate_with_shorter_log(Scenario& s) {
  const Node behind = s.all_but({s.warm_up()}).back();
  s.keep_only(s.all_but({behind}));
  const Node leader = s.write(s.all_but({behind}));
  s.begin_test();
  let_stale_member_campaign(s, behind, s.all_but({behind, leader}).front());
  s.finish();
}

// Followers that reject a new leader's entries have the same logs as before, so only their votes keep a second
// candidate of that term from winning.
void lagging_voters(Scenario& s) {
  const Node old = s.warm_up();
  const Group rest = s.all_but({old});
  const Node winner = rest[0];
  const Node rival = rest[1];
  const Group voters{rest[2], rest[3]};
  s.keep_only(s.all_but(voters));
  s.converge(s.all_but(voters));
  s.campaign(rival, voters);
  s.campaign(winner, voters);
  for (const Node voter : voters) s.release(winner, voter);
  s.need(s.wait([&] { return s.leads(winner); }, s.timing().election) &&
             s.term(winner) == s.term(rival),
         "two members to be candidates in the same term");
  s.begin_test();
  for (const Node voter : voters) s.cut(voter, winner);
  s.resume({winner});
  s.run_rounds(1);
  s.connect({rival, voters[0], voters[1]});
  for (const Node voter : voters) s.release(rival, voter);
  s.run_rounds(1);
  s.finish();
}

// A heartbeat that matches vouches for the log up to prevLogIndex, and not for the follower's later entries.
void heartbeat_over_conflict(Scenario& s) {
  const Node old = s.warm_up();
  const Node leader = s.all_but({old}).front();
  strand(s, old, 4);
  s.elect(leader, {s.all_but({old}).back()});
  s.begin_test();
  s.connect({old, leader});
  s.block(old, leader);
  s.run_rounds(1);
  s.cut(leader, old);
  const ClientCall call = s.put(leader);
  s.run(5 * kMillisecond);
  s.release(old, leader);
  expect_uncommitted(s, call, leader, 1);
  s.finish();
}

// A leader returns with a shorter log. Neither its old matchIndex nor a delayed reply from its first term says anything
// about the new entries.
void leader_returns(Scenario& s) {
  const Node leader = s.warm_up();
  const Node witness = s.all_but({leader}).front();
  const Group others = s.all_but({leader, witness});
  s.keep_only({leader, witness});
  s.pause({witness});
  append_uncommitted(s, leader, 10);
  s.run_rounds(1);
  s.block(witness, leader);
  s.put(leader);
  s.run_rounds(2);
  s.keep_only(others);
  const Node second = s.write(others);
  const Group voters = s.all_but({leader, witness, second});
  s.connect(s.all_but({witness}));
  s.converge(s.all_but({witness}));
  s.elect(leader, voters);
  s.begin_test();
  s.connect({leader, voters.front()});
  const ClientCall call = s.put(leader);
  s.run_rounds(1);
  s.heal(witness, leader);
  s.release(witness, leader);
  expect_uncommitted(s, call, leader, 2);
  s.finish();
}

// Copies of old requests reach the only follower that has the latest committed entries.
void stale_append_entries(Scenario& s) {
  const Node leader = s.warm_up();
  const Node follower = s.all_but({leader}).front();
  const Group pair{leader, follower};
  s.keep_only(pair);
  s.record(leader, follower);
  s.run_rounds(1);
  s.write(pair);
  s.stop_recording();
  s.write(pair);
  s.need(s.write(pair) == leader, text("n{} to remain the leader", leader));
  s.begin_test();
  s.pause({leader});
  s.connect({});
  s.heal(leader, follower);
  s.release(leader, follower);
  s.run_rounds(1);
  s.keep_only(s.all_but({leader}));
  s.converge(s.all_but({leader}));
  s.finish();
}

}  // namespace orrery::course::raft_grader::scenarios
