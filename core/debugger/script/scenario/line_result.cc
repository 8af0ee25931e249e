#include "script/scenario/line_result.h"

#include <algorithm>

#include "base/strings/plural.h"
#include "base/text.h"
#include "script/console/release_options.h"
#include "script/console/syntax/parser.h"
#include "script/faults/step_events.h"
#include "script/requests/recorded_requests.h"
#include "sim/world_lookups.h"

namespace orrery::scenario {
namespace {

// The index of the first record after this position.
template <class Records>
std::size_t first_after(const Records& records, std::size_t position) {
  std::size_t low = 0;
  for (std::size_t high = records.size(); low < high;) {
    const std::size_t middle = low + (high - low) / 2;
    if (records[middle].step <= position) {
      low = middle + 1;
    } else {
      high = middle;
    }
  }
  return low;
}

bool is_fired_at(std::size_t position, const WitnessedRun& run) {
  return std::ranges::binary_search(run.fired, position, {}, &script::FiredFault::at);
}

// The later renewals of `lease keep-alive --every`, up to the next line that renews the lease from that client.
void add_later_renewals(std::vector<std::size_t>& own, const WitnessedRun& run) {
  const auto& started = run.witness.started();
  const auto call_of = [&](const result::StartedWork& work) {
    const bool is_call = work.kind == result::StartedWork::Kind::Call;
    return is_call ? sim::find_client(run.world, work.client)->calls().find(work.call) : nullptr;
  };
  const client::Call* first = own.empty() ? nullptr : call_of(started[own.front()]);
  if (first == nullptr) return;
  for (std::size_t i = own.front() + 1; i < started.size(); ++i) {
    const client::Call* call =
        started[i].client == started[own.front()].client ? call_of(started[i]) : nullptr;
    if (call == nullptr || call->request != first->request) continue;
    if (!is_fired_at(started[i].step - 1, run)) break;
    own.push_back(i);
  }
}

// As indexes into what the witness has seen started.
std::vector<std::size_t> work_of_line(const UserLine& line, const WitnessedRun& run) {
  const auto& started = run.witness.started();
  std::vector<std::size_t> out;
  for (std::size_t i = first_after(started, line.begin);
       i < started.size() && started[i].step <= line.end; ++i) {
    const std::size_t before = started[i].step - 1;
    if (before == line.begin || !is_fired_at(before, run)) out.push_back(i);
  }
  return out;
}

bool renews_at_interval(const UserLine& line) {
  const auto command = line.text.contains("--every") ? command_of(line) : fail(Errc::NotFound);
  const auto* plain = command ? get_if<script::PlainCommand>(&command->body) : nullptr;
  return plain != nullptr && script::is_renewal_series(*plain);
}

LineResult clients_result(const UserLine& line, const WitnessedRun& run) {
  std::vector<std::size_t> work = work_of_line(line, run);
  const bool is_series = renews_at_interval(line);
  if (is_series) add_later_renewals(work, run);
  // A renewal that finds no lease has a response like any other.
  const auto weight = [&](const result::ClientResult& one) {
    return std::pair(one.kind, is_series && one.is_negative);
  };
  LineResult out;
  std::size_t alike = 0;
  for (const std::size_t i : work) {
    result::ClientResult one = result::result_of(run.witness.started()[i], run.calls, run.witness);
    out.content = combine(combine(out.content, one.content), digest_of(one.kind));
    if (weight(one) > weight(out.client)) alike = 0;
    if (weight(one) >= weight(out.client)) ++alike;
    if (weight(one) > weight(out.client)) out.client = std::move(one);
  }
  out.is_bad = out.client.is_bad();
  out.text = to_text(out.client);
  if (work.size() > 1 && weight(out.client) == std::pair(result::ClientResult::Kind::Ok, false)) {
    out.text = text("OK, {}", count_text(work.size(), "request"));
  } else if (work.size() > 1) {
    out.text = text("{} of {}: {}", alike, work.size(), out.text);
  }
  return out;
}

LineResult waiting_fault_result(const UserLine& line, const WitnessedRun& run) {
  const script::FiredFault* fault = fault_of(line, run.fired);
  if (fault == nullptr) return {.text = "has not fired", .is_bad = true};
  if (!fault->error.empty()) return {.text = "could not strike: " + fault->error, .is_bad = true};
  const auto command = script::parse_command_text("", line.armed);
  const script::Arguments& arguments = get<script::PlainCommand>(command->body).arguments;
  const bool names_leader = arguments.text("TEXT").contains("leader");
  const std::string what = names_leader ? fault->line : "fires";
  if (!arguments.has("EVENT")) return {.text = text("{} after step {}", what, fault->at)};
  return {.text =
              text("{} when {}", what, describe(*script::parse_event(arguments.text("EVENT"))))};
}

// A user who stages a bug of their release would otherwise see nothing, and not learn why.
LineResult cluster_result(const sim::WorldConfig& config) {
  LineResult out{.text = script::bugs_off_notice(config)};
  std::erase(out.text, '`');
  return out;
}

LineResult invariant_result(const UserLine& line, const WitnessedRun& run) {
  if (script::arguments_of(command_of(line)->body, "always") == nullptr) return {};
  const std::string name = name_in(line);
  const bool is_broken = std::ranges::any_of(run.broken, [&](const script::UserViolation& one) {
    return one.name == name && one.place.position >= line.begin;
  });
  return {.text = is_broken ? "is violated" : "holds", .is_bad = is_broken};
}

}  // namespace

const script::FiredFault* fault_of(const UserLine& line,
                                   const std::vector<script::FiredFault>& fired) {
  std::size_t twins = line.twins;
  const auto found = std::ranges::find_if(fired, [&](const script::FiredFault& one) {
    return !line.armed.empty() && one.armed_by == line.armed && one.at > line.begin && twins-- == 0;
  });
  return found == fired.end() ? nullptr : &*found;
}

LineResult result_of(const UserLine& line, const WitnessedRun& run) {
  if (!line.error.empty()) return {.text = line.error, .is_bad = true};
  if (line.kind == UserLine::Kind::Cluster) return cluster_result(run.world.config());
  if (line.kind == UserLine::Kind::Check) return {.text = "holds"};
  if (line.kind == UserLine::Kind::Invariant) return invariant_result(line, run);
  if (line.is_aside()) return {.text = line.remark, .content = digest_of(line.remark)};
  if (line.kind == UserLine::Kind::WaitingFault) return waiting_fault_result(line, run);
  LineResult out = line.kind == UserLine::Kind::Wait ? LineResult() : clients_result(line, run);
  const auto& elections = run.witness.elections();
  if (const std::size_t next = first_after(elections, line.end);
      out.text.empty() && next > 0 && elections[next - 1].step > line.begin) {
    out.text = text("n{} is elected", elections[next - 1].leader);
  }
  if (!line.remark.empty()) out.text += (out.text.empty() ? "" : "; ") + line.remark;
  for (const script::UserViolation& one : run.broken) {
    if (one.place.position <= line.begin || one.place.position > line.end) continue;
    out.text += text("{}{} does not hold after step {}", out.text.empty() ? "" : "; ", one.name,
                     one.place.position);
    out.is_bad = true;
  }
  return out;
}

std::string shown_text(const LineResult& result) {
  std::string out = result.text;
  const bool is_single = out.starts_with(to_text(result.client));
  return is_single ? out.insert(result.client.text.size(), delay_text(result.client)) : out;
}

result::ResultChange compare(const LineResult& before, const LineResult& now) {
  if (before.is_bad != now.is_bad || before.content != now.content)
    return result::ResultChange::Different;
  return compare(before.client, now.client);
}

}  // namespace orrery::scenario
