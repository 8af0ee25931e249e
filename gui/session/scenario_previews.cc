// Previews a cell of the map, or a find of the search, by adding its faults to the scenario. All previews in a row are
// one edit, which the user then keeps or discards.
#include <algorithm>
#include <utility>

#include "base/strings/excerpt.h"
#include "base/text.h"
#include "gui/scene/why/why_model.h"
#include "gui/session/controller.h"
#include "gui/session/scenario_map.h"

namespace orrery::gui {

bool OutcomeMapPanel::preview(scenario::UserLines lines, std::size_t fault) {
  const bool is_done = host_.change_run([&](const ProgressCallback& progress) {
    return scenario()
        .edit(host_.session().interpreter(), with_asides(std::move(lines), scenario().lines()),
              progress)
        .has_value();
  });
  if (!is_done) return false;
  tried_ ? scenario().join_last_edits()
         : host_.transcript().note("Played again with a fault. Scenario has the new results.");
  tried_ = {.lines = without_asides(scenario().lines())};
  added_ = {.id = tried_->lines[fault].id,
            .stamp = lines_.stamp(),
            .position = lines_.moment_of(tried_->lines[fault]),
            .sentence = {}};
  outcomes_.previewed.reset();
  return true;
}

void OutcomeMapPanel::try_cell(std::size_t row, std::size_t column) {
  if (row >= outcomes_.rows.size() || outcomes_.rows[row].is_fixed) return;
  const bool is_tried =
      outcomes_.tried && outcomes_.tried->row == row && outcomes_.tried->column == column;
  is_tried ? host_.scrub(added_->position) : try_fault(outcomes_.rows[row].faults.front(), column);
}

void OutcomeMapPanel::try_fault(const outcomes::AddedFault& fault, std::size_t column) {
  const outcomes::Baseline& baseline = map_->baseline();
  if (column >= baseline.moments(during_).size()) return;
  const outcomes::FaultMoment& moment = baseline.moments(during_)[column];
  const TriedCell cell{fault, during_, column};
  outcomes::FaultTrial trial;
  host_.work("Trying the fault.", [&](const ProgressCallback& progress) {
    trial = baseline.try_at(moment, cell.fault, {}, progress);
  });
  const outcomes::AddedCommand added{moment.line, anchored(moment, cell.fault)};
  if (trial.state == outcomes::FaultTrial::State::Stopped ||
      !preview(baseline.lines_with({&added, 1}, trial.tail), moment.line))
    return;
  tried_->cell = cell;
  const scenario::UserLine& subject =
      tried_->lines[*scenario::index_of(tried_->lines, mapped_lines()[subject_].id)];
  added_->sentence = text("If {}, {} ends: {}.", describe(cell.fault, moment, mapped_lines()),
                          excerpt(subject.text),
                          result_of(subject, scenario().witnessed(host_.interpreter())).text);
  added_->subject = subject.id;
  lines_.select(subject.id);
  host_.scrub(added_->position);
  host_.narrator().narrate_again();
}

void OutcomeMapPanel::find(outcomes::OutcomeQuery query) {
  if (query.goal.empty() && !query.uses_expects) return;
  discard_fault();
  query.line = subject_id_ == 0 ? 0 : subject_;
  Result<outcomes::FoundOutcome> found;
  host_.work("Searching for faults.", [&](const ProgressCallback& progress) {
    found = outcomes::find_outcome(scenario(), query, progress);
  });
  finds_.clear();
  outcomes_.finds.clear();
  if (!found || found->choices.front().find.faults.empty()) {
    outcomes_.notice =
        scene::with_quotes(found ? summary_of(found->choices.front().find) : found.error().detail);
    outcomes_.menu = "find";
    return;
  }
  finds_ = std::move(found->choices);
  for (const auto& one : finds_) outcomes_.finds.push_back(words_of(one.find));
  outcomes_.overview = found->overview;
  outcomes_.notice.clear();
  outcomes_.menu = "finds";
  host_.document().shows_scenario = true;
  preview_find(0);
}

void OutcomeMapPanel::preview_find(std::size_t index) {
  if (index >= finds_.size()) return;
  if (outcomes_.previewed == index) return host_.scrub(added_->position);
  const outcomes::Find& find = finds_[index].find;
  if (!preview(finds_[index].lines, find.commands().back().line + find.faults.size() - 1)) return;
  outcomes_.previewed = index;
  const outcomes::FindWords& words = outcomes_.finds[index];
  added_->sentence = scene::with_quotes(summary_of(find));
  added_->result = words.window;
  if (find.harmed_line < mapped_lines().size())
    added_->subject = mapped_lines()[find.harmed_line].id;
  lines_.follow_run();
  host_.scrub(added_->position);
  host_.narrator().narrate_again();
}

void OutcomeMapPanel::discard_fault() {
  if (tried_ && lines_.run_edit("scenario undo")) follow_lines();
}

// The line of a cell keeps its band's edges, as that of a find does.
void OutcomeMapPanel::keep_fault() {
  if (tried_ && tried_->cell && outcomes_.tried) {
    const auto& bands = outcomes_.rows[outcomes_.tried->row].bands;
    const auto band =
        std::ranges::lower_bound(bands, tried_->cell->column, {}, &outcomes::Band::last);
    const std::vector<std::string>& moments = outcomes_.moments;
    const std::string begin =
        band->first == 0 ? "before " + outcomes_.during : text("\"{}\"", moments[band->first]);
    const std::string end = band->last + 1 < moments.size()
                                ? text(" until just before \"{}\"", moments[band->last + 1])
                                : "";
    added_->result = text("It works from {}{}.", begin, end);
  }
  // The question is answered, so the views get their room back.
  if (std::exchange(outcomes_.previewed, std::nullopt)) hide();
  tried_.reset();
  lines_.follow_run();
}

}  // namespace orrery::gui
