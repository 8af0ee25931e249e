// Works out a cluster's member list from several data directories, each of which may be outdated or incomplete.
#pragma once

#include <span>
#include <vector>

#include "real_etcd/diagnose/directory_scan.h"

namespace orrery::diagnose {

using MemberList = std::vector<datadir::MemberInfo>;

// Returns the members in the store, or else those in the newest .snap file, for a directory whose log cannot be used.
MemberList members_without_log(const DirectoryScan& one);

// Returns the list of the most advanced directory among `which`.
MemberList member_list(std::span<const DirectoryScan> all, const Which& which);

// Returns what any directory knows about a current or former member. Fields that none knows are empty.
datadir::MemberInfo member_info(std::span<const DirectoryScan> all, NodeId id);

// Whether the member is known to have peer URLs on which its peers panic.
bool has_invalid_peer_url(const datadir::MemberInfo& info);

// Returns the last valid peer URLs that any snapshot or log gives the member, or none.
std::vector<std::string> last_valid_peer_urls(std::span<const DirectoryScan> all, NodeId id);

// Returns the number of voters, as `which` know it.
std::size_t voter_count(std::span<const DirectoryScan> all, const Which& which);

// Returns how many of `which` are not learners in this list.
std::size_t voters_among(std::span<const DirectoryScan> all, const Which& which,
                         const MemberList& list);

// Returns the voters that were added, but have neither published a name nor a directory here.
MemberList unstarted_voters(std::span<const DirectoryScan> all, MemberList list);
// Whether the other voters are too few for a quorum.
bool needs_unstarted_voters(std::span<const DirectoryScan> all, const Which& which);
// Whether `by` has committed the removal of this member.
bool has_removed(const DirectoryScan& by, NodeId member);

// Whether that removal was written by --force-new-cluster.
bool has_forced_out(const DirectoryScan& by, NodeId member);

Which everyone(std::span<const DirectoryScan> all);

// Returns `which` without the members in `left_out`.
Which without(Which which, const Which& left_out);

}  // namespace orrery::diagnose
