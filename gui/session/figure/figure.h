// Figure plays a FigureDefinition: it runs the blocks that the reader chooses, rewinds, and draws the views. It uses no
// toolkit, so the web app, the Qt start page and the stills all show the same thing. A copy is an independent figure.
//   invariant: a caption of the definition is shown only at a step at which its assertions held.
//   in: figure.cc, figure_drawing.cc, figure_playback.cc
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "gui/scene/base/picture.h"
#include "gui/scene/base/text_measurer.h"
#include "gui/scene/diagram/diagram.h"
#include "gui/session/figure/figure_definition.h"
#include "gui/session/figure/figure_layout.h"
#include "gui/session/figure/figure_run.h"

namespace orrery::gui {

// A button, step, slider or switch, as it is to be shown now.
struct FigureControl {
  std::size_t index = 0;  // in FigureDefinition::controls
  std::string label;      // with its expressions evaluated
  bool is_offered = true;
  bool is_current = false;  // the step that was taken last, or a switch that is on
  std::size_t value = 0;    // of a slider
  std::string word = {};    // beside a slider: its value
};

// A stop of Play, and how long it stays on screen.
struct PlayedStop {
  std::size_t position = 0;
  int millis = 0;
};

// A fault or a major event, as a label on the time slider.
struct FigureMark {
  std::size_t position = 0;
  std::string label;
  bool is_fault = false;
};

class Figure {
 public:
  // Plays the `start` block. Errors: those of its commands.
  static Result<Figure> open(FigureDefinition definition);

  const FigureDefinition& definition() const { return *definition_; }

  // -- The reader's actions. After an error, the figure is as it was before.
  // Uses a button, a step, a slider or the switch. Errors: there is no such control or value, or it is not offered.
  Result<void> use(std::size_t control, std::size_t value = 0);
  // Runs the `click` block for a member, else the item's own button or view action. Any other item is selected, and
  // its description becomes the caption.
  Result<void> click(std::size_t pane, const scene::Item& item);
  void apply_view_action(std::size_t pane, std::string_view action);
  // Moves to a step of the run, such as one of stops().
  void seek(std::size_t position);
  void reset();
  // Lets the cluster run until a message is sent or arrives, for a figure that waits for its reader.
  void idle();

  // -- What to show
  // The drawings and then the code, for a figure of this width. Panes that are narrower stand side by side.
  std::vector<FigurePane> draw(double width, const scene::Metrics& metrics = {}) const;
  std::string caption() const;
  // The opening and what each control leads to, in both states of the switch. The first call plays them all. A figure
  // of the debugger's views has none, because its height is given.
  const std::vector<FigureFrame>& frames() const;
  FigureFrame frame() const;
  // Of the last block.
  const std::vector<FigureListing>& listings() const { return state_.listings; }
  // The position at which the debugger continues the first run: that of the last listing, or else the cursor.
  std::size_t debugged_step() const;
  std::vector<FigureControl> controls() const;
  // The positions at which the time slider stops, ascending: narrated steps, captions, the cursor and both ends.
  std::vector<std::size_t> stops() const;
  // What Play shows of them, ascending and within kMaxPlayMillis. It does not depend on the cursor, so Play goes on
  // with the next one from anywhere. requires: 0 < reading_millis <= kMaxPlayMillis / 2
  std::vector<PlayedStop> playback(int reading_millis) const;
  // Those after the first stop, ordered by position.
  std::vector<FigureMark> marks() const;
  // The `click` block that applies to this member now, or null.
  const FigureBlock* click_block(std::uint32_t member) const;
  bool answers_click(std::uint32_t member) const { return click_block(member) != nullptr; }
  // The first side's run is the one that the time slider moves.
  const FigureRun& run(std::size_t side = 0) const { return state_.runs[side]; }

  // Replaces the definition's height of each view, in pixels at 100 %.
  void set_height(double height) { height_ = height; }

  // -- For checking a definition
  // The line of the caption that the last block chose, 0 if it has none, or an error that says why none held.
  const Result<std::uint32_t>& chosen_caption() const { return chosen_caption_; }

 private:
  struct PlacedCaption {
    std::size_t position = 0;
    std::string text;
  };

  struct State {
    std::vector<FigureRun> runs;
    std::vector<scene::ViewState> views;   // by pane
    std::vector<PlacedCaption> captions;   // of the current branch, oldest first
    std::vector<std::size_t> values;       // by control
    std::optional<std::size_t> step;       // the step that was taken last, if nothing followed it
    std::vector<FigureLine> bands;         // the `draw` lines in force
    std::vector<scene::Diagram> diagrams;  // by run
    std::vector<FigureListing> listings;
    std::vector<FigureListing> earlier_listings;
  };

  struct ControlState {
    std::size_t control = 0;
    std::shared_ptr<const State> state = {};  // null if there is none
  };

  // What a block's lines mean by {value} or {member}.
  using Argument = std::string;

  explicit Figure(FigureDefinition definition);

  Result<void> play_opening();
  Result<void> take_step(std::size_t control);
  Result<void> flip_switch();
  Result<void> move_slider(std::size_t control, std::size_t value);
  Result<void> press_button(std::size_t side, const std::string& command);
  std::vector<std::size_t> fixed_stops() const;
  Result<void> play(const FigureBlock& block, const Argument& argument = {});
  Result<void> perform_all(const std::vector<FigureLine>& lines, const Argument& argument);
  Result<void> perform(const FigureLine& line, std::size_t side);
  // Performs the block's `draw`, `harm`, `subject`, `code` and `bug` lines, after its commands.
  Result<void> illustrate(const FigureBlock& block);
  Result<void> read_diagrams(const FigureBlock& block);
  Result<void> require_shown(const script::SourceLine& label, std::size_t side) const;
  Result<std::uint32_t> choose_caption(const FigureBlock& block, const Argument& argument);
  const PlacedCaption* placed_caption() const;
  Result<std::string> filled(const script::SourceLine& caption) const;
  Result<bool> is_offered(const FigureBlock& block, const Argument& argument = {}) const;
  std::size_t side_of(std::size_t pane) const { return state_.runs.size() > 1 ? pane : 0; }
  std::size_t pane_count() const { return state_.views.size(); }
  FigurePane draw_pane(std::size_t pane, double width, const scene::Metrics& metrics) const;
  scene::Picture still_picture(std::size_t pane) const;

  std::shared_ptr<const FigureDefinition> definition_;
  std::shared_ptr<const Figure> opening_;
  std::shared_ptr<std::vector<FigureFrame>> frames_;  // a cache that all copies share
  State state_;
  ControlState before_slider_;    // where each move of the slider that was used last starts
  ControlState after_step_;       // so that the next step need not replay the earlier ones
  std::string item_description_;  // of the item that was just clicked
  Result<std::uint32_t> chosen_caption_ = 0U;
  std::optional<double> height_;
  // The reader moves through the steps, so the views follow their sentences.
  bool shows_narration_ = false;
  bool is_code_unfolded_ = false;
};

// The width at which stills are drawn and assertions about pictures are checked, in pixels.
inline constexpr double kStillWidth = 760;
// Play ends within 20 s, which leaves the front end some time for its first and last picture.
inline constexpr int kMaxPlayMillis = 18'000;

}  // namespace orrery::gui
