#include "search/outcomes/moments.h"

#include <algorithm>
#include <map>
#include <utility>

#include "base/strings/excerpt.h"
#include "base/text.h"
#include "debugger/lines/step_trace.h"
#include "narration/narration.h"
#include "search/outcomes/moment_words.h"
#include "sim/invariants/quiescence_check.h"
#include "sim/replay.h"
#include "sim/world_lookups.h"
#include "trace/step_event.h"

namespace orrery::outcomes {
namespace {

using LineKind = scenario::UserLine::Kind;

// Heartbeats carry a read's confirmation, so they count this soon after other work.
constexpr Nanos kAfterWork = millis(3);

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
    moment.next_member = run->member;
    // `hold` tells only handlers apart by their number.
    const bool is_of_one_call = run->lane.kind == server::LaneKind::Handler;
    moment.next_part = {
        .party = server::member_address(run->member),
        .lane = is_of_one_call ? run->lane : server::LaneId{.kind = run->lane.kind}};
  } else if (const auto* deliver = next ? get_if<sim::Deliver>(&*next) : nullptr) {
    const sim::MessageId& id = deliver->message;
    moment.next_member = id.to.kind == server::Address::Kind::Member ? id.to.no : 0;
    moment.next_part = {.party = id.from, .receiver = id.to};
  }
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
  out.label = step_label(before, action, after, events);
  add_targets(after, out);
  return out;
}

FaultMoment moment_between_lines(std::size_t line, const sim::World& world) {
  FaultMoment out{.line = line,
                  .position = static_cast<std::size_t>(world.steps()),
                  .label = "before it",
                  .sentence = "The line is about to start."};
  add_targets(world, out);
  return out;
}

}  // namespace

std::optional<std::vector<FaultMoment>> moments_of(const scenario::UserLines& lines,
                                                   std::size_t line, const script::Interpreter& run,
                                                   const ProgressCallback& progress) {
  const sim::Timeline& timeline = run.timeline();
  if (line == lines.size()) return std::vector{moment_between_lines(line, run.world())};
  if (lines[line].begin == lines[line].end) return std::vector<FaultMoment>();
  const auto [first, last] = window_of(lines, line, timeline);
  const auto fired = run.conditions().fired(timeline, SIZE_MAX);
  script::EventCounter counter(timeline, lines[line].begin);
  std::vector out{moment_between_lines(line, counter.world())};
  Nanos busy_until;
  std::map<std::string, std::size_t> label_counts;
  while (counter.position() < last) {
    if (!progress.lasts(0, 0)) return std::nullopt;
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
    out.back().label = repeated_label(out.back().label, ++label_counts[out.back().label]);
    out.back().line = line;
    out.back().position = at;
  }
  return out;
}

FaultMoment idle_moment(const FaultMoment& earlier, std::size_t position,
                        const scenario::UserLines& lines, const sim::Timeline& timeline) {
  FaultMoment out{.line = earlier.line, .position = position, .is_idle = true};
  while (lines[out.line].end < position) ++out.line;
  add_targets(sim::Timeline(timeline).world_at(position), out);
  return out;
}

std::string anchored(const FaultMoment& moment, const AddedFault& fault) {
  const std::string command = command_of(fault, moment.revision);
  if (moment.is_idle) return text("when steps >= {} {}", moment.position, command);
  return moment.event ? text("when {} {}", to_text(*moment.event), command) : command;
}

std::string describe(const AddedFault& fault, const FaultMoment& moment,
                     const scenario::UserLines& lines) {
  if (moment.event) return text("{}, after {}", words_of(fault), moment.label);
  if (moment.line == lines.size()) return words_of(fault) + ", after the last line";
  return text("{}, {} {}", words_of(fault), moment.is_idle ? "during" : "before",
              excerpt(lines[moment.line].text));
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
