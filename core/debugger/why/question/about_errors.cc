// Follows the values in the check that refused a request to the command, timer or setting that produced them.
// trace/error_causes.cc words the check itself.
#include <algorithm>
#include <array>
#include <utility>

#include "base/strings/plural.h"
#include "base/text.h"
#include "narration/key_and_entry_format.h"
#include "narration/list_format.h"
#include "trace/decision.h"
#include "trace/request_text.h"
#include "why/question/topics.h"
#include "why/question/write_origin.h"

namespace orrery::explain {
namespace {

struct Refusal {
  const trace::Decision& decision;      // not state
  const trace::TracedRequest& request;  // not state
  const std::string& cause;             // not state

  // The short answer: the check, and then its origin if that is known.
  std::string with(const std::string& origin) const {
    return origin.empty() ? cause : cause + " " + as_sentence(origin);
  }
  std::size_t before() const { return decision.step - 1; }
};

template <class Message, class Group, class Predicate>
FoundCall last_granted(const Refusal& refusal, const Predicate& matches) {
  return last_success(refusal.decision.world, [&](const rpc::Request& request) {
    const auto* message = trace::message_in<Message, Group>(request);
    return message != nullptr && matches(*message);
  });
}

// -- the store

// Whether it is certain that no watched key changed from this revision up to the compacted one. It reads the store
// just before each compaction.
bool was_idle_since(Inquiry& inquiry, const Refusal& refusal, const client::Watch& watch,
                    std::int64_t from) {
  constexpr int kMaxCompactions = 32;
  const std::uint32_t no = refusal.decision.member;
  const std::int64_t end = refusal.decision.run().store.compact_revision();
  for (int i = 0; i < kMaxCompactions && from < end; ++i) {
    const std::size_t step =
        inquiry.since_on(no, refusal.before(), [&](const server::VolatileState& memory) {
          return memory.store.compact_revision() >= from;
        });
    const auto* memory = step == 0 ? nullptr : sim::find_running(inquiry.world_at(step - 1), no);
    if (memory == nullptr) return false;
    const std::int64_t until = std::min(end, memory->store.current_revision() + 1);
    const auto events = memory->store.events_in(memory->backend, from, until);
    if (until <= from || !events || std::ranges::any_of(*events, [&](const mvccpb::Event& one) {
          return range_covers(watch.request.key, watch.request.range_end, one.kv.key);
        }))
      return false;
    from = until;
  }
  return from >= end;
}

// A sentence after a space, if the revisions that a watch lost had nothing for it.
std::string explain_idle_watch(Inquiry& inquiry, const Refusal& refusal) {
  const trace::TracedRequest& request = refusal.request;
  const client::Watch* watch =
      request.is_watch ? find_watch(refusal.decision.world, request.client, request.call) : nullptr;
  if (watch == nullptr) return {};
  std::int64_t from = first_wanted_revision(*watch);
  for (const rpc::WatchResponse& response : watch->responses) {
    if (!response.events.empty()) from = response.events.back().kv.mod_revision + 1;
  }
  if (from <= 0 || from >= refusal.decision.run().store.compact_revision() ||
      !was_idle_since(inquiry, refusal, *watch, from))
    return {};
  return " The lost revisions changed only other keys, but all keys share one revision counter.";
}

std::string origin_of_compacted(Inquiry& inquiry, const Refusal& refusal) {
  if (refusal.decision.run().store.compact_revision() <= 0) return refusal.cause;
  return refusal.with(explain_compaction(inquiry, refusal.decision.member, refusal.before()) +
                      explain_idle_watch(inquiry, refusal));
}

std::string origin_of_future_revision(Inquiry& inquiry, const Refusal& refusal) {
  const trace::Decision& d = refusal.decision;
  if (sim::find_furthest(d.world)->store.current_revision() <= d.run().store.current_revision())
    return refusal.cause;
  const std::string lag = explain_lag(inquiry, d.member, refusal.before());
  return refusal.with(
      text("n{} was behind the cluster{}.", d.member, lag.empty() ? "" : ": " + lag));
}

// What fills the file, unless most of the quota is free. Then the request's own size is the reason.
std::string explain_lack_of_room(Inquiry& inquiry, std::uint32_t member, std::size_t position) {
  const sim::World& world = inquiry.world_at(position);
  if (std::cmp_less(2 * world.member(member).running().backend.size(),
                    world.settings_of(member).store.quota_bytes))
    return "Most of the quota is free, but etcd counts the request's own size against it.";
  return explain_file_contents(inquiry, member, position);
}

// The request for which the alarm of this step was raised: the first that was refused since the last `alarm disarm`.
FoundCall call_that_raised(Inquiry& inquiry, std::size_t step) {
  const sim::World& then = inquiry.world_at(step);
  const FoundCall disarm = last_success(then, [](const rpc::Request& request) {
    const auto* alarm = trace::message_in<rpc::AlarmRequest, rpc::MaintenanceRequest>(request);
    return alarm != nullptr && alarm->action == rpc::AlarmAction::Deactivate;
  });
  FoundCall out;
  for (const auto& [no, client] : inquiry.world().clients()) {
    for (const auto& [number, call] : client->calls()) {
      const bool is_refused =
          call.answer && call.answer->error && call.answer->error->code == Errc::NoSpace;
      if (is_refused && call.invoked <= then.now() && (!out || call.invoked < out.call->invoked) &&
          (!disarm || call.invoked >= *disarm.call->returned))
        out = {no, number, &call};
    }
  }
  return out;
}

// etcd raises the alarm for a request that would take the backend to its quota, however small the backend is.
std::string alarm_sentence(Inquiry& inquiry, std::uint32_t no, std::size_t raised,
                           std::int64_t quota) {
  constexpr std::string_view kEffect = "the NOSPACE alarm refuses puts until `alarm disarm`";
  const server::VolatileState* then = sim::find_running(inquiry.world_at(raised), no);
  if (then != nullptr && std::cmp_greater_equal(then->backend.size(), quota))
    return text("n{}'s backend reached its quota of {} bytes, and {}.", no, quota, kEffect);
  const FoundCall call = call_that_raised(inquiry, raised);
  return text("{} would have taken n{}'s backend to its quota of {} bytes, and {}.",
              call ? add_call_link(inquiry, call, LinkRole::Setup) : "A request", no, quota,
              kEffect);
}

// Whether the process that asked for the alarm has lived to see it.
bool is_still_awaited(Inquiry& inquiry, std::uint32_t no, const WriteOrigin& alarm) {
  const server::VolatileState* memory = sim::find_running(inquiry.world_at(alarm.step - 1), no);
  if (memory == nullptr) return false;
  bool is_awaited = false;
  for (const auto& [number, handler] : memory->handlers)
    is_awaited = is_awaited || (handler.is_own() && handler.request == alarm.request);
  return is_awaited;
}

std::string origin_of_no_space(Inquiry& inquiry, const Refusal& refusal) {
  const trace::Decision& d = refusal.decision;
  const std::vector<rpc::AlarmMember> alarms = d.run().alarms.list(rpc::AlarmType::NoSpace);
  if (alarms.empty())
    return refusal.with(explain_lack_of_room(inquiry, d.member, refusal.before()));
  const std::uint32_t no = d.world.number_of(alarms.front().member_id);
  const WriteOrigin raised =
      origin_of_state(inquiry, refusal.before(), [](const server::VolatileState& memory) {
        return memory.alarms.any(rpc::AlarmType::NoSpace);
      });
  const server::VolatileState* memory = sim::find_running(d.world, no);
  if (memory == nullptr || !raised.request) return refusal.cause;
  // A restart with a larger quota can come between the request for the alarm and its entry.
  const std::size_t stop = trace::last_stop(inquiry.run(), raised.step);
  std::int64_t quota = inquiry.world_at(raised.step).settings_of(no).store.quota_bytes;
  if (stop != 0 && !is_still_awaited(inquiry, no, raised))
    quota = inquiry.world_at(stop).settings_of(no).store.quota_bytes;
  inquiry.add(LinkRole::Spread, raised.step, text("n{}'s NOSPACE alarm is raised.", no),
              {"pages", no});
  const std::string fact = alarm_sentence(inquiry, no, raised.step, quota);
  const std::int64_t allowed = d.world.settings_of(no).store.quota_bytes;
  const server::VolatileState* then = sim::find_running(inquiry.world_at(raised.step), no);
  const bool has_changed =
      allowed != quota || (then != nullptr && memory->backend.size() < then->backend.size());
  if (has_changed && (allowed < 0 || std::cmp_less(memory->backend.size(), allowed)))
    return fact + " The file fits its quota now, but etcd never clears the alarm by itself.";
  return fact + " " + explain_lack_of_room(inquiry, no, refusal.before());
}

std::string origin_of_missing_lease(Inquiry& inquiry, const Refusal& refusal) {
  const LeaseId id = refusal.decision.failed_lease();
  const server::VolatileState* memory = sim::find_furthest(inquiry.world());
  if (id == LeaseId(0) || memory == nullptr || memory->lessor.find(id) != nullptr)
    return refusal.cause;
  const std::string end = explain_lease(inquiry, id);
  return end.empty() ? refusal.with("No request in this run was granted a lease with that ID.")
                     : end;
}

// -- users and roles

std::string origin_of_auth_revision(Inquiry& inquiry, const Refusal& refusal) {
  const trace::Decision& d = refusal.decision;
  if (d.user.revision > d.run().auth.revision())
    return refusal.with(explain_auth_lag(inquiry, d.member, refusal.before()));
  const WriteOrigin origin =
      origin_of_state(inquiry, refusal.before(), [&](const server::VolatileState& memory) {
        return memory.auth.revision() > d.user.revision;
      });
  if (!origin.request) return refusal.cause;
  add_request_link(inquiry, origin, LinkRole::Trigger);
  inquiry.add(LinkRole::Spread, origin.step,
              text("n{} applies it, which raises the auth revision to {}.", origin.member,
                   inquiry.world_at(origin.step).member(origin.member).running().auth.revision()),
              {"auth", origin.member});
  return text(
      "{} raised the auth revision after {}. etcd refuses an older one, whichever user or role has "
      "changed.",
      origin_text(inquiry, origin),
      d.run().auth.rules().jwt ? "the login, and a JWT keeps the one that it was issued with"
                               : "the request was authenticated");
}

std::string origin_of_invalid_token(Inquiry& inquiry, const Refusal& refusal) {
  using Kind = trace::TokenLoss::Kind;
  const trace::Decision& d = refusal.decision;
  const auto [kind, step] = d.token_loss;
  if (kind != Kind::Expired) inquiry.note_cause(FoundCause::TokenNotIdle);
  if (kind == Kind::Revoked) {
    const WriteOrigin origin = origin_of_step(inquiry, step);
    add_request_link(inquiry, origin, LinkRole::Trigger);
    if (origin.request) return refusal.with(text("{} did that.", origin_text(inquiry, origin)));
  } else if (kind == Kind::Expired) {
    inquiry.add(LinkRole::Spread, step,
                text("n{} drops the auth token, which has not been used for {} s.", d.member,
                     d.run().auth.rules().token_ttl),
                {"auth", d.member});
  }
  if (d.run().auth.enabled() && d.run().auth.rules().jwt && !refusal.request.is_watch)
    return text("{} {}", refusal.cause, kJwtLifetime);
  return refusal.with(refusal.request.is_watch
                          ? "A watch stream keeps the token that it was opened with, and every new "
                            "watch on it needs that token."
                          : "");
}

// The last command that took the access away, or nothing.
FoundCall revocation_of(Inquiry& inquiry, const trace::Decision& d, const trace::Access& access) {
  const FoundCall call = last_success(d.world, [](const rpc::Request& request) {
    using rpc::AuthRequest;
    return trace::message_in<rpc::AuthRoleRevokePermissionRequest, AuthRequest>(request) ||
           trace::message_in<rpc::AuthUserRevokeRoleRequest, AuthRequest>(request) ||
           trace::message_in<rpc::AuthRoleDeleteRequest, AuthRequest>(request);
  });
  if (!call) return {};
  const auto is_allowed_at = [&](std::size_t position) {
    const auto check =
        trace::try_access(inquiry.world_at(position), 0, d.user.username, access.type, access.keys);
    return check && !check->refusal;
  };
  const bool took_it =
      is_allowed_at(inquiry.step_of_call(call.client, call.number, d.step)) &&
      !is_allowed_at(std::min(d.step - 1, inquiry.position_at(*call.call->returned)));
  return took_it ? call : FoundCall();
}

// "The user's roles grant only read on /a/* and write on the single key /b."
std::string permitted_text(const trace::UserPermissions& user, const Blob& wanted) {
  constexpr std::size_t kMaxNamed = 4;
  std::vector<rpc::Permission> grants;
  for (const trace::RoleGrants& role : user.roles)
    grants.insert(grants.end(), role.permissions.begin(), role.permissions.end());
  // The grant that the user expected to match begins like the key.
  std::ranges::stable_sort(grants, std::ranges::greater(), [&](const rpc::Permission& one) {
    const std::string_view key = one.key.view();
    return std::mismatch(key.begin(), key.end(), wanted.view().begin(), wanted.view().end()).first -
           key.begin();
  });
  std::vector<std::string> all;
  for (const rpc::Permission& one : grants) {
    const bool lacks_prefix =
        one.range_end.empty() && wanted != one.key && wanted.view().starts_with(one.key.view());
    const bool has_star = one.range_end.empty() && one.key.view().ends_with('*');
    const bool ends_there = !one.range_end.empty() && wanted == one.range_end;
    all.push_back(text("{} on {}{}{}{}{}", trace::permission_text(one.type),
                       one.range_end.empty() ? "the single key " : "",
                       narration::describe_range(one.key, one.range_end),
                       lacks_prefix ? " (without --prefix)" : "",
                       has_star ? " (* is no wildcard)" : "", ends_there ? " (end excluded)" : ""));
  }
  const std::string roles =
      plural(user.roles.size(), "The user's role grants", "The user's roles grant");
  if (all.empty()) return roles + " nothing.";
  if (const std::size_t count = all.size(); count > kMaxNamed) {
    all.resize(kMaxNamed);
    all.push_back(count_text(count - kMaxNamed, "other permission"));
  }
  return text("{} only {}.", roles, narration::format_list(all));
}

std::string origin_of_denial(Inquiry& inquiry, const Refusal& refusal) {
  const trace::PermissionCheck check = trace::explain_permissions(refusal.decision);
  const trace::Access* access = check.deciding();
  if (access == nullptr || !access->refusal || !check.user.exists) return refusal.cause;
  if (const FoundCall revoked = revocation_of(inquiry, refusal.decision, *access)) {
    return refusal.with(
        text("{} took that permission away.", add_call_link(inquiry, revoked, LinkRole::Trigger)));
  }
  // With a bug or a student's function, the roles may well permit it.
  if (refusal.decision.world.config().function || check.user.roles.empty() ||
      !refusal.decision.run().auth.cache().contains(check.user.user))
    return refusal.cause;
  using Grant = rpc::AuthRoleGrantPermissionRequest;
  const FoundCall granted = last_granted<Grant, rpc::AuthRequest>(refusal, [&](const Grant& grant) {
    return std::ranges::count(check.user.roles, grant.name, &trace::RoleGrants::role) > 0;
  });
  if (granted) add_call_link(inquiry, granted, LinkRole::Setup);
  return refusal.with(permitted_text(check.user, access->keys.key));
}

std::string origin_of_enabled_auth(Inquiry& inquiry, const Refusal& refusal) {
  using Enable = rpc::AuthEnableRequest;
  const FoundCall call =
      last_granted<Enable, rpc::AuthRequest>(refusal, [](const Enable&) { return true; });
  if (call && refusal.decision.user.username.empty())
    add_call_link(inquiry, call, LinkRole::Trigger);
  return refusal.cause;
}

std::string origin_of_failed_login(Inquiry& inquiry, const Refusal& refusal) {
  const auto is_its = [&](const auto& message) { return message.name == refusal.request.user; };
  const FoundCall call =
      refusal.decision.run().auth.users().contains(refusal.request.user)
          ? last_granted<rpc::AuthUserChangePasswordRequest, rpc::AuthRequest>(refusal, is_its)
          : last_granted<rpc::AuthUserDeleteRequest, rpc::AuthRequest>(refusal, is_its);
  return refusal.with(
      call ? text("It comes after {}.", add_call_link(inquiry, call, LinkRole::Trigger)) : "");
}

// -- members

// The member that the request names, or 0.
std::uint32_t named_member(const trace::Decision& d) {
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
  const server::VolatileState* memory = sim::find_running(world, member);
  if (memory == nullptr) return out;
  for (const auto& [id, one] : memory->membership.members()) {
    if (one.is_learner) continue;
    for (const trace::Blocker& blocker : trace::member_obstacle(world, member, id).blockers) {
      using Kind = trace::Blocker::Kind;
      const Kind kind = blocker.kind;
      if (kind == Kind::Down || kind == Kind::NotStarted || kind == Kind::Paused ||
          kind == Kind::CutLink)
        out.push_back(blocker);
    }
  }
  return out;
}

std::string origin_of_unhealthy(Inquiry& inquiry, const Refusal& refusal) {
  const trace::Decision& d = refusal.decision;
  const std::vector<trace::Blocker> absent = absent_voters(d.world, d.member);
  if (!absent.empty()) return refusal.with(inquiry.blame(absent, refusal.before()) + ".");
  return refusal.with(
      d.world.now() < seconds(5) ? "The cluster had been running for less than that." : "");
}

std::string origin_of_unstarted(Inquiry& inquiry, const Refusal& refusal) {
  std::vector<trace::Blocker> absent =
      absent_voters(refusal.decision.world, refusal.decision.member);
  std::erase_if(absent, [](const trace::Blocker& one) {
    return one.kind != trace::Blocker::Kind::NotStarted;
  });
  return refusal.with(absent.empty() ? "" : inquiry.blame(absent, refusal.before()) + ".");
}

// The learner of a promotion, or the target of a transfer.
std::string origin_of_lagging_target(Inquiry& inquiry, const Refusal& refusal) {
  const trace::Decision& d = refusal.decision;
  const std::uint32_t no = named_member(d);
  if (no == 0) return refusal.cause;
  const std::vector<trace::Blocker> blockers =
      no <= d.world.member_count()
          ? trace::peer_obstacle(d.world, d.member, no).blockers
          : std::vector<trace::Blocker>{
                {.kind = trace::Blocker::Kind::NotStarted, .at = server::member_address(no)}};
  if (d.error->code == Errc::LeaderTransferTimeout) {
    inquiry.add_faults(blockers, refusal.before());
    return refusal.cause;
  }
  if (!blockers.empty()) return refusal.with(inquiry.blame(blockers, refusal.before()) + ".");
  add_member_addition(inquiry, no);
  return refusal.with(text("n{} was still catching up.", no));
}

std::string origin_of_learner(Inquiry& inquiry, const Refusal& refusal) {
  const trace::Decision& d = refusal.decision;
  if (d.error->code == Errc::NotForLearner) {
    add_member_addition(inquiry, d.member);
  } else if (const std::uint32_t no = named_member(d)) {
    add_member_addition(inquiry, no);
  } else {
    for (const auto& [id, member] : d.run().membership.members()) {
      if (member.is_learner) add_member_addition(inquiry, narration::number_of(d.world, id));
    }
  }
  return refusal.cause;
}

std::string origin_of_taken_url(Inquiry& inquiry, const Refusal& refusal) {
  const auto* add =
      trace::message_in<rpc::MemberAddRequest, rpc::ClusterRequest>(refusal.decision.request);
  if (add == nullptr) return refusal.cause;
  const FoundCall earlier = last_granted<rpc::MemberAddRequest, rpc::ClusterRequest>(
      refusal, [&](const rpc::MemberAddRequest& one) { return one.peer_urls == add->peer_urls; });
  if (earlier) add_call_link(inquiry, earlier, LinkRole::Trigger);
  return refusal.with(
      "A member keeps its URL until `member remove`, even while it is not running.");
}

std::string origin_of_removal(Inquiry& inquiry, const Refusal& refusal) {
  const trace::Decision& d = refusal.decision;
  const FoundCall call = last_granted<rpc::MemberRemoveRequest, rpc::ClusterRequest>(
      refusal, [&](const rpc::MemberRemoveRequest& one) {
        return named_member(d) != 0 && narration::number_of(d.world, one.id) == named_member(d);
      });
  if (call) add_call_link(inquiry, call, LinkRole::Trigger);
  return refusal.cause;
}

// -- Raft

std::string origin_of_dropped_proposal(Inquiry& inquiry, const Refusal& refusal) {
  if (refusal.decision.failed_guard("transferee") == nullptr) return refusal.cause;
  const FoundCall move = last_call(refusal.decision.world, [](const client::Call& call) {
    return trace::message_in<rpc::MoveLeaderRequest, rpc::MaintenanceRequest>(call.request) !=
           nullptr;
  });
  if (move) add_call_link(inquiry, move, LinkRole::Trigger);
  return refusal.cause;
}

struct ErrorOrigin {
  Errc code;
  std::string (*explain)(Inquiry&, const Refusal&);
};

// The other errors follow from the request alone, or from a fault that the replays find.
constexpr auto kErrorOrigins = std::to_array<ErrorOrigin>({
    {Errc::Compacted, origin_of_compacted},
    {Errc::FutureRev, origin_of_future_revision},
    {Errc::NoSpace, origin_of_no_space},
    {Errc::LeaseNotFound, origin_of_missing_lease},
    {Errc::AuthOldRevision, origin_of_auth_revision},
    {Errc::InvalidAuthToken, origin_of_invalid_token},
    {Errc::PermissionDenied, origin_of_denial},
    {Errc::UserEmpty, origin_of_enabled_auth},
    {Errc::AuthFailed, origin_of_failed_login},
    {Errc::UnhealthyCluster, origin_of_unhealthy},
    {Errc::NotEnoughStarted, origin_of_unstarted},
    {Errc::LearnerNotReady, origin_of_lagging_target},
    {Errc::LeaderTransferTimeout, origin_of_lagging_target},
    {Errc::NotForLearner, origin_of_learner},
    {Errc::TooManyLearners, origin_of_learner},
    {Errc::BadLeaderTransferee, origin_of_learner},
    {Errc::MemberExists, origin_of_taken_url},
    {Errc::PeerUrlExists, origin_of_taken_url},
    {Errc::MemberNotFound, origin_of_removal},
    {Errc::ProposalDropped, origin_of_dropped_proposal},
});

}  // namespace

std::string explain_auth_lag(Inquiry& inquiry, std::uint32_t member, std::size_t position) {
  const std::string lag = explain_lag(inquiry, member, position);
  return text("n{} had not applied the last change of users or roles{}.", member,
              lag.empty() ? "" : ": " + lag);
}

std::string explain_refusal(Inquiry& inquiry, const FollowedRequest& followed) {
  const std::size_t step = followed.trace.deciding_step;
  const trace::TracedRequest& request = followed.request;
  auto decision = step == 0 ? std::nullopt : trace::decision_at(inquiry.run(), step);
  if (!decision || !request.error) return followed.trace.cause;
  // The error of a watch is known only from its response.
  if (request.is_watch || !decision->error) decision->error = request.error;
  const GuardRecord* guard = request.is_watch ? nullptr : decision->failed_guard();
  inquiry.add_rule(step, followed.trace.cause,
                   {request.is_watch ? "watchers" : "request-trace", decision->member},
                   guard == nullptr ? std::nullopt : std::optional(*guard));
  const auto row = std::ranges::find(kErrorOrigins, decision->error->code, &ErrorOrigin::code);
  if (row == kErrorOrigins.end()) return followed.trace.cause;
  return row->explain(inquiry, {*decision, request, followed.trace.cause});
}

}  // namespace orrery::explain
