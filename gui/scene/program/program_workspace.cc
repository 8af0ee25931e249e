#include "gui/scene/program/program_workspace.h"

#include <algorithm>
#include <utility>

#include "base/strings/split.h"
#include "gui/scene/why/why_model.h"
#include "script/console/debugger/program_assignments.h"
#include "script/console/debugger/program_links.h"

namespace orrery::scene {
namespace {

bool was_sent(const sim::World& world, const sim::MessageId& id) {
  const auto* channel = world.network().channels().find(sim::ChannelId{id.from, id.to, id.channel});
  return channel != nullptr && channel->sent >= id.number;
}

// A message that follows a save leaves in the step that ends the disk write. Returns the step whose handler sent it.
std::size_t sending_handler(sim::Timeline& timeline, std::size_t sent, const sim::MessageId& id,
                            const server::ProgramMessage& message) {
  if (!holds_alternative<sim::RunLane>(timeline.action_before(sent))) return sent;
  const auto waiting_at = [&](std::size_t at) {
    return timeline.world_at(at).member(id.from.no).program()->waiting;
  };
  const auto waiting = waiting_at(sent - 1);
  std::size_t place = 0;
  for (; place < waiting.size(); ++place) {
    if (waiting[place].value == message.body && std::ranges::count(waiting[place].to, id.to.no) > 0)
      break;
  }
  std::size_t behind = waiting.size() - place;  // counting the message itself
  for (std::size_t at = sent - 1; behind > 0 && at > 0; --at) {
    const sim::Action action = timeline.action_before(at);
    const auto* reply = get_if<sim::Reply>(&action);
    if (reply == nullptr || reply->member != id.from.no) continue;
    const std::size_t added = waiting_at(at).size() - waiting_at(at - 1).size();
    if (added >= behind) return at;
    behind -= added;
  }
  return sent;
}

// Searches backward in growing strides, because most messages were sent only a few steps earlier.
MessageOrigin origin_of(const script::Interpreter& run, const ProgramStep& step) {
  const std::size_t position = run.timeline().position();
  const std::size_t delivery = step.is_handled ? position - 1 : position;
  if (step.member == 0 || delivery == 0) return {};
  const sim::Action action = run.timeline().action_before(delivery);
  const auto* deliver = get_if<sim::Deliver>(&action);
  if (deliver == nullptr) return {};
  sim::Timeline timeline = run.timeline();
  std::size_t sent = delivery - 1;
  std::size_t unsent = 0;
  for (std::size_t stride = 4; sent > unsent + 1; stride *= 2) {
    stride = std::min(stride, (sent - unsent) / 2);
    const std::size_t at = sent - stride;
    (was_sent(timeline.world_at(at), deliver->message) ? sent : unsent) = at;
  }
  const server::Payload payload =
      timeline.world_at(delivery - 1).network().find(deliver->message)->payload;
  if (const auto* message = get_if<server::ProgramMessage>(&payload)) {
    sent = sending_handler(timeline, sent, deliver->message, *message);
  }
  return {sent, Nanos(run.world().now().value() - timeline.world_at(sent).now().value())};
}

}  // namespace

ProgramStep program_step(const script::Interpreter& run) {
  const sim::World& world = run.world();
  const std::size_t position = run.timeline().position();
  if (position > 0) {
    const sim::Action action = run.timeline().action_before(position);
    if (const auto* reply = get_if<sim::Reply>(&action)) {
      const server::ProgramState& program = *world.member(reply->member).program();
      return {.member = reply->member,
              .event = program.events[program.answers.size() - 1],
              .is_handled = true,
              .reply = reply->said,
              .trace = run.tracer().last_event(world, reply->member)};
    }
  }
  const std::uint32_t no = world.awaited_program();
  if (no == 0) return {};
  return {.member = no, .event = world.member(no).program()->next_event()};
}

StepLine step_line(const script::Interpreter& run, const script::EventTrace& trace) {
  // The breakpoints that stopped the run come first. The links beside a breakpoint move the cursor without stopping.
  for (const bool must_have_stopped : {true, false}) {
    for (const script::Breakpoint& one : run.breakpoints()) {
      const bool has_stopped =
          std::ranges::count(run.breakpoint_set().stopped_by(), one.number) > 0;
      const script::ProgramPlace* line =
          trace.line_at(one.trigger.site.file, one.trigger.site.first_line);
      if (line != nullptr && has_stopped == must_have_stopped) return {*line, has_stopped};
    }
  }
  return {script::work_line(trace)};
}

void ProgramWorkspace::follow(const script::Interpreter& run) {
  step_ = program_step(run);
  origin_.reset();
  sources_ = run.tracer().sources(run.world());
  trace_error_ = step_.trace.error;
  for (std::uint32_t no = 1; no <= run.world().member_count() && sources_.empty(); ++no) {
    if (trace_error_.empty()) trace_error_ = run.tracer().last_event(run.world(), no).error;
  }
  // The step's line numbers belong to the text that its own member reported.
  for (const auto& [path, code] : *step_.trace.sources) sources_[path] = code;
  lookup_error_.clear();
  views_["step-functions"].row.reset();
  views_["event"].row.reset();
  views_["goroutines"].row.reset();
  // Without code of its own, a step leaves the reader where they were.
  show(step_line(run, step_.trace).place);
  link_ = {};
  is_assignment_shown_ = step_line(run, step_.trace).is_breakpoint;
  if (!sources_.empty() && !sources_.contains(shown_.file)) shown_ = {sources_.begin()->first, 1};
}

void ProgramWorkspace::show(const script::ProgramPlace& place) {
  const auto found = script::find_program_place(sources_, script::to_text(place));
  if (!found) return;
  shown_ = *found;
  views_["source"].row.reset();
}

void ProgramWorkspace::follow_link(const WhyModel* why) {
  const explain::WhyLink* link = why == nullptr ? nullptr : why->chosen_link();
  if (link == nullptr) return;
  const script::ProgramPlace place{link->file, link->line};
  if (std::exchange(link_, place) == place) return;
  show(place);
  std::string variable = script::variable_about(step_.trace, link->fact.id.subject);
  if (variable.empty()) return;
  selected_ = {step_.member, std::move(variable)};
  is_assignment_shown_ = true;
  views_["variables"].row.reset();
}

// "Go to last change" leads to a step, and this finds the line in it.
void ProgramWorkspace::show_assignment(const script::Interpreter& run) {
  if (std::exchange(is_assignment_shown_, true)) return;
  if (!step_.is_handled || selected_.member != step_.member) return;
  const sim::World before = sim::Timeline(run.timeline()).world_at(run.timeline().position() - 1);
  const auto old_value = run.tracer().last_event(before, step_.member).value_at(selected_.path);
  if (old_value == step_.trace.value_at(selected_.path)) return;
  // "log.3.Term" changes with `log`, and "state.term" with `term` rather than with any other field of `state`.
  const std::vector<std::string_view> path = split_fields(selected_.path, ".");
  for (const std::string_view name : path) {
    if (whole_number<std::size_t>(name)) break;
    show(script::assignment_line(step_.trace, {name}));
  }
}

Picture ProgramWorkspace::draw(std::string_view panel, const script::Interpreter& run,
                               Scene& scene) {
  follow_link(scene.why);
  show_assignment(run);
  scene.view = views_[std::string(panel)];
  if (panel == "variables") return draw_program_variables(run, step_.member, selected_, scene);
  if (panel == "goroutines") return draw_program_goroutines(run, step_.member, scene);
  if (panel == "event") {
    if (!origin_) origin_ = origin_of(run, step_);
    return draw_program_event(step_, *origin_, scene);
  }
  const ProgramCodeModel model{run, step_, sources_, shown_,
                               lookup_error_.empty() ? trace_error_ : lookup_error_};
  if (panel == "source") return draw_program_code(model, scene);
  if (panel == "step-functions") return draw_program_functions(model, scene);
  return draw_notice(scene, "This panel does not apply to your program.",
                     "Safety rules are switches in Orrery's own Raft.");
}

void ProgramWorkspace::apply(std::string_view panel, std::string_view action) {
  const std::string_view verb = action.substr(0, action.find(' '));
  const std::string_view rest = trimmed(action.substr(verb.size()));
  if (verb == "select") {
    is_assignment_shown_ = false;
    selected_ = {leading_number<std::uint32_t>(rest), std::string(rest.substr(rest.find(' ') + 1))};
  }
  if (verb == "open" || verb == "lookup") {
    const auto place = script::find_program_place(sources_, rest);
    lookup_error_ = place || rest.empty() ? "" : place.error().detail;
    if (place) shown_ = *place;
    views_["source"].row.reset();
  }
  // Hosts send `follow` at every step, but a reader who has scrolled to a variable wants to keep watching it.
  if (panel != "variables" || verb != "follow")
    apply_view_action(views_[std::string(panel)], action);
}

}  // namespace orrery::scene
