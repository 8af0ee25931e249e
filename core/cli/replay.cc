// Implements `orrery replay`, which replays saved runs, and `orrery raft-script`, which runs etcd-io/raft's test
// scripts.
#include "base/json_string.h"
#include "base/text.h"
#include "cli/commands.h"
#include "cli/print.h"
#include "course/file_session.h"
#include "course/script_output_format.h"
#include "platform/files.h"
#include "script/console/violation_log.h"
#include "tools/raft_script/script.h"

namespace orrery::cli {

namespace {

// The first invariant that the run violates, or an empty string.
std::string violation_found(const sim::Timeline& timeline) {
  script::ViolationLog ledger;
  const Violations broken = ledger.violations(timeline);
  return broken.empty() ? "" : broken.front().invariant + ": " + broken.front().sentence;
}

int replay_one(const std::string& file, bool json, bool checks) {
  const auto timeline = course::read_and_replay(file);
  const std::string broken = timeline && checks ? violation_found(*timeline) : "";
  if (json) {
    const std::string why = timeline ? "" : ",\"error\":" + json_string(timeline.error().detail);
    const std::string what = timeline ? text(R"(,"steps":{},"digest":"{:016x}")",
                                             timeline->position(), timeline->world().digest())
                                      : "";
    const std::string invariant = broken.empty() ? "" : ",\"broken\":" + json_string(broken);
    out(text("{{\"file\":{},\"holds\":{}{}{}{}}}\n", json_string(file),
             timeline.has_value() && broken.empty(), what, why, invariant));
  }
  if (!timeline) return stopped(timeline.error());
  if (!json) {
    out(text("{}: {} steps, all matching the recording; the final state hash (digest) is {:016x}\n",
             file, timeline->position(), timeline->world().digest()));
  }
  if (!json && timeline->branches().size() > 1) {
    out(text("This is branch {}. All {} branches match the recording{}.\n",
             timeline->branches()[timeline->branch()].name, timeline->branches().size(),
             checks ? ", but invariants were checked on this one only" : ""));
  }
  if (!json && !broken.empty()) out(broken + "\n");
  return broken.empty() ? kHolds : kDoesNotHold;
}

int raft_script_one(const std::string& file, bool rewrite) {
  const auto bytes = platform::read_file(file);
  if (!bytes) return stopped(bytes.error());
  const auto report = raft::run_script(file, *bytes);
  if (!report) return stopped(report.error());
  if (report->directives == 0) {
    return stopped(
        {Errc::Budget, text("{}: nothing was checked, because it has no commands", file)});
  }
  if (rewrite && !report->ok()) {
    const auto written = platform::write_file(file, report->rewritten);
    if (!written) return stopped(written.error());
    out(text("{}: {} of {} answers rewritten\n", file, report->mismatches, report->directives));
    return kHolds;
  }
  out(report->diff);
  out(text("{}: {} commands, {} answered otherwise\n", file, report->directives,
           report->mismatches));
  return report->ok() ? kHolds : kDoesNotHold;
}

}  // namespace

int replay(const ReplayOptions& options) {
  int worst = kHolds;
  for (const std::string& file : options.files) {
    worst = std::max(worst, replay_one(file, options.json, options.checks));
  }
  return worst;
}

int raft_script(const RaftScriptOptions& options) {
  int worst = kHolds;
  for (const std::string& file : options.files) {
    worst = std::max(worst, raft_script_one(file, options.rewrite));
  }
  return worst;
}

}  // namespace orrery::cli
