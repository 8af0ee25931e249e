// Implements `orrery sweep`, which simulates a crash after each step of a script's run.
#include "base/text.h"
#include "cli/commands.h"
#include "cli/json/json_output.h"
#include "cli/print.h"
#include "cli/trust.h"
#include "course/crash_sweep.h"
#include "course/lab_catalog.h"
#include "course/script_player.h"
#include "platform/terminal.h"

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

}  // namespace

int sweep(const SweepCommand& options) {
  if (options.every == 0) return stopped({Errc::InvalidArgument, "--every must be at least 1"});
  const auto file = course::find_script(options.what);
  auto play = file ? course::ScriptPlayer::open(*file) : fail(file.error());
  if (!play) return stopped(play.error());
  play->session().grant(input_capabilities(options.trust));
  const auto played = play->to_end();
  report_diverted_files(play->session());
  if (!played) return stopped(played.error());
  course::SweepProgress progress;
  if (platform::is_terminal(platform::StandardStream::Err)) {
    progress = [](std::size_t step, std::size_t steps) { err(text("\r{} of {}", step, steps)); };
  }
  const auto report = course::sweep(play->session().interpreter().timeline(),
                                    {.from = options.from, .every = options.every}, progress);
  if (progress) err("\r");
  if (!report) return stopped(report.error());
  for (const course::SweepFinding& finding : report->findings) show(finding, options.json);
  if (options.json) {
    print_json({{"steps", report->steps},
                {"crashes", report->crashes},
                {"findings", report->findings.size()}});
  } else {
    out(text("{} steps, {} crashes, {} without full recovery\n", report->steps, report->crashes,
             report->findings.size()));
  }
  if (report->crashes == 0) {
    return stopped({Errc::Budget, text("{}: nothing was checked, because the run has no step at "
                                       "which to test a power failure",
                                       options.what)});
  }
  return report->findings.empty() ? kHolds : kDoesNotHold;
}

}  // namespace orrery::cli
