// ChangedReplay repeats a run with some steps left out, with a flaw fixed, or with a remedy. Every test of a cause,
// What if? and `without` are such replays.
//
// After the change, message numbers and due times drift, so a recorded action cannot simply be performed again. Running
// the default schedule and injecting the faults by the clock would not do either: a crash between two phases of one
// commit would miss its moment. The replay therefore follows the recorded order. It performs the event of the same
// channel, lane or timer if that is due at about the same time, and skips the step otherwise. Events that the
// recording lacks run when they are due. With another seed, and after a remedy's commands, the recorded order means
// nothing, so the replay does go by the clock.
//   invariant: without a change, the actions are exactly the recorded ones.
#pragma once

#include <compare>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <vector>

#include "explain/remedy_table.h"
#include "explain/replay_source.h"
#include "sim/external_node_interface.h"

namespace orrery::explain {

struct RunChange {
  std::vector<std::size_t> omitted = {};  // steps, ascending
  std::vector<Flaw> fixed = {};
  std::size_t fixed_from = 0;  // the first step that runs with the fix
  RemedyChange remedy = {};
  // The run starts over with this seed, and so with other random timeouts. requires: it began with a new world
  std::optional<std::uint64_t> seed = {};

  // requires: something is changed
  std::size_t first_step() const;

  friend auto operator<=>(const RunChange&, const RunChange&) = default;
};

class ChangedReplay {
 public:
  // Follows the source up to position `end`. The source must be done, and outlive the replay.
  ChangedReplay(const ReplaySource& source, RunChange change, std::size_t end,
                sim::ExternalNodeInterface programs);

  void keep_actions() { keeps_actions_ = true; }
  void forget_results() { state_.forget_results(); }

  // Whether it has followed the recording to its end.
  bool has_caught_up() const;
  // The recorded step that it has yet to follow.
  std::size_t next_step() const { return next_; }
  // Whether a remedy's commands are running, or a retry is due.
  bool has_commands_to_run() const;
  // How much time those commands took. The rest of the recording comes that much later.
  std::int64_t delay() const { return delay_; }
  // The first of them that failed, or null.
  const client::Call* failed_command() const;
  // It cannot go on: a program does not reply, the members never stop sending, or Orrery has a bug.
  const RunChange& change() const { return change_; }
  bool has_failed() const { return has_failed_; }
  // Does a small piece of the work. requires: !has_caught_up() && !has_failed()
  void follow();
  bool follow_action(const sim::Action& action);
  // Afterwards: performs the default schedule's next action. Returns false if none is due by `until`.
  bool run_on(Nanos until);
  bool perform(const sim::Action& action);

  const CheckedWorld& state() const { return state_; }
  const sim::World& world() const { return state_.world(); }
  // With keep_actions(): those from the change's first step on.
  const std::vector<sim::Action>& actions() const { return actions_; }
  // The number that a recorded call or watch has in this replay, or 0 if its command was left out.
  std::uint64_t call_number(std::uint32_t client, std::uint64_t recorded) const;
  std::uint64_t watch_number(std::uint32_t client, std::uint64_t recorded) const;
  // The result that recorded work has in this replay. Nothing if its command was left out. requires: it keeps results
  std::optional<result::ClientResult> result_of(result::StartedWork recorded) const;

 private:
  struct Renumbering {
    std::uint32_t client = 0;
    std::uint64_t recorded = 0;  // the number of its next call
    std::uint64_t replayed = 0;  // 0 if the command was left out
  };

  // The commands of a remedy.
  struct InsertedCalls {
    std::uint32_t client = 0;
    std::vector<client::BeginCall> all = {};
    std::vector<std::uint64_t> sent = {};  // their numbers
    Nanos began = {};
    bool has_ended = false;
  };

  bool lets_program_reply();
  const client::Call* call_to_retry() const;
  void run_commands();
  bool runs_until(Nanos time);
  Nanos time_of(std::size_t step) const { return source_->timing(step).time + delay_; }
  // Each returns false if it has performed another action first, and must be called again.
  bool follow_event(const sim::Action& action, const StepTiming& timing);
  bool follow_intervention(const sim::Action& action);
  bool catches_up(Nanos time);
  void perform_first_event();
  std::optional<sim::Action> counterpart_of(const sim::Action& action) const;
  sim::Action with_recorded_lease(sim::Submit submit) const;

  const ReplaySource* source_;  // not state
  RunChange change_;
  std::size_t end_;
  sim::ExternalNodeInterface programs_;
  CheckedWorld state_;
  std::size_t first_changed_;
  std::size_t next_;  // the recorded step to follow
  std::size_t fixes_done_ = 0;
  bool has_set_flags_ = false;
  std::int64_t drift_ = 0;  // how much later than in the recording the last matched step ran
  bool is_in_step_;         // the last recorded event had a counterpart
  bool goes_by_clock_;
  std::optional<InsertedCalls> inserted_;
  std::int64_t delay_ = 0;
  std::size_t steps_left_;
  bool has_failed_ = false;
  bool keeps_actions_ = false;
  std::vector<sim::Action> actions_;
  std::vector<Renumbering> renumberings_;
};

}  // namespace orrery::explain
