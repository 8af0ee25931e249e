#include "real_etcd/diagnose/dropped_data.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "base/json.h"
#include "base/strings/excerpt.h"
#include "base/strings/plural.h"
#include "base/text.h"
#include "datadir/entry_payload.h"
#include "datadir/paths.h"
#include "proto/codec.h"
#include "proto/v2_request.h"
#include "real_etcd/diagnose/log_entry_key_changes.h"
#include "wal/log_reader.h"
#include "wal/snap.h"

namespace orrery::diagnose {
namespace {

// The v2 store has the members under /0, clients' keys under /1, and users and roles under /2.
void add_v2_path(std::string_view path, V2Data& out) {
  if (path.starts_with("/1/")) out.keys.emplace(path.substr(2));
  if (path.starts_with("/2/users/") || path.starts_with("/2/roles/")) out.has_users = true;
}

void add_v2_store(const Json& store, V2Data& out) {
  std::vector<const Json*> left{json_member(store, "Root")};
  while (!left.empty()) {
    const Json* const node = left.back();
    left.pop_back();
    if (node == nullptr) continue;
    const Json* const children = json_member(*node, "Children");
    if (children == nullptr || !children->is_object()) {
      add_v2_path(json_string_field(*node, "Path"), out);
      continue;
    }
    for (const Json& child : *children) left.push_back(&child);
  }
}

void follow_v2_request(const raftpb::Entry& entry, V2Data& out) {
  if (entry.type != raftpb::EntryType::Normal || datadir::decode_payload(entry.data)) return;
  const auto request = rpc::decode<rpc::V2Request>(entry.data);
  if (!request) return;
  if (request->method == "POST" || (request->method == "PUT" && !request->dir)) {
    add_v2_path(request->path, out);
  }
  // A delete with a condition may have failed.
  const bool is_certain = request->prev_value.empty() && request->prev_index == 0;
  if (request->method != "DELETE" || !is_certain || !request->path.starts_with("/1/")) return;
  const std::string key = request->path.substr(2);
  out.keys.erase(key);
  if (!request->recursive) return;
  out.keys.erase(out.keys.lower_bound(key + "/"), out.keys.lower_bound(key + "0"));  // '/' + 1
}

V2Data v2_data_of(const DirectoryScan& one) {
  V2Data out;
  Index from;
  for (const SnapScan& snap : one.snaps) {
    const auto read = wal::read_snap(one.disk, datadir::kSnapDir, snap.name);
    if (!read || snap.is_foreign) continue;
    add_v2_store(parse_json(read->data), out);
    from = snap.index;
    break;
  }
  for (wal::LogReader log(one.disk, datadir::kWalDir); log.next_segment();) {
    while (const wal::Located* const at = log.next()) {
      if (at->record.type != walpb::RecordType::Entry) continue;
      const auto entry = raftpb::decode<raftpb::Entry>(at->record.data);
      if (entry && entry->index > from) follow_v2_request(*entry, out);
    }
  }
  return out;
}

// `the keys "a", "b", "c" and 9 more`
std::string name_keys(const std::set<std::string>& keys) {
  constexpr std::size_t kMaxNamed = 5;
  std::vector<std::string> names;
  for (const std::string& key : keys) {
    if (names.size() < kMaxNamed) names.push_back(excerpt(key));
  }
  return text("{} {}{}", plural(keys.size(), "key"), joined(names, ", "),
              keys.size() > kMaxNamed ? text(" and {} more", keys.size() - kMaxNamed) : "");
}

// Returns a sentence about what the entries request, or nothing if no client would miss them.
std::string describe_requests(const std::vector<raftpb::Entry>& entries) {
  std::set<std::string> keys;
  for (const LogChange& change : changes_in(entries)) keys.insert(change.key);
  const auto others =
      static_cast<std::size_t>(std::ranges::count_if(entries, [](const raftpb::Entry& entry) {
        if (entry.type != raftpb::EntryType::Normal || entry.data.empty()) return false;
        const auto payload = datadir::decode_payload(entry.data);
        return payload && (holds_alternative<rpc::LeaseRequest>(payload->request) ||
                           holds_alternative<rpc::AuthRequest>(payload->request));
      }));
  std::vector<std::string> parts;
  if (!keys.empty()) parts.push_back("changes to the " + name_keys(keys));
  if (others > 0) parts.push_back(count_text(others, "lease or auth request"));
  return parts.empty() ? "" : text(" They include {}.", joined(parts, ", and "));
}

const DirectoryScan& with_newest_log(std::span<const DirectoryScan> members, const Which& which) {
  return members[std::ranges::max(which, {}, [&](std::size_t member) {
    return std::pair(members[member].log.last_term, members[member].log.last);
  })];
}

// Entries before the history's first mark are in its store, which the diagnosis has compared.
Index first_missing(const LogScan& log, const LogScan& history) {
  if (!log.entries.empty() && !history.entries.empty()) {
    const Index last = std::min(log.last, history.last);
    for (Index at = std::max(log.first, history.first); at <= last; ++at) {
      if (log.mark(at) != history.mark(at)) return at;
    }
  }
  return history.last + 1;
}

}  // namespace

bool has_requests_after(std::span<const DirectoryScan> members, const Which& which, Index reach) {
  const DirectoryScan& newest = with_newest_log(members, which);
  return newest.log.last > reach &&
         !describe_requests(entries_between(newest.disk, reach + 1, newest.log.last)).empty();
}

std::string describe_lost_commits(std::span<const DirectoryScan> members, const LogScan& history,
                                  Index up_to) {
  std::string out;
  for (const DirectoryScan& one : members) {
    const Index first = first_missing(one.log, history);
    const Index last = std::min(committed(one), up_to);
    if (first > last) continue;
    const std::string range = first == last ? text("entry {}", first.value())
                                            : text("entries {} to {}", first.value(), last.value());
    const std::string requests =
        one.log.last < first ? "" : describe_requests(entries_between(one.disk, first, last));
    out += text(" The repaired cluster lacks {}'s committed {}.{}", one.name, range, requests);
  }
  return out;
}

V2Data v2_data_in(std::span<const DirectoryScan> members, const Which& which) {
  V2Data out;
  for (const std::size_t member : which) {
    V2Data own = v2_data_of(members[member]);
    out.keys.merge(own.keys);
    out.has_users = out.has_users || own.has_users;
  }
  return out;
}

std::string describe_dropped(const V2Data& data) {
  std::vector<std::string> parts;
  if (!data.keys.empty()) parts.push_back("the v2 " + name_keys(data.keys));
  if (data.has_users) parts.emplace_back("the v2 users and roles");
  return text(
      "A restore keeps only v3 data, so it drops {}. They remain in the .snap files and logs of "
      "the .kept copies.",
      joined(parts, ", and "));
}

std::string describe_entries_after(std::span<const DirectoryScan> members, const Which& which,
                                   Index reach) {
  Index newest;
  for (const std::size_t member : which) newest = std::max(newest, committed(members[member]));
  const DirectoryScan& longest = with_newest_log(members, which);
  const Index last = longest.log.last;
  const std::string requests =
      last > reach ? describe_requests(entries_between(longest.disk, reach + 1, last)) : "";
  if (newest > reach) {
    const bool has_all = longest.log.first <= reach + 1 && last >= newest;
    return text("The entries after that, up to {}, are lost unless you have a newer snapshot.{}",
                std::max(newest, last).value(),
                requests.empty() && has_all ? " They change no v3 key." : requests);
  }
  if (requests.empty()) return "If there were later writes, only a newer snapshot can have them.";
  // etcd does not sync the commit index.
  return text(
      "{}'s log continues up to entry {}. Those entries may have been acknowledged, and are "
      "lost.{}",
      longest.name, last.value(), requests);
}

}  // namespace orrery::diagnose
