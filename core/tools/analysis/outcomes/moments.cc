#include "analysis/outcomes/moments.h"

#include <algorithm>
#include <array>
#include <map>
#include <utility>

#include "base/text.h"
#include "debugger/lines/step_trace.h"
#include "explain/narration/narration.h"
#include "explain/trace/step_event.h"
#include "sim/invariants/quiescence_check.h"
#include "sim/replay.h"
#include "sim/world_lookups.h"

namespace orrery::outcomes {
namespace {

using LineKind = scenario::UserLine::Kind;

// Heartbeats carry a read's confirmation, so they count this soon after other work.
constexpr Nanos kAfterWork = millis(3);

constexpr auto kStageLabels = std::to_array<std::pair<std::string_view, std::string_view>>({
    {"received", "receives it"},
    {"proposed", "proposes it"},
    {"appended", "has it"},
    {"synced", "has it on disk"},
    {"committed", "hears of the commit"},
    {"applied", "applies it"},
    {"confirmed", "has the read index"},
    {"responded", "answers"},
    {"elected", "is elected"},
});

bool sets_off_work(const scenario::UserLine& line) {
  return line.kind == LineKind::Request || line.kind == LineKind::Fault;
}

// A compaction is over only once its end is on disk, which waits for the backend's next commit.
bool is_compacting(const sim::World& before, const sim::World& now) {
  const server::VolatileState* was = sim::find_furthest(before);
  return was != nullptr &&
         std::ranges::any_of(sim::all_running(now), [&](const server::VolatileState* memory) {
           return memory->store.compact_revision() > was->store.compact_revision() &&
                  memory->backend.pending() > 0;
         });
}

bool commits_backend(const sim::World& before, const sim::Action& action) {
  const auto* run = get_if<sim::RunLane>(&action);
  return run != nullptr && run->lane.kind == server::LaneKind::Commit &&
         before.member(run->member).running().backend.pending() > 0;
}

// Where the work of a request or a fault ends.
std::size_t end_of_work(const scenario::UserLines& lines, std::size_t line,
                        const sim::Timeline& timeline) {
  std::size_t last = line;
  while (last + 1 < lines.size() && !sets_off_work(lines[last + 1])) ++last;
  std::size_t at = lines[line].end;
  if (at == lines[last].end) return at;
  sim::Timeline copy = timeline;
  const sim::World before = copy.world_at(lines[line].begin);
  sim::World world = copy.world_at(at);
  for (; at < lines[last].end && (!invariants::is_settled(world) || is_compacting(before, world));
       ++at)
    sim::walk_on(timeline, at, world);
  return at;
}

std::pair<std::size_t, std::size_t> window_of(const scenario::UserLines& lines, std::size_t line,
                                              const sim::Timeline& timeline) {
  if (sets_off_work(lines[line])) return {lines[line].begin, end_of_work(lines, line, timeline)};
  std::size_t owner = line;
  while (owner > 0 && !sets_off_work(lines[owner])) --owner;
  const std::size_t taken = owner == 0 ? 0 : end_of_work(lines, owner, timeline);
  return {std::max(lines[line].begin, taken), lines[line].end};
}

void add_targets(const sim::World& world, FaultMoment& moment) {
  moment.time = world.now();
  moment.leader = sim::leader_number(world);
  const server::VolatileState* furthest = sim::find_furthest(world);
  moment.revision = furthest == nullptr ? 1 : furthest->store.current_revision();
  const auto next = world.next();
  if (const auto* run = next ? get_if<sim::RunLane>(&*next) : nullptr) {
    const bool is_of_one_call = run->lane.kind == server::LaneKind::Handler;
    moment.next_member = run->member;
    moment.next_part =
        text("n{} {}", run->member,
             is_of_one_call ? to_text(run->lane) : std::string(to_text(run->lane.kind)));
  } else if (const auto* deliver = next ? get_if<sim::Deliver>(&*next) : nullptr) {
    const sim::MessageId& id = deliver->message;
    moment.next_member = id.to.kind == server::Address::Kind::Member ? id.to.no : 0;
    moment.next_part = text("{}->{}", server::to_text(id.from), server::to_text(id.to));
  }
}

// "n1 has it", from the event that names a member.
std::string stage_label(const std::vector<script::StepEvent>& events) {
  for (const script::StepEvent& event : events) {
    if (event.kind > script::StepEvent::Kind::Election) break;
    if (event.name == "committed" || event.name == "answered") return event.name;
    const std::size_t colon = event.name.find(':');
    if (colon == std::string::npos) continue;
    for (const auto& [stage, label] : kStageLabels) {
      if (event.name.substr(colon + 1) == stage)
        return text("{} {}", event.name.substr(0, colon), label);
    }
  }
  return {};
}

// A Raft message goes by its type alone.
std::string message_label(const server::Payload& payload) {
  const std::string all = server::describe(payload);
  return holds_alternative<raftpb::Message>(payload) ? all.substr(0, all.find(' ')) : all;
}

// "n1 sends MsgProp": a message that has left survives its sender.
std::string sending_label(const sim::World& before, const sim::World& after, std::uint32_t actor) {
  for (const auto& [id, channel] : after.network().channels()) {
    if (id.from != server::member_address(actor) || channel.queue.empty()) continue;
    const sim::ChannelState* was = before.network().channels().find(id);
    if (was != nullptr && was->sent == channel.sent) continue;
    const auto* message = get_if<raftpb::Message>(&channel.queue.back().payload);
    if (message == nullptr) continue;
    if (message->type == raftpb::MessageType::Prop) return text("n{} forwards it", actor);
    if (message->type != raftpb::MessageType::App)
      return text("n{} sends {}", actor, message_label(channel.queue.back().payload));
    if (message->entries.empty()) return text("n{} announces the commit", actor);
    return text("n{} sends {}", actor,
                message->entries.back().data.empty() ? "its no-op" : "the entry");
  }
  return {};
}

FaultMoment moment_after(const sim::World& before, const sim::Action& action,
                         const sim::World& after, const std::vector<script::StepEvent>& events,
                         std::string sentence) {
  FaultMoment out{.event = events.front(), .sentence = std::move(sentence)};
  for (const script::StepEvent& event : events) {
    const bool is_better = !out.failpoint || event.occurrence < out.failpoint->occurrence;
    if (event.kind == script::StepEvent::Kind::Failpoint && is_better) out.failpoint = event;
  }
  if (out.event->kind == script::StepEvent::Kind::Failpoint) out.event = out.failpoint;
  const server::Address place = trace::place_of_action(action);
  out.actor = place.kind == server::Address::Kind::Member ? place.no : 0;
  out.commits_backend = commits_backend(before, action);
  out.label = stage_label(events);
  if (out.label.empty()) out.label = sending_label(before, after, out.actor);
  if (const auto* run = get_if<sim::RunLane>(&action); run != nullptr && out.label.empty()) {
    const std::string phase(server::position_of(before.member(run->member), run->lane));
    out.has_raw_label = !phase.ends_with("sync-meta");
    out.label = !out.has_raw_label
                    ? text("n{}'s batch is on disk", run->member)
                    : text("n{} runs {} ({})", run->member, to_text(run->lane.kind), phase);
  }
  if (const auto* arrival = get_if<sim::Deliver>(&action);
      arrival != nullptr && out.label.empty()) {
    out.has_raw_label = true;
    out.label = text("{} gets {}", server::to_text(place),
                     message_label(before.network().find(arrival->message)->payload));
  }
  if (out.label.empty())
    out.label = holds_alternative<sim::Submit>(action) ? "sent" : "a timer fires";
  add_targets(after, out);
  return out;
}

}  // namespace

std::vector<FaultMoment> moments_of(const scenario::UserLines& lines, std::size_t line,
                                    const script::Interpreter& run) {
  const sim::Timeline& timeline = run.timeline();
  if (lines[line].begin == lines[line].end) return {};
  const auto [first, last] = window_of(lines, line, timeline);
  const auto fired = run.conditions().fired(timeline, SIZE_MAX);
  script::EventCounter counter(timeline, lines[line].begin);
  std::vector<FaultMoment> out{{.line = line,
                                .position = counter.position(),
                                .label = "before it",
                                .sentence = "The line is about to start."}};
  add_targets(counter.world(), out.front());
  Nanos busy_until;
  std::map<std::string, std::size_t> label_counts;
  while (counter.position() < last) {
    const sim::World before = counter.world();
    const std::vector<script::StepEvent> events = counter.step(timeline);
    const std::size_t at = counter.position();
    const auto is_in_fault = [&](const script::FiredFault& one) {
      return one.at <= at && at <= one.at + one.actions;
    };
    const bool is_in_own_fault = lines[line].kind == LineKind::Fault && at < lines[line].end;
    if (at <= first || events.empty() || is_in_own_fault || std::ranges::any_of(fired, is_in_fault))
      continue;
    const sim::Action action = timeline.action_before(at);
    narration::Sentence sentence = narration::narrate(before, action, counter.world()).sentence;
    const bool is_quiet =
        sentence.rank == narration::Rank::Quiet && !commits_backend(before, action);
    if (!is_quiet) busy_until = counter.world().now() + kAfterWork.value();
    if (is_quiet && counter.world().now() > busy_until) continue;
    out.push_back(moment_after(before, action, counter.world(), events, std::move(sentence.text)));
    const std::size_t times = ++label_counts[out.back().label];
    if (times > 1) out.back().label += text(" (#{})", times);
    out.back().line = line;
    out.back().position = at;
  }
  return out;
}

std::string anchored(const FaultMoment& moment, const std::string& fault) {
  return moment.event ? text("when {} {}", to_text(*moment.event), fault) : fault;
}

std::string source_of_step(const sim::Timeline& timeline, std::size_t position) {
  if (position == 0) return {};
  const debugger::StepTrace trace = debugger::trace_step(
      sim::Timeline(timeline).world_at(position - 1), timeline.action_before(position));
  const auto line = debugger::work_line(trace);
  if (!line) return {};
  const std::string_view file = line->file;
  return text("{}:{}", file.substr(file.rfind('/') + 1), line->line);
}

}  // namespace orrery::outcomes
