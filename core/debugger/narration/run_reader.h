// A RunReader derives something from every step of a timeline's current branch: the violations, the timeline's marks,
// the events or the server logs. This class has the one replay that they all need. It shows each step to a reader only
// once, and readers that have come equally far share the replay. Nothing is read until it is needed.
//
// A reader keeps what it knows of the common past when the branch changes, and up to the first changed step when the
// scenario is edited.
//   requires: one reader for one timeline, until move_to() gives it another
//   units: a step is identified by the timeline position that it leads to
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "base/progress_callback.h"
#include "sim/timeline.h"

namespace orrery::narration {

// The beginning that a branch has in common with the current branch of the timeline that replaces its own.
struct KeptSteps {
  sim::BranchId branch = 0;  // of the old timeline
  std::size_t count = 0;
};
KeptSteps kept_steps(const sim::Timeline& old, const sim::Timeline& edited);

struct ReadStep {
  const sim::Timeline& timeline;
  std::size_t position = 0;
  const sim::Action& action;
  const sim::World* before = nullptr;  // null if no reader needs it
  const sim::World& after;
  const std::vector<std::string>& notes;  // empty if no reader needs them
};

class RunReader {
 public:
  // Readers that may share the replay. Each joins when it reaches their next step, and one that is far behind is left
  // there.
  using Others = std::span<RunReader* const>;

  virtual ~RunReader();

  // Reads up to `max_steps` more steps. Returns true when it has read the whole branch.
  bool follow(const sim::Timeline& timeline, std::size_t max_steps = SIZE_MAX, Others others = {});
  // Reads the steps up to `position`. Returns false if the callback has canceled it.
  bool follow_to(const sim::Timeline& timeline, std::size_t position,
                 const ProgressCallback& progress_callback = {}, Others others = {});
  // Goes on with the timeline that an edit has made. requires: both have the same configuration
  void move_to(const sim::Timeline& edited, const KeptSteps& kept);

  // The steps that it has read, on the branch that it last followed.
  std::size_t steps() const { return steps_; }
  // How many of them the timeline's current branch has too.
  std::size_t steps_on(const sim::Timeline& timeline) const;
  // The world after the last step that it has read of the current branch.
  const sim::World& last_world(const sim::Timeline& timeline);

 protected:
  // Each costs about as much as the step itself, so a replay provides only what one of its readers needs.
  enum class Needs : std::uint8_t { Nothing, WorldBefore, WorldBeforeAndNotes };

  explicit RunReader(Needs needs) : needs_(needs) {}
  RunReader(const RunReader& other);
  RunReader(RunReader&& other) noexcept;
  RunReader& operator=(const RunReader& other);
  RunReader& operator=(RunReader&& other) noexcept;

  // Forgets the steps that the timeline's current branch does not have.
  void enter_branch(const sim::Timeline& timeline);
  // For a reader that has got its results up to `position` from elsewhere.
  void skip_to(std::size_t position);

 private:
  // The latest position up to this one that the reader can return to.
  virtual std::size_t restart_point(std::size_t position) const { return position; }
  // `world` is the one at that position. This is also called with 0 before the first step.
  virtual void forget_after(std::size_t position, const sim::World& world) = 0;
  virtual void before_step(const sim::World& /*world*/, const sim::Action& /*action*/) {}
  virtual void read(const ReadStep& step) = 0;

  void rewind(const sim::Timeline& timeline, std::size_t position);
  void read_to(const sim::Timeline& timeline, std::size_t end, Others others);
  static void read_step(const sim::Timeline& timeline, std::size_t position, sim::World& world,
                        Others readers);

  Needs needs_;
  bool has_begun_ = false;
  sim::BranchId branch_ = 0;
  std::size_t steps_ = 0;
  std::optional<sim::World> world_;  // at steps_; empty if it must be taken from the timeline
};

// Timeline::world_at() for a caller that must not change the timeline.
sim::World recorded_world(const sim::Timeline& timeline, std::size_t position);

}  // namespace orrery::narration
