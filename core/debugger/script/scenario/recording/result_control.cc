#include "script/scenario/recording/result_control.h"

#include <algorithm>
#include <array>
#include <type_traits>
#include <utility>
#include <vector>

#include "base/strings/excerpt.h"
#include "base/text.h"
#include "sim/client/lease_calls.h"

namespace orrery::scenario {
namespace {

// A message as a list of its fields, each with a path such as "kvs[0].value".
class FlatMessage {
 public:
  explicit FlatMessage(const script::ForeignIds& ids) : ids_(ids) {}

  std::vector<std::pair<std::string, std::string>> fields;

  template <class Field>
  void operator()(std::string_view name, const Field& field) {
    constexpr auto kIgnored = std::to_array<std::string_view>(
        {"cluster_id", "member_id", "raft_term", "token", "name", "clientURLs", "peerURLs",
         "dbSize", "dbSizeInUse", "raftIndex", "raftTerm", "raftAppliedIndex", "hash"});
    if (std::ranges::contains(kIgnored, name)) return;
    const std::size_t known = path_.size();
    path_ += text("{}{}", path_.empty() ? "" : ".", name);
    add(field);
    path_.resize(known);
  }

  template <class Value>
  void add(const Value& value) {
    if constexpr (kIsChoice<Value>) {
      visit([this](const auto& held) { this->add(held); }, value);
    } else if constexpr (std::is_enum_v<Value>) {
      put(std::to_string(std::to_underlying(value)));
    } else if constexpr (std::is_arithmetic_v<Value>) {
      put(text("{}", value));
    } else if constexpr (requires { value.fields(*this); }) {
      value.fields(*this);
    }
  }
  template <class Value>
  void add(const std::optional<Value>& value) {
    value ? add(*value) : put("nothing");
  }
  template <class Value>
  void add(const std::vector<Value>& values) {
    fields.emplace_back("the number of " + path_, std::to_string(values.size()));
    const std::size_t known = path_.size();
    for (std::size_t i = 0; i < values.size(); ++i) {
      path_ += text("[{}]", i);
      add(values[i]);
      path_.resize(known);
    }
  }
  void add(const Blob& bytes) { put(quoted(ids_.with_references(bytes.view()))); }
  void add(const std::string& words) { put(quoted(words)); }
  void add(LeaseId id) { put_id(static_cast<std::uint64_t>(id.value())); }
  void add(NodeId id) { put_id(id.value()); }

 private:
  void put(std::string value) { fields.emplace_back(path_, std::move(value)); }
  void put_id(std::uint64_t id) {
    const std::string* name = ids_.name_of(id);
    put(name == nullptr ? text("{:x}", id) : *name);
  }

  const script::ForeignIds& ids_;  // not state
  std::string path_;
};

std::string first_difference(const FlatMessage& recorded, const FlatMessage& played) {
  const auto [was, is] = std::ranges::mismatch(recorded.fields, played.fields);
  if (was == recorded.fields.end() && is == played.fields.end()) return {};
  if (was == recorded.fields.end() || is == played.fields.end())
    return "the program got another kind of response";
  const auto shown = [](const std::string& value) {
    return value.size() > kExcerpt ? excerpt(value) : value;
  };
  return text("for {}, the program got {}, and this line gets {}", was->first, shown(was->second),
              shown(is->second));
}

// Whether the error is the client's own, or says only that the connection has ended.
bool is_silence(const Error& error) {
  return error.code == Errc::Stopped || error.code == Errc::Unavailable ||
         error.detail == kContextDeadline;
}

bool is_login(const rpc::Request& request) {
  return get_if<rpc::AuthenticateRequest>(get_if<rpc::AuthRequest>(&request)) != nullptr;
}

std::string summary_of(const AttemptResult& result, const rpc::Request& request) {
  // A client goes on without a token after this error.
  const bool is_harmless =
      result.error && result.error->code == Errc::AuthNotEnabled && is_login(request);
  if (result.response || is_harmless) return "a response";
  if (!result.error || is_silence(*result.error)) return "no response";
  return "the error " + quoted(result.error->detail);
}

// How the events are divided among responses depends on timing, and so do progress notifications.
template <class Updates>
FlatMessage flat_watch(const Updates& updates, const script::ForeignIds& ids) {
  std::vector<rpc::Event> events;
  bool is_created = false;
  std::int64_t compact_revision = 0;
  std::string cancel_reason;
  for (const rpc::WatchResponse& update : updates) {
    events.insert(events.end(), update.events.begin(), update.events.end());
    is_created = is_created || update.created;
    compact_revision = std::max(compact_revision, update.compact_revision);
    cancel_reason += update.cancel_reason;
  }
  FlatMessage out(ids);
  out("created", is_created);
  out("events", events);
  out("compact_revision", compact_revision);
  out("cancel_reason", cancel_reason);
  return out;
}

}  // namespace

AttemptResult first_attempt_of(const client::Call& call) {
  if (!call.answer) return {};
  const server::CallAnswer& answer = call.parts.empty() ? *call.answer : call.parts.back().answer;
  if (!answer.error) return {.response = answer.response};
  // The line's deadline ends the call before its second attempt.
  if (call.returned < call.deadline) return {.error = answer.error};
  return {.error = call.setback ? call.setback->error : std::nullopt};
}

std::string difference_of(const RecordedAttempt& recorded, const AttemptResult& played,
                          const ComparedIds& ids) {
  const std::string was = summary_of(recorded.result, recorded.request);
  const std::string is = summary_of(played, recorded.request);
  if (was != is) return text("the program got {}, and this line gets {}", was, is);
  if (!recorded.result.response || !played.response || is_login(recorded.request)) return {};
  // Renewals at an interval come a little earlier or later than they did, and so may see another revision.
  if (renewal_in(recorded.request) != nullptr) {
    const std::int64_t ttl = client::promised_lease(*recorded.result.response).second;
    const std::int64_t own = client::promised_lease(*played.response).second;
    return ttl == own ? "" : text("for TTL, the program got {}, and this line gets {}", ttl, own);
  }
  FlatMessage flat_recorded(ids.recorded);
  FlatMessage flat_played(ids.played);
  flat_recorded.add(*recorded.result.response);
  flat_played.add(*played.response);
  return first_difference(flat_recorded, flat_played);
}

std::string difference_of(const RecordedAttempt& recorded, const client::Watch& played,
                          const ComparedIds& ids) {
  return first_difference(flat_watch(recorded.updates, ids.recorded),
                          flat_watch(played.responses, ids.played));
}

}  // namespace orrery::scenario
