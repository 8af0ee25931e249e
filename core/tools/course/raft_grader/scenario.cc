// Implements a scenario's verdict, scheduling and faults.
#include "course/raft_grader/scenario.h"

#include <algorithm>

#include "base/text.h"
#include "narration/list_format.h"

namespace orrery::course::raft_grader {

namespace {

// For one wait. The labs state these limits, which end a message storm or a timer that fires forever.
constexpr std::uint64_t kMaxMessagesPerWait = 5'000;
constexpr std::size_t kMaxEventsPerWait = 30'000;

sim::ChannelId link_between(Node from, Node to) {
  return {server::member_address(from), server::member_address(to), server::Channel::General};
}

bool is_among(const Group& group, Node node) {
  return std::ranges::find(group, node) != group.end();
}

}  // namespace

std::string names_of(const Group& group) {
  std::vector<std::string> names(group.size());
  std::ranges::transform(group, names.begin(), [](Node node) { return text("n{}", node); });
  return narration::format_list(names);
}

std::string duration_text(Duration time) {
  const Duration milliseconds = time / kMillisecond;
  return milliseconds < 10'000 ? text("{} ms", milliseconds) : text("{} s", milliseconds / 1'000);
}

Scenario::Scenario(const sim::WorldConfig& config, sim::ExternalNodeInterface programs,
                   Timing timing, int attempt)
    : cluster_(config, std::move(programs)), timing_(timing), attempt_(attempt) {}

// -- the verdict

void Scenario::begin_test() {
  if (!is_running()) return;
  is_testing_ = true;
  test_begin_ = cluster_.actions().size();
}

void Scenario::fail_with(SafetyEventKind what, const std::string& why, bool has_no_leader) {
  if (!is_running()) return;
  cluster_.find({.what = what,
                 .why = why,
                 .step = cluster_.actions().size(),
                 .has_no_leader = has_no_leader});
}

void Scenario::expect(bool holds, const std::string& why) {
  if (!holds) fail_with(SafetyEventKind::Unexpected, why);
}

void Scenario::need(bool holds, std::string_view what) {
  if (!holds && is_running()) missed_ = what;
}

void Scenario::merge(const Scenario& copy) {
  if (copy.failure() && copy.failure()->what != SafetyEventKind::DiskFull) *this = copy;
}

// -- observations

Group Scenario::all_but(const Group& some) const {
  Group out;
  for (Node node = 1; node <= world().member_count(); ++node) {
    if (!is_among(some, node)) out.push_back(node);
  }
  return out;
}

bool Scenario::leads(Node node) const {
  return is_up(node) && world().member(node).running().raft.is_leader();
}

bool Scenario::is_candidate(Node node) const {
  return is_up(node) && world().member(node).running().raft.role() == raft::RoleName::Candidate;
}

std::uint64_t Scenario::term(Node node) const {
  return is_up(node) ? world().member(node).running().raft.term().value() : 0;
}

Node Scenario::leader(const Group& group) const {
  std::uint64_t latest = 0;
  for (const Node node : group) latest = std::max(latest, term(node));
  const auto found =
      std::ranges::find_if(group, [&](Node node) { return leads(node) && term(node) == latest; });
  return found == group.end() ? 0 : *found;
}

std::uint64_t Scenario::applied(Node node) const {
  const auto& entries = world().member(node).program()->applied;
  return entries.empty() ? 0 : entries.back().index;
}

std::uint64_t Scenario::sent(Node from, Node to) const {
  const sim::ChannelState* channel = world().network().channels().find(link_between(from, to));
  return channel == nullptr ? 0 : channel->sent;
}

// -- time

bool Scenario::is_paused(Node node) const {
  const auto found = paused_.find(node);
  return found != paused_.end() && found->second <= now();
}

std::optional<sim::Action> Scenario::next() {
  if (is_running()) delayed_.arrange(cluster_);
  while (is_running()) {
    auto action = world().next();
    const auto* lane = action ? get_if<sim::RunLane>(&*action) : nullptr;
    if (lane == nullptr || lane->lane.kind != server::LaneKind::Timer) return action;
    const auto paused = paused_.find(lane->member);
    if (paused == paused_.end() || world().next_due()->value() < paused->second) return action;
    if (!cluster_.perform(sim::Hold{.what = *lane})) break;
  }
  return std::nullopt;
}

// A program may save, reply or apply on a timer, so a paused member's timers run for a moment after a message. That is
// safe after a message from its leader, which resets the election timer. After a candidate's it is only a fallback.
void Scenario::note_delivery(const sim::MessageId& message) {
  ++deliveries_;
  const Node from = message.from.no;
  const Node to = message.to.no;
  const bool is_from_leader = leads(from) && term(from) >= term(to);
  const bool is_campaigning = is_candidate(from) || !paused_.contains(from);  // or in a pre-vote
  if (paused_.contains(to) && (is_from_leader || (attempt_ > 0 && is_campaigning))) wake(to);
}

void Scenario::wake(Node node) {
  if (is_paused(node)) release_timers(node);
  paused_[node] = now() + std::min(timing_.heartbeat, timing_.election / 4);
}

void Scenario::perform(const sim::Action& action) {
  if (!is_running()) return;
  const auto* deliver = get_if<sim::Deliver>(&action);
  if (deliver != nullptr && recorded_.contains(channel_of(deliver->message))) {
    delay_copy(deliver->message, DelayedMessages::kUntilReleased);
  }
  if (!cluster_.perform(action)) return;
  if (deliver == nullptr) return;
  if (deliver->message.channel == server::Channel::General) note_delivery(deliver->message);
  if (deliver->message.to.kind == server::Address::Kind::Client) last_response_ = now();
}

bool Scenario::wait(const Condition& condition, Duration limit) {
  const Duration begin = now();
  const std::uint64_t messages = deliveries_;
  const std::size_t events = cluster_.answers();
  while (is_running()) {
    if (condition()) return true;
    const auto action = next();
    if (!action || world().next_due()->value() > begin + limit) {
      if (now() < begin + limit) perform(sim::Wait{.until = Nanos(begin + limit)});
      return false;
    }
    perform(*action);
    if (deliveries_ - messages > kMaxMessagesPerWait ||
        cluster_.answers() - events > kMaxEventsPerWait) {
      is_storm_ = is_running();
      fail_with(
          SafetyEventKind::Silence,
          text("Expected the members to become idle, but within {} they handled {} events, "
               "including {} messages. Does a reply always trigger another request?",
               duration_text(now() - begin), cluster_.answers() - events, deliveries_ - messages));
    }
  }
  return false;
}

void Scenario::run(Duration time) {
  wait([] { return false; }, time);
}

// A sentence with a space before it, or nothing.
std::string Scenario::why_stuck(const Group& group) const {
  const auto is_set = [](const auto& timer) { return timer.second.due.has_value(); };
  for (const Node node : group) {
    if (!is_up(node) || std::ranges::any_of(world().member(node).program()->timers, is_set))
      continue;
    return text(" No timer of n{} is running, so it never {}.", node,
                leads(node) ? "sends another heartbeat" : "starts an election");
  }
  return {};
}

void Scenario::expect_soon(const Condition& condition, const std::string& what) {
  if (wait(condition, timing_.time_limit())) return;
  fail_with(SafetyEventKind::Silence,
            text("Expected {}, but that did not happen within {}.{}", what,
                 duration_text(timing_.time_limit()), why_stuck(all())));
}

// -- faults

void Scenario::cut(Node from, Node to) {
  const sim::ChannelId link = link_between(from, to);
  if (world().network().is_cut(link.from, link.to)) return;
  perform(sim::Cut{link.from, link.to});
  const sim::ChannelState* channel = world().network().channels().find(link);
  if (channel == nullptr) return;
  const auto in_flight = channel->queue;  // a copy, because dropping changes the queue
  for (const sim::InFlight& one : in_flight) {
    const sim::MessageId message{link.from, link.to, link.channel, one.number};
    if (!delayed_.is_delayed(message)) perform(sim::Drop{.message = message});
  }
}

void Scenario::heal(Node from, Node to) {
  const sim::ChannelId link = link_between(from, to);
  if (world().network().is_cut(link.from, link.to)) perform(sim::HealLink{link.from, link.to});
}

void Scenario::connect(const Group& group) {
  for (const Node from : all()) {
    for (const Node to : all_but({from})) {
      is_among(group, from) && is_among(group, to) ? heal(from, to) : cut(from, to);
    }
  }
}

void Scenario::connect_star(Node center, const Group& others) {
  const auto is_spoke = [&](Node a, Node b) { return a == center && is_among(others, b); };
  for (const Node from : all()) {
    for (const Node to : all_but({from})) {
      is_spoke(from, to) || is_spoke(to, from) ? heal(from, to) : cut(from, to);
    }
  }
}

void Scenario::keep_only(const Group& group) {
  connect(group);
  pause(all_but(group));
  resume(group);
}

void Scenario::block(Node from, Node to) {
  delayed_.block(link_between(from, to));
}

void Scenario::record(Node from, Node to) {
  recorded_.insert(link_between(from, to));
}

void Scenario::release(Node from, Node to) {
  delayed_.release(link_between(from, to));
}

void Scenario::delay_copy(const sim::MessageId& message, Duration until) {
  if (is_running()) delayed_.delay_copy(cluster_, message, until);
}

void Scenario::pause(const Group& group) {
  for (const Node node : group) paused_[node] = 0;
}

void Scenario::release_timers(Node node) {
  const auto held = world().held();  // a copy, because releasing changes it
  for (const auto& [subject, is_held] : held) {
    const bool is_timer =
        subject.kind == sim::Subject::Kind::Lane && subject.lane.kind == server::LaneKind::Timer;
    if (!is_timer || subject.owner != node || !is_running()) continue;
    cluster_.perform(sim::ReleaseHold{.what = sim::RunLane{.member = node, .lane = subject.lane}});
  }
}

void Scenario::resume(const Group& group) {
  for (const Node node : group) {
    if (paused_.erase(node) > 0) release_timers(node);
  }
}

void Scenario::stall_disk(Node node, bool is_stalled) {
  const sim::RunLane disk{.member = node,
                          .lane = {.kind = server::LaneKind::Disk, .no = 0, .choice = 0}};
  is_stalled ? perform(sim::Hold{.what = disk}) : perform(sim::ReleaseHold{.what = disk});
}

void Scenario::crash(Node node) {
  if (!is_up(node)) return;
  perform(sim::Crash{.member = node, .survivors = {}});
  stall_disk(node, false);
}

void Scenario::restart(Node node) {
  if (!is_up(node)) perform(sim::Restart{.member = node});
}

void Scenario::restore() {
  stop_recording();
  delayed_.release_all();
  for (const Node node : all()) {
    stall_disk(node, false);
    restart(node);
  }
  keep_only(all());
}

}  // namespace orrery::course::raft_grader
