#include "gui/session/violation_actions.h"

#include <memory>
#include <utility>

#include "gui/scene/why/why_model.h"
#include "gui/session/controller.h"
#include "gui/session/scenario_panels.h"
#include "script/console/syntax/script.h"
#include "search/fuzz/scenario_shrink.h"

namespace orrery::gui {
namespace {

Result<void> follow_lines_of(course::FileSession& session, const ProgressCallback& progress) {
  if (session.scenario().follow(session.interpreter(), progress)) return {};
  return fail(Errc::Budget, "reading the run's lines was canceled");
}

Result<std::unique_ptr<course::FileSession>> session_of(scenario::UserLines lines,
                                                        const sim::WorldConfig& config) {
  auto out = std::make_unique<course::FileSession>();
  // An old run keeps its server model, under which its lines were tried.
  out->interpreter().adopt(sim::Timeline(config));
  for (scenario::UserLine& line : lines) line.id = 0;
  const auto opened = out->scenario().open(out->interpreter(), std::move(lines), {}, SIZE_MAX);
  if (!opened) return fail(opened.error());
  return out;
}

// `session` is a copy, which gets the lines.
Result<void> expect_harm_in(course::FileSession& session, const ProgressCallback& progress) {
  script::Interpreter& run = session.interpreter();
  run.leave_lab();
  run.end_live_line();
  (void)run.go_to(branch_of(run.timeline()).length());
  const auto ending =
      follow_lines_of(session, progress)
          .and_then([&] { return fuzz::lines_expecting_harm(session.scenario(), run, progress); })
          .and_then([](const std::string& lines) { return script::read_script("", lines); });
  if (!ending) return fail(ending.error());
  for (std::size_t block = 0; block < ending->blocks.size(); ++block) {
    for (std::size_t i = 0; i < ending->blocks[block].commands.size(); ++i) {
      if (const auto error = session.execute(*ending, block, i).error) return fail(*error);
    }
  }
  return {};
}

}  // namespace

Result<void> open_shrunk_run(Controller& host) {
  if (host.is_busy()) return LongWork::refusal();
  host.scenario_panels().apply("scenario convert");
  course::FileSession& session = host.session();
  Result<fuzz::ShrunkScenario> shrunk;
  host.work("Shrinking the run.", [&](const ProgressCallback& progress) {
    shrunk = follow_lines_of(session, progress).and_then([&] {
      return fuzz::shrink_scenario(session.scenario(), host.interpreter(), host.position(),
                                   progress);
    });
  });
  if (!shrunk) return fail(shrunk.error());
  auto run = session_of(std::move(shrunk->lines), session.scenario().config());
  if (!run) return fail(run.error());
  host.switcher().begin({.origin = {.name = "Shrunk " + host.switcher().current_run().name},
                         .run = *std::move(run),
                         .shows_scenario = true});
  host.scrub(shrunk->position);
  host.transcript().note(scene::with_quotes(shrunk->summary));
  return {};
}

Result<void> write_violation_script(Controller& host, const platform::OutputFile& file) {
  if (host.is_busy()) return LongWork::refusal();
  Result<void> out;
  host.work("Writing the script.", [&](const ProgressCallback& progress) {
    course::FileSession copy = host.session();
    copy.set_progress_callback(progress);
    out = expect_harm_in(copy, progress).and_then([&] { return copy.write_script(file); });
  });
  return out;
}

}  // namespace orrery::gui
