#include "script/faults/step_events.h"

#include <algorithm>
#include <array>
#include <ranges>

#include "base/strings/excerpt.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "server/simulator/crash_points.h"
#include "sim/replay.h"
#include "sim/world_lookups.h"

namespace orrery::script {
namespace {

// An older request has no stage left to wait for, and finding that out would take a long replay.
constexpr std::size_t kLastRequestReach = 4'000;  // units: steps

struct RequestStage {
  trace::TraceStage stage;
  std::string_view name;
  std::string_view anywhere;  // its description without a member; empty = it needs one
  std::string_view on_member;
};

constexpr std::array kRequestStages{
    RequestStage{trace::TraceStage::Committed, "committed", "the request is committed",
                 "knows that the request is committed"},
    RequestStage{trace::TraceStage::Received, "received", "a member receives the request",
                 "receives the request"},
    RequestStage{trace::TraceStage::Proposed, "proposed", "the request is proposed",
                 "proposes the request"},
    RequestStage{trace::TraceStage::Appended, "appended", "the leader appends the request",
                 "has the request in its log"},
    RequestStage{trace::TraceStage::Synced, "synced", "", "has the request on disk"},
    RequestStage{trace::TraceStage::Applied, "applied", "", "has applied the request"},
    RequestStage{trace::TraceStage::ReadIndexKnown, "confirmed", "the read is confirmed",
                 "learns the read index"},
    RequestStage{trace::TraceStage::Responded, "responded", "", "answers the client"},
    RequestStage{trace::TraceStage::Delivered, "answered", "the client has its answer", ""},
};

const RequestStage* stage_named(std::string_view name) {
  const auto found = std::ranges::find(kRequestStages, name, &RequestStage::name);
  return found == kRequestStages.end() ? nullptr : &*found;
}

// The points of gofail at which a member can be stopped.
const std::vector<server::CrashPoint>& real_failpoints() {
  static const std::vector<server::CrashPoint> all = [] {
    std::vector<server::CrashPoint> out;
    for (const std::string& name : server::crash_point_names()) {
      const auto point = server::find_crash_point(name);
      if (point && !name.contains('.') && !point->is_after_phase) out.push_back(*point);
    }
    return out;
  }();
  return all;
}

void add_lane_events(const sim::World& world, const sim::RunLane& run,
                     std::vector<StepEvent>& out) {
  const server::Member& member = world.member(run.member);
  const std::string_view lane = to_text(run.lane.kind);
  std::string phase = server::position_of(member, run.lane);
  const auto may_be_here = [&](const server::CrashPlace& place) {
    return (place.lane == lane || place.lane == "commit") && phase.ends_with(place.phase);
  };
  // The commit lane passes its first failpoint every 100 ms, even with nothing to commit.
  const bool is_idle = phase == "idle" && member.running().backend.pending() == 0;
  for (const server::CrashPoint& point : real_failpoints()) {
    if (is_idle || std::ranges::none_of(point.places, may_be_here)) continue;
    if (server::is_at(member, run.lane, point, world.settings_of(run.member)))
      out.push_back({text("n{}:{}", run.member, point.name), 1, StepEvent::Kind::Failpoint});
  }
  std::erase(phase, ':');
  std::ranges::replace(phase, ' ', '-');
  out.push_back({text("n{}:{}.{}", run.member, lane, phase)});
}

std::string message_event(const sim::World& world, const sim::MessageId& id) {
  const server::Payload& payload = world.network().find(id)->payload;
  std::string kind = "message";
  if (holds_alternative<raftpb::Message>(payload)) kind = server::describe(payload);
  if (id.from.kind == server::Address::Kind::Client) kind = "request";
  if (id.to.kind == server::Address::Kind::Client) kind = "response";
  return text("{}:{}", server::to_text(id.to), kind.substr(0, kind.find(' ')));
}

void add_next_step_events(const sim::World& world, std::vector<StepEvent>& out) {
  const auto next = world.next();
  if (!next) return;
  if (const auto* run = get_if<sim::RunLane>(&*next)) return add_lane_events(world, *run, out);
  const auto* deliver = get_if<sim::Deliver>(&*next);
  out.push_back({deliver != nullptr ? message_event(world, deliver->message)
                                    : text("c{}:timer", sim::client_reached_by(*next))});
}

std::size_t before_last_request(const sim::Timeline& timeline, std::size_t from) {
  for (std::size_t at = from; at > 0 && from - at < kLastRequestReach; --at) {
    if (holds_alternative<sim::Submit>(timeline.action_before(at))) return at - 1;
  }
  return from;
}

std::string ordinal_time(std::uint64_t occurrence) {
  if (occurrence == 1) return {};
  const std::uint64_t last = occurrence % 100 / 10 == 1 ? 0 : occurrence % 10;
  constexpr std::array kSuffixes{"th", "st", "nd", "rd"};
  return text(" for the {}{} time", occurrence, kSuffixes.at(last < 4 ? last : 0));
}

}  // namespace

std::string to_text(const StepEvent& event) {
  return event.occurrence == 1 ? event.name : text("{}#{}", event.name, event.occurrence);
}

Result<StepEvent> parse_event(std::string_view word) {
  const std::size_t hash = std::min(word.find('#'), word.size());
  StepEvent out{.name = std::string(word.substr(0, hash))};
  if (hash < word.size()) out.occurrence = whole_number(word.substr(hash + 1)).value_or(0);
  if (out.occurrence == 0) {
    return fail(Errc::InvalidArgument, text("expected #1, #2, ... in {}", excerpt(word)));
  }
  const std::string what = out.name.substr(out.name.find(':') + 1);
  const RequestStage* stage = stage_named(what);
  if (stage != nullptr && (what == out.name || !stage->on_member.empty())) {
    out.kind = StepEvent::Kind::Request;
  } else if (what == "elected") {
    out.kind = StepEvent::Kind::Election;
  } else if (std::ranges::count(real_failpoints(), what, &server::CrashPoint::name) > 0) {
    out.kind = StepEvent::Kind::Failpoint;
  } else if (!what.starts_with("Msg") && !what.contains('.') && what != "request" &&
             what != "response" && what != "message" && what != "timer") {
    return fail(Errc::NotFound,
                text("{} is no event; expected a stage of the request (n1:received, n1:synced, "
                     "n1:applied), a failpoint (n1:walBeforeSync), a phase (n1:apply.change) or a "
                     "message (n1:MsgApp)",
                     excerpt(word)));
  }
  return out;
}

std::string describe(const StepEvent& event) {
  const std::size_t colon = event.name.find(':');
  const std::string party = colon == std::string::npos ? "" : event.name.substr(0, colon);
  const std::string what = event.name.substr(colon + 1);
  std::string out = text("a {} is about to reach {}", what, party);
  if (event.kind == StepEvent::Kind::Request) {
    const RequestStage& stage = *stage_named(what);
    out = party.empty() ? std::string(stage.anywhere) : text("{} {}", party, stage.on_member);
  } else if (event.kind == StepEvent::Kind::Election) {
    out = (party.empty() ? "a leader" : party) + " is elected";
  } else if (event.kind == StepEvent::Kind::Failpoint) {
    out = text("{} is at the failpoint {}", party, what);
  } else if (what == "timer") {
    out = text("{}'s timer is about to fire", party);
  } else if (what.contains('.')) {
    out = text("{} is about to run {}", party, what);
  }
  return out + ordinal_time(event.occurrence);
}

EventCounter::EventCounter(const sim::Timeline& timeline, std::size_t from)
    : start_(before_last_request(timeline, from)),
      from_(from),
      position_(start_),
      world_(sim::Timeline(timeline).world_at(position_)),
      requests_(world_) {
  count_from(timeline, from);
}

bool EventCounter::count_from(const sim::Timeline& timeline, std::size_t from) {
  if (from < position_ || before_last_request(timeline, from) != start_) return false;
  from_ = from;
  while (position_ < from_) step(timeline);
  counts_.clear();
  return true;
}

std::vector<StepEvent> EventCounter::step(const sim::Timeline& timeline) {
  const sim::World before = world_;
  sim::walk_on(timeline, position_++, world_);
  const sim::Action action = timeline.action_before(position_);
  const std::size_t known = requests_.all().size();
  requests_.observe(narration::StepScene(before, action, world_), position_);
  if (holds_alternative<sim::Submit>(action) && requests_.all().size() > known &&
      !is_subject_final_) {
    subject_ = requests_.all()[known].no;
    is_subject_final_ = position_ > from_;
    stage_counts_.clear();
  }
  std::vector<StepEvent> out;
  add_stages(out);
  const std::uint32_t leader = sim::leader_number(world_);
  const server::VolatileState* was = sim::find_running(before, leader);
  if (was != nullptr && !was->raft.is_leader()) {
    out.push_back({"elected", 1, StepEvent::Kind::Election});
    out.push_back({text("n{}:elected", leader), 1, StepEvent::Kind::Election});
  }
  add_next_step_events(world_, out);
  for (StepEvent& one : out) {
    one.occurrence = ++(one.kind == StepEvent::Kind::Request ? stage_counts_ : counts_)[one.name];
  }
  return out;
}

void EventCounter::add_stages(std::vector<StepEvent>& out) const {
  if (subject_ == 0) return;
  const auto add = [&](std::string name) {
    if (std::ranges::count(out, name, &StepEvent::name) == 0)
      out.push_back({std::move(name), 1, StepEvent::Kind::Request});
  };
  for (const trace::RpcAttempt& attempt : requests_.at(subject_).attempts) {
    for (const trace::Milestone& one : attempt.milestones | std::views::reverse) {
      if (!attempt.aside.empty() || one.step != position_) break;
      const auto stage = std::ranges::find(kRequestStages, one.stage, &RequestStage::stage);
      if (stage == kRequestStages.end()) continue;
      const std::string name(stage->name);
      if (!stage->anywhere.empty() && !stage_counts_.contains(name)) add(name);
      if (!stage->on_member.empty()) add(text("n{}:{}", one.member, name));
    }
  }
}

bool EventCounter::step_to(const StepEvent& event, const sim::Timeline& timeline) {
  while (position_ < timeline.position()) {
    for (const StepEvent& one : step(timeline)) {
      if (one.name == event.name && one.occurrence == event.occurrence) return true;
    }
  }
  return false;
}

bool EventCounter::has_happened(const StepEvent& event) const {
  const auto found = stage_counts_.find(event.name);
  return found != stage_counts_.end() && found->second >= event.occurrence;
}

}  // namespace orrery::script
