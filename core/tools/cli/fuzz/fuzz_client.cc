#include "cli/fuzz/fuzz_client.h"

#include <algorithm>
#include <array>
#include <utility>

#include "base/strings/shell_quote.h"
#include "base/text.h"
#include "cli/fuzz/external_client_run.h"
#include "cli/print.h"
#include "platform/destination.h"
#include "platform/files.h"
#include "platform/interrupt.h"
#include "platform/output_file.h"
#include "serve/etcd/serving/release_flag.h"
#include "sim/linearizability/checker.h"

namespace orrery::cli {
namespace {

constexpr std::size_t kMaxMoments = 12;
constexpr std::size_t kMaxValueLength = 40;  // longer values make unreadable conditions
constexpr std::uint64_t kMaxTries = 20'000'000;

struct ClientFault {
  std::uint32_t member = 0;
  std::string_view line;
  // The trigger is this member's own state instead of the leader's. A crash at that moment falls between applying a
  // write and responding, which is when a client cannot know whether to retry.
  bool watches_member = false;
};

// Ordered by how often they break programs. A partitioned member's leases expire without its clients being told.
constexpr std::array kFaults{
    ClientFault{1, "crash n1 for 4s", true}, ClientFault{1, "partition n1 for 6s"},
    ClientFault{2, "partition n2 for 6s"},   ClientFault{1, "crash n1 for 4s"},
    ClientFault{3, "partition n3 for 6s"},   ClientFault{2, "crash n2 for 4s", true},
    ClientFault{3, "crash n3 for 4s", true}, ClientFault{1, "partition n1 for 15s"}};

bool is_easily_read(const std::string& text) {
  return !text.empty() && text.size() <= kMaxValueLength && std::ranges::all_of(text, [](char c) {
    return c >= ' ' && c < 127 && c != '"' && c != '\\';
  });
}

// Conditions that become true at the program's writes, on the given member or, for 0, on the leader.
std::vector<std::string> moments_of(const TriedClient& first, std::uint32_t member) {
  const std::string whose = member == 0 ? "" : text("n{}.", member);
  std::vector<std::string> out;
  for (const auto& [key, value] : first.puts) {
    if (!is_easily_read(key) || !is_easily_read(value) || out.size() == kMaxMoments) continue;
    std::string moment = text(R"({}value("{}") == "{}")", whose, key, value);
    if (std::ranges::find(out, moment) == out.end()) out.push_back(std::move(moment));
  }
  if (!out.empty()) return out;
  // Long or binary values cannot be triggers, but the number of writes can.
  for (std::size_t i = 1; i <= std::min(first.puts.size(), kMaxMoments); ++i) {
    out.push_back(text("rev(n{}) >= {}", std::max(member, 1U), i + 1));
  }
  return out;
}

// Pairs each state that the store reaches with each fault, ordered by fault because the first ones are the likeliest.
std::vector<std::string> lines_to_try(const TriedClient& first, std::uint32_t members) {
  std::vector<std::string> out;
  for (const ClientFault& fault : kFaults) {
    if (fault.member > members) continue;
    for (const std::string& moment : moments_of(first, fault.watches_member ? fault.member : 0)) {
      std::string line = text("when {} {}", moment, fault.line);
      if (std::ranges::find(out, line) == out.end()) out.push_back(std::move(line));
    }
  }
  return out;
}

struct Judged {
  linearizability::Order order = linearizability::Order::NotKnown;
  std::size_t operations = 0;
  std::string text = {};
  std::string order_violation = {};  // the first response that is not linearizable
  std::string doubt = {};            // why the history itself allows no verdict
};

Result<Judged> check_printed_history(const std::string& printed) {
  const auto history = linearizability::read_history("the program's output", printed);
  if (!history) return fail(history.error());
  if (!linearizability::has_response(*history)) {
    return fail(Errc::InvalidArgument,
                "the program printed no history: expected one line per invocation and per "
                "response, such as {\"process\": 1, \"type\": \"invoke\", \"f\": \"read\"}");
  }
  const linearizability::HistoryVerdict verdict =
      linearizability::check_history(*history, {.tries = kMaxTries});
  Judged out{.order = verdict.order,
             .operations = history->operations.size(),
             .text = linearizability::to_text(verdict) + "\n"};
  out.doubt = verdict.doubt;
  for (const linearizability::KeyVerdict& one : verdict.keys) {
    for (const linearizability::OrderViolation& order_violation : one.order_violations) {
      out.text += text("  {}\n", linearizability::to_text(order_violation));
      if (out.order_violation.empty())
        out.order_violation = linearizability::to_text(order_violation);
    }
  }
  return out;
}

bool is_fault(const script::RecordedAction& action) {
  return action.text.starts_with("cut ") || action.text.starts_with("crash ");
}

// Adds two remarks to the run: where the fault is injected, and the final violation.
script::SavedRun explained(script::SavedRun run, const std::string& line,
                           const std::string& order_violation) {
  if (run.commands.empty()) return run;
  std::vector<script::RecordedAction>& before = run.commands.back().actions;
  const auto fault = std::ranges::find_if(before, is_fault);
  if (fault != before.end()) {
    script::RecordedCommand rest{.text = "# The fault: " + line, .actions = {fault, before.end()}};
    before.erase(fault, before.end());
    run.commands.push_back(std::move(rest));
  }
  // A remark belongs to the step after it.
  std::vector<script::RecordedAction>& last = run.commands.back().actions;
  if (last.empty()) return run;
  script::RecordedCommand end{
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
  std::string base = folder + "/client";
  const auto is_taken = [&](const char* ending) { return platform::file_exists(base + ending); };
  for (int number = 2; is_taken(".crank") || is_taken(".history") || is_taken(".orrery"); ++number)
    base = text("{}/client-{}", folder, number);
  const std::string script = text(
      "# Faults to inject while `{}` runs. Start the cluster with:\n"
      "#   orrery serve --members {} --console < {}.crank\n{}\n",
      command.client, std::max(command.options.members, 1U), shell_word(base), line);
  const std::string name = base.substr(folder.size() + 1);
  const platform::NamedFiles files{
      {name + ".crank", script},
      {name + ".history", tried.printed},
      {name + ".orrery", script::to_text(explained(tried.run, line, order_violation))}};
  const auto done =
      platform::OutputFolder::named(folder).and_then([&](const platform::OutputFolder& found) {
        return found.write(files, {.is_private = true});
      });
  if (!done) return done;
  out(
      text("{0}.crank    the fault, for `orrery serve --console`\n"
           "{0}.history  the client history: orrery check-history {1}.history\n"
           "{0}.orrery   what happened in the cluster: orrery console {1}.orrery\n"
           "to share the run as an HTML page: orrery share {1}.orrery\n",
           base, shell_word(base)));
  return {};
}

// Why a run whose history shows no violation is still no evidence that the program is correct. Empty if it is.
std::string why_unchecked(const TriedClient& tried, const Result<Judged>& judged) {
  if (platform::Interrupt::came()) return "it was interrupted";
  if (!tried.has_ended) return text("the program did not end within {} s", kMaxSeconds);
  if (tried.exit_status != 0) return text("the program exited with status {}", tried.exit_status);
  if (!judged) return judged.error().detail;
  if (!judged->doubt.empty()) return judged->doubt;
  return judged->order == linearizability::Order::NotKnown
             ? "the linearizability checker reached its limit before it could decide"
             : "";
}

int report_finding(const FuzzCommand& command, const std::string& line, const TriedClient& tried,
                   const Judged& judged) {
  const auto kept = keep(command, tried.faults.empty() ? "# none is needed" : line, tried,
                         judged.order_violation);
  return kept ? kDoesNotHold : stopped(kept.error());
}

int try_faults(const FuzzCommand& command, const sim::WorldConfig& config,
               const std::vector<std::string>& lines) {
  std::size_t checked = 0;
  std::size_t untriggered = 0;
  for (std::size_t i = 0; i < lines.size() && !platform::Interrupt::came(); ++i) {
    err(text("{} of {}: {}\n", i + 1, lines.size(), lines[i]));
    const auto tried = try_client(command.client, config, {lines[i]});
    if (!tried) return stopped(tried.error());
    // A program that was killed in the middle of a line still produced a usable history.
    const auto judged =
        check_printed_history(tried->printed.substr(0, tried->printed.find_last_of('\n') + 1));
    if (judged && judged->order == linearizability::Order::None) {
      out(text("{}\n{}", tried->faults.empty() ? "without a fault:" : lines[i], judged->text));
      return report_finding(command, lines[i], *tried, *judged);
    }
    if (const std::string why = why_unchecked(*tried, judged); !why.empty()) {
      out(text("not checked: {}: {}\n", lines[i], why));
    } else {
      ++(tried->faults.empty() ? untriggered : checked);
    }
  }
  const std::size_t unchecked = lines.size() - checked - untriggered;
  out(text("{} faults: {} resulted in a linearizable history, {} never triggered, {} not checked\n",
           lines.size(), checked, untriggered, unchecked));
  if (lines.empty()) {
    out("No fault was injected: faults are triggered by the program's writes, and the program "
        "wrote no key.\n");
  }
  return checked > 0 && unchecked == 0 ? kHolds : kInconclusive;
}

// Switches on the bugs of --bug and --preset, and chooses a release that can have them.
Result<void> add_requested_bugs(const fuzz::FuzzOptions& options, sim::WorldConfig& config) {
  if (options.bugs.empty() && options.preset.empty()) return {};
  const auto requested = fuzz::config_of(options, 1);
  if (!requested) return fail(requested.error());
  if (requested->version != config.version) config.patch = server::served_patch(requested->version);
  if (requested->patch) config.patch = requested->patch;
  config.version = requested->version;
  config.bugs.resize(config.members);
  for (std::size_t i = 0; i < requested->bugs.size(); ++i)
    config.bugs.at(i).add(requested->bugs[i]);
  return {};
}

}  // namespace

int fuzz_with_client(const FuzzCommand& requested) {
  FuzzCommand command = requested;
  if (command.options.members == 0) command.options.members = 3;
  sim::WorldConfig config;
  config.members = command.options.members;
  if (const auto set = etcd::set_release(command.options.release, false, config); !set)
    return stopped(set.error());
  if (const auto added = add_requested_bugs(command.options, config); !added)
    return stopped(added.error());
  // Without --save, a finding goes to the working directory.
  if (const auto writable = platform::check_output_folder(command.save.empty() ? "." : "");
      !writable)
    return stopped(writable.error());
  const platform::DeferredHangup hangup(platform::DeferredHangup::SecondSignal::IsIgnored);
  const platform::Interrupt interrupt;
  const auto first = try_client(command.client, config, {});
  if (!first) return stopped(first.error());
  if (!first->has_ended) {
    return stopped({Errc::LimitExceeded,
                    text("the program did not exit within {} s, although no fault was injected",
                         kMaxSeconds)});
  }
  const auto verdict = check_printed_history(first->printed);
  if (verdict) out(text("without a fault: {}", verdict->text));
  if (verdict && verdict->order == linearizability::Order::None)
    return report_finding(command, "", *first, *verdict);
  if (first->exit_status != 0) {
    return stopped(
        {Errc::InvalidArgument, text("the program exited with status {}, although no fault was "
                                     "injected",
                                     first->exit_status)});
  }
  if (!verdict) return stopped(verdict.error());
  if (verdict->order == linearizability::Order::NotKnown) return kInconclusive;
  return try_faults(command, config, lines_to_try(*first, config.members));
}

}  // namespace orrery::cli
