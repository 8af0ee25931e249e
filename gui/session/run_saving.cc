// Saves the current run, as a file, as a script or as text for a front end that stores it itself, and prepares it for
// others.
#include "base/text.h"
#include "gui/session/controller.h"
#include "gui/session/explainer.h"
#include "gui/session/saved_view.h"
#include "script/language/text/scanner.h"

namespace orrery::gui {

Result<void> RunFiles::save() {
  const std::string file = host_.document().origin.file;
  if (file.empty())
    return fail(Errc::InvalidState, "this run has no file yet; `save FILE` names one");
  return save_as(file);
}

Result<void> RunFiles::save_as(const std::string& file) {
  if (host_.is_busy()) return LongWork::refusal();
  // The user has chosen the file in a dialog that asks before it replaces one, or has opened the run from it.
  const std::string_view force = file.ends_with(".orrery") ? "" : " --force";
  if (host_.execute(text("save {}{}", script::word_text(file), force))) return {};
  return fail(Errc::InvalidArgument, host_.error_message());
}

Result<void> RunFiles::write_script(const platform::OutputFile& file) {
  if (host_.is_busy()) return LongWork::refusal();
  Result<void> out;
  host_.work("Writing the script.", [&](const ProgressCallback& progress_callback) {
    host_.session().set_progress_callback(progress_callback);
    out = host_.session().write_script(file);
  });
  return out;
}

Result<course::SharedRun> RunFiles::share(course::SharedData data) {
  if (host_.is_busy()) return LongWork::refusal();
  const course::SharedTexts texts{.title = host_.switcher().current_run().name,
                                  .view = view_lines(host_)};
  Result<course::SharedRun> out = fail(Errc::Budget);
  host_.work("Copying the run.", [&](const ProgressCallback& progress) {
    out = course::SharedRun::of(host_.session(), {data, texts, progress});
  });
  return out;
}

Result<std::vector<course::SharedRun>> RunFiles::share_marks(std::string_view form,
                                                             course::SharedData data) {
  if (form == "report" && host_.explainer().model().is_kept) {
    return host_.explainer().share(data).transform(
        [](const auto& one) { return std::vector{one}; });
  }
  if (form == "page" || form == "report")
    return share(data).transform([](const auto& one) { return std::vector{one}; });
  if (host_.is_busy()) return LongWork::refusal();
  const course::SharedTexts texts{.title = host_.switcher().current_run().name};
  Result<std::vector<course::SharedRun>> out = fail(Errc::Budget);
  host_.work("Copying the run.", [&](const ProgressCallback& progress) {
    out = course::SharedRun::of_marked_branches(host_.session(), {data, texts, progress});
  });
  return out;
}

Result<std::string> RunFiles::saved_text() {
  if (host_.is_busy()) return LongWork::refusal();
  Result<std::string> out;
  host_.session().set_view_to_save(view_lines(host_));
  host_.work("Saving.", [&](const ProgressCallback& progress_callback) {
    host_.session().set_progress_callback(progress_callback);
    out = host_.session().saved_text();
  });
  host_.session().set_view_to_save({});
  return out;
}

void RunFiles::note_saved(const std::string& file) {
  runs_.note_saved(file);
  host_.switcher().announce_runs();
}

std::optional<std::string> RunFiles::draft(RunId id, std::size_t max_steps) {
  RunDocument* one = runs_.find(id);
  if (one == nullptr) return std::string();
  return host_.is_busy() ? std::nullopt : advance_draft(*one, max_steps);
}

}  // namespace orrery::gui
