#include "gui/session/scenario_map.h"

#include <algorithm>
#include <array>
#include <map>
#include <set>
#include <utility>

#include "base/strings/excerpt.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "gui/session/controller.h"
#include "gui/session/explainer.h"
#include "narration/invariant_text.h"
#include "script/language/text/duration.h"
#include "search/outcomes/goal.h"

namespace orrery::gui {
namespace {

// units: steps
constexpr std::size_t kStepsMappedAtOnce = 4'000;
constexpr std::size_t kStepsTakenAtOnce = 400'000;  // from the threads
constexpr std::size_t kMaxStepsOfOtherSheets = 3'000'000;

bool are_same_lines(const scenario::UserLines& a, const scenario::UserLines& b) {
  return std::ranges::equal(a, b, [](const scenario::UserLine& x, const scenario::UserLine& y) {
    return x.id == y.id && x.text == y.text;
  });
}

bool is_mapped(const scenario::UserLine& line) {
  return line.end > line.begin && line.kind == scenario::UserLine::Kind::Request;
}

std::string toggling_action(const outcomes::FaultChoice& choice) {
  return "outcomes fault " + outcomes::to_text(std::vector{choice});
}

// A switch for each kind, and then a line of durations for each kind that is on.
void add_fault_entries(const std::vector<outcomes::FaultChoice>& chosen,
                       std::vector<scene::MapMenuEntry>& out) {
  for (const script::FaultRow& row : script::offered_faults()) {
    const auto on = std::ranges::find(chosen, row.kind, &outcomes::FaultChoice::kind);
    const bool is_on = on != chosen.end();
    out.push_back({std::string(row.title),
                   toggling_action(is_on ? *on : outcomes::FaultChoice{row.kind, row.duration}),
                   is_on});
  }
  for (const outcomes::FaultChoice& on : chosen) {
    const script::FaultRow& row = row_of(on.kind);
    if (row.duration == Nanos(0)) continue;
    out.push_back({.label = std::string(row.title), .action = {}});
    for (const Nanos duration :
         std::set{row.duration, seconds(1), seconds(3), seconds(8), seconds(20)}) {
      out.push_back({"for " + script::duration_text(duration), toggling_action({on.kind, duration}),
                     on.duration == duration});
    }
  }
}

bool has_failed_expect(const scenario::UserLines& lines) {
  return std::ranges::any_of(lines, [](const scenario::UserLine& line) {
    return line.kind == scenario::UserLine::Kind::Check && !line.error.empty();
  });
}

}  // namespace

std::string OutcomeMapPanel::headline() const {
  const bool is_there =
      added_ && added_->position == host_.position() && added_->stamp == lines_.stamp();
  return is_there ? added_->sentence : "";
}

std::string OutcomeMapPanel::headline_question() const {
  const auto row = headline().empty() ? std::nullopt : lines_.row_with(added_->subject);
  if (!row || !lines_.model().row(*row).has_client) return {};
  return text("scenario why line=@{}", added_->subject);
}

// The index of this line of the scenario among `lines`, or else of the next one that they have.
std::size_t OutcomeMapPanel::index_near(const scenario::UserLines& lines, std::uint64_t id) const {
  const scenario::UserLines& all = scenario().lines();
  for (std::size_t i = scenario::index_of(all, id).value_or(all.size()); i < all.size(); ++i) {
    if (const auto index = scenario::index_of(lines, all[i].id)) return *index;
  }
  return lines.size();
}

// Of a line of the map, as the Scenario panel shows it.
std::string OutcomeMapPanel::label_of(std::size_t index) const {
  const auto row = lines_.row_with(mapped_lines()[index].id);
  return row ? lines_.model().rows[*row].label : "";
}

// The map belongs to the lines without the tried fault. Any other change keeps that fault, and starts a new map.
bool OutcomeMapPanel::follow_lines() {
  if (std::exchange(listings_, lines_.listings()) == lines_.listings()) return false;
  const bool needs_lines = added_ || map_ || is_shown_;
  const auto lines = needs_lines ? without_asides(scenario().lines()) : scenario::UserLines();
  if (added_ &&
      (added_->stamp != lines_.stamp() || (tried_ && !are_same_lines(tried_->lines, lines)))) {
    added_.reset();
    tried_.reset();
    outcomes_.previewed.reset();
  }
  if (map_ && !tried_ && !are_same_lines(mapped_lines(), lines)) {
    map_.reset();
    end_threads();
  }
  if (!map_ && is_shown_) start_map(lines);
  const auto row = added_ ? lines_.row_with(added_->id) : std::nullopt;
  lines_.model().tried = tried_ ? row : std::nullopt;
  lines_.model().is_mapped = is_shown_;
  if (row && !added_->result.empty()) lines_.model().row(*row).result = added_->result;
  describe_map();
  return true;
}

void OutcomeMapPanel::start_map(const scenario::UserLines& lines) {
  outcomes_ = {.problem = scenario().refusal()};
  finds_.clear();
  subject_ = outcomes::request_near(
      lines, scenario::index_of(lines, subject_id_).value_or(index_near(lines, lines_.selected())));
  during_ = scenario::index_of(lines, during_id_).value_or(0);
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

// The sheet that is shown comes first, and then those of the other requests, the last one first.
std::optional<std::size_t> OutcomeMapPanel::next_sheet() {
  const auto has_untried = [&](std::size_t line) { return map_->tried(line) < map_->cells(line); };
  if (has_untried(during_)) return during_;
  for (; unmapped_ > 0 && map_->steps() <= kMaxStepsOfOtherSheets; --unmapped_) {
    if (is_mapped(mapped_lines()[unmapped_ - 1]) && has_untried(unmapped_ - 1))
      return unmapped_ - 1;
  }
  return std::nullopt;
}

void OutcomeMapPanel::advance(StartThreads start_threads) {
  if (!workers_) workers_ = MapWorkers::start(map_->baseline(), start_threads);
  const std::size_t before = map_->steps();
  const std::size_t until = before + (workers_ ? kStepsTakenAtOnce : kStepsMappedAtOnce);
  is_waiting_ = false;
  while (outcomes_.is_working && !is_waiting_ && map_->steps() < until) {
    const std::optional<std::size_t> line = next_sheet();
    if (!line) {
      outcomes_.is_working = false;
    } else if (workers_) {
      is_waiting_ = !workers_->advance(*map_, *line);
    } else {
      map_->advance(*line);
    }
  }
  if (!outcomes_.is_working) end_threads();
  if (!is_waiting_ || map_->steps() > before) describe_map();
}

void OutcomeMapPanel::hide() {
  is_shown_ = outcomes_.is_working = false;
  end_threads();
}

void OutcomeMapPanel::describe_map() {
  if (!map_ || !is_shown_) return;
  const outcomes::Baseline& baseline = map_->baseline();
  const scenario::UserLines& lines = baseline.lines();
  outcomes_.subject = excerpt(lines[subject_].text);
  outcomes_.during = excerpt(lines[during_].text);
  outcomes_.rows = map_->rows(subject_, during_);
  outcomes_.moments.clear();
  for (const outcomes::FaultMoment& moment : baseline.moments(during_))
    outcomes_.moments.push_back(moment.label);
  outcomes_.judgment = outcomes::verdict_of(*map_, subject_, during_).sentence;
  outcomes_.coverage = outcomes::tried_text(*map_, during_);
  if (map_->tried(during_) == map_->cells(during_) && unmapped_ > 0) {
    outcomes_.coverage +=
        outcomes_.is_working ? " Trying the other lines." : " Some other lines are untried.";
  }
  const auto& breach = map_->first_breach();
  outcomes_.breach = !breach || (breach->during == during_ && breach->subject == subject_)
                         ? ""
                         : text("A fault during line {} breaks {}.", label_of(breach->during),
                                narration::invariant_text(breach->violation.invariant));
  mark_rows();
  outcomes_.tried.reset();
  outcomes_.story.reset();
  const std::optional<TriedCell> cell = tried_ ? tried_->cell : std::nullopt;
  const auto row = std::ranges::find_if(outcomes_.rows, [&](const outcomes::MapRow& one) {
    return cell && !one.is_fixed && std::ranges::count(one.faults, cell->fault) > 0;
  });
  if (row != outcomes_.rows.end() && cell->during == during_) {
    outcomes_.tried = {static_cast<std::size_t>(row - outcomes_.rows.begin()), cell->column};
    const auto band = std::ranges::lower_bound(row->bands, cell->column, {}, &outcomes::Band::last);
    outcomes_.story = outcomes::story_of(*band, baseline, during_);
  }
  list_menu();
}

void OutcomeMapPanel::mark_rows() {
  const scenario::UserLines& lines = mapped_lines();
  std::map<std::uint64_t, std::size_t> indexes;
  for (std::size_t i = 0; i < lines.size(); ++i) indexes[lines[i].id] = i;
  for (scene::ScenarioRow& row : lines_.model().rows) {
    const auto found = indexes.find(row.id);
    if (found == indexes.end()) continue;
    const std::size_t i = found->second;
    row.can_differ = is_mapped(lines[i]) && map_->can_end_otherwise(i);
    row.is_on_map = i == subject_ && map_->line_that_changes(i) == during_;
  }
}

void OutcomeMapPanel::list_menu() {
  std::vector<scene::MapMenuEntry>& out = outcomes_.entries;
  out.clear();
  if (outcomes_.menu == "faults") return add_fault_entries(choices_, out);
  if (outcomes_.menu == "find") {
    for (const outcomes::GoalRow& symptom : outcomes::symptom_rows()) {
      if (fits(symptom, map_->baseline()))
        out.push_back({std::string(symptom.title), text("outcomes find {}", symptom.name)});
    }
    if (has_failed_expect(mapped_lines()))
      out.push_back({"What the expect lines say", "outcomes expected"});
    return;
  }
  if (outcomes_.menu == "finds") return;
  const bool is_during = outcomes_.menu == "during";
  const scenario::UserLines& lines = map_->baseline().lines();
  for (std::size_t i = 0; !outcomes_.menu.empty() && i < lines.size(); ++i) {
    if (is_during ? lines[i].begin == lines[i].end : !is_mapped(lines[i])) continue;
    out.push_back({text("{}. {}", label_of(i), excerpt(lines[i].text)),
                   text("outcomes {} line=@{}", outcomes_.menu, lines[i].id),
                   i == (is_during ? during_ : subject_)});
  }
}

void OutcomeMapPanel::show_map(bool is_shown) {
  is_shown_ = is_shown;
  if (!is_shown) end_threads();
  lines_.follow_run();
  if (is_shown) host_.explainer().close();
  if (is_shown && map_ && lines_.model().selected) choose_sheet("subject", lines_.selected());
  outcomes_.is_working = is_shown && map_;
  outcomes_.is_stopped = false;
  lines_.model().is_mapped = is_shown;
}

void OutcomeMapPanel::apply(const PanelAction& action) {
  const std::string& verb = action.verb;
  if (verb == "keep") return keep_fault();
  if (verb == "discard") return discard_fault();
  if (verb == "open" || verb == "close") return show_map(verb == "open");
  if (!map_ || !is_shown_) return;
  if (verb == "stop" || verb == "resume") {
    outcomes_.is_working = verb == "resume";
    outcomes_.is_stopped = !outcomes_.is_working;
    end_threads();
  }
  if (verb == "menu") outcomes_.menu = outcomes_.menu == action.text ? "" : action.text;
  if (verb == "subject" || verb == "during" || verb == "breach") {
    const auto row = lines_.row_named(action.word("line"));
    choose_sheet(verb, row ? lines_.model().rows[*row].id : 0);
  }
  if (verb == "fault") toggle_fault(action.text);
  if (verb == "find") find({.goal = std::string(trimmed(action.text))});
  if (verb == "expected") find({.uses_expects = true});
  if (verb == "preview") preview_find(action.number("find").value_or(0) - 1);
  point_at_cell(action);
  describe_map();
}

void OutcomeMapPanel::point_at_cell(const PanelAction& action) {
  const std::string& verb = action.verb;
  const auto row = action.number("row");
  if (const auto column = action.number("column"); row && column) try_cell(*row, *column);
  const auto first = action.number("first");
  const auto last = action.number("last");
  if (const auto across = action.number("across"); row && first && last && across && first <= last)
    try_cell(*row, *first + (*last - *first + 1) * std::min<std::size_t>(*across, 999) / 1000);
  if (outcomes_.tried && tried_ && tried_->cell && (verb == "earlier" || verb == "later")) {
    const TriedCell cell = *tried_->cell;
    try_fault(cell.fault, verb == "later" ? cell.column + 1 : cell.column - 1);
  }
}

void OutcomeMapPanel::choose_sheet(std::string_view verb, std::uint64_t id) {
  const scenario::UserLines& lines = mapped_lines();
  const std::size_t index = index_near(lines, id);
  const std::size_t last_during = during_;
  if (verb == "breach" && map_->first_breach()) {
    subject_ = map_->first_breach()->subject;
    during_ = map_->first_breach()->during;
  } else if (verb == "subject") {
    subject_ = outcomes::request_near(lines, index);
    during_ = map_->line_that_changes(subject_);
  } else if (index < lines.size() && lines[index].end > lines[index].begin) {
    during_ = index;
  }
  subject_id_ = lines[subject_].id;
  during_id_ = lines[during_].id;
  // The cells that the threads were given for another sheet would come first.
  if (during_ != last_during) end_threads();
  outcomes_.menu.clear();
  outcomes_.is_working = true;
  outcomes_.is_stopped = false;
}

// A kind has one duration at a time, and the last fault stays.
void OutcomeMapPanel::toggle_fault(std::string_view choice) {
  const auto parsed =
      outcomes::parse_fault_choices(choice).transform(outcomes::with_usual_durations);
  if (!parsed || *parsed == choices_) return;
  const outcomes::FaultChoice one = parsed->front();
  const bool was_on = std::ranges::count(choices_, one) > 0;
  std::erase_if(choices_,
                [&](const outcomes::FaultChoice& other) { return other.kind == one.kind; });
  if (!was_on) choices_.push_back(one);
  std::ranges::sort(choices_, {}, &outcomes::FaultChoice::kind);
  map_ = outcomes::OutcomeMap(map_->baseline(), choices_);
  end_threads();
  unmapped_ = map_->baseline().lines().size();
  outcomes_.is_working = true;
  outcomes_.is_stopped = false;
}

}  // namespace orrery::gui
