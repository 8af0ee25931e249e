// The bridges of the auth, lease and apply exercises: allows.cc, countdown.cc and save_index.cc.
#include <array>

#include "base/strings/go_duration.h"
#include "course/function_grader/bridge/bridge.h"
#include "server/simulator/packet.h"

namespace orrery::course::function_grader::bridge {
namespace {

struct AllowsBridge {
  struct Input {
    std::vector<Interval> readable;
    std::vector<Interval> writable;
    rpc::PermissionType type = {};
    Blob key;
    Blob range_end;

    ORRERY_FIELDS(readable, writable, type, key, range_end);
  };
  using Output = bool;

  static std::vector<Interval> ranges_of(const IntervalTree<bool>& tree) {
    std::vector<Interval> out;
    for (const auto& entry : tree) out.push_back(entry.range);
    return out;
  }

  static Output run(const Input& in) {
    auth::Permissions permissions;
    for (const Interval& range : in.readable) permissions.readable.put(range, true);
    for (const Interval& range : in.writable) permissions.writable.put(range, true);
    return permissions.allows(in.type, in.key.view(), in.range_end.view());
  }

  static std::string ranges_text(const std::vector<Interval>& ranges) {
    std::vector<std::string> out;
    out.reserve(ranges.size());
    for (const Interval& one : ranges) {
      out.push_back(text("[{}, {})", quoted(one.begin.view()),
                         one.end.empty() ? "no end" : quoted(one.end.view())));
    }
    return list_text(out);
  }

  static Values arguments(const Input& in) {
    return {{"type", in.type == rpc::PermissionType::Write ? "Write" : "Read"},
            {"key", quoted(in.key.view())},
            {"range_end", quoted(in.range_end.view())},
            {"readable", ranges_text(in.readable)},
            {"writable", ranges_text(in.writable)}};
  }

  static Values result(const Input& in, const Output& out) {
    const Interval requested = auth::interval_of(in.key.view(), in.range_end.view());
    const bool has_keys = requested.end.empty() || requested.begin < requested.end;
    return {{"the return value", has_keys ? text("{}", out) : "either, for a range without keys"}};
  }
};

struct CountdownBridge {
  struct Input {
    std::int64_t ttl = 0;
    std::int64_t remaining = 0;
    std::optional<Nanos> expiry;
    Nanos next_check;
    Nanos now;
    Nanos extend;
    Nanos retry;

    ORRERY_FIELDS(ttl, remaining, expiry, next_check, now, extend, retry);
  };
  struct Output {
    Nanos expiry;
    Nanos next_check;
    bool revoke = false;

    ORRERY_FIELDS(expiry, next_check, revoke);
  };

  static Output run(const Input& in) {
    const lease::Countdown out = lease::count_down({in.ttl, in.remaining, in.expiry, in.next_check},
                                                   in.now, in.extend, in.retry);
    return {out.expiry, out.next_check, out.revoke};
  }

  static Values arguments(const Input& in) {
    return {{"lease.ttl", text("{}", in.ttl)},
            {"lease.remaining", text("{}", in.remaining)},
            {"lease.expiry", in.expiry ? go_duration_text(*in.expiry) : "unset"},
            {"lease.next_check", go_duration_text(in.next_check)},
            {"now", go_duration_text(in.now)},
            {"extend", go_duration_text(in.extend)},
            {"retry", go_duration_text(in.retry)}};
  }

  static Values result(const Input& /*in*/, const Output& out) {
    return {{".expiry", go_duration_text(out.expiry)},
            {".next_check", go_duration_text(out.next_check)},
            {".revoke", text("{}", out.revoke)}};
  }
};

// The kinds of a request, from the outermost choice inward.
template <class Request>
void list_kinds(const Request& request, std::vector<std::size_t>& kinds) {
  if constexpr (kIsChoice<Request>) {
    kinds.push_back(request.index());
    visit([&](const auto& inner) { list_kinds(inner, kinds); }, request);
  }
}

template <class Request>
void choose_kinds(Request& /*request*/, std::span<const std::size_t> /*kinds*/) {}

template <class... Ts>
void choose_kinds(Choice<Kinds<Ts...>>& request, std::span<const std::size_t> kinds) {
  std::size_t at = 0;
  ((at++ == kinds.front() ? void(request = Ts{}) : void()), ...);
  visit([&](auto& inner) { choose_kinds(inner, kinds.subspan(1)); }, request);
}

struct SaveIndexBridge {
  // Only the kind of the request reaches the sandbox, and not the passwords in it.
  struct Input {
    Index index;
    std::size_t changed_keys = 0;
    bool is_refused = false;
    std::vector<std::size_t> kinds = {};  // empty if there is no request

    rpc::Request request() const {
      rpc::Request out;
      if (!kinds.empty()) choose_kinds(out, kinds);
      return out;
    }

    ORRERY_FIELDS(index, changed_keys, is_refused, kinds);
  };
  using Output = bool;

  static Output run(const Input& in) {
    const rpc::Request request = in.request();
    return server::must_save_index(
        {in.index, in.kinds.empty() ? nullptr : &request, in.changed_keys, in.is_refused});
  }

  static Values arguments(const Input& in) {
    return {{"entry.index", to_text(in.index)},
            {"entry.request",
             in.kinds.empty() ? "nullptr" : std::string(server::name_of(in.request()))},
            {"entry.changed_keys", text("{}", in.changed_keys)},
            {"entry.is_refused", text("{}", in.is_refused)}};
  }

  // The exercise leaves the choice to the student for the entries that its requirements do not name.
  static Values result(const Input& in, const Output& out) {
    const rpc::Request request = in.request();
    const auto* auth = get_if<rpc::AuthRequest>(&request);
    const bool is_named = in.kinds.empty() || in.changed_keys > 0 ||
                          (auth != nullptr && get_if<rpc::AuthEnableRequest>(auth) == nullptr);
    return {{"the return value", is_named && !in.is_refused ? text("{}", out) : "true or false"}};
  }
};

}  // namespace

bool student_allows(const auth::Permissions& permissions, rpc::PermissionType type, BytesView key,
                    BytesView range_end) {
  return call_student<AllowsBridge>({AllowsBridge::ranges_of(permissions.readable),
                                     AllowsBridge::ranges_of(permissions.writable), type, Blob(key),
                                     Blob(range_end)});
}

lease::Countdown student_countdown(const lease::LeaseTimes& lease, Nanos now, Nanos extend,
                                   Nanos retry) {
  const auto out = call_student<CountdownBridge>(
      {lease.ttl, lease.remaining, lease.expiry, lease.next_check, now, extend, retry});
  return {out.expiry, out.next_check, out.revoke};
}

bool student_save_index(const server::EndingEntry& entry) {
  SaveIndexBridge::Input in{entry.index, entry.changed_keys, entry.is_refused};
  if (entry.request != nullptr) list_kinds(*entry.request, in.kinds);
  return call_student<SaveIndexBridge>(in);
}

std::span<const BridgeRow> service_bridges() {
  static constexpr std::array kRows{row_for<AllowsBridge>("allows", "auth"),
                                    row_for<CountdownBridge>("countdown", "leases"),
                                    row_for<SaveIndexBridge>("save_index", "storage")};
  return kRows;
}

}  // namespace orrery::course::function_grader::bridge
