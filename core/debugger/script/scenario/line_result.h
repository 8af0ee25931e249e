// LineResult says what came of one line of a scenario: what its clients got, or why it did nothing.
#pragma once

#include <string>

#include "script/scenario/line.h"
#include "trace/result/result_comparison.h"

namespace orrery::scenario {

struct LineResult {
  std::string text;
  bool is_bad = false;
  // Of a line with several requests, the one that a user most needs to hear of.
  result::ClientResult client = {};
  Digest content = 0;  // of its other requests, or of what `print` printed
};

// A run as far as its witness has seen it.
struct WitnessedRun {
  const sim::World& world;
  const result::RunWitness& witness;
  std::vector<script::FiredFault> fired;
  // Of the invariants that `always` added. One that fails only at the end has a position beyond it.
  std::vector<script::UserViolation> broken = {};
  result::CallIndex calls{world};
};

LineResult result_of(const UserLine& line, const WitnessedRun& run);
// The text as Scenario shows it, with a notable delay: "OK after 1.2 s".
std::string shown_text(const LineResult& result);
// How `now` differs from `before`. Who is elected during a line, and at which step a fault fires, are no difference.
result::ResultChange compare(const LineResult& before, const LineResult& now);
// Null if the line is no `when`, or its fault has not fired.
const script::FiredFault* fault_of(const UserLine& line,
                                   const std::vector<script::FiredFault>& fired);

}  // namespace orrery::scenario
