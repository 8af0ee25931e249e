// StepIndex records which member or client took each step of the current branch, so that a timeline of 100,000 steps
// paints quickly. It stores two bytes per step, grows with the history, and keeps the shared prefix when the branch
// changes.
#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "sim/timeline.h"

namespace orrery::scene {

enum class StepKind : std::uint8_t { Message, Lane, Tick, Client, Fault, Order };

struct StepMark {
  std::uint8_t owner = 0;  // the member; 0 = no member's
  StepKind kind = StepKind::Lane;

  friend bool operator==(const StepMark&, const StepMark&) = default;
};

StepMark mark_of(const sim::Action& action);

// A range of positions during which a member was down.
struct DownSpan {
  std::uint32_t member = 0;
  std::size_t from = 0;
  std::size_t to = 0;

  friend bool operator==(const DownSpan&, const DownSpan&) = default;
};

class StepIndex {
 public:
  // Updates marks() to cover the timeline's whole current branch.
  void update(const sim::Timeline& timeline);

  // marks()[i] is the step from position i to i + 1.
  const std::vector<StepMark>& marks() const { return marks_; }
  std::vector<DownSpan> down_spans() const;

 private:
  struct Turn {
    std::size_t at = 0;
    std::uint32_t member = 0;
    bool down = false;
  };

  std::vector<StepMark> marks_;
  std::vector<Turn> turns_;
  sim::BranchNo branch_ = 0;
};

}  // namespace orrery::scene
