// RunFacts gives a view what it needs to know about the whole run, beyond the two worlds of its Scene.
#pragma once

#include <vector>

#include "gui/scene/queries/cluster_checks.h"
#include "gui/scene/queries/metric_samples.h"
#include "gui/scene/timeline/message_sequence.h"
#include "narration/branch_summary.h"
#include "sim/timeline.h"

namespace orrery::scene {

class RequestFacts;

// The facts are computed on demand, because few views need them.
class RunFacts {
 public:
  virtual ~RunFacts() = default;

  virtual const sim::Timeline& timeline() const = 0;
  // Of the current branch. After a long command it may lag behind the timeline.
  virtual const narration::BranchSummary& branch_summary() const = 0;
  virtual const Series& series() const = 0;
  virtual const std::vector<CheckStatus>& checks() const = 0;
  // After a long command it may lag behind the timeline.
  virtual RequestFacts& requests() const = 0;

  // It keeps what it has replayed from one picture to the next.
  SequenceReader& sequence_reader() const { return sequence_reader_; }

 private:
  mutable SequenceReader sequence_reader_;
};

}  // namespace orrery::scene
