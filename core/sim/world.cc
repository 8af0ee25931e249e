// Performs actions on a World. The event queue is maintained in event_queue.cc.
#include "sim/world.h"

#include <algorithm>
#include <tuple>
#include <utility>

#include "base/assert.h"
#include "base/text.h"
#include "server/calls/client_disconnect.h"
#include "sim/client_connections.h"
#include "sim/external_node/dispatch.h"
#include "sim/merged_cluster.h"
#include "sim/student_function.h"

namespace orrery::sim {

using server::Address;
using server::Effects;
using server::Member;
using server::Packet;

namespace {

// Returns the cluster version that the first running member knows, or "".
std::string running_cluster_version(const World& world) {
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    if (world.member(no).up()) return world.member(no).running().membership.version();
  }
  return "";
}

// The member that runs a lane or receives a message in this action, or else 0.
std::uint32_t sole_member_of(const Action& action) {
  if (const auto* run = get_if<RunLane>(&action)) return run->member;
  const auto* deliver = get_if<Deliver>(&action);
  const bool is_to_member = deliver != nullptr && deliver->message.to.kind == Address::Kind::Member;
  return is_to_member ? deliver->message.to.no : 0;
}

// Runs a member's code and returns its panic, if any. A failed check is normally a bug in Orrery. Once a
// safety rule has been omitted, a disk damaged or a function replaced, it is a consequence of that, and stops the
// member as etcd's own assertions would.
template <class Work>
std::optional<server::MemberPanic> panic_of(const World& world, const Work& work) {
  try {
    work();
  } catch (const server::MemberPanic& panic) {
    return panic;
  } catch (const FunctionFailure& failure) {
    return server::MemberPanic{failure.invariant()};
  } catch (const ContractViolation& violation) {
    const bool is_intact = world.ever_omitted_rules().empty() && !world.has_damaged_data();
    if (is_intact && world.config().function == nullptr) throw;
    return server::MemberPanic{"assertion failed: " + violation.invariant()};
  }
  return std::nullopt;
}

}  // namespace

World::World() : World(WorldConfig{}) {}
World::World(const World& other) = default;
World::World(World&& other) noexcept = default;
World& World::operator=(const World& other) = default;
World& World::operator=(World&& other) noexcept = default;
World::~World() = default;

// Not defaulted, because clang 19 crashes on that here, and the header lacks the complete types that it would need.
bool operator==(const World& a, const World& b) {
  const auto all = [](const World& one) {
    return std::tie(one.config_, one.now_, one.steps_, one.members_, one.clients_, one.network_,
                    one.event_queue_, one.held_, one.clocks_, one.external_responses_,
                    one.elsewhere_.outgoing, one.elsewhere_.joined, one.ever_omitted_rules_,
                    one.own_settings_, one.recovery_, one.has_damaged_data_, one.peer_streams_);
  };
  return all(a) == all(b);
}

World::World(WorldConfig config) : config_(std::move(config)) {
  if (!config_.worlds.empty()) {
    MergedCluster::begin(*this);
    return;
  }
  const ConditionTrace untraced(nullptr);
  Effects effects(now_, config_.seed, config_.settings, nullptr);
  const bool has_others =
      config_.settings.members.others_outside && config_.places.size() > config_.members;
  const auto initial_members =
      has_others ? static_cast<std::uint32_t>(config_.places.size()) : config_.members;
  server::ClusterPlan plan =
      server::plan_cluster(initial_members, config_.version, config_.places, config_.token);
  plan.patch = config_.patch;
  plan.program = config_.program;
  for (std::uint32_t no = 1; no <= config_.members; ++no) {
    plan.bugs = no <= config_.bugs.size() ? config_.bugs[no - 1] : server::BugSet{};
    plan.omitted_rules =
        no <= config_.omitted_rules.size() ? config_.omitted_rules[no - 1] : SafetyRuleSet{};
    ever_omitted_rules_.add(plan.omitted_rules);
    members_.emplace_back(Member(no, plan));
    boot_member(effects, edit_member(no));
    refresh_member(no);
  }
  check(effects.outbox().empty(), "no member sends a message before the first action");
}

const Member& World::member(std::uint32_t no) const {
  check(no >= 1 && no <= members_.size(), "the member exists");
  return *members_[no - 1];
}

bool World::shares_member(const World& other, std::uint32_t no) const {
  return no <= other.members_.size() && members_[no - 1].same_box(other.members_[no - 1]);
}

Member& World::edit_member(std::uint32_t no) {
  check(no >= 1 && no <= members_.size(), "the member exists");
  return members_[no - 1].edit();
}

client::Client& World::edit_client(std::uint32_t no) {
  if (!clients_.contains(no)) {
    clients_.put(no,
                 CopyOnWrite<client::Client>(client::Client(no, member_count(), client_kind())));
  }
  return clients_.edit(no)->edit();
}

Digest World::digest() const {
  Digest out = 0;
  // A merged world's state is derived from its members' own worlds.
  if (!elsewhere_.joined.empty()) {
    out = combine(digest_of(config_), combine(digest_of(now_), steps_));
    out = combine(out, combine(digest_of(held_), digest_of(network_.cuts())));
    return combine(out, elsewhere_.joined.front().digest());
  }
  fields([&](const char*, const auto& field) { out = combine(out, digest_of(field)); });
  return out;
}

Digest World::member_digest(std::uint32_t no) const {
  return digest_of(member(no));
}

std::uint32_t World::number_of(NodeId id) const {
  for (const auto& member : members_) {
    if (member->id() == id) return member->no();
  }
  return 0;
}

Result<void> World::perform(const Action& action, std::vector<std::string>* notes) {
  return perform_guarded(action, nullptr, notes);
}

Explanation World::explain(const Action& action) const {
  Explanation out;
  World copy = *this;
  out.outcome = copy.perform_guarded(action, &out.guards, &out.notes);
  for (GuardRecord& record : out.guards) name_members(record);
  return out;
}

void World::name_members(GuardRecord& record) const {
  for (auto& [name, value] : record.facts) {
    const std::uint32_t no = number_of(NodeId(static_cast<std::uint64_t>(value)));
    if (no != 0) value = no;
  }
}

Effects World::step_of(const ActionContext& effects, std::uint32_t member) const {
  return effects.step(*this, member);
}

Result<void> World::perform_guarded(const Action& action, std::vector<GuardRecord>* conditions,
                                    std::vector<std::string>* notes, std::vector<Packet>* sent) {
  const FunctionScope scope(*this, /*is_step=*/true);
  const ConditionTrace trace(conditions);
  ActionContext effects{.notes = notes, .sent = sent};
  external_responses_.clear();
  elsewhere_.outgoing.clear();
  const bool is_own = elsewhere_.joined.empty() || MergedCluster::is_of_links(action);
  // The clients hear of any change in what the members would answer them. Most steps can change only one member.
  const bool is_followed = !clients_.empty() && elsewhere_.joined.empty() &&
                           client_kind() == client::ClientKind::ClientV3;
  const std::uint32_t acting = sole_member_of(action);
  const auto endpoints = [&]() -> std::uint64_t {
    if (!is_followed) return 0;
    if (acting == 0 || acting > members_.size()) return endpoint_summary();
    return endpoint_state(*members_[acting - 1]);
  };
  const std::uint64_t before = endpoints();
  const Result<void> done =
      is_own ? visit([&](const auto& held) { return act(effects, held); }, action)
             : MergedCluster::perform(*this, action, notes);
  if (done && endpoints() != before) announce_endpoints(effects);
  if (done) ++steps_;
  return done;
}

bool World::can_take_steps(const server::Member& member) {
  /// True if the member is up.
  return member.up();
}

Result<void> World::possible(const Deliver& action) const {
  const MessageId& id = action.message;
  const InFlight* head = network_.front({id.from, id.to, id.channel});
  /// Go on only if the message is the first on its channel.
  if (head == nullptr || head->number != id.number) {
    return fail(Errc::InvalidState, text("{}: this message is not the next one on its channel; "
                                         "messages on a channel are delivered in order",
                                         to_text(Action(action))));
  }
  /// Go on only if the network link is not cut.
  if (network_.is_cut(id.from, id.to)) {
    return fail(Errc::InvalidState, text("{}: the link is cut", to_text(Action(action))));
  }
  /// Go on only if the recipient's process is not paused.
  if (is_paused(id.to)) {
    return fail(Errc::InvalidState,
                text("{}: n{} is paused and receives no messages until `thaw` resumes it",
                     to_text(Action(action)), id.to.no));
  }
  return {};
}

Result<void> World::act(ActionContext& effects, const Deliver& action) {
  const auto allowed = possible(action);
  if (!allowed) return allowed;
  const MessageId& id = action.message;
  const ChannelId channel{id.from, id.to, id.channel};
  unschedule_head(channel);
  now_ = std::max(now_, network_.front(channel)->due);
  const Packet packet = network_.take(id);
  schedule_head(channel);

  if (id.to.kind == Address::Kind::Client) {
    // A reset closes the connection, so the client's messages that are still in flight are lost.
    if (holds_alternative<server::ConnectionReset>(packet.payload)) {
      unschedule_head({id.to, id.from, server::Channel::Calls});
      network_.clear(id.to, id.from);
    }
    Effects member_effects = client_step(effects, id.to.no);
    edit_client(id.to.no).receive(member_effects, packet, reachability(id.to.no));
    do_client_work(effects, member_effects, id.to.no);
    return {};
  }
  Effects member_effects = effects.step(*this, id.to.no);
  Member& member = edit_member(id.to.no);
  /// Go on only if the recipient is up.
  if (!member.up()) {
    if (id.from.kind == Address::Kind::Client) {
      member_effects.send(
          {id.to, id.from, server::Channel::Calls, server::ConnectionReset{.refused = true}});
    }
    fail_call(packet, true);
    flush(member_effects);
    return {};
  }
  // etcd's peer transport rejects a request whose cluster ID is not its own.
  if (recovery_ && id.from.kind == Address::Kind::Member && id.from.no <= members_.size()) {
    /// Go on only if the sender has the same cluster ID.
    if (members_[id.from.no - 1]->plan().cluster_id != member.plan().cluster_id) return {};
  }
  // The member was just down and refused the client's earlier packets, so the client will resend all of them.
  if (network_.is_reset(packet)) return {};
  if (id.from.kind == Address::Kind::Member &&
      holds_alternative<server::CallAnswer>(packet.payload))
    peer_streams_.set_idle_since(id.to.no, id.from.no, now_);
  const auto panic = panic_of(*this, [&] { deliver_to_member(member_effects, member, packet); });
  if (panic) panicked(id.to.no, *panic);
  flush(member_effects);
  refresh_member(id.to.no);
  return {};
}

Result<void> World::act(ActionContext& /*effects*/, const Drop& action) {
  if (network_.find(action.message) == nullptr) {
    return fail(Errc::NotFound, text("{}: no such message in flight", to_text(Action(action))));
  }
  const ChannelId channel{action.message.from, action.message.to, action.message.channel};
  unschedule_head(channel);
  fail_call(network_.take(action.message), false);
  schedule_head(channel);
  return {};
}

Result<void> World::act(ActionContext& /*effects*/, const Duplicate& action) {
  const InFlight* message = network_.find(action.message);
  if (message == nullptr) {
    return fail(Errc::NotFound, text("{}: no such message in flight", to_text(Action(action))));
  }
  const MessageId& id = action.message;
  const Packet copy{id.from, id.to, id.channel, message->payload};
  unschedule_head({id.from, id.to, id.channel});
  network_.send(copy, message->due);
  schedule_head({id.from, id.to, id.channel});
  return {};
}

Result<void> World::act(ActionContext& effects, const RunLane& action) {
  if (action.member < 1 || action.member > members_.size()) {
    return fail(Errc::NotFound, text("there is no member n{}", action.member));
  }
  const Member& before = member(action.member);
  if (!can_take_steps(before)) {
    return fail(Errc::InvalidState, text("n{} is down", action.member));
  }
  const server::Readiness ready = readiness(before, action.lane);
  if (before.faults().paused) {
    return fail(Errc::InvalidState,
                text("n{} is paused and takes no steps until `thaw` resumes it", action.member));
  }
  if (!ready.enabled) {
    return fail(
        Errc::InvalidState,
        text("n{} {}: this lane (simulated goroutine) is idle or blocked, so it cannot take a step",
             action.member, server::to_text(action.lane)));
  }
  Member& member = edit_member(action.member);
  const server::Slot* slot = member.find_slot(action.lane);
  if (slot != nullptr && slot->scheduled) {
    now_ = std::max(now_, slot->due);
    event_queue_.erase(EventQueueKey{slot->due,
                                     {.kind = Subject::Kind::Lane,
                                      .channel = {},
                                      .owner = action.member,
                                      .lane = action.lane,
                                      .number = 0}});
    member.edit_slot(action.lane).scheduled = false;
  }
  Effects member_effects = effects.step(*this, action.member);
  const auto panic = panic_of(*this, [&] {
    const bool exits = action.lane.kind == server::LaneKind::Node && member.faults().stops_by &&
                       server::may_exit(member, member_effects.now());
    exits ? exit_process(member_effects, action.member)
          : run_member_lane(member_effects, member, action.lane);
  });
  if (panic) panicked(action.member, *panic);
  flush(member_effects);
  // With many watchers nearly every step is a send loop's, and no fixed lane waits for one.
  if (action.lane.kind == server::LaneKind::StreamSend && !panic &&
      !config_.settings.hashes_prose()) {
    for (const server::LaneId& lane : member.take_touched())
      refresh_lane(action.member, member, lane);
  } else {
    refresh_member(action.member);
  }
  return {};
}

Result<void> World::act(ActionContext& effects, const Submit& action) {
  if (action.client == 0) return fail(Errc::InvalidArgument, "clients are named c1, c2, ...");
  const auto* external_client = get_if<client::ExternalClientCommand>(&action.command);
  if (external_client != nullptr && holds_alternative<client::ExternalClientLeft>(*external_client))
    return leave(action.client);
  const std::string* new_name = client::new_watch_name(action.command);
  for (const auto& [no, other] : clients_) {
    if (new_name == nullptr) break;
    if (other->has(*new_name)) {
      return fail(Errc::InvalidState, text("a watch named {} already exists", *new_name));
    }
  }
  if (const auto* pause = get_if<client::PauseWatch>(&action.command);
      pause != nullptr && pause->app_only) {
    const auto* owner = clients_.find(action.client);
    if (owner == nullptr || (*owner)->find_watch(pause->name) == nullptr) {
      return fail(Errc::InvalidArgument,
                  text("--app needs a watch that `watch` started, and {} is not one", pause->name));
    }
  }
  Effects member_effects = client_step(effects, action.client);
  edit_client(action.client).submit(member_effects, action.command, reachability(action.client));
  do_client_work(effects, member_effects, action.client);
  return {};
}

Result<void> World::act(ActionContext& effects, const ClientTimeout& action) {
  const auto* client = clients_.find(action.client);
  if (client == nullptr || !(*client)->open_calls().contains(action.call) ||
      !(*client)->calls().find(action.call)->has_deadline) {
    return fail(Errc::NotFound, text("the client c{} has no pending request {} that could time out",
                                     action.client, action.call));
  }
  now_ = std::max(now_, (*client)->calls().find(action.call)->deadline);
  const std::uint32_t via = (*client)->calls().find(action.call)->via;
  if (is_up(server::member_address(via)) &&
      server::expire_call(edit_member(via), server::client_address(action.client), action.call)) {
    refresh_member(via);
  }
  if ((*client)->calls().find(action.call)->is_connecting)
    withdraw_request(action.client, via, action.call);
  Effects member_effects = client_step(effects, action.client);
  edit_client(action.client).time_out(member_effects, action.call, reachability(action.client));
  do_client_work(effects, member_effects, action.client);
  return {};
}

Result<void> World::act(ActionContext& effects, const ClientWake& action) {
  const auto* client = clients_.find(action.client);
  const Nanos* due = client == nullptr ? nullptr : (*client)->timers().find(action.timer);
  if (due == nullptr) {
    return fail(Errc::NotFound,
                "cannot fire the client timer named in this `wake` action: no such timer is set");
  }
  now_ = std::max(now_, *due);
  Effects member_effects = client_step(effects, action.client);
  edit_client(action.client).wake(member_effects, action.timer, reachability(action.client));
  do_client_work(effects, member_effects, action.client);
  return {};
}

Result<void> World::act(ActionContext& effects, const Crash& action) {
  if (action.member < 1 || action.member > members_.size()) {
    return fail(Errc::NotFound, text("there is no member n{}", action.member));
  }
  if (!member(action.member).up()) {
    return fail(Errc::InvalidState, text("n{} is already down", action.member));
  }
  Effects member_effects = effects.step(*this, action.member);
  unschedule_member(action.member);
  crash_member(edit_member(action.member), action.survivors);
  break_connections(member_effects, action.member);
  flush(member_effects);
  refresh_member(action.member);
  return {};
}

Result<void> World::act(ActionContext& effects, const Restart& action) {
  if (action.member < 1 || action.member > members_.size()) {
    return fail(Errc::NotFound, text("there is no member n{}", action.member));
  }
  if (member(action.member).up()) {
    return fail(Errc::InvalidState,
                text("n{} is already up; crash or stop it first", action.member));
  }
  if (!config_.program.empty() && action.force_new_cluster) {
    return fail(Errc::Unsupported,
                "--force-new-cluster applies only to the built-in etcd, not to your own Raft "
                "implementation (--program)");
  }
  const auto settings = server::with_flags(settings_of(action.member), action.flags);
  if (!settings) return fail(settings.error());
  if (action.as || action.bugs) {
    server::ClusterPlan plan = member(action.member).plan();
    if (action.as) plan.version = *action.as, plan.patch = action.patch;
    plan.bugs = action.bugs.value_or(plan.bugs);
    const auto fits = server::check_fits(plan.bugs, plan.version);
    if (!fits) return fits;
    edit_member(action.member).set_plan(std::move(plan));
  }
  if (!action.flags.empty()) own_settings_.put(action.member, *settings);
  Effects member_effects = effects.step(*this, action.member);
  const auto panic = panic_of(*this, [&] {
    if (is_wiped(member(action.member))) return start_on_empty_disk(member_effects, action.member);
    if (const std::string version = running_cluster_version(*this); !version.empty())
      server::recreate_empty_backend(member_effects, edit_member(action.member), version);
    if (action.force_new_cluster) {
      const Index alone_at = server::force_new_cluster(member_effects, edit_member(action.member));
      recovery_ = Recovery{steps_, now_, action.member, alone_at};
    }
    restart_member(member_effects, edit_member(action.member));
  });
  if (panic) panicked(action.member, *panic);
  track_peer_streams();
  flush(member_effects);
  refresh_member(action.member);
  return {};
}

void World::exit_process(Effects& effects, std::uint32_t no) {
  unschedule_member(no);
  server::exit_cleanly(effects, edit_member(no));
  break_connections(effects, no);
}

void World::take_down(const ActionContext& effects, std::uint32_t no) {
  Effects member_effects = effects.step(*this, no);
  unschedule_member(no);
  break_connections(member_effects, no);
  flush(member_effects);
}

void World::start_new(const ActionContext& effects, std::uint32_t no,
                      const std::optional<server::Membership>& cluster) {
  Effects member_effects = effects.step(*this, no);
  const auto panic =
      panic_of(*this, [&] { server::join(member_effects, edit_member(no), cluster); });
  if (panic) panicked(no, *panic);
  track_peer_streams();
  flush(member_effects);
  refresh_member(no);
}

void World::panicked(std::uint32_t no, const server::MemberPanic& panic) {
  unschedule_member(no);
  panic_member(edit_member(no), panic);
  const ConditionTrace untraced(nullptr);
  Effects effects(now_, config_.seed, config_.settings, nullptr);
  break_connections(effects, no);
  flush(effects);
}

}  // namespace orrery::sim
