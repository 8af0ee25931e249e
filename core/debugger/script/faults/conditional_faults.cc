#include "script/faults/conditional_faults.h"

#include <algorithm>
#include <utility>

#include "base/strings/excerpt.h"
#include "base/text.h"
#include "script/console/show/world_terms.h"
#include "script/console/syntax/command_table.h"
#include "script/console/syntax/parser.h"
#include "script/faults/step_events.h"
#include "script/language/expression/evaluate.h"
#include "script/language/text/duration.h"
#include "script/requests/client_submission.h"
#include "script/requests/member_references.h"

namespace orrery::script {
namespace {

// A paused client and a compaction are faults to the other clients. With `perform`, a fix can wait for its step.
bool may_be_injected(const PlainCommand& command) {
  return command.row->is_fault() || command.row->name == "compaction" ||
         command.arguments.has("ACTION");
}

Result<PlainCommand> parse_fault(const TextPlace& place, const std::string& line) {
  const auto command = parse_command(line_at(place, line));
  if (!command) return fail(command.error());
  const auto* plain = get_if<PlainCommand>(&command->body);
  if (plain != nullptr && may_be_injected(*plain)) return *plain;
  return fail_at(place, text("expected a fault such as hold, cut, partition or crash, found {}",
                             quoted(line)));
}

Result<PlainCommand> fault_in(const TextPlace& place, const std::string& line) {
  // No fault holds a command, and each failed attempt below would parse all that is nested in it again.
  if (const CommandRow* row = row_of(line_at(place, line));
      row != nullptr && row->holds_command()) {
    return fail_at(place, text("expected a fault such as hold, cut, partition or crash, found {}",
                               excerpt(line)));
  }
  auto fault = parse_fault(place, line);
  const std::size_t at = line.rfind(" for ");
  if (fault || at == std::string::npos || !parse_duration(line.substr(at + 5))) return fault;
  const auto alone = parse_fault(place, line.substr(0, at));
  if (!alone) return fault;
  return fail_at(place, text("`{}` is not allowed here: `{}` cannot have a duration, because "
                             "no command undoes it",
                             line.substr(at + 1), alone->row->name));
}

}  // namespace

DueFault due_fault(const PlainCommand& fault, const sim::World& world) {
  const auto command = resolved(without_duration(fault), world);
  if (!command) return {.line = to_text(without_duration(fault)), .actions = fail(command.error())};
  if (command->row->actions != nullptr)
    return {to_text(*command), command->row->actions(world, command->arguments)};
  if (command->arguments.has("ACTION")) {
    return {to_text(*command),
            sim::parse_action(command->arguments.text("ACTION"))
                .transform([](const sim::Action& action) { return Actions{.all = {action}}; })};
  }
  return {to_text(*command),
          submission_of(*command, world).transform([](const sim::Submit& submit) {
            return Actions{.all = {submit}};
          })};
}

Result<Condition> condition_of(const Arguments& arguments) {
  const Capture& written = *arguments.find("TEXT");
  auto fault = fault_in(written.place, written.text);
  if (!fault) return fail(fault.error());
  Condition out{.event = arguments.text("EVENT"), .fault = std::move(*fault)};
  out.line = to_text(PlainCommand{.row = find_command("when"), .arguments = arguments});
  if (out.event.empty()) {
    out.when = arguments.expression("EXPR");
    if (asks_about_history(out.when)) {
      return fail_at(arguments.find("EXPR")->place,
                     "`when` sees only the present state; to wait for a log line or an assertion, "
                     "put `until` with this condition before the fault");
    }
  } else if (const auto event = parse_event(out.event); !event) {
    return fail_at(arguments.find("EVENT")->place, event.error().detail);
  }
  return out;
}

void Conditions::add_at_cursor(Condition condition, const sim::Timeline& timeline) {
  if (condition.event.empty()) return add(std::move(condition));
  awaited_.push_back({std::move(condition), place_of_cursor(timeline)});
}

bool Conditions::knows_a_condition() const {
  return !waiting_.empty() || !awaited_.empty() ||
         std::ranges::any_of(fired_,
                             [](const FiredAt& one) { return !one.fault.armed_by.empty(); });
}

bool Conditions::empty() const {
  return waiting_.empty() && endings_.empty() &&
         std::ranges::all_of(awaited_, &AwaitedEvent::is_over);
}

std::vector<std::string> Conditions::waiting_lines(const sim::Timeline& timeline) const {
  std::vector<std::string> out;
  out.reserve(waiting_.size() + awaited_.size());
  for (const Condition& one : waiting_) out.push_back(one.line);
  for (AwaitedEvent& one : awaited_) {
    if (!one.place.leads_to(timeline, timeline.branch(), timeline.position())) continue;
    const std::size_t counted = one.counter ? one.counter->position() : one.place.position;
    if (counted < timeline.position()) happens_now(one, timeline);
    if (!one.is_over) out.push_back(one.condition.line);
  }
  return out;
}

bool Conditions::happens_now(AwaitedEvent& awaited, const sim::Timeline& timeline) {
  if (awaited.is_over) return false;
  awaited.is_over = !awaited.place.leads_to(timeline, timeline.branch(), timeline.position() - 1);
  if (awaited.is_over) return false;
  if (awaited.counter == nullptr) {
    awaited.counter = std::make_shared<EventCounter>(timeline, awaited.place.position);
  } else if (awaited.counter.use_count() > 1) {
    awaited.counter = std::make_shared<EventCounter>(*awaited.counter);
  }
  awaited.is_over = awaited.counter->step_to(*parse_event(awaited.condition.event), timeline);
  return awaited.is_over &&
         std::exchange(awaited.counter, nullptr)->position() == timeline.position();
}

void Conditions::fire(const Condition& condition, const sim::World& world,
                      std::vector<DueFault>& out) {
  DueFault& due = out.emplace_back(due_fault(condition.fault, world));
  due.armed_by = condition.line;
  if (!due.actions) return;
  if (!due.actions->all.empty()) {
    // The faults that are due before it may take its target away, or bring it back.
    sim::World then = world;
    for (std::size_t i = 0; i + 1 < out.size() && !has_old_endings(world); ++i) {
      for (const sim::Action& action : out[i].actions.value_or(Actions()).all)
        (void)then.perform(action);
    }
    const auto tried = then.perform(due.actions->all.front());
    if (!tried) due.actions = fail(tried.error());
  }
  if (due.actions) endings_.note(condition.fault, world, world.now());
}

std::vector<DueFault> Conditions::due(const sim::World& world, const sim::Timeline* timeline) {
  std::vector<DueFault> out;
  endings_.take_due(world, out);
  for (AwaitedEvent& one : awaited_) {
    if (timeline != nullptr && happens_now(one, *timeline)) fire(one.condition, world, out);
  }
  std::erase_if(waiting_, [&](const Condition& one) {
    // A condition that cannot be evaluated yet counts as false.
    if (!holds(one.when, WorldTerms(world)).value_or(false)) return false;
    fire(one, world, out);
    return true;
  });
  return out;
}

void Conditions::note_fired(FiredFault fault, const sim::Timeline& timeline) {
  BranchPlace place = place_of_cursor(timeline);
  // A branch that forks among its actions has only some of them, which then need lines of their own.
  place.position += fault.actions;
  fired_.push_back({place, std::move(fault)});
}

std::vector<FiredFault> Conditions::fired(const sim::Timeline& timeline,
                                          std::size_t position) const {
  std::vector<FiredFault> out;
  for (const FiredAt& one : fired_) {
    if (one.place.leads_to(timeline, timeline.branch(), position)) out.push_back(one.fault);
  }
  return out;
}

void Conditions::checkpoint(const sim::Timeline& timeline) {
  if (!endings_.empty() || !checkpoints_.empty())
    checkpoints_.push_back({place_of_cursor(timeline), endings_});
}

void Conditions::follow_cursor(const sim::Timeline& timeline) {
  for (AwaitedEvent& one : awaited_) {
    one.is_over = false;
    one.counter.reset();
  }
  if (checkpoints_.empty() || has_old_endings(timeline.world())) return;
  const EndingsAt* last = nullptr;
  for (const EndingsAt& one : checkpoints_) {
    const bool is_later = last == nullptr || one.place.position >= last->place.position;
    if (is_later && one.place.leads_to(timeline, timeline.branch(), timeline.position()))
      last = &one;
  }
  endings_ = last == nullptr ? FaultEndings() : last->endings;
}

void Conditions::copy_branch(const Conditions& other, const sim::Timeline& of_other,
                             sim::BranchId from, const sim::Timeline& timeline, sim::BranchId to) {
  const auto copy = [&](const auto& all, auto& out) {
    for (const auto& one : all) {
      if (!one.place.leads_to(of_other, from)) continue;
      auto moved = one;
      moved.place = one.place.moved_to(timeline, to);
      out.push_back(std::move(moved));
    }
  };
  copy(other.awaited_, awaited_);
  copy(other.fired_, fired_);
  copy(other.checkpoints_, checkpoints_);
  if (to != timeline.branch()) return;
  waiting_ = other.waiting_;
  endings_ = other.endings_;
}

}  // namespace orrery::script
