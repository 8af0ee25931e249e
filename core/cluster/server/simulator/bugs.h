// Holds the code that exists only to reproduce etcd's historical bugs (docs/reference/museum.md). Nothing here runs on
// a correct member: each function is called under `if (context.has_bug(Bug::Name))`, at the place where etcd had the
// bug. A bug that only skips a line of the correct code has no function here. The `unsafe_` functions are just as
// wrong, and run only if a user has switched a safety rule off.
#pragma once

#include <string>
#include <vector>

#include "server/context.h"

namespace orrery::server {

// -- Without a safety rule

// Acknowledges a put that is only proposed, with the revision that it would get if it were applied next.
void unsafe_answer_now(const Context& context, HandlerLane& handler);
// Treats the entries that a Ready appends as committed.
void unsafe_commit_all(raft::Ready& ready);

// -- Applying entries

// These two return true if an entry that took no batch tx lock fails to advance the consistent index: a refused or
// empty entry (etcd #13937), or one that succeeds without a transaction (etcd #14382). A snapshot can then get ahead of
// the index, and the member cannot restart.
bool bug_forgets_failed_entry(const Context& context, const raftpb::Entry& entry);
bool bug_forgets_txless_entry(const Context& context, const raftpb::Entry& entry);
// Returns true for a request that lists alarms, which takes no lock in etcd 3.5 and so triggers etcd #14382.
bool bug_takes_no_lock(const rpc::Request& request);
// Ends a transaction that cannot continue, to release its locks before the panic. Half of it then reaches the disk, and
// a restart skips the rest (etcd #18749).
void bug_commit_half_of_txn(Context& context);
// Removes a transaction's reads on a member where no caller waits. That also removes the errors that they would cause,
// so this member applies a transaction that the caller's member refuses (etcd #18667).
rpc::InternalRequest bug_strip_ranges(rpc::InternalRequest request);
// Puts a revoked lease's keys in an order that differs between members, like Go's map iteration (etcd #6558).
void bug_shuffle_keys(const Context& context, std::vector<Blob>& keys);
// Returns true if the request is a revocation that etcd 3.2 applies without the permission check that 3.3 makes. In a
// mixed cluster, one member applies an entry that another rejects, and their stores diverge (etcd #11689).
bool bug_revokes_unchecked(const Context& context, const rpc::Request& request);

// -- Membership

// Lets an update of a member's peer URLs overwrite its learner flag as well (etcd #21694).
void bug_overwrite_learner_flag(Membership& members, const raftpb::ConfChange& change);
// The next three are etcd #20340. A replayed promotion looks for its member in the backend's list, which is ahead of
// the log, so a member that was removed later stays a learner in the v2 store. A later change can then be refused on
// replay only, and the attributes of the member that it added leave half a record, on which the next change panics.
bool bug_skips_promotion(const Context& context, const raftpb::ConfChange& change);
void bug_replay_attributes(Context& context, const raftpb::Entry& entry);
const Membership& bug_members_to_validate(const Context& context, bool is_new);

// -- Snapshots and defragmentation

// Returns true while a defragmentation holds the batch tx lock. It has locked only the old file, so a snapshot is
// installed regardless, and whichever of the two renames comes last decides what the member opens (etcd #20271).
bool bug_ignores_defrag_lock(const ConstContext& context);
// Panics if a failed defragmentation has left the backend without its transactions (etcd #18842).
void bug_use_nil_backend_tx(const Context& context);
// The same for a range, if it has to fetch a record.
void bug_read_from_nil_tx(const Context& context, const rpc::Response& response);

}  // namespace orrery::server
