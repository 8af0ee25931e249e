// Implements `orrery play`, which runs a script or a lab and prints narration, plain output or JSON lines.
#include <algorithm>

#include "base/strings/plural.h"
#include "base/strings/shell_quote.h"
#include "base/text.h"
#include "cli/commands.h"
#include "cli/json/json_output.h"
#include "cli/print.h"
#include "cli/script_terminal_io.h"
#include "cli/trust.h"
#include "course/lab_catalog.h"
#include "course/script_output_format.h"
#include "narration/key_and_entry_format.h"
#include "platform/files.h"
#include "platform/terminal.h"
#include "session/script_player.h"

namespace orrery::cli {

namespace {

using course::LabScene;
using course::OutputFormat;
using course::ScriptPlayer;

// Prints a scene in full for a person, or as plain output or JSON for a program. Returns false if the user quits.
bool show(const LabScene& scene, ScriptPlayer& play, const PlayOptions& options,
          const OutputFormat& style, narration::ShownGlosses& reasons) {
  if (options.json) {
    out(course::json_line(scene, play.session().interpreter().world()));
    return true;
  }
  if (options.quiet) {
    for (const script::Piece& piece : scene.outcome.pieces) {
      if (piece.kind == script::Piece::Kind::Output) out(piece.text);
      if (piece.kind == script::Piece::Kind::Error) err(piece.text);
    }
    return true;
  }
  return print_scene(scene, play, style, reasons);
}

// A user who plays a lab may have wanted to do it interactively, so say how.
void print_controller(const PlayOptions& options) {
  const bool is_read =
      platform::is_terminal(platform::StandardStream::Out) && !options.json && !options.quiet;
  if (!is_read || !course::find_lab(options.what)) return;
  out(text(
      "`orrery play` solves a lab's tasks for you. Run `orrery lab {}` to solve them yourself.\n",
      shell_word(options.what)));
}

// Without a name, `why violation` chooses one of several. It takes only a name of one word.
std::string why_topic_of(const course::ViolatedInvariant& one) {
  const std::string& name = one.what.invariant;
  return !name.contains(' ') ? "violation " + name : std::to_string(one.step);
}

void print_violations(const std::vector<course::ViolatedInvariant>& broken,
                      const std::string& file) {
  for (const course::ViolatedInvariant& one : broken) {
    err(text("An invariant was violated: {}, at step {}: {}\n", one.what.invariant, one.step,
             one.what.sentence));
    const std::string topic = broken.size() == 1 ? "violation" : why_topic_of(one);
    err(one.ended_by == 0
            ? text("  To see it: orrery console {}, then type `why {}` to explain it, "
                   "or `jump {}` to go to that step. "
                   "docs/reference/invariants.md explains {}.\n",
                   shell_word(file), topic, one.step, one.what.invariant)
            : text("  To see more, write `show violations` above line {} of {}. If that line plays "
                   "another script, the violation may be in that one. "
                   "docs/reference/invariants.md explains {}.\n",
                   one.ended_by, file, one.what.invariant));
  }
}

int finish(ScriptPlayer& play, const std::optional<Error>& error, const PlayOptions& options,
           const platform::OutputFile& output) {
  const sim::World& world = play.session().interpreter().world();
  for (const script::TextPlace& place : play.session().prose_differences()) {
    err(
        text("{}: note: the output differs from the expected output only in step numbers, times "
             "or the wording of messages, so the check passes. --rewrite updates the expected "
             "output; --strict "
             "treats the difference as a failure.\n",
             script::to_text(place)));
  }
  int status = error ? stopped(*error) : kHolds;
  if (!options.save.empty()) {
    const auto saved = play.session().save(output);
    if (!saved) return stopped(saved.error());
  }
  // A script that the user quit early has not been shown to pass.
  if (!play.done()) return status;
  std::vector<course::ViolatedInvariant> broken = play.violated_invariants();
  const bool is_surprised =
      status == kHolds && !std::ranges::all_of(broken, &course::ViolatedInvariant::is_expected);
  if (is_surprised) status = kDoesNotHold;
  if (options.quiet) {
    std::erase_if(broken, [&](const auto& one) { return one.is_expected || !is_surprised; });
  }
  if (options.json && !options.quiet) {
    OrderedJson summary = {{"holds", status == kHolds},
                           {"claims_held", play.held()},
                           {"steps", world.steps()},
                           {"clock_ns", world.now().value()}};
    for (const course::ViolatedInvariant& one : broken)
      summary["broken"].push_back(one.what.invariant);
    print_json(summary);
    return status;
  }
  if (status == kHolds && !options.quiet) {
    err(text("Passed: {}, {} steps, {} ms of virtual time.\n",
             count_text(play.held(), "expectation"), world.steps(),
             world.now().value() / 1'000'000));
  }
  print_violations(broken, play.script().file);
  if (is_surprised) {
    err("Failed: the script does not expect this. If it should, add `expect violations > 0` "
        "after the violation.\n");
  }
  return status;
}

int rewrite(const std::string& file, const course::Capabilities& capabilities) {
  const auto output = platform::OutputFile::named(file, "", {.is_given = true});
  if (!output) return stopped(output.error());
  auto script = course::script_in(file);
  if (!script) return stopped(script.error());
  const auto played = course::rewrite(std::move(*script), capabilities);
  if (!played) return stopped(played.error());
  const auto written = output->write(script::to_text(*played));
  return written ? kHolds : stopped(written.error());
}

}  // namespace

int play(const PlayOptions& options) {
  if (options.part > 0) {
    return lab({.what = options.what,
                .part = options.part,
                .save = options.save,
                .record = {},
                .student = {}});
  }
  const auto file = course::find_script(options.what);
  if (!file) return stopped(file.error());
  const auto output = named_output(options.save, platform::kRunEndings, {*file});
  if (!output) return stopped(output.error());
  if (options.rewrite) return rewrite(*file, script_capabilities(options.trust));
  auto play = ScriptPlayer::open(*file);
  if (!play) return stopped(play.error());
  if (play->done()) {
    return stopped(
        {Errc::Budget, text("{}: nothing was checked, because the script has no commands", *file)});
  }
  play->session().grant(script_capabilities(options.trust));
  play->session().set_strict(options.strict);
  play->look_at_invariants();
  const OutputFormat style = terminal_style();
  std::optional<Error> error;
  narration::ShownGlosses reasons;
  print_controller(options);
  for (bool stays = true; stays && !play->done();) {
    const LabScene scene = play->next();
    stays = show(scene, *play, options, style, reasons);
    error = scene.outcome.error;
  }
  return finish(*play, error, options, *output);
}

}  // namespace orrery::cli
