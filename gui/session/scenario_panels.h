// ScenarioPanels is the Scenario panel and "What could go wrong?" for both front ends. An edit is the console's
// `scenario` command. The faults that the user tries in the map or lets it find change the run without a command.
//
// A front end passes every view action that starts with "scenario" or "outcomes" to apply(), calls advance() between
// repaints while has_work(), and shows the panels whenever it is notified. Lines count from 1.
//   scenario open, close               scenario line N [TOP]     select it and go there; again: edit it
//   scenario edit N, insert N          scenario fix K TEXT       line K of the draft; scenario cancel
//   scenario up N, down N, delete N    scenario add, paste TEXT  at the end, or below the selected line
//   scenario undo, replay, why N       scenario keep, discard    the fault that is being tried
//   outcomes open, close, stop, resume outcomes subject, during N
//   outcomes menu NAME, breach         outcomes fault KIND=TIME  switch it on or off
//   outcomes try ROW COLUMN            outcomes earlier, later, ask, find TEXT
// Both also take the drags of Item::drag. The front end handles `scenario copy`, with script(), and `outcomes source
// FILE:LINE` itself. It shows Source for `scenario follow N`.
//   in: scenario_panels.cc (the lines), scenario_map.cc (the map)
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "gui/scene/scenario/scenario_model.h"
#include "gui/session/open_run.h"
#include "script/scenario/scenario.h"

namespace orrery::gui {

class Controller;

inline constexpr std::string_view kScenarioPanel = "scenario";
inline constexpr std::string_view kOutcomesPanel = "outcomes";
inline constexpr std::string_view kCopyScenarioAction = "scenario copy";
inline constexpr std::string_view kFollowLineAction = "scenario follow ";
inline constexpr const char* kFindOutcomeAction = "outcomes ask";
inline constexpr const char* kFindOutcomeLabel = "Can it happen? Find an outcome in your scenario";
inline constexpr std::string_view kShowSourceAction = "outcomes source ";

class ScenarioPanels {
 public:
  explicit ScenarioPanels(Controller& host) : host_(host) {}

  // -- Actions
  // Unknown actions change nothing.
  void apply(std::string_view action);
  void open_for_saved_run();
  // Does one slice of work: reads the run's new lines, or tries faults.
  void advance();
  // Stops the map, or else closes it. Returns false if there was nothing to do.
  bool escape();
  std::string script();

  // -- Queries
  // A lab has no scenario: its lines belong to its author.
  bool is_offered() const;
  bool shows_lines() const;
  bool shows_map() const { return shows_map_; }
  bool has_work() const;
  const scene::ScenarioModel& lines_model() const { return lines_; }
  const scene::OutcomesModel& map_model() const { return outcomes_; }
  // The panels that replace the user's layout, for arrange_featured(): the map, and the view of its subject.
  std::vector<std::string> featured_panels() const;
  // Whether these words of a search or a question ask if something can happen, as Find an outcome does.
  bool answers(std::string_view words) const;
  // What the tried or found fault does, while the cursor is at that fault; otherwise empty.
  std::string headline() const;

  // -- For the controller
  void follow_run() { is_stale_ = true; }
  // Another run has become current.
  void reset();

 private:
  struct TriedFault {
    outcomes::AddedFault fault;
    std::size_t during = 0;
    std::size_t column = 0;
    std::size_t line = 0;            // where it was inserted
    std::vector<std::string> texts;  // of the scenario with it
    std::size_t edits = 0;           // EditableScenario::edit_count() with it
    std::size_t position = 0;        // right after it struck
    std::string sentence = {};
  };
  struct FoundFault {
    std::size_t line = 0;
    std::size_t edits = 0;
    std::size_t position = 0;
    std::string sentence;
    std::string window;
  };
  struct Nudge {
    std::uint64_t edition = 0;  // of the run after the move
    std::size_t lines = 0;
    std::size_t line = 0;
    friend bool operator==(const Nudge&, const Nudge&) = default;
  };
  using Words = std::vector<std::string_view>;

  // -- scenario_panels.cc
  scenario::EditableScenario& scenario() const;
  bool catch_up(std::size_t max_steps);
  void list_lines();
  void apply_to_lines(std::string_view verb, const Words& words, std::string_view rest);
  void apply_to_line(std::string_view verb, std::size_t index);
  std::size_t moment_of(const scenario::UserLine& line) const;
  void choose_line(std::size_t index);
  void nudge_line(std::size_t from, std::size_t to);
  void drag_line(const Words& words);
  void fix_draft(std::size_t index, std::string_view typed);
  void undo_edit();
  void redo_edit();
  bool run_edit(const std::string& command);
  std::string name_of_work(std::size_t index);
  void ask_why(std::size_t index);
  void follow_line(std::size_t index);
  void changed();

  // -- scenario_map.cc
  void follow_lines();
  void advance_map();
  void describe_map();
  void mark_lines_that_differ();
  void list_menu();
  void apply_to_map(std::string_view verb, const Words& words, std::string_view rest);
  void show_map(bool is_shown);
  void point_at_cell(std::string_view verb, const Words& words);
  void choose_sheet(std::string_view verb, std::size_t index);
  void toggle_fault(std::string_view choice);
  void try_cell(std::size_t row, std::size_t column);
  void try_fault(const outcomes::AddedFault& fault, std::size_t column);
  void keep_fault();
  void find(std::string_view goal);

  Controller& host_;
  scene::ScenarioModel lines_;
  bool is_stale_ = true;
  std::size_t followed_steps_ = 0;
  // The lines before and after each Undo. Any other change of the lines empties it.
  std::vector<std::pair<scenario::UserLines, scenario::UserLines>> undone_;
  std::optional<Nudge> nudged_;  // the last move by an arrow

  scene::OutcomesModel outcomes_;
  bool shows_map_ = false;
  std::vector<outcomes::FaultChoice> choices_ = outcomes::default_fault_choices();
  std::optional<outcomes::OutcomeMap> map_;
  std::uint64_t subject_id_ = 0;  // of a line; 0 = the selected or last request
  std::uint64_t during_id_ = 0;
  std::size_t subject_ = 0;  // indexes into the map's lines
  std::size_t during_ = 0;
  std::size_t unmapped_ = 0;  // the lines before this index have cells left to try
  std::optional<TriedFault> tried_;
  std::optional<FoundFault> found_;
};

}  // namespace orrery::gui
