// ViolationLog checks the built-in invariants on every step of a run, and keeps what the results of the scenario's
// lines need. It shows the steps to a RunWitness, and keeps some of that witness's earlier states, so that a report on
// the past replays only a few steps. In a settled world it also checks the properties of whole runs.
//   invariant: a report depends only on the actions up to the cursor, not on when it was requested.
#pragma once

#include <cstddef>
#include <map>
#include <memory>
#include <optional>
#include <vector>

#include "base/containers/sequence.h"
#include "base/progress_callback.h"
#include "narration/run_reader.h"
#include "sim/invariants/world_checks.h"
#include "sim/timeline.h"
#include "trace/result/finding.h"
#include "trace/result/run_witness.h"

namespace orrery::script {

using result::Finding;

// The state of the invariants at the cursor.
struct Report {
  Sequence<Finding> steps;  // the violations of all steps up to the cursor
  Violations standing;      // per-step violations that persist and could still be repaired
  bool settled = false;     // whether the invariants of a settled world were checked too
  Violations at_rest;
};

class ViolationLog final : public narration::RunReader {
 public:
  // Defined out of line, so that the witness's are compiled only once.
  ViolationLog();
  ViolationLog(const ViolationLog& other);
  ViolationLog(ViolationLog&& other) noexcept;
  ViolationLog& operator=(const ViolationLog& other);
  ViolationLog& operator=(ViolationLog&& other) noexcept;
  ~ViolationLog() override;

  // `at_rest` includes the invariants of a settled world, which read whole stores.
  Report report(const sim::Timeline& timeline, bool at_rest);
  // The number of steps that report() would have to replay and check.
  std::size_t steps_to_look_at(const sim::Timeline& timeline) const;
  // Checks up to `max_steps` of those steps. Returns true if none is left.
  bool approach_cursor(const sim::Timeline& timeline, std::size_t max_steps, Others others = {});
  // Checks them all ahead of a query, which cannot be canceled. Returns false if the callback has canceled it.
  bool catch_up(const sim::Timeline& timeline, const ProgressCallback& progress_callback);

  // The violations at the cursor: those of every step so far and, in a settled world, those of the whole run.
  Violations violations(const sim::Timeline& timeline);
  // What the per-step checks have found up to a position of the current branch.
  Sequence<Finding> findings(const sim::Timeline& timeline, std::size_t position);
  // The first violation of each invariant, among the steps of the current branch that have been read.
  std::vector<Finding> first_findings(const sim::Timeline& timeline) const;
  // It has seen the first steps() steps.
  const result::RunWitness& witness() const { return witness_; }

  // Spares the log its replay. requires: `witness` has seen the current branch's steps up to `world`
  void take_over(const sim::Timeline& timeline, const sim::World& world,
                 const result::RunWitness& witness);
  // The same for a caller that offers every step, of which the log takes those that it would keep.
  void take_checks(const sim::Timeline& timeline, const sim::World& world,
                   const result::RunWitness& witness);

 private:
  struct PastChecks {
    std::size_t position = 0;
    sim::World world;
    result::RunWitness witness;
  };

  std::size_t restart_point(std::size_t position) const override;
  void forget_after(std::size_t position, const sim::World& world) override;
  void before_step(const sim::World& world, const sim::Action& action) override;
  void read(const narration::ReadStep& step) override;

  void keep_checkpoint(const sim::Timeline& timeline, std::size_t position,
                       const result::RunWitness& witness);
  result::RunWitness witness_at_checkpoint(std::size_t position) const;
  // The latest position up to this one of the current branch at which the witness's state is known.
  std::size_t nearest_state(const sim::Timeline& timeline, std::size_t position) const;
  // Returns the witness as it was at `position`.
  const result::RunWitness& walk(const sim::Timeline& timeline, std::size_t position,
                                 Others others = {});

  result::RunWitness witness_;
  // By position. Their worlds are the timeline's, and copies of the log share them.
  std::map<std::size_t, std::shared_ptr<const result::RunWitness>> checkpoints_;
  std::optional<PastChecks> past_;  // at the last position before steps() that was asked about
};

}  // namespace orrery::script
