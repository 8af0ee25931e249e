// Follows the operands of a member's check back to the command, timer or setting that made them.
// trace/check_facts.h has the check itself.
#include <algorithm>

#include "base/strings/plural.h"
#include "base/text.h"
#include "base/uncoded_errors.h"
#include "narration/key_and_entry_format.h"
#include "narration/list_format.h"
#include "trace/check_facts.h"
#include "trace/decision.h"
#include "trace/request_text.h"
#include "why/question/follow.h"

namespace orrery::explain {
namespace {

using trace::Decision;

// Adds the last request of this type that succeeded before the check and matches.
template <class Message, class Group, class Predicate>
void add_last_granted(Slice& slice, const Decision& d, LinkRole role, const Predicate& matches) {
  const FoundCall call = last_success(d.world, [&](const rpc::Request& request) {
    const auto* message = trace::message_in<Message, Group>(request);
    return message != nullptr && matches(*message);
  });
  if (call) add_sending(slice, call, role);
}

// -- users and roles

void follow_auth_lag(Slice& slice, std::uint32_t member, std::size_t position) {
  const sim::World& world = slice.world_at(position);
  const std::uint64_t own = world.member(member).running().auth.revision();
  const std::uint64_t newer = sim::find_furthest(world)->auth.revision();
  if (own >= newer) return;
  slice.add_state("auth-behind", position, {member}, {{"revision", own}, {"newer", newer}})
      .decides();
  follow_lag(slice, member, position);
}

void follow_auth_revision(Slice& slice, const Decision& d) {
  if (d.user.revision > d.run().auth.revision())
    return follow_auth_lag(slice, d.member, d.step - 1);
  const LoggedWrite write =
      write_of_state(slice, d.step - 1, [&](const server::VolatileState& memory) {
        return memory.auth.revision() > d.user.revision;
      });
  if (!write.request) return;
  const std::uint64_t raised =
      slice.world_at(write.step).member(write.member).running().auth.revision();
  slice
      .add("auth-raised", write.step, {write.member},
           {add_sending(slice, write, LinkRole::Trigger), {"revision", raised}})
      .decides();
}

void follow_token(Slice& slice, const Decision& d, bool is_watch) {
  using Kind = trace::TokenLoss::Kind;
  const auto [kind, step] = d.token_loss;
  if (kind != Kind::Expired) slice.note_cause(FoundCause::TokenNotIdle);
  if (kind == Kind::Revoked)
    follow_write(slice, write_of_step(slice, step), LinkRole::Trigger).decides();
  if (kind == Kind::Expired)
    slice.add("token-idle", step, {d.member}, {{"ttl", d.run().auth.rules().token_ttl}});
  if (kind == Kind::Restarted && step != 0)
    slice.suspect(trace::process_obstacle(slice.world_at(step), d.member).blockers, step);
  if (is_watch) {
    slice.add_state("token-of-stream", 0, {}).remarks();
  } else if (d.run().auth.enabled() && d.run().auth.rules().jwt) {
    slice.add_state("token-jwt", 0, {}).remarks();
  }
}

// The last command that took the access away, or nothing.
FoundCall revocation_of(Slice& slice, const Decision& d, const trace::Access& access) {
  const FoundCall call = last_success(d.world, [](const rpc::Request& request) {
    using rpc::AuthRequest;
    return trace::message_in<rpc::AuthRoleRevokePermissionRequest, AuthRequest>(request) ||
           trace::message_in<rpc::AuthUserRevokeRoleRequest, AuthRequest>(request) ||
           trace::message_in<rpc::AuthRoleDeleteRequest, AuthRequest>(request);
  });
  if (!call) return {};
  const auto is_allowed_at = [&](std::size_t position) {
    const auto check =
        trace::try_access(slice.world_at(position), 0, d.user.username, access.type, access.keys);
    return check && !check->refusal;
  };
  const bool took_it =
      is_allowed_at(slice.step_of_call(call.client, call.number, d.step)) &&
      !is_allowed_at(std::min(d.step - 1, slice.position_at(*call.call->returned)));
  return took_it ? call : FoundCall();
}

// "read on /a/* and write on the single key /b", beginning with the grant that is most like the wanted key.
std::string grants_of(const trace::UserPermissions& user, const Blob& wanted) {
  constexpr std::size_t kMaxNamed = 4;
  std::vector<rpc::Permission> grants;
  for (const trace::RoleGrants& role : user.roles)
    grants.insert(grants.end(), role.permissions.begin(), role.permissions.end());
  std::ranges::stable_sort(grants, std::ranges::greater(), [&](const rpc::Permission& one) {
    const std::string_view key = one.key.view();
    return std::ranges::mismatch(key, wanted.view()).in1 - key.begin();
  });
  std::vector<std::string> all;
  for (const rpc::Permission& one : grants | std::views::take(kMaxNamed)) {
    const bool is_single = one.range_end.empty();
    std::string_view remark;
    if (is_single && wanted != one.key && wanted.view().starts_with(one.key.view()))
      remark = " (without --prefix)";
    if (is_single && one.key.view().ends_with('*')) remark = " (* is no wildcard)";
    if (!is_single && wanted == one.range_end &&
        one.range_end.view() != rpc::prefix_end(one.key.view()))
      remark = " (end excluded)";
    all.push_back(text("{} on {}{}{}", trace::permission_text(one.type),
                       is_single ? "the single key " : "",
                       narration::describe_range(one.key, one.range_end), remark));
  }
  if (grants.size() > kMaxNamed)
    all.push_back(count_text(grants.size() - kMaxNamed, "other permission"));
  return narration::format_list(all);
}

void follow_denial(Slice& slice, const Decision& d) {
  const trace::PermissionCheck check = trace::explain_permissions(d);
  const trace::Access* access = check.deciding();
  if (access == nullptr || !access->refusal || !check.user.exists) return;
  if (const FoundCall revoked = revocation_of(slice, d, *access)) {
    slice.add_state("auth-revoked", 0, {}, {add_sending(slice, revoked, LinkRole::Trigger)})
        .decides();
    return;
  }
  // With a bug or a student's function, the roles may well permit it.
  if (d.world.config().function || !d.run().auth.cache().contains(check.user.user)) return;
  using Grant = rpc::AuthRoleGrantPermissionRequest;
  add_last_granted<Grant, rpc::AuthRequest>(slice, d, LinkRole::Setup, [&](const Grant& grant) {
    return std::ranges::contains(check.user.roles, grant.name, &trace::RoleGrants::role);
  });
  if (std::string grants = grants_of(check.user, access->keys.key); !grants.empty())
    slice.add_state("auth-grants", 0, {}, {{"grants", std::move(grants)}}).decides();
}

void follow_changed_user(Slice& slice, const Decision& d, const std::string& user) {
  const bool exists = d.run().auth.users().contains(user);
  const FoundCall call = last_success(d.world, [&](const rpc::Request& request) {
    const auto* change =
        trace::message_in<rpc::AuthUserChangePasswordRequest, rpc::AuthRequest>(request);
    const auto* erase = trace::message_in<rpc::AuthUserDeleteRequest, rpc::AuthRequest>(request);
    return exists ? change != nullptr && change->name == user
                  : erase != nullptr && erase->name == user;
  });
  if (call)
    slice.add_state("auth-changed", 0, {}, {add_sending(slice, call, LinkRole::Trigger)}).decides();
}

// -- members

// The member that the request names, or 0.
std::uint32_t named_member(const Decision& d) {
  NodeId id;
  const auto read = [&](const auto& message) {
    if constexpr (requires { message.id; }) id = message.id;
  };
  if (const auto* request = get_if<rpc::ClusterRequest>(&d.request)) visit(read, *request);
  if (const auto* move =
          trace::message_in<rpc::MoveLeaderRequest, rpc::MaintenanceRequest>(d.request))
    id = move->target_id;
  return id == NodeId(0) ? 0 : narration::number_of(d.world, id);
}

std::vector<trace::Blocker> absent_voters(const sim::World& world, std::uint32_t member) {
  std::vector<trace::Blocker> out;
  for (const auto& [id, one] : world.member(member).running().membership.members()) {
    if (one.is_learner) continue;
    std::ranges::remove_copy_if(trace::member_obstacle(world, member, id).blockers,
                                std::back_inserter(out), only_delays);
  }
  return out;
}

void add_member_addition(Slice& slice, const Decision& d, std::uint32_t no) {
  const trace::Blocker added{.kind = trace::Blocker::Kind::NotStarted,
                             .at = server::member_address(no)};
  for (const std::size_t step : slice.steps_behind({added}, d.step - 1)) {
    const sim::Action action = slice.run().action_before(step);
    if (const auto* call = sim::submitted<client::BeginCall>(action)) {
      add_request(slice, step, {server::client_address(get<sim::Submit>(action).client)},
                  call->request)
          .as(LinkRole::Trigger);
    }
  }
}

// The learner of a promotion, or the target of a transfer.
void follow_lagging_target(Slice& slice, const Decision& d) {
  const std::uint32_t no = named_member(d);
  if (no == 0) return;
  if (no > d.world.member_count()) {
    return slice.suspect(
        {{.kind = trace::Blocker::Kind::NotStarted, .at = server::member_address(no)}}, d.step - 1);
  }
  slice.suspect(trace::peer_obstacle(d.world, d.member, no).blockers, d.step - 1);
  if (d.world.member(no).up()) follow_lag(slice, no, d.step - 1);
  if (d.error->code == Errc::LearnerNotReady) add_member_addition(slice, d, no);
}

void follow_learner(Slice& slice, const Decision& d) {
  const std::uint32_t named = d.error->code == Errc::NotForLearner ? d.member : named_member(d);
  if (named != 0) return add_member_addition(slice, d, named);
  for (const auto& [id, member] : d.run().membership.members()) {
    if (member.is_learner) add_member_addition(slice, d, narration::number_of(d.world, id));
  }
}

void follow_member_change(Slice& slice, const Decision& d) {
  if (const auto* add = trace::message_in<rpc::MemberAddRequest, rpc::ClusterRequest>(d.request)) {
    return add_last_granted<rpc::MemberAddRequest, rpc::ClusterRequest>(
        slice, d, LinkRole::Trigger,
        [&](const auto& one) { return one.peer_urls == add->peer_urls; });
  }
  add_last_granted<rpc::MemberRemoveRequest, rpc::ClusterRequest>(
      slice, d, LinkRole::Trigger, [&](const auto& one) {
        return named_member(d) != 0 && narration::number_of(d.world, one.id) == named_member(d);
      });
}

void follow_dropped_proposal(Slice& slice, const Decision& d) {
  if (d.failed_guard("transferee") == nullptr) return;
  const FoundCall move = last_call(d.world, [](const client::Call& call) {
    return trace::message_in<rpc::MoveLeaderRequest, rpc::MaintenanceRequest>(call.request) !=
           nullptr;
  });
  if (move) add_sending(slice, move, LinkRole::Trigger);
}

void add_quorum_after_removal(Slice& slice, const Decision& d) {
  if (d.failed_guard("needed + 1") == nullptr) return;
  const std::size_t voters = d.run().membership.voters() - 1;
  slice
      .add_state("removal-loses-quorum", 0, {d.member},
                 {{"left", d.failed_fact("connected") - 1},
                  {"voters", voters},
                  {"needed", raft::majority_of(voters)}})
      .decides();
}

// A client can raise the alarm too.
void follow_corrupt_alarm(Slice& slice, std::size_t position) {
  const LoggedWrite raised =
      write_of_state(slice, position, [](const server::VolatileState& memory) {
        return memory.alarms.any(rpc::AlarmType::Corrupt);
      });
  if (raised.is_internal) {
    slice.add("hashes-differ", raised.step, {raised.member}).decides();
  } else if (raised.client != 0) {
    follow_write(slice, raised, LinkRole::Trigger).decides();
  }
}

void follow_missing_lease(Slice& slice, LeaseId id) {
  if (id != LeaseId(0) && !has_lease(slice.world(), id) && !follow_lease(slice, id))
    slice.add_state("lease-unknown", 0, {}).decides();
}

void add_auth_enabling(Slice& slice, const Decision& d) {
  add_last_granted<rpc::AuthEnableRequest, rpc::AuthRequest>(
      slice, d, LinkRole::Trigger, [&](const auto&) { return d.user.username.empty(); });
}

// The errors that are about the members and their leader.
void follow_refusal_by_cluster(Slice& slice, const Decision& d) {
  const std::size_t before = d.step - 1;
  const auto is = [&](auto... codes) { return ((d.error->code == codes) || ...); };
  if (is(Errc::UnhealthyCluster, Errc::NotEnoughStarted))
    slice.suspect(absent_voters(d.world, d.member), before);
  if (is(Errc::UnhealthyCluster) && d.world.now() < seconds(5))
    slice.add_state("cluster-young", 0, {}, {{"time", d.world.now()}}).remarks();
  if (is(Errc::LearnerNotReady, Errc::LeaderTransferTimeout)) follow_lagging_target(slice, d);
  if (is(Errc::NotForLearner, Errc::TooManyLearners, Errc::BadLeaderTransferee))
    follow_learner(slice, d);
  if (is(Errc::MemberExists, Errc::PeerUrlExists, Errc::MemberNotFound))
    follow_member_change(slice, d);
  if (is(Errc::ProposalDropped)) follow_dropped_proposal(slice, d);
  if (is(Errc::NoLeader)) slice.suspect(trace::leader_obstacle(d.world, d.member).blockers, before);
}

// The other errors follow from the request alone, or from a fault that the replays find.
void follow_operands(Slice& slice, const Decision& d, const trace::TracedRequest* request) {
  const std::size_t before = d.step - 1;
  const auto is = [&](auto... codes) { return ((d.error->code == codes) || ...); };
  if (is(Errc::Compacted)) follow_compaction(slice, d.member, before);
  // An entry is checked in log order, so it does not matter that other members are ahead.
  if (is(Errc::FutureRev) && write_of_step(slice, d.step).entry == Index(0))
    follow_lag(slice, d.member, before);
  if (is(Errc::FutureRev)) add_recovery(slice);
  if (is(Errc::CorruptCluster)) follow_corrupt_alarm(slice, before);
  if (is(Errc::UnhealthyCluster)) add_quorum_after_removal(slice, d);
  if (is(Errc::NoSpace)) follow_no_space(slice, d.member, before);
  if (is(Errc::LeaseNotFound)) follow_missing_lease(slice, d.failed_lease());
  if (is(Errc::AuthOldRevision)) follow_auth_revision(slice, d);
  if (is(Errc::InvalidAuthToken)) follow_token(slice, d, request != nullptr && request->is_watch);
  if (is(Errc::PermissionDenied)) follow_denial(slice, d);
  if (is(Errc::UserEmpty)) add_auth_enabling(slice, d);
  if (is(Errc::AuthFailed) && request != nullptr) follow_changed_user(slice, d, request->user);
  follow_refusal_by_cluster(slice, d);
}

// The errors that no check of a member's code has a record of.
SlicedFact& add_unchecked_refusal(Slice& slice, const trace::TracedRequest& request,
                                  std::size_t step) {
  const std::size_t until = step != 0 ? step : std::min(request.last_step, slice.position());
  const trace::RpcAttempt* attempt = request.attempt_at(until);
  const server::Address member = server::member_address(attempt == nullptr ? 0 : attempt->member);
  const Errc code = request.error ? request.error->code : Errc::Unmapped;
  if (!request.is_watch) {
    if (step != 0) return slice.add("select-took-timeout", step, {member});
    const trace::Milestone* delivered =
        attempt == nullptr ? nullptr : attempt->find(trace::TraceStage::Delivered, until);
    if (delivered != nullptr && delivered->number < 0) {
      return slice.add(code == Errc::NotLeader ? KindName("etcdctl-found-no-leader")
                                               : KindName("refused-by-etcdctl"),
                       until, {server::client_address(request.client), member});
    }
  } else if (code == Errc::Compacted) {
    return slice.add_state("watch-start-negative", 0, {},
                           {{"asked", get<rpc::RangeRequest>(request.request).revision}});
  } else if (code == Errc::Stopped) {
    return slice.add_state("watch-stream-ended", until, {member});
  } else if (request.error && uncoded_kind(*request.error) == UncodedError::EmptyWatchRange) {
    const trace::KeyRange& keys = request.keys.front();
    return slice.add_state(
        "watch-range-empty", 0, {},
        {{"end", narration::shown_key(keys.range_end)}, {"key", narration::shown_key(keys.key)}});
  }
  return slice.add_state("refused-itself", until, {member});
}

// -- requests that were allowed

// A grant of the very key is no surprise.
void add_wider_grant(Slice& slice, const trace::PermissionCheck& check) {
  const trace::Access* access = check.deciding();
  if (access == nullptr || check.user.is_root) return;
  for (const trace::RoleGrants& role : check.user.roles) {
    for (const rpc::Permission& one : role.permissions) {
      const bool has_type = one.type == access->type || one.type == rpc::PermissionType::ReadWrite;
      if (!has_type || one.range_end.empty() ||
          !range_covers(one.key, one.range_end, access->keys.key))
        continue;
      const std::string grant = text("{} on {}", trace::permission_text(one.type),
                                     narration::describe_range(one.key, one.range_end));
      slice.add_state("auth-granted", 0, {}, {{"role", role.role}, {"grants", grant}}).decides();
      return;
    }
  }
}

void add_allowing_auth(Slice& slice, const FollowedRequest& followed,
                       const trace::Milestone& checked) {
  const std::uint32_t no = checked.member;
  const auth::AuthStore& auth = slice.world_at(checked.step - 1).member(no).running().auth;
  const auto& permissions = followed.trace.permissions;
  if (!auth.enabled()) {
    if (!auth.users().empty() || !followed.request.user.empty())
      slice.add("auth-off", checked.step, {no}).decides();
  } else if (permissions) {
    if (SlicedFact* fact = add_permission_check(slice, permissions->step)) fact->decides();
    add_wider_grant(slice, *permissions);
    if (permissions->user.is_root) slice.add_state("auth-root", 0, {}).remarks();
  } else if (followed.request.user.empty()) {
    slice.add("auth-no-user", checked.step, {no}).decides();
  }
  // An entry is checked in log order, so the changes that other members are ahead by do not count for it.
  if (followed.trace.entry == Index(0)) follow_auth_lag(slice, no, checked.step - 1);
  const client::Call* call =
      find_call(slice.world(), followed.request.client, followed.request.call);
  if (call == nullptr || !call->login.keeps_token || !auth.enabled()) return;
  if (!call->auth.rejections.empty()) {
    slice
        .add_state("call-repeated", 0, {},
                   {call_operand(slice, followed.request),
                    {"error", narration::describe_error(call->auth.rejections.front())}})
        .remarks();
  } else {
    slice.add_state(auth.rules().jwt ? KindName("token-jwt") : KindName("token-simple"), 0, {})
        .remarks();
  }
}

void add_allowing_quorum(Slice& slice, const FollowedRequest& followed,
                         const trace::Milestone& checked) {
  const sim::World& world = slice.world_at(checked.step - 1);
  const auto* read = get_if<rpc::RangeRequest>(&followed.request.request);
  if (read != nullptr && read->serializable) {
    slice.add("needs-no-quorum", checked.step, {checked.member}).decides();
    return;
  }
  const std::size_t voters =
      world.member(checked.member).running().raft.cluster().voters.ids().size();
  if ((read == nullptr && followed.trace.entry == Index(0)) ||
      absent_voters(world, checked.member).empty() ||
      !trace::quorum_obstacle(world, checked.member).empty())
    return;
  slice
      .add("quorum-enough", checked.step, {checked.member},
           {{"needed", raft::majority_of(voters)}, {"voters", voters}})
      .decides();
}

// The view that draws what the check has compared.
std::string_view view_of_refusal(const narration::WordedFact& refusal) {
  const auto has = [&](std::string_view name) {
    return std::ranges::contains(refusal.operands, name, &narration::Operand::name);
  };
  if (has("auth-revision")) return "auth";
  return has("revision") ? "revisions" : fact_kinds::kTrace;
}

}  // namespace

void follow_check(Slice& slice, const Decision& decision, const trace::TracedRequest* request) {
  narration::WordedFact refusal = trace::refusal_fact(decision);
  const std::string_view view = view_of_refusal(refusal);
  SlicedFact& fact =
      slice.add_check(std::move(refusal), decision.step, decision.member, view).decides();
  if (request != nullptr && request->is_watch) {
    fact.in_view("watchers");
  } else if (const GuardRecord* guard = decision.failed_guard()) {
    fact.cites(*guard);
  }
  if (trace::is_denial(decision.error->code)) fact.in_view("auth");
  follow_operands(slice, decision, request);
}

void follow_refusal(Slice& slice, const trace::TracedRequest& request, std::size_t step) {
  auto decision = step == 0 ? std::nullopt : trace::decision_at(slice.run(), step);
  // The error of a watch is known only from its response.
  if (decision && request.is_watch) decision->error = request.error;
  // Where a timeout refused, the waits explain it. This one came together with the result.
  const bool is_late = decision && decision->error &&
                       decision->error->code != Errc::LeaderTransferTimeout &&
                       is_timeout_error(decision->error->code);
  if (decision && decision->error && !is_late) return follow_check(slice, *decision, &request);
  add_unchecked_refusal(slice, request, step).decides();
}

SlicedFact* add_permission_check(Slice& slice, std::size_t step) {
  const auto decision = step == 0 ? std::nullopt : trace::decision_at(slice.run(), step);
  if (!decision) return nullptr;
  return &slice.add_check(trace::permission_fact(*decision), step, decision->member, "auth");
}

SlicedFact* add_compare(Slice& slice, std::size_t step) {
  const auto decision = step == 0 ? std::nullopt : trace::decision_at(slice.run(), step);
  if (!decision || !holds_alternative<rpc::TxnRequest>(decision->request)) return nullptr;
  auto fact = trace::compare_fact(*decision);
  return fact ? &slice.add_check(*std::move(fact), step, decision->member, "transaction") : nullptr;
}

void follow_allowance(Slice& slice, const FollowedRequest& followed) {
  const trace::TracedRequest& request = followed.request;
  const trace::RpcAttempt& attempt = *request.attempt_at(request.last_step);
  const trace::Milestone* checked =
      attempt.find(trace::TraceStage::Checked, request.last_step, attempt.member);
  if (checked == nullptr)
    checked = attempt.find(trace::TraceStage::Responded, request.last_step, attempt.member);
  if (checked == nullptr || slice.flow() == nullptr) return;
  const server::VolatileState& memory =
      slice.world_at(checked->step - 1).member(checked->member).running();
  const std::int64_t revision = memory.store.current_revision();
  add_allowing_auth(slice, followed, *checked);
  if (const auto* txn = get_if<rpc::TxnRequest>(&request.request);
      txn != nullptr && !txn->compare.empty()) {
    slice.add("compares-held", checked->step, {checked->member}, {{"revision", revision}})
        .decides();
    const auto absent = std::ranges::find_if(txn->compare, [&](const rpc::Compare& one) {
      return one.range_end.empty() && !key_on(memory, one.key, revision);
    });
    if (absent != txn->compare.end()) {
      slice.add_state("compared-absent", 0, {}, {{"key", narration::shown_key(absent->key)}})
          .decides();
    }
  }
  if (memory.alarms.any(rpc::AlarmType::NoSpace))
    slice.add("alarm-allows", checked->step, {checked->member}).decides();
  add_allowing_quorum(slice, followed, *checked);
}

}  // namespace orrery::explain
