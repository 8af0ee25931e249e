// StepIndex records which member or client took each step of the current branch, so that a timeline of 100,000 steps
// paints quickly. It stores two bytes per step, grows with the history, and keeps the shared prefix when the branch
// changes.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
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

// A step at which a client stopped or resumed reading a watch.
struct ReaderPause {
  std::size_t position = 0;
  std::uint32_t client = 0;
  std::string watch = {};
  bool paused = true;
};

class StepIndex {
 public:
  // Updates marks() to cover the timeline's whole current branch.
  void update(const sim::Timeline& timeline);

  // marks()[i] is the step from position i to i + 1.
  const std::vector<StepMark>& marks() const { return marks_; }
  // Changes whenever a position may come to mean another step, so that caches by position can be dropped.
  std::uint64_t epoch() const { return epoch_; }
  const std::vector<ReaderPause>& pauses() const { return pauses_; }
  // The positions at which a client started a watch, ascending.
  const std::vector<std::size_t>& watch_starts() const { return watch_starts_; }

  // The step that crashed the member, or paused the watch's reader, if that still holds at `position`.
  std::optional<std::size_t> crashed_at(std::uint32_t member, std::size_t position) const;
  std::optional<std::size_t> paused_at(std::string_view watch, std::size_t position) const;

 private:
  struct Turn {
    std::size_t at = 0;
    std::uint32_t member = 0;
    bool is_crash = false;
  };

  void note_command(const sim::Submit& submit, std::size_t position);

  std::vector<StepMark> marks_;
  std::vector<Turn> turns_;
  std::vector<ReaderPause> pauses_;
  std::vector<std::size_t> watch_starts_;
  sim::BranchId branch_ = 0;
  std::uint64_t epoch_ = 0;
};

// Whether the index covers the timeline's current branch. It does not while a command is replacing the run.
inline bool is_indexed(const sim::Timeline& timeline, const StepIndex* steps) {
  return steps != nullptr &&
         steps->marks().size() == timeline.branches()[timeline.branch()].length();
}

}  // namespace orrery::scene
