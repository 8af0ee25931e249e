#include "script/scenario/step_spelling.h"

#include <algorithm>
#include <ranges>
#include <span>

#include "base/text.h"
#include "script/console/syntax/parser.h"
#include "script/faults/step_events.h"
#include "script/language/text/duration.h"
#include "script/scenario/own_snapshots.h"
#include "sim/replay.h"

namespace orrery::scenario {
namespace {

// A longer wait becomes `run`, and a wait for an event in its last instant. Counting all its events at each press of
// Step would be slow, and "the 212th heartbeat" says less than a time.
constexpr std::size_t kLongestCountedWait = 1'000;  // units: steps
constexpr Nanos kDefaultEventWait = seconds(30);

bool ends_an_instant(const sim::World& world) {
  const auto due = world.next_due();
  return !due || *due > world.now();
}

class StepSpeller {
 public:
  StepSpeller(sim::Timeline timeline, const StepsToSpell& steps)
      : timeline_(std::move(timeline)),
        steps_(steps),
        at_(steps.begin),
        world_(timeline_.world_at(at_)) {}

  // `waits_from` is where the wait begins that the first steps would extend, and `above` are the lines before it.
  std::optional<UserLines> spell(std::size_t waits_from, std::span<const UserLine> above,
                                 const ProgressCallback& progress) {
    waits_from_ = waits_from;
    above_ = above;
    const UserLines commands = recorded_lines(timeline_, steps_.begin, steps_.end);
    auto command = commands.begin();
    while (at_ < steps_.end) {
      if (!progress.lasts(at_, steps_.end)) return std::nullopt;
      while (command != commands.end() && command->begin < at_) ++command;
      const bool begins_command = command != commands.end() && command->begin == at_;
      if (!begins_command || !steps_.keeps_commands || !take_command(*command, progress))
        take_step();
    }
    add_wait();
    return std::move(out_);
  }

 private:
  const script::FiredFault* fired_at(std::size_t position) const {
    const auto found = std::ranges::find_if(steps_.fired, [&](const script::FiredFault& one) {
      return one.at <= position && position < one.at + one.actions;
    });
    return found == steps_.fired.end() ? nullptr : &*found;
  }

  // Plays the command, to see whether it still gives its steps. A rewind may have cut it short.
  bool take_command(const UserLine& recorded, const ProgressCallback& progress) {
    auto command = script::parse_command_text("", recorded.text);
    const auto kind = command ? kind_of(command->body) : std::nullopt;
    if (!kind || kind == UserLine::Kind::Cluster) return false;
    // The end of a timed fault is among the later steps, and gets its own line.
    const script::PlainCommand plain =
        script::without_duration(get<script::PlainCommand>(command->body));
    script::Interpreter run(sim::Timeline::continuing(world_));
    const std::size_t steps = recorded.end - at_;
    run.set_look_up([&] { return run.timeline().position() <= steps && progress.lasts(0, 0); });
    const bool has_failed =
        with_own_snapshot(run, run.execute({.place = {}, .body = plain})).error.has_value();
    if (has_failed || run.timeline().position() != steps) return false;
    for (std::size_t i = 1; i <= steps; ++i) {
      if (run.timeline().action_before(i) != timeline_.action_before(at_ + i)) return false;
    }
    world_ = run.world();
    add_line(script::to_text(plain), *kind, recorded.end);
    return true;
  }

  void take_step() {
    const sim::Action action = timeline_.action_before(at_ + 1);
    const bool needs_line = fired_at(at_) == nullptr && world_.next() != action;
    sim::walk_on(timeline_, at_, world_);
    if (!needs_line) {
      ++at_;
      return;
    }
    const auto* submit = get_if<sim::Submit>(&action);
    add_line(submit == nullptr ? "perform " + sim::to_text(action) : sent_only(*submit, action),
             submit == nullptr ? UserLine::Kind::Fault : UserLine::Kind::Request, at_ + 1);
  }

  static std::string sent_only(const sim::Submit& submit, const sim::Action& action) {
    const auto command = script::parse_command_text("", client::line_of(submit.command));
    const auto* plain = command ? get_if<script::PlainCommand>(&command->body) : nullptr;
    if (plain == nullptr || !plain->row->is_call) return "perform " + sim::to_text(action);
    script::PlainCommand out = *plain;
    out.arguments.set("--background", "true");
    if (submit.client != 1) out.arguments.set("--client", text("c{}", submit.client));
    return script::to_text(out);
  }

  void add_line(std::string text, UserLine::Kind kind, std::size_t end) {
    add_wait();
    out_.push_back({.text = std::move(text), .kind = kind, .begin = at_, .end = end});
    out_.back().is_recorded = true;
    waits_from_ = at_ = end;
  }

  // Spells the default steps from `waits_from_` to `at_`.
  void add_wait() {
    if (waits_from_ == at_) return;
    std::size_t end = at_;
    if (at_ - waits_from_ > kLongestCountedWait) {
      while (end > waits_from_ && !can_run_to(end)) --end;
      if (end > waits_from_) add_spelled(run_line(end), end);
    }
    if (waits_from_ == at_) return;
    // The wait is for the step that set a fault off, and returns after the fault.
    for (end = at_; end > waits_from_ + 1 && fired_at(end - 1) != nullptr;) --end;
    WaitEvents own;
    WaitEvents& waits = steps_.waits != nullptr ? *steps_.waits : own;
    const std::vector<script::StepEvent>& events = waits.at(timeline_, waits_from_, end);
    const bool is_telling = !events.empty() && events[0].kind < script::StepEvent::Kind::Failpoint;
    if (!is_telling && can_run_to(at_)) return add_spelled(run_line(at_), at_);
    const bool is_long = waits.duration() > kDefaultEventWait;
    add_spelled(text("until {}{}",
                     events.empty() ? text("steps >= {}", end) : script::to_text(events.front()),
                     is_long ? " within 1000h" : ""),
                at_);
  }

  bool can_run_to(std::size_t end) {
    const sim::World world = timeline_.world_at(end);
    return fired_at(end) == nullptr && ends_an_instant(world) &&
           world.now() > timeline_.world_at(waits_from_).now();
  }

  // The time of a `run` that took no step carries over to the next one (Interpreter::idle).
  std::int64_t start_of_run() {
    std::int64_t out = timeline_.world_at(waits_from_).now().value();
    for (std::size_t i = out_.empty() ? above_.size() : 0; i-- > 0;) {
      if (above_[i].end > above_[i].begin) break;
      const auto command = command_of(above_[i]);
      const script::Arguments* run = command ? script::arguments_of(command->body, "run") : nullptr;
      if (run != nullptr && above_[i].error.empty())
        out += run->duration("DURATION").value_or(Nanos(0)).value();
    }
    return out;
  }

  // With the roundest duration that ends before the next step is due.
  std::string run_line(std::size_t end) {
    const std::int64_t began = start_of_run();
    const sim::World world = timeline_.world_at(end);
    const std::int64_t least = world.now().value() - began;
    const std::int64_t limit = world.next_due().value_or(world.now()).value() - began;
    std::int64_t unit = seconds(1).value();
    const auto rounded = [&] { return (least + unit - 1) / unit * unit; };
    while (unit > 1 && rounded() >= limit) unit /= 10;
    return "run " + script::duration_text(Nanos(rounded()));
  }

  void add_spelled(std::string text, std::size_t end) {
    out_.push_back(
        {.text = std::move(text), .kind = UserLine::Kind::Wait, .begin = waits_from_, .end = end});
    out_.back().is_spelled = out_.back().is_recorded = true;
    waits_from_ = end;
  }

  sim::Timeline timeline_;
  const StepsToSpell& steps_;
  std::size_t at_;
  sim::World world_;
  std::size_t waits_from_ = 0;
  std::span<const UserLine> above_;
  UserLines out_;
};

}  // namespace

UserLines recorded_lines(const sim::Timeline& timeline, std::size_t begin, std::size_t end) {
  UserLines out;
  for (sim::BranchId id = timeline.branch(); end > begin; id = timeline.branches()[id].parent) {
    const sim::Branch& branch = timeline.branches()[id];
    for (std::size_t i = branch.commands.size(); i > 0 && end > begin; --i) {
      const sim::CommandMark& mark = branch.commands[i - 1];
      if (mark.at >= end) continue;
      if (mark.at >= begin) out.push_back({.text = mark.line, .begin = mark.at, .end = end});
      end = mark.at;
    }
    end = std::min(end, branch.fork);
  }
  std::ranges::reverse(out);
  return out;
}

bool spell_steps(const sim::Timeline& timeline, const StepsToSpell& steps, UserLines& lines,
                 const ProgressCallback& progress) {
  std::size_t kept = lines.size();
  const auto is_open = [&](const UserLine& line) {
    return line.is_spelled && (line.id == 0 || line.id >= steps.first_open_id);
  };
  while (kept > 0 && is_open(lines[kept - 1])) --kept;
  const auto more = StepSpeller(timeline, steps)
                        .spell(kept == lines.size() ? steps.begin : lines[kept].begin,
                               std::span(lines).first(kept), progress);
  if (!more) return false;
  const std::uint64_t id = kept == lines.size() ? 0 : lines[kept].id;
  lines.resize(kept);
  lines.insert(lines.end(), more->begin(), more->end());
  if (kept < lines.size()) lines[kept].id = id;
  return true;
}

}  // namespace orrery::scenario
