#include "real_etcd/diagnose/identity_check.h"

#include <algorithm>
#include <set>
#include <utility>

#include "base/text.h"
#include "datadir/entry_payload.h"
#include "proto/rpc/rpc.h"
#include "real_etcd/diagnose/member_list.h"
#include "real_etcd/diagnose/start_check.h"

namespace orrery::diagnose {
namespace {

std::string as_far_as(const DirectoryScan& one) {
  return text("{} has entries up to {}", one.path_or_name(), committed(one).value());
}

// Describes how two copies of one member's directory relate.
IdentityMismatch copies(std::span<const DirectoryScan> members, std::size_t a, std::size_t b) {
  const DirectoryScan& one = members[a];
  const DirectoryScan& other = members[b];
  IdentityMismatch out{
      .summary = text("{} and {} are the same member", one.name, other.name),
      .why = text("Both directories belong to member {:x}. ", one.identity.node.value()),
      .advice = keep_copies_of(members)};
  const auto divergence = parting_of(one, other);
  if (divergence) {
    const std::string where = divergence->entry != Index(0)
                                  ? text("entry {}", divergence->entry.value())
                                  : text("revision {}", divergence->revision);
    out.why += text(
        "A member has run on each directory since the copy was made, and they differ from {} on.",
        where);
    out.agreement_groups = {.sides = {{a}, {b}}, .parting = *divergence};
  } else if (committed(one) == committed(other)) {
    out.why += "They have the same data.";
  } else {
    const bool is_first_older = committed(one) < committed(other);
    const DirectoryScan& older = is_first_older ? one : other;
    out.why +=
        text("{} is the older copy: {}, {}, and the entries that both have are identical.",
             older.path_or_name(), as_far_as(older), as_far_as(is_first_older ? other : one));
  }
  out.advice.what =
      "Start only one of them, never both: etcd would treat the two directories as one member "
      "that loses acknowledged entries. If the copy has overwritten another member's directory, "
      "that member has no "
      "data of its own: remove it from the cluster and add it again, with an empty directory.";
  std::set<NodeId> distinct;
  for (const DirectoryScan& each : members) distinct.insert(each.identity.node);
  const std::size_t voters = voter_count(members, everyone(members));
  if (members.size() >= voters && distinct.size() <= voters / 2) {
    out.advice.what +=
        " That needs a quorum, which these directories do not have: first start the one that you "
        "keep with --force-new-cluster.";
  }
  out.advice.rests_on = text("both logs name member {:x}.", one.identity.node.value());
  out.advice.caveat = "one directory is only a copy for inspection: then leave it where it is.";
  return out;
}

// Stores with the same initial history were restored from the same snapshot.
IdentityMismatch clusters(std::span<const DirectoryScan> members, std::size_t a, std::size_t b) {
  IdentityMismatch out{.summary = "the directories belong to different clusters"};
  for (const DirectoryScan& one : members) {
    if (one.identity.cluster == 0) continue;
    out.why +=
        text("{}{} of {:x}", out.why.empty() ? "" : ", ", one.path_or_name(), one.identity.cluster);
  }
  out.why += ".";
  const DirectoryScan& one = members[a];
  const DirectoryScan& other = members[b];
  if (!one.store.is_readable || !other.store.is_readable) return out;
  constexpr std::int64_t kFirst = 2;  // the revision of the first change ever
  const std::int64_t differs = difference_of_stores(one, other);
  const std::int64_t known = std::max({one.store.compacted, other.store.compacted, kFirst});
  const std::int64_t last = std::min(one.store.revision, other.store.revision);
  if (last < known || (differs != 0 && differs <= known)) return out;
  out.why += text(
      " However, {} and {} have the same keys up to revision {}: both were restored from one "
      "snapshot, or one is a copy of the other, and they have been separate clusters since.",
      one.path_or_name(), other.path_or_name(), differs == 0 ? last : differs - 1);
  out.agreement_groups = {.sides = {{a}, {b}}, .parting = {.revision = differs}};
  out.advice = keep_copies_of(members);
  out.advice.what =
      "Keep both clusters, but let clients write to only one. Agree on that cluster with the "
      "owners of the keys that differ, and copy into it the keys that only the other cluster has.";
  out.advice.rests_on =
      "both stores start with the same history, and neither log shows which cluster should be in "
      "use.";
  out.advice.caveat = "one cluster is only a test cluster: then none of its data needs to be kept.";
  return out;
}

// Whether the store's revision is higher than its log can explain. Each entry with a request adds at most one revision.
bool has_more_than_its_log(const DirectoryScan& one) {
  const bool has_all = one.log.first == Index(1) && one.log.last >= one.store.applied;
  if (!has_all || !one.store.is_readable || one.store.applied == Index(0)) return false;
  std::int64_t max_revision = 1;
  for (Index at(1); at <= one.store.applied; ++at) {
    const EntryMark& mark = one.log.mark(at);
    const bool has_request = mark.type == raftpb::EntryType::Normal && mark.digest >> 32U != 0;
    if (has_request) ++max_revision;
  }
  return one.store.revision > max_revision;
}

// Counts the puts that cannot have been rejected, each of which must have created a revision.
std::int64_t count_certain_puts(const DirectoryScan& one, Index from, Index to) {
  if (one.store.auth_revision > 1 || !one.store.alarms.empty()) return 0;
  std::int64_t out = 0;
  for (const raftpb::Entry& entry : entries_between(one.disk, from, to)) {
    if (entry.type != raftpb::EntryType::Normal || entry.data.view().empty()) continue;
    const auto payload = datadir::decode_payload(entry.data.view());
    const auto* put = payload ? get_if<rpc::PutRequest>(&payload->request) : nullptr;
    if (put != nullptr && put->lease == LeaseId(0) && !put->ignore_lease && !put->ignore_value)
      ++out;
  }
  return out;
}

}  // namespace

// A restore sets the consistent index to the number of members.
bool has_restored_store_only(const DirectoryScan& one) {
  const std::uint64_t applied = one.store.applied.value();
  if (one.log.last_term <= Term(1) || began_with_restore(one.log)) return false;
  if (applied == 0 || applied > one.store.members.size()) return false;
  return std::cmp_greater(one.store.revision, applied) || has_more_than_its_log(one);
}

bool was_restored_beside(const DirectoryScan& one, const DirectoryScan& other) {
  if (began_with_restore(one.log) && !began_with_restore(other.log) && has_more_than_its_log(one) &&
      other.log.first == Index(1) && other.log.last_term > Term(1)) {
    return true;
  }
  if (!has_more_than_its_log(one) || other.store.applied <= one.store.applied) return false;
  const bool are_alike = other.log.first == Index(1) && other.log.last >= other.store.applied &&
                         other.log.mark(one.store.applied) == one.log.mark(one.store.applied);
  return are_alike && other.store.revision - one.store.revision <
                          count_certain_puts(other, one.store.applied + 1, other.store.applied);
}

Which largest_cluster(std::span<const DirectoryScan> members) {
  const auto ids_of = [](const DirectoryScan& one) {
    return std::pair(one.identity.cluster, one.identity.node);
  };
  Which out;
  for (const DirectoryScan& one : members) {
    Which peers = everyone(members);
    std::erase_if(peers, [&](std::size_t i) {
      return members[i].identity.cluster != one.identity.cluster ||
             std::ranges::count(members, ids_of(members[i]), ids_of) > 1;
    });
    if (peers.size() > out.size()) out = std::move(peers);
  }
  return out;
}

std::optional<IdentityMismatch> strangers_in(std::span<const DirectoryScan> members) {
  for (std::size_t b = 0; b < members.size(); ++b) {
    if (members[b].identity.node == NodeId(0)) continue;
    for (std::size_t a = 0; a < b; ++a) {
      if (members[a].identity.node == NodeId(0)) continue;
      const datadir::Identity& one = members[a].identity;
      const datadir::Identity& other = members[b].identity;
      if (one.cluster != other.cluster) return clusters(members, a, b);
      if (one.node == other.node) return copies(members, a, b);
    }
  }
  return std::nullopt;
}

}  // namespace orrery::diagnose
