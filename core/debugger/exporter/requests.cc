#include "exporter/requests.h"

#include <algorithm>
#include <map>
#include <vector>

#include "base/text.h"
#include "exporter/csv.h"
#include "narration/key_and_entry_format.h"
#include "sim/client/external_clients.h"
#include "sim/world_lookups.h"

namespace orrery::exporter {
namespace {

// Quotes a key or value that could be mistaken for the words around it.
std::string datum_text(BytesView bytes) {
  const auto is_plain = [](char c) {
    return c > ' ' && c < '\x7f' && !std::string_view("*,;\"'\\").contains(c);
  };
  return std::ranges::all_of(bytes, is_plain) ? std::string(bytes) : quoted(bytes);
}

// "/a", "/a/*" for all that begin with it, "/a to /b"
std::string whole_keys(BytesView key, BytesView end) {
  const std::string from(key);
  const std::string to(end);
  if (to.empty()) return datum_text(from);
  std::string next = from;
  if (!next.empty()) next.back() = static_cast<char>(next.back() + 1);
  if (!from.empty() && next == to) return datum_text(from) + "*";
  return text("{} to {}", datum_text(from),
              to == std::string(1, '\0') ? "the end" : datum_text(to));
}

std::string value_size_text(BytesView value) {
  return text("({} bytes)", value.size());
}

constexpr narration::OperationSpelling kTableSpelling{.keys = whole_keys, .value = value_size_text};

std::string describe_get(const rpc::RangeRequest& get) {
  std::string out = get.count_only ? "count " + whole_keys(get.key, get.range_end)
                                   : narration::describe_operation(get, kTableSpelling);
  if (get.limit > 0) out += text(", {} at most", get.limit);
  if (get.revision > 0) out += text(", at revision {}", get.revision);
  if (get.keys_only) out += ", keys alone";
  if (get.serializable) out += ", from this member alone";
  return out;
}

std::string describe_put(const rpc::PutRequest& put) {
  const std::string lease =
      put.lease == LeaseId(0) ? "" : text(", lease {}", narration::describe_lease(put.lease));
  return narration::describe_operation(put, kTableSpelling) + lease;
}

std::string describe_compare(const rpc::Compare& one) {
  const bool is_value = one.target == rpc::CompareTarget::Value;
  return text("{} {} {} {}", narration::compare_target_text(one.target),
              whole_keys(one.key, one.range_end), narration::compare_sign_text(one.result),
              is_value ? datum_text(one.value.view()) : text("{}", one.number));
}

std::string describe_txn(const rpc::TxnRequest& txn);

std::string describe_operation(const rpc::RequestOp& operation) {
  if (const auto* get = get_if<rpc::RangeRequest>(&operation.request)) return describe_get(*get);
  if (const auto* put = get_if<rpc::PutRequest>(&operation.request)) return describe_put(*put);
  if (const auto* gone = get_if<rpc::DeleteRangeRequest>(&operation.request)) {
    return narration::describe_operation(*gone, kTableSpelling);
  }
  const auto* inner = get_if<rpc::TxnRequest>(&operation.request);
  return inner == nullptr ? "nothing" : text("({})", describe_txn(*inner));
}

std::string describe_txn(const rpc::TxnRequest& txn) {
  std::string out;
  for (const rpc::Compare& one : txn.compare) {
    out += (out.empty() ? "if " : " and ") + describe_compare(one);
  }
  if (!out.empty()) out += ": ";
  for (std::size_t i = 0; i < txn.success.size(); ++i) {
    out += (i == 0 ? "" : ", ") + describe_operation(txn.success[i]);
  }
  for (std::size_t i = 0; i < txn.failure.size(); ++i) {
    out += (i == 0 ? "; else " : ", ") + describe_operation(txn.failure[i]);
  }
  return out;
}

struct Conversation {
  std::uint32_t client = 0;
  std::uint32_t member = 0;
  std::size_t request_step = 0;
  Nanos requested_at = {};
  rpc::Request request = {};
  std::size_t answered_at = 0;  // 0 = it still waits
  Nanos answered = {};
  std::string answer = {};
};

std::string clock_text(Nanos time) {
  constexpr std::int64_t kMicros = 1'000'000;
  const std::int64_t micros = time.value() / 1'000;
  return text("{}.{:06}", micros / kMicros, micros % kMicros);
}

std::string answer_of(const rpc::Request& request,
                      const client::ExternalClientResponse& client_response) {
  if (client_response.error) return client_response.error->detail;
  const auto* response = get_if<rpc::Response>(&client_response.what);
  if (response == nullptr) return "answered";
  return narration::is_write(request) ? narration::describe_write(request, *response)
                                      : narration::describe_read(request, *response);
}

std::string conversation_line(const Conversation& one) {
  const bool is_answered = one.answered_at != 0;
  return csv_line({text("c{}", one.client), text("n{}", one.member), text("{}", one.request_step),
                   clock_text(one.requested_at), csv_cell(describe_request(one.request)),
                   is_answered ? text("{}", one.answered_at) : std::string(),
                   is_answered ? clock_text(one.answered) : std::string(), csv_cell(one.answer)});
}

}  // namespace

std::string describe_request(const rpc::Request& request) {
  if (const auto* get = get_if<rpc::RangeRequest>(&request)) return describe_get(*get);
  if (const auto* put = get_if<rpc::PutRequest>(&request)) return describe_put(*put);
  if (const auto* gone = get_if<rpc::DeleteRangeRequest>(&request)) {
    return narration::describe_operation(*gone, kTableSpelling);
  }
  if (const auto* txn = get_if<rpc::TxnRequest>(&request)) return describe_txn(*txn);
  return narration::describe_request(request);
}

std::string describe_request(const rpc::WatchRequest& request) {
  const auto* watch = get_if<rpc::WatchCreateRequest>(&request);
  if (watch == nullptr) return "a word on its watches";
  std::string out = "watch " + whole_keys(watch->key, watch->range_end);
  if (watch->start_revision > 0) out += text(", from revision {}", watch->start_revision);
  if (watch->prev_kv) out += ", with what was there before";
  if (watch->progress_notify) out += ", with notices while it is quiet";
  return out;
}

std::string requests_table(const sim::Timeline& timeline,
                           const ProgressCallback& progress_callback) {
  std::string out = csv_line({"step", "client", "member", "request"});
  for (std::size_t step = 1; step <= timeline.position(); ++step) {
    if (!progress_callback.lasts(step, timeline.position())) break;
    const sim::Action& action = timeline.action_before(step);
    const auto add = [&](const auto* request) {
      if (request == nullptr) return;
      out += csv_line({text("{}", step), text("c{}", get<sim::Submit>(action).client),
                       text("n{}", request->via), csv_cell(describe_request(request->request))});
    };
    add(sim::external_client_submitted<client::ExternalClientRequest>(action));
    add(sim::external_client_submitted<client::ExternalClientWatch>(action));
  }
  return out;
}

std::string answers_table(const sim::Timeline& timeline,
                          const ProgressCallback& progress_callback) {
  std::vector<Conversation> all;
  std::map<client::CallId, std::size_t> open;
  sim::World world(timeline.config());
  for (std::size_t step = 1; step <= timeline.position(); ++step) {
    if (!progress_callback.lasts(step, timeline.position())) break;
    const sim::Action& action = timeline.action_before(step);
    const auto* ask = sim::external_client_submitted<client::ExternalClientRequest>(action);
    if (!world.perform(action)) break;
    if (ask != nullptr) {
      open[ask->ticket] = all.size();
      all.push_back({.client = get<sim::Submit>(action).client,
                     .member = ask->via,
                     .request_step = step,
                     .requested_at = world.now(),
                     .request = ask->request});
    }
    for (const client::ExternalClientResponse& response : world.external_responses()) {
      const auto found = open.find(response.ticket);
      if (found == open.end()) continue;
      Conversation& one = all[found->second];
      one.answered_at = step;
      one.answered = world.now();
      one.answer = answer_of(one.request, response);
      open.erase(found);
    }
  }
  std::string out = csv_line({"client", "member", "asked at step", "asked at second", "request",
                              "answered at step", "answered at second", "answer"});
  for (const Conversation& one : all) out += conversation_line(one);
  return out;
}

}  // namespace orrery::exporter
