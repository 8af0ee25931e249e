#include "serve/server/health_probes.h"

#include <algorithm>
#include <array>

#include "base/strings/split.h"
#include "base/switches/changes.h"
#include "base/text.h"
#include "compat/release_changes.h"

namespace orrery::net {

namespace {

using server::Version;

// The timeout of a health check's read in 3.4. Later releases use the ordinary request timeout.
constexpr Nanos kV34ReadTimeout = seconds(1);

constexpr std::string_view kSerializable = "serializable_read";
constexpr std::string_view kLinearizable = "linearizable_read";
constexpr std::string_view kAlarms = "alarms";  // of /health, which has no names for its checks
constexpr std::string_view kLeader = "leader";
constexpr std::string_view kCorruption = "data_corruption";
constexpr std::string_view kNoLearner = "non_learner";

constexpr std::array kLiveChecks{kSerializable};
constexpr std::array kReadyChecks{kCorruption, kSerializable, kLinearizable, kNoLearner};

// Returns all values of one name in a query such as "a=1&b=2&a=3".
std::vector<std::string> values_in(std::string_view query, std::string_view name) {
  std::vector<std::string> out;
  for (const std::string_view one : split_fields(query, "&")) {
    const std::size_t equals = std::min(one.find('='), one.size());
    if (one.substr(0, equals) != name) continue;
    out.emplace_back(one.substr(std::min(equals + 1, one.size())));
  }
  return out;
}

std::vector<std::string_view> checks_below(std::string_view root, const server::Release& release) {
  if (root == "/livez") return {kLiveChecks.begin(), kLiveChecks.end()};
  if (root != "/readyz") return {};
  std::vector<std::string_view> out(kReadyChecks.begin(), kReadyChecks.end());
  if (!server::release_does(release, server::Change::ReadyzFailsOnLearner))
    std::erase(out, kNoLearner);
  return out;
}

server::Release release_in(const sim::World& world, std::uint32_t member) {
  return world.member(member).plan().release();
}

// "/readyz/non_learner": "/readyz" and "non_learner".
std::pair<std::string_view, std::string_view> cut_path(std::string_view path) {
  const std::size_t slash = std::min(path.find('/', 1), path.size());
  return {path.substr(0, slash), path.substr(std::min(slash + 1, path.size()))};
}

// A permission error for the unauthenticated read still shows that the member is alive.
std::string error_in(const client::ExternalClientResponse& response) {
  if (!response.error) return {};
  const bool is_refusal =
      response.error->code == Errc::UserEmpty || response.error->code == Errc::PermissionDenied;
  return is_refusal ? "" : response.error->detail;
}

}  // namespace

bool Probes::is_probe(std::string_view path, const server::Release& release) {
  if (path == "/health") return true;
  if (!server::release_does(release, server::Change::LivezAndReadyz)) return false;
  const auto [root, check] = cut_path(path);
  const auto checks = checks_below(root, release);
  const bool is_root = path == root;
  return !checks.empty() && (is_root || std::ranges::find(checks, check) != checks.end());
}

std::string Probes::check_error(std::string_view check, const sim::World& world, std::uint32_t no) {
  const server::Member& member = world.member(no);
  if (!member.up()) return "the member is down";
  const server::VolatileState& memory = member.running();
  if (check == kCorruption && memory.alarms.any(rpc::AlarmType::Corrupt)) {
    return "alarm activated: CORRUPT";
  }
  if (check == kNoLearner && memory.membership.is_learner(member.id())) {
    return "not supported for learner";
  }
  if (check == kLeader && memory.seen_leader == NodeId(0)) return "RAFT NO LEADER";
  return {};
}

void Probes::read(const Probe& probe, Check& check, bool is_serializable,
                  std::vector<RpcEvent>& events) {
  rpc::RangeRequest range;
  range.key = Blob("health");
  range.serializable = is_serializable;
  check.read = new_call_id();
  reads_[*check.read] = next_;
  events.emplace_back(
      RpcRequest{.call_id = *check.read,
                 .caller = {.member = probe.request.member, .peer = "a probe", .is_member = true},
                 .request = range});
}

// Nothing is read where the member's own state says enough.
void Probes::add_health_checks(Probe& probe, const sim::World& world,
                               std::vector<RpcEvent>& events) {
  const HttpRequest& request = probe.request;
  const server::Member& member = world.member(request.member);
  const std::vector<std::string> excluded = values_in(request.query, "exclude");
  const std::vector<std::string> serializable_values = values_in(request.query, "serializable");
  const bool is_old =
      !server::release_does(release_in(world, request.member), server::Change::LivezAndReadyz);
  const bool is_serializable =
      !is_old && !serializable_values.empty() && serializable_values.front() == "true";
  Check alarms{.name = kAlarms, .read = {}};
  for (const auto& [type, name] : {std::pair(rpc::AlarmType::NoSpace, "NOSPACE"),
                                   std::pair(rpc::AlarmType::Corrupt, "CORRUPT")}) {
    const bool is_excluded = std::ranges::find(excluded, name) != excluded.end();
    const bool is_raised = member.up() && member.running().alarms.any(type) && !is_excluded;
    if (is_raised && alarms.error.empty()) alarms.error = text("ALARM {}", name);
  }
  probe.checks.push_back(alarms);
  if (!alarms.error.empty()) return;
  Check leader{.name = kLeader, .read = {}};
  if (!is_serializable) leader.error = check_error(kLeader, world, request.member);
  probe.checks.push_back(leader);
  if (!leader.error.empty()) return;
  Check range{.name = kLinearizable, .read = {}};
  read(probe, range, is_serializable, events);
  probe.checks.push_back(range);
}

void Probes::add_named_checks(Probe& probe, const sim::World& world,
                              std::vector<RpcEvent>& events) {
  const HttpRequest& request = probe.request;
  const std::vector<std::string> excluded = values_in(request.query, "exclude");
  const auto [root, only] = cut_path(request.path);
  for (const std::string_view name : checks_below(root, release_in(world, request.member))) {
    const bool is_excluded = std::ranges::find(excluded, name) != excluded.end();
    if (only.empty() ? is_excluded : name != only) continue;
    Check check{.name = name, .read = {}};
    check.error = check_error(name, world, request.member);
    const bool is_read = name == kSerializable || name == kLinearizable;
    if (is_read && check.error.empty()) read(probe, check, name == kSerializable, events);
    probe.checks.push_back(check);
  }
}

std::optional<HttpResponse> Probes::begin(const HttpRequest& request, const sim::World& world,
                                          Nanos now, std::vector<RpcEvent>& events) {
  const Version version = world.config().version;
  const Nanos time_limit =
      version == Version::V3_4 ? kV34ReadTimeout : world.config().settings.calls.request_timeout;
  Probe probe{.request = request, .checks = {}, .deadline = now + time_limit.value()};
  if (request.path == "/health") {
    add_health_checks(probe, world, events);
  } else {
    add_named_checks(probe, world, events);
  }
  const bool waits =
      std::ranges::any_of(probe.checks, [](const Check& check) { return check.read.has_value(); });
  if (!waits) return answer(probe, version);
  probes_.emplace(next_++, std::move(probe));
  return std::nullopt;
}

std::optional<Probes::Answer> Probes::on_response(const client::ExternalClientResponse& response,
                                                  const sim::World& world) {
  const std::uint64_t number = reads_.at(response.ticket);
  reads_.erase(response.ticket);
  Probe& probe = probes_.at(number);
  bool waits = false;
  for (Check& check : probe.checks) {
    if (check.read == response.ticket) {
      check.error = error_in(response);
      check.read.reset();
    }
    waits = waits || check.read.has_value();
  }
  if (waits) return std::nullopt;
  Answer out{probe.request, answer(probe, world.config().version)};
  probes_.erase(number);
  return out;
}

std::vector<Probes::Answer> Probes::end_late(const sim::World& world, Nanos now,
                                             std::vector<RpcEvent>& events) {
  std::vector<Answer> out;
  for (auto entry = probes_.begin(); entry != probes_.end();) {
    Probe& probe = entry->second;
    if (probe.deadline > now) {
      ++entry;
      continue;
    }
    for (Check& check : probe.checks) {
      if (!check.read) continue;
      events.emplace_back(RpcCancelled{.call_id = *check.read});
      reads_.erase(*check.read);
      check.error = "context deadline exceeded";
    }
    out.emplace_back(probe.request, answer(probe, world.config().version));
    entry = probes_.erase(entry);
  }
  return out;
}

Probes::Counts Probes::counts_of(std::uint32_t member) const {
  const auto found = counts_.find(member);
  return found == counts_.end() ? Counts() : found->second;
}

HttpResponse Probes::health_answer(const Probe& probe, Version version) {
  std::string reason;
  for (const Check& check : probe.checks) {
    if (check.error.empty() || !reason.empty()) continue;
    reason = check.name == kLinearizable ? "RANGE ERROR:" + check.error : check.error;
  }
  Counts& counts = counts_[probe.request.member];
  ++(reason.empty() ? counts.successes : counts.failures);
  const std::string_view verdict = reason.empty() ? "true" : "false";
  HttpResponse out{.status = reason.empty() ? 200 : 503, .body = {}};
  out.body = version == Version::V3_4
                 ? text(R"({{"health":"{}"}})", verdict)
                 : text(R"({{"health":"{}","reason":{}}})", verdict, quoted(reason));
  if (!reason.empty()) out.body += "\n";
  return out;
}

HttpResponse Probes::answer(const Probe& probe, Version version) {
  if (probe.request.path == "/health") return health_answer(probe, version);
  std::string output;
  bool is_well = true;
  const std::string_view type = probe.request.path.starts_with("/livez") ? "livez" : "readyz";
  for (const Check& check : probe.checks) {
    ServerMetrics::Checked& counted = counts_[probe.request.member].checks[{type, check.name}];
    counted.is_good = check.error.empty();
    ++(counted.is_good ? counted.successes : counted.failures);
    is_well = is_well && check.error.empty();
    output += check.error.empty() ? text("[+]{} ok\n", check.name)
                                  : text("[-]{} failed: {}\n", check.name, check.error);
  }
  if (!is_well) return {.status = 503, .body = output + "\n"};
  const bool is_verbose = !values_in(probe.request.query, "verbose").empty();
  return {.status = 200, .body = is_verbose ? output + "ok\n" : "ok\n"};
}

}  // namespace orrery::net
