// Implements `orrery export`, which converts a run to another tool's format or to a table.
#include "base/text.h"
#include "cli/files/file_commands.h"
#include "cli/print.h"
#include "cli/trust.h"
#include "course/file_session.h"
#include "course/lab_catalog.h"
#include "course/script_player.h"
#include "platform/files.h"
#include "tools/export/formats.h"

namespace orrery::cli {

Result<sim::Timeline> run_of(const std::string& what, bool trust) {
  if (what.ends_with(".orrery") || what.ends_with(".html")) return lab::read_and_replay(what);
  const auto script = lab::find_script(what);
  if (!script) return fail(script.error());
  auto play = lab::Play::open(*script);
  if (!play) return fail(play.error());
  play->session().grant(input_capabilities(trust));
  (void)play->to_end();
  report_diverted_files(play->session());
  return play->session().interpreter().timeline();
}

std::string format_list() {
  std::string out;
  for (const narration::Format& one : narration::formats()) {
    out += text("{}{}: {}", out.empty() ? "" : "\n", one.name, one.words);
  }
  return out;
}

int export_run(const ExportOptions& options) {
  const narration::Format* const format = narration::find_format(options.format);
  if (format == nullptr) {
    return stopped({Errc::WrongUse, text("unknown format {}; the formats are:\n{}",
                                         quoted(options.format), format_list())});
  }
  const auto timeline = run_of(options.what, options.trust);
  if (!timeline) return stopped(timeline.error());
  const std::string written = format->write(*timeline, {}).value_or("");
  if (options.to.empty()) {
    out(written);
    return kHolds;
  }
  const auto done =
      platform::write_file(options.to, written, {.is_private = lab::holds_disks(*timeline)});
  return done ? kHolds : stopped(done.error());
}

}  // namespace orrery::cli
