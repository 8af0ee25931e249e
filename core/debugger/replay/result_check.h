// Compares the result in question with the one that a replay gives the same call, watch or program.
#pragma once

#include <cstddef>
#include <optional>
#include <string>

#include "replay/changed_replay.h"
#include "trace/result/result_comparison.h"
#include "why/question/question.h"

namespace orrery::explain {

// Fills in the outcome's result, and the step that started its work. requires: the source is done, and keeps results
void find_result(ResultOutcome& outcome, const ReplaySource& source);

// "the put succeeds"
std::string clause_of(const ResultOutcome& outcome, const result::ClientResult& result);
// Without a result, the check is Unknown.
OutcomeCheck check_result(const ResultOutcome& outcome,
                          const std::optional<result::ClientResult>& other);
// "`put a 1`", "watch `w1`", "program `a`"
std::string command_of(const result::StartedWork& work, const sim::World& world);
// Whether a replay with the same result must go on for a moment, because the change has cleared the way.
bool may_be_on_its_way(const ResultOutcome& outcome, const RunChange& change);

// A replay stops where the run does, which can be just short of a response or an event. ResultWait lets it go on for a
// moment, or for as long as a call that was answered in the run still waits. Edited lines wait by themselves.
class ResultWait {
 public:
  // Does a small piece of the work, and returns the check once it is known.
  std::optional<OutcomeCheck> advance(ChangedReplay& replay, const ResultOutcome& outcome);
  // Before it went on.
  const OutcomeCheck& first_check() const { return first_check_; }

 private:
  OutcomeCheck first_check_;
  std::optional<Nanos> began_;
  Nanos next_look_;
};

}  // namespace orrery::explain
