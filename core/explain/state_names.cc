#include "explain/state_names.h"

#include <algorithm>
#include <array>
#include <optional>
#include <string_view>

#include "base/text.h"

namespace orrery::explain {
namespace {

struct StateName {
  std::string_view path;
  std::string_view name;
};

static_assert(static_cast<int>(backend::Bucket::Members) == 5);

// A `*` in a path matches an index or key, and stands for it in the name.
constexpr auto kFieldNames = std::to_array<StateName>({
    {"status", "status"},
    {"store.index.keys[*]", "key index entry for *"},
    {"store.current_revision", "revision"},
    {"consistent", "consistent index"},
    {"consistent_in_tx", "saved consistent index"},
    {"consistent_on_disk", "consistent index on disk"},
    {"consistent_term", "consistent term"},
    {"watches.watchers[*].min_revision", "next revision for the watcher"},
    {"watches.streams[*].next_id", "next watch ID"},
    {"streams[*].stream.unsent", "next watch response"},
    {"streams[*].stream.outbox[0]", "next watch response"},
    {"lessor.leases[*].checkpoint", "next checkpoint of lease *"},
    {"lessor.leases[*].queued", "next expiry check of lease *"},
    {"lessor.leases[*]", "lease *"},
    {"membership.members[*].isLearner", "learner flag for member *"},
    {"membership.members[*]", "record of member *"},
    {"auth.cache[*]", "permission cache for *"},
    {"raft.state.term", "term"},
    {"raft.state.vote", "vote"},
    {"raft.state.log.committed", "commit index"},
    {"raft.state.role.progress[*]", "replication progress for member *"},
    {"raft.state.messages[*]", "outgoing message"},
    {"raft.state.after_append[*]", "outgoing reply"},
    {"raft_lane.phase", "next step in its Raft loop"},
    {"read.phase", "next step in its read loop"},
    {"apply.phase", "next step in its apply loop"},
    {"apply.install.phase", "next step in installing the snapshot"},
    {"apply.keys[0]", "first key to delete"},
    {"handlers[*].phase", "next step for the request"},
    {"handlers[*].error", "error for the request"},
    {"handlers[*].response.TTL", "TTL in the response"},
    {"compact.jobs[0].job.keep.revisions[*]", "entry in the list of revisions to keep"},
    {"backend.batch[5][*]", "backend write for member *"},  // Bucket::Members
    {"disk.names.cached[*]", "inode for the file *"},
    {"disk.names.durable[*]", "fsynced inode for the file *"},
    {"disk.names.unordered", "rename that a crash can undo"},
});

// By the beginning of a path. The first match wins.
constexpr auto kComponentNames = std::to_array<StateName>({
    {"raft_lane", "Raft loop"},
    {"raft", "Raft state"},
    {"apply", "apply loop"},
    {"handlers", "request handler"},
    {"compact", "compaction"},
    {"store", "MVCC store"},
    {"backend", "backend"},
    {"watches", "watchers"},
    {"streams", "watch stream"},
    {"lessor", "leases"},
    {"auth", "users and roles"},
    {"membership", "member list"},
    {"disk", "files"},
    {"", "state"},
});

std::optional<std::string> name_if_matched(const StateName& field, std::string_view path) {
  std::string name(field.name);
  const std::size_t star = field.path.find('*');
  if (star == std::string_view::npos)
    return field.path == path ? std::optional(name) : std::nullopt;
  const std::string_view suffix = field.path.substr(star + 1);
  if (!path.starts_with(field.path.substr(0, star)) || !path.substr(star).ends_with(suffix))
    return std::nullopt;
  const std::string_view key = path.substr(star, path.size() - star - suffix.size());
  if (key.find("].") != std::string_view::npos) return std::nullopt;
  if (const std::size_t at = name.find('*'); at != std::string::npos) name.replace(at, 1, key);
  return name;
}

}  // namespace

std::optional<std::string> state_name(std::string_view path) {
  for (const StateName& field : kFieldNames) {
    if (auto name = name_if_matched(field, path)) return name;
  }
  return std::nullopt;
}

std::string difference_clause(const StateDifference& difference) {
  const std::string& path = difference.path;
  const std::string values =
      text("is {}; with the fix it is {}", difference.here, difference.with_fix);
  if (difference.member == 0) return text("The network's {} {}", path, values);
  if (const auto name = state_name(path))
    return text("n{}'s {} {}", difference.member, *name, values);
  const StateName& component = *std::ranges::find_if(
      kComponentNames, [&](const StateName& one) { return path.starts_with(one.path); });
  return text("In n{}'s {}, `{}` {}", difference.member, component.name, path, values);
}

}  // namespace orrery::explain
