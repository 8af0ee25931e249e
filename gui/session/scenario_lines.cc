#include "gui/session/scenario_lines.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "base/strings/split.h"
#include "base/text.h"
#include "gui/scene/actions/line_forms.h"
#include "gui/scene/base/canvas.h"
#include "gui/scene/base/utf8_text.h"
#include "gui/scene/requests/request_facts.h"
#include "gui/session/controller.h"
#include "gui/session/explainer.h"
#include "gui/session/mark_keeper.h"
#include "narration/lock_holders.h"
#include "script/console/shell/pasted_results.h"
#include "script/language/text/scanner.h"
#include "script/requests/password_hashing.h"
#include "script/scenario/pasted_lines.h"
#include "script/scenario/recording_lines.h"
#include "why/question/link.h"

namespace orrery::gui {
namespace {

// More than this show their progress, and can be stopped.
constexpr std::size_t kStepsSpelledUnasked = 20'000;  // units: steps

// Empty if the result is the same as before the last edit.
std::string replaced_result(const std::optional<std::string>& earlier) {
  if (!earlier) return {};
  return earlier->empty() ? "no result" : *earlier;
}

std::string as_sentences(std::vector<std::string> notes) {
  for (std::string& note : notes) note = explain::as_sentence(note);
  return joined(notes, " ");
}

}  // namespace

scenario::EditableScenario& ScenarioLinesPanel::scenario() const {
  return host_.session().scenario();
}

EditStamp ScenarioLinesPanel::stamp() const {
  return {scenario().changes(), host_.timeline().branch()};
}

void ScenarioLinesPanel::reset() {
  model_ = {};
  selected_ = 0;
  nudged_.reset();
  wording_.forget();
  is_stale_ = true;
  followed_steps_ = 0;
}

ScenarioLinesPanel::Listing ScenarioLinesPanel::catch_up(std::size_t max_steps) {
  if (!is_stale_) return Listing::Current;
  const script::Interpreter& run = host_.interpreter();
  bool is_followed = true;
  if (host_.branch().length() > followed_steps_ + kStepsSpelledUnasked) {
    host_.work("Reading the run's lines.", [&](const ProgressCallback& progress) {
      is_followed = scenario().follow(run, progress);
    });
  } else {
    scenario().follow(run);
  }
  if (!is_followed) return Listing::Stopped;
  followed_steps_ = host_.branch().length();
  model_.is_outdated = !host_.witness_steps(max_steps);
  if (model_.is_outdated) return Listing::Unfinished;
  is_stale_ = false;
  list_lines();
  return Listing::Current;
}

std::optional<std::size_t> ScenarioLinesPanel::row_with(std::uint64_t id) const {
  return row_named(text("@{}", id));
}

std::optional<std::size_t> ScenarioLinesPanel::row_named(std::string_view word) const {
  const auto id = word.starts_with('@') ? whole_number(word.substr(1)) : std::nullopt;
  const auto found = std::ranges::find_if(model_.rows, [&](const scene::ScenarioRow& row) {
    return id ? row.id == *id : row.label == word;
  });
  if (found == model_.rows.end()) return std::nullopt;
  return static_cast<std::size_t>(found - model_.rows.begin());
}

// After the last row, it is the number that a new line would get.
std::string ScenarioLinesPanel::label_at(std::size_t index) const {
  if (index < model_.rows.size()) return model_.rows[index].label;
  return std::to_string(leading_number<std::size_t>(model_.rows.back().label) + 1);
}

void ScenarioLinesPanel::select(std::uint64_t id) {
  model_.selected = row_with(id);
  selected_ = id;
}

// A result is that at the end of the run. A watch, for one, may be canceled long after its line.
bool ScenarioLinesPanel::has_later_result(const scenario::UserLine& line,
                                          const scenario::LineResult& result,
                                          const scenario::WitnessedRun& seen,
                                          const result::CallIndex& at_cursor) const {
  if (host_.timeline().at_tip()) return false;
  const script::FiredFault* fault = fault_of(line, seen.fired);
  if (fault != nullptr) return fault->at >= host_.position();
  if (line.end > host_.position()) return true;
  const result::ClientResult& last = result.client;
  if (last.kind == result::ClientResult::Kind::None) return false;
  if (last.kind != result::ClientResult::Kind::TwoHolders)
    return result::result_of(last.work, at_cursor, seen.witness) != last;
  return std::ranges::none_of(host_.branch_summary().landmarks(), [&](const auto& one) {
    return one.kind == narration::kTwoHoldersMark && one.position <= host_.position();
  });
}

ScenarioLinesPanel::ListedRun::ListedRun(scenario::WitnessedRun run, sim::World at_cursor)
    : end(run.world),
      witness(run.witness),
      seen{end, witness, std::move(run.fired), std::move(run.broken)},
      cursor(std::move(at_cursor)) {}

void ScenarioLinesPanel::read_row(std::size_t index, scene::ScenarioRow& row,
                                  const ListedRun& run) {
  // A value can have a megabyte. Editing the line shows all of it.
  constexpr std::size_t kCharactersOfARow = 240;
  // The run has gone on, and the rows will be listed again.
  if (is_stale_ || index >= scenario().lines().size() || scenario().lines()[index].id != row.id) {
    row.wording = scene::truncate_text(script::with_dotted_passwords(row.text), kCharactersOfARow);
    return;
  }
  const scenario::UserLine& line = scenario().lines()[index];
  const scenario::LineResult result = result_of(line, run.seen);
  LineWording::Words words = wording_.of(line, run.seen, host_.timeline());
  // All that a server has recorded is one entry, which is no command.
  if (model_.is_recording && !line.is_aside() && !command_of(line))
    words = {.text = "The calls of real clients, and any faults", .is_sentence = true};
  // The sentence of a fault already says when it struck, though not whom `leader` meant.
  const bool repeats_words =
      words.is_sentence && row.is_waiting && !result.is_bad && !line.text.contains("leader");
  row.is_read = true;
  row.wording = scene::truncate_text(words.text, kCharactersOfARow);
  row.is_sentence = words.is_sentence;
  row.result = repeats_words ? "" : shown_text(result);
  row.earlier = replaced_result(scenario().earlier_result(line, result));
  row.is_bad = result.is_bad;
  row.has_later_result = has_later_result(line, result, run.seen, run.calls_at_cursor);
  row.has_client = result.client.kind != result::ClientResult::Kind::None;
  row.can_follow = row.has_client && result.client.work.kind != result::StartedWork::Kind::Program;
}

void ScenarioLinesPanel::list_lines() {
  using enum scenario::UserLine::Kind;
  const scenario::EditableScenario& all = scenario();
  const auto run = std::make_shared<ListedRun>(all.witnessed(host_.interpreter()), host_.world());
  model_.read_row = [this, run](std::size_t index, scene::ScenarioRow& row) {
    read_row(index, row, *run);
  };
  std::vector<std::string> labels = scenario::labels_of(all.lines());
  const EditStamp before = std::exchange(listed_, stamp());
  // The form describes the cluster before its line, as it was.
  if (before != listed_ && model_.draft && model_.draft->is_in_form) model_.draft.reset();
  if (before != listed_) wording_.forget();
  // The list follows the selected line, and would leave a newly typed one out of sight.
  if (before.changes == listed_.changes && !row_with(all.lines().back().id)) selected_ = 0;
  ++listings_;
  model_.rows.clear();
  model_.current = 0;
  const std::size_t position = host_.position();
  for (const scenario::UserLine& line : all.lines()) {
    if (line.begin < position && line.end > line.begin) model_.current = model_.rows.size();
    model_.rows.push_back({.id = line.id,
                           .label = std::move(labels[model_.rows.size()]),
                           .text = line.text,
                           .is_ahead = line.end > position && line.begin >= position,
                           .is_cluster = line.kind == Cluster,
                           .is_aside = line.is_aside(),
                           .is_fault = line.kind == Fault || line.kind == WaitingFault,
                           .is_waiting = line.kind == WaitingFault});
  }
  select(selected_);
  if (model_.draft && model_.draft->at + (model_.draft->replaces ? 1 : 0) > model_.rows.size())
    model_.draft = {.at = model_.rows.size(), .lines = std::move(model_.draft->lines)};
  model_.offered = all.offered();
  model_.is_editable = all.refusal().empty();
  model_.is_recording = all.refusal() == scenario::kRealClientsRefusal;
  model_.notice = model_.is_recording ? "Real clients took part in this run." : all.refusal();
  model_.repeats_program = scenario::has_recorded_requests(all.lines());
  model_.differs_from_paste = std::ranges::any_of(all.lines(), [](const scenario::UserLine& line) {
    return !line.error.empty() && script::is_pasted_result(line.text);
  });
  model_.can_undo = all.can_undo();
}

void ScenarioLinesPanel::apply(const PanelAction& action) {
  const std::string& verb = action.verb;
  if (const auto top = action.number("top")) model_.top = *top - 1;
  if (verb == "undo" || verb == "redo" || verb == "replay") {
    if (run_edit("scenario " + verb) && verb == "undo")
      host_.transcript().note("The last edit is undone.");
  } else if (verb == "cancel") {
    model_.draft.reset();
  } else if (verb == "text" && model_.draft) {
    model_.draft->is_in_form = false;
  } else if (verb == "add" || verb == "paste") {
    const std::size_t last = model_.rows.size() - 1;
    model_.draft = {.at = (verb == "add" ? last : model_.selected.value_or(last)) + 1,
                    .lines = {{}}};
    fix_draft(0, action.text);
  } else if (verb == "fix") {
    fix_draft(action.number("draft").value_or(0) - 1, action.text);
  } else if (verb == "drag") {
    drag_line(action);
  } else if (verb == "insert") {
    begin_insert(action);
  } else if (verb == "draft") {
    mark_refused(action.text);
  } else if (verb == "previous" || verb == "next") {
    choose_neighbor(verb == "next");
  } else if (const auto index =
                 action.word("line").empty() ? model_.selected : row_named(action.word("line"))) {
    apply_to_line(verb, *index);
  }
}

void ScenarioLinesPanel::mark_refused(std::string_view typed) {
  script::Paste paste =
      scenario::read_pasted_lines(typed, scenario().config().members, script::InputPlace::Debugger);
  if (model_.is_editable && !paste.check())
    model_.draft = {.at = model_.rows.size(), .lines = std::move(paste.lines)};
}

void ScenarioLinesPanel::choose_neighbor(bool is_next) {
  std::size_t index = model_.current;
  if (model_.selected) index = is_next ? *model_.selected + 1 : *model_.selected - 1;
  if (index < model_.rows.size()) choose_line(index);
}

void ScenarioLinesPanel::begin_insert(const PanelAction& action) {
  std::optional<std::size_t> at = row_named(action.word("line"));
  if (action.word("line") == label_at(model_.rows.size())) at = model_.rows.size();
  if (const auto above = row_named(action.word("below"))) at = *above + 1;
  if (at) model_.draft = {.at = *at, .lines = {{}}};
}

void ScenarioLinesPanel::apply_to_line(std::string_view verb, std::size_t index) {
  if (verb == "line") choose_line(index);
  if (verb == "why") ask_why(index);
  if (verb == "follow") follow_line(index);
  if ((verb == "edit" || verb == "change") && model_.is_editable) {
    model_.draft = {.at = index,
                    .replaces = true,
                    .is_in_form = verb == "change" && form_of_row(index).has_value(),
                    .lines = {{.text = model_.rows[index].text}}};
  }
  if (verb == "below" && model_.is_editable) model_.draft = {.at = index + 1, .lines = {{}}};
  if (verb == "delete" && run_edit("scenario delete " + label_at(index))) select(0);
  if (verb == "up" || verb == "down") nudge_line(index, verb == "up" ? index - 1 : index + 1);
}

bool ScenarioLinesPanel::move_line(std::size_t from, std::size_t to) {
  const std::uint64_t id = model_.rows[from].id;
  if (to >= model_.rows.size() ||
      !run_edit(text("scenario move {} {}", label_at(from), label_at(to))))
    return false;
  select(id);
  return true;
}

// Several clicks on the arrows are one edit, so that the results are compared with those before the first.
void ScenarioLinesPanel::nudge_line(std::size_t from, std::size_t to) {
  const bool goes_on = nudged_ == Nudge{stamp(), model_.rows.size(), model_.rows[from].id};
  if (!move_line(from, to)) return;
  if (goes_on) scenario().join_last_edits();
  nudged_ = {stamp(), model_.rows.size(), selected_};
  is_stale_ = true;
}

std::size_t ScenarioLinesPanel::moment_of(const scenario::UserLine& line) const {
  const auto fired = host_.interpreter().conditions().fired(host_.timeline(), SIZE_MAX);
  const script::FiredFault* fault = fault_of(line, fired);
  return fault != nullptr ? fault->at + fault->actions : line.end;
}

std::optional<scene::Form> ScenarioLinesPanel::form_of_row(std::size_t index) const {
  if (index >= std::min(scenario().lines().size(), model_.rows.size())) return std::nullopt;
  const scenario::UserLine& line = scenario().lines()[index];
  std::optional<scene::Form> form =
      scene::form_of_line(line.text, sim::Timeline(host_.timeline()).world_at(line.begin));
  if (!form) return form;
  form->title = text("Line {}: {}", label_at(index), form->title);
  form->summary = "The scenario is played again with the changed line.";
  form->submit = "Change";
  return form;
}

void ScenarioLinesPanel::choose_line(std::size_t index) {
  const script::TimelineMark* mark =
      host_.interpreter().marks().find(mark_name_in(scenario().lines()[index].text));
  const std::size_t moment =
      mark != nullptr ? mark->position : moment_of(scenario().lines()[index]);
  model_.draft.reset();
  if (model_.selected == index && moment == host_.position()) return apply_to_line("change", index);
  select(model_.rows[index].id);
  host_.scrub(moment);
  if (mark != nullptr && mark->is_slide()) host_.marks().show(script::TimelineMark(*mark));
}

void ScenarioLinesPanel::drag_line(const PanelAction& action) {
  const auto from = row_named(action.word("line"));
  const auto to = row_named(action.word("onto"));
  model_.dragged.reset();
  if (!from || !to) return;
  if (action.word("phase") == "over") {
    if (model_.is_editable) model_.dragged = from;
    model_.drop = *to;
  } else if (from == to) {
    choose_line(*from);
  } else {
    move_line(*from, *to);
  }
}

// Nothing of a draft runs until all of it is understood.
void ScenarioLinesPanel::fix_draft(std::size_t index, std::string_view typed) {
  if (!model_.draft || index >= model_.draft->lines.size()) return;
  // If the edit is refused, the panel shows the line as text, with the reason.
  model_.draft->is_in_form = false;
  // A script's line may read differently at a prompt, so one that was left as it is must not be read again.
  if (model_.draft->replaces && model_.draft->lines.size() == 1 &&
      typed == model_.rows[model_.draft->at].text)
    return model_.draft.reset();
  std::vector<script::PastedLine>& lines = model_.draft->lines;
  const script::Paste paste =
      scenario::read_pasted_lines(typed, scenario().config().members, script::InputPlace::Debugger);
  lines.insert(lines.erase(lines.begin() + static_cast<std::ptrdiff_t>(index)), paste.lines.begin(),
               paste.lines.end());
  const std::string left_out = joined(paste.notes, "; ");
  if (!left_out.empty()) host_.transcript().note(left_out);
  std::vector<std::string> texts;
  for (const script::PastedLine& line : lines) {
    if (!line.error.empty()) return;
    texts.push_back(line.text);
  }
  const std::size_t at = model_.draft->at;
  const bool replaces = model_.draft->replaces;
  const bool is_unchanged = replaces && texts == std::vector{model_.rows[at].text};
  if (!texts.empty() && !is_unchanged) {
    if (!run_edit(text("scenario {} {} {}", replaces ? "edit" : "insert", label_at(at),
                       script::word_text(joined(texts, "\n"))))) {
      return;
    }
    select(replaces && at < model_.rows.size() ? model_.rows[at].id : 0);
    if (!left_out.empty()) model_.notice = as_sentences(paste.notes);
  }
  model_.draft.reset();
}

bool ScenarioLinesPanel::run_edit(const std::string& command) {
  const bool is_done = host_.execute(command);
  if (catch_up(SIZE_MAX) != Listing::Current) return false;
  if (!is_done) model_.notice = host_.error_message();
  return is_done;
}

// "r3" or "w1". It leaves the cursor at the run's end.
std::string ScenarioLinesPanel::name_of_work(std::size_t index) {
  const result::StartedWork work =
      result_of(scenario().lines()[index], scenario().witnessed(host_.interpreter())).client.work;
  host_.scrub(host_.branch().length());
  if (work.kind != result::StartedWork::Kind::Call) return work.name;
  scene::RequestFacts& facts = host_.requests();
  facts.follow(host_.timeline());
  return trace::request_name(facts.requests().of_call(work.client, work.call));
}

// A result is what became of a line by the end of the run, so the question is asked there.
void ScenarioLinesPanel::ask_why(std::size_t index) {
  using enum result::ClientResult::Kind;
  select(model_.rows[index].id);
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

void ScenarioLinesPanel::follow_line(std::size_t index) {
  const std::size_t sent =
      result_of(scenario().lines()[index], scenario().witnessed(host_.interpreter()))
          .client.work.step;
  const std::string name = name_of_work(index);
  host_.scrub(sent);
  host_.execute("follow " + name);
}

}  // namespace orrery::gui
