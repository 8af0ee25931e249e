#include "script/scenario/line_result.h"

#include <algorithm>

#include "base/strings/plural.h"
#include "base/text.h"
#include "script/console/syntax/parser.h"
#include "script/faults/step_events.h"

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

LineResult clients_result(const UserLine& line, const WitnessedRun& run) {
  const auto& started = run.witness.started();
  LineResult out;
  std::size_t all = 0;
  std::size_t alike = 0;
  for (std::size_t i = first_after(started, line.begin);
       i < started.size() && started[i].step <= line.end; ++i) {
    if (std::ranges::count(run.fired, started[i].step - 1, &script::FiredFault::at) > 0 &&
        started[i].step - 1 != line.begin) {
      continue;
    }
    ++all;
    result::ClientResult one = result::result_of(started[i], run.calls, run.witness);
    out.content = combine(combine(out.content, one.content), digest_of(one.kind));
    if (one.kind > out.client.kind) alike = 0;
    if (one.kind >= out.client.kind) ++alike;
    if (one.kind > out.client.kind) out.client = std::move(one);
  }
  out.is_bad = out.client.is_bad();
  out.text = to_text(out.client);
  if (all > 1 && out.client.kind == result::ClientResult::Kind::Ok) {
    out.text = text("OK, {}", count_text(all, "request"));
  } else if (all > 1) {
    out.text = text("{} of {}: {}", alike, all, out.text);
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
