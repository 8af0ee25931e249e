// Declares what the phases in apply_lane.cc call in this folder. Internal to the server.
//   in: the sources that are named below
#pragma once

#include "server/context.h"

namespace orrery::server {

// -- apply_plan.cc: decides what a request will do, and chooses the lane's next phase
void plan_request(Context& context, const rpc::InternalRequest& request);
// Ends the current entry with an error and without a change.
void refuse(ApplyLane& lane, Error error);

// -- apply_checks.cc: the checks before a request reaches the store, in etcd's order: Corrupt, NoSpace, Auth, Quota
Result<void> may_apply(const Context& context, const rpc::InternalRequest& request);
// The handlers use the next three as well. The quota is also checked before a proposal, and a read-only transaction
// or a lease renewal bypasses the log, so the member that serves it must authorize it.
bool fits_quota(const Context& context, const rpc::Request& request);
Result<void> may_run_txn(const Context& context, const auth::AuthInfo& user,
                         const rpc::TxnRequest& txn);
Result<void> may_write_lease_keys(const Context& context, const auth::AuthInfo& user, LeaseId id);

// -- apply_services.cc: applies an entry about leases, users, members or alarms; writes hold the batch tx lock
void apply_service(Context& context, const rpc::InternalRequest& request);

// -- apply_conf_change.cc. `is_new` is false for an entry that the backend already has.
void apply_conf_change(Context& context, const raftpb::Entry& entry, bool is_new);

// -- apply_snapshots.cc: the phases before and after a job's entries
// Reports whether the front job has a snapshot that is not installed yet.
bool must_install(const ApplyLane& lane);
void begin_job(Context& context);
void install(Context& context);
void end_job(Context& context);
void decide(Context& context);
void commit_first(Context& context);
void after_snapshot(Context& context);
void commit_merge(Context& context);
void merge(Context& context);

// -- apply_trace.cc: etcd's "apply request took too long"
// Reports whether an entry that took this long is recorded.
bool is_traced(const Context& context, Nanos took);
void trace_if_slow(Context& context, const raftpb::Entry& entry);

}  // namespace orrery::server
