// SideEffectTrial replays the whole run with a remedy, and names each result of a client that is worse than in the run.
// A remedy that keeps a leader whose disk is stuck prevents the election, and makes the writes time out.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "replay/changed_replay.h"
#include "replay/symptoms.h"

namespace orrery::explain {

class SideEffectTrial {
 public:
  // The source must outlive the trial. The verdict already says what becomes of the result in question.
  SideEffectTrial(const ReplaySource& source, const RemedyChange& change, WhyQuestion question,
                  const Symptoms& symptoms);

  // Does a small piece of the work, and returns the sentences once they are known.
  std::optional<std::vector<std::string>> advance();
  // After that: what is wrong again at the run's end, if a later line brings the outcome in question back.
  std::optional<std::string> relapse() const;
  Nanos now() const { return replay_.world().now(); }

 private:
  std::vector<std::string> worse_results() const;

  const ReplaySource* source_;  // not state
  WhyQuestion question_;
  Symptoms symptoms_;
  ChangedReplay replay_;
  Nanos grace_ = {};  // how long after the run's end the replay goes on
};

}  // namespace orrery::explain
