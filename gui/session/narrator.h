// Narrator decides what the screen says about the cursor's last move: the headline, and the earlier world that the
// views compare with.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "gui/scene/base/step_granularity.h"
#include "gui/session/status_text.h"
#include "gui/session/step_plan.h"
#include "script/console/debugger/marks.h"

namespace orrery::scene {
struct SourceLink;
}  // namespace orrery::scene

namespace orrery::gui {

class Controller;

// The least important events that count as a step of this size.
narration::Rank limit_of(scene::StepGranularity detail);

class Narrator {
 public:
  explicit Narrator(Controller& host);

  // -- The size of a step
  scene::StepGranularity detail() const { return detail_; }
  void set_detail(scene::StepGranularity detail);

  // -- What the views compare with: the pinned world, the one before a command that ran forward, or else the one before
  // the last step
  const sim::World& base() const { return base_; }
  bool has_pinned_base() const { return pinned_; }
  void pin_base();
  void unpin_base();

  // -- The headline: the chosen link of Why?, the main event of the last command, or the step at the cursor
  const CursorNarration& cursor_narration() const;
  // "at step 644" if that is before the cursor, and otherwise empty.
  std::string headline_moment() const;
  // The code of that same step.
  scene::SourceLink headline_source() const;
  // "Code", or the link's own text where its line is what the user is after.
  std::string headline_source_label(const scene::SourceLink& link) const;
  std::size_t headline_source_step() const;
  std::vector<SmallerStep> smaller_steps() const;

  // -- Following the cursor. A move begins with forget_move(), and the other calls then describe it.
  void forget_move();
  void forget_branch() { earlier_subject_ = {0, 0}; }
  void forget_pin() { pinned_ = false; }
  // Does nothing while a world is pinned.
  void compare_with(sim::World before);
  // The headline reports the main event since this position.
  void report_main_event(std::size_t from) { skipped_from_ = from; }
  // The headline is about the step at the cursor, even if that is a minor one.
  void report_exact_step();
  bool narrates_exact_step() const { return narrates_exact_step_; }
  // The headline and the highlights are those that a mark at the cursor has kept.
  void show_mark(const script::MarkScreen& screen);
  bool shows_mark() const { return marked_.has_value(); }
  // Step has passed this many equal events, or found none.
  void report_step(std::size_t events);
  // Something else that the headline depends on has changed.
  void forget_headline() { cursor_narration_.reset(); }
  // The same, but an open Why? follows the headline.
  void narrate_again();

  // -- The headline in a saved run (saved_view.cc)
  void add_view_lines(std::vector<script::RecordedProbe>& out) const;
  bool restore_headline(std::string_view name, std::string_view words);

 private:
  CursorNarration narrate_cursor() const;
  std::optional<CursorNarration> narrate_client_harm() const;
  CursorNarration narrate_step_alone() const;
  std::uint32_t subject_before(std::size_t step) const;

  Controller& host_;
  scene::StepGranularity detail_ = scene::StepGranularity::Engineer;
  sim::World base_;
  bool pinned_ = false;
  bool narrates_exact_step_ = false;
  std::optional<std::size_t> skipped_from_;
  std::optional<std::size_t> stepped_events_;
  std::optional<script::MarkScreen> marked_;
  mutable std::optional<CursorNarration> cursor_narration_;
  // The last result of subject_before(), which many heartbeats in a row share: a step and its member.
  mutable std::pair<std::size_t, std::uint32_t> earlier_subject_;
};

}  // namespace orrery::gui
