// ScenarioPanels is what both front ends see of the Scenario panel (scenario_lines.h) and of "What could go wrong?"
// (scenario_map.h), which list their view actions.
//
// A front end passes every view action that starts with "scenario" or "outcomes" to apply(), calls advance() between
// repaints while has_work(), and shows the panels whenever it is notified. It handles `scenario copy`, with script(),
// and `outcomes source FILE:LINE` itself. It shows Source for `scenario follow LINE`. While its prompt stands in
// Scenario, it applies `scenario prompt TEXT` before it runs what was typed. While there is a line_in_form(), it shows
// line_form(), which ends with kChangeLineAction and the form's commands, kEditAsTextAction or kCancelLineAction.
#pragma once

#include <array>
#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "gui/session/open_run.h"
#include "gui/session/scenario_map.h"

namespace orrery::gui {

class Controller;

inline constexpr std::string_view kScenarioPanel = "scenario";
inline constexpr std::string_view kOutcomesPanel = "outcomes";
// A front end applies it before it opens a form.
inline constexpr std::string_view kOpenFormAction = "scenario form";
inline constexpr std::string_view kChangeLineAction = "scenario fix 1 ";
inline constexpr std::string_view kEditAsTextAction = "scenario text";
inline constexpr std::string_view kCancelLineAction = "scenario cancel";
inline constexpr std::string_view kCopyScenarioAction = "scenario copy";
inline constexpr std::string_view kFollowLineAction = "scenario follow ";
inline constexpr const char* kFindOutcomeAction = "outcomes ask";
inline constexpr const char* kFindOutcomeLabel = "Can it happen? Find an outcome in your scenario";
inline constexpr std::string_view kShowSourceAction = "outcomes source ";

// An entry of the Edit menu.
struct LineCommand {
  const char* label;
  const char* key;  // may be empty
  const char* action;
  bool opens_field = false;  // the panel needs the focus
};

inline constexpr std::array kLineCommands{
    LineCommand{"Select the previous line", "Ctrl+Up", "scenario previous"},
    LineCommand{"Select the next line", "Ctrl+Down", "scenario next"},
    LineCommand{"Change the line", "F2", "scenario change", true},
    LineCommand{"Insert a line below", "Shift+F2", "scenario below", true},
    LineCommand{"Move the line up", "Ctrl+Shift+Up", "scenario up"},
    LineCommand{"Move the line down", "Ctrl+Shift+Down", "scenario down"},
    LineCommand{"Delete the line", "Ctrl+F2", "scenario delete"},
    LineCommand{"Shrink the scenario", "", "scenario shrink"},
    LineCommand{"Copy the scenario as a script", "", "scenario copy"},
};

class ScenarioPanels {
 public:
  explicit ScenarioPanels(Controller& host) : host_(host), lines_(host) { enter_run(); }

  // -- Actions
  // Unknown actions change nothing.
  void apply(std::string_view action);
  void open_for_saved_run();
  // Does one slice of work: reads the run's new lines, or tries faults. It leaves those to threads if it can.
  void advance(StartThreads start_threads = nullptr);
  // Stops the map, or else closes it. Returns false if there was nothing to do.
  bool escape();
  std::string script();
  // Whether the run has a fault that the user has not kept yet, and that must therefore stay out of its draft.
  bool has_preview(RunId run);

  // -- Queries
  // A lab has no scenario: its lines belong to its author.
  bool is_offered() const;
  bool shows_lines() const;
  bool shows_map() const { return map_->is_shown(); }
  bool has_work() const;
  // Whether advance() has nothing to do until a thread has finished.
  bool waits_for_threads() const { return !lines_.is_stale() && map_->waits_for_threads(); }
  // Whether a line that is typed now goes to the end of the scenario. Otherwise it acts at the cursor, in a new branch.
  bool prompt_appends() const;
  const char* prompt_hint() const;
  // The ID of the line that the user is changing in its form; 0 if there is none.
  std::uint64_t line_in_form() const;
  std::optional<scene::Form> line_form() const;
  const scene::ScenarioModel& lines_model() const { return lines_.model(); }
  const scene::OutcomesModel& map_model() const { return map_->model(); }
  // Whether these words of a search or a question ask if something can happen, as Find an outcome does.
  bool answers(std::string_view words) const;
  // What the tried or found fault does, while the cursor is at that fault; otherwise empty.
  std::string headline() const { return map_->headline(); }
  // The action that asks Why? about the result that this headline reports; otherwise empty.
  std::string headline_question() const { return map_->headline_question(); }

  // -- For the controller
  void follow_run() { lines_.follow_run(); }
  // Reads up to that many steps for the results of the lines. Returns true if the panel needs no more.
  bool read_steps(std::size_t max_steps);
  // Another run has become current.
  void enter_run();

 private:
  bool catch_up(std::size_t max_steps);
  void changed();
  void prepare_for(std::string_view typed);
  void prepare_for_form();
  void shrink();

  Controller& host_;
  ScenarioLinesPanel lines_;
  std::map<RunId, OutcomeMapPanel> maps_;  // each open run keeps its map and its finds
  OutcomeMapPanel* map_ = nullptr;         // the current run's
  // Where a click in one of the two panels has put the cursor. The user looks there, and has not gone back to act.
  std::optional<CursorPosition> looked_at_;
};

}  // namespace orrery::gui
