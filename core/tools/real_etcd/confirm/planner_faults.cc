// Plans crashes and other faults of a member for a real cluster.
#include <algorithm>

#include "real_etcd/confirm/failpoints.h"
#include "real_etcd/confirm/planner.h"
#include "script/language/expression/evaluate.h"
#include "script/requests/member_references.h"
#include "sim/world_lookups.h"

namespace orrery::real_etcd {
namespace {

// Whether the action only decides what happens first, or which single message is lost.
bool is_of_the_schedule(const sim::Action& action) {
  return holds_alternative<sim::Deliver>(action) || holds_alternative<sim::Drop>(action) ||
         holds_alternative<sim::Duplicate>(action) || holds_alternative<sim::Delay>(action) ||
         holds_alternative<sim::ClientTimeout>(action) ||
         holds_alternative<sim::ClientWake>(action) || holds_alternative<sim::Wait>(action) ||
         holds_alternative<sim::SetClock>(action) || holds_alternative<sim::SetSelect>(action) ||
         holds_alternative<sim::RunLane>(action);
}

// Returns 0 if the command's MEMBER names none, in which case playing the command reports the error.
std::uint32_t target_member(const script::Command& command, const sim::World& world) {
  const auto named = script::resolved(get<script::PlainCommand>(command.body), world);
  return named ? script::member_number(world, named->arguments.text("MEMBER")) : 0;
}

constexpr std::string_view kNoTornWrite =
    "a real member is killed by a signal, which tears no write";

}  // namespace

void Planner::require_failpoint(const std::string& name) {
  plan_.failpoints.emplace(name, command_->place.line);
}

std::size_t Planner::arming_position() const {
  std::size_t at = plan_.steps.size();
  for (; at > 0; --at) {
    const auto& before = plan_.steps[at - 1].what;
    const auto* call = get_if<real::SendRequest>(&before);
    const auto* gate = get_if<real::UseGate>(&before);
    if (call != nullptr) return at - 1;
    const bool leads_on = holds_alternative<real::SetLinks>(before) ||
                          holds_alternative<real::Expect>(before) ||
                          (gate != nullptr && gate->action == GateAction::Open);
    if (!leads_on) break;
  }
  return at;
}

bool Planner::has_uncommitted_writes(std::uint32_t no) const {
  const server::Member& member = world().member(no);
  return member.up() && member.running().backend.pending() > 0;
}

Result<void> Planner::stop() {
  emit(real::InjectFault{.member = target_member(*command_, world()),
                         .kind = real::InjectFault::Kind::Stop});
  return play();
}

Result<void> Planner::crash(const script::Arguments& arguments) {
  if (arguments.has("torn")) approximate(kNoTornWrite);
  const std::uint32_t member = target_member(*command_, world());
  const std::string point = arguments.text("POINT");
  const bool loses_writes = member != 0 && has_uncommitted_writes(member) &&
                            !held_.contains({member, server::LaneKind::Commit});
  // A few simulated milliseconds take longer in reality, and the periodic commit would save what the crash loses.
  if (loses_writes) {
    emit(real::UseGate{member, std::string(kCommitGate), GateAction::Close, true});
    move_last_step_to(committed_before_[member]);
  }
  if (!point.empty()) {
    require_failpoint(point);
    const std::size_t at = arming_position();
    emit(real::ArmCrash{member, point});
    move_last_step_to(at);
  }
  emit(real::CrashMember{member, point});
  if (loses_writes) emit(real::UseGate{member, std::string(kCommitGate), GateAction::Open, true});
  return play();
}

void Planner::move_last_step_to(std::size_t at) {
  auto& steps = plan_.steps;
  std::rotate(steps.begin() + static_cast<std::ptrdiff_t>(at), steps.end() - 1, steps.end());
  for (PendingCall& call : pending_) call.step += call.step >= at ? 1 : 0;
  for (auto& [no, step] : committed_before_) step += step > at ? 1 : 0;
}

Result<void> Planner::map_actions() {
  const sim::World before = world();
  const std::size_t first = model_.timeline().position();
  auto done = play();
  // A real step takes about as long as a shorter wait.
  if (world().now() > before.now() + millis(100).value()) emit_wait(before.now());
  for (std::size_t at = first + 1; done && at <= model_.timeline().position(); ++at) {
    done = map_action(model_.timeline().action_before(at), before);
  }
  approximate_one_way_client_cuts();
  return done;
}

Result<void> Planner::map_action(const sim::Action& action, const sim::World& before) {
  if (const auto* cut = get_if<sim::Cut>(&action))
    return set_cut(cut->from, cut->to, cut->is_silent ? ProxyCut::Silent : ProxyCut::Plain);
  if (const auto* heal = get_if<sim::HealLink>(&action)) {
    return set_cut(heal->from, heal->to, ProxyCut::None);
  }
  if (const auto* hold = get_if<sim::Hold>(&action)) return set_hold(hold->what, true);
  if (const auto* end = get_if<sim::ReleaseHold>(&action)) return set_hold(end->what, false);
  const auto* run = get_if<sim::RunLane>(&action);
  if (run != nullptr && is_stepped(*run)) return run_lane(*run, before);
  if (is_of_the_schedule(action)) {
    approximate(kOwnSchedule);
    return {};
  }
  if (const auto* join = get_if<sim::Join>(&action)) {
    auto done = take_start_options(*join);
    return done ? start_member(join->member, true) : done;
  }
  if (const auto* crashed = get_if<sim::Crash>(&action)) {
    if (holds_alternative<disk::KeepTorn>(crashed->survivors.writes)) approximate(kNoTornWrite);
    emit(real::CrashMember{crashed->member});
    return {};
  }
  if (const auto* link = get_if<sim::SetLink>(&action)) return degrade_link(*link);
  if (const auto* fault = get_if<sim::MemberFault>(&action)) return inject(*fault, before);
  const auto* restart = get_if<sim::Restart>(&action);
  if (restart == nullptr) return unmapped("this action works only in the simulator");
  // A member that was added later has --initial-cluster-state=existing, which matters only on an empty disk.
  const server::Member& stopped = before.member(restart->member);
  const bool joins = sim::is_wiped(stopped) && stopped.no() > stopped.plan().initial_members;
  auto done = take_start_options(*restart);
  return done ? start_member(restart->member, joins, restart->force_new_cluster) : done;
}

Result<void> Planner::inject(const sim::MemberFault& fault, const sim::World& before) {
  auto steps = real_faults_of(fault, before.member(fault.member),
                              get<script::PlainCommand>(command_->body).arguments);
  if (!steps) return fail(steps.error());
  const auto* errors = get_if<sim::FailDisk>(&fault.what);
  if (errors != nullptr && errors->area != sim::DiskArea::None &&
      errors->area != sim::DiskArea::All) {
    approximate("the real member's writes fail in all of its files");
  }
  for (real::InjectFault& step : *steps) {
    if (!step.failpoint.empty()) require_failpoint(step.failpoint);
    emit(std::move(step));
  }
  return {};
}

}  // namespace orrery::real_etcd
