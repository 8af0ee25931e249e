// Implements `orrery export`, which converts a run to another tool's format or to a table.
#include "base/text.h"
#include "cli/files/file_commands.h"
#include "cli/print.h"
#include "cli/trust.h"
#include "course/lab_catalog.h"
#include "exporter/formats.h"
#include "platform/files.h"
#include "script/runs/hidden_passwords.h"
#include "script/runs/run_in_html.h"
#include "session/file_session.h"
#include "session/script_narration.h"
#include "session/script_player.h"
#include "session/shared_marks.h"

namespace orrery::cli {

Result<LoadedRun> run_of(const std::string& what, const std::string& destination,
                         std::string_view endings, bool trust) {
  const bool is_saved = script::names_saved_run(what);
  const auto file = is_saved ? Result<std::string>(what) : course::find_script(what);
  if (!file) return fail(file.error());
  if (const auto writable = check_output(destination, endings, {*file}); !writable)
    return fail(writable.error());
  if (is_saved) {
    auto timeline = course::read_and_replay(what);
    if (!timeline) return fail(timeline.error());
    auto marks = course::marks_saved_in(what, *timeline);
    if (!marks) return fail(marks.error());
    return LoadedRun{.timeline = std::move(*timeline), .marks = *std::move(marks)};
  }
  auto play = course::ScriptPlayer::open(*file);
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
  LoadedRun run{.timeline = played_run.timeline(),
                .narration = narration.html(),
                .marks = course::marks_on_branch(played_run.timeline(), played_run.marks())};
  if (played) return run;
  run.status = stopped(played.error());
  err(text("The script stopped at the failure above, so the output ends at step {}.\n",
           run.timeline.position()));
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
  const auto run = run_of(options.what, options.to, text(".{}", format->ending), options.trust);
  if (!run) return stopped(run.error());
  // Where passwords cannot be replaced, the run has outside data, and its export is as private as the run.
  const sim::Timeline timeline =
      script::with_hidden_passwords(run->timeline).value_or(run->timeline);
  if (const auto possible = exporter::check_exportable(*format, timeline); !possible)
    return stopped(possible.error());
  const std::string written = format->write(timeline, {}).value_or("");
  if (options.to.empty()) {
    out(written);
    return run->status;
  }
  const auto done = platform::write_file(options.to, written,
                                         {.is_private = course::has_outside_data(run->timeline)});
  return done ? run->status : stopped(done.error());
}

}  // namespace orrery::cli
