#include "gui/scene/source/source_workspace.h"

#include <algorithm>
#include <map>
#include <optional>
#include <tuple>
#include <utility>

#include "base/safety_rules.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "compat/bug_lookup.h"
#include "gui/scene/comparisons/comparison.h"
#include "gui/scene/program/program_workspace.h"
#include "gui/scene/queries/labels_and_tooltips.h"
#include "gui/scene/source/code_view.h"
#include "gui/scene/source/goroutine_views.h"
#include "gui/scene/source/last_student_call.h"
#include "gui/scene/source/line_navigator.h"
#include "gui/scene/source/line_stepper.h"
#include "gui/scene/source/rule_views.h"
#include "gui/scene/why/why_model.h"
#include "script/console/debugger/exercise_source.h"
#include "script/console/debugger/line_session.h"
#include "script/labs/hidden_rule.h"

namespace orrery::scene {
namespace {

using rule_catalog::RuleState;

// A longer run is counted over several frames.
constexpr std::size_t kStepsCountedAtOnce = 10'000;

bool runs_program(const script::Interpreter& run) {
  return !run.world().config().program.empty();
}

SourceLink program_link(const script::Interpreter& run) {
  const ProgramStep step = program_step(run);
  const StepLine line = step_line(run, step.trace);
  if (line.place.file.empty()) return {};
  return {(line.is_breakpoint ? "breakpoint: " : "") + script::to_text(line.place),
          step.trace.note};
}

std::string bug_caption(std::string_view name) {
  const auto bugs = server::find_bugs(name);
  if (!bugs) return {};
  const server::BugRow& bug = *bugs->front();
  const std::string fix = bug.fix.starts_with('#') ? text(", fixed by {}", bug.fix) : "";
  return text("etcd {}{}. Affects {}.", bug.issue, fix, bug.affected);
}

// The values belong to one execution, so at any other step the mark says where that is.
FaultyLineMark faulty_line_of(const explain::WhyAnswer& answer, const script::Interpreter& run) {
  const std::size_t position = run.timeline().position();
  const auto link =
      std::ranges::find(answer.links, explain::LinkRole::FaultyLine, &explain::WhyLink::role);
  if (link == answer.links.end()) return {};
  return {.place = place_of_line(run, link->file, link->line),
          .label = answer.rule.empty() ? "the bug" : "the rule that is off",
          .values = link->step == position ? link->values : text("at step {}", link->step),
          .caption = answer.bug.empty() ? "" : bug_caption(answer.bug)};
}

SourceLink link_to(const debugger::SourcePlace& place) {
  if (place.file == nullptr) return {};
  const debugger::SourceFunction* function = place.file->function_at(place.line);
  return {place_text(place), function == nullptr ? "" : function->name, place.file->path()};
}

SourceLink link_to_trace(const script::Interpreter& run, const debugger::StepTrace& trace,
                         const script::Trigger* trigger) {
  const auto stopped =
      trigger == nullptr ? std::nullopt : debugger::line_matching(trigger->line(), trace);
  const std::optional<debugger::TracedLine> line = stopped ? stopped : debugger::work_line(trace);
  if (!line) return {};
  debugger::SourcePlace place = place_of_line(run, line->file, line->line);
  // A folded statement has only the number of its first line.
  const auto* statement = place.file == nullptr ? nullptr : place.file->statement_at(place.line);
  if (!stopped && line->guard != nullptr && statement != nullptr)
    place.line = statement->first_line;
  SourceLink out = link_to(place);
  if (out.text.empty()) return out;
  if (line->guard != nullptr) out.tooltip += ": " + describe_guard(*line->guard);
  if (!stopped) return out;
  out.text =
      text("breakpoint: {}{}", out.text, line->outcome ? text(" is {}", *line->outcome) : "");
  return out;
}

// The line of the comparison that the headline states, unless a breakpoint or a student's code is the bigger news.
debugger::SourcePlace compared_line(const script::Interpreter& run) {
  if (script::stopping_line(run) != nullptr || run.lines().has_stepped() ||
      run.world().config().function != nullptr)
    return {};
  const auto comparison = last_comparison(run.timeline());
  if (!comparison || comparison->file.empty()) return {};
  return place_of_line(run, comparison->file, comparison->line);
}

bool continues_run(const sim::Timeline& timeline, const sim::Timeline& recorded) {
  const std::size_t length = recorded.position();
  if (timeline.branches()[timeline.branch()].length() < length) return false;
  if (timeline.config() != recorded.config()) return false;
  for (std::size_t at = 1; at <= length; ++at) {
    if (timeline.action_before(at) != recorded.action_before(at)) return false;
  }
  return true;
}

}  // namespace

class SourceWorkspace::State {
 public:
  void follow(const script::Interpreter& run, std::uint64_t run_number);
  Picture draw(std::string_view panel, const script::Interpreter& run, Scene& scene);
  std::string apply(std::string_view panel, std::string_view action,
                    const script::Interpreter& run);

  void follow_headline(std::size_t step) { headline_step_ = step; }
  bool has_way_back() const { return !lines_.came_from().empty(); }
  bool is_playing() const { return playing_to_.has_value(); }
  bool is_counting() const { return is_counting_; }
  std::vector<std::string> take_needed_panels() { return std::exchange(needed_panels_, {}); }

 private:
  // The line that Why? last showed as faulty.
  struct BlamedLine {
    std::string file;
    unsigned line = 0;
    sim::BranchId branch = 0;
    debugger::StopIndex stop = 0;
    std::optional<std::size_t> fixed_step = {};
  };

  void follow_step(const script::Interpreter& run, std::uint64_t run_number);
  void begin_run(const script::Interpreter& run);
  void follow_switches(const script::Interpreter& run);
  std::string navigate(std::span<const std::string_view> words, const script::Interpreter& run);
  void look_up(const script::Interpreter& run, std::string_view name);
  void look_up_typed(const script::Interpreter& run, std::string_view name);
  void follow_link(const script::Interpreter& run, const WhyModel* why);
  void show_fixed_line(const script::Interpreter& run, std::size_t step);
  void choose(SafetyRule rule);
  void open_rule(const script::Interpreter& run, std::string_view name);
  const Result<script::CounterexampleRun>& counterexample(RuleState state);
  RuleModel rule_model(const script::Interpreter& run);
  std::string play(RuleState state, const script::Interpreter& run);
  std::string play_next_moment(const script::Interpreter& run);
  std::string search(const script::Interpreter& run);
  ViewState& view_of(std::string_view panel) { return views_[std::string(panel)]; }

  // The run, branch, position, step and stopping breakpoints that the fields below describe.
  using RunId = std::pair<std::uint64_t, std::uint64_t>;
  using Cursor =
      std::tuple<RunId, sim::BranchId, std::size_t, std::size_t, std::vector<std::uint64_t>>;
  std::optional<Cursor> cursor_;
  std::size_t headline_step_ = 0;
  LastStudentCall student_call_;
  ProgramWorkspace program_;
  LineNavigator lines_;
  LineStepper stepper_;
  std::uint64_t moves_ = 0;                // of lines_, when the views last scrolled to its line
  std::optional<std::uint64_t> typed_at_;  // the same, when typing last led somewhere
  debugger::ExecutionCounts counts_;
  bool is_counting_ = false;

  // Keeps alive the file that lines_ may show.
  std::shared_ptr<const debugger::SourceFile> exercise_;
  std::size_t call_ = 0;
  std::vector<std::string> needed_panels_;
  FaultyLineMark found_bug_;              // the last one that the user looked up
  std::optional<explain::WhyLink> link_;  // of Why?, once its line has been shown
  std::optional<BlamedLine> blamed_;
  std::map<std::string, ViewState> views_;

  SafetyRule rule_ = SafetyRule::CommitOwnTerm;
  SafetyRuleSet omitted_;  // the rules that had ever been off at cursor_
  std::uint32_t member_ = 0;
  std::map<RuleState, Result<script::CounterexampleRun>> counterexamples_;  // of rule_
  std::optional<std::size_t> playing_to_;  // where the last command of the playback should end
  std::uint64_t next_seed_ = 1;
};

void SourceWorkspace::State::follow(const script::Interpreter& run, std::uint64_t run_number) {
  follow_step(run, run_number);
  if (!runs_program(run)) stepper_.agree(run, lines_);
}

void SourceWorkspace::State::follow_step(const script::Interpreter& run, std::uint64_t run_number) {
  const sim::Timeline& timeline = run.timeline();
  const std::size_t position = timeline.position();
  if (member_ > run.world().member_count()) member_ = 0;
  const RunId run_id{run_number, run.timelines()};
  const std::size_t step = headline_step_ == 0 || run.lines().has_stepped()
                               ? position
                               : std::min(headline_step_, position);
  const Cursor now{run_id, timeline.branch(), position, step, run.breakpoint_set().stopped_by()};
  const std::optional<Cursor> was = std::exchange(cursor_, now);
  if (was == now && exercise_ == run.exercise_file()) return;
  if (exercise_ != run.exercise_file()) lines_.follow_exercise(run, exercise_.get());
  exercise_ = run.exercise_file();
  if (!was || std::get<0>(*was) != run_id) begin_run(run);
  if (runs_program(run)) return program_.follow(run);
  follow_switches(run);
  link_.reset();
  lines_.open_step(run, step);
  if (const debugger::SourcePlace place = compared_line(run);
      step == position && place.file != nullptr)
    lines_.show(place);
  show_fixed_line(run, step);
  const std::vector<sim::FunctionCall>& calls = lines_.debugger().trace().step().calls;
  const auto wrong = std::ranges::find_if(calls, &sim::FunctionCall::is_wrong);
  call_ = wrong == calls.end() ? 0 : static_cast<std::size_t>(wrong - calls.begin());
  const std::optional<debugger::TracedLine>& line = lines_.debugger().first_line();
  const GuardRecord* guard = line && script::stopping_line(run) != nullptr ? line->guard : nullptr;
  if (guard != nullptr && guard->rule && rule_model(run).loaded == nullptr) choose(*guard->rule);
  student_call_.follow(run, lines_);
  view_of("step-functions") = {};
  view_of("counterexample").row.reset();
}

void SourceWorkspace::State::begin_run(const script::Interpreter& run) {
  blamed_.reset();
  counts_ = {};
  is_counting_ = false;
  program_ = {};
  stepper_ = {};
  const SafetyRuleSet omitted = run.world().ever_omitted_rules();
  omitted_ = omitted.has(rule_) ? omitted : SafetyRuleSet();
}

// Chooses the rule that was switched last, so that the panel does not go on describing another one.
void SourceWorkspace::State::follow_switches(const script::Interpreter& run) {
  const SafetyRuleSet before = std::exchange(omitted_, run.world().ever_omitted_rules());
  if (script::hides_rules(run)) return;
  std::optional<SafetyRule> switched;
  for (const server::SafetyRuleRow& row : server::safety_rule_table()) {
    if (!switched && omitted_.has(row.rule) && !before.has(row.rule)) switched = row.rule;
  }
  const std::size_t position = run.timeline().position();
  if (position > 0) {
    const sim::Action last = run.timeline().action_before(position);
    if (const auto* flip = get_if<sim::SetRule>(&last)) switched = flip->rule;
  }
  if (!switched || switched == rule_) return;
  // A counterexample may switch other rules as part of its story.
  const script::CounterexampleRun* loaded = rule_model(run).loaded;
  if (loaded == nullptr || position > loaded->timeline.position()) choose(*switched);
}

void SourceWorkspace::State::look_up(const script::Interpreter& run, std::string_view name) {
  lines_.set_notice({});
  if (name.empty()) return lines_.candidates().empty() ? void() : lines_.go_back();
  auto place = script::find_shown_place(run, name);
  if (const auto bugs = server::find_bugs(name); bugs && !place) {
    place = debugger::find_bug_line(bugs->front()->name);
    if (place) found_bug_ = {*place, "the bug", {}, bug_caption(bugs->front()->name)};
    if (place) place = script::shown_place(run, place->file->path(), place->line);
  }
  if (place) return lines_.visit(*place);
  std::vector<debugger::SourcePlace> found = debugger::search_source(name);
  std::erase_if(found, [&](const debugger::SourcePlace& one) {
    return script::shown_place(run, one.file->path(), one.line) != one;
  });
  if (found.empty()) lines_.set_notice(place.error().detail);
  lines_.offer(std::move(found));
}

// Each letter looks up again, and what the beginning of a name has found is no place to return to.
void SourceWorkspace::State::look_up_typed(const script::Interpreter& run, std::string_view name) {
  if (!name.empty() && typed_at_ == lines_.moves()) lines_.go_back();
  const debugger::SourcePlace start = lines_.shown();
  look_up(run, name);
  const bool has_left = lines_.shown() != start || !lines_.candidates().empty();
  typed_at_ = has_left && !name.empty() ? std::optional(lines_.moves()) : std::nullopt;
}

// A link names the line that matters, which is seldom the one where its step did most work.
void SourceWorkspace::State::follow_link(const script::Interpreter& run, const WhyModel* why) {
  const explain::WhyLink* link = why == nullptr ? nullptr : why->chosen_link();
  if (link == nullptr || link_ == *link) return;
  // Stepping away from a link must not be undone by it.
  if (run.lines().has_stepped() && link->step != run.timeline().position()) return;
  link_ = *link;
  const debugger::SourcePlace place = place_of_line(run, link->file, link->line);
  if (place.file == nullptr) return;
  blamed_.reset();
  if (link->role != explain::LinkRole::FaultyLine) return lines_.show(place);
  lines_.show_faulty(place);
  blamed_ = {link->file, link->line, run.timeline().branch(),
             lines_.debugger().cursor().value_or(0)};
}

// A user who switches branches at the faulty line wants to see what that code does in the other run.
void SourceWorkspace::State::show_fixed_line(const script::Interpreter& run, std::size_t step) {
  if (!blamed_ || blamed_->branch == run.timeline().branch()) return;
  if (blamed_->fixed_step.value_or(step) != step || script::stopping_line(run) != nullptr) return;
  const debugger::SourcePlace place = place_of_line(run, blamed_->file, blamed_->line);
  if (place.file == nullptr || !lines_.debugger().stop_near(place)) return;
  blamed_->fixed_step = step;
  // The runs are equal up to that stop, so the execution nearest to it is the same one.
  lines_.go_to_stop(run, blamed_->stop);
  lines_.show(place);
}

void SourceWorkspace::State::choose(SafetyRule rule) {
  if (std::exchange(rule_, rule) == rule) return;
  counterexamples_.clear();
  playing_to_.reset();
  next_seed_ = 1;
  view_of("safety-rules").row.reset();
  view_of("counterexample").row.reset();
}

void SourceWorkspace::State::open_rule(const script::Interpreter& run, std::string_view name) {
  const auto rule = server::parse_safety_rule(name);
  if (!rule) return;
  choose(*rule);
  const rule_catalog::RuleLocation line = rule_catalog::source_lines_of(*rule).front();
  lines_.show(place_of_line(run, line.file, line.line));
  needed_panels_ = {"counterexample"};
}

const Result<script::CounterexampleRun>& SourceWorkspace::State::counterexample(RuleState state) {
  const auto known = counterexamples_.find(state);
  if (known != counterexamples_.end()) return known->second;
  return counterexamples_.emplace(state, script::run_counterexample(rule_, state)).first->second;
}

RuleModel SourceWorkspace::State::rule_model(const script::Interpreter& run) {
  RuleModel model{.run = run,
                  .chosen = server::row_of(rule_),
                  .member = member_,
                  .counterexample = counterexample(RuleState::Off),
                  .is_playing = is_playing()};
  for (const RuleState state : {RuleState::Off, RuleState::On}) {
    const Result<script::CounterexampleRun>& candidate = counterexample(state);
    if (!candidate || !continues_run(run.timeline(), candidate->timeline)) continue;
    model.loaded_state = state;
    model.loaded = &*candidate;
  }
  return model;
}

std::string SourceWorkspace::State::play(RuleState state, const script::Interpreter& run) {
  const RuleModel model = rule_model(run);
  const bool resumes =
      model.loaded_state == state && run.timeline().position() < model.loaded->timeline.position();
  if (resumes) return play_next_moment(run);
  playing_to_ = 0;
  if (model.loaded_state == state) return "jump 0";
  return text("counterexample {}{} at 0", model.chosen.name, state == RuleState::On ? " on" : "");
}

std::string SourceWorkspace::State::play_next_moment(const script::Interpreter& run) {
  playing_to_.reset();
  const script::CounterexampleRun* loaded = rule_model(run).loaded;
  if (loaded == nullptr) return {};
  const std::size_t position = run.timeline().position();
  const auto next =
      std::ranges::upper_bound(loaded->story, position, {}, &script::StoryMoment::position);
  if (next == loaded->story.end()) return {};
  playing_to_ = next->position;
  return text("continue steps {}", next->position - position);
}

// A search that finds nothing leaves the run as it is, so the next one must start after all of its seeds.
std::string SourceWorkspace::State::search(const script::Interpreter& run) {
  playing_to_.reset();
  const std::uint64_t seed = next_seed_;
  next_seed_ += script::kSeedsPerSearch;
  return text("find-counterexample {} {}", rule_model(run).chosen.name, seed);
}

std::string SourceWorkspace::State::apply(std::string_view panel, std::string_view action,
                                          const script::Interpreter& run) {
  if (runs_program(run)) {
    playing_to_.reset();
    program_.apply(panel, action);
    return {};
  }
  const std::vector<std::string_view> words = split_fields(action);
  const auto word = [&](std::size_t i) { return i < words.size() ? words[i] : std::string_view(); };
  const std::string_view verb = word(0);
  if (verb == "play") return play(word(1) == "on" ? RuleState::On : RuleState::Off, run);
  if (verb == "search") return search(run);
  if (verb == "tick") {
    // A breakpoint or the user has moved the cursor elsewhere.
    const bool is_on_course = playing_to_ == run.timeline().position() && !run.break_met();
    if (is_on_course) return play_next_moment(run);
  }
  if (verb == "tick" || verb == "pause") playing_to_.reset();
  if (verb == "call") {
    call_ = leading_number<std::size_t>(word(1));
    const debugger::LineTrace& trace = lines_.debugger().trace();
    if (const auto event = debugger::line_of_student_call(trace.step(), call_).event)
      lines_.go_to_stop(run, *trace.stop_of_event(*event));
  }
  if (verb == "member") member_ = leading_number<std::uint32_t>(word(1));
  if (verb == "choose-rule") {
    open_rule(run, word(1));
    needed_panels_ = {"safety-rules", "counterexample"};
  }
  if (verb == "rule") {
    open_rule(run, word(1));
    view_of("safety-rules").row = whole_number<std::int64_t>(word(2));
  }
  apply_view_action(view_of(panel), action);
  return words.empty() ? "" : navigate(words, run);
}

std::string SourceWorkspace::State::navigate(std::span<const std::string_view> words,
                                             const script::Interpreter& run) {
  const std::string_view verb = words.front();
  const std::string_view object = words.size() > 1 ? words[1] : "";
  if (verb == "open") look_up(run, object);
  if (verb == "lookup") look_up_typed(run, object);
  if (verb == "your-call") return student_call_.go(run, lines_);
  if (verb == "line") return stepper_.step(run, words.subspan(1));
  if (verb == "frame") {
    return stepper_.go_to_frame(run, {leading_number<std::size_t>(object),
                                      leading_number<debugger::StopIndex>(words.back())});
  }
  if (verb == "goroutine" && show_goroutine(run, words.subspan(1), lines_))
    needed_panels_ = {"source"};
  if (verb == "stop") lines_.go_to_stop(run, leading_number<debugger::StopIndex>(object));
  if (verb == "enter") lines_.go_to_listed_stop(run, leading_number<debugger::StopIndex>(object));
  if (verb == "define")
    lines_.go_to_definition(run, leading_number<unsigned>(object), words.back());
  if (verb == "return") lines_.go_back();
  while (verb == "home" && has_way_back()) lines_.go_back();
  if (verb == "changed") lines_.go_to_change(run, words.subspan(1));
  if (verb == "execution") return lines_.go_to_execution(run, object, words.back());
  return verb == "origin" ? lines_.go_to_origin(run, object) : "";
}

Picture SourceWorkspace::State::draw(std::string_view panel, const script::Interpreter& run,
                                     Scene& scene) {
  if (runs_program(run))
    return program_.draw(panel == "stack" ? "step-functions" : panel, run, scene);
  if (panel == "event") {
    return draw_notice(scene, "This panel shows a program of your own.",
                       "These members run etcd. The Inspector shows their fields and messages.");
  }
  follow_link(run, scene.why);
  stepper_.agree(run, lines_);
  if (std::exchange(moves_, lines_.moves()) != lines_.moves()) {
    for (const char* name : {"source", "variables"}) view_of(name).row.reset();
    if (!stepper_.holds_stack(run)) view_of("stack") = {};
    if (!lines_.is_list_held()) view_of("step-functions").row.reset();
  }
  scene.view = view_of(panel);
  if (panel == "stack") return draw_stack(run, stepper_.top_of_stack(run), scene);
  if (panel == "goroutines") return draw_goroutines(run, scene);
  if (panel == "safety-rules") return draw_rule_list(rule_model(run), scene);
  if (panel == "counterexample") return draw_counterexample(rule_model(run), scene);
  CodeModel model{
      run,  lines_.debugger(), counts_, lines_.shown(), lines_.notice(), lines_.came_from(), {},
      call_};
  if (scene.why != nullptr) model.faulty = faulty_line_of(scene.why->answer, run);
  if (model.faulty.place.file != model.shown.file) model.faulty = found_bug_;
  if (panel == "step-functions") return draw_calls(model, lines_, scene);
  if (panel == "variables") return draw_values(model, scene);
  is_counting_ = !counts_.follow(run.timeline(), kStepsCountedAtOnce);
  stepper_.complete(model, lines_, scene);
  return draw_code(model, scene);
}

SourceWorkspace::SourceWorkspace() : state_(std::make_unique<State>()) {}
SourceWorkspace::~SourceWorkspace() = default;

Picture SourceWorkspace::draw(std::string_view panel, const script::Interpreter& run,
                              std::uint64_t run_number, Scene scene) {
  state_->follow(run, run_number);
  return state_->draw(panel, run, scene);
}

std::string SourceWorkspace::apply(std::string_view panel, std::string_view action,
                                   const script::Interpreter& run, std::uint64_t run_number) {
  state_->follow(run, run_number);
  return state_->apply(panel, action, run);
}

void SourceWorkspace::follow_headline(std::size_t step) {
  state_->follow_headline(step);
}

std::vector<std::string> SourceWorkspace::take_needed_panels() {
  return state_->take_needed_panels();
}

bool SourceWorkspace::has_way_back() const {
  return state_->has_way_back();
}

bool SourceWorkspace::is_playing() const {
  return state_->is_playing();
}

bool SourceWorkspace::is_counting() const {
  return state_->is_counting();
}

SourceLink source_link(const script::Interpreter& run) {
  if (runs_program(run)) return program_link(run);
  if (const debugger::SourcePlace place = compared_line(run); place.file != nullptr)
    return link_to(place);
  const debugger::StepTrace trace =
      script::as_shown(run, debugger::trace_last_step(run.timeline()));
  return link_to_trace(run, trace, script::stopping_line(run));
}

SourceLink source_link(const script::Interpreter& run, std::size_t step) {
  const sim::Timeline& timeline = run.timeline();
  if (step == timeline.position()) return source_link(run);
  // A program's lines are known only for the event at the cursor.
  if (step == 0 || runs_program(run)) return {};
  const sim::World before = sim::Timeline(timeline).world_at(step - 1);
  return link_to_trace(
      run, script::as_shown(run, debugger::trace_step(before, timeline.action_before(step))),
      nullptr);
}

SourceLink source_link(const script::Interpreter& run, std::string_view path, unsigned line) {
  const bool is_of_program = !path.empty() && !path.starts_with("core/");
  if (is_of_program) return {text("{}:{}", path, line), ""};
  return link_to(place_of_line(run, path, line));
}

}  // namespace orrery::scene
