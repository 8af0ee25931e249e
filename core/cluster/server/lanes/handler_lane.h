// A handler lane serves one client call, from its arrival (on_call in member.cc) to its response, like a gRPC handler
// goroutine. Proposals that a member makes on its own also get one. Writes go through Raft. A serializable read is
// served immediately, and a linearizable one waits for the read lane. handler_lane.cc has the KV service, and the
// other handler files have Lease, Auth, Cluster and Maintenance.
//   also in: request_checks.cc and the other handler_*.cc, as said below
//   from: etcd server/etcdserver/v3_server.go (Put, Range, processInternalRaftRequestOnce)
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "auth/tokens.h"
#include "base/containers/sequence.h"
#include "base/field_reflection.h"
#include "base/result.h"
#include "proto/raftpb.h"
#include "proto/rpc/rpc.h"
#include "server/lane.h"
#include "server/lanes/backend_commit.h"
#include "server/lanes/backend_defrag.h"
#include "server/packet.h"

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

// The phases; Admit chooses among the others. A put takes those with a star.
// * Admit          who asks (waits until its token can be known), is the request sound, does apply keep up?
// * Propose        raft takes the proposal (waits for a leader)
// * WaitApply      until apply hands over the answer, or the request timeout
//   WaitRead       until the read lane releases it
//   Serve          an answer from the member's own state
//   CheckPassword  compare with the stored hash; propose the token
//   Confirm        the auth revision is still the one of CheckPassword; otherwise there again
//   Renew          the primary (who counts the leases' time) finds the lease
//   WaitRevoked    an expired lease is on its way out: until it is gone, or this member is the primary no longer
//   Refresh        look again: the lease may be gone; otherwise it has its whole time
//   Forward        ask the leader instead (waits for one)
//   WaitPeer       until the leader answers, or it is time to ask again
//   WaitLeader     until the leadership has moved, looked at each tick
//   Defrag         (backend_defrag.h) the file is copied into a new one, all locks held
//   SnapshotCommit (backend_commit.h) what is pending goes into the file
//   SnapshotSend   one message of the file
// * Answer         send, and end
struct HandlerLane {
  enum class Phase : std::uint8_t {
    Admit,
    Propose,
    WaitApply,
    WaitRead,
    Serve,
    CheckPassword,
    Confirm,
    Renew,
    WaitRevoked,
    Refresh,
    Forward,
    WaitPeer,
    WaitLeader,
    Defrag,
    SnapshotCommit,
    SnapshotSend,
    Answer
  };
  Phase phase = Phase::Admit;
  Address client;  // number 0 = this member itself; another member = it forwards a call
  std::uint64_t call = 0;
  rpc::Request request;
  std::string token;
  auth::AuthInfo who;
  std::optional<rpc::Request> proposal;      // what goes into the log instead of `request`
  std::optional<raftpb::ConfChange> change;  // or this does
  NodeId changed;                            // the member that `change` adds
  std::optional<DefragFrame> defrag;
  std::optional<SnapshotStream> snapshot;
  Phase after_apply = Phase::Answer;
  std::uint64_t password_revision = 0;  // the auth revision at CheckPassword
  std::uint64_t request_id = 0;         // of the proposal
  // The member's own: which waiter learns afterwards that space is out; 0 = none
  std::uint64_t wakes = 0;
  Address asked;  // WaitPeer: whom
  Nanos retry_at;
  Nanos deadline;
  bool woken = false;  // apply or the read lane is done with it
  std::optional<Error> error;
  rpc::Response response;

  // Made by begin_own_call: no client waits for it.
  bool is_own() const { return client.no == 0; }

  ORRERY_FIELDS(phase, client, call, request, token, who, proposal, change, changed, defrag,
                snapshot, after_apply, password_revision, request_id, wakes, asked, retry_at,
                deadline, woken, error, response);
  friend bool operator==(const HandlerLane&, const HandlerLane&) = default;
};
std::string_view to_text(HandlerLane::Phase phase);

Readiness handler_readiness(const ConstContext& look, const HandlerLane& handler);
void run_handler(Context& context, std::uint64_t no);
// The call ends so: its next phase is Answer.
void answer(HandlerLane& handler, rpc::Response response);
void refuse(HandlerLane& handler, Error error);
void refuse(HandlerLane& handler, Errc why);  // in etcd's words
// Suspends the handler until the read lane releases it.
void await_read(Context& context, std::uint64_t no, HandlerLane& handler);
// The answer to a waiting handler of this member, if there is one.
void wake_handler(Context& context, std::uint64_t request_id, const std::optional<Error>& error,
                  const rpc::Response& response);
// A call of the member's own; its handler's number.
std::uint64_t begin_own_call(Context& context, rpc::Request request);
// Proposes a NOSPACE alarm for this member. `wakes` is the waiter to answer afterward, or 0.
void raise_no_space(Context& context, std::uint64_t wakes);

// -- request_checks.cc
// Authenticates, authorizes and validates the call, and fills in `who`.
Result<void> check_call(Context& context, HandlerLane& handler);
// Returns the error that the client sees. Old releases do not translate a maintenance call's refusal to a gRPC error.
Error as_told(const Context& context, const rpc::Request& request, Error error);

// -- handler_services.cc: calls of the services beside KV
void admit_service(Context& context, std::uint64_t no, HandlerLane& handler);
// Returns the request as it goes into the log, for example with a hashed password or a chosen lease ID.
rpc::Request proposal_of(Context& context, const HandlerLane& handler);
void check_password(Context& context, HandlerLane& handler);
void confirm_token(Context& context, HandlerLane& handler);
void renew(Context& context, std::uint64_t no, HandlerLane& handler);
// A renewal waits for the lease's grant to be applied, if that is committed.
bool is_grant_under_way(const ConstContext& look, const HandlerLane& handler);
// Renewals that wait for the end of a lease are looked at again.
void touch_renewals(Context& context);
void refresh(Context& context, HandlerLane& handler);
void forward(Context& context, std::uint64_t no, HandlerLane& handler);
// The answer of a member that was asked in a client's place.
void receive_peer_answer(Context& context, const Address& from, const CallAnswer& answer);
// Fills in the response, or the error.
void serve_service(Context& context, HandlerLane& handler);

// -- handler_cluster.cc: of those, Cluster and Maintenance
void admit_cluster(Context& context, std::uint64_t no, HandlerLane& handler);
void serve_cluster(Context& context, HandlerLane& handler);
void wait_leader(Context& context, HandlerLane& handler);

// -- Timeouts
// The connection to the peer has carried since before `start`.
bool active_before(const VolatileState& run, NodeId id, Nanos start);
// Returns the most specific timeout error that the member can determine for a proposal.
Errc why_timed_out(const Context& context, const HandlerLane& handler);

// -- handler_snapshot.cc
Readiness snapshot_commit_readiness(const ConstContext& look, const HandlerLane& handler);
void snapshot_commit(Context& context, std::uint64_t no, HandlerLane& handler);
void snapshot_send(Context& context, HandlerLane& handler);

}  // namespace orrery::server
