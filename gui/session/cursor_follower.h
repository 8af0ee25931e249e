// CursorFollower compares where the cursor is with where it was before an action. It brings the controller's other
// parts up to date, and then tells the front end what has changed.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>

#include "gui/session/selection.h"
#include "gui/session/view_members.h"
#include "session/file_session.h"

namespace orrery::gui {

class Controller;
class RunIndex;

// The state before an action.
struct PlaceBefore {
  sim::World world;
  std::size_t position = 0;
  sim::BranchId branch = 0;
  std::size_t length = 0;
};

// How the cursor got to its step.
enum class CursorRoute : std::uint8_t {
  Steps,   // views highlight all that changed on the way
  Skip,    // likewise, and the headline reports the main event
  Travel,  // the screen must not depend on where the cursor was before
};

class CursorFollower {
 public:
  CursorFollower(Controller& host, RunIndex& index, Selection& selection)
      : host_(host), index_(index), selection_(selection) {}

  // -- Any action
  PlaceBefore place() const;
  CursorRoute route_of(script::CursorMove move) const;
  void moved(const PlaceBefore& before, CursorRoute route = CursorRoute::Steps,
             HeldMembers held = {});
  // Another world has taken the place of the run's own. The next moved() starts afresh.
  void note_replaced_run() { is_another_run_ = true; }
  // Another open run has become current.
  void enter_run();
  void announce_selection();

  // -- A lab that plays its script
  void leave_behind();
  void arrive(const PlaceBefore& before);
  // Brings back the student's own run, after the lab has moved on. Returns false if there is none.
  bool return_to_left_run();
  void forget_left_run() { left_.reset(); }
  // A part begins again, so its new branch is no news.
  void note_restart() { starts_over_ = true; }

  // -- What the last action was
  // Decides whether a command has started a branch by acting in the past. `branches` is their number before it.
  void note_branches(const PlaceBefore& before, std::size_t branches);
  void forget_branching() { branched_ = false; }
  bool has_just_branched() const { return branched_; }
  // Step, Back, Play or a drag, during which no panel may move.
  void set_stepping(bool is_stepping) { is_stepping_ = is_stepping; }
  bool is_stepping() const { return is_stepping_; }
  // Whether it has ended such a selection: its item is gone, or is no longer the user's last request.
  bool is_outdated(const scene::Ref& item) const;
  // Incremented whenever another run becomes current, so that caches can be dropped.
  std::uint64_t run_changes() const { return run_changes_; }

 private:
  void show_step_alone();
  void show_steps_since(const PlaceBefore& before, CursorRoute route);
  bool forget_old_timeline();
  void forget_timeline(bool is_edited);
  void forget_derived();

  Controller& host_;
  RunIndex& index_;
  Selection& selection_;
  std::unique_ptr<course::FileSession> left_;
  std::uint64_t run_changes_ = 0;
  std::uint64_t timelines_ = 0;  // the interpreter's count when index_ was started
  bool is_another_run_ = false;  // the run was replaced since the last moved()
  bool branched_ = false;
  bool is_stepping_ = false;
  bool has_other_requests_ = false;  // the last move sent a request, or left the branch
  bool starts_over_ = false;
};

}  // namespace orrery::gui
