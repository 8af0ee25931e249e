#include "gui/session/scenario_panels.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "base/strings/ascii.h"
#include "base/strings/split.h"
#include "gui/session/batch_crash.h"
#include "gui/session/controller.h"
#include "gui/session/violation_actions.h"
#include "script/scenario/pasted_lines.h"
#include "script/scenario/recording/recording.h"
#include "script/scenario/recording_lines.h"
#include "search/outcomes/goal.h"
#include "why/question/link.h"

namespace orrery::gui {
namespace {

constexpr std::size_t kStepsWitnessedAtOnce = 2'000;  // units: steps

// Opens the calls of the run's real clients as the lines of a run beside it.
Result<void> open_recorded_lines(Controller& host) {
  auto lines = std::make_unique<course::FileSession>();
  lines->interpreter().adopt(sim::Timeline(host.timeline()));
  Result<std::string> verdict;
  host.work("Turning the calls into lines.", [&](const ProgressCallback& progress) {
    verdict = scenario::convert_recording(lines->scenario(), lines->interpreter(), progress);
  });
  if (!verdict) return fail(verdict.error());
  host.switcher().begin({.origin = {.name = "Lines of " + host.switcher().current_run().name},
                         .run = std::move(lines),
                         .shows_scenario = true});
  host.transcript().note(*verdict);
  return {};
}

// Returns false if the run is a recording and stays one.
bool leave_recording(Controller& host) {
  if (!scenario::is_recording(host.timeline())) return true;
  const Result<void> opened = open_recorded_lines(host);
  return opened || host.transcript().refuse(explain::as_sentence(opened.error().detail));
}

// These work only on lines, so a recording becomes lines first.
bool needs_lines(const PanelAction& action) {
  if (action.panel == kOutcomesPanel) return action.verb == "open";
  return action.verb == "convert";
}

void crash_in_compaction(Controller& run, const PanelAction& action) {
  crash_after_batch(run, static_cast<std::uint32_t>(action.number("member").value_or(0)),
                    action.number("begin").value_or(0),
                    static_cast<std::int64_t>(action.number("revision").value_or(0)));
}

bool is_of_lines(const PanelAction& action) {
  return action.panel == kScenarioPanel && action.verb != "keep" && action.verb != "discard";
}

bool opens_or_closes_lines(const PanelAction& action) {
  return action.panel == kScenarioPanel && (action.verb == "open" || action.verb == "close");
}

}  // namespace

bool ScenarioPanels::is_offered() const {
  return !host_.document().lesson;
}

bool ScenarioPanels::shows_lines() const {
  return is_offered() && (host_.document().shows_scenario || map_->is_shown());
}

bool ScenarioPanels::has_work() const {
  return shows_lines() && (lines_.is_stale() || map_model().is_working);
}

bool ScenarioPanels::answers(std::string_view words) const {
  std::string question(trimmed(words));
  std::ranges::transform(question, question.begin(), lower_case);
  const auto is_named = [&](const outcomes::GoalRow& symptom) {
    return std::ranges::all_of(split_fields(symptom.name, "-"),
                               [&](std::string_view word) { return question.contains(word); });
  };
  return is_offered() && (question.starts_with("can ") || question.starts_with("could ") ||
                          std::ranges::any_of(outcomes::symptom_rows(), is_named));
}

bool ScenarioPanels::prompt_appends() const {
  return host_.timeline().at_tip() || looked_at_ == host_.stand();
}

const char* ScenarioPanels::prompt_hint() const {
  return prompt_appends() ? "Add a line" : "Branch from here";
}

std::uint64_t ScenarioPanels::line_in_form() const {
  const scene::ScenarioModel& model = lines_model();
  return model.draft && model.draft->is_in_form ? model.rows[model.draft->at].id : 0;
}

std::optional<scene::Form> ScenarioPanels::line_form() const {
  return line_in_form() == 0 ? std::nullopt : lines_.form_of_row(lines_model().draft->at);
}

// Commands that step or print are about the cursor, and leave it where it is.
void ScenarioPanels::prepare_for(std::string_view typed) {
  if (!prompt_appends()) return;
  const script::Paste paste = scenario::read_pasted_lines(typed, host_.world().member_count(),
                                                          script::InputPlace::Debugger);
  const auto acts = [](const script::PastedLine& one) {
    return one.error.empty() && !scenario::parse_line(one.text)->is_aside();
  };
  if (std::ranges::any_of(paste.lines, acts)) host_.scrub(host_.branch().length());
}

// A form's lines go where the prompt's would, and its fields describe the cluster there.
void ScenarioPanels::prepare_for_form() {
  if (shows_lines() && prompt_appends() && !host_.timeline().at_tip())
    host_.scrub(host_.branch().length());
}

void ScenarioPanels::shrink() {
  const Result<void> opened = open_shrunk_run(host_);
  if (opened) return;
  host_.document().shows_scenario = true;
  if (catch_up(SIZE_MAX)) lines_.model().notice = explain::as_sentence(opened.error().detail);
  changed();
}

void ScenarioPanels::enter_run() {
  looked_at_.reset();
  lines_.reset();
  if (map_ != nullptr) map_->end_threads();
  std::erase_if(maps_,
                [&](const auto& one) { return host_.run_list().find(one.first) == nullptr; });
  map_ = &maps_.try_emplace(host_.document().id, host_, lines_).first->second;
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

void ScenarioPanels::advance(StartThreads start_threads) {
  if (host_.is_busy() || !has_work()) return;
  lines_.is_stale() ? (void)catch_up(kStepsWitnessedAtOnce) : map_->advance(start_threads);
}

bool ScenarioPanels::read_steps(std::size_t max_steps) {
  if (!shows_lines() || !lines_.is_stale()) return true;
  if (!catch_up(max_steps)) return false;
  changed();
  return true;
}

// Returns true once the models describe the run.
bool ScenarioPanels::catch_up(std::size_t max_steps) {
  const ScenarioLinesPanel::Listing listing = lines_.catch_up(max_steps);
  if (listing == ScenarioLinesPanel::Listing::Stopped) apply("scenario close");
  if (listing != ScenarioLinesPanel::Listing::Current) return false;
  if (map_->follow_lines() && map_->is_shown()) changed();
  return true;
}

std::string ScenarioPanels::script() {
  std::string out;
  if (host_.is_busy() || !catch_up(SIZE_MAX)) return out;
  for (const scene::ScenarioRow& row : lines_model().rows) out += row.text + "\n";
  return out;
}

bool ScenarioPanels::has_preview(RunId run) {
  const auto found = maps_.find(run);
  if (found == maps_.end() || !found->second.has_preview()) return false;
  // Any other change of the lines keeps the fault, which the map notices only when it reads them.
  if (&found->second == map_ && !host_.is_busy()) catch_up(SIZE_MAX);
  return found->second.has_preview();
}

bool ScenarioPanels::escape() {
  if (!map_->is_shown()) return false;
  if (!map_model().menu.empty()) {
    apply("outcomes menu " + map_model().menu);
  } else {
    apply(map_model().is_working ? "outcomes stop" : "outcomes close");
  }
  return true;
}

namespace {

constexpr std::string_view kPastedOutcomesAction = "outcomes pasted";

bool is_scenario_action(const PanelAction& action) {
  return (action.panel == kScenarioPanel || action.panel == kOutcomesPanel) && !action.verb.empty();
}

}  // namespace

// Gives the run the lines that the action needs. Returns whether the action has anything left to do.
static bool prepare_lines(Controller& host, const PanelAction& action, bool is_offered) {
  if (!is_offered || (needs_lines(action) && !leave_recording(host))) return false;
  return action.verb != "convert";
}

void ScenarioPanels::apply(std::string_view action) {
  // It owns its words, since they may be those of a model that the action replaces.
  const PanelAction parsed = parse_panel_action(action);
  if (!is_scenario_action(parsed) || host_.is_busy()) return;
  if (parsed.verb == "crash") return crash_in_compaction(host_, parsed);
  if (!prepare_lines(host_, parsed, is_offered())) return;
  if (parsed.verb == "prompt") return prepare_for(parsed.text);
  if (parsed.verb == "shrink") return shrink();
  if (action == kOpenFormAction) return prepare_for_form();
  const CursorPosition before = host_.stand();
  if (action == kFindOutcomeAction) {
    apply("outcomes open");
    if (map_model().menu != "find") apply("outcomes menu find");
  } else if (action == kPastedOutcomesAction) {
    apply("outcomes open");
    apply("outcomes expected");
  } else if (opens_or_closes_lines(parsed)) {
    host_.document().shows_scenario = parsed.verb == "open";
    if (parsed.verb == "close") map_->hide();
  } else if (catch_up(SIZE_MAX)) {
    is_of_lines(parsed) ? lines_.apply(parsed) : map_->apply(parsed);
    if (shows_lines()) catch_up(kStepsWitnessedAtOnce);
  }
  if (host_.stand() != before) looked_at_ = host_.stand();
  changed();
}

}  // namespace orrery::gui
