// Implements the scenarios for the node protocol and for elections (labs 21 to 23). They send no writes and so work
// with a program that has no log yet.

#include "base/text.h"
#include "course/raft_grader/scenarios.h"

namespace orrery::course::raft_grader::scenarios {

namespace {

// Makes n3 and then n1 candidates in one term, with their requests blocked. Starting both elections first is what lets
// a pre-vote succeed for each.
void start_two_elections(Scenario& s) {
  s.campaign(3, {1, 2});
  s.campaign(1, {2});
  s.need(s.term(1) == s.term(3), "two members to be candidates in the same term");
  s.begin_test();
}

void let_first_candidate_win(Scenario& s) {
  s.release(1, 2);
  s.resume({1});
  s.need(s.wait([&] { return s.leads(1); }, s.timing().election), "n1 to win the election");
  s.need(s.term(1) == s.term(3), "two members to be candidates in the same term");
}

// The safety monitor reports it if n3 wins as well.
void ask_for_second_vote(Scenario& s, Node voter) {
  s.pause(s.all());
  s.connect({3, voter});
  s.release(3, voter);
  s.run_rounds(2);
}

void reboot(Scenario& s, Node node) {
  s.connect({});
  s.crash(node);
  s.restart(node);
}

void expect_no_leader(Scenario& s, const Group& group, Duration time) {
  const bool has_leader = s.wait([&] { return s.leader(group) != 0; }, time);
  s.expect(!has_leader, text("Expected no leader without a majority, but n{} became leader while "
                             "it could reach only {} of the {} members, counting itself.",
                             s.leader(group), group.size(), s.all().size()));
}

void expect_step_down(Scenario& s, Node old) {
  s.expect_soon([&] { return !s.leads(old) || s.leader(s.all()) == old; },
                text("the old leader n{} to step down", old));
}

// Both the request and the reply arrive twice, so n1 gets n2's vote three times.
void repeat_one_vote(Scenario& s) {
  s.campaign(1, {2, 3, 4, 5});
  s.begin_test();
  s.connect({1, 2});
  const std::uint64_t before = s.sent(2, 1);
  s.record(1, 2);
  s.record(2, 1);
  s.release(1, 2);
  s.run_rounds(1);
  s.need(s.sent(2, 1) > before, "n2 to answer a RequestVote");
  s.stop_recording();
  s.release(1, 2);
  s.release(2, 1);
}

// Any message counts, because PreVote changes neither the role nor the term.
void expect_campaign(Scenario& s, Node node, std::string_view situation) {
  s.pause(s.all_but({node}));
  s.connect({});
  const Node peer = s.all_but({node}).front();
  s.block(node, peer);
  s.heal(node, peer);
  s.resume({node});
  s.run_rounds(1);  // its last replies
  const std::uint64_t before = s.sent(node, peer);
  s.expect_soon(
      [&] { return s.sent(node, peer) > before; },
      text("n{} to start an election when it heard from no leader after {}", node, situation));
}

}  // namespace

void exchange_messages(Scenario& s) {
  s.begin_test();
  s.expect_soon([&] { return s.deliveries() > 0; }, "the members to exchange messages");
  s.run(3 * s.timing().election);
  s.put(1);
  s.run(s.timing().election);
}

// All timers fire at once, and only randomized timeouts resolve the split vote.
void split_vote(Scenario& s) {
  s.begin_test();
  s.pause(s.all());
  s.run(2 * s.timing().election);
  s.resume(s.all());
  s.expect_leader(s.all());
}

void stable_leader(Scenario& s) {
  s.expect_leader(s.all());
  s.run(s.timing().election);
  const Node leader = s.expect_leader(s.all());
  const std::uint64_t term = s.term(leader);
  s.begin_test();
  const bool has_changed =
      s.wait([&] { return s.leader(s.all()) != leader; }, 7 * s.timing().election);
  s.expect(!has_changed, text("Expected n{} to remain the leader of term {} while there are no "
                              "faults, but it stepped down or another member started an election.",
                              leader, term));
}

void losing_candidate(Scenario& s) {
  start_two_elections(s);
  let_first_candidate_win(s);
  s.heal(1, 3);
  const bool follows = s.wait([&] { return !s.is_candidate(3); }, 2 * s.timing().election);
  s.need(s.leads(1), "n1 to remain the leader");
  s.expect(follows,
           "Expected n3 to become a follower when it heard from the leader of its term, "
           "but it is still a candidate.");
}

void leader_crashes(Scenario& s) {
  const Node old = s.expect_leader(s.all());
  s.run_rounds(2);
  s.begin_test();
  s.crash(old);
  s.expect_leader(s.all_but({old}));
  s.restart(old);
  s.expect_leader(s.all());
}

void leader_is_partitioned(Scenario& s) {
  const Node old = s.expect_leader(s.all());
  s.run_rounds(2);
  s.begin_test();
  s.connect(s.all_but({old}));
  s.expect_leader(s.all_but({old}));
  s.connect(s.all());
  expect_step_down(s, old);
  s.expect_leader(s.all());
}

// The old leader reaches only a follower, so a reply is its only way to learn of the later term.
void old_leader_hears_follower(Scenario& s) {
  const Node old = s.expect_leader(s.all());
  s.keep_only(s.all_but({old}));
  const Node current = s.expect_leader(s.all_but({old}));
  s.run_rounds(1);
  const Node follower = s.all_but({old, current}).front();
  const std::uint64_t before = s.sent(follower, old);
  s.begin_test();
  s.heal(old, follower);
  s.heal(follower, old);
  s.resume({old});
  s.pause({follower});
  if (s.wait([&] { return !s.leads(old); }, 3 * s.timing().election)) return;
  // A follower may ignore stale messages instead of rejecting them.
  s.expect(s.sent(follower, old) < before + 2 || s.term(old) >= s.term(follower),
           text("Expected n{} to step down when n{} replied from term {}, but it is still the "
                "leader of term {}.",
                old, follower, s.term(follower), s.term(old)));
}

// Heartbeats from an earlier term must not keep the others from replacing their own leader.
void old_leader_keeps_sending(Scenario& s) {
  const Node old = s.expect_leader(s.all());
  s.keep_only(s.all_but({old}));
  const Node second = s.expect_leader(s.all_but({old}));
  const Group rest = s.all_but({old, second});
  s.begin_test();
  s.crash(second);
  for (const Node node : rest) s.heal(old, node);
  s.resume({old});
  s.expect_soon([&] { return s.leader(rest) != 0 || !s.leads(old); },
                text("{} to ignore n{}'s heartbeats from an earlier term and elect a leader",
                     names_of(rest), old));
}

// A leader needs no election timer, so it must start one when it steps down, even if it has not heard from the new
// leader. It first leads for long enough that the timer from its own election has fired.
void deposed_leader_campaigns(Scenario& s) {
  s.expect_leader(s.all());
  s.run(2 * s.timing().election);
  const Node old = s.expect_leader(s.all());
  s.keep_only(s.all_but({old}));
  const Node current = s.expect_leader(s.all_but({old}));
  s.begin_test();
  s.pause(s.all());
  s.connect(s.all_but({current}));
  s.resume({old});
  if (!s.wait([&] { return !s.leads(old); }, s.timing().election)) {
    s.keep_only(s.all());
    expect_step_down(s, old);
  }
  expect_campaign(s, old, "it stepped down");
}

void losers_campaign(Scenario& s) {
  start_two_elections(s);
  let_first_candidate_win(s);
  s.connect({});
  s.heal(1, 3);
  s.run_rounds(2);
  expect_campaign(s, 3, "it lost an election");
  expect_campaign(s, 2, "it granted a vote");
}

void half_is_no_majority(Scenario& s) {
  s.keep_only({1, 2});
  s.begin_test();
  expect_no_leader(s, {1, 2}, 8 * s.timing().election);
  // This shows that it was the missing majority that prevented a leader.
  s.restore();
  s.expect_leader(s.all());
}

void second_candidate(Scenario& s) {
  start_two_elections(s);
  let_first_candidate_win(s);
  ask_for_second_vote(s, 2);
}

// A heartbeat must not clear the vote.
void second_candidate_after_heartbeat(Scenario& s) {
  start_two_elections(s);
  let_first_candidate_win(s);
  s.run_rounds(1);
  ask_for_second_vote(s, 2);
}

// n2's vote for n1 arrives when n1 is a candidate in the next term, which n3 has won.
void late_votes(Scenario& s) {
  s.campaign(1, {2, 3});
  s.block(2, 1);
  s.cut(3, 1);
  s.release(1, 2);
  s.release(1, 3);
  s.run_rounds(1);
  s.campaign(1, {3});
  s.elect(3, {2});
  s.need(s.term(1) == s.term(3), "two members to be candidates in the same term");
  s.begin_test();
  s.heal(2, 1);
  s.release(2, 1);
  s.run_rounds(1);
}

void duplicate_votes(Scenario& s) {
  repeat_one_vote(s);
  s.expect(!s.wait([&] { return s.leads(1); }, s.timing().heartbeat),
           "Expected n1 to count each member's vote once, but it became the leader of five members "
           "with only its own vote and n2's, which the network had duplicated.");
}

// The three others have heard nothing, so they elect a leader for the same term.
void duplicate_votes_for_a_minority(Scenario& s) {
  repeat_one_vote(s);
  if (s.wait([&] { return s.leads(1); }, s.timing().heartbeat)) s.elect(3, {4, 5});
}

void voter_restarts(Scenario& s) {
  start_two_elections(s);
  let_first_candidate_win(s);
  reboot(s, 2);
  ask_for_second_vote(s, 2);
}

void winner_restarts(Scenario& s) {
  start_two_elections(s);
  let_first_candidate_win(s);
  s.connect({});
  s.run_rounds(1);
  reboot(s, 1);
  ask_for_second_vote(s, 1);
}

// If n2 grants its vote before saving it, n1 wins and the crash makes n2 forget.
void voter_has_slow_disk(Scenario& s) {
  start_two_elections(s);
  s.stall_disk(2, true);
  s.release(1, 2);
  s.run_rounds(1);
  reboot(s, 2);
  ask_for_second_vote(s, 2);
  // With its disk working n2 can vote, so the stalled disk is what delayed its first reply.
  s.restore();
  s.expect_leader(s.all());
}

// The same for the vote that a candidate gives itself.
void candidate_has_slow_disk(Scenario& s) {
  s.campaign(3, {1, 2});
  s.stall_disk(1, true);
  s.campaign(1, {2});
  s.need(s.term(1) == s.term(3), "two members to be candidates in the same term");
  s.begin_test();
  s.release(1, 2);
  s.run_rounds(1);
  reboot(s, 1);
  ask_for_second_vote(s, 1);
}

// n3 learns the term from a heartbeat and not by voting. If it forgets the term, it obeys the leaders of earlier ones.
void follower_restarts_in_its_term(Scenario& s) {
  s.elect(1, {2});
  const std::uint64_t term = s.term(1);
  const std::uint64_t before = s.sent(3, 1);
  s.begin_test();
  s.connect(s.all());
  s.run_rounds(2);
  if (s.term(3) != term || s.sent(3, 1) == before) return;  // it has promised nothing
  reboot(s, 3);
  if (s.term(3) >= term) return;
  // It may only have left the term out of its first report.
  s.campaign(3, {2});
  s.expect(s.term(3) > term,
           text("Expected n3 to save term {0} before it replied to that term's leader, but after a "
                "restart it started an election in term {1}.",
                term, s.term(3)));
}

}  // namespace orrery::course::raft_grader::scenarios
