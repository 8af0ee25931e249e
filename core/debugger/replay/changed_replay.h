// ChangedReplay is the experiment behind every answer: the run with some faults or commands left out, with a flaw
// fixed, or with a remedy. Why?, What if?, `without` and the remedies all read the other run from here.
//
// If the change is an edit of the scenario (scenario_edit.h), the replay is the run of the edited lines. A lab and a
// student's program have no such lines, and their replay follows the recorded steps instead.
//
// After the change, message numbers and due times drift, so a recorded action cannot simply be performed again. Running
// the default schedule and injecting the faults by the clock would not do either: a crash between two phases of one
// commit would miss its moment. So the replay performs the event of the same channel, lane or timer if that is due at
// about the same time, and skips the step otherwise. Events that the recording lacks run when they are due. After a
// remedy's commands, the recorded order means nothing, so the replay does go by the clock.
//   invariant: without a change, the actions are exactly the recorded ones.
//   in: changed_replay.cc, changed_replay_lines.cc
#pragma once

#include <compare>
#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <vector>

#include "replay/remedy_table.h"
#include "replay/replay_source.h"
#include "replay/scenario_replays.h"
#include "sim/external_node_interface.h"

namespace orrery::explain {

struct RunChange {
  std::vector<std::size_t> omitted = {};     // steps, ascending
  std::vector<std::size_t> idle_lines = {};  // faults that took no step, and are left out too
  std::vector<Flaw> fixed = {};
  std::size_t fixed_from = 0;  // the first step that runs with the fix
  RemedyChange remedy = {};
  // Faults with another amount, which take their lines' places even if they are omitted. Without lines, the replay
  // fails. With a seed, it also fails if another member leads when the first of these, or an earlier fault, begins.
  ScenarioEdit rewritten = {};
  // The lines are played with this seed, and so with other random timeouts. Without lines, the replay fails.
  std::optional<std::uint64_t> seed = {};

  std::size_t first_step() const;
  bool needs_lines() const { return seed || !rewritten.empty(); }

  friend auto operator<=>(const RunChange&, const RunChange&) = default;
};

// A replay as a branch of the recorded run.
struct BranchOfRun {
  std::size_t fork = 0;  // the last position that both share
  std::vector<sim::Action> actions = {};
};

class ChangedReplay {
 public:
  // Follows the source up to position `end`, or to the end of the line that has it. The source must be done, and
  // outlive the replay.
  ChangedReplay(const ReplaySource& source, RunChange change, std::size_t end,
                sim::ExternalNodeInterface programs);

  void keep_actions() { keeps_actions_ = true; }
  // Lets it take whole lines at once up to this position, if nothing looks at the steps. It then checks no invariant.
  void skip_until(std::size_t position) { skipped_until_ = position; }
  void forget_results() { state_.forget_results(); }

  // Whether it has followed the recording to its end.
  bool has_caught_up() const;
  // The recorded step that it has yet to follow.
  std::size_t next_step() const { return next_; }
  // Whether a remedy's commands are running, or a retry is due.
  bool has_commands_to_run() const;
  // How much later the rest of the recording comes, because those commands or the edited lines took their time.
  std::int64_t delay() const { return delay_; }
  // The first of them that failed, or null.
  const client::Call* failed_command() const;
  const RunChange& change() const { return change_; }
  bool plays_lines() const { return lines_ != nullptr; }
  // Whether the last step that it has followed ends a line. requires: plays_lines()
  bool is_at_end_of_line() const;
  // It cannot go on: a program does not reply, the members never stop sending, or Orrery has a bug.
  bool has_failed() const { return has_failed_; }
  // Does a small piece of the work. requires: !has_caught_up() && !has_failed()
  void follow();
  // Afterwards: performs the default schedule's next action. Returns false if none is due by `until`.
  bool run_on(Nanos until);
  bool perform(const sim::Action& action);

  const CheckedWorld& state() const { return state_; }
  const sim::World& world() const { return state_.world(); }
  // requires: it keeps actions
  BranchOfRun branch() const;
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

  // -- changed_replay_lines.cc
  std::size_t position() const;
  // Plays the control first. Returns false once there is nothing left to prepare.
  bool prepares_lines();
  // Null if the line is left out.
  const LineSteps* own_steps(std::size_t line) const;
  bool has_reached(std::size_t line) const;
  void take_played_step();
  void pass_line(std::size_t line);
  bool has_other_leader_at_fault() const;
  void follow_lines();
  BranchOfRun branch_of_lines() const;
  // What the lines that a remedy has added have started.
  std::vector<result::StartedWork> added_work() const;
  // Nothing if its line is left out. It has no client if its line could not run.
  std::optional<result::StartedWork> counterpart_of(const result::StartedWork& recorded) const;
  std::uint64_t call_number_in_lines(std::uint32_t client, std::uint64_t recorded) const;

  // -- changed_replay.cc
  void begin_before(std::size_t step);
  bool follow_action(const sim::Action& action);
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
  std::optional<ScenarioEdit> edit_;
  std::shared_ptr<EditedRun>
      lines_;  // never compared; it only grows, so copies of the replay share it
  CheckedWorld state_;
  std::size_t first_changed_ = 0;
  std::size_t next_ = 0;  // the recorded step to follow
  std::size_t skipped_until_ = 0;
  int acts_ahead_ =
      0;  // how many more faults and commands of this line it has taken than the run had
  std::size_t fixes_done_ = 0;
  bool has_set_flags_ = false;
  std::int64_t drift_ = 0;  // how much later than in the recording the last matched step ran
  bool is_in_step_ = true;  // the last recorded event had a counterpart
  bool goes_by_clock_ = false;
  std::optional<InsertedCalls> inserted_;
  std::int64_t delay_ = 0;
  std::size_t steps_left_;
  bool has_failed_ = false;
  bool keeps_actions_ = false;
  std::vector<sim::Action> actions_;  // from the first changed step on, or after the last line
  std::vector<Renumbering> renumberings_;
};

}  // namespace orrery::explain
