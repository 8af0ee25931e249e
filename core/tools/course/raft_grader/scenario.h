// Scenario steers a cluster of student programs into a situation without assuming how they implement Raft. It never
// reads a message. It controls links, timers, disks and power, and observes roles, terms, applied entries and
// responses. A scenario ends in one of three ways:
//   - It fails if the safety monitor finds a violation or an `expect` is false. Only what every correct Raft must do
//     may be expected, and progress only from a connected majority whose timers run.
//   - It misses if a `need` is false: the program legitimately avoided the situation. The grader tries another seed.
//   - Otherwise it passes.
// After a failure or a miss every call does nothing, so a scenario reads as a straight line.
//   in: scenario.cc (scheduling and faults), scenario_steps.cc (elections and clients)
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "course/raft_grader/delayed_messages.h"
#include "course/raft_grader/test_cluster.h"
#include "course/raft_grader/timing.h"

namespace orrery::course::raft_grader {

using Node = std::uint32_t;  // a member's number, from 1
using Group = std::vector<Node>;
using Condition = std::function<bool()>;

struct ClientCall {
  std::uint32_t client = 0;
  std::uint64_t number = 0;
};

class Scenario {
 public:
  // `attempt` counts the earlier runs of this scenario that missed.
  Scenario(const sim::WorldConfig& config, sim::ExternalNodeInterface programs, Timing timing,
           int attempt = 0);

  // -- the verdict

  // Ends the setup. A counterexample is shown from here, and a lack of progress fails the scenario's own rule.
  void begin_test();
  void expect(bool holds, const std::string& why);
  // `what` completes the sentence "The grader needed ...".
  void need(bool holds, std::string_view what);
  // Adopts the failure of a copy that was run on, if it has one.
  void merge(const Scenario& copy);

  bool is_running() const { return !cluster_.found() && missed_.empty(); }
  const std::optional<SafetyEvent>& failure() const { return cluster_.found(); }
  const std::string& missed() const { return missed_; }
  // Whether the failure is that the members never stopped sending.
  bool is_storm() const { return is_storm_; }
  bool is_testing() const { return is_testing_; }
  bool is_finishing() const { return is_finishing_; }
  std::size_t test_begin() const { return test_begin_; }
  int attempt() const { return attempt_; }

  // -- observations

  const TestCluster& cluster() const { return cluster_; }
  const sim::World& world() const { return cluster_.world(); }
  const Timing& timing() const { return timing_; }
  Duration now() const { return cluster_.now(); }
  Group all() const { return all_but({}); }
  Group all_but(const Group& some) const;
  bool is_up(Node node) const { return world().member(node).up(); }
  bool leads(Node node) const;
  bool is_candidate(Node node) const;
  std::uint64_t term(Node node) const;
  // The member that leads the group's latest term, or 0.
  Node leader(const Group& group) const;
  // The last index that the member has applied since its start.
  std::uint64_t applied(Node node) const;
  std::uint64_t sent(Node from, Node to) const;
  // The number of messages delivered between members so far.
  std::uint64_t deliveries() const { return deliveries_; }
  const MemberHistory& history(Node node) const { return cluster_.monitor().history(node); }

  // -- time

  // The default schedule's next action, leaving out delayed messages and paused timers.
  std::optional<sim::Action> next();
  void perform(const sim::Action& action);
  // Runs until the condition holds, and returns false if `limit` passes first. The condition is checked after every
  // action.
  bool wait(const Condition& condition, Duration limit);
  void run(Duration time);
  // Long enough for a leader to send what it has and to hear the replies, even if it sends only with heartbeats.
  void run_rounds(int rounds) { run(rounds * (timing_.heartbeat + 5 * kMillisecond)); }
  // `what` completes the sentence "Expected ...".
  void expect_soon(const Condition& condition, const std::string& what);

  // -- faults

  // Also loses the messages in flight, except for delayed ones.
  void cut(Node from, Node to);
  void heal(Node from, Node to);
  // Leaves only the links within the group.
  void connect(const Group& group);
  // Connects the group and lets its timers run, and pauses the other members.
  void keep_only(const Group& group);
  // Delays the link's messages until `release`.
  void block(Node from, Node to);
  // From now on, each message on the link leaves a copy that is delayed until `release`.
  void record(Node from, Node to);
  void stop_recording() { recorded_.clear(); }
  void release(Node from, Node to);
  DelayedMessages& delayed() { return delayed_; }
  void delay_copy(const sim::MessageId& message, Duration until);
  // Holds back the members' timers, so that they start no election. They still react to messages.
  void pause(const Group& group);
  void resume(const Group& group);
  void stall_disk(Node node, bool is_stalled);
  void crash(Node node);
  void restart(Node node);
  // Ends all faults.
  void restore();

  // -- elections. A member that is returned exists even if the scenario has ended.

  // Expects the group to elect a leader whose term all of them know.
  Node expect_leader(const Group& group);
  // Gives one member the chance to win the voters' votes, with all other links cut, and returns at the step at which it
  // leads. The voters are left paused. A member that does not even ask for votes makes the scenario miss.
  bool try_elect(Node candidate, const Group& voters);
  void elect(Node candidate, const Group& voters);
  // Lets the member start an election, past any pre-vote, and blocks its requests. It is left paused.
  void campaign(Node candidate, const Group& voters);

  // -- clients

  // `request` is a console command such as "get a". Client 0 means the first idle one.
  ClientCall submit(const std::string& request, const Group& endpoints, std::uint32_t client = 0);
  // Writes a value that no other request writes.
  ClientCall put(Node via, std::string_view key = "k");
  // Duplicates a request that was just submitted. The copy is delayed until `until` or `release_copy`.
  void copy_request(ClientCall call, Duration until = DelayedMessages::kUntilReleased);
  void release_copy(ClientCall call, Node via);
  bool is_open(ClientCall call) const;
  bool succeeded(ClientCall call) const;
  // Returns whether the call succeeded within a few election timeouts.
  bool await(ClientCall call);
  // Expects the group to acknowledge a write, retrying as a client would. Returns the leader, at the step at which the
  // client has the response.
  Node write(const Group& group, std::string_view key = "k");
  // Expects a response to a read of key a. The safety monitor judges the value.
  void read(const Group& group);
  // Writes, and expects every member of the group to apply the write. Returns the leader.
  Node converge(const Group& group);
  // Elects any leader and converges all members.
  Node warm_up();
  // Ends all faults and converges, which exposes any entry that was lost or replaced.
  void recover();
  // The same as a scenario's last step, once it has shown what it set out to show.
  void finish();

 private:
  void fail_with(SafetyEventKind what, const std::string& why, bool has_no_leader = false);
  std::string why_stuck(const Group& group) const;
  void expect_progress(const Group& group, const std::string& why);
  bool is_paused(Node node) const;
  void wake(Node node);
  void release_timers(Node node);
  void note_delivery(const sim::MessageId& message);
  void connect_star(Node center, const Group& others);
  bool request_until(const Group& group, const std::function<ClientCall(Node)>& request,
                     Duration deadline);

  TestCluster cluster_;
  Timing timing_;
  int attempt_;
  DelayedMessages delayed_;
  std::set<sim::ChannelId> recorded_;
  // The paused members, each with the time until which its timers still run after a message.
  std::map<Node, Duration> paused_;
  std::string missed_;
  bool is_storm_ = false;
  bool is_testing_ = false;
  bool is_finishing_ = false;
  std::size_t test_begin_ = 0;
  std::uint64_t deliveries_ = 0;
  std::uint64_t values_ = 0;
  Duration last_response_ = -1;  // when a client last received something
};

// "n1, n2 and n3"
std::string names_of(const Group& group);
// "300 ms" or "10 s"
std::string duration_text(Duration time);

}  // namespace orrery::course::raft_grader
