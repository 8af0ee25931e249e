#include "course/lab_progress.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "base/assert.h"
#include "base/orrery_version.h"
#include "base/text.h"
#include "course/fair_play.h"
#include "course/lab_catalog.h"
#include "course/lab_editions.h"
#include "course/rewind_rule.h"
#include "course/scoring/goal_text.h"
#include "platform/files.h"
#include "script/console/show/unmet_goals.h"
#include "script/console/syntax/parser.h"
#include "script/language/expression/evaluate.h"

namespace orrery::course {

namespace {

// "It's over. See for yourself:" is followed by what `orrery play` prints there, and means nothing without it.
std::string_view without_announcement(std::string_view text) {
  if (!text.ends_with(':')) return text;
  const std::size_t end = text.rfind(". ");
  return end == std::string_view::npos ? "" : text.substr(0, end + 1);
}

// Whether an `always` invariant fails on the current branch, between this position and the cursor.
bool violates_always_since(script::Interpreter& run, std::size_t from) {
  const std::size_t end = run.timeline().position();
  std::size_t at = std::min(from, end);
  sim::World world = run.world_at(at);
  const auto fails = [&](const script::WatchedInvariant& one) {
    return at >= one.added_at.value_or(0) &&
           !script::holds(one.invariant, script::WorldTerms(world, {}, &run.tracer()))
                .value_or(true);
  };
  while (std::ranges::none_of(run.invariants(), fails)) {
    if (at == end) return false;
    if (!world.perform(run.timeline().action_before(++at))) return false;
  }
  return true;
}

void hide_solution(const std::string& lab_folder, script::Interpreter& run) {
  const std::string folder = lab_folder + "hand-out/";
  for (const std::string& name : platform::names_in(folder)) {
    if (name.ends_with(".cc"))
      run.show_starter_code(name, platform::read_file(folder + name).value_or(""));
  }
}

}  // namespace

std::string TaskCondition::goal_text() const {
  return name.empty() ? describe_goal(expression) : text("\"{}\"", name);
}

Result<LabProgress> LabProgress::open(std::string_view what, std::string_view student) {
  return open_as_in(release(), what, student);
}

Result<LabProgress> LabProgress::open_as_in(std::string_view release, std::string_view what,
                                            std::string_view student) {
  const auto file = find_script(what);
  if (!file) return fail(file.error());
  const std::uint32_t model = server::server_model_of(release);
  // Orrery 0.2 graded the records of 0.1 in the variants of its own model, and those grades must stay.
  const Variation variation = variation_for(*file, student, std::max<std::uint32_t>(model, 2));
  auto play = ScriptPlayer::open(*file, variation);
  if (!play) return fail(play.error());
  if (model != server::kServerModel) play->session().interpreter().use_model(model);
  if (file->ends_with("/scenario.crank"))
    hide_solution(platform::folder_of(*file), play->session().interpreter());
  auto parts = parts_of(play->script(), platform::folder_of(*file));
  if (!parts) return fail(parts.error());
  std::string title = read_page(platform::folder_of(*file), variation, *parts);
  if (title.empty()) title = *file;
  const std::uint32_t edition = edition_of(play->script());
  LabProgress out(std::move(*play), std::move(title), std::move(*parts));
  out.edition_ = edition;
  if (model <= server::server_model_of("0.4.3")) out.rule_ = TaskRule::TypedLines;
  out.keeps_earned_points_ = model > server::server_model_of("0.4.5");
  out.variation_ = variation;
  out.file_ = *file;
  out.variant_student_ = student_in(*file).value_or(std::string(student));
  return out;
}

Result<LabProgress> LabProgress::in_edition(std::uint32_t edition) const {
  if (edition == edition_) return *this;
  const auto script = edition_script(file_, edition);
  return script ? open(*script, variant_student_) : fail(script.error());
}

Result<void> LabProgress::begin(std::size_t part, const ShowScene& show) {
  const auto there = approach(part);
  if (!there) return there;
  return show_all(show);
}

Result<void> LabProgress::show_all(const ShowScene& show) {
  while (true) {
    const auto scene = next_scene();
    if (!scene) return fail(scene.error());
    if (!*scene) return {};
    show(**scene);
  }
}

Result<void> LabProgress::approach(std::size_t part) {
  check(part < parts_.size(), "the lab has the part");
  const ScriptPlayer& farthest = solution_ ? *solution_ : part_start_;
  // A script that stopped at an error restarts, so that it reports the error again.
  ScriptPlayer stage = part > part_ && !farthest.done() ? farthest : script_;
  if (const auto played = stage.skip_to(parts_[part].lines.first); !played) return played;
  part_start_ = std::move(stage);
  solution_.reset();
  part_ = part;
  copy_to_student(part_start_);
  return {};
}

bool LabProgress::has_next_scene() const {
  const ScriptPlayer& shown = solution_ ? *solution_ : part_start_;
  return !shown.done() && shown.position() < (solution_ ? way_end_ : parts_[part_].lines.turn);
}

bool LabProgress::is_task_next() const {
  // A question below the task needs the room that the passage would have.
  if (solution_ || parts_[part_].questions.has_one_below_task) return false;
  const auto commands = commands_of(script_.script());
  bool has_task = false;
  for (std::size_t at = part_start_.position(); at < parts_[part_].lines.turn; ++at) {
    const script::CommandBody& body = commands[at]->body;
    has_task = has_task || is_command(body, {"task"});
    const bool is_check =
        is_command(body, {"quietly"}) && is_command(script::without_quietly(body), {"expect"});
    if (!has_task && !is_check && !is_declaration(body)) return false;
  }
  return has_task;
}

bool LabProgress::is_answer_shown_before_task() const {
  const auto commands = commands_of(script_.script());
  for (std::size_t at = part_start_.position(); at < parts_[part_].lines.turn; ++at) {
    if (is_command(commands[at]->body, {"reveal"})) return true;
  }
  return false;
}

void LabProgress::begin_way(std::size_t until) {
  solution_ = part_start_;
  way_end_ = until;
}

Result<std::optional<LabScene>> LabProgress::next_scene() {
  if (!has_next_scene()) return std::optional<LabScene>();
  ScriptPlayer& shown = solution_ ? *solution_ : part_start_;
  LabScene scene = shown.next();
  if (scene.outcome.error) return fail(*scene.outcome.error);
  copy_to_student(shown);
  return std::optional(std::move(scene));
}

void LabProgress::copy_to_student(const ScriptPlayer& play) {
  const Capabilities of_student = student_.capabilities();
  student_ = play.session();
  student_.grant(of_student);
  student_.let_guide();
  // The script's session still has an earlier part's question, and answering that would print its solution.
  if (play.position() <= parts_[part_].questions.first)
    student_.interpreter().question() = script::LabQuestion();
}

void LabProgress::grant_script(const Capabilities& capabilities) {
  script_.session().grant(capabilities);
  part_start_.session().grant(capabilities);
}

void LabProgress::set_look_up(const script::Interpreter::LookUp& look_up) {
  script_.session().interpreter().set_look_up(look_up);
  part_start_.session().interpreter().set_look_up(look_up);
  student_.interpreter().set_look_up(look_up);
}

script::Outcome LabProgress::again() {
  const sim::Timeline& there = part_start_.session().interpreter().timeline();
  const std::string branch = there.branches()[there.branch()].name;
  script::Outcome outcome;
  for (const std::string& line : {"switch " + branch, text("jump {}", there.position())}) {
    const auto command = script::parse_command_text("", line);
    check(command.has_value(), "a branch has a name that can be said");
    outcome = student_.execute(*command, line);
    if (outcome.error) break;
  }
  if (!outcome.error && student_.interpreter().world().digest() == there.world().digest()) {
    return outcome;
  }
  // Another world was begun meanwhile.
  copy_to_student(part_start_);
  return {};
}

Result<void> LabProgress::show_way(const ShowScene& show) {
  begin_way(parts_[part_].lines.end);
  return show_all(show);
}

void LabProgress::answer(const std::string& answer_text) {
  for (FileSession* one : {&(solution_ ? *solution_ : part_start_).session(), &student_}) {
    (void)one->interpreter().question().answer(one->interpreter(), answer_text);
  }
}

std::vector<std::string> LabProgress::closing_text() const {
  const auto commands = commands_of(script_.script());
  script::Interpreter run = student_.interpreter();
  std::vector<std::string> out;
  for (std::size_t at = parts_[part_].lines.end; at < parts_[part_].lines.behind; ++at) {
    const auto* say = get_if<script::Say>(&commands[at]->body);
    if (say == nullptr) continue;
    // Skip a sentence that needs a value which this run does not have.
    const auto message = fill_in_values(run, without_announcement(say->text));
    if (message && !message->empty()) out.push_back(*message);
  }
  return out;
}

std::vector<std::string> LabProgress::over_limits() const {
  const std::size_t from = part_start_.session().interpreter().timeline().position();
  std::vector<std::string> out;
  for (const Limit& limit : parts_[part_].task.limits) {
    std::string over = over_limit(limit, student_.interpreter(), from, rule_);
    if (!over.empty()) out.push_back(std::move(over));
  }
  return out;
}

const Result<std::vector<TrialResult>>& LabProgress::verdicts() {
  const auto& invariants = student_.interpreter().invariants();
  std::string summary = text("{}", part_);
  for (const script::WatchedInvariant& one : invariants)
    summary += " " + script::to_text(one.invariant);
  if (std::exchange(tried_, summary) != summary)
    verdicts_ = try_invariants(parts_[part_].task.trials(), invariants);
  return verdicts_;
}

std::string LabProgress::as_at_start(const std::string& answer_text) {
  return fill_in_values(part_start_.session().interpreter(), answer_text).value_or(answer_text);
}

std::vector<TaskCondition> LabProgress::conditions() {
  const Part& part = parts_[part_];
  std::vector<TaskCondition> out;
  for (const TaskGoal& written : part.task.goals()) {
    const auto goal = student_.interpreter()
                          .task()
                          .with_start_values(written.condition)
                          .value_or(written.condition);
    if (!written.name.empty()) {
      out.push_back({.expression = goal, .name = as_at_start(written.name)});
      continue;
    }
    for (script::Expression& one : conditions_in(goal))
      out.push_back({.expression = std::move(one)});
  }
  return out;
}

std::vector<GoalCondition> LabProgress::checklist() {
  const Part& part = parts_[part_];
  std::vector<GoalCondition> out;
  for (const TaskCondition& one : conditions()) {
    out.push_back(
        {one.name.empty() ? describe_goal(one.expression) : one.name, holds(one.expression)});
  }
  if (part.task.is<InvariantTask>() && verdicts())
    out.push_back({score_of(*verdicts()), is_reached()});
  const std::size_t from = part_start_.session().interpreter().timeline().position();
  for (const Limit& limit : part.task.limits) {
    out.push_back({to_text(limit), over_limit(limit, student_.interpreter(), from, rule_).empty()});
  }
  if (has_left_setup(*this)) {
    out.push_back({"The run continues from the task's start: restart the part", false});
  }
  return out;
}

std::vector<std::string> LabProgress::hints() {
  std::vector<std::string> out;
  for (const std::string& one : parts_[part_].task.hints) out.push_back(as_at_start(one));
  return out;
}

Result<void> LabProgress::allows(const script::Command& command) const {
  const auto& posed = student_.interpreter().question().posed();
  if (keeps_first_answers() && posed && !posed->answer && !check_allowed(command.body, {"reveal"}))
    return fail(Errc::InvalidState, "type `answer` and your prediction first; it shows the result");
  const Part& part = parts_[part_];
  auto allowed = check_allowed(command.body, part.task.forbidden);
  if (!allowed || rule_ == TaskRule::TypedLines || !part.task.is_stated) return allowed;
  allowed = refuse_search(*this, command.body);
  return allowed ? check_effects_allowed(command.body, part.task.forbidden) : allowed;
}

bool LabProgress::has_hints() const {
  return std::ranges::any_of(parts_, [](const Part& one) { return !one.task.hints.empty(); });
}

std::vector<std::string> LabProgress::violated(const script::Expression& condition) {
  script::Interpreter& run = student_.interpreter();
  std::vector<std::string> out = run.monitor().violated(run.timeline(), condition);
  // The interpreter also counts an `always` that fails after the cursor, but a try that was taken back must not block
  // the goal.
  const bool is_students = part_start_.session().interpreter().monitor().user_violations() == 0;
  if (is_students && std::ranges::count(out, "always") > 0 &&
      !violates_always_since(run, setup().position()))
    std::erase(out, "always");
  return out;
}

bool LabProgress::holds(const script::Expression& condition) {
  if (has_left_setup(*this)) return false;
  std::vector<std::string> names = violated(condition);
  const script::Interpreter& run = student_.interpreter();
  return script::holds(condition, script::WorldTerms(run.world(), std::move(names), &run.tracer(),
                                                     run.monitor().run_so_far(run.timeline())))
      .value_or(false);
}

std::string LabProgress::left_undone() {
  if (is_reached()) return joined(over_limits(), " ");
  const Part& part = parts_[part_];
  if (part.task.is<InvariantTask>())
    return verdicts() ? score_of(*verdicts()) : verdicts().error().detail;
  std::string missing;
  for (const TaskCondition& one : conditions()) {
    if (!holds(one.expression)) missing += (missing.empty() ? "" : " and ") + one.goal_text();
  }
  if (!missing.empty()) return text("Left undone: {}.", missing);
  return part.questions.has_one_below_task ? "Left undone: you have not answered the question."
                                           : "";
}

// True if the student has only rewound into the script's setup. What holds there earns them nothing.
bool LabProgress::stands_before_turn() const {
  const script::Interpreter& stage = part_start_.session().interpreter();
  const script::Interpreter& run = student_.interpreter();
  return run.timelines() == stage.timelines() &&
         run.timeline().branch() == stage.timeline().branch() &&
         run.timeline().position() < stage.timeline().position();
}

bool LabProgress::is_reached() {
  script::Interpreter& run = student_.interpreter();
  const Part& part = parts_[part_];
  if (part.task.is<UncheckedTask>()) return false;
  if (part.task.is<InvariantTask>())
    return verdicts() && std::ranges::all_of(*verdicts(), &TrialResult::is_correct);
  const auto& posed = run.question().posed();
  if (part.questions.has_one_below_task ? !posed || !posed->answer : stands_before_turn())
    return false;
  return std::ranges::all_of(part.task.goals(), [&](const TaskGoal& written) {
    const auto goal = run.task().with_start_values(written.condition);
    return goal && holds(*goal);
  });
}

}  // namespace orrery::course
