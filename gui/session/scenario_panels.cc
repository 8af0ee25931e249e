#include "gui/session/scenario_panels.h"

#include <algorithm>
#include <utility>

#include "base/strings/split.h"
#include "base/text.h"
#include "gui/scene/base/canvas.h"
#include "gui/scene/requests/request_facts.h"
#include "gui/session/controller.h"
#include "gui/session/explainer.h"
#include "script/language/text/scanner.h"

namespace orrery::gui {
namespace {

// units: steps
constexpr std::size_t kStepsWitnessedAtOnce = 2'000;
constexpr std::size_t kStepsSpelledUnasked =
    20'000;  // more than this show their progress, and can be stopped

// The text after the first `count` words.
std::string_view after_words(std::string_view action, std::size_t count) {
  for (; count > 0; --count) {
    const std::size_t space = action.find(' ');
    action.remove_prefix(space == std::string_view::npos ? action.size() : space + 1);
  }
  return action;
}

// Out of range if the word is no number.
std::size_t index_of_line(const std::vector<std::string_view>& words, std::size_t word) {
  return word < words.size() ? leading_number<std::size_t>(words[word]) - 1 : SIZE_MAX;
}

// Empty if the result is the same as before the last edit.
std::string replaced_result(const std::string* earlier, const std::string& now) {
  if (earlier == nullptr || *earlier == now) return {};
  return earlier->empty() ? "no result" : *earlier;
}

}  // namespace

scenario::EditableScenario& ScenarioPanels::scenario() const {
  return host_.session().scenario();
}

bool ScenarioPanels::is_offered() const {
  return !host_.document().lesson;
}

bool ScenarioPanels::shows_lines() const {
  return is_offered() && (host_.document().shows_scenario || shows_map_);
}

bool ScenarioPanels::has_work() const {
  return shows_lines() && (is_stale_ || outcomes_.is_working);
}

void ScenarioPanels::reset() {
  lines_ = {};
  undone_.clear();
  nudged_.reset();
  outcomes_ = {};
  is_stale_ = true;
  followed_steps_ = 0;
  shows_map_ = false;
  map_.reset();
  tried_.reset();
  found_.reset();
  subject_id_ = during_id_ = 0;
}

void ScenarioPanels::open_for_saved_run() {
  // A longer run would make the user wait while its lines are read.
  constexpr std::size_t kLongestListed = 100'000;  // units: steps
  const sim::WorldConfig& config = host_.world().config();
  if (config.program.empty() && config.function == nullptr &&
      host_.branch().length() <= kLongestListed)
    apply("scenario open");
}

void ScenarioPanels::changed() {
  host_.notify(Controller::Change::Explanation);
}

void ScenarioPanels::advance() {
  if (host_.is_busy() || !has_work()) return;
  is_stale_ ? (void)catch_up(kStepsWitnessedAtOnce) : advance_map();
}

// Returns true once the models describe the run.
bool ScenarioPanels::catch_up(std::size_t max_steps) {
  if (!is_stale_) return true;
  const script::Interpreter& run = host_.interpreter();
  bool is_followed = true;
  if (host_.branch().length() > followed_steps_ + kStepsSpelledUnasked) {
    host_.work("Reading the run's lines.", [&](const ProgressCallback& progress) {
      is_followed = scenario().follow(run, progress);
    });
  } else {
    scenario().follow(run);
  }
  if (!is_followed) {
    apply("scenario close");
    return false;
  }
  followed_steps_ = host_.branch().length();
  if (!scenario().witness(run, max_steps)) return false;
  is_stale_ = false;
  const auto text_of = &scenario::UserLine::text;
  if (!undone_.empty() &&
      !std::ranges::equal(undone_.back().second, scenario().lines(), {}, text_of, text_of))
    undone_.clear();
  follow_lines();
  list_lines();
  if (shows_map_) changed();
  return true;
}

void ScenarioPanels::list_lines() {
  using enum scenario::UserLine::Kind;
  const scenario::EditableScenario& all = scenario();
  const scenario::WitnessedRun seen = all.witnessed(host_.interpreter());
  lines_.rows.clear();
  lines_.current = 0;
  for (const scenario::UserLine& line : all.lines()) {
    const scenario::LineResult result = result_of(line, seen);
    const bool has_client = result.client.kind != result::ClientResult::Kind::None;
    if (line.begin < host_.position() && line.end > line.begin) lines_.current = lines_.rows.size();
    lines_.rows.push_back({.text = line.text,
                           .result = result.text,
                           .earlier = replaced_result(all.earlier_result(line), result.text),
                           .is_bad = result.is_bad,
                           .is_fault = line.kind == Fault || line.kind == WaitingFault,
                           .is_waiting = line.kind == WaitingFault,
                           .has_client = has_client,
                           .can_follow = has_client && result.client.work.kind !=
                                                           result::StartedWork::Kind::Program});
  }
  if (found_ && (found_->edits != all.edit_count() || found_->line >= lines_.rows.size()))
    found_.reset();
  if (found_ && !found_->window.empty()) lines_.rows[found_->line].result = found_->window;
  if (lines_.selected >= lines_.rows.size()) lines_.selected.reset();
  if (lines_.draft && lines_.draft->at + (lines_.draft->replaces ? 1 : 0) > lines_.rows.size())
    lines_.draft = {.at = lines_.rows.size(), .lines = std::move(lines_.draft->lines)};
  lines_.tried = tried_ ? std::optional(tried_->line) : std::nullopt;
  lines_.offered = all.offered();
  lines_.is_editable = all.refusal().empty();
  lines_.notice = all.refusal();
  lines_.can_undo = all.edit_count() > 0;
  lines_.can_redo = !undone_.empty();
  lines_.is_copied = false;
  describe_map();
}

std::string ScenarioPanels::script() {
  std::string out;
  if (host_.is_busy() || !catch_up(SIZE_MAX)) return out;
  for (const scene::ScenarioRow& row : lines_.rows) out += row.text + "\n";
  lines_.is_copied = true;
  changed();
  return out;
}

void ScenarioPanels::apply(std::string_view action) {
  // It may be a text of a model, which the action replaces.
  const std::string copy(action);
  action = copy;
  const Words words = split_fields(action);
  if (words.size() < 2 || host_.is_busy() || !is_offered()) return;
  const bool is_of_lines = words[0] == kScenarioPanel;
  if (!is_of_lines && words[0] != kOutcomesPanel) return;
  if (action == kFindOutcomeAction) {
    apply("outcomes open");
    if (outcomes_.menu != "find") apply("outcomes menu find");
  } else if (is_of_lines && (words[1] == "open" || words[1] == "close")) {
    host_.document().shows_scenario = words[1] == "open";
    if (words[1] == "close") shows_map_ = outcomes_.is_working = false;
  } else if (catch_up(SIZE_MAX)) {
    is_of_lines ? apply_to_lines(words[1], words, after_words(action, 2))
                : apply_to_map(words[1], words, after_words(action, 2));
    if (shows_lines()) catch_up(kStepsWitnessedAtOnce);
  }
  changed();
}

void ScenarioPanels::apply_to_lines(std::string_view verb, const Words& words,
                                    std::string_view rest) {
  const std::size_t index = index_of_line(words, 2);
  if (verb == "undo") {
    undo_edit();
  } else if (verb == "redo") {
    redo_edit();
  } else if (verb == "replay") {
    run_edit("scenario replay");
  } else if (verb == "discard" && tried_) {
    if (lines_.selected > tried_->line) --*lines_.selected;
    run_edit("scenario undo");
  } else if (verb == "keep") {
    keep_fault();
  } else if (verb == "cancel") {
    lines_.draft.reset();
  } else if (verb == "add" || verb == "paste") {
    const std::size_t last = lines_.rows.size() - 1;
    lines_.draft = {.at = (verb == "add" ? last : lines_.selected.value_or(last)) + 1,
                    .lines = {{}}};
    fix_draft(0, rest);
  } else if (verb == "fix") {
    fix_draft(index, after_words(rest, 1));
  } else if (verb == "drag") {
    drag_line(words);
  } else if (verb == "insert" && index <= lines_.rows.size()) {
    lines_.draft = {.at = index, .lines = {{}}};
  } else if (index < lines_.rows.size()) {
    if (words.size() > 3) lines_.top = index_of_line(words, 3);
    apply_to_line(verb, index);
  }
}

void ScenarioPanels::apply_to_line(std::string_view verb, std::size_t index) {
  if (verb == "line") choose_line(index);
  if (verb == "why") ask_why(index);
  if (verb == "follow") follow_line(index);
  if (verb == "edit" && lines_.is_editable)
    lines_.draft = {.at = index, .replaces = true, .lines = {{.text = lines_.rows[index].text}}};
  if (verb == "delete" && run_edit(text("scenario delete {}", index + 1))) lines_.selected.reset();
  if (verb == "up" || verb == "down") nudge_line(index, verb == "up" ? index - 1 : index + 1);
}

// Several clicks on the arrows are one edit, so that the results are compared with those before the first.
void ScenarioPanels::nudge_line(std::size_t from, std::size_t to) {
  const bool goes_on = nudged_ == Nudge{host_.interpreter().edition(), lines_.rows.size(), from};
  if (!run_edit(text("scenario move {} {}", from + 1, to + 1))) return;
  if (goes_on) scenario().join_last_edits();
  nudged_ = {host_.interpreter().edition(), lines_.rows.size(), to};
  lines_.selected = to;
  is_stale_ = true;
}

// Right after the line, or after its fault has struck.
std::size_t ScenarioPanels::moment_of(const scenario::UserLine& line) const {
  const auto fired = host_.interpreter().conditions().fired(host_.timeline(), SIZE_MAX);
  const script::FiredFault* fault = fault_of(line, fired);
  return fault != nullptr ? fault->at + fault->actions : line.end;
}

void ScenarioPanels::choose_line(std::size_t index) {
  const std::size_t moment = moment_of(scenario().lines()[index]);
  lines_.draft.reset();
  if (std::exchange(lines_.selected, index) == index && moment == host_.position())
    return apply_to_line("edit", index);
  host_.scrub(moment);
}

// "scenario drag 3 over 5 TOP X", and then "scenario drag 3 to 5 TOP X".
void ScenarioPanels::drag_line(const Words& words) {
  const std::size_t from = index_of_line(words, 2);
  const std::size_t to = index_of_line(words, 4);
  lines_.dragged.reset();
  if (words.size() > 6) lines_.top = index_of_line(words, 5);
  if (from >= lines_.rows.size() || to >= lines_.rows.size()) return;
  if (words[3] == "over") {
    if (lines_.is_editable) lines_.dragged = from;
    lines_.drop = to;
  } else if (from == to) {
    choose_line(from);
  } else if (run_edit(text("scenario move {} {}", from + 1, to + 1))) {
    lines_.selected = to;
  }
}

// Nothing of a draft runs until all of it is understood.
void ScenarioPanels::fix_draft(std::size_t index, std::string_view typed) {
  if (!lines_.draft || index >= lines_.draft->lines.size()) return;
  std::vector<scenario::PastedLine>& lines = lines_.draft->lines;
  const scenario::Paste paste = scenario::read_paste(typed, scenario().config().members);
  lines.insert(lines.erase(lines.begin() + static_cast<std::ptrdiff_t>(index)), paste.lines.begin(),
               paste.lines.end());
  const std::string left_out =
      paste.output_lines == 0
          ? ""
          : text("Left out as pasted output: {}.", scene::counted(paste.output_lines, "line"));
  if (!left_out.empty()) host_.note(left_out);
  std::vector<std::string> texts;
  for (const scenario::PastedLine& line : lines) {
    if (!line.error.empty()) return;
    texts.push_back(line.text);
  }
  const std::size_t at = lines_.draft->at;
  const bool replaces = lines_.draft->replaces;
  const bool is_unchanged = replaces && texts == std::vector{lines_.rows[at].text};
  if (!texts.empty() && !is_unchanged) {
    if (!run_edit(text("scenario {} {} {}", replaces ? "edit" : "insert", at + 1,
                       script::word_text(joined(texts, "\n"))))) {
      return;
    }
    lines_.selected = replaces ? std::optional(at) : std::nullopt;
    if (!left_out.empty()) lines_.notice = left_out;
  }
  lines_.draft.reset();
}

void ScenarioPanels::undo_edit() {
  auto undone = undone_;
  const std::size_t selected = lines_.selected.value_or(SIZE_MAX);
  scenario::UserLines before = scenario().lines();
  if (!run_edit("scenario undo")) return;
  host_.note("The last edit is undone.");
  // The selection stays with its line.
  const scenario::UserLines& lines = scenario().lines();
  const auto same = selected < before.size()
                        ? std::ranges::find(lines, before[selected].id, &scenario::UserLine::id)
                        : lines.end();
  lines_.selected.reset();
  if (same != lines.end()) lines_.selected = static_cast<std::size_t>(same - lines.begin());
  undone.emplace_back(std::move(before), scenario().lines());
  undone_ = std::move(undone);
  lines_.can_redo = true;
}

void ScenarioPanels::redo_edit() {
  if (undone_.empty()) return;
  host_.change_run([&](const ProgressCallback& progress) {
    if (!scenario().edit(host_.session().interpreter(), undone_.back().first, progress))
      return false;
    undone_.pop_back();
    return true;
  });
}

bool ScenarioPanels::run_edit(const std::string& command) {
  const bool is_done = host_.execute(command);
  if (!catch_up(SIZE_MAX)) return false;
  if (!is_done) lines_.notice = host_.error_message();
  return is_done;
}

// "r3" or "w1". It leaves the cursor at the run's end.
std::string ScenarioPanels::name_of_work(std::size_t index) {
  const result::StartedWork work =
      result_of(scenario().lines()[index], scenario().witnessed(host_.interpreter())).client.work;
  host_.scrub(host_.branch().length());
  if (work.kind != result::StartedWork::Kind::Call) return work.name;
  scene::RequestFacts& facts = host_.requests();
  facts.follow(host_.timeline());
  return trace::request_name(facts.requests().of_call(work.client, work.call));
}

// A result is what became of a line by the end of the run, so the question is asked there.
void ScenarioPanels::ask_why(std::size_t index) {
  using enum result::ClientResult::Kind;
  // These two are in the past by then, so the thing's state would lead to another question.
  const auto kind =
      result_of(scenario().lines()[index], scenario().witnessed(host_.interpreter())).client.kind;
  std::string_view noun = kind == TwoHolders ? "holders " : "";
  if (kind == RepeatedEvent) noun = "repeated-event ";
  host_.explainer().apply(text("why words why {}{}", noun, name_of_work(index)));
  // The views then show that result, and not the last line's.
  if (const std::size_t step = host_.explainer().model().answer.question.position)
    host_.scrub(step);
}

void ScenarioPanels::follow_line(std::size_t index) {
  const std::size_t sent =
      result_of(scenario().lines()[index], scenario().witnessed(host_.interpreter()))
          .client.work.step;
  const std::string name = name_of_work(index);
  host_.scrub(sent);
  host_.execute("follow " + name);
}

}  // namespace orrery::gui
