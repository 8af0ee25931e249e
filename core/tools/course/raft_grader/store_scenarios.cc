// Implements the scenarios for the key-value store (lab 27). They provoke a wrong response, and the linearizability
// checker judges it. Key a is the one under test; writes that only make progress go to another key.
#include "base/text.h"
#include "course/raft_grader/scenarios.h"

namespace orrery::course::raft_grader::scenarios {

namespace {

// Sends nothing else, so that its duplicate is still its latest request.
constexpr std::uint32_t kRetryingClient = 20;

std::string swap_request(std::string_view from, std::string_view to) {
  return text(R"(txn if value("a") = "{}" then put a {})", from, to);
}

void expect_response(Scenario& s, const std::string& request, Node leader) {
  s.expect(s.await(s.submit(request, {leader})),
           text("Expected the leader n{} to answer `{}` while there are no faults, but the request "
                "did not succeed.",
                leader, request));
}

// Every member must have the same store, so another one is asked as well.
void read_under_two_leaders(Scenario& s) {
  s.read(s.all());
  const Group rest = s.all_but({s.converge(s.all())});
  s.keep_only(rest);
  s.read(rest);
}

// Elects a leader that has the last acknowledged write but does not know that it is committed. Its only voter lacks
// that write, so the voter's first reply confirms the leadership and commits nothing. A read follows each reply.
void read_before_first_commit(Scenario& s, Node old, Node heir) {
  const Node voter = s.all_but({old, heir}).front();
  s.keep_only({old, heir});
  s.need(s.write({old, heir}, "a") == old, text("n{} to remain the leader", old));
  s.begin_test();
  s.elect(heir, {voter});
  for (int reply = 0; reply < 4; ++reply) {
    s.submit("get a", {heir});
    const std::uint64_t before = s.sent(voter, heir);
    s.wait([&] { return s.sent(voter, heir) > before; }, 2 * s.timing().heartbeat);
  }
  s.run_rounds(2);
  s.keep_only({heir, voter});
  s.read({heir, voter});
}

}  // namespace

void every_operation(Scenario& s) {
  const Node leader = s.warm_up();
  s.begin_test();
  for (const std::string& request :
       {std::string("put a x"), swap_request("y", "z"), swap_request("x", "y"),
        std::string("del a"), swap_request("y", "x"),
        std::string(R"(txn if version("a") = 0 then put a w)")}) {
    expect_response(s, request, leader);
    expect_response(s, "get a", leader);
  }
}

// Another entry is committed at the index of a pending write, whose client must not be told that it succeeded.
void pending_write_is_lost(Scenario& s) {
  const Node old = s.warm_up();
  s.begin_test();
  s.connect(s.all_but({old}));
  for (int i = 0; i < 3; ++i) s.put(old, "a");
  s.run_rounds(1);
  s.pause({old});
  for (int i = 0; i < 3; ++i) s.write(s.all_but({old}));
  s.recover();
  s.read(s.all());
}

// The next leader commits a pending write, so the old leader must not refuse it.
void pending_write_survives(Scenario& s) {
  const Node old = s.warm_up();
  s.begin_test();
  for (const Node node : s.all_but({old})) s.cut(node, old);
  s.put(old, "a");
  s.run_rounds(2);
  s.keep_only(s.all_but({old}));
  s.write(s.all_but({old}));
  s.recover();
  s.read(s.all());
}

// A new leader has the last acknowledged write but does not know yet that it is committed (section 8).
void read_at_new_leader(Scenario& s) {
  s.warm_up();
  const Group rest = s.all_but({s.write(s.all(), "a")});
  s.begin_test();
  s.keep_only(rest);
  s.need(s.wait([&] { return s.leader(rest) != 0; }, s.timing().time_limit()), "a new leader");
  if (!s.is_running()) return;
  s.await(s.submit("get a", {s.leader(rest)}));
  s.read(rest);
}

void read_during_first_repair(Scenario& s) {
  const Node old = s.warm_up();
  read_before_first_commit(s, old, s.all_but({old}).front());
}

// What allowed the member to serve reads in its first term says nothing about its second.
void read_at_reelected_leader(Scenario& s) {
  const Node heir = s.warm_up();
  s.read(s.all());
  s.keep_only(s.all_but({heir}));
  s.write(s.all_but({heir}));
  s.connect(s.all());
  s.run_rounds(2);
  s.resume({heir});
  const Node old = s.converge(s.all());
  s.need(old != heir, "another member to lead");
  if (s.is_running()) read_before_first_commit(s, old, heir);
}

void late_duplicate(Scenario& s) {
  const Node leader = s.warm_up();
  s.begin_test();
  const ClientCall first = s.submit("put a old", {leader}, kRetryingClient);
  s.copy_request(first);
  s.need(s.await(first), "a write to succeed");
  // The duplicate of a later attempt is older than its client's latest request.
  const ClientCall second = s.submit("put a older", {leader}, kRetryingClient + 1);
  s.copy_request(second);
  s.await(second);
  s.await(s.submit("put b later", {leader}, kRetryingClient + 1));
  s.need(s.write(s.all(), "a") == leader, text("n{} to remain the leader", leader));
  s.release_copy(first, leader);
  s.release_copy(second, leader);
  s.run_rounds(2);
  read_under_two_leaders(s);
}

// Both copies are in the log before either is applied, with a compare-and-swap between them.
void duplicate_before_commit(Scenario& s) {
  const Node leader = s.warm_up();
  s.begin_test();
  for (const Node node : s.all_but({leader})) s.block(node, leader);
  const ClientCall write = s.submit("put a old", {leader}, kRetryingClient);
  s.copy_request(write);
  s.run(kMillisecond);
  const ClientCall swap = s.submit(swap_request("old", "new"), {leader});
  s.run(kMillisecond);
  s.release_copy(write, leader);
  s.run(kMillisecond);
  for (const Node node : s.all_but({leader})) s.release(node, leader);
  s.need(s.await(write) && s.await(swap), "two concurrent requests to succeed");
  read_under_two_leaders(s);
}

// The response to a retry must be the original one. Evaluating the swap again would report a failure.
void lost_response(Scenario& s) {
  const Node leader = s.warm_up();
  s.need(s.await(s.submit("put a old", {leader})), "a write to succeed");
  s.begin_test();
  const ClientCall swap = s.submit(swap_request("old", "new"), {leader}, kRetryingClient);
  s.copy_request(swap);
  const sim::ChannelId back{server::member_address(leader), server::client_address(swap.client),
                            server::Channel::Calls};
  const auto response = [&] { return s.world().network().front(back); };
  s.need(s.wait([&] { return response() != nullptr; }, 4 * s.timing().election), "a response");
  if (!s.is_running()) return;
  s.perform(sim::Drop{.message = {back.from, back.to, back.channel, response()->number}});
  s.release_copy(swap, leader);
  s.await(swap);
  s.read(s.all());
}

// The old leader's timers run, so a lease can expire. Replies to its earlier heartbeats arrive after the reads and must
// not confirm its leadership.
void read_at_old_leader(Scenario& s) {
  s.warm_up();
  const Node old = s.write(s.all(), "a");
  const Group rest = s.all_but({old});
  s.begin_test();
  for (const Node node : rest) s.block(node, old);
  s.run_rounds(1);
  s.connect(rest);
  s.write(rest, "a");
  for (int i = 0; i < 2; ++i) s.submit("get a", {old});
  s.run_rounds(1);
  for (const Node node : rest) {
    s.heal(node, old);
    s.release(node, old);
  }
  s.run_rounds(1);
  s.submit("get a", {old});
  s.run_rounds(2);
  s.recover();
  s.read(s.all());
}

void clients_outlive_leader(Scenario& s) {
  const Node old = s.warm_up();
  s.begin_test();
  s.put(old, "a");
  s.run(kMillisecond);
  s.crash(old);
  s.read(s.all_but({old}));
  s.recover();
  s.read(s.all());
}

}  // namespace orrery::course::raft_grader::scenarios
