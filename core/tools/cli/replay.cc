// Implements `orrery replay`, which replays saved runs, and `orrery raft-script`, which runs etcd-io/raft's test
// scripts.
#include "base/text.h"
#include "cli/commands.h"
#include "cli/json/json_output.h"
#include "cli/print.h"
#include "cli/replay_checks.h"
#include "course/script_output_format.h"
#include "own_raft/raft_script/script.h"
#include "platform/files.h"
#include "platform/output_file.h"
#include "script/runs/debugger_setup.h"
#include "script/runs/run_file.h"

namespace orrery::cli {

namespace {

struct ReplayedRun {
  sim::Timeline timeline;
  CheckedReplay checked = {};
};

Result<ReplayedRun> replay_file(const std::string& file, bool checks) {
  const auto bytes = platform::read_file(file);
  if (!bytes) return fail(bytes.error());
  const auto run = script::read_run(file, *bytes);
  if (!run) return fail(run.error());
  auto timeline = script::replay(file, *run);
  if (!timeline) return fail(timeline.error());
  ReplayedRun out{.timeline = std::move(*timeline)};
  if (!checks) return out;
  const auto parsed = script::parse_setup(file, run->setup, out.timeline);
  if (!parsed) return fail(parsed.error());
  out.checked = check_invariants(out.timeline, parsed->setup.invariants);
  if (!run->has_ended) {
    out.checked.unchecked.emplace_back("the recording was interrupted, so its end is missing");
  }
  return out;
}

int status_of_checks(const CheckedReplay& checked) {
  if (!checked.violation.empty()) return kDoesNotHold;
  return checked.unchecked.empty() ? kHolds : kInconclusive;
}

OrderedJson replay_json(const std::string& file, const Result<ReplayedRun>& run) {
  if (!run) return {{"file", file}, {"holds", false}, {"error", run.error().detail}};
  const CheckedReplay& checked = run->checked;
  OrderedJson object = {{"file", file},
                        {"holds", status_of_checks(checked) == kHolds},
                        {"steps", run->timeline.position()},
                        {"digest", text("{:016x}", run->timeline.world().digest())}};
  if (!checked.violation.empty()) object["broken"] = checked.violation;
  if (!checked.unchecked.empty()) object["unchecked"] = checked.unchecked;
  return object;
}

std::string replay_text(const std::string& file, const ReplayedRun& run) {
  const sim::Timeline& timeline = run.timeline;
  std::string output =
      text("{}: {} steps, all matching the recording; the final state hash (digest) is {:016x}\n",
           file, timeline.position(), timeline.world().digest());
  if (timeline.branches().size() > 1) {
    output += text("This is branch {}. All {} branches match the recording.\n",
                   timeline.branches()[timeline.branch()].name, timeline.branches().size());
  }
  if (!run.checked.violation.empty()) output += run.checked.violation + "\n";
  for (const std::string& one : run.checked.unchecked) output += text("Not checked: {}.\n", one);
  return output;
}

int replay_one(const std::string& file, bool json, bool checks) {
  const auto run = replay_file(file, checks);
  if (json) print_json(replay_json(file, run));
  if (!run) return stopped(run.error());
  if (!json) out(replay_text(file, *run));
  for (const std::string& one : run->checked.notes) err(text("{}: note: {}\n", file, one));
  return status_of_checks(run->checked);
}

// An incomplete check has the highest status, but must not hide a failure in another file.
int worse_status(int a, int b) {
  if (a == kHolds || b == kHolds) return std::max(a, b);
  return a == kInconclusive || b == kInconclusive ? std::min(a, b) : std::max(a, b);
}

int raft_script_one(const std::string& file, bool rewrite) {
  const auto bytes = platform::read_file(file);
  if (!bytes) return stopped(bytes.error());
  const auto report = raft_script::run_script(file, *bytes);
  if (!report) return stopped(report.error());
  if (report->directives == 0) {
    return stopped(
        {Errc::Budget, text("{}: nothing was checked, because it has no commands", file)});
  }
  if (rewrite && !report->ok()) {
    const auto written = platform::OutputFile::named(file, "", {.is_given = true})
                             .and_then([&](const platform::OutputFile& same) {
                               return same.write(report->rewritten);
                             });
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
    worst = worse_status(worst, replay_one(file, options.json, options.checks));
  }
  return worst;
}

int raft_script(const RaftScriptOptions& options) {
  int worst = kHolds;
  for (const std::string& file : options.files) {
    worst = worse_status(worst, raft_script_one(file, options.rewrite));
  }
  return worst;
}

}  // namespace orrery::cli
