#include "why/state_names.h"

#include <algorithm>
#include <array>
#include <optional>
#include <string_view>

#include "base/text.h"
#include "narration/plain_names.h"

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
    {"applied", "applied index"},
    {"consistent", "consistent index"},
    {"consistent_in_tx", "consistent index in the open txn"},
    {"consistent_on_disk", "consistent index on disk"},
    {"consistent_term", "consistent term"},
    {"watches.watchers[*].min_revision", "next revision for the watcher"},
    {"watches.streams[*].next_id", "next watch ID"},
    {"streams[*].stream.unsent", "watch response to send"},
    {"streams[*].stream.outbox[0]", "watch response to send"},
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
    {"apply.error", "error for the entry"},
    {"apply.work.keys[0]", "first key to delete"},
    {"handlers[*].error", "error for the request"},
    {"handlers[*].who.username", "user for the request"},
    {"handlers[*].response.TTL", "TTL in the response"},
    {"compact.jobs[0].job.keep.revisions[*]", "entry in the list of revisions to keep"},
    {"backend.batch[5][*]", "backend write for member *"},  // Bucket::Members
});

// By the beginning of a path. The first match wins.
constexpr auto kComponentNames = std::to_array<StateName>({
    {"raft_lane", "Raft loop"},
    {"raft", "Raft state"},
    {"apply", "apply loop"},
    {"read", "read loop"},
    {"handlers", "request handler"},
    {"compact", "compaction"},
    {"store", "MVCC store"},
    {"backend", "backend"},
    {"watches", "watcher list"},
    {"streams", "watch stream"},
    {"lessor", "lessor"},
    {"auth", "auth store"},
    {"membership", "member list"},
    {"disk", "disk"},
    {"messages", "network"},
    {"", "memory"},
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
  if (key.contains("].")) return std::nullopt;
  if (const std::size_t at = name.find('*'); at != std::string::npos) name.replace(at, 1, key);
  return name;
}

std::optional<std::string> field_name(std::string_view path) {
  for (const StateName& field : kFieldNames) {
    if (auto name = name_if_matched(field, path)) return name;
  }
  return std::nullopt;
}

std::string_view component_name(std::string_view path) {
  const auto is_in = [&](const StateName& one) { return path.starts_with(one.path); };
  return std::ranges::find_if(kComponentNames, is_in)->name;
}

// "stores_hash" for "compact.jobs[0].job.stores_hash". A key in brackets may have dots of its own.
std::string_view last_field(std::string_view path) {
  const std::size_t closed = path.rfind("].");
  if (closed != std::string_view::npos) path.remove_prefix(closed + 2);
  return path.substr(path.rfind('.', path.find('[')) + 1);
}

// A struct's fields and raw bytes mean nothing without the code. A key's revisions, "{2, 7 deleted}", do.
bool is_readable(std::string_view value) {
  const bool is_struct = value.size() > 1 && value[0] == '{' && value[1] > '9';
  return !is_struct && !value.starts_with("0x") && value != "different" && value != "present" &&
         !value.starts_with("State");
}

bool is_nothing(std::string_view value) {
  return value == "missing" || value == "none";
}

}  // namespace

std::string state_name(std::string_view path) {
  return field_name(path).value_or(text("{} in the {}", last_field(path), component_name(path)));
}

narration::WordedFact difference_fact(const StateDifference& difference, const sim::World& world) {
  if (difference.member == 0)
    return {"fix-changes-messages", "with the fix, other messages are in flight"};
  if (const std::optional<std::string> field = field_name(difference.path)) {
    const narration::Operand state{"state", narration::with_plain_names(*field, world)};
    const auto shown = [&](const std::string& value) {
      if (difference.path.contains(".error") && !is_nothing(value)) return text("\"{}\"", value);
      return difference.path.ends_with(".vote") && value == "0"
                 ? std::string("none")
                 : narration::with_plain_names(value, world);
    };
    if (is_readable(difference.here) && is_readable(difference.with_fix)) {
      return {"fix-changes",
              "{n}'s {state} is {here}; with the fix it is {there}",
              {state, {"here", shown(difference.here)}, {"there", shown(difference.with_fix)}}};
    }
    if (is_nothing(difference.here))
      return {"fix-adds", "{n} has no {state}; with the fix it has one", {state}};
    if (is_nothing(difference.with_fix))
      return {"fix-removes", "with the fix, {n} has no {state}", {state}};
  }
  const std::string part =
      field_name(difference.path).value_or(std::string(component_name(difference.path)));
  return {kVagueDifference,
          "with the fix, {n}'s {state} is different after this step",
          {{"state", narration::with_plain_names(part, world)}}};
}

}  // namespace orrery::explain
