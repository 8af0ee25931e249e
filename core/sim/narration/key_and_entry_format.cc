#include "sim/narration/key_and_entry_format.h"

#include <algorithm>
#include <utility>

#include "base/overloaded.h"
#include "base/text.h"
#include "datadir/entry_payload.h"
#include "proto/codec.h"
#include "proto/raftpb.h"
#include "server/membership.h"
#include "sim/world_lookups.h"

namespace orrery::narration {
namespace {

constexpr std::size_t kMostWordsOfError = 10;

bool begins_character(char byte) {
  return (static_cast<std::uint8_t>(byte) & 0xc0U) != 0x80U;
}

// Returns the bytes as one line of text, or an empty string if they are not printable.
std::string plain(BytesView bytes) {
  const std::string escaped = quoted(bytes);
  std::string out;
  for (std::size_t i = 1; i + 1 < escaped.size(); ++i) {
    if (escaped[i] != '\\') {
      out += escaped[i];
      continue;
    }
    const char letter = escaped[++i];
    if (letter == 'x') return {};
    if (letter != '"' && letter != '\\') out += '\\';
    out += letter;
  }
  return out;
}

bool ends_prefix(BytesView key, BytesView range_end) {
  return !key.empty() && rpc::prefix_end(key) == range_end;
}

std::string put_words(const rpc::PutRequest& put) {
  const std::string key = shown_key(put.key);
  return put.ignore_value ? key : text("{} = {}", key, shown(put.value));
}

std::int64_t revision_of(const rpc::Response& response) {
  const rpc::ResponseHeader* header = rpc::header_of(response);
  return header == nullptr ? 0 : header->revision;
}

std::string deleted_words(const rpc::DeleteRangeRequest& request,
                          const rpc::DeleteRangeResponse& response) {
  const bool one = request.range_end.empty();
  if (response.deleted == 0) {
    return text("there was no {} to delete", one ? shown_key(request.key) : std::string("key"));
  }
  const std::int64_t revision = response.header.revision;
  if (one) return text("{} is deleted, revision {}", shown_key(request.key), revision);
  const auto count = static_cast<std::uint64_t>(response.deleted);
  return text("{} deleted, revision {}", count_words(count, "key"), revision);
}

std::string decided_words(const rpc::TxnRequest& request, const rpc::TxnResponse& response) {
  if (request.compare.empty()) {
    return text("transaction applied, revision {}", response.header.revision);
  }
  return response.succeeded
             ? text("transaction compare succeeded, revision {}", response.header.revision)
             : "transaction compare failed";
}

template <class Message, class Group>
const Message* part(const rpc::Request& request) {
  return get_if<Message>(get_if<Group>(&request));
}

std::string lease_answer_words(const rpc::LeaseResponse& response) {
  if (const auto* grant = get_if<rpc::LeaseGrantResponse>(&response)) {
    return text("lease {} granted, TTL {} s", lease_words(grant->id), grant->ttl);
  }
  if (const auto* kept = get_if<rpc::LeaseKeepAliveResponse>(&response)) {
    if (kept->ttl <= 0) return text("lease {} has expired", lease_words(kept->id));
    return text("lease {} renewed, TTL {} s", lease_words(kept->id), kept->ttl);
  }
  if (const auto* left = get_if<rpc::LeaseTimeToLiveResponse>(&response)) {
    if (left->ttl < 0) return text("lease {} has expired", lease_words(left->id));
    return text("lease {} has {} s left", lease_words(left->id), left->ttl);
  }
  return {};
}

std::string found_words(const rpc::RangeRequest& request, const rpc::RangeResponse& response) {
  if (response.count == 0) {
    const bool one = request.range_end.empty();
    return text("there is no {}", one ? shown_key(request.key) : std::string("such key"));
  }
  if (response.count == 1 && response.kvs.size() == 1 && !request.keys_only) {
    const mvccpb::KeyValue& pair = response.kvs.front();
    return text("{} = {}, revision {}", shown_key(pair.key), shown(pair.value), pair.mod_revision);
  }
  const auto count = static_cast<std::uint64_t>(response.count);
  return text("{}, as of revision {}", count_words(count, "key"), response.header.revision);
}

std::string change_words(const sim::World& world, const raftpb::Entry& entry) {
  const auto change = raftpb::decode<raftpb::ConfChange>(entry.data);
  if (entry.type != raftpb::EntryType::ConfChange || !change) return "new members";
  std::uint32_t no = number_of(world, change->node_id);
  const auto context = server::parse_change_context(change->context.view());
  if (no == 0 && context && !context->member.peer_urls.empty()) {
    no = server::number_of_url(context->member.peer_urls.front());
  }
  const std::string who = no == 0 ? "a member" : text("n{}", no);
  if (context && context->is_promote) return "promote " + who;
  switch (change->type) {
    case raftpb::ConfChangeType::AddNode: return "add " + who;
    case raftpb::ConfChangeType::RemoveNode: return "remove " + who;
    case raftpb::ConfChangeType::UpdateNode: return "move " + who;
    case raftpb::ConfChangeType::AddLearnerNode: return "add learner " + who;
  }
  return {};
}

}  // namespace

std::string cut(std::string_view text, std::size_t most) {
  std::size_t characters = 0;
  std::size_t end = 0;  // where to truncate, leaving room for "..."
  for (std::size_t i = 0; i < text.size(); ++i) {
    if (!begins_character(text[i])) continue;
    if (characters + 3 == most) end = i;
    if (++characters > most) return std::string(text.substr(0, end)) + "...";
  }
  return std::string(text);
}

std::string shown(BytesView bytes) {
  if (bytes.empty()) return "\"\"";
  constexpr std::size_t kEnough = 100;  // more bytes than 18 UTF-8 characters can take
  std::size_t size = std::min(bytes.size(), kEnough);
  while (size > 0 && size < bytes.size() && !begins_character(bytes[size])) --size;
  const std::string words = plain(bytes.substr(0, size));
  return cut(words.empty() ? "0x" + hex(bytes.substr(0, kMostCharacters)) : words);
}

std::string shown_key(BytesView key, std::size_t most) {
  if (key.empty()) return shown(key);
  std::string words = plain(key);
  if (words.empty()) words = "0x" + hex(key);
  if (static_cast<std::size_t>(std::ranges::count_if(words, begins_character)) <= most)
    return words;
  // A start of only a few characters would say nothing.
  const std::size_t head = most > kMostCharacters ? most / 4 : 0;
  std::size_t tail = words.size();
  for (std::size_t kept = head + 3; kept < most;) {
    if (begins_character(words[--tail])) ++kept;
  }
  return cut(words, head + 3) + words.substr(tail);
}

std::string range_words(BytesView key, BytesView range_end) {
  const BytesView zero("\0", 1);
  if (range_end.empty()) return shown_key(key);
  const bool from_first = key.empty() || key == zero;
  if (range_end == zero) return from_first ? "all keys" : shown_key(key) + " and on";
  if (ends_prefix(key, range_end)) return shown_key(key) + "*";
  return text("{} to {}", shown_key(key), shown_key(range_end));
}

std::string span_words(Index first, Index last) {
  if (first >= last) return text("entry {}", last.value());
  const std::string_view between = first + 1 == last ? "and" : "to";
  return text("entries {} {} {}", first.value(), between, last.value());
}

std::string count_words(std::uint64_t count, std::string_view what) {
  return text("{} {}{}", count, what, count == 1 ? "" : "s");
}

std::string time_words(Nanos time) {
  const std::int64_t millis = time.value() / 1'000'000;
  if (time.value() < 1'000'000) return text("{} us", time.value() / 1'000);
  if (millis % 1'000 == 0) return text("{} s", millis / 1'000);
  if (millis < 1'000) return text("{} ms", millis);
  return text("{}.{} s", millis / 1'000, millis % 1'000 / 100);
}

std::string lease_words(LeaseId lease) {
  return text("{:x}", lease.value());
}

std::string error_words(const Error& error) {
  std::string_view words = error.detail;
  constexpr std::string_view kDescribed = " desc = ";  // gRPC's wrapper around the message
  const std::size_t described = words.find(kDescribed);
  if (words.starts_with("rpc error: ") && described != std::string_view::npos) {
    words.remove_prefix(described + kDescribed.size());
  }
  for (const std::string_view who : {"etcdserver: ", "mvcc: ", "auth: ", "raft: "}) {
    if (words.starts_with(who)) words.remove_prefix(who.size());
  }
  std::size_t count = 0;
  for (std::size_t i = 0; i < words.size(); ++i) {
    if (words[i] != ' ' || ++count != kMostWordsOfError) continue;
    // Prefer to cut at the end of the first sentence.
    return std::string(words.substr(0, std::min(i, words.find(". "))));
  }
  return std::string(words);
}

std::string request_words(const rpc::Request& request) {
  if (const auto* put = get_if<rpc::PutRequest>(&request)) {
    return put->ignore_value ? "put " + shown_key(put->key)
                             : text("put {} {}", shown_key(put->key), shown(put->value));
  }
  if (const auto* range = get_if<rpc::RangeRequest>(&request)) {
    return "get " + range_words(range->key, range->range_end);
  }
  if (const auto* gone = get_if<rpc::DeleteRangeRequest>(&request)) {
    return "delete " + range_words(gone->key, gone->range_end);
  }
  if (holds_alternative<rpc::TxnRequest>(request)) return "a transaction";
  if (const auto* compact = get_if<rpc::CompactionRequest>(&request)) {
    return text("compact {}", compact->revision);
  }
  if (const auto* revoke = part<rpc::LeaseRevokeRequest, rpc::LeaseRequest>(request)) {
    return "revoke lease " + lease_words(revoke->id);
  }
  if (const auto* keep = part<rpc::LeaseKeepAliveRequest, rpc::LeaseRequest>(request)) {
    return "renew lease " + lease_words(keep->id);
  }
  if (const auto* grant = part<rpc::LeaseGrantRequest, rpc::LeaseRequest>(request)) {
    return text("a lease of {} s", grant->ttl);
  }
  return std::string(server::name_of(request));
}

std::string request_label(const rpc::Request& request) {
  const std::string words = request_words(request);
  std::string label = cut(words);
  if (label == words) return label;
  const auto with_key = [](const std::string& verb, BytesView key) {
    return verb + shown_key(key, kMostCharacters - verb.size());
  };
  if (const auto* put = get_if<rpc::PutRequest>(&request)) return with_key("put ", put->key);
  const auto* range = get_if<rpc::RangeRequest>(&request);
  if (range != nullptr && range->range_end.empty()) return with_key("get ", range->key);
  const auto* gone = get_if<rpc::DeleteRangeRequest>(&request);
  if (gone != nullptr && gone->range_end.empty()) return with_key("del ", gone->key);
  return label;
}

std::string entry_words(const sim::World& world, const raftpb::Entry& entry) {
  if (entry.type != raftpb::EntryType::Normal) return change_words(world, entry);
  if (!world.config().program.empty()) return cut(entry.data.view());
  if (entry.data.empty()) return text("no-op of term {}", entry.term.value());
  const auto request = datadir::decode_payload(entry.data.view());
  if (!request) return "v2 request";
  if (const auto* put = get_if<rpc::PutRequest>(&request->request)) return put_words(*put);
  if (const auto* version =
          part<rpc::ClusterVersionSetRequest, rpc::ClusterRequest>(request->request)) {
    return "version " + version->version;
  }
  if (part<rpc::ClusterMemberAttrSetRequest, rpc::ClusterRequest>(request->request) != nullptr) {
    return "member attributes";
  }
  return request_words(request->request);
}

std::string events_words(const std::vector<mvccpb::Event>& events) {
  if (events.empty()) return "no events";
  const mvccpb::KeyValue& last = events.back().kv;
  if (events.size() > 1) {
    return text("{}, up to revision {}", count_words(events.size(), "change"), last.mod_revision);
  }
  if (events.back().type == mvccpb::EventType::Delete) {
    return text("{} is deleted, revision {}", shown_key(last.key), last.mod_revision);
  }
  return text("{} = {}, revision {}", shown_key(last.key), shown(last.value), last.mod_revision);
}

namespace {

// External node programs have no revisions and report 0.
std::string without_revision(std::string words) {
  for (const std::string_view end : {", revision 0", " at revision 0"}) {
    if (words.ends_with(end)) words.resize(words.size() - end.size());
  }
  return words;
}

std::string words_of_write(const rpc::Request& request, const rpc::Response& response) {
  const std::int64_t revision = revision_of(response);
  if (const auto* put = get_if<rpc::PutRequest>(&request)) {
    return text("{} at revision {}", put_words(*put), revision);
  }
  const auto* gone = get_if<rpc::DeleteRangeRequest>(&request);
  const auto* gone_answer = get_if<rpc::DeleteRangeResponse>(&response);
  if (gone != nullptr && gone_answer != nullptr) return deleted_words(*gone, *gone_answer);
  const auto* txn = get_if<rpc::TxnRequest>(&request);
  const auto* txn_answer = get_if<rpc::TxnResponse>(&response);
  if (txn != nullptr && txn_answer != nullptr) return decided_words(*txn, *txn_answer);
  if (const auto* compact = get_if<rpc::CompactionRequest>(&request)) {
    return text("compacted at revision {}", compact->revision);
  }
  const auto* lease = get_if<rpc::LeaseResponse>(&response);
  const std::string of_lease = lease == nullptr ? "" : lease_answer_words(*lease);
  return of_lease.empty() ? request_words(request) + " succeeded" : of_lease;
}

}  // namespace

std::string written_words(const rpc::Request& request, const rpc::Response& response) {
  std::string out = words_of_write(request, response);
  return revision_of(response) == 0 ? without_revision(std::move(out)) : out;
}

std::string read_words(const rpc::Request& request, const rpc::Response& response) {
  const auto* range = get_if<rpc::RangeRequest>(&request);
  const auto* found = get_if<rpc::RangeResponse>(&response);
  if (range == nullptr || found == nullptr) return written_words(request, response);
  std::string out = found_words(*range, *found);
  return found->header.revision == 0 ? without_revision(std::move(out)) : out;
}

namespace {

bool writes(const std::vector<rpc::RequestOp>& ops) {
  return std::ranges::any_of(ops, [](const rpc::RequestOp& op) {
    if (const auto* inner = get_if<rpc::TxnRequest>(&op.request)) {
      return writes(inner->success) || writes(inner->failure);
    }
    return holds_alternative<rpc::PutRequest>(op.request) ||
           holds_alternative<rpc::DeleteRangeRequest>(op.request);
  });
}

template <class... Messages, class Group>
bool is_one_of(const Group& group) {
  return (holds_alternative<Messages>(group) || ...);
}

}  // namespace

bool is_write(const rpc::Request& request) {
  return visit(
      Overloaded{
          [](const rpc::RangeRequest&) { return false; },
          [](const rpc::TxnRequest& txn) { return writes(txn.success) || writes(txn.failure); },
          [](const rpc::LeaseRequest& lease) {
            return is_one_of<rpc::LeaseGrantRequest, rpc::LeaseRevokeRequest>(lease);
          },
          [](const rpc::AuthRequest& auth) {
            return !is_one_of<rpc::AuthStatusRequest, rpc::AuthenticateRequest,
                              rpc::AuthUserGetRequest, rpc::AuthUserListRequest,
                              rpc::AuthRoleGetRequest, rpc::AuthRoleListRequest>(auth);
          },
          [](const rpc::ClusterRequest& cluster) {
            return !is_one_of<rpc::MemberListRequest>(cluster);
          },
          [](const rpc::MaintenanceRequest& call) {
            if (const auto* alarm = get_if<rpc::AlarmRequest>(&call)) {
              return alarm->action != rpc::AlarmAction::Get;
            }
            return is_one_of<rpc::MoveLeaderRequest, rpc::DowngradeRequest>(call);
          },
          [](const auto& /*put, delete, compaction*/) { return true; }},
      request);
}

bool is_wanted(const raftpb::Entry& entry) {
  if (entry.type != raftpb::EntryType::Normal) return true;
  if (entry.data.empty()) return false;
  const auto request = datadir::decode_payload(entry.data.view());
  if (!request) return true;
  if (const auto* cluster = get_if<rpc::ClusterRequest>(&request->request)) {
    return !is_one_of<rpc::ClusterVersionSetRequest, rpc::ClusterMemberAttrSetRequest,
                      rpc::DowngradeInfoSetRequest>(*cluster);
  }
  return part<rpc::LeaseCheckpointRequest, rpc::LeaseRequest>(request->request) == nullptr;
}

std::uint32_t number_of(const sim::World& world, NodeId id) {
  const std::uint32_t no = world.number_of(id);
  if (no != 0) return no;
  for (const server::VolatileState* run : sim::all_running(world)) {
    const rpc::Member* known = run->membership.find(id);
    if (known != nullptr && !known->peer_urls.empty()) {
      return server::number_of_url(known->peer_urls.front());
    }
  }
  return 0;
}

}  // namespace orrery::narration
