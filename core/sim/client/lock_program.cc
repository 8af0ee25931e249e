// Implements the lock and election client. Among the keys under a name, the one created first holds the lock.
// from: etcd clientv3/concurrency/mutex.go (Lock, Unlock), election.go (Campaign), key.go (waitDeletes), session.go
#include "base/assert.h"
#include "base/text.h"
#include "sim/client/lock_requests.h"
#include "sim/client/program_api.h"

namespace orrery::client {
namespace {

using HoldPhase = LockHold::Phase;

void grant(ProgramApi& api, LockHold& work) {
  work.phase = HoldPhase::Grant;
  api.ask(rpc::LeaseRequest(rpc::LeaseGrantRequest{.ttl = work.ttl, .id = {}}));
}

void try_to_hold(ProgramApi& api, LockHold& work) {
  work.phase = HoldPhase::Try;
  api.ask(stand_for(work.name, work.key, work.value, work.lease));
}

void find_owner(ProgramApi& api, LockHold& work) {
  work.phase = HoldPhase::FindOwner;
  api.ask(newest_below_before(work.name, work.revision));
}

void resign(ProgramApi& api, LockHold& work) {
  work.phase = HoldPhase::Resign;
  api.ask(rpc::DeleteRangeRequest{.key = work.key, .range_end = {}});
}

void revoke(ProgramApi& api, LockHold& work) {
  work.phase = HoldPhase::Revoke;
  work.renew_at.reset();
  api.ask(rpc::LeaseRequest(rpc::LeaseRevokeRequest{work.lease}));
}

// The only command that a simulated lock can run is `echo WORDS`, also inside `sh -c "..."`. $ETCD_LOCK_KEY and
// $ETCD_LOCK_REV are the lock's key and revision.
std::string output_of_command(const LockHold& work) {
  std::string output = work.command;
  const std::size_t echo = output.find("echo");
  if (echo == std::string::npos) return output + ": a world knows no such program, only echo";
  output.erase(0, echo + 4);
  while (!output.empty() && (output.front() == ' ')) output.erase(0, 1);
  while (!output.empty() && (output.back() == '"' || output.back() == '\'')) output.pop_back();
  const auto replace = [&](std::string_view name, const std::string& with) {
    const std::size_t at = output.find(name);
    if (at != std::string::npos) output.replace(at, name.size(), with);
  };
  replace("$ETCD_LOCK_KEY", std::string(work.key.view()));
  replace("$ETCD_LOCK_REV", std::to_string(work.revision));
  return output;
}

void held(ProgramApi& api, LockHold& work) {
  work.phase = HoldPhase::Held;
  if (!work.command.empty()) {
    api.say(output_of_command(work));
    return resign(api, work);
  }
  api.say(std::string(work.key.view()));
  api.say(std::string(work.value.view()));
}

const rpc::RangeResponse& range_in(const rpc::ResponseOp& op) {
  return get<rpc::RangeResponse>(op.response);
}

void tried(ProgramApi& api, LockHold& work, const rpc::TxnResponse& txn) {
  const auto& owners = range_in(txn.responses.at(1)).kvs;
  work.revision =
      txn.succeeded ? txn.header.revision : range_in(txn.responses.at(0)).kvs.at(0).create_revision;
  const bool first = owners.empty() || owners.front().create_revision == work.revision;
  if (api.step().guards()(first, "no older key exists under the lock's prefix",
                          {{"own revision", work.revision}})) {
    return held(api, work);
  }
  find_owner(api, work);
}

void found_owner(ProgramApi& api, LockHold& work, const rpc::RangeResponse& found) {
  if (found.kvs.empty()) {
    work.phase = HoldPhase::Confirm;
    api.ask(range_of(work.key));
    return;
  }
  work.phase = HoldPhase::WatchOwner;
  rpc::WatchCreateRequest request;
  request.key = found.kvs.front().key;
  request.start_revision = found.header.revision;
  work.awaited = api.watch(std::move(request));
}

void lose_session(ProgramApi& api, LockHold& work) {
  work.renew_at.reset();
  work.phase = HoldPhase::Over;
  api.fail_with("session expired");
}

void renewed(ProgramApi& api, LockHold& work, const server::CallAnswer& answer) {
  work.renewal = 0;
  if (answer.error) {
    work.renew_at = api.now() + millis(500).value();
    return;
  }
  const auto& lease = get<rpc::LeaseResponse>(answer.response);
  const auto& alive = get<rpc::LeaseKeepAliveResponse>(lease);
  if (!api.step().guards()(alive.ttl > 0, "the lease still exists", {{"lease", work.lease}})) {
    return lose_session(api, work);
  }
  work.renew_at = api.now() + seconds(alive.ttl).value() / 3;
}

void granted(ProgramApi& api, LockHold& work, const server::CallAnswer& answer) {
  const auto& lease = get<rpc::LeaseResponse>(answer.response);
  work.lease = get<rpc::LeaseGrantResponse>(lease).id;
  work.renew_at = api.now() + seconds(work.ttl).value() / 3;
  work.key = Blob(text("{}/{:x}", work.name.view(), work.lease.value()));
  if (api.program().stopping) return revoke(api, work);
  try_to_hold(api, work);
}

}  // namespace

std::string_view to_text(HoldPhase phase) {
  switch (phase) {
    case HoldPhase::Grant: return "asks for a lease";
    case HoldPhase::Try: return "writes its key";
    case HoldPhase::FindOwner: return "looks for who is before it";
    case HoldPhase::WatchOwner: return "waits";
    case HoldPhase::Confirm: return "looks at its own key";
    case HoldPhase::Held: return "holds";
    case HoldPhase::Resign: return "deletes its key";
    case HoldPhase::Revoke: return "ends its lease";
    case HoldPhase::Over: return "is over";
  }
  return "";
}

void start(ProgramApi& api, LockHold& work) {
  grant(api, work);
}

void answered(ProgramApi& api, LockHold& work, const PendingInput& notice) {
  const server::CallAnswer& answer = notice.answer;
  if (notice.call == work.renewal) return renewed(api, work, answer);
  if (notice.call != api.program().asked) return;
  const bool ending = work.phase == HoldPhase::Resign || work.phase == HoldPhase::Revoke;
  if (answer.error && !ending) {
    if (answer.error->code == Errc::LeaseNotFound) return lose_session(api, work);
    work.renew_at.reset();
    return api.fail_with(answer.error->detail);
  }
  switch (work.phase) {
    case HoldPhase::Grant: return granted(api, work, answer);
    case HoldPhase::Try: return tried(api, work, get<rpc::TxnResponse>(answer.response));
    case HoldPhase::FindOwner:
      return found_owner(api, work, get<rpc::RangeResponse>(answer.response));
    case HoldPhase::Confirm:
      if (get<rpc::RangeResponse>(answer.response).kvs.empty()) {
        return lose_session(api, work);
      }
      return held(api, work);
    case HoldPhase::Resign: return revoke(api, work);
    case HoldPhase::Revoke: work.phase = HoldPhase::Over; return api.end(0);
    case HoldPhase::WatchOwner:
    case HoldPhase::Held:
    case HoldPhase::Over: return;
  }
}

// The preceding key was deleted, or its watch ended, so look for the new predecessor.
void on_notification(ProgramApi& api, LockHold& work, const PendingInput& notice) {
  if (work.phase != HoldPhase::WatchOwner || notice.watch != work.awaited) return;
  bool gone = notice.response.canceled;
  for (const mvccpb::Event& event : notice.response.events) {
    gone = gone || event.type == mvccpb::EventType::Delete;
  }
  if (!gone) return;
  api.unwatch(work.awaited);
  find_owner(api, work);
}

void woken(ProgramApi& api, LockHold& work) {
  if (!work.renew_at || *work.renew_at > api.now() || work.renewal != 0) return;
  work.renew_at.reset();
  work.renewal = api.ask_beside(rpc::LeaseRequest(rpc::LeaseKeepAliveRequest{work.lease}));
}

void stop(ProgramApi& api, LockHold& work) {
  if (work.phase == HoldPhase::Grant || work.phase == HoldPhase::Over) {
    if (work.phase == HoldPhase::Over) api.end(0);
    return;
  }
  if (work.awaited != 0 && work.phase == HoldPhase::WatchOwner) api.unwatch(work.awaited);
  resign(api, work);
}

}  // namespace orrery::client
