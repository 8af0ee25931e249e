// Scene is the complete input of a draw_ function. It consists of plain values, so a test can build one from any two
// worlds.
#pragma once

#include <string>
#include <vector>

#include "gui/scene/base/picture.h"
#include "gui/scene/base/step_granularity.h"
#include "gui/scene/base/text_measurer.h"
#include "gui/scene/base/view_state.h"
#include "narration/evidence.h"
#include "sim/world.h"

namespace orrery::narration {
class ChangeLog;
}  // namespace orrery::narration

namespace orrery::sim {
class Timeline;
}  // namespace orrery::sim

namespace orrery::scene {

struct Comparison;
struct OtherRun;
class StepIndex;
struct WhyModel;

// One cause in the answer to "Why?", and the member or client at which it happened.
struct CauseMarker {
  server::Address at;
  std::size_t number = 0;  // in the list of causes
  bool is_chosen = false;

  friend bool operator==(const CauseMarker&, const CauseMarker&) = default;
};

// The faults that a lab asks the student to diagnose, which the cluster and the timeline must not name.
struct HiddenFaults {
  std::size_t until = 0;                  // those injected up to this step; 0 = none is hidden
  std::vector<sim::Action> lasting = {};  // those of them that are still in effect at that step
};

struct Scene {
  const sim::World& now;
  const sim::World& before;  // to compare with
  Ref selected = {};
  std::uint32_t member = 1;           // for views of one member
  narration::Evidence evidence = {};  // of the sentence above the picture
  StepGranularity detail = StepGranularity::Engineer;
  std::vector<std::string> badges = {};  // hash of each member's keys, n1 first; may be empty
  Metrics metrics = {};
  Size viewport_size = {};           // the viewport
  Rect visible = {};                 // the part of the picture that is seen
  ViewState view = {};               // of the panel that shows the picture
  const StepIndex* steps = nullptr;  // of the run that led to `now`; null if there is none
  bool hides_commit = false;         // a lab is asking the student for commitIndex
  HiddenFaults hidden_faults = {};
  std::vector<CauseMarker> causes = {};  // while "Why?" is open; see cluster/cause_markers.h
  const WhyModel* why = nullptr;         // null unless "Why?" is open
  const OtherRun* other_run = nullptr;   // to show side by side with this one; may be null
  const narration::ChangeLog* changes = nullptr;  // the view registry sets it; may be null
  const sim::Timeline* timeline = nullptr;        // likewise; its cursor is at `now`
  const Comparison* comparison = nullptr;  // likewise: the last step's, if this view draws it

  // The panel has neither the pointer nor the user's focus, and shows its picture without tools.
  bool is_at_rest = false;
  const sim::World* beside = nullptr;  // shown next to `now`, whose columns should be as wide
  std::uint32_t offered_member = 0;    // the one that the headline is about, if it is not `member`

  // The framing to keep; null if the view is free to choose.
  const Framing* held_framing() const {
    const Framing& held = view.held;
    const bool is_valid = held.panel == viewport_size && held.text_percent == metrics.percent &&
                          held.member == member;
    return is_valid ? &held : nullptr;
  }

  // Null while the member is down.
  const server::VolatileState* running(std::uint32_t no) const {
    return now.member(no).up() ? &now.member(no).running() : nullptr;
  }

  const server::VolatileState* running_before(std::uint32_t no) const {
    return no <= before.member_count() && before.member(no).up() ? &before.member(no).running()
                                                                 : nullptr;
  }
};

}  // namespace orrery::scene
