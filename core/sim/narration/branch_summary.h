// BranchSummary: what there is to tell of a whole branch: how much each step matters, its landmarks, calls and faults.
//   used by: gui (timeline, Back and Step over what has happened)    uses: narration.h, sim's Timeline
//   ideas:   it grows with the timeline, step by step, on a world of its own. Whoever has much to catch up with does
//            so in slices. A switch of branch keeps the beginning that both share.
//   note:    broken promises are the ledger's affair: violated_invariant() has their sentence.
//   requires: one Chronicle for one timeline
//   units:   positions, as the timeline counts them: the step that led there
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/violation.h"
#include "sim/narration/narration.h"
#include "sim/timeline.h"

namespace orrery::narration {

struct Landmark {
  std::size_t position = 0;
  std::string_view kind;
  Tone tone = Tone::Neutral;
  std::string label;     // at most 18 characters
  std::string text;      // the sentence
  bool goes_on = false;  // the next step is a part of the same fault, and has its mark

  friend bool operator==(const Landmark&, const Landmark&) = default;
};

// A call of a client's, from question to answer. Calls that programs make are left out.
struct Bar {
  std::uint32_t client = 0;
  std::uint64_t call = 0;
  std::size_t from = 0;
  std::size_t to = 0;         // 0 = it waits still
  Tone tone = Tone::Neutral;  // Safe = answered, Lost = refused or given up
  std::string label;          // "put hello world2", cut

  friend bool operator==(const Bar&, const Bar&) = default;
};

class BranchSummary {
 public:
  // Looks at up to `most` more steps of the current branch. True = there are no more.
  bool follow(const sim::Timeline& timeline, std::size_t most);

  // ranks()[i] is that of the step from position i to i + 1.
  const std::vector<Rank>& ranks() const { return ranks_; }

  // What became true and who leads; by position.
  const std::vector<Landmark>& landmarks() const { return landmarks_; }

  // What people did to members and links; by position. A network is cut link by link, and that is one fault.
  std::vector<Landmark> faults() const;

  // By their beginning.
  const std::vector<Bar>& calls() const { return calls_; }

  // The nearest position behind this one, and before it, that Step stops at; the ends where there is none.
  std::size_t stop_after(std::size_t position, Rank limit = Rank::Story) const;
  std::size_t stop_before(std::size_t position, Rank limit = Rank::Story) const;

 private:
  void forget_after(std::size_t position);
  void look_at(const sim::Action& action);
  void join_last_faults();
  void follow_calls(const sim::World& before, std::uint32_t client);
  void close_call(std::uint32_t client, std::uint64_t call, Tone tone);

  sim::BranchNo branch_ = 0;
  std::map<std::size_t, sim::World> worlds_;  // some on the way, and the last
  std::optional<sim::World> world_;           // at ranks_.size(); none = nothing was looked at yet
  std::vector<Rank> ranks_;
  std::vector<Landmark> landmarks_;
  std::vector<Landmark> faults_;
  std::vector<Bar> calls_;
  std::map<std::pair<std::uint32_t, std::uint64_t>, std::size_t> open_;  // places in calls_
};

// The tellings of the last steps up to a position that are worth a stop, the oldest first: at most `count` of them.
struct Told {
  std::size_t position = 0;
  Nanos when;
  Telling telling;
};
std::vector<Told> last_told(const sim::Timeline& timeline, std::size_t count);

// "Broken promise: a watch hears each event once, in order."
Sentence violated_invariant(const Violation& violation);

}  // namespace orrery::narration
