// LiveWorld advances a simulated world in real time for external clients. The owner supplies the current time;
// requests become actions, and then every event that is due runs. Network links have no latency and disks almost
// none, so responses are immediate unless they wait for a timer. Only external inputs are recorded, with the number
// of scheduled steps between them, because determinism reproduces the rest.
//   invariant: replaying saved() ends in a world equal to this one.
//   units:   virtual nanoseconds; the world's clock never runs ahead of the time that the owner supplies.
#pragma once

#include <cstdint>
#include <functional>
#include <limits>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "base/result.h"
#include "script/faults/conditional_faults.h"
#include "script/runs/run_writer.h"
#include "script/runs/saved_run.h"
#include "serve/api/rpc_events.h"
#include "serve/server/open_client_calls.h"
#include "sim/world.h"

namespace orrery::net {

// Returns the settings of a live server, in which messages take no simulated time and an fsync takes a nanosecond.
server::Settings live_settings();

class LiveWorld {
 public:
  explicit LiveWorld(const sim::WorldConfig& config, bool recording = true);
  // Sets a callback that runs after each step, before the step's responses are sent.
  void watch_steps(std::function<void(const sim::World&)> watcher) {
    watcher_ = std::move(watcher);
  }

  // Advances simulated time until the members have a leader and have published their client URLs. Errors: Budget.
  Result<void> settle();

  // Reports whether the cluster has settled.
  bool is_settled() const;

  // Advances simulated time to `now`, unless an event is due by then.
  void advance_to(Nanos now);
  // Submits the events that have arrived by `now`.
  void submit(const std::vector<RpcEvent>& events, Nanos now);
  // Runs everything that is due by `now`. Returns false if work remains, because each call is bounded in steps and in
  // responses.
  bool run_until(Nanos now, std::size_t max_responses = std::numeric_limits<std::size_t>::max());
  // Performs an operator's action, such as a crash or a partition. Errors: a usage error.
  Result<void> act(const sim::Action& action);

  // Arms a conditional fault. It is injected in the same step that satisfies the condition, before any response
  // leaves. `callback` receives the outcome.
  void await(script::Condition condition) { conditions_.add(std::move(condition)); }
  void set_fault_callback(std::function<void(const std::string&)> callback) {
    on_fault_ = std::move(callback);
  }

  // The armed faults, for a script that runs ahead on a copy of the world and evaluates them there.
  script::Conditions& conditions() { return conditions_; }
  // Performs an action that such a script has performed on its copy.
  void retrace(const sim::Action& action);

  bool has_responses() const { return !external_responses_.empty(); }
  // Takes the responses for external clients that have accumulated since the last call.
  std::vector<client::ExternalClientResponse> take_responses();
  // The time of the next scheduled event, if there is one.
  std::optional<Nanos> next_due() const { return world_.next_due(); }
  const sim::World& world() const { return world_; }
  std::size_t open_calls() const { return calls_.open(); }

  // Starts writing the run incrementally.
  // requires: nothing has happened yet
  void say_as_it_goes();
  // Returns the part of the recording produced since the last call.
  // requires: say_as_it_goes() was called
  std::string take_recording() { return run_writer_->take(world_); }
  std::string output_tail() const { return run_writer_->end(); }

  // Returns the run so far, replayed to compute its digests. Fails with Expectation if the replay ends in a different
  // world.
  Result<script::SavedRun> saved() const;

 private:
  struct Entry {
    std::uint64_t defaults = 0;  // steps of the default schedule before it
    sim::Action action;
  };

  Result<void> let_in(const sim::Action& action);
  void perform(const sim::Action& action);
  void take_default_step(const sim::Action& next);
  void collect_responses();
  void carry_out_conditions();

  sim::World world_;
  CallTable calls_;
  std::vector<client::ExternalClientResponse> external_responses_;
  std::function<void(const sim::World&)> watcher_;
  script::Conditions conditions_;
  std::function<void(const std::string&)> on_fault_;
  bool recording_;
  std::vector<Entry> entries_;
  std::uint64_t defaults_ = 0;  // steps of the default schedule since the last entry
  std::optional<script::RunWriter> run_writer_;
};

}  // namespace orrery::net
