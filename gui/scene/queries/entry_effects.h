// Relates Raft entries to the revisions that they created. etcd records no such link, but entries and
// revisions are in the same order and an entry creates at most one revision, so the link can be
// recovered by comparing the requests with the records. Where that is not possible, nothing is claimed.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "base/containers/range_search.h"
#include "server/member.h"

namespace orrery::scene {

// The request in an entry; none for a configuration change or a new leader's empty entry.
std::optional<rpc::InternalRequest> request_in(const raftpb::Entry& entry);
// The keys that a request may write, in either branch of a transaction.
std::vector<Interval> written_ranges(const rpc::Request& request);
// The keys that a request's key and range_end stand for.
Interval interval_of(const Blob& key, const Blob& range_end);

// The store's revision, including a transaction that is being applied.
std::int64_t newest_revision(const server::VolatileState& memory);
// The first changes of one revision; empty if it has been compacted away.
std::vector<mvccpb::KeyValue> changes_of(const backend::Backend& backend, std::int64_t revision,
                                         std::size_t max_changes);

// For the newest applied entries, back to about `first`: the revision that each created, or 0 if it
// created none.
std::map<std::uint64_t, std::int64_t> recent_effects(const server::VolatileState& memory,
                                                     std::uint64_t first);
// Both return 0 if there is none or it cannot be told.
std::uint64_t entry_of_revision(const server::VolatileState& memory, std::int64_t revision);
std::int64_t revision_of_entry(const server::VolatileState& memory, std::uint64_t index);

}  // namespace orrery::scene
