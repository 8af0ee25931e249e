// A mark is a fact and a framing. In a run it has them as steps and numbers. Tied, it has them as identities
// (trace/fact_identity.h), which a script stores and which outlast an edit:
//
//   fact    the fact that its caption words
//   at      the moment that it shows, if that is not the fact's: another fact, or the `end` of a line
//   from    where its highlights begin: after a fact, or at the `begin` of a line
//
// and the names of its things (marked_things.h). An identity has the numbers of lines. Where it is stored, it counts
// them upward from the mark instead, as in "^2", so that a text editor can add lines above them.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "narration/narration.h"
#include "script/scenario/line.h"
#include "trace/fact_identity.h"

namespace orrery::scenario {

// The label of a line that does not exist.
inline constexpr std::string_view kNoLineLabel = "0";

// Replaces each label of a line in a tied mark.
script::TimelineMark relabeled(script::TimelineMark tied,
                               const std::function<std::string(std::string_view)>& label_for);

// A branch with its lines. It replays steps only when a mark needs that.
class MarkedBranch {
 public:
  // requires: the timeline is on the branch, and the lines cover it
  MarkedBranch(sim::Timeline timeline, const UserLines& lines, trace::FactRecord& record);

  // A mark whose fact is gone has stayed tied.
  script::TimelineMark tied(const script::TimelineMark& mark);
  // The mark at its facts, up to the position `until`. Nothing if its fact is gone.
  std::optional<script::TimelineMark> placed(script::TimelineMark tied, std::size_t until);
  // The tied mark as it is stored at its position.
  script::TimelineMark stored(script::TimelineMark tied) const;
  // The mark that a `mark` command means. If it names a fact that does not happen, it says so.
  script::TimelineMark meant(const script::TimelineMark& written);

  // The end of the line that has taken this step.
  std::size_t end_of_line_at(std::size_t position) const;
  // Both are about the lines that have taken steps. The ID of any other label is 0.
  std::uint64_t id_of(std::string_view label) const;
  std::string label_of(std::uint64_t id) const;

  narration::Sentence sentence_at(std::size_t step);
  sim::World world_at(std::size_t position) { return facts_.timeline().world_at(position); }
  trace::LastingFacts& facts() { return facts_; }

 private:
  struct SteppingLine {
    std::uint64_t id = 0;
    bool is_typed = true;  // and not a wait that Step has made
    bool is_wait = false;
  };

  static std::vector<trace::LabeledSteps> steps_of(const UserLines& lines,
                                                   std::vector<SteppingLine>& kinds);
  script::TimelineMark numbered(script::TimelineMark stored) const;
  std::string moment_at(const script::TimelineMark& mark, bool has_fact);
  std::string moment_from(std::size_t base);
  std::optional<std::size_t> find_moment(const std::string& moment, std::size_t until);

  std::vector<SteppingLine> lines_;  // beside facts_.lines()
  trace::LastingFacts facts_;
};

}  // namespace orrery::scenario
