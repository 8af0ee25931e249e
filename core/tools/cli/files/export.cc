// Implements `orrery export`, which converts a run to another tool's format or to a table.
#include "base/text.h"
#include "cli/files/file_commands.h"
#include "cli/print.h"
#include "cli/trust.h"
#include "course/lab_catalog.h"
#include "exporter/formats.h"
#include "platform/files.h"
#include "script/runs/debugger_setup.h"
#include "script/runs/run_file.h"
#include "script/runs/run_in_html.h"
#include "session/file_session.h"
#include "session/script_narration.h"
#include "session/script_player.h"
#include "session/shared_export.h"
#include "session/shared_run.h"

namespace orrery::cli {

namespace {

LoadedRun marked_run(sim::Timeline timeline, std::vector<script::TimelineMark> marks) {
  LoadedRun out;
  out.session.interpreter().adopt(
      std::move(timeline),
      {.marks = std::move(marks), .breakpoints = {}, .pins = {}, .invariants = {}});
  return out;
}

Result<LoadedRun> replayed_with_marks(const std::string& file) {
  const auto run = platform::read_file(file).and_then(
      [&](const std::string& bytes) { return script::read_run(file, bytes); });
  if (!run) return fail(run.error());
  auto timeline = script::replay(file, *run);
  if (!timeline) return fail(timeline.error());
  auto parsed = script::parse_setup(file, {.marks = run->setup.marks}, *timeline);
  if (!parsed) return fail(parsed.error());
  return marked_run(*std::move(timeline), std::move(parsed->setup.marks));
}

}  // namespace

Result<std::string> input_file_of(const std::string& what) {
  return script::names_saved_run(what) ? Result<std::string>(what) : course::find_script(what);
}

Result<LoadedRun> run_of(const std::string& file, bool trust) {
  if (script::names_saved_run(file)) return replayed_with_marks(file);
  auto play = course::ScriptPlayer::open(file);
  if (!play) return fail(play.error());
  play->session().grant(input_capabilities(trust));
  course::ScriptNarration narration;
  Result<void> played;
  while (!play->done()) {
    const course::LabScene scene = play->next_unseen();
    narration.add(scene, play->session().interpreter());
    if (scene.outcome.error) played = fail(*scene.outcome.error);
  }
  report_diverted_files(play->session());
  if (!played && played.error().code != Errc::Expectation) return fail(played.error());
  const script::Interpreter& played_run = play->session().interpreter();
  LoadedRun run = marked_run(played_run.timeline(), played_run.marks().all());
  run.narration = narration.html();
  if (played) return run;
  run.status = stopped(played.error());
  err(text("The script stopped at the failure above, so the output ends at step {}.\n",
           played_run.timeline().position()));
  return run;
}

std::string format_list() {
  std::string out;
  for (const exporter::Format& one : exporter::formats()) {
    out += text("{}{}: {}", out.empty() ? "" : "\n", one.name, one.description);
  }
  return out;
}

int export_run(const ExportOptions& options) {
  const exporter::Format* const format = exporter::find_format(options.format);
  if (format == nullptr) {
    return stopped({Errc::InvalidArgument, text("unknown format {}; the formats are:\n{}",
                                                quoted(options.format), format_list())});
  }
  const auto input = input_file_of(options.what);
  if (!input) return stopped(input.error());
  const auto output = named_output(options.to, text(".{}", format->ending), {*input});
  if (!output) return stopped(output.error());
  const auto run = run_of(*input, options.trust);
  if (!run) return stopped(run.error());
  // A table is for working with the user's own data, so it keeps that.
  const auto shared = course::SharedRun::of(run->session, {.data = course::SharedData::All});
  if (!shared) return stopped(shared.error());
  const auto written = course::exported(*shared, *format);
  if (!written) return stopped(written.error());
  if (options.to.empty()) {
    out(*written);
    return run->status;
  }
  const auto done = output->write(*written, shared->write_options());
  return done ? run->status : stopped(done.error());
}

}  // namespace orrery::cli
