// OutcomeMapPanel is "What could go wrong?". It fills in its map between repaints, and tries the faults that the user
// points at, which change the run without a command. Its view actions (panel_action.h) are:
//   outcomes open, close, stop, resume  outcomes subject, during LINE
//   outcomes menu NAME, breach          outcomes fault KIND=TIME   switch it on or off
//   outcomes try ROW COLUMN, drag       outcomes earlier, later
//   outcomes find TEXT, expected        outcomes preview FIND
//   scenario keep, discard              the fault or the find that is being tried
//   in: scenario_map.cc, scenario_previews.cc
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "gui/session/map_workers.h"
#include "gui/session/scenario_lines.h"
#include "search/outcomes/outcomes_command.h"

namespace orrery::gui {

class OutcomeMapPanel {
 public:
  OutcomeMapPanel(Controller& host, ScenarioLinesPanel& lines) : host_(host), lines_(lines) {}

  // requires: the lines are up to date
  void apply(const PanelAction& action);
  // Starts a new map if the lines have changed, and adds what it knows to their rows. Returns false if it has seen
  // these rows before. requires: the lines are up to date
  bool follow_lines();
  // Tries some more faults, or takes the results of the threads that do.
  void advance(StartThreads start_threads);
  void hide();
  // The threads start again with the next advance().
  void end_threads() { workers_.reset(); }

  bool is_shown() const { return is_shown_; }
  bool waits_for_threads() const { return workers_ && is_waiting_; }
  // Whether a fault waits for Keep or Discard.
  bool has_preview() const { return tried_.has_value(); }
  const scene::OutcomesModel& model() const { return outcomes_; }
  // What the tried or found fault does, while the cursor is at that fault; otherwise empty.
  std::string headline() const;
  std::string headline_question() const;

 private:
  // A fault that the map has added to the scenario.
  struct AddedLine {
    std::uint64_t id = 0;
    EditStamp stamp;
    std::size_t position = 0;  // right after it struck
    std::string sentence;
    std::string result = {};    // for its row: what it is, and between which events it works
    std::uint64_t subject = 0;  // the line whose result it changes
  };
  struct TriedCell {
    outcomes::AddedFault fault;
    std::size_t during = 0;
    std::size_t column = 0;
  };
  struct Preview {
    scenario::UserLines lines;           // the numbered ones, with the added faults
    std::optional<TriedCell> cell = {};  // none for a find
  };

  scenario::EditableScenario& scenario() const { return lines_.scenario(); }
  const scenario::UserLines& mapped_lines() const { return map_->baseline().lines(); }
  std::size_t index_near(const scenario::UserLines& lines, std::uint64_t id) const;
  std::string label_of(std::size_t index) const;
  void start_map(const scenario::UserLines& lines);
  std::optional<std::size_t> next_sheet();
  void describe_map();
  void mark_rows();
  void list_menu();
  void show_map(bool is_shown);
  void point_at_cell(const PanelAction& action);
  void choose_sheet(std::string_view verb, std::uint64_t id);
  void toggle_fault(std::string_view choice);

  // -- scenario_previews.cc
  // Returns false if the user has stopped it. `fault` is the index of the line to show.
  bool preview(scenario::UserLines lines, std::size_t fault);
  void try_cell(std::size_t row, std::size_t column);
  void try_fault(const outcomes::AddedFault& fault, std::size_t column);
  void keep_fault();
  void discard_fault();
  void find(outcomes::OutcomeQuery query);
  void preview_find(std::size_t index);

  Controller& host_;
  ScenarioLinesPanel& lines_;
  std::uint64_t listings_ = 0;  // of the rows that it has seen
  scene::OutcomesModel outcomes_;
  bool is_shown_ = false;
  std::vector<outcomes::FaultChoice> choices_ = outcomes::default_fault_choices();
  std::optional<outcomes::OutcomeMap> map_;  // of the numbered lines without the tried fault
  std::unique_ptr<MapWorkers> workers_;      // only while that map is being filled in
  bool is_waiting_ = false;                  // for its next cell
  std::uint64_t subject_id_ = 0;             // of a line; 0 = the selected or last request
  std::uint64_t during_id_ = 0;
  std::size_t subject_ = 0;  // indexes into the map's lines
  std::size_t during_ = 0;
  std::size_t unmapped_ = 0;  // the lines before this index have cells left to try
  std::optional<AddedLine> added_;
  std::optional<Preview> tried_;  // set while `added_` waits for Keep or Discard
  std::vector<outcomes::FoundOutcome::Choice> finds_;  // for the map's lines
};

}  // namespace orrery::gui
