// Planner plays a script's commands in the model. It collects the steps for a real cluster, and what the model's
// clients saw.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "real_etcd/confirm/plan.h"
#include "real_etcd/confirm/readable_terms.h"
#include "script/console/interpreter.h"

namespace orrery::real_etcd {

// The error for a command that real etcd cannot follow.
std::unexpected<Error> unmapped(std::string reason);

class Planner {
 public:
  explicit Planner(int oldest_minor) : oldest_minor_(oldest_minor) {}

  Result<void> add(const script::Command& command);
  // Lets the model settle, as the real cluster will have by the time it is observed.
  ConfirmPlan finish();
  // Whether the checked conditions held at the last `expect`.
  bool evidence_held() const { return evidence_held_; }
  // Of the real members' releases.
  int oldest_minor() const { return oldest_minor_; }
  bool has_bugs() const { return has_bugs_; }
  // Whether the script names a bug with --bug, as opposed to getting it from a preset.
  bool names_bugs() const { return names_bugs_; }

 private:
  using GateAction = real::UseGate::Action;

  static constexpr std::string_view kOwnSchedule =
      "real etcd schedules its own goroutines, timers and messages";

  struct PendingCall {
    std::size_t step = 0;
    std::uint32_t client = 0;
    std::uint64_t number = 0;
  };

  const sim::World& world() const { return model_.world(); }

  template <class What>
  void emit(What what) {
    plan_.steps.push_back(
        {command_->place.line, script::to_text(command_->body), world().now(), std::move(what)});
  }

  Result<void> play();
  std::string at_this_line(std::string_view message) const;
  void approximate(std::string_view reason);
  Result<void> map_command();
  Result<void> expect(const script::Arguments& arguments);
  void add_unmet(const Error& error);
  // The first term in the condition that cannot be evaluated on real etcd.
  std::optional<UnreadableTerm> unobservable_term(const script::Expression& condition) const;
  real::Expect visible_part(const script::Expression& whole);
  bool is_output_of_last_request(const script::Arguments& arguments) const;
  real::Expect expected_output(const script::Arguments& arguments);

  // -- requests, watches and locks (planner_clients.cc)
  Result<void> submit(const script::Arguments& arguments);
  Result<void> start_session(const client::BeginProgram& program, std::uint32_t client_id,
                             bool is_background);
  // `Begin` is the command that starts a call, a watch or a program.
  template <class Begin>
  real::ClientRoute route_of(const Begin& begin, std::uint32_t client_id) const;
  const client::LockHold* lock_named(const std::string& name) const;
  static std::string watch_name_in(const client::ClientCommand& command);
  Result<void> call(const client::BeginCall& begin, std::uint32_t client_id, bool is_background);
  net::Lines lines_of(const client::Call& done) const;
  void collect_answers();

  // -- waits (planner_time.cc)
  bool is_stalled(std::uint32_t no) const;
  bool are_connected(std::uint32_t a, std::uint32_t b) const;
  Result<void> wait(std::string_view name, const script::Arguments& arguments);
  // Lets the real cluster come as far as the model has since the time `before`.
  void emit_wait(Nanos before, const script::Expression& until = {});

  // -- crashes and other faults of a member (planner_faults.cc)
  void require_failpoint(const std::string& name);
  // The model stands still between two lines, but a real member does not. So the failpoint is set before the commands
  // that lead to it: those since the last wait, back to the last request that the script waited for.
  std::size_t arming_position() const;
  bool has_uncommitted_writes(std::uint32_t no) const;
  Result<void> stop();
  Result<void> crash(const script::Arguments& arguments);
  void move_last_step_to(std::size_t at);
  // Maps the actions that the command performs in the model.
  Result<void> map_actions();
  Result<void> map_action(const sim::Action& action, const sim::World& before);
  Result<void> inject(const sim::MemberFault& fault, const sim::World& before);

  // -- starts, restarts and restores (planner_starts.cc)
  Result<void> start(const script::Cluster& cluster);
  void mix_releases();
  // The release and flags with which the member last started.
  MemberStart& start_of(std::uint32_t member);
  std::size_t index_of(const MemberStart& start);
  // `Start` is sim::Restart or sim::Join.
  template <class Start>
  Result<void> take_start_options(const Start& start);
  Result<void> save_snapshot(const script::Arguments& arguments);
  Result<void> restore_snapshot();
  // Removed members do not count, so the voters are those of the running member that has applied most.
  bool reaches_quorum(std::uint32_t member) const;
  Result<void> start_member(std::uint32_t member, bool joins, bool is_forced = false);

  // -- network faults and holds (planner_links.cc)
  Result<void> degrade_link(const sim::SetLink& link);
  Result<void> set_cut(const server::Address& from, const server::Address& to, ProxyCut kind);
  void approximate_one_way_client_cuts();
  Result<void> set_hold(const OneOf<sim::ChannelId, sim::RunLane>& what, bool is_on);
  // Whether a real goroutine can follow this step, because it waits at a gate.
  bool is_stepped(const sim::RunLane& run) const;
  // A real goroutine runs from gate to gate, so it has already done the phases that lie between them.
  Result<void> run_lane(const sim::RunLane& run, const sim::World& before);

  int oldest_minor_;
  script::Interpreter model_;
  const script::Command* command_ = nullptr;
  ConfirmPlan plan_;
  bool has_cluster_ = false;
  bool has_bugs_ = false;
  bool names_bugs_ = false;
  bool evidence_held_ = true;
  LinkFaults links_;
  std::set<std::pair<std::uint32_t, server::LaneKind>> held_;
  std::set<std::string> watches_;
  std::set<std::string> sessions_;
  std::string last_label_;  // of a request
  std::map<std::uint32_t, MemberStart> starts_;
  std::map<std::string, std::pair<std::size_t, Blob>> snapshots_;  // by file name: line and content
  std::map<std::string, std::size_t> labels_;                      // how often each was used
  std::vector<PendingCall> pending_;
  // By member: the last step before which its backend had no uncommitted writes.
  std::map<std::uint32_t, std::size_t> committed_before_;
};

}  // namespace orrery::real_etcd
