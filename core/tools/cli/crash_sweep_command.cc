// Implements `orrery sweep`, which simulates a crash after each step of a script's run.
#include "base/text.h"
#include "cli/commands.h"
#include "cli/json/json_output.h"
#include "cli/print.h"
#include "cli/trust.h"
#include "course/crash_sweep.h"
#include "course/lab_catalog.h"
#include "platform/interrupt.h"
#include "platform/terminal.h"
#include "session/script_player.h"

namespace orrery::cli {
namespace {

void show(const course::SweepFinding& finding, bool json) {
  if (json) {
    print_json({{"step", finding.step},
                {"action", finding.action},
                {"survivors", finding.survivors},
                {"what", finding.what}});
    return;
  }
  out(text("after step {} ({}), keep {}: {}\n", finding.step, finding.action, finding.survivors,
           finding.what));
}

void show(const course::SweepReport& report, bool json) {
  for (const course::SweepFinding& finding : report.findings) show(finding, json);
  if (json) {
    print_json({{"steps", report.steps},
                {"crashes", report.crashes},
                {"findings", report.findings.size()}});
  } else {
    out(text("{} steps, {} crashes, {} without full recovery\n", report.steps, report.crashes,
             report.findings.size()));
  }
}

}  // namespace

int sweep(const SweepCommand& options) {
  if (options.every == 0) return stopped({Errc::InvalidArgument, "--every must be at least 1"});
  const auto file = course::find_script(options.what);
  auto play = file ? course::ScriptPlayer::open(*file) : fail(file.error());
  if (!play) return stopped(play.error());
  play->session().grant(input_capabilities(options.trust));
  script::Interpreter& run = play->session().interpreter();
  std::size_t runs = 1;
  run.set_before_adopt([&](const script::DebuggedRun& replaced) {
    if (&replaced == &run && replaced.timeline().position() > 0) ++runs;
  });
  const auto played = play->to_end();
  run.set_before_adopt({});
  report_diverted_files(play->session());
  if (!played) return stopped(played.error());
  if (runs > 1) {
    err(
        text("The script starts {} clusters, and only the last is checked. Give each a script of "
             "its own.\n",
             runs));
  }
  const bool is_watched = platform::is_terminal(platform::StandardStream::Err);
  const platform::DeferredHangup hangup(platform::DeferredHangup::SecondSignal::IsIgnored);
  const platform::Interrupt interrupt;
  const auto progress = [&](std::size_t step, std::size_t steps) {
    if (is_watched) err(text("\r{} of {}", step, steps));
    return !platform::Interrupt::came();
  };
  const auto report =
      course::sweep(run.timeline(), {.from = options.from, .every = options.every}, progress);
  if (is_watched) err("\r");
  if (!report) return stopped(report.error());
  show(*report, options.json);
  if (report->stopped_at != 0) {
    const int status =
        stopped({Errc::Budget, text("stopped after step {}; --from {} goes on", report->stopped_at,
                                    report->stopped_at + options.every)});
    return report->findings.empty() ? status : kDoesNotHold;
  }
  if (report->crashes == 0) {
    return stopped({Errc::Budget, text("{}: nothing was checked, because the run has no step at "
                                       "which to test a power failure",
                                       options.what)});
  }
  if (!report->findings.empty()) return kDoesNotHold;
  return runs > 1 ? kInconclusive : kHolds;
}

}  // namespace orrery::cli
