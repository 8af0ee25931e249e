// Sessions, and the mutex and the election that are built on them.
//
// etcd has no locks. They are a recipe of the client, made of a lease, a transaction and a watch. A session is a lease
// that the client keeps alive (keep_alive.h). Each contender writes one key under the lock's name and attaches it to
// its session, so the key vanishes if the contender dies. The keys' create revisions put the contenders in a queue, and
// the oldest key holds the lock. An election is the same recipe, with the candidate's proposal as the key's value.
//
//   grant a lease, and keep it alive                                    Grant
//   create our key, unless an earlier attempt has                       Try
//   while there is an older key:                                        FindOwner
//     watch the newest of them until it is deleted                      WatchOwner
//   check that our own key has not expired meanwhile                    Confirm
//   hold the lock                                                       Held
//   delete our key, and revoke the lease                                Resign, Revoke
//
// Each line waits for a response, so it is one of LockHold's phases, named on the right. The "owner" in
// two of them is the contender just ahead of us, which need not hold the lock. answered(), near the end of this file,
// hands each response to its phase's function.
//
// Example: A, B and C write their keys at revisions 2, 3 and 4. A holds the lock, B watches A's key, and C watches B's.
// A release thus wakes one waiter, and not all of them. If B dies, its key expires and C wakes up. That does not make C
// the holder: it looks again, finds A's key, and watches that.
//
// Nothing tells a holder at once that its key has expired. It finds out when its keep-alive stream gives up, and by
// then the next contender may have held the lock for a while. Its writes must therefore compare the key's create
// revision.
//
// What etcdctl adds to the recipe is in etcdctl/lock_command.h.
//
//   differs: etcdctl reads its key once more before it prints it, and a candidate looks for older keys in a request of
//            its own. Orrery's client saves those two reads.
//   from: etcd client/v3/concurrency (session.go, mutex.go, election.go, key.go); etcdctl/ctlv3/command
//         (lock_command.go, elect_command.go)
#include <algorithm>

#include "base/text.h"
#include "sim/client/concurrency/lock_requests.h"
#include "sim/client/etcdctl/lock_command.h"
#include "sim/client/programs/handlers.h"

namespace orrery::client {
namespace {

using HoldPhase = LockHold::Phase;

// ---- The requests

void grant(ProgramApi& api, LockHold& work) {
  work.phase = HoldPhase::Grant;
  api.ask(rpc::LeaseRequest(rpc::LeaseGrantRequest{.ttl = work.ttl, .id = {}}));
}

void try_to_hold(ProgramApi& api, LockHold& work) {
  work.phase = HoldPhase::Try;
  api.ask(enter_queue(work.name, work.key, work.value, work.lease));
}

void find_owner(ProgramApi& api, LockHold& work) {
  work.phase = HoldPhase::FindOwner;
  api.ask(newest_below_before(work.name, work.revision));
}

// A candidate deletes its key only if that is still the one that it has created.
void resign(ProgramApi& api, LockHold& work) {
  work.phase = HoldPhase::Resign;
  if (api.has_correction(Correction::ElectionsFollowEtcdctl) &&
      work.kind == LockHold::Kind::Election)
    return api.ask(resign_from(work.key, work.revision));
  api.ask(rpc::DeleteRangeRequest{.key = work.key, .range_end = {}});
}

void revoke(ProgramApi& api, LockHold& work) {
  work.phase = HoldPhase::Revoke;
  api.stop_keep_alive();
  api.ask(rpc::LeaseRequest(rpc::LeaseRevokeRequest{work.lease}));
}

// These two are defined below, in the order of the recipe.
void held(ProgramApi& api, LockHold& work, const rpc::ResponseHeader& header);
void lose_session(ProgramApi& api, LockHold& work);

// ---- Waiting in the queue

Blob key_of_contender(const LockHold& work) {
  return Blob(text("{}/{:x}", work.name.view(), work.lease.value()));
}

void granted(ProgramApi& api, LockHold& work, const Call& call) {
  work.lease = get<rpc::LeaseGrantResponse>(get<rpc::LeaseResponse>(call.answer->response)).id;
  api.keep_alive(work.lease, &call);
  work.key = key_of_contender(work);
  if (api.program().stopping) return revoke(api, work);
  try_to_hold(api, work);
}

const rpc::RangeResponse& range_in(const rpc::ResponseOp& op) {
  return get<rpc::RangeResponse>(op.response);
}

void tried(ProgramApi& api, LockHold& work, const rpc::TxnResponse& txn) {
  const auto& owners = range_in(txn.responses.at(1)).kvs;
  work.revision =
      txn.succeeded ? txn.header.revision : range_in(txn.responses.at(0)).kvs.at(0).create_revision;
  const bool first = owners.empty() || owners.front().create_revision == work.revision;
  /// True if no older key exists under the lock's prefix.
  if (first) {
    return held(api, work, txn.header);
  }
  find_owner(api, work);
}

// A bare Campaign never looks at its own key again, and neither does an early release's bare Lock. That key may have
// expired too, so several contenders can win at once (etcd #11007).
bool confirms_own_key(const ProgramApi& api, const LockHold& work) {
  if (!work.ignores_expiry) return true;
  if (!api.release_does(Change::MutexChecksOwnKey)) return false;
  return work.kind == LockHold::Kind::Lock;
}

void found_owner(ProgramApi& api, LockHold& work, const rpc::RangeResponse& found) {
  if (found.kvs.empty()) {
    if (!confirms_own_key(api, work)) return held(api, work, found.header);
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

// ---- Holding

void held(ProgramApi& api, LockHold& work, const rpc::ResponseHeader& header) {
  work.phase = HoldPhase::Held;
  print_acquired(api, work, header);
  if (!work.command.empty()) return resign(api, work);
  if (api.program().has_lost_session && !work.ignores_expiry) lose_session(api, work);
}

// `etcdctl elect` reads its key only to print it. It prints nothing, and takes itself for the leader.
void lead_without_key(ProgramApi& api, LockHold& work) {
  work.phase = HoldPhase::Held;
  if (api.program().has_lost_session) lose_session(api, work);
}

// The contender's turn has come, but its key has expired or been deleted while it waited.
void found_no_key(ProgramApi& api, LockHold& work, const rpc::ResponseHeader& header) {
  if (!api.program().style.as_etcdctl) return lose_session(api, work);
  if (work.kind == LockHold::Kind::Election) {
    if (!api.has_correction(Correction::ElectionsFollowEtcdctl)) return lose_session(api, work);
    return lead_without_key(api, work);
  }
  const std::string error = missing_key_error(api.program(), work);
  if (error.empty()) return held(api, work, header);
  work.phase = HoldPhase::Over;
  api.fail_with(error);
}

// ---- Leaving

void exit_hold(ProgramApi& api, LockHold& work) {
  work.phase = HoldPhase::Over;
  const std::string error = api.program().wait_error;
  if (!error.empty()) return api.fail_with(error);
  api.end(0);
}

void resigned(ProgramApi& api, LockHold& work) {
  if (closes_session(api.program()) && !work.borrows_lease) return revoke(api, work);
  api.stop_keep_alive();
  exit_hold(api, work);
}

// clientv3 does not watch again when the member cancels a waiter's watch, as it does after a compaction. A mutex then
// deletes its key. A candidate leaves its key to its session.
void give_up_waiting(ProgramApi& api, LockHold& work, const rpc::WatchResponse& canceled) {
  std::string& error = api.program().wait_error;
  error = canceled.compact_revision != 0 ? wire_text(Errc::Compacted) : canceled.cancel_reason;
  if (error.empty()) error = "lost watcher waiting for delete";
  if (work.kind == LockHold::Kind::Election) return resigned(api, work);
  resign(api, work);
}

void lose_session(ProgramApi& api, LockHold& work) {
  api.stop_keep_alive();
  if (api.has_correction(Correction::LostSessionEndsItsWatch) &&
      work.phase == HoldPhase::WatchOwner)
    api.unwatch(work.awaited);
  work.phase = HoldPhase::Over;
  api.fail_with(session_expired_text(api.program(), work));
}

// After a failed Resign, clientv3 has forgotten the key, so a second Resign sends nothing. A bare candidate's session
// goes on, and keeps that key in everyone's way (etcd #22123).
void resign_failed(ProgramApi& api, LockHold& work, const Error& error) {
  Program& program = api.program();
  if (work.ignores_expiry) {
    work.phase = HoldPhase::Over;
    return api.complain("Error: " + error.detail);
  }
  report_at_exit(program, error.detail);
  resigned(api, work);
}

}  // namespace

// ---- The events

// A key is named after its lease, so contenders that share a lease share a key, and each takes it for its own.
void start(ProgramApi& api, LockHold& work) {
  if (!work.borrows_lease) return grant(api, work);
  work.key = key_of_contender(work);
  api.keep_alive(work.lease);
  try_to_hold(api, work);
}

void answered(ProgramApi& api, LockHold& work, const PendingInput& input) {
  const server::CallAnswer& answer = input.answer;
  if (input.call != api.program().asked) return;
  if (answer.error && work.phase == HoldPhase::Resign)
    return resign_failed(api, work, *answer.error);
  if (answer.error && work.phase != HoldPhase::Revoke) {
    if (answer.error->code == Errc::LeaseNotFound) return lose_session(api, work);
    api.stop_keep_alive();
    return api.fail_with(answer.error->detail);
  }
  switch (work.phase) {
    case HoldPhase::Grant: return granted(api, work, api.call(input.call));
    case HoldPhase::Try: return tried(api, work, get<rpc::TxnResponse>(answer.response));
    case HoldPhase::FindOwner:
      return found_owner(api, work, get<rpc::RangeResponse>(answer.response));
    case HoldPhase::Confirm: {
      const auto& own = get<rpc::RangeResponse>(answer.response);
      return own.kvs.empty() ? found_no_key(api, work, own.header) : held(api, work, own.header);
    }
    case HoldPhase::Resign: return resigned(api, work);
    case HoldPhase::Revoke: return exit_hold(api, work);
    case HoldPhase::WatchOwner:
    case HoldPhase::Held:
    case HoldPhase::Over: return;
  }
}

// Once the preceding key is deleted, look for the new predecessor.
void on_notification(ProgramApi& api, LockHold& work, const PendingInput& input) {
  if (work.phase != HoldPhase::WatchOwner || input.watch != work.awaited) return;
  const rpc::WatchResponse& response = input.response;
  if (api.has_correction(Correction::CanceledWatchEndsLockWait) && response.canceled)
    return give_up_waiting(api, work, response);
  const bool is_deleted =
      std::ranges::contains(response.events, mvccpb::EventType::Delete, &mvccpb::Event::type);
  if (!is_deleted && !response.canceled) return;
  api.unwatch(work.awaited);
  find_owner(api, work);
}

void session_ended(ProgramApi& api, LockHold& work) {
  const bool is_ending = work.phase == HoldPhase::Resign || work.phase == HoldPhase::Revoke;
  Program& program = api.program();
  const bool notices =
      work.phase == HoldPhase::Held || (watches_session_in_queue(program) && !is_ending);
  if (notices && !work.ignores_expiry) return lose_session(api, work);
  program.has_lost_session = true;
  api.stop_keep_alive();
}

void stop(ProgramApi& api, LockHold& work) {
  if (work.phase == HoldPhase::Grant || work.phase == HoldPhase::Over) {
    if (work.phase == HoldPhase::Over) api.end(0);
    return;
  }
  if (work.phase != HoldPhase::Held) report_interruption(api.program());
  if (work.awaited != 0 && work.phase == HoldPhase::WatchOwner) api.unwatch(work.awaited);
  resign(api, work);
}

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

}  // namespace orrery::client
