#include "script/console/show/program_tracer.h"

#include <algorithm>
#include <array>
#include <utility>

#include "base/json.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "sim/external_node/determinism_check.h"
#include "sim/external_node/line_numbers.h"

namespace orrery::script {
namespace {

using external_node::NamedValues;

void set_variable(EventTrace& trace, const std::string& name, const Json& value) {
  auto variable = std::make_shared<const NamedValues::value_type>(name, json_text(value));
  const auto at = std::ranges::lower_bound(
      trace.variables, name, external_node::is_name_before,
      [](const EventTrace::Variable& one) -> const std::string& { return one->first; });
  if (at == trace.variables.end() || (*at)->first != name) {
    trace.variables.insert(at, std::move(variable));
  } else if (**at != *variable) {
    *at = std::move(variable);
  }
}

// A program writes its own traces, so a field of the wrong type counts as empty.
const Json& structure_in(const Json& object, std::string_view name) {
  static const Json empty = Json::object();
  const Json* found = json_member(object, name);
  return found != nullptr && found->is_structured() ? *found : empty;
}

void read_traced_lines(const Json& runs, EventTrace& out) {
  for (const Json& run : runs) {
    if (!run.is_array() || run.empty() || !run.front().is_string()) continue;
    for (const Json& line : run) {
      if (!line.is_number_unsigned()) continue;
      out.lines.push_back({run.front().get<std::string>(), line.get<unsigned>()});
    }
  }
}

void read_goroutines(const Json& list, EventTrace& out) {
  auto all = std::make_shared<std::vector<ProgramGoroutine>>();
  for (const Json& one : list) {
    all->push_back({json_string_field(one, "name"), json_string_field(one, "state"),
                    parse_program_line(json_string_field(one, "at"))});
  }
  out.goroutines = std::move(all);
}

void read_sources(const Json& trace, EventTrace& out) {
  for (const auto& [path, code] : structure_in(trace, "sources").items()) {
    if (!code.is_string()) continue;
    auto sources = std::make_shared<ProgramSources>(*out.sources);
    (*sources)[path] = code.get<std::string>();
    out.sources = std::move(sources);
  }
}

void read_trace_effect(const Json& trace, EventTrace& out) {
  read_traced_lines(structure_in(trace, "lines"), out);
  for (const auto& [name, value] : structure_in(trace, "state").items()) {
    set_variable(out, name, value);
    out.has_state = true;
  }
  for (const auto& [place, remark] : structure_in(trace, "values").items()) {
    if (remark.is_string()) out.remarks[parse_program_line(place)] = remark.get<std::string>();
  }
  read_sources(trace, out);
  if (const Json& list = structure_in(trace, "goroutines"); list.is_array())
    read_goroutines(list, out);
  out.note = json_string_field(trace, "note");
  out.at = parse_program_line(json_string_field(trace, "at"));
}

void read_recorded_effect(const Json& effect, EventTrace& out) {
  constexpr std::array<std::string_view, 5> kOfLog{"log_is_known", "log", "from", "first",
                                                   "snapshot_term"};
  constexpr std::array<std::string_view, 5> kOfRaft{"role", "term", "vote", "leader", "commit"};
  for (const auto& [name, value] : structure_in(effect, "show").items()) {
    // The program's own variables already say what the standard fields do.
    const bool is_repeated = out.has_state && std::ranges::count(kOfRaft, name) > 0;
    if (!is_repeated && std::ranges::count(kOfLog, name) == 0) set_variable(out, name, value);
  }
  const std::string note = json_string_field(effect, "fail") + json_string_field(effect, "note");
  if (note.empty() || (!out.note.empty() && !effect.contains("fail"))) return;
  out.note = note;
  out.at = parse_program_line(json_string_field(effect, "at"));
}

// Removes the `trace` effect from a reply and returns its fields.
Json take_trace_effect(Json& effects) {
  Json trace;
  for (std::size_t i = effects.is_array() ? effects.size() : 0; i > 0; --i) {
    const Json* found = json_member(effects[i - 1], "trace");
    if (found == nullptr) continue;
    trace = *found;
    effects.erase(i - 1);
  }
  return trace;
}

void keep_routine_lines(const EventTrace& previous, EventTrace& out) {
  std::set<ProgramPlace> common;
  for (const ProgramPlace& one : out.lines) {
    if (!previous.routine || previous.routine->contains(one)) common.insert(one);
  }
  const bool is_same = previous.routine && previous.routine->size() == common.size();
  out.routine = is_same ? previous.routine : std::make_shared<std::set<ProgramPlace>>(common);
}

// `traced` is the second copy's reply, or why there is none.
EventTrace next_event_trace(const EventTrace& previous, const std::string& recorded_reply,
                            const Result<std::string_view>& traced, const std::string& event) {
  EventTrace out = {};
  out.variables = previous.variables;
  out.sources = previous.sources;
  out.has_state = previous.has_state;
  out.error = previous.error.empty() && !traced ? traced.error().detail : previous.error;
  Json recorded = parse_json(recorded_reply);
  (void)take_trace_effect(recorded);
  if (out.error.empty()) {
    Json effects = parse_json(*traced);
    const Json trace = take_trace_effect(effects);
    // A program that crashed has no recorded reply, but its trace leads to the crash.
    const bool differs =
        recorded.is_array() && effects != recorded &&
        !external_node::difference(external_node::without_line_numbers(json_text(recorded)),
                                   external_node::without_line_numbers(json_text(effects)))
             .empty();
    if (!differs) {
      // If lines have moved, the notes must point into the text that is shown.
      if (recorded.is_array()) recorded = std::move(effects);
      out.goroutines = previous.goroutines;
      read_trace_effect(trace, out);
    } else {
      // A program that is not deterministic can differ at its first event, and its author needs the text most then.
      if (out.sources->empty()) read_sources(trace, out);
      out.error = text(
          "the program's reply to {} differs from the one in this run. If you edited the program, "
          "use `rerun`",
          event);
    }
  }
  keep_routine_lines(previous, out);
  if (!out.error.empty() && std::exchange(out.has_state, false)) out.variables.clear();
  if (recorded.is_array()) {
    for (const Json& effect : recorded) read_recorded_effect(effect, out);
  }
  return out;
}

}  // namespace

std::string to_text(const ProgramPlace& place) {
  return text("{}:{}", place.file, place.line);
}

ProgramPlace parse_program_line(std::string_view place) {
  const std::size_t colon = place.rfind(':');
  const auto line = whole_number<unsigned>(place.substr(colon + 1));
  if (colon == std::string_view::npos || line.value_or(0) == 0) return {};
  return {std::string(place.substr(0, colon)), *line};
}

bool names_file(std::string_view name, std::string_view path) {
  return path.ends_with(name) &&
         (name.size() == path.size() || path[path.size() - name.size() - 1] == '/');
}

NamedValues EventTrace::named_values() const {
  NamedValues out;
  out.reserve(variables.size());
  for (const Variable& one : variables) out.push_back(*one);
  return out;
}

std::optional<std::string> EventTrace::value_at(std::string_view path) const {
  NamedValues candidates;
  for (const Variable& one : variables) {
    if (path.starts_with(one->first)) candidates.push_back(*one);
  }
  return external_node::value_at(candidates, path);
}

const ProgramPlace* EventTrace::line_at(std::string_view file, unsigned line) const {
  const auto found = std::ranges::find_if(lines, [&](const ProgramPlace& one) {
    return one.line == line && names_file(file, one.file);
  });
  return found == lines.end() ? nullptr : &*found;
}

Result<std::vector<std::string>> ProgramTracer::replay(const sim::World& world,
                                                       std::uint32_t member, const Head& head) {
  if (head.last != nullptr && !head.last->error.empty()) return std::vector<std::string>();
  if (retired_.contains(branch_)) {
    return fail(Errc::InvalidState, "this branch was recorded before you edited the program");
  }
  if (programs_.trace == nullptr) {
    return fail(Errc::Unsupported, "the program cannot be started here");
  }
  auto replies = programs_.trace(world, member, head.count);
  was_refused_ = was_refused_ || !replies;
  return replies;
}

const EventTrace& ProgramTracer::last_event(const sim::World& world, std::uint32_t member) {
  const bool exists = member >= 1 && member <= world.member_count();
  const server::ProgramState* state = exists ? world.member(member).program() : nullptr;
  if (state == nullptr || state->answers.empty()) return none_;
  const Digest start = combine(digest_of(world.config().program), sim::start_seed(world, member));
  const auto retired = retired_.find(branch_);
  Edition& edition = retired == retired_.end() ? *current_ : *retired->second;
  const auto known = edition.traces.find(combine(start, state->so_far));
  if (known != edition.traces.end()) return known->second;

  Head& head = edition.heads[member];
  const std::size_t count = state->answers.size();
  Digest continued = head.so_far;
  for (std::size_t i = head.count; i < count; ++i) {
    continued = server::chained(continued, state->events[i], state->answers[i]);
  }
  if (head.start != start || continued != state->so_far) head = {.start = start};
  const auto replies = replay(world, member, head);
  const std::uint64_t earlier = state->event_count - state->events.size();
  for (std::size_t at = 0; head.count < count; ++at, ++head.count) {
    const std::string event = text("n{}'s event {}", member, earlier + head.count + 1);
    Result<std::string_view> traced =
        replies ? fail(Errc::InvalidState, "the program stopped while " + event + " was replayed")
                : fail(replies.error());
    if (replies && at < replies->size()) traced = std::string_view((*replies)[at]);
    const std::string& recorded = state->answers[head.count];
    EventTrace trace =
        next_event_trace(head.last == nullptr ? none_ : *head.last, recorded, traced, event);
    head.so_far = server::chained(head.so_far, state->events[head.count], recorded);
    head.last =
        &edition.traces.try_emplace(combine(start, head.so_far), std::move(trace)).first->second;
  }
  return *head.last;
}

const EventTrace* ProgramTracer::step(const sim::World& before, const sim::Action& action) {
  const auto* reply = get_if<sim::Reply>(&action);
  if (reply == nullptr) return nullptr;
  sim::World after = before;
  return after.perform(action) ? &last_event(after, reply->member) : nullptr;
}

ProgramSources ProgramTracer::sources(const sim::World& world) {
  ProgramSources out;
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    const ProgramSources& own = *last_event(world, no).sources;
    out.insert(own.begin(), own.end());
  }
  return out;
}

void ProgramTracer::forget() {
  retired_.erase(branch_);
  *current_ = {};
  was_refused_ = false;
}

void ProgramTracer::retire(std::size_t branches) {
  for (std::size_t no = 0; no < branches; ++no) retired_.try_emplace({branch_.first, no}, current_);
  current_ = std::make_shared<Edition>();
  was_refused_ = false;
}

void ProgramTracer::forget_refusal() {
  if (std::exchange(was_refused_, false)) *current_ = {};
}

}  // namespace orrery::script
