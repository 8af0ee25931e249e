#include "serve/etcd/options/feature_gates.h"

#include <algorithm>
#include <array>
#include <map>

#include "base/strings/split.h"
#include "base/text.h"
#include "serve/etcd/options/go_flags.h"

namespace orrery::etcd {

namespace {

enum class Stage : std::uint8_t { Alpha, Beta };

struct GateRow {
  std::string_view name;
  std::string_view flag;  // of older releases; empty = none
  Stage stage = Stage::Alpha;
  bool EtcdOptions::* field = nullptr;  // null = no effect here
  bool default_value = false;
  std::string_view would = {};
  server::Version since = server::Version::V3_6;
};

constexpr auto kGates = std::to_array<GateRow>({
    {.name = "CompactHashCheck",
     .flag = "experimental-compact-hash-check-enabled",
     .field = &EtcdOptions::compact_hash_check},
    {.name = "FastLeaseKeepAlive",
     .flag = "",
     .stage = Stage::Beta,
     .default_value = true,
     .would = "renewed leases without waiting for pending entries to be applied",
     .since = server::Version::V3_7},
    {.name = "InitialCorruptCheck",
     .flag = "experimental-initial-corrupt-check",
     .field = &EtcdOptions::initial_corrupt_check},
    {.name = "LeaseCheckpoint",
     .flag = "experimental-enable-lease-checkpoint",
     .field = &EtcdOptions::lease_checkpoint},
    {.name = "LeaseCheckpointPersist",
     .flag = "experimental-enable-lease-checkpoint-persist",
     .field = &EtcdOptions::lease_checkpoint_persist},
    {.name = "PriorityRequest",
     .flag = "",
     .would = "prioritized lease revocations under overload",
     .since = server::Version::V3_7},
    {.name = "SetMemberLocalAddr",
     .flag = "",
     .would = "connected to peers from the advertised address"},
    {.name = "StopGRPCServiceOnDefrag",
     .flag = "experimental-stop-grpc-service-on-defrag",
     .would = "reported NOT_SERVING during defragmentation"},
    {.name = "TxnModeWriteWithSharedBuffer",
     .flag = "experimental-txn-mode-write-with-shared-buffer",
     .stage = Stage::Beta,
     .default_value = true,
     .would = "copied the backend's read buffer for each write transaction"},
});

using Gates = std::map<std::string, bool>;

Result<Gates> parse_gates(std::string_view list) {
  Gates out;
  for (const std::string& one : split_list(list)) {
    const std::size_t equals = one.find('=');
    const std::string name(trimmed(std::string_view(one).substr(0, equals)));
    if (equals == std::string::npos) {
      return fail(Errc::InvalidArgument, text("missing bool value for {}", name));
    }
    const std::string_view value = trimmed(std::string_view(one).substr(equals + 1));
    const auto is_on = parse_go_bool(value);
    if (!is_on) {
      return fail(Errc::InvalidArgument,
                  text("invalid value of {}={}, err: strconv.ParseBool: parsing {}: invalid syntax",
                       name, value, quoted(value)));
    }
    out[name] = *is_on;
  }
  return out;
}

// AllAlpha and AllBeta mean every gate of their stage that isn't named itself.
void add_stage(Stage stage, bool is_on, server::Version version, const Gates& named, Gates& to) {
  for (const GateRow& row : kGates) {
    const std::string name(row.name);
    if (row.stage == stage && row.since <= version && !named.contains(name)) to[name] = is_on;
  }
}

Result<Gates> spelled_out(const Gates& gates, server::Version version) {
  Gates out;
  for (const auto& [name, is_on] : gates) {
    if (name == "AllAlpha" || name == "AllBeta") {
      add_stage(name == "AllAlpha" ? Stage::Alpha : Stage::Beta, is_on, version, gates, out);
      continue;
    }
    const auto* known = std::ranges::find(kGates, name, &GateRow::name);
    if (known == kGates.end() || known->since > version) {
      return fail(Errc::InvalidArgument, text("unrecognized feature gate: {}", name));
    }
    out[name] = is_on;
  }
  return out;
}

}  // namespace

Result<void> set_feature_gates(std::string_view list, server::Version version,
                               EtcdOptions& options) {
  const auto gates = parse_gates(list);
  if (!gates) return fail(gates.error());
  const auto all = spelled_out(*gates, version);
  if (!all) return fail(all.error());
  for (const auto& [name, is_on] : *all) {
    const auto* row = std::ranges::find(kGates, name, &GateRow::name);
    if (row->field != nullptr) options.*(row->field) = is_on;
    options.feature_gates[name] = is_on;
  }
  return {};
}

std::string_view gate_of_flag(std::string_view flag) {
  const auto* found = std::ranges::find(kGates, flag, &GateRow::flag);
  return found == kGates.end() || flag.empty() ? std::string_view() : found->name;
}

std::vector<std::pair<std::string_view, std::string_view>> idle_gates(const EtcdOptions& options) {
  std::vector<std::pair<std::string_view, std::string_view>> out;
  for (const GateRow& row : kGates) {
    const auto set = options.feature_gates.find(std::string(row.name));
    const bool asks = set != options.feature_gates.end() && set->second != row.default_value;
    if (asks && row.field == nullptr) out.emplace_back(row.name, row.would);
  }
  return out;
}

}  // namespace orrery::etcd
