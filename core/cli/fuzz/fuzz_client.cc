#include "cli/fuzz/fuzz_client.h"

#include <algorithm>
#include <array>
#include <utility>

#include "base/text.h"
#include "cli/fuzz/external_client_run.h"
#include "cli/print.h"
#include "net/etcd/serving/release_flag.h"
#include "platform/files.h"
#include "platform/interrupt.h"
#include "platform/user_directories.h"
#include "script/console/runs/run_file.h"
#include "tools/linearizability/checker.h"

namespace orrery::cli {
namespace {

constexpr std::size_t kMostMoments = 12;
constexpr std::size_t kMostValue = 40;  // longer values make unreadable conditions
constexpr std::uint64_t kMostTries = 20'000'000;

// Ordered by how often they break programs. A partitioned member's leases expire without its clients being told.
constexpr std::array<std::string_view, 5> kFaults{"partition n1 for 6s", "partition n2 for 6s",
                                                  "crash n1 for 4s", "partition n3 for 6s",
                                                  "partition n1 for 15s"};

bool is_easily_read(const std::string& words) {
  return !words.empty() && words.size() <= kMostValue && std::ranges::all_of(words, [](char c) {
    return c > ' ' && c < 127 && c != '"' && c != '\\';
  });
}

// Pairs each state that the store reaches with each fault, ordered by fault because the first ones are the likeliest.
std::vector<std::string> lines_to_try(const TriedClient& first, std::uint32_t members) {
  std::vector<std::string> moments;
  for (const auto& [key, value] : first.puts) {
    if (!is_easily_read(key) || !is_easily_read(value) || moments.size() == kMostMoments) continue;
    std::string moment = text(R"(value("{}") == "{}")", key, value);
    if (std::ranges::find(moments, moment) == moments.end()) moments.push_back(std::move(moment));
  }
  // Values that change on every run cannot be triggers, but the number of writes can.
  for (std::size_t i = 1; moments.empty() && i <= std::min(first.puts.size(), kMostMoments); ++i) {
    moments.push_back(text("rev(n1) >= {}", i + 1));
  }
  std::vector<std::string> out;
  for (const std::string_view fault : kFaults) {
    const bool is_there = fault[fault.find(" n") + 2] - '0' <= static_cast<int>(members);
    for (const std::string& moment : moments) {
      if (is_there) out.push_back(text("when {} {}", moment, fault));
    }
  }
  return out;
}

struct Judged {
  checks::Order order = checks::Order::NotKnown;
  std::size_t operations = 0;
  std::string words = {};
  std::string order_violation = {};  // the first response that is not linearizable
};

Result<Judged> judge_printed(const std::string& printed) {
  const auto history = checks::read_history("the program's output", printed);
  if (!history) return fail(history.error());
  if (history->operations.empty()) {
    return fail(Errc::WrongUse,
                "the program printed no history: expected one line per invocation and per "
                "response, such as {\"process\": 1, \"type\": \"invoke\", \"f\": \"read\"}");
  }
  const checks::HistoryVerdict verdict = checks::judge(*history, {.tries = kMostTries});
  Judged out{.order = verdict.order,
             .operations = history->operations.size(),
             .words = checks::to_text(verdict) + "\n"};
  for (const checks::KeyVerdict& one : verdict.keys) {
    for (const checks::OrderViolation& order_violation : one.misfits) {
      out.words += text("  {}\n", checks::to_text(order_violation));
      if (out.order_violation.empty()) out.order_violation = checks::to_text(order_violation);
    }
  }
  return out;
}

bool is_fault(const lang::RecordedAction& action) {
  return action.text.starts_with("cut ") || action.text.starts_with("crash ");
}

// Adds two remarks to the run: where the fault is injected, and the final violation.
lang::SavedRun explained(lang::SavedRun run, const std::string& line,
                         const std::string& order_violation) {
  if (run.commands.empty()) return run;
  std::vector<lang::RecordedAction>& before = run.commands.back().actions;
  const auto fault = std::ranges::find_if(before, is_fault);
  if (fault != before.end()) {
    lang::RecordedCommand rest{.text = "# The fault: " + line, .actions = {fault, before.end()}};
    before.erase(fault, before.end());
    run.commands.push_back(std::move(rest));
  }
  // A remark belongs to the step after it.
  std::vector<lang::RecordedAction>& last = run.commands.back().actions;
  if (last.empty()) return run;
  lang::RecordedCommand end{
      .text = "# The program's history is not linearizable: " + order_violation,
      .actions = {last.back()}};
  last.pop_back();
  run.commands.push_back(std::move(end));
  return run;
}

// Saves everything needed to reproduce the finding.
Result<void> keep(const FuzzCommand& command, const std::string& line, const TriedClient& tried,
                  const std::string& order_violation) {
  const std::string folder = command.save.empty() ? "." : command.save;
  (void)platform::make_folder(folder);
  const std::string base = folder + "/client";
  const std::string script = text(
      "# Faults for `{}`, in a cluster that runs:\n"
      "#   orrery serve --members {} --console < {}.crank\n{}\n",
      command.client, std::max(command.options.members, 1U), base, line);
  const std::array<std::pair<std::string, std::string>, 3> files{
      {{".crank", script},
       {".history", tried.printed},
       {".orrery", lang::to_text(explained(tried.run, line, order_violation))}}};
  for (const auto& [ending, bytes] : files) {
    const auto done = platform::write_file(base + ending, bytes, {.is_private = true});
    if (!done) return done;
  }
  out(
      text("{0}.crank    the fault, for `orrery serve --console`\n"
           "{0}.history  the client history: orrery check-history {0}.history\n"
           "{0}.orrery   what happened in the cluster: orrery console {0}.orrery\n"
           "a page for others: orrery share {0}.orrery\n",
           base));
  return {};
}

}  // namespace

int fuzz_with_client(const FuzzCommand& asked) {
  FuzzCommand command = asked;
  if (command.options.members == 0) command.options.members = 3;
  sim::WorldConfig config;
  config.members = command.options.members;
  if (const auto set = etcd::set_release(command.options.release, config); !set)
    return stopped(set.error());
  const platform::Interrupt interrupt;
  const auto first = try_client(command.client, config, {});
  if (!first) return stopped(first.error());
  if (!first->has_ended) {
    return stopped({Errc::WrongUse,
                    text("the program did not exit within {} s, although no fault was injected",
                         kMostSeconds)});
  }
  const auto usual = judge_printed(first->printed);
  if (!usual) return stopped(usual.error());
  out(text("without a fault: {}", usual->words));
  if (usual->order == checks::Order::None) {
    const auto kept = keep(command, "# none is needed", *first, usual->order_violation);
    return kept ? kDoesNotHold : stopped(kept.error());
  }
  const std::vector<std::string> lines = lines_to_try(*first, config.members);
  for (std::size_t i = 0; i < lines.size() && !platform::Interrupt::came(); ++i) {
    err(text("{} of {}: {}\n", i + 1, lines.size(), lines[i]));
    const auto tried = try_client(command.client, config, {lines[i]});
    if (!tried) return stopped(tried.error());
    // A program that was killed in the middle of a line still produced a usable history.
    const auto judged =
        judge_printed(tried->printed.substr(0, tried->printed.find_last_of('\n') + 1));
    if (!judged || judged->order != checks::Order::None || tried->faults.empty()) continue;
    out(text("{}\n{}", lines[i], judged->words));
    const auto kept = keep(command, lines[i], *tried, judged->order_violation);
    return kept ? kDoesNotHold : stopped(kept.error());
  }
  out(text("{} after {} faults: every history is linearizable\n",
           platform::Interrupt::came() ? "stopped" : "done", lines.size()));
  return kHolds;
}

}  // namespace orrery::cli
