// ScenarioLinesPanel is the Scenario panel: the lines of the current branch with their results, the selected one, and
// the draft of a new one. An edit is the console's `scenario` command. Its view actions (panel_action.h) name a line
// by its ID, as "@7", or by its label. Without a LINE, they are about the selected one.
//   scenario line LINE [TOP]           select it and go there; again: change it
//   scenario change LINE               in its form, or else as text; scenario text leaves the form for the text
//   scenario previous, next            the same for a neighbor of the selected line
//   scenario edit, insert, below LINE  scenario fix K TEXT       line K of the draft; scenario cancel
//   scenario up, down, delete LINE     scenario add, paste TEXT  at the end, or below the selected line
//   scenario undo, redo, replay        scenario why, follow LINE; scenario drag (Item::drag)
//   scenario draft TEXT                marks what is wrong with lines that the prompt has refused
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "gui/scene/actions/forms.h"
#include "gui/scene/scenario/scenario_model.h"
#include "gui/session/line_wording.h"
#include "gui/session/panel_action.h"
#include "script/scenario/scenario.h"

namespace orrery::gui {

class Controller;

// Stays the same until the scenario is edited or another branch becomes current.
struct EditStamp {
  std::uint64_t changes = 0;
  sim::BranchId branch = 0;
  friend bool operator==(const EditStamp&, const EditStamp&) = default;
};

class ScenarioLinesPanel {
 public:
  enum class Listing : std::uint8_t { Current, Unfinished, Stopped };

  explicit ScenarioLinesPanel(Controller& host) : host_(host) {}

  // requires: catch_up() has returned Current
  void apply(const PanelAction& action);
  // Reads the run's new lines, and looks at up to `max_steps` steps for their results.
  Listing catch_up(std::size_t max_steps);
  void follow_run() { is_stale_ = true; }
  void reset();
  // Shows the command's error in the panel.
  bool run_edit(const std::string& command);
  // 0 selects nothing.
  void select(std::uint64_t id);

  bool is_stale() const { return is_stale_; }
  // Grows whenever the rows are listed again.
  std::uint64_t listings() const { return listings_; }
  scene::ScenarioModel& model() { return model_; }
  const scene::ScenarioModel& model() const { return model_; }
  scenario::EditableScenario& scenario() const;
  EditStamp stamp() const;
  std::uint64_t selected() const { return selected_; }
  // The index of the row that this word of an action names, or that has this ID.
  std::optional<std::size_t> row_named(std::string_view word) const;
  std::optional<std::size_t> row_with(std::uint64_t id) const;
  // The position right after the line, or after its fault has struck.
  std::size_t moment_of(const scenario::UserLine& line) const;
  // The form of the line in this row, filled in; nothing if no form can write the line.
  std::optional<scene::Form> form_of_row(std::size_t index) const;

 private:
  struct Nudge {
    EditStamp stamp;
    std::size_t lines = 0;
    std::uint64_t id = 0;
    friend bool operator==(const Nudge&, const Nudge&) = default;
  };

  // The run as the rows were listed for it.
  struct ListedRun {
    ListedRun(scenario::WitnessedRun run, sim::World at_cursor);
    ListedRun(const ListedRun&) = delete;
    ListedRun& operator=(const ListedRun&) = delete;

    sim::World end;
    result::RunWitness witness;
    scenario::WitnessedRun seen;
    sim::World cursor;
    result::CallIndex calls_at_cursor{cursor};
  };

  void list_lines();
  void read_row(std::size_t index, scene::ScenarioRow& row, const ListedRun& run);
  bool has_later_result(const scenario::UserLine& line, const scenario::LineResult& result,
                        const scenario::WitnessedRun& seen,
                        const result::CallIndex& at_cursor) const;
  void choose_neighbor(bool is_next);
  void mark_refused(std::string_view typed);
  void apply_to_line(std::string_view verb, std::size_t index);
  std::string label_at(std::size_t index) const;
  void begin_insert(const PanelAction& action);
  void choose_line(std::size_t index);
  bool move_line(std::size_t from, std::size_t to);
  void nudge_line(std::size_t from, std::size_t to);
  void drag_line(const PanelAction& action);
  void fix_draft(std::size_t index, std::string_view typed);
  std::string name_of_work(std::size_t index);
  void ask_why(std::size_t index);
  void follow_line(std::size_t index);

  Controller& host_;
  scene::ScenarioModel model_;
  std::uint64_t selected_ = 0;  // a line's ID
  bool is_stale_ = true;
  std::size_t followed_steps_ = 0;
  std::uint64_t listings_ = 0;
  EditStamp listed_;  // at the last listing
  LineWording wording_;
  std::optional<Nudge> nudged_;  // the last move by an arrow
};

}  // namespace orrery::gui
