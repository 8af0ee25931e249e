// WhyWorker tests the causes of an answer on another thread. That thread replays the run into a timeline of its own,
// and runs a WhyJob there. When the answer is complete, the thread ends and hands over the whole job, so the two
// threads never use the same world at once.
#pragma once

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "gui/session/worker_threads.h"
#include "script/scenario/line_replays.h"
#include "why/why_job.h"

namespace orrery::gui {

// An action that may hold counted references, in the form that a saved run has.
struct SpelledAction {
  std::string text;
  Digest digest = 0;
};

// The steps that a branch has on the way to the current one.
struct PlainBranch {
  std::string name;
  std::vector<OneOf<sim::Deliver, sim::RunLane, std::uint64_t>> steps =
      {};  // or an index into `spelled`
  std::vector<SpelledAction> spelled = {};
  std::vector<sim::CommandMark> commands = {};
};

// All that the thread needs for its own job.
struct PlainWhyJob {
  sim::WorldConfig config;
  std::vector<PlainBranch> branches;  // from the root to the current one
  std::size_t cursor = 0;
  explain::WhyQuestion question;
  std::optional<scenario::PlainLines> lines;
  bool finds_faulty_line = true;
  bool tries_remedies = true;
};

class WhyWorker {
 public:
  enum class State : std::uint8_t {
    Working,
    Done,
    Unable,  // the caller must run a job of its own
  };

  // Takes the arguments of a WhyJob, and does nothing yet. requires: no job uses the options' scenario meanwhile
  WhyWorker(sim::Timeline timeline, explain::WhyQuestion question, explain::WhyOptions options);

  // Starts the thread unless it runs, and says how far it is.
  State advance(StartThreads start_threads);
  // Ends the thread. The next advance() starts over.
  void stop();
  bool is_running() const { return threads_ != nullptr; }
  unsigned percent_done() const { return percent_done_; }
  // requires: advance() has returned Done
  explain::WhyJob take_job() { return *std::move(job_); }

 private:
  bool start(StartThreads start_threads);
  void run(const PlainWhyJob& plain, const ProgressCallback& progress);

  sim::Timeline timeline_;
  explain::WhyQuestion question_;
  explain::WhyOptions options_;
  // -- the thread uses only these two
  std::optional<explain::WhyJob> job_;
  std::atomic<unsigned> percent_done_ = 0;

  WorkerThreads::TaskId task_id_ = 0;
  std::unique_ptr<WorkerThreads> threads_;  // last, so that they end before what they use
};

}  // namespace orrery::gui
