// Fills in the map of "What could go wrong?" between repaints, and tries the faults that the user points at.
#include <algorithm>
#include <array>
#include <utility>

#include "analysis/outcomes/goal.h"
#include "analysis/outcomes/outcomes_command.h"
#include "base/strings/ascii.h"
#include "base/strings/excerpt.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "explain/narration/invariant_text.h"
#include "gui/scene/why/why_model.h"
#include "gui/session/controller.h"
#include "gui/session/explainer.h"
#include "gui/session/scenario_panels.h"
#include "script/language/text/duration.h"

namespace orrery::gui {
namespace {

// units: steps
constexpr std::size_t kStepsMappedAtOnce = 4'000;
constexpr std::size_t kStepsMappedUnasked = 3'000'000;  // for the lines that are not shown

constexpr const char* kPlayedAgain = "Played again with a fault. Scenario has the new results.";

std::vector<std::string> texts_of(const scenario::UserLines& lines) {
  std::vector<std::string> out;
  out.reserve(lines.size());
  for (const scenario::UserLine& line : lines) out.push_back(line.text);
  return out;
}

// 0, the `cluster` line, if there is no such line.
std::size_t index_with_id(const scenario::UserLines& lines, std::uint64_t id) {
  const auto found = std::ranges::find(lines, id, &scenario::UserLine::id);
  return found == lines.end() ? 0 : static_cast<std::size_t>(found - lines.begin());
}

bool is_mapped(const scenario::UserLine& line) {
  return line.end > line.begin && line.kind == scenario::UserLine::Kind::Request;
}

struct SubjectView {
  std::string_view word;
  std::string_view view;
};

constexpr std::array kSubjectViews{SubjectView{"compact", "revisions"},
                                   SubjectView{"watch", "watchers"}, SubjectView{"lease", "leases"},
                                   SubjectView{"lock", "leases"}};

void add_fault_entries(const std::vector<outcomes::FaultChoice>& chosen,
                       std::vector<scene::MapMenuEntry>& out) {
  for (const outcomes::FaultKindRow& kind : outcomes::fault_kinds()) {
    out.push_back({.label = std::string(kind.title), .action = {}});
    std::vector<Nanos> durations{kind.duration, seconds(1), seconds(3), seconds(8), seconds(20)};
    if (kind.kind == outcomes::FaultKind::Compact) durations.resize(1);
    std::ranges::sort(durations);
    durations.erase(std::ranges::unique(durations).begin(), durations.end());
    for (const Nanos duration : durations) {
      const outcomes::FaultChoice choice{kind.kind, duration};
      out.push_back(
          {.label = durations.size() == 1 ? "Try it" : "for " + script::duration_text(duration),
           .action = "outcomes fault " + outcomes::to_text(std::vector{choice}),
           .is_on = std::ranges::count(chosen, choice) > 0});
    }
  }
}

}  // namespace

std::vector<std::string> ScenarioPanels::featured_panels() const {
  if (!shows_map_) return {};
  const std::vector<std::string_view> words = split_fields(outcomes_.during, " \"");
  const auto found = std::ranges::find_if(kSubjectViews, [&](const SubjectView& one) {
    return std::ranges::count(words, one.word) > 0;
  });
  return {std::string(kOutcomesPanel),
          std::string(found == kSubjectViews.end() ? "raft-logs" : found->view)};
}

bool ScenarioPanels::answers(std::string_view words) const {
  std::string question(trimmed(words));
  std::ranges::transform(question, question.begin(), lower_case);
  const auto is_named = [&](const outcomes::GoalRow& symptom) {
    return std::ranges::all_of(split_fields(symptom.name, "-"), [&](std::string_view word) {
      return question.find(word) != std::string::npos;
    });
  };
  return is_offered() && (question.starts_with("can ") || question.starts_with("could ") ||
                          std::ranges::any_of(outcomes::symptom_rows(), is_named));
}

std::string ScenarioPanels::headline() const {
  if (found_ && found_->position == host_.position() && scenario().edit_count() == found_->edits)
    return found_->sentence;
  const bool is_there =
      tried_ && tried_->position == host_.position() && scenario().edit_count() == tried_->edits;
  return is_there ? tried_->sentence : "";
}

bool ScenarioPanels::escape() {
  if (!shows_map_) return false;
  if (!outcomes_.menu.empty()) {
    apply("outcomes menu " + outcomes_.menu);
  } else {
    apply(outcomes_.is_working ? "outcomes stop" : "outcomes close");
  }
  return true;
}

// The map belongs to the lines without the tried fault. Any other change keeps that fault, and starts a new map.
void ScenarioPanels::follow_lines() {
  const scenario::UserLines& lines = scenario().lines();
  const std::vector<std::string> texts = texts_of(lines);
  if (tried_ && (tried_->texts != texts || tried_->edits != scenario().edit_count()))
    tried_.reset();
  if (map_ && !tried_ && texts_of(map_->baseline().lines()) != texts) map_.reset();
  if (map_ || !shows_map_) return;
  outcomes_ = {.problem = scenario().refusal()};
  const std::size_t wanted = index_with_id(lines, subject_id_);
  subject_ =
      outcomes::request_near(lines, wanted > 0 ? wanted : lines_.selected.value_or(lines.size()));
  during_ = index_with_id(lines, during_id_);
  if (lines[during_].begin == lines[during_].end) during_ = subject_;
  if (outcomes_.problem.empty() && subject_ == 0) {
    outcomes_.problem =
        "Send a request first, such as put a 1. The map then tries a fault at each of its steps.";
  }
  if (!outcomes_.problem.empty()) return;
  host_.work("Playing the scenario.", [&](const ProgressCallback& progress) {
    auto baseline = outcomes::Baseline::play(scenario().config(), lines, {}, progress);
    if (!baseline) outcomes_.problem = baseline.error().detail;
    if (baseline) map_.emplace(*std::move(baseline), choices_);
  });
  unmapped_ = lines.size();
  outcomes_.is_working = map_.has_value();
}

void ScenarioPanels::advance_map() {
  const scenario::UserLines& lines = map_->baseline().lines();
  const std::size_t until = map_->steps() + kStepsMappedAtOnce;
  while (outcomes_.is_working && map_->steps() < until) {
    if (map_->advance(during_)) continue;
    if (unmapped_ == 0 || map_->steps() > kStepsMappedUnasked) {
      outcomes_.is_working = false;
    } else if (!is_mapped(lines[unmapped_ - 1]) || !map_->advance(unmapped_ - 1)) {
      --unmapped_;
    }
  }
  describe_map();
}

void ScenarioPanels::describe_map() {
  if (!map_ || !shows_map_) return;
  const outcomes::Baseline& baseline = map_->baseline();
  const scenario::UserLines& lines = baseline.lines();
  outcomes_.subject = excerpt(lines[subject_].text);
  outcomes_.during = excerpt(lines[during_].text);
  outcomes_.rows = map_->rows(subject_, during_);
  outcomes_.moments.clear();
  for (const outcomes::FaultMoment& moment : baseline.moments(during_))
    outcomes_.moments.push_back(moment.label);
  outcomes_.judgment = outcomes::judgment_of(outcomes_.rows, baseline, subject_);
  outcomes_.coverage = outcomes::tried_text(*map_, during_);
  if (map_->tried(during_) == map_->cells(during_) && unmapped_ > 0) {
    outcomes_.coverage +=
        outcomes_.is_working ? " Trying the other lines." : " Some other lines are untried.";
  }
  const auto& breach = map_->first_breach();
  outcomes_.breach = !breach || (breach->during == during_ && breach->subject == subject_)
                         ? ""
                         : text("A fault during line {} breaks {}.", breach->during + 1,
                                narration::invariant_text(breach->violation.invariant));
  mark_lines_that_differ();
  outcomes_.tried.reset();
  outcomes_.story.reset();
  const auto row = std::ranges::find_if(outcomes_.rows, [&](const outcomes::MapRow& one) {
    return tried_ && !one.is_fixed && std::ranges::count(one.faults, tried_->fault) > 0;
  });
  if (row != outcomes_.rows.end() && tried_->during == during_) {
    outcomes_.tried = {static_cast<std::size_t>(row - outcomes_.rows.begin()), tried_->column};
    const auto band =
        std::ranges::lower_bound(row->bands, tried_->column, {}, &outcomes::Band::last);
    outcomes_.story = outcomes::story_of(*band, baseline, during_);
  }
  list_menu();
}

void ScenarioPanels::mark_lines_that_differ() {
  const scenario::UserLines& lines = map_->baseline().lines();
  for (std::size_t i = 0; i < lines.size(); ++i) {
    const std::size_t row = tried_ && i >= tried_->line ? i + 1 : i;
    if (row >= lines_.rows.size()) break;
    lines_.rows[row].can_differ = is_mapped(lines[i]) && map_->can_end_otherwise(i);
    lines_.rows[row].is_on_map = i == subject_ && map_->line_that_changes(i) == during_;
  }
}

void ScenarioPanels::list_menu() {
  std::vector<scene::MapMenuEntry>& out = outcomes_.entries;
  out.clear();
  if (outcomes_.menu == "faults") return add_fault_entries(choices_, out);
  if (outcomes_.menu == "find") {
    for (const outcomes::GoalRow& symptom : outcomes::symptom_rows()) {
      if (fits(symptom, map_->baseline()))
        out.push_back({std::string(symptom.title), text("outcomes find {}", symptom.name)});
    }
    return;
  }
  const bool is_during = outcomes_.menu == "during";
  const scenario::UserLines& lines = map_->baseline().lines();
  for (std::size_t i = 0; !outcomes_.menu.empty() && i < lines.size(); ++i) {
    if (is_during ? lines[i].begin == lines[i].end : !is_mapped(lines[i])) continue;
    const std::size_t number = i + (tried_ && i >= tried_->line ? 2 : 1);
    out.push_back({text("{}. {}", number, excerpt(lines[i].text)),
                   text("outcomes {} {}", outcomes_.menu, number),
                   i == (is_during ? during_ : subject_)});
  }
}

void ScenarioPanels::show_map(bool is_shown) {
  shows_map_ = is_shown;
  is_stale_ = true;
  if (is_shown) host_.explainer().close();
  if (is_shown && map_ && lines_.selected) choose_sheet("subject", *lines_.selected);
  outcomes_.is_working = is_shown && map_;
  outcomes_.is_stopped = false;
  for (scene::ScenarioRow& row : lines_.rows) row.can_differ = false;
}

void ScenarioPanels::apply_to_map(std::string_view verb, const Words& words,
                                  std::string_view rest) {
  if (verb == "open" || verb == "close") return show_map(verb == "open");
  if (!map_ || !shows_map_) return;
  if (verb == "stop" || verb == "resume") {
    outcomes_.is_working = verb == "resume";
    outcomes_.is_stopped = !outcomes_.is_working;
  }
  if (verb == "menu") outcomes_.menu = outcomes_.menu == rest ? "" : rest;
  if (verb == "subject" || verb == "during" || verb == "breach")
    choose_sheet(verb, leading_number<std::size_t>(rest) - 1);
  if (verb == "fault") toggle_fault(rest);
  if (verb == "find") find(rest);
  point_at_cell(verb, words);
  describe_map();
}

void ScenarioPanels::point_at_cell(std::string_view verb, const Words& words) {
  const auto number = [&](std::size_t word) { return leading_number<std::size_t>(words[word]); };
  if (verb == "try" && words.size() == 4) try_cell(number(2), number(3));
  // "outcomes drag over ROW FIRST LAST X"
  if (verb == "drag" && words.size() == 7 && number(5) >= number(4)) {
    const std::size_t columns = number(5) - number(4) + 1;
    try_cell(number(3), number(4) + columns * std::min<std::size_t>(number(6), 999) / 1000);
  }
  if (outcomes_.tried && (verb == "earlier" || verb == "later")) {
    try_fault(outcomes::AddedFault(tried_->fault),
              verb == "later" ? tried_->column + 1 : tried_->column - 1);
  }
}

// `index` counts the lines as the panel shows them, with the tried fault.
void ScenarioPanels::choose_sheet(std::string_view verb, std::size_t index) {
  const scenario::UserLines& lines = map_->baseline().lines();
  if (tried_ && index > tried_->line) --index;
  if (verb == "breach" && map_->first_breach()) {
    subject_ = map_->first_breach()->subject;
    during_ = map_->first_breach()->during;
  } else if (verb == "subject") {
    subject_ = outcomes::request_near(lines, std::min(index, lines.size()));
    during_ = map_->line_that_changes(subject_);
  } else if (index < lines.size() && lines[index].end > lines[index].begin) {
    during_ = index;
  }
  subject_id_ = lines[subject_].id;
  during_id_ = lines[during_].id;
  outcomes_.menu.clear();
  outcomes_.is_working = true;
  outcomes_.is_stopped = false;
}

// A kind has one duration at a time, and the last fault stays.
void ScenarioPanels::toggle_fault(std::string_view choice) {
  const auto parsed = outcomes::parse_fault_choices(choice);
  if (!parsed || *parsed == choices_) return;
  const outcomes::FaultChoice one = parsed->front();
  const bool was_on = std::ranges::count(choices_, one) > 0;
  std::erase_if(choices_,
                [&](const outcomes::FaultChoice& other) { return other.kind == one.kind; });
  if (!was_on) choices_.push_back(one);
  std::ranges::sort(choices_, {}, &outcomes::FaultChoice::kind);
  map_ = outcomes::OutcomeMap(map_->baseline(), choices_);
  unmapped_ = map_->baseline().lines().size();
  outcomes_.is_working = true;
  outcomes_.is_stopped = false;
}

void ScenarioPanels::try_cell(std::size_t row, std::size_t column) {
  if (row >= outcomes_.rows.size() || outcomes_.rows[row].is_fixed) return;
  const bool is_tried =
      outcomes_.tried && outcomes_.tried->row == row && outcomes_.tried->column == column;
  is_tried ? host_.scrub(tried_->position) : try_fault(outcomes_.rows[row].faults.front(), column);
}

// All tries are one edit, which Discard undoes.
void ScenarioPanels::try_fault(const outcomes::AddedFault& fault, std::size_t column) {
  const outcomes::Baseline& baseline = map_->baseline();
  if (column >= baseline.moments(during_).size()) return;
  const outcomes::FaultMoment& moment = baseline.moments(during_)[column];
  const std::string command = outcomes::command_of(fault, moment.revision);
  const bool is_done = host_.change_run([&](const ProgressCallback& progress) {
    const outcomes::FaultTrial trial = baseline.try_at(moment, command, progress);
    if (trial.state == outcomes::FaultTrial::State::Stopped) return false;
    scenario::UserLines lines =
        baseline.with_line(moment.line, outcomes::anchored(moment, command));
    for (const std::string& wait : trial.tail) lines.push_back(*scenario::parse_line(wait));
    return scenario().edit(host_.session().interpreter(), std::move(lines), progress).has_value();
  });
  if (!is_done) return;
  tried_ ? scenario().join_last_edits() : host_.note(kPlayedAgain);
  const scenario::UserLines& lines = scenario().lines();
  const scenario::WitnessedRun seen = scenario().witnessed(host_.interpreter());
  const scenario::UserLine& subject = lines[subject_ + (subject_ >= moment.line ? 1 : 0)];
  tried_ = {.fault = fault,
            .during = during_,
            .column = column,
            .line = moment.line,
            .texts = texts_of(lines),
            .edits = scenario().edit_count(),
            .position = moment_of(lines[moment.line]),
            .sentence = text("With \"{}\" here, {} ends: {}.", command, excerpt(subject.text),
                             result_of(subject, seen).text)};
  lines_.selected = static_cast<std::size_t>(&subject - lines.data());
  host_.scrub(tried_->position);
  host_.narrate_again();
  catch_up(SIZE_MAX);
}

// The line keeps its band's edges, as that of a find does.
void ScenarioPanels::keep_fault() {
  if (tried_ && outcomes_.tried) {
    const auto& bands = outcomes_.rows[outcomes_.tried->row].bands;
    const auto band = std::ranges::lower_bound(bands, tried_->column, {}, &outcomes::Band::last);
    const std::vector<std::string>& moments = outcomes_.moments;
    const std::string begin =
        band->first == 0 ? "before " + outcomes_.during : text("\"{}\"", moments[band->first]);
    const std::string end = band->last + 1 < moments.size()
                                ? text(" until just before \"{}\"", moments[band->last + 1])
                                : "";
    found_ = {.line = tried_->line,
              .edits = tried_->edits,
              .position = tried_->position,
              .sentence = tried_->sentence,
              .window = text("It works from {}{}.", begin, end)};
  }
  tried_.reset();
  is_stale_ = true;
}

void ScenarioPanels::find(std::string_view goal) {
  if (trimmed(goal).empty()) return;
  if (tried_) run_edit("scenario undo");
  Result<outcomes::Find> found;
  host_.change_run([&](const ProgressCallback& progress) {
    found = outcomes::find_outcome(scenario(), host_.session().interpreter(),
                                   std::string(trimmed(goal)), subject_id_ == 0 ? 0 : subject_, {},
                                   progress);
    return found && !found->faults.empty();
  });
  outcomes_.notice = found ? outcomes::summary_of(*found) : found.error().detail;
  if (!found || found->faults.empty()) return;
  host_.note(kPlayedAgain);
  const scenario::UserLines& lines = scenario().lines();
  const auto line = std::ranges::find(lines, found->faults.back(), &scenario::UserLine::text);
  found_ = {.line = static_cast<std::size_t>(line - lines.begin()),
            .edits = scenario().edit_count(),
            .position = moment_of(*line),
            .sentence = scene::with_quotes(std::exchange(outcomes_.notice, {})),
            .window = scene::with_quotes(found->window)};
  outcomes_.menu.clear();
  shows_map_ = outcomes_.is_working = false;
  host_.document().shows_scenario = true;
  is_stale_ = true;
  host_.scrub(found_->position);
  host_.narrate_again();
}

}  // namespace orrery::gui
