// A handler is the lane that serves one call, from its arrival (on_call in receive.cc) to its response, as a gRPC
// goroutine does in etcd. A member has as many as it has calls in flight, including those that it makes itself, such as
// the revocation of an expired lease.
//
// There are eight kinds of call. Each has its own phases, variables and main function. Read the first two:
//
//   write_call        writes/write_call.cc              Admit -> Propose -> WaitApply -> Answer
//   read_call         reads/serve_read.cc               Admit -> [WaitRead] -> Serve -> Answer
//   renew_call        leases/lease_renewal.cc           Admit -> Renew -> Refresh -> Answer
//   login_call        auth/auth_calls.cc                Admit -> WaitRead -> CheckPassword -> a write
//                                                       -> Confirm -> Answer
//   auth_call         auth/auth_calls.cc                users and roles
//   lease_query_call  leases/lease_calls.cc             a lease's time to live, and the list of leases
//   cluster_call      membership/cluster_calls.cc       the members
//   maintenance_call  maintenance/maintenance_calls.cc  status, alarms, defragmentation and backups
//
//   also in: own_calls.cc, legacy/digests.cc
//   from: etcd server/etcdserver/v3_server.go (Put, Range, processInternalRaftRequestOnce)
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "auth/tokens.h"
#include "base/containers/tagged_union.h"
#include "base/field_reflection.h"
#include "base/result.h"
#include "proto/rpc/rpc.h"
#include "server/auth/auth_calls.h"
#include "server/leases/lease_calls.h"
#include "server/leases/lease_renewal.h"
#include "server/maintenance/maintenance_calls.h"
#include "server/membership/cluster_calls.h"
#include "server/reads/read_call.h"
#include "server/simulator/lane.h"
#include "server/simulator/packet.h"
#include "server/writes/write_call.h"

namespace orrery::server {

using CallKind = OneOf<WriteCall, ReadCall, RenewCall, LoginCall, AuthCall, LeaseQueryCall,
                       ClusterCall, MaintenanceCall>;

// Returns the kind of call that serves this request, at its first phase.
CallKind kind_of_call(const rpc::Request& request);

struct HandlerLane {
  // -- What has arrived
  Address client;          // the caller: a client, a forwarding member, or 0 for this one
  std::uint64_t call = 0;  // the caller's number for the call
  rpc::Request request;
  std::string token;                     // the auth token that came with it
  std::optional<Nanos> client_deadline;  // if the client has chosen one

  // -- How far it has come
  CallKind kind;        // with the phase, and the variables that only this kind has
  auth::AuthInfo user;  // whom the token belongs to
  Nanos deadline;       // when the member gives up
  std::uint64_t request_id =
      0;               // finds this handler when its entry is applied; 0 until it proposes
  bool woken = false;  // the apply lane or the read lane has released it

  // -- What will be sent
  rpc::Response response;
  std::optional<Error> error;  // if set, it is sent instead of the response

  // Reports whether the member made this call itself, so that no client waits for it.
  bool is_own() const { return client.no == 0; }
  bool is_of_client() const { return client.kind == Address::Kind::Client; }

  ORRERY_FIELDS(client, call, request, token, client_deadline, kind, user, deadline, request_id,
                woken, response, error);
  Digest digest() const;
  friend bool operator==(const HandlerLane&, const HandlerLane&) = default;
};

// Runs one phase, in the main function of the call's kind.
void run_handler(Context& context, std::uint64_t no);
Readiness handler_readiness(const ConstContext& context, const HandlerLane& handler);
// Reports whether the handler's next phase needs the backend's read tx.
bool reads_backend(const HandlerLane& handler);
// The header that each response begins with.
rpc::ResponseHeader header(const Context& context, std::int64_t revision);
// Fills in a response's header, and keeps the revision that it already has.
void fill_header(const Context& context, rpc::Response& response);

// Starts a handler for a request that the member makes itself, such as revoking an expired lease. Returns its number.
std::uint64_t begin_own_call(Context& context, rpc::Request request);
// Proposes a NOSPACE alarm for this member. `request_id` is the request to refuse afterward, or 0.
void raise_no_space(Context& context, std::uint64_t request_id);

}  // namespace orrery::server
