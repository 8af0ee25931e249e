// World is the complete state of the deterministic simulator: the members, clients, network, disks and clock, as one
// copyable value. It changes only through perform(), and two worlds given the same actions stay equal. A copy costs a
// few reference counts and serves as a checkpoint. The event queue is derived from the state and lists every enabled
// action by due time; next() returns the first.
//   invariant: the same configuration and actions give the same digest, on every machine and in every build.
//   invariant: event_queue_violations(world) is empty after every perform.
//   note: if perform throws ContractViolation, the world is unusable, and the timeline rebuilds the previous one.
#pragma once

#include <compare>
#include <concepts>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "base/condition_trace.h"
#include "base/containers/copy_on_write.h"
#include "base/containers/ordered_map.h"
#include "base/field_reflection.h"
#include "base/result.h"
#include "base/strong_types.h"
#include "server/member.h"
#include "server/simulator/effects.h"
#include "sim/action.h"
#include "sim/client/client.h"
#include "sim/clock.h"
#include "sim/config.h"
#include "sim/network.h"
#include "sim/remote_traffic.h"

namespace orrery::sim {

// The actor of a step. Its order breaks ties between equal due times.
struct Subject {
  enum class Kind : std::uint8_t { Message, Lane, ClientTimer, ClientWake };
  Kind kind = Kind::Message;
  ChannelId channel = {};      // Message: the head of this channel
  std::uint32_t owner = 0;     // Lane: the member; ClientTimer, ClientWake: the client
  server::LaneId lane = {};    // Lane
  std::uint64_t number = 0;    // ClientTimer: the call
  client::TimerId timer = {};  // ClientWake

  ORRERY_FIELDS(kind, channel, owner, lane, number, timer);
  friend auto operator<=>(const Subject&, const Subject&) = default;
};

struct EventQueueKey {
  Nanos due;
  Subject subject;

  ORRERY_FIELDS(due, subject);
  friend auto operator<=>(const EventQueueKey&, const EventQueueKey&) = default;
};

struct EnabledAction {
  Action action;
  // When the default schedule performs it. Performing it earlier advances the clock to this time.
  Nanos due;
  bool held = false;
};

struct BlockedAction {
  std::string subject;               // e.g. "n1 apply"
  std::vector<GuardRecord> reasons;  // the guards that failed, the decisive one last
};

// What an action would do and why, found by performing it on a copy of the world with tracing on.
struct Explanation {
  Result<void> outcome;
  std::vector<GuardRecord> guards;
  std::vector<std::string> notes;
};

// A disaster recovery: `snapshot restore` or --force-new-cluster. It may discard committed entries, so the invariants
// start over from here.
struct Recovery {
  std::uint64_t step = 0;  // the number of actions before it
  Nanos time;
  std::uint32_t forced_member = 0;  // 0 = a snapshot was restored
  Index alone_at;                   // the index at which the forced member has removed the others

  ORRERY_FIELDS(step, time, forced_member, alone_at);
  friend bool operator==(const Recovery&, const Recovery&) = default;
};

class World {
 public:
  World();
  explicit World(WorldConfig config);
  // Defined out of line, so that the code that copies and destroys the whole state is compiled only once.
  World(const World& other);
  World(World&& other) noexcept;
  World& operator=(const World& other);
  World& operator=(World&& other) noexcept;
  ~World();

  // Everything that may happen now, by due time. Crashes, cuts and submissions are always possible and not listed.
  std::vector<EnabledAction> enabled() const;
  // The lanes and messages that are blocked, with the reasons. Explaining a lane is costly and each watch stream has
  // two, so no more than `per_member` lanes of one member are listed.
  std::vector<BlockedAction> blocked(std::size_t per_member = SIZE_MAX) const;
  // Returns the default schedule's next action, or nothing if the world would stay idle forever.
  std::optional<Action> next() const;
  // The due time of the action that next() returns.
  std::optional<Nanos> next_due() const;
  // Returns the first external node that has yet to reply to an event, or 0. Until it replies, next() returns
  // nothing.
  std::uint32_t awaited_program() const;

  // Errors: a usage error when the action is not possible here; the world is unchanged then. `notes`, if given,
  // receives sentences about what happened.
  Result<void> perform(const Action& action, std::vector<std::string>* notes = nullptr);
  // The same, while `conditions` receives those that were evaluated, and `sent` every packet, even a lost one.
  Result<void> perform_guarded(const Action& action, std::vector<GuardRecord>* conditions,
                               std::vector<std::string>* notes,
                               std::vector<server::Packet>* sent = nullptr);
  Explanation explain(const Action& action) const;
  // Replaces Raft IDs in a guard's values with member numbers, which users recognize.
  void name_members(GuardRecord& record) const;
  // Makes the lines of the members' bugs report to `recorder`, which must outlive this world and its copies.
  void record_bugs(switches::BugRecorder* recorder);

  const WorldConfig& config() const { return config_; }
  // The cluster's settings, with the flags that the member was restarted with.
  const server::Settings& settings_of(std::uint32_t no) const {
    const server::Settings* own = own_settings_.empty() ? nullptr : own_settings_.find(no);
    return own == nullptr ? config_.settings : *own;
  }
  // The most recent disaster recovery, if any.
  const std::optional<Recovery>& recovery() const { return recovery_; }
  Nanos now() const { return now_; }
  // The time on the member's own clock, now or at the given world time.
  Nanos clock_of(std::uint32_t no) const { return clock_of(no, now_); }
  Nanos clock_of(std::uint32_t no, Nanos moment) const;
  // The clocks of the members whose clock rate has ever been changed.
  const OrderedMap<std::uint32_t, Clock>& clocks() const { return clocks_; }
  std::uint64_t steps() const { return steps_; }  // actions performed since the beginning
  std::uint32_t member_count() const { return static_cast<std::uint32_t>(members_.size()); }
  // requires: 1 <= no <= member_count()
  const server::Member& member(std::uint32_t no) const;
  // Whether both worlds share one copy-on-write instance of the member. If so, it is equal in both without comparison.
  bool shares_member(const World& other, std::uint32_t no) const;
  const OrderedMap<std::uint32_t, CopyOnWrite<client::Client>>& clients() const { return clients_; }
  // Whether the client exists and can be removed: it has no calls, watches, programs or messages in flight, and no
  // member is serving it.
  bool can_leave(std::uint32_t client) const;
  const Network& network() const { return network_; }
  const OrderedMap<EventQueueKey, bool>& event_queue() const { return event_queue_; }
  // The held subjects, which the default schedule skips.
  const OrderedMap<Subject, bool>& held() const { return held_; }
  // The last action's responses to external clients. The next action clears them.
  const std::vector<client::ExternalClientResponse>& external_responses() const {
    return external_responses_;
  }
  // The members that run in other processes.
  const RemoteTraffic& elsewhere() const { return elsewhere_; }
  // The safety rules that any member has omitted at any time. The damage outlasts the omission.
  SafetyRuleSet ever_omitted_rules() const { return ever_omitted_rules_; }
  // Whether any member's disk has ever been wiped or damaged. Raft does not tolerate such faults.
  bool has_damaged_data() const { return has_damaged_data_; }
  // Whether this is a member whose process is paused. Messages to it wait.
  bool is_paused(const server::Address& address) const;
  // The number of the member with this Raft id; 0 = none.
  std::uint32_t number_of(NodeId id) const;

  Digest digest() const;
  Digest member_digest(std::uint32_t no) const;

  template <class F>
  void fields(F&& f) const {
    f("config", config_), f("now", now_), f("steps", steps_), f("members", members_);
    f("clients", clients_), f("network", network_), f("agenda", event_queue_), f("held", held_);
    // These are visited only when set, so that the digests in runs saved before they existed stay valid.
    if (!clocks_.empty()) f("clocks", clocks_);
    if (!external_responses_.empty()) f("told", external_responses_);
    if (has_damaged_data_) f("has_damaged_data", has_damaged_data_);
    if (!elsewhere_.outgoing.empty()) f("outgoing", elsewhere_.outgoing);
    if (!ever_omitted_rules_.empty()) f("ever_omitted_rules", ever_omitted_rules_);
    if (!own_settings_.empty()) f("own_settings", own_settings_);
    if (recovery_) f("recovery", *recovery_);
  }
  friend bool operator==(const World& a, const World& b);

 private:
  friend std::vector<std::string> event_queue_violations(const World& world);
  friend struct MergedCluster;

  struct ActionContext;  // the state of one perform() call

  Result<void> act(ActionContext& effects, const Deliver& action);
  Result<void> act(ActionContext& effects, const Drop& action);
  Result<void> act(ActionContext& effects, const Duplicate& action);
  Result<void> act(ActionContext& effects, const RunLane& action);
  Result<void> act(ActionContext& effects, const Submit& action);
  Result<void> act(ActionContext& effects, const ClientTimeout& action);
  Result<void> act(ActionContext& effects, const ClientWake& action);
  Result<void> act(ActionContext& effects, const Crash& action);
  Result<void> act(ActionContext& effects, const Restart& action);
  Result<void> act(ActionContext& effects, const Join& action);
  Result<void> act(ActionContext& effects, const Install& action);
  Result<void> act(ActionContext& effects, const Cut& action);
  Result<void> act(ActionContext& effects, const HealLink& action);
  Result<void> act(ActionContext& effects, const Hold& action);
  Result<void> act(ActionContext& effects, const ReleaseHold& action);
  Result<void> act(ActionContext& effects, const Delay& action);
  Result<void> act(ActionContext& effects, const SetClock& action);
  Result<void> act(ActionContext& effects, const SetSelect& action);
  Result<void> act(ActionContext& effects, const MemberFault& action);
  Result<void> act(ActionContext& effects, const SetLink& action);
  Result<void> act(ActionContext& effects, const Wait& action);
  Result<void> act(ActionContext& effects, const Arrive& action);
  Result<void> act(ActionContext& effects, const Reply& action);
  Result<void> act(ActionContext& effects, const SetRule& action);
  Result<void> act(ActionContext& effects, const FixBug& action);
  Result<void> act(ActionContext& effects, const SetFlags& action);

  Result<void> possible(const Deliver& action) const;
  static bool can_take_steps(const server::Member& member);
  server::Member& edit_member(std::uint32_t no);
  server::Effects step_of(const ActionContext& effects, std::uint32_t member) const;
  client::Client& edit_client(std::uint32_t no);
  client::ClientKind client_kind() const;
  Result<void> leave(std::uint32_t client);
  void flush(server::Effects& effects);
  void transmit(server::Effects& effects, const server::Packet& packet);
  // Unschedules a dead member's lanes and breaks its connections.
  void take_down(const ActionContext& effects, std::uint32_t no);
  // Starts a member without data, to which a peer has reported `cluster`.
  void start_new(const ActionContext& effects, std::uint32_t no,
                 const std::optional<server::Membership>& cluster);
  void exit_process(server::Effects& effects, std::uint32_t no);
  // Opens, silences and breaks the streams between members. `dying` is a member that counts as down.
  void track_peer_streams(std::uint32_t dying = 0);
  // Drops what a silent link between members has held, if its reader has closed the streams meanwhile.
  void drop_timed_out_streams(const server::Address& from, const server::Address& to);
  // Drops what a plain cut loses of the messages that are in flight when it begins.
  void drop_in_flight(const ActionContext& effects, const server::Address& from,
                      const server::Address& to);
  void start_on_empty_disk(server::Effects& effects, std::uint32_t no);
  void set_paused(std::uint32_t no, bool paused);
  bool is_up(const server::Address& address) const;  // whether it is an existing, running member
  // Puts the packet in flight, unless a degraded link loses it.
  void put_on_link(const server::Effects& effects, const server::Packet& packet);
  Nanos latency(const server::Effects& effects, const server::Packet& packet) const;
  // These fail a Go Raft's calls: that of a lost packet, those on a link, and those that a member was handling.
  void fail_call(const server::Packet& lost, bool is_unreachable);
  void fail_calls_on(const server::Address& from, const server::Address& to);
  void fail_calls_to(std::uint32_t dead);
  void panicked(std::uint32_t no, const server::MemberPanic& panic);
  void break_connections(server::Effects& effects, std::uint32_t no);
  const EventQueueKey* first_row() const;
  void schedule_head(const ChannelId& id);
  void unschedule_head(const ChannelId& id);
  void refresh_member(std::uint32_t no);
  void unschedule_member(std::uint32_t no);
  server::Readiness readiness(const server::Member& member, const server::LaneId& lane) const;
  void refresh_lane(std::uint32_t no, server::Member& member, const server::LaneId& lane);
  // -- client_connections.cc
  // The Effects of a client's step, which show it the state of its connections.
  server::Effects client_step(const ActionContext& effects, std::uint32_t client) const;
  client::Reachability reachability(std::uint32_t client) const;
  // Sums up which members serve clients and which have a leader, in order to notice a change.
  std::uint64_t endpoint_summary() const;
  // Lets the clients notice that a member or a link has changed.
  void announce_endpoints(ActionContext& effects);
  // Takes back a request that is still in flight, because the connection for it was never made or is closed.
  void withdraw_request(std::uint32_t client, std::uint32_t member, std::uint64_t call);
  // Carries out the effects of a client's step, messages first.
  void do_client_work(ActionContext& effects, server::Effects& member_effects,
                      std::uint32_t client);

  WorldConfig config_;
  Nanos now_;
  std::uint64_t steps_ = 0;
  std::vector<CopyOnWrite<server::Member>> members_;  // n1 first
  OrderedMap<std::uint32_t, CopyOnWrite<client::Client>> clients_;
  Network network_;
  OrderedMap<EventQueueKey, bool> event_queue_;
  OrderedMap<Subject, bool> held_;
  OrderedMap<std::uint32_t, Clock> clocks_;
  std::vector<client::ExternalClientResponse> external_responses_;
  bool has_damaged_data_ = false;
  RemoteTraffic elsewhere_;
  SafetyRuleSet ever_omitted_rules_;
  OrderedMap<std::uint32_t, server::Settings> own_settings_;
  std::optional<Recovery> recovery_;
  server::PeerStreams peer_streams_;
};

// The recorders of one action, from which each of its phases gets its Effects.
struct World::ActionContext {
  std::vector<std::string>* notes;              // not state
  std::vector<server::Packet>* sent = nullptr;  // not state

  server::Effects step(const World& world) const {
    server::Effects out(world.now_, world.config_.seed, world.config_.settings, notes);
    out.copy_packets_to(sent);
    return out;
  }

  // A member's step sees the time that its own clock shows.
  server::Effects step(const World& world, std::uint32_t member) const {
    server::Effects out(world.clock_of(member), world.config_.seed, world.settings_of(member),
                        notes);
    out.see_streams(world.peer_streams_, world.now_);
    out.copy_packets_to(sent);
    return out;
  }
};

static_assert(std::regular<World>);

// Lists every difference between the event queue and the actions that the state enables. It should be empty.
std::vector<std::string> event_queue_violations(const World& world);

// Reports whether the member has no data, because its disk was wiped or it was refused when it tried to join.
inline bool is_wiped(const server::Member& member) {
  const server::InjectedFaults& faults = member.faults();
  return (faults.is_damaged || faults.stopped_by_fault) && member.disk().files().empty();
}

// Returns false if the rule is already in the requested state on every member that the action names.
bool changes_a_member(const World& world, const SetRule& action);

// Returns the action for an entry of the event queue.
Action action_of(const World& world, const Subject& subject);

}  // namespace orrery::sim
