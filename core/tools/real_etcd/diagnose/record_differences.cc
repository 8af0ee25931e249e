#include "real_etcd/diagnose/record_differences.h"

#include <algorithm>
#include <array>
#include <iterator>
#include <map>
#include <set>
#include <utility>

#include "base/strings/excerpt.h"
#include "base/text.h"
#include "datadir/entry_payload.h"
#include "proto/codec.h"
#include "proto/rpc/rpc.h"
#include "real_etcd/diagnose/differing_key_scan.h"

namespace orrery::diagnose {
namespace {

using BucketRecords = std::map<Bytes, Bytes>;

// Up to 3.4, each member hashes a password with its own salt, so equal passwords have different hashes.
Bytes without_hash(BytesView user) {
  auto row = rpc::decode<rpc::UserRow>(user);
  if (!row) return Bytes(user);
  row->password = {};
  return rpc::encode(*row);
}

BucketRecords records_in(const DirectoryScan& one, backend::Bucket bucket) {
  BucketRecords out;
  for (auto at = backend::TreeCursor::seek(one.store.file, bucket); at.valid(); at.next()) {
    out.emplace(at.key(), bucket == backend::Bucket::AuthUsers ? without_hash(at.value())
                                                               : Bytes(at.value()));
  }
  return out;
}

std::string undecodable_text(BytesView value) {
  return "the undecodable record " + excerpt(value);
}

std::string lease_record_text(BytesView value) {
  const auto row = rpc::decode<rpc::LeaseRow>(value);
  if (!row) return undecodable_text(value);
  return text("a TTL of {} s{}", row->ttl,
              row->remaining_ttl == 0 ? "" : text(", checkpointed at {} s", row->remaining_ttl));
}

std::string user_record_text(BytesView value) {
  const auto row = rpc::decode<rpc::UserRow>(value);
  if (!row) return undecodable_text(value);
  std::vector<std::string> roles(row->roles.size());
  std::ranges::transform(row->roles, roles.begin(), excerpt);
  return (roles.empty() ? "no roles" : "the roles " + joined(roles, ", ")) +
         (row->options && row->options->no_password ? " and no password" : "");
}

std::string role_record_text(BytesView value) {
  const auto row = rpc::decode<rpc::RoleRow>(value);
  if (!row) return undecodable_text(value);
  std::vector<std::string> permissions;
  permissions.reserve(row->permissions.size());
  for (const rpc::Permission& one : row->permissions) {
    const char* const writing = one.type == rpc::PermissionType::Write ? "write" : "readwrite";
    const BytesView end = one.range_end.view();
    permissions.push_back(text("{} {}{}", one.type == rpc::PermissionType::Read ? "read" : writing,
                               quoted(one.key.view()), end.empty() ? "" : " to " + quoted(end)));
  }
  return permissions.empty() ? "no permissions" : joined(permissions, ", ");
}

std::string member_record_text(BytesView value) {
  const auto info = datadir::parse_member(value);
  if (!info) return undecodable_text(value);
  return text("the {} {} with peer URLs {} and client URLs {}",
              info->is_learner ? "learner" : "voter", quoted(info->name),
              quoted(joined(info->peer_urls, ",")), quoted(joined(info->client_urls, ",")));
}

struct ComparedBucket {
  backend::Bucket bucket;
  const char* kind;
  std::string (*describe)(BytesView value);
};

constexpr std::array<ComparedBucket, 4> kComparedBuckets{{
    {backend::Bucket::Lease, "lease", lease_record_text},
    {backend::Bucket::AuthUsers, "user", user_record_text},
    {backend::Bucket::AuthRoles, "role", role_record_text},
    {backend::Bucket::Members, "member", member_record_text},
}};

// Spells a lease's or a member's ID as etcdctl does.
std::string record_name(backend::Bucket bucket, const Bytes& key) {
  if (bucket == backend::Bucket::Lease) return hex(key);
  const bool is_id = bucket == backend::Bucket::Members &&
                     key.find_first_not_of("0123456789abcdef") == Bytes::npos;
  return is_id ? key : excerpt(key);
}

std::set<Bytes> differing_names(const BucketRecords& a, const BucketRecords& b) {
  std::vector<std::pair<Bytes, Bytes>> records;
  std::ranges::set_symmetric_difference(a, b, std::back_inserter(records));
  std::set<Bytes> out;
  for (auto& record : records) out.insert(std::move(record.first));
  return out;
}

// etcd 3.4 saves its applied index only with a change of a key, a user or a role. So a store may already have the
// effects of these later entries, which a replay does not apply unless it knows that they are committed.
struct UncountedChanges {
  std::set<std::string> leases = {};  // as record_name() spells them
  std::set<std::int64_t> compactions = {};
  bool enables_auth = false;

  void add_lease(LeaseId id) {
    leases.insert(text("{:016x}", static_cast<std::uint64_t>(id.value())));
  }

  void add(const rpc::Request& request) {
    if (const auto* one = get_if<rpc::CompactionRequest>(&request))
      compactions.insert(one->revision);
    if (get_if<rpc::AuthEnableRequest>(get_if<rpc::AuthRequest>(&request)) != nullptr)
      enables_auth = true;
    const auto* lease = get_if<rpc::LeaseRequest>(&request);
    if (const auto* one = get_if<rpc::LeaseGrantRequest>(lease)) add_lease(one->id);
    if (const auto* one = get_if<rpc::LeaseRevokeRequest>(lease)) add_lease(one->id);
    if (const auto* all = get_if<rpc::LeaseCheckpointRequest>(lease)) {
      for (const rpc::LeaseCheckpoint& one : all->checkpoints) add_lease(one.id);
    }
  }
};

// Looks in every log, because the store's own may have lost its end.
UncountedChanges changes_after(Index applied, std::span<const DirectoryScan> all) {
  constexpr std::uint64_t kMaxEntries = 10'000;
  UncountedChanges out;
  for (const DirectoryScan& one : all) {
    if (one.log.last <= applied) continue;
    const Index last = std::min(one.log.last, applied + kMaxEntries);
    for (const raftpb::Entry& entry : entries_between(one.disk, applied + 1, last)) {
      if (entry.type != raftpb::EntryType::Normal || entry.data.empty()) continue;
      if (const auto payload = datadir::decode_payload(entry.data.view()))
        out.add(payload->request);
    }
  }
  return out;
}

RecordDifference describe_records(const ComparedBucket& row, const DirectoryScan& one,
                                  const DirectoryScan& other, bool compares_values,
                                  const UncountedChanges& excused) {
  constexpr std::size_t kMaxNamed = 5;
  const BucketRecords own = records_in(one, row.bucket);
  const BucketRecords others = records_in(other, row.bucket);
  std::set<Bytes> keys = differing_names(own, others);
  if (row.bucket == backend::Bucket::Lease)
    std::erase_if(keys, [&](const Bytes& key) { return excused.leases.contains(hex(key)); });
  if (!compares_values) {
    std::erase_if(keys,
                  [&](const Bytes& key) { return own.contains(key) && others.contains(key); });
  }
  std::vector<std::string> names;
  std::vector<std::string> details;
  for (const Bytes& key : keys) {
    if (names.size() == kMaxNamed) break;
    const auto held_by = [&](const BucketRecords& records) {
      const auto found = records.find(key);
      return found == records.end() ? "no record" : row.describe(found->second);
    };
    names.push_back(record_name(row.bucket, key));
    details.push_back(text("For {} {}, {} has {}, and {} has {}.", row.kind, names.back(), one.name,
                           held_by(own), other.name, held_by(others)));
  }
  if (keys.size() > kMaxNamed) names.push_back(text("and {} more", keys.size() - kMaxNamed));
  return {
      .kind = text("{}s", row.kind), .names = joined(names, ", "), .details = joined(details, " ")};
}

bool has_auth_enabled(const StoreScan& store) {
  const auto flag = backend::find_row(store.file, backend::Bucket::Auth, "authEnabled");
  return flag && Bytes(*flag) == "\1";
}

std::string settings_text(const StoreScan& store) {
  return text("authentication {} and the compact revision {}",
              has_auth_enabled(store) ? "enabled" : "disabled", scheduled_compaction(store));
}

bool differ_in_settings(const StoreScan& a, const StoreScan& b, const UncountedChanges& excused) {
  if (has_auth_enabled(a) != has_auth_enabled(b) && !excused.enables_auth) return true;
  const auto [earlier, later] = std::minmax({scheduled_compaction(a), scheduled_compaction(b)});
  return earlier != later && !excused.compactions.contains(later);
}

// 3.4 does not save its applied index with a membership change, so there the logs must agree too.
bool were_found_level(const DirectoryScan& one, const DirectoryScan& other) {
  return one.store.applied == other.store.applied &&
         (!one.store.version.starts_with("3.4") || one.log.last == other.log.last);
}

std::vector<RecordDifference> differences_except(const UncountedChanges& excused,
                                                 const ReplayedMember& one,
                                                 const ReplayedMember& other) {
  const bool are_level = were_found_level(*one.found, *other.found);
  std::vector<RecordDifference> out;
  for (const ComparedBucket& row : kComparedBuckets) {
    if (row.bucket != backend::Bucket::Members) {
      // The TTL that a grant or a checkpoint stores depends on flags, which a replay does not know.
      const bool compares_values = are_level || row.bucket != backend::Bucket::Lease;
      out.push_back(
          describe_records(row, *one.replayed, *other.replayed, compares_values, excused));
    } else if (are_level) {
      out.push_back(describe_records(row, *one.found, *other.found, true, excused));
    }
  }
  std::erase_if(out, [](const RecordDifference& found) { return found.details.empty(); });
  const std::string own = settings_text(one.replayed->store);
  const std::string others = settings_text(other.replayed->store);
  if (differ_in_settings(one.replayed->store, other.replayed->store, excused)) {
    out.push_back({.kind = "metadata",
                   .names = "authentication or compaction",
                   .details = text("{} has {}, and {} has {}.", one.found->name, own,
                                   other.found->name, others)});
  }
  return out;
}

}  // namespace

std::vector<RecordDifference> record_differences(const ReplayedMember& one,
                                                 const ReplayedMember& other,
                                                 std::span<const DirectoryScan> all) {
  std::vector<RecordDifference> out = differences_except({}, one, other);
  const StoreScan& store = one.replayed->store;
  if (out.empty() || !store.version.starts_with("3.4")) return out;
  return differences_except(changes_after(store.applied, all), one, other);
}

}  // namespace orrery::diagnose
