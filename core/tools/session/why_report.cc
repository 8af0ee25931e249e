#include "session/why_report.h"

#include "base/strings/excerpt.h"
#include "base/text.h"
#include "script/console/commands/why.h"
#include "script/scenario/line_replays.h"
#include "script/scenario/scenario.h"
#include "why/markdown.h"

namespace orrery::course {

Result<explain::WhyAnswer> answer_of(const SharedRun& run, const ProgressCallback& progress) {
  FileSession copy = run.session();
  script::Interpreter& on = copy.interpreter();
  on.set_look_up([&] { return progress.lasts(0, 0); });
  on.set_scenario_source([&] { return scenario::replays_of(copy.scenario(), on, progress); });
  return script::answer_to(on, run.texts().question);
}

Result<std::string> why_report(const SharedRun& run, const ProgressCallback& progress) {
  const auto answer = answer_of(run, progress);
  if (!answer) return fail(answer.error());
  const std::string report = explain::to_markdown(*answer);
  // A lab's script would name the rule that it hides.
  if (run.session().interpreter().in_lab()) return report;
  return report_ending(run, progress).transform([&](const std::string& ending) {
    return text("{}\n{}", report, ending);
  });
}

Result<std::string> report_ending(const SharedRun& run, const ProgressCallback& progress) {
  const auto script = run.script(progress);
  if (!script && script.error().code == Errc::Budget) return fail(script.error());
  std::string out;
  if (run.has_pseudonyms()) out += "The keys, values and names in this report are pseudonyms.\n\n";
  if (const std::string left_out = run.left_out(); !left_out.empty()) out += left_out + "\n\n";
  if (!script) {
    return out + text("This report has no script that reproduces the run, because {}.\n",
                      explain::markdown_text(script.error().detail));
  }
  return out + "To reproduce it, save this as `run.crank` and run `orrery play run.crank`:\n\n" +
         explain::fenced(script_with_escapes(*script));
}

Result<void> run_why_report(FileSession& session, const script::Arguments& arguments,
                            script::Outcome& outcome) {
  const script::ReportRequest request = script::report_request(arguments);
  const ProgressCallback progress = session.interpreter().progress_callback();
  const auto run = SharedRun::of(
      session, {.data = request.has_real_data ? SharedData::All : SharedData::Simulated,
                .texts = {.question = request.question},
                .progress = progress});
  if (!run) return fail(run.error());
  const auto report = why_report(*run, progress);
  if (!report) return fail(report.error());
  outcome.add(script::Piece::Kind::Output, *report, script::Piece::Wording::Free);
  if (run->has_pseudonyms())
    outcome.add(script::Piece::Kind::Note, text("{} --real-data keeps them.\n", kPseudonymNotice));
  return {};
}

}  // namespace orrery::course
