// Answers Why? about a thing, and tests each cause and each remedy by a replay. This is the header to start from.
//
//   WhyJob job(timeline, *ask_why(timeline, topic));  // answer() has the first sentence and untested links
//   while (!job.is_done()) job.advance(2000);         // between two calls, a front end paints
//
// A job works on its own copy of the timeline and uses no threads. To cancel it, stop calling advance().
//   in: ask_why.cc, why_job.cc
#pragma once

#include <cstddef>
#include <memory>

#include "base/progress_callback.h"
#include "base/result.h"
#include "base/violation.h"
#include "replay/intervention.h"
#include "sim/external_node_interface.h"
#include "sim/timeline.h"
#include "why/answer.h"
#include "why/question/question.h"

namespace orrery::explain {

// The question about the topic as of the cursor. A step that violates an invariant or panics a member becomes a
// question about that. A Violation is looked for on the whole branch. Errors: NotFound, if the run has no such thing.
Result<WhyQuestion> ask_why(const sim::Timeline& timeline, const WhyTopic& topic,
                            const ProgressCallback& progress_callback = {});

// The same about a violation that the caller has already found, which saves checking the whole run again.
// requires: it is the first violation of its invariant on this branch
WhyQuestion ask_about_known_violation(const sim::Timeline& timeline, std::size_t step,
                                      const Violation& what);

struct WhyOptions {
  // Runs a student's own Raft in the replays. Without it, the causes in such a run are not tested.
  sim::ExternalNodeInterface programs = {};
  bool finds_faulty_line = true;  // a lab leaves that to the student
  bool tries_remedies = true;     // and that too
  // The run's lines, if it has any. Only one job at a time may use them.
  std::shared_ptr<ScenarioReplays> scenario = {};  // never compared
};

class WhyJob {
 public:
  WhyJob(const sim::Timeline& timeline, WhyQuestion question, const WhyOptions& options = {});
  WhyJob(WhyJob&& other) noexcept;
  WhyJob& operator=(WhyJob&& other) noexcept;
  WhyJob(const WhyJob&) = delete;
  WhyJob& operator=(const WhyJob&) = delete;
  ~WhyJob();

  // Simulates about this many steps. The final answer does not depend on how the work was divided. It plays a line of
  // the scenario to its end, unless the callback cancels that.
  void advance(std::size_t steps, const ProgressCallback& progress_callback = {});
  bool is_done() const;
  // An estimate from 0 to 100 that never decreases.
  unsigned percent_done() const;
  // It changes when it is complete, and once more when the job is done and has added the margins.
  const WhyAnswer& answer() const;

 private:
  struct Work;
  std::unique_ptr<Work> work_;
};

// Runs a job to its end. If the callback cancels it, the answer is the untested one.
WhyAnswer answer_why(const sim::Timeline& timeline, WhyQuestion question,
                     const WhyOptions& options = {},
                     const ProgressCallback& progress_callback = {});

// The question that a plain `why violation` means everywhere. It is about the first violation, unless a later one comes
// from another bug: an old release has many, and the first to show is often harmless. Only then does choosing take
// replays. Errors: NotFound.
Result<WhyQuestion> ask_about_run(const sim::Timeline& timeline, const WhyOptions& options = {},
                                  const ProgressCallback& progress_callback = {});
// Its answer, which a bug's page or a shared run opens with.
Result<WhyAnswer> explain_run(const sim::Timeline& timeline, const WhyOptions& options = {},
                              const ProgressCallback& progress_callback = {});

}  // namespace orrery::explain
