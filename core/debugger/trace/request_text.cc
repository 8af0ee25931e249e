#include "trace/request_text.h"

#include <algorithm>

#include "base/overloaded.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "narration/key_and_entry_format.h"
#include "server/membership/membership.h"

namespace orrery::trace {
namespace {

using narration::describe_range;
using narration::shown;

std::string get_text(const rpc::RangeRequest& get) {
  std::string out = narration::describe_operation(get);
  const auto add = [&](std::string_view flag, std::int64_t revision) {
    if (revision > 0) out += text(" --{} {}", flag, revision);
  };
  add("rev", get.revision);
  add("min-mod-rev", get.min_mod_revision);
  add("max-mod-rev", get.max_mod_revision);
  add("min-create-rev", get.min_create_revision);
  add("max-create-rev", get.max_create_revision);
  return get.serializable ? out + " (serializable)" : out;
}

std::string put_text(const rpc::PutRequest& put, const LeaseNames& leases) {
  const std::string out = narration::describe_operation(put);
  return put.lease == LeaseId(0) ? out : out + " --lease " + leases.name_of(put.lease);
}

std::string delete_text(const rpc::DeleteRangeRequest& erase) {
  return narration::describe_operation(erase, {.delete_verb = "del"});
}

std::string txn_text(const rpc::Request& txn) {
  constexpr std::size_t kNamed = 2;
  const std::vector<KeyRange> keys = keys_in(txn);
  std::string out = "txn";
  for (std::size_t i = 0; i < std::min(keys.size(), kNamed); ++i) {
    out += (i == 0 ? " on " : ", ") + describe_range(keys[i].key, keys[i].range_end);
  }
  return keys.size() > kNamed ? text("{} and {} more", out, keys.size() - kNamed) : out;
}

// What follows the name of a request to a service other than KV.
template <class Message>
std::string arguments_text(const Message& message, const LeaseNames& leases,
                           const sim::World& world) {
  std::vector<std::string> out;
  if constexpr (requires { message.user; }) out.push_back(shown(message.user));
  if constexpr (requires { message.name; }) out.push_back(shown(message.name));
  if constexpr (requires { message.role; }) out.push_back(shown(message.role));
  if constexpr (requires { message.key; })
    out.push_back(describe_range(message.key, message.range_end));
  if constexpr (requires { message.permission; }) {
    if (const auto& one = message.permission) {
      out.push_back(
          text("{} {}", permission_text(one->type), describe_range(one->key, one->range_end)));
    }
  }
  if constexpr (requires { message.ttl; }) {
    out.push_back(text("{}", message.ttl));
  } else if constexpr (requires { leases.name_of(message.id); }) {
    out.push_back(leases.name_of(message.id));
  } else if constexpr (requires { message.id; }) {
    out.push_back(member_name(world, message.id));
  }
  if constexpr (requires { message.target_id; })
    out.push_back(member_name(world, message.target_id));
  if constexpr (requires { message.is_learner; }) {
    const auto& urls = message.peer_urls;
    const std::uint32_t no = urls.empty() ? 0 : server::number_of_url(urls.front());
    if (no != 0) out.push_back(text("n{}", no));
    if (message.is_learner) out.emplace_back("--learner");
  }
  return out.empty() ? std::string() : " " + joined(out, " ");
}

void add_keys(std::vector<KeyRange>& out, const Blob& key, const Blob& range_end) {
  KeyRange keys{.key = key, .range_end = range_end};
  if (std::ranges::find(out, keys) == out.end()) out.push_back(std::move(keys));
}

void add_keys_of(std::vector<KeyRange>& out, const rpc::TxnRequest& txn);

template <class Message>
void add_keys_of(std::vector<KeyRange>& out, const Message& message) {
  if constexpr (requires { message.range_end; }) {
    add_keys(out, message.key, message.range_end);
  } else if constexpr (requires { message.key; }) {
    add_keys(out, message.key, Blob());
  } else if constexpr (requires { message.permission; }) {
    if (message.permission) add_keys_of(out, *message.permission);
  } else if constexpr (std::is_same_v<Message, rpc::AuthRequest>) {
    visit([&](const auto& held) { add_keys_of(out, held); }, message);
  }
}

void add_keys_of(std::vector<KeyRange>& out, const rpc::TxnRequest& txn) {
  for (const rpc::Compare& compare : txn.compare) add_keys_of(out, compare);
  for (const auto* branch : {&txn.success, &txn.failure}) {
    for (const rpc::RequestOp& op : *branch) {
      visit([&](const auto& held) { add_keys_of(out, held); }, op.request);
    }
  }
}

std::string members_result(const rpc::MemberListResponse& response) {
  std::vector<std::string> names;
  names.reserve(response.members.size());
  for (const rpc::Member& one : response.members) {
    names.push_back((one.name.empty() ? "unstarted" : one.name) +
                    (one.is_learner ? " (learner)" : ""));
  }
  std::ranges::sort(names);
  return joined(names, ", ");
}

std::string lease_result(const rpc::LeaseResponse& response, const LeaseNames& leases) {
  if (const auto* grant = get_if<rpc::LeaseGrantResponse>(&response)) {
    return "lease " + leases.name_of(grant->id);
  }
  if (const auto* kept = get_if<rpc::LeaseKeepAliveResponse>(&response)) {
    return kept->ttl > 0 ? text("TTL {} s", kept->ttl) : "lease is gone";
  }
  if (const auto* left = get_if<rpc::LeaseTimeToLiveResponse>(&response)) {
    return left->granted_ttl > 0 ? text("{} s left", left->ttl) : "lease is gone";
  }
  return {};
}

}  // namespace

std::string request_text(const rpc::Request& request, const LeaseNames& leases,
                         const sim::World& world) {
  return visit(Overloaded{
                   [](const rpc::RangeRequest& get) { return get_text(get); },
                   [&](const rpc::PutRequest& put) { return put_text(put, leases); },
                   [](const rpc::DeleteRangeRequest& erase) { return delete_text(erase); },
                   [&](const rpc::TxnRequest&) { return txn_text(request); },
                   [](const rpc::CompactionRequest& compact) {
                     return text("compact {}", compact.revision);
                   },
                   [&](const auto& service) {
                     const auto arguments = [&](const auto& one) {
                       return arguments_text(one, leases, world);
                     };
                     return std::string(server::name_of(request)) + visit(arguments, service);
                   },
               },
               request);
}

std::string operation_text(const rpc::RequestOp& operation, const LeaseNames& leases) {
  return visit(Overloaded{
                   [](std::monostate) { return std::string("an empty operation"); },
                   [](const rpc::RangeRequest& get) { return get_text(get); },
                   [&](const rpc::PutRequest& put) { return put_text(put, leases); },
                   [](const rpc::DeleteRangeRequest& erase) { return delete_text(erase); },
                   [](const rpc::TxnRequest&) { return std::string("txn"); },
               },
               operation.request);
}

std::string compare_text(const rpc::Compare& compare, const LeaseNames& leases) {
  std::string operand = text("{}", compare.number);
  if (compare.target == rpc::CompareTarget::Lease)
    operand = leases.name_of(LeaseId(compare.number));
  if (compare.target == rpc::CompareTarget::Value) {
    operand = compare.value.empty() ? "\"\"" : text("\"{}\"", shown(compare.value));
  }
  return text("{}(\"{}\") {} {}", narration::compare_target_text(compare.target),
              describe_range(compare.key, compare.range_end),
              narration::compare_sign_text(compare.result), operand);
}

std::string result_detail(const rpc::Request& request, const rpc::Response& response,
                          const LeaseNames& leases) {
  if (holds_alternative<rpc::RangeRequest>(request))
    return narration::describe_read(request, response);
  if (const auto* lease = get_if<rpc::LeaseResponse>(&response))
    return lease_result(*lease, leases);
  if (const auto* list = get_if<rpc::MemberListResponse>(get_if<rpc::ClusterResponse>(&response)))
    return members_result(*list);
  const auto* txn = get_if<rpc::TxnResponse>(&response);
  if (txn != nullptr && !txn->succeeded) return "compare failed";
  const auto* erased = get_if<rpc::DeleteRangeResponse>(&response);
  if (erased != nullptr && erased->deleted == 0) return "nothing to delete";
  return {};
}

std::int64_t written_revision(const rpc::Response& response) {
  const bool has_revision = holds_alternative<rpc::TxnResponse>(response) ||
                            holds_alternative<rpc::DeleteRangeResponse>(response) ||
                            holds_alternative<rpc::PutResponse>(response);
  return has_revision ? rpc::header_of(response)->revision : 0;
}

std::string result_text(const rpc::Request& request, const rpc::Response& response,
                        const LeaseNames& leases) {
  if (std::string detail = result_detail(request, response, leases); !detail.empty()) return detail;
  const std::int64_t revision = written_revision(response);
  return revision == 0 ? "OK" : text("revision {}", revision);
}

std::string member_name(const sim::World& world, NodeId id) {
  const std::uint32_t no = narration::number_of(world, id);
  return no == 0 ? text("{:x}", id.value()) : text("n{}", no);
}

std::string_view permission_text(rpc::PermissionType type) {
  if (type == rpc::PermissionType::Read) return "read";
  return type == rpc::PermissionType::Write ? "write" : "readwrite";
}

std::vector<KeyRange> keys_in(const rpc::Request& request) {
  std::vector<KeyRange> out;
  visit([&](const auto& held) { add_keys_of(out, held); }, request);
  return out;
}

}  // namespace orrery::trace
