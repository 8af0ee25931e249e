#include "narration/key_and_entry_format.h"

#include <algorithm>
#include <array>
#include <utility>

#include "base/overloaded.h"
#include "base/strings/plural.h"
#include "base/text.h"
#include "base/uncoded_errors.h"
#include "datadir/entry_payload.h"
#include "narration/plain_names.h"
#include "proto/codec.h"
#include "proto/raftpb.h"
#include "server/membership/membership.h"
#include "sim/world_lookups.h"

namespace orrery::narration {
namespace {

constexpr std::size_t kMaxErrorWordCount = 10;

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

std::string describe_put(const rpc::PutRequest& put) {
  const std::string key = shown_key(put.key);
  return put.ignore_value ? key : text("{} = {}", key, shown(put.value));
}

std::int64_t revision_of(const rpc::Response& response) {
  const rpc::ResponseHeader* header = rpc::header_of(response);
  return header == nullptr ? 0 : header->revision;
}

std::string deleted_text(const rpc::DeleteRangeRequest& request,
                         const rpc::DeleteRangeResponse& response) {
  const bool one = request.range_end.empty();
  if (response.deleted == 0) {
    return text("there was no {} to delete", one ? shown_key(request.key) : std::string("key"));
  }
  const std::int64_t revision = response.header.revision;
  if (one) return text("{} is deleted, revision {}", shown_key(request.key), revision);
  const auto count = static_cast<std::uint64_t>(response.deleted);
  return text("{} deleted, revision {}", count_text(count, "key"), revision);
}

std::string decided_text(const rpc::TxnRequest& request, const rpc::TxnResponse& response) {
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

std::string describe_lease_response(const rpc::LeaseResponse& response) {
  if (const auto* grant = get_if<rpc::LeaseGrantResponse>(&response)) {
    return text("lease {} granted, TTL {} s", describe_lease(grant->id), grant->ttl);
  }
  if (const auto* kept = get_if<rpc::LeaseKeepAliveResponse>(&response)) {
    if (kept->ttl <= 0) return text("there is no lease {}", describe_lease(kept->id));
    return text("lease {} renewed, TTL {} s", describe_lease(kept->id), kept->ttl);
  }
  if (const auto* left = get_if<rpc::LeaseTimeToLiveResponse>(&response)) {
    if (left->ttl < 0) return text("there is no lease {}", describe_lease(left->id));
    return text("lease {} has {} s left", describe_lease(left->id), left->ttl);
  }
  return {};
}

std::string found_text(const rpc::RangeRequest& request, const rpc::RangeResponse& response) {
  if (response.count == 0) {
    const bool one = request.range_end.empty();
    return text("there is no {}", one ? shown_key(request.key) : std::string("such key"));
  }
  if (response.count == 1 && response.kvs.size() == 1 && !request.keys_only) {
    const mvccpb::KeyValue& pair = response.kvs.front();
    return text("{} = {}, revision {}", shown_key(pair.key), shown(pair.value), pair.mod_revision);
  }
  const auto count = static_cast<std::uint64_t>(response.count);
  // The header has the store's revision, even for a read of an older one.
  const std::int64_t revision = request.revision > 0 ? request.revision : response.header.revision;
  // The count ignores a limit and the revision filters.
  if (response.kvs.size() != count) {
    return text("{} and a count of {}, as of revision {}", count_text(response.kvs.size(), "key"),
                count, revision);
  }
  return text("{}, as of revision {}", count_text(count, "key"), revision);
}

std::string describe_change(const sim::World& world, const raftpb::Entry& entry) {
  const auto change = raftpb::decode<raftpb::ConfChange>(entry.data);
  if (entry.type != raftpb::EntryType::ConfChange || !change) return "new members";
  std::uint32_t no = number_of(world, change->node_id);
  const auto context = server::parse_change_context(change->context.view());
  if (no == 0 && context && !context->member.peer_urls.empty()) {
    no = server::number_of_url(context->member.peer_urls.front());
  }
  const std::string member_name = no == 0 ? "a member" : text("n{}", no);
  if (context && context->is_promote) return "promote " + member_name;
  switch (change->type) {
    case raftpb::ConfChangeType::AddNode: return "add " + member_name;
    case raftpb::ConfChangeType::RemoveNode: return "remove " + member_name;
    case raftpb::ConfChangeType::UpdateNode: return "move " + member_name;
    case raftpb::ConfChangeType::AddLearnerNode: return "add learner " + member_name;
  }
  return {};
}

// requires: the text has that many
std::string_view last_characters(std::string_view text, std::size_t count) {
  std::size_t from = text.size();
  while (count > 0) {
    if (begins_character(text[--from])) --count;
  }
  return text.substr(from);
}

}  // namespace

std::string cut(std::string_view text, std::size_t max_characters) {
  std::size_t characters = 0;
  std::size_t end = 0;  // where to truncate, leaving room for "..."
  for (std::size_t i = 0; i < text.size(); ++i) {
    if (!begins_character(text[i])) continue;
    if (characters + 3 == max_characters) end = i;
    if (++characters > max_characters) return std::string(text.substr(0, end)) + "...";
  }
  return std::string(text);
}

std::string shown(BytesView bytes) {
  if (bytes.empty()) return "\"\"";
  constexpr std::size_t kEnough = 100;  // more bytes than 18 UTF-8 characters can take
  std::size_t size = std::min(bytes.size(), kEnough);
  while (size > 0 && size < bytes.size() && !begins_character(bytes[size])) --size;
  const std::string printable = plain(bytes.substr(0, size));
  const std::string out =
      cut(printable.empty() ? "0x" + hex(bytes.substr(0, kMaxCharacters)) : printable);
  // A workload pads its values with dots, which say no more than the three that mark a cut.
  return out == printable || !out.ends_with("...")
             ? out
             : out.substr(0, out.find_last_not_of('.') + 1) + "...";
}

std::string shown_key(BytesView key, std::size_t max_characters) {
  if (key.empty()) return shown(key);
  std::string printable = plain(key);
  if (printable.empty()) printable = "0x" + hex(key);
  if (static_cast<std::size_t>(std::ranges::count_if(printable, begins_character)) <=
      max_characters)
    return printable;
  // A start of only a few characters would say nothing.
  const std::size_t head = max_characters > kMaxCharacters ? max_characters / 4 : 0;
  // A path loses whole segments, because "...fault/web" would read as another name.
  const std::string_view end = last_characters(printable, max_characters - 3);
  const std::size_t slash = end.find('/');
  if (slash < end.size() - 1) return "..." + std::string(end.substr(slash));
  if (printable[printable.size() - end.size() - 1] == '/') return "..." + std::string(end);
  return cut(printable, head + 3).append(last_characters(printable, max_characters - head - 3));
}

std::string describe_range(BytesView key, BytesView range_end) {
  const BytesView zero("\0", 1);
  if (range_end.empty()) return shown_key(key);
  const bool from_first = key.empty() || key == zero;
  if (range_end == zero) return from_first ? "all keys" : shown_key(key) + " and on";
  if (ends_prefix(key, range_end)) return shown_key(key) + "*";
  return text("{} to {}", shown_key(key), shown_key(range_end));
}

std::string span_text(Index first, Index last) {
  if (first >= last) return text("entry {}", last.value());
  const std::string_view between = first + 1 == last ? "and" : "to";
  return text("entries {} {} {}", first.value(), between, last.value());
}

std::string time_text(Nanos time) {
  const std::int64_t millis = time.value() / 1'000'000;
  if (time.value() < 1'000'000) return text("{} us", time.value() / 1'000);
  if (millis % 1'000 == 0) return text("{} s", millis / 1'000);
  if (millis < 1'000) return text("{} ms", millis);
  return text("{}.{} s", millis / 1'000, millis % 1'000 / 100);
}

std::string describe_lease(LeaseId lease) {
  return text("{:x}", lease.value());
}

std::string describe_error(const Error& error) {
  std::string_view message = without_grpc_wrapper(error.detail);
  for (const std::string_view prefix : {"etcdserver: ", "mvcc: ", "auth: ", "raft: "}) {
    if (message.starts_with(prefix)) message.remove_prefix(prefix.size());
  }
  std::size_t count = 0;
  for (std::size_t i = 0; i < message.size(); ++i) {
    if (message[i] != ' ' || ++count != kMaxErrorWordCount) continue;
    // Prefer to cut at the end of the first sentence.
    return std::string(message.substr(0, std::min(i, message.find(". "))));
  }
  return std::string(message);
}

std::string describe_operation(const rpc::PutRequest& put, const OperationSpelling& spelling) {
  const std::string out = "put " + spelling.keys(put.key, {});
  return put.ignore_value ? out : out + " " + spelling.value(put.value);
}

std::string describe_operation(const rpc::RangeRequest& get, const OperationSpelling& spelling) {
  return "get " + spelling.keys(get.key, get.range_end);
}

std::string describe_operation(const rpc::DeleteRangeRequest& erase,
                               const OperationSpelling& spelling) {
  return text("{} {}", spelling.delete_verb, spelling.keys(erase.key, erase.range_end));
}

std::string_view compare_target_text(rpc::CompareTarget target) {
  constexpr std::array kTargets{"version", "create", "mod", "value", "lease"};
  const auto at = static_cast<std::size_t>(target);
  return at < kTargets.size() ? kTargets[at] : "?";
}

std::string_view compare_sign_text(rpc::CompareResult result) {
  constexpr std::array kSigns{"=", ">", "<", "!="};
  const auto at = static_cast<std::size_t>(result);
  return at < kSigns.size() ? kSigns[at] : "?";
}

std::string describe_request(const rpc::Request& request) {
  if (const auto* put = get_if<rpc::PutRequest>(&request)) return describe_operation(*put);
  if (const auto* get = get_if<rpc::RangeRequest>(&request)) return describe_operation(*get);
  if (const auto* gone = get_if<rpc::DeleteRangeRequest>(&request))
    return describe_operation(*gone);
  if (holds_alternative<rpc::TxnRequest>(request)) return "a transaction";
  if (const auto* compact = get_if<rpc::CompactionRequest>(&request)) {
    return text("compact {}", compact->revision);
  }
  if (const auto* revoke = part<rpc::LeaseRevokeRequest, rpc::LeaseRequest>(request)) {
    return "revoke lease " + describe_lease(revoke->id);
  }
  if (const auto* keep = part<rpc::LeaseKeepAliveRequest, rpc::LeaseRequest>(request)) {
    return "renew lease " + describe_lease(keep->id);
  }
  if (const auto* grant = part<rpc::LeaseGrantRequest, rpc::LeaseRequest>(request)) {
    return text("a lease of {} s", grant->ttl);
  }
  return std::string(server::name_of(request));
}

std::string describe_request(const sim::World& world, const rpc::Request& request) {
  const std::string out = describe_request(request);
  return holds_alternative<rpc::LeaseRequest>(request) ? with_plain_names(out, world) : out;
}

std::string request_label(const sim::World& world, const rpc::Request& request) {
  const std::string printable = describe_request(world, request);
  std::string label = cut(printable);
  if (label == printable) return label;
  const auto with_key = [](const std::string& verb, BytesView key) {
    return verb + shown_key(key, kMaxCharacters - verb.size());
  };
  if (const auto* put = get_if<rpc::PutRequest>(&request)) return with_key("put ", put->key);
  const auto* range = get_if<rpc::RangeRequest>(&request);
  if (range != nullptr && range->range_end.empty()) return with_key("get ", range->key);
  const auto* gone = get_if<rpc::DeleteRangeRequest>(&request);
  if (gone != nullptr && gone->range_end.empty()) return with_key("del ", gone->key);
  return label;
}

std::string describe_entry(const sim::World& world, const raftpb::Entry& entry) {
  if (entry.type != raftpb::EntryType::Normal) return describe_change(world, entry);
  if (!world.config().program.empty()) return cut(entry.data.view());
  if (entry.data.empty()) return text("no-op of term {}", entry.term.value());
  const auto request = datadir::decode_payload(entry.data.view());
  if (!request) return "v2 request";
  if (const auto* put = get_if<rpc::PutRequest>(&request->request)) return describe_put(*put);
  if (const auto* version =
          part<rpc::ClusterVersionSetRequest, rpc::ClusterRequest>(request->request)) {
    return "version " + version->version;
  }
  if (part<rpc::ClusterMemberAttrSetRequest, rpc::ClusterRequest>(request->request) != nullptr) {
    return "member attributes";
  }
  return describe_request(request->request);
}

std::string describe_events(const std::vector<mvccpb::Event>& events) {
  if (events.empty()) return "no events";
  const mvccpb::KeyValue& last = events.back().kv;
  if (events.size() > 1) {
    return text("{}, up to revision {}", count_text(events.size(), "change"), last.mod_revision);
  }
  if (events.back().type == mvccpb::EventType::Delete) {
    return text("{} is deleted, revision {}", shown_key(last.key), last.mod_revision);
  }
  return text("{} = {}, revision {}", shown_key(last.key), shown(last.value), last.mod_revision);
}

namespace {

// External node programs have no revisions and report 0.
std::string without_revision(std::string printable) {
  for (const std::string_view end : {", revision 0", " at revision 0"}) {
    if (printable.ends_with(end)) printable.resize(printable.size() - end.size());
  }
  return printable;
}

std::string describe_write_result(const rpc::Request& request, const rpc::Response& response) {
  const std::int64_t revision = revision_of(response);
  if (const auto* put = get_if<rpc::PutRequest>(&request)) {
    return text("{} at revision {}", describe_put(*put), revision);
  }
  const auto* gone = get_if<rpc::DeleteRangeRequest>(&request);
  const auto* gone_answer = get_if<rpc::DeleteRangeResponse>(&response);
  if (gone != nullptr && gone_answer != nullptr) return deleted_text(*gone, *gone_answer);
  const auto* txn = get_if<rpc::TxnRequest>(&request);
  const auto* txn_answer = get_if<rpc::TxnResponse>(&response);
  if (txn != nullptr && txn_answer != nullptr) return decided_text(*txn, *txn_answer);
  if (const auto* compact = get_if<rpc::CompactionRequest>(&request)) {
    return text("compacted at revision {}", compact->revision);
  }
  const auto* lease = get_if<rpc::LeaseResponse>(&response);
  const std::string of_lease = lease == nullptr ? "" : describe_lease_response(*lease);
  return of_lease.empty() ? describe_request(request) + " succeeded" : of_lease;
}

}  // namespace

std::string describe_write(const rpc::Request& request, const rpc::Response& response) {
  std::string out = describe_write_result(request, response);
  return revision_of(response) == 0 ? without_revision(std::move(out)) : out;
}

std::string describe_read(const rpc::Request& request, const rpc::Response& response) {
  const auto* range = get_if<rpc::RangeRequest>(&request);
  const auto* found = get_if<rpc::RangeResponse>(&response);
  if (range == nullptr || found == nullptr) return describe_write(request, response);
  std::string out = found_text(*range, *found);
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

bool is_client_request(const raftpb::Entry& entry) {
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
  for (const server::VolatileState* memory : sim::all_running(world)) {
    const rpc::Member* known = memory->membership.find(id);
    if (known != nullptr && !known->peer_urls.empty()) {
      return server::number_of_url(known->peer_urls.front());
    }
  }
  return 0;
}

}  // namespace orrery::narration
