// A handler is the lane that serves one call, from its arrival (on_call in ../receive.cc) to its response, as a gRPC
// goroutine does in etcd. A member has as many as it has calls in flight, including those that it makes itself, such as
// the revocation of an expired lease.
//
// Each kind of call has a main function of its own in handler/. Read the first two:
//
//   write_call        write_call.cc         Admit -> Propose -> WaitApply -> Answer
//   read_call         serve_read.cc         Admit -> [WaitRead] -> Serve -> Answer
//   renew_call        lease_renewal.cc      Admit -> Renew -> Refresh -> Answer
//   login_call        auth_calls.cc         Admit -> WaitRead -> CheckPassword -> (a write) -> Confirm -> Answer
//   auth_call         auth_calls.cc         users and roles
//   lease_query_call  lease_calls.cc        a lease's time to live, and the list of leases
//   cluster_call      cluster_calls.cc      the members
//   maintenance_call  maintenance_calls.cc  status, alarms, defragmentation and backups
//
// All kinds share one struct and one enum of phases, and each uses a small part of them.
//
//   also in: handler/, ../lane.cc
//   from: etcd server/etcdserver/v3_server.go (Put, Range, processInternalRaftRequestOnce)
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "auth/tokens.h"
#include "base/containers/copy_on_write.h"
#include "base/containers/sequence.h"
#include "base/field_reflection.h"
#include "base/result.h"
#include "mvcc/txn.h"
#include "proto/raftpb.h"
#include "proto/rpc/rpc.h"
#include "server/maintenance/backend_defrag.h"
#include "server/simulator/lane.h"
#include "server/simulator/packet.h"
#include "server/writes/backend_commit.h"

namespace orrery::server {

// The state of a Maintenance.Snapshot call, which streams the committed backend file in 32 KiB messages and then its
// SHA-256.
struct SnapshotStream {
  std::optional<CommitFrame> commit;
  Sequence<Blob> blocks;
  std::uint64_t sent = 0;  // blocks sent so far

  ORRERY_FIELDS(commit, blocks, sent);
  friend bool operator==(const SnapshotStream&, const SnapshotStream&) = default;
};

// A read that has opened its transaction, and has not read yet.
struct HeldRead {
  mvcc::ReadTxn txn;
  std::uint64_t auth_revision = 0;  // when it was authorized

  ORRERY_FIELDS(txn, auth_revision);
  friend bool operator==(const HeldRead&, const HeldRead&) = default;
};

struct HandlerLane {
  enum class [[nodiscard]] Phase : std::uint8_t {
    Admit,           // authenticate and validate the call
    Propose,         // give the request an ID, and propose it to Raft
    WaitApply,       // wait until the apply lane hands over the response
    WaitRead,        // wait until the read lane has confirmed that the store is current
    Serve,           // answer from this member's own state
    CheckPassword,   // compare a login's password with the stored hash
    Confirm,         // check that no user or role has changed since CheckPassword
    Renew,           // find the lease on the primary lessor
    WaitRevoked,     // wait until an expired lease is revoked
    Refresh,         // restart the lease's time
    Forward,         // send the call to the leader
    WaitPeer,        // wait for the leader's answer
    WaitLeader,      // wait until a leadership transfer is complete
    Defrag,          // copy the backend into a new file (backend_defrag.h)
    SnapshotCommit,  // commit the backend before a backup
    SnapshotSend,    // send one message of the backend's file
    Answer,          // send the response or the error, and end
    CatchUp,         // wait until the entries that were committed on arrival are applied
    Read             // the second half of Serve, only for a read that is held
  };
  Phase phase = Phase::Admit;

  // -- Every call
  Address client;          // the caller: a client, a forwarding member, or 0 for this one
  std::uint64_t call = 0;  // the caller's number for the call
  rpc::Request request;
  std::string token;    // the auth token that came with it
  auth::AuthInfo user;  // the user that the token belongs to
  Nanos deadline;       // when the member gives up
  bool woken = false;   // the apply lane or the read lane has released it
  rpc::Response response;
  std::optional<Error> error;            // if set, it is sent instead of the response
  std::optional<Nanos> client_deadline;  // if the client has chosen one

  // -- A call that goes through the log
  std::uint64_t request_id = 0;       // identifies the proposal when its entry is applied
  Phase after_apply = Phase::Answer;  // the phase that follows a successful WaitApply

  // -- Only for calls other than a plain read or write
  std::optional<rpc::Request> proposal;      // if set, it is proposed instead of `request`
  std::optional<raftpb::ConfChange> change;  // if set, this membership change is proposed
  NodeId changed;                            // the member that `change` adds
  std::uint64_t password_revision = 0;       // the auth revision at CheckPassword
  // For a NOSPACE alarm, the ID of the request that is refused once the alarm is raised, or 0.
  std::uint64_t wakes = 0;
  Address forwarded_to;  // the member to which the call was forwarded
  Nanos retry_at;
  std::optional<Nanos> dials_until;  // while it tries to connect to `forwarded_to`
  Index awaited;  // the commit index at which CatchUp began; 0 = the call has not been there
  std::optional<DefragFrame> defrag;
  std::optional<SnapshotStream> snapshot;
  std::optional<CopyOnWrite<HeldRead>> held_read;

  // Reports whether the member made this call itself, so that no client waits for it.
  bool is_own() const { return client.no == 0; }
  bool is_of_client() const { return client.kind == Address::Kind::Client; }

  // -- The simulator's bookkeeping: what digests cover
  template <class F>
  void fields(F&& f) const {
    f("phase", phase), f("client", client), f("call", call), f("request", request),
        f("token", token);
    f("who", user), f("proposal", proposal), f("change", change), f("changed", changed);
    f("defrag", defrag), f("snapshot", snapshot), f("after_apply", after_apply);
    f("password_revision", password_revision), f("request_id", request_id), f("wakes", wakes);
    f("asked", forwarded_to), f("retry_at", retry_at), f("deadline", deadline), f("woken", woken);
    f("error", error), f("response", response);
    if (awaited != Index(0)) f("awaited", awaited);
    if (held_read) f("held_read", *held_read);
    if (client_deadline) f("client_deadline", *client_deadline);
    if (dials_until) f("dials_until", *dials_until);
  }
  friend bool operator==(const HandlerLane&, const HandlerLane&) = default;
};
std::string_view to_text(HandlerLane::Phase phase);

// Says which main function serves a call. The kind follows from the request, and is not stored.
enum class CallKind : std::uint8_t {
  Write,
  Read,
  Renewal,
  Login,
  Auth,
  LeaseQuery,
  Cluster,
  Maintenance
};
CallKind kind_of_call(const rpc::Request& request);

// Runs one phase, in the main function of the call's kind.
void run_handler(Context& context, std::uint64_t no);
Readiness handler_readiness(const ConstContext& context, const HandlerLane& handler);
// Reports whether the handler's next phase needs the backend's read tx.
bool reads_backend(const HandlerLane& handler);
// Hands an entry's outcome to the handler that proposed it, if that is on this member and still waiting.
void wake_handler(Context& context, std::uint64_t request_id, const std::optional<Error>& error,
                  const rpc::Response& response);
// The header that each response begins with.
rpc::ResponseHeader header(const Context& context, std::int64_t revision);
// Fills in a response's header, and keeps the revision that it already has.
void fill_header(const Context& context, rpc::Response& response);

// -- calls/own_calls.cc
// Starts a handler for a request that the member makes itself, such as revoking an expired lease. Returns its number.
std::uint64_t begin_own_call(Context& context, rpc::Request request);
// Proposes a NOSPACE alarm for this member. `wakes` is the request to answer afterward, or 0.
void raise_no_space(Context& context, std::uint64_t wakes);

// -- leases/lease_renewal.cc
// Rechecks the renewals that wait for an expired lease to be revoked.
void touch_renewals(Context& context);

// -- calls/forwarding.cc
// Handles another member's answer to a call that this member made or forwarded.
void receive_peer_answer(Context& context, const Address& from, const CallAnswer& answer);

}  // namespace orrery::server
