#include "real_etcd/confirm/setup_check.h"

#include <algorithm>
#include <map>
#include <utility>

#include "base/strings/split.h"
#include "base/text.h"
#include "real_etcd/mirror/nested_message.h"
#include "sim/client/connections/retry.h"

namespace orrery::real_etcd {
namespace {

// Whether the step begins a fault, as opposed to ending one.
bool begins_fault(const real::Step& step, std::size_t& broken_links) {
  using enum real::InjectFault::Kind;
  if (const auto* links = get_if<real::SetLinks>(&step.what)) {
    const LinkFaults& now = links->faults;
    const std::size_t count = now.cut.size() + now.held.size() + now.degraded.size() +
                              now.from_clients.size() + now.to_clients.size();
    return std::exchange(broken_links, count) < count;
  }
  if (const auto* fault = get_if<real::InjectFault>(&step.what))
    return fault->kind != Resume && fault->kind != AllowWrites && fault->term != "off";
  if (const auto* gate = get_if<real::UseGate>(&step.what))
    return gate->action == real::UseGate::Action::Close && !gate->is_optional;
  if (const auto* watch = get_if<real::WatchCommand>(&step.what)) {
    const auto* pause = get_if<client::PauseWatch>(&watch->command);
    return pause != nullptr && pause->paused;
  }
  return holds_alternative<real::CrashMember>(step.what);
}

// SIZE_MAX if the script has no fault, so that no request comes after it.
std::size_t last_fault_of(const ConfirmPlan& plan) {
  std::size_t last = SIZE_MAX;
  std::size_t broken_links = 0;
  for (std::size_t at = 0; at < plan.steps.size(); ++at) {
    if (begins_fault(plan.steps[at], broken_links)) last = at;
  }
  return last;
}

// What clientv3 repeats changes nothing, apart from a few calls about leases and maintenance.
bool only_reads(const rpc::Request& request) {
  if (const auto* lease = get_if<rpc::LeaseRequest>(&request)) {
    return holds_alternative<rpc::LeaseTimeToLiveRequest>(*lease) ||
           holds_alternative<rpc::LeaseLeasesRequest>(*lease);
  }
  if (const auto* alarm = nested_message<rpc::MaintenanceRequest, rpc::AlarmRequest>(&request))
    return alarm->action == rpc::AlarmRequest{}.action;
  return client::is_repeatable(request) &&
         nested_message<rpc::MaintenanceRequest, rpc::MoveLeaderRequest>(&request) == nullptr;
}

// The last request of each client whose responses the last `expect` asks about.
std::map<std::uint32_t, std::string> checked_requests(const ConfirmPlan& plan) {
  const std::string checked = joined(plan.checked, "\n");
  const std::vector<std::string_view> words = split_fields(checked, " \n.,()[]");
  std::map<std::uint32_t, std::string> labels;
  for (const real::Step& step : plan.steps) {
    const auto* request = get_if<real::SendRequest>(&step.what);
    if (request == nullptr) continue;
    labels.erase(request->client);
    const std::string client = text("c{}", request->client);
    if (checked.contains(request->label) || std::ranges::count(words, std::string_view(client)) > 0)
      labels[request->client] = request->label;
  }
  return labels;
}

bool has_response(const Observations& all, const std::string& label, const net::Lines& lines) {
  const auto found = all.find(label);
  return found != all.end() && net::are_same(found->second, lines);
}

bool is_failure(const net::Lines& lines) {
  return std::ranges::any_of(lines, [](const std::string& line) {
    return line == net::kNoAnswerLine || line.starts_with("error ");
  });
}

bool was_foreseen(const ConfirmPlan& plan, const std::string& label, const net::Lines& lines) {
  return has_response(plan.model, label, lines) || has_response(plan.without_bugs, label, lines);
}

// A request in the background races with the next line, so the script cannot rely on it.
bool is_relied_on(const real::SendRequest& request) {
  return request.model_response && !only_reads(request.command.request) && !request.is_background;
}

}  // namespace

SetupCheck check_setup(const ConfirmPlan& plan, const Observations& seen, std::size_t first_exit) {
  const std::map<std::uint32_t, std::string> checked = checked_requests(plan);
  const std::size_t last_fault = last_fault_of(plan);
  SetupCheck out;
  for (std::size_t at = 0; at < plan.steps.size(); ++at) {
    const auto* request = get_if<real::SendRequest>(&plan.steps[at].what);
    if (request == nullptr) continue;
    const std::string& label = request->label;
    const net::Lines& lines = seen.at(label);
    if (was_foreseen(plan, label, lines)) continue;
    const auto evidence = checked.find(request->client);
    const bool is_checked = evidence != checked.end();
    if (is_checked && evidence->second == label) continue;
    const bool is_read = only_reads(request->command.request);
    if (!is_failure(lines) && (is_read || at > last_fault)) continue;
    if (out.deviation.empty()) out.deviation = difference_text(plan, label, lines);

    // A bug that the simulator lacks may be the reason: it has stopped a member, or it is this very error.
    const bool may_be_the_bug =
        !plan.model_reproduces &&
        (first_exit <= at || (is_checked && has_response(seen, evidence->second, lines)));
    if (is_failure(lines) && is_relied_on(*request) && !may_be_the_bug && out.failure.empty())
      out.failure = difference_text(plan, label, lines);
  }
  return out;
}

std::string observation_text(const net::Lines& lines) {
  constexpr std::size_t kMaxShown = 6;
  if (lines.empty()) return "nothing";
  if (lines.size() <= kMaxShown) return joined(lines, "; ");
  const net::Lines first(lines.begin(), lines.begin() + kMaxShown);
  return text("{}; and {} more", joined(first, "; "), lines.size() - kMaxShown);
}

std::string difference_text(const ConfirmPlan& plan, const std::string& label,
                            const net::Lines& seen) {
  return text("{}: {} (the simulator: {})", label, observation_text(seen),
              observation_text(plan.model.at(label)));
}

}  // namespace orrery::real_etcd
