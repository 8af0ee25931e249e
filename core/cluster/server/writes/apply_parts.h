// Declares what the phases in apply_lane.cc call, in this folder and in others. Internal to the server.
//   in: the sources that are named below
#pragma once

#include "server/context.h"

namespace orrery::server {

using ApplyPhase = ApplyLane::Phase;

// Whether the current entry needs another Change phase.
enum class Writes : std::uint8_t { Remain, Done };

// -- apply_plan.cc: the Begin phase. These return the lane's next phase.
// For an entry above the consistent index.
ApplyPhase plan_entry(Context& context, const raftpb::Entry& entry);
// For an entry that the backend already has.
ApplyPhase skip_entry(Context& context, const raftpb::Entry& entry);
// Ends the current entry with an error and without a change.
ApplyPhase refuse(ApplyLane& lane, Error error);

// -- apply_checks.cc
// Makes the checks before a request reaches the store, in etcd's order: Corrupt, NoSpace, Auth.
Result<void> may_apply(const Context& context, const rpc::InternalRequest& request);
bool is_grant(const rpc::Request& request);
// A handler also checks the quota, before it proposes.
bool fits_quota(const Context& context, const rpc::Request& request);
// Fails the current entry, which is over the quota. Returns true if its caller gets the error only after the alarm has
// been raised.
bool defer_answer_until_alarm(Context& context);

// -- apply_other.cc
bool only_reads(const rpc::Request& request);
// Plans any request but a put, a delete or a transaction.
ApplyPhase plan_other(Context& context, const rpc::InternalRequest& request);

// -- apply_auth.cc
Result<void> authorize_entry(const Context& context, const auth::AuthInfo& user,
                             const rpc::Request& request);
// A JWT or a certificate can name a user that has no record. Only the calls that need root look for one.
Result<void> require_user(const Context& context, const auth::AuthInfo& user);
Result<void> require_root(const Context& context, const auth::AuthInfo& user);
// A read-only transaction and a lease renewal bypass the log, so their handlers use these two as well.
Result<void> may_run_txn(const Context& context, const auth::AuthInfo& user,
                         const rpc::TxnRequest& txn);
Result<void> may_write_lease_keys(const Context& context, const auth::AuthInfo& user, LeaseId id);

// -- apply_leases.cc
Result<rpc::Response> grant_lease(Context& context, const rpc::LeaseGrantRequest& request);
void move_lease(Context& context, const mvccpb::KeyValue& kv);
ApplyPhase plan_revocation(Context& context, const rpc::InternalRequest& entry);
Writes revoke_next(Context& context, RevocationWork& work);
void promote_lessor(Context& context);

// -- apply_compaction.cc
ApplyPhase plan_compaction(ApplyLane& lane, const rpc::InternalRequest& entry);
void schedule_compaction(Context& context, const CompactionWork& work);
// A physical compaction is answered once its records are gone.
bool is_answered_by_compact_lane(const ApplyLane& lane);

// -- apply_services.cc: applies an entry about leases, users, members or alarms; writes hold the batch tx lock
void apply_service(Context& context, const ServiceWork& work);

// -- apply_conf_change.cc. `is_new` is false for an entry that the backend already has.
// Sets the lane's `commit` if the backend must be committed next.
void apply_conf_change(Context& context, const raftpb::Entry& entry, bool is_new);

// -- apply_snapshots.cc: the phases before and after a job's entries
ApplyPhase snapshots_between_jobs(Context& context, ApplyLane& lane);
// Reports whether Begin has a snapshot to install or send, instead of an entry to apply.
bool is_snapshot_next(const ApplyLane& lane);
ApplyPhase turn_to_snapshot(Context& context);
ApplyPhase end_job(Context& context);
Readiness between_jobs_readiness(const ConstContext& context);

// -- apply_trace.cc: etcd's "apply request took too long", and notes
// Reports whether an entry that took this long is recorded.
bool is_traced(const Context& context, Nanos took);
void trace_if_slow(Context& context, const raftpb::Entry& entry);
void note_committed_entries(const Context& context, const std::vector<raftpb::Entry>& entries);
void note_change(const Context& context, const mvccpb::KeyValue& kv);
void note_sent(const Context& context, const watch::Sent& sent);
void note_applied(const Context& context, const raftpb::Entry& entry);

}  // namespace orrery::server
