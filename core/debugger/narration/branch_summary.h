// Summarizes a whole branch for the timeline: the rank of each step, landmarks, client calls, faults and state changes.
// Invariant violations are recorded elsewhere; violated_invariant() only words them.
//   units: a step is identified by the timeline position that it leads to
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/violation.h"
#include "narration/narration.h"
#include "narration/run_reader.h"
#include "sim/timeline.h"

namespace orrery::narration {

class ChangeLog;

struct Landmark {
  std::size_t position = 0;
  std::string_view kind;
  Tone tone = Tone::Neutral;
  std::string label;     // a few words
  std::string text;      // the sentence
  bool goes_on = false;  // the next step belongs to the same fault and carries its label

  friend bool operator==(const Landmark&, const Landmark&) = default;
};

// A member saved or installed a Raft snapshot. Such steps can be frequent, so they do not have a landmark's rank.
inline bool is_snapshot(const Landmark& mark) {
  return mark.kind == "snapshot-on-disk" || mark.kind == "snapshot-installed";
}

// A client call from request to response. Calls made by client programs are left out.
struct Bar {
  std::uint32_t client = 0;
  std::uint64_t call = 0;
  std::size_t from = 0;
  std::size_t to = 0;         // 0 while the call is pending
  Tone tone = Tone::Neutral;  // Safe if it succeeded, Lost if it failed or timed out
  std::string label;          // "put hello world2", truncated

  friend bool operator==(const Bar&, const Bar&) = default;
};

class BranchSummary final : public RunReader {
 public:
  BranchSummary() : RunReader(Needs::WorldBefore) {}

  // ranks()[i] is the rank of the step from position i to i + 1.
  const std::vector<Rank>& ranks() const { return ranks_; }

  // Notable outcomes, such as elections, commits and snapshots, ordered by position.
  const std::vector<Landmark>& landmarks() const { return landmarks_; }

  // Injected faults, ordered by position. The cuts that make up one partition count as one fault.
  std::vector<Landmark> faults() const;

  // Ordered by the position of the request.
  const std::vector<Bar>& calls() const { return calls_; }

  const ChangeLog& changes() const;

  // The positions of the steps for which sent_into_cuts() finds a message, ascending.
  const std::vector<std::size_t>& losses_at_cuts() const { return losses_at_cuts_; }

  // The next and the previous position at which Step stops, or the end of the branch if there is none.
  std::size_t stop_after(std::size_t position, Rank limit = Rank::Story) const;
  std::size_t stop_before(std::size_t position, Rank limit = Rank::Story) const;
  // The same for a Step that stops at narrated events and also at state changes.
  std::size_t change_stop_after(std::size_t position) const;
  std::size_t change_stop_before(std::size_t position) const;

 private:
  void forget_after(std::size_t position, const sim::World& world) override;
  void read(const ReadStep& step) override;

  ChangeLog& own_changes();
  void join_last_faults();
  void follow_calls(const ReadStep& step, std::uint32_t client);
  void close_call(std::uint32_t client, std::uint64_t call, Tone tone);

  std::vector<Rank> ranks_;
  std::vector<Landmark> landmarks_;
  std::vector<Landmark> faults_;
  std::vector<Bar> calls_;
  std::vector<std::size_t> losses_at_cuts_;
  // Copies of the summary share it until one of them changes. It is never compared.
  std::shared_ptr<ChangeLog> changes_;
  std::map<std::pair<std::uint32_t, std::uint64_t>, std::size_t> open_;  // indexes into calls_
};

// The messages between members, other than heartbeats, that the step sends into a cut link. They never enter the
// network, so no later step delivers or drops them.
std::vector<server::Packet> sent_into_cuts(const sim::World& before, const sim::Action& action);

// A narrated step. last_narrated_steps() returns up to `count` of the latest ones at which Step stops, oldest first.
struct NarratedStep {
  std::size_t position = 0;
  Nanos when;
  StepNarration telling;
};
std::vector<NarratedStep> last_narrated_steps(const sim::Timeline& timeline, std::size_t count);

// Describes a violation: Invariant violated: "No event arrives twice" (WatchUnique).
Sentence violated_invariant(const Violation& violation);

}  // namespace orrery::narration
