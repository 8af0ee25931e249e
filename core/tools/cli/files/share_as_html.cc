// Implements `orrery share`, which exports a run as a self-contained HTML page.
#include <algorithm>

#include "anonymize/shareable_run.h"
#include "base/strings/shell_quote.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "cli/files/file_commands.h"
#include "cli/print.h"
#include "cli/trust.h"
#include "platform/destination.h"
#include "platform/files.h"
#include "session/file_session.h"
#include "session/shared_page.h"
#include "session/web_app_file.h"

namespace orrery::cli {
namespace {

// "found/RevMonotone-seed1.orrery" -> "RevMonotone-seed1"
std::string bare_name(const std::string& file) {
  const std::string name = file.substr(file.rfind('/') + 1);
  return name.substr(0, name.rfind('.'));
}

Result<std::optional<std::size_t>> opening_step(const std::string& at, const LoadedRun& run) {
  const auto slide = std::ranges::find_if(run.marks, &script::TimelineMark::is_slide);
  if (at.empty()) return slide == run.marks.end() ? std::nullopt : std::optional(slide->position);
  std::optional<std::size_t> step = whole_number<std::size_t>(at);
  for (const script::TimelineMark& mark : run.marks) {
    if (!step && mark.name == at) step = mark.position;
  }
  if (!step) {
    return fail(Errc::InvalidArgument,
                text("--at {}: expected a step number, or the name of a mark", at));
  }
  if (*step <= run.timeline.position()) return step;
  return fail(Errc::InvalidArgument,
              text("--at {}: the run has only {} steps", at, run.timeline.position()));
}

// Without the web app, the page has only text.
Result<std::string> page_of(const std::string& title, const std::string& shell,
                            const sim::Timeline& timeline, std::optional<std::size_t> at,
                            const std::string& narration, const course::SharedMarks& marks) {
  if (shell.empty()) return course::shared_page(title, timeline, narration, marks);
  return course::living_page(shell, title, timeline,
                             at ? *at : course::moment_that_matters(timeline), narration, marks);
}

anonymize::SharedData shared_data(const ShareOptions& options) {
  if (options.without_values) return anonymize::SharedData::None;
  return options.real_data ? anonymize::SharedData::All : anonymize::SharedData::Simulated;
}

Error no_page(const Error& error, const ShareOptions& options) {
  if (options.real_data) {
    return {error.code, text("No page was written, because {}. Leave out --real-data to get one "
                             "with pseudonyms.",
                             error.detail)};
  }
  return {error.code,
          text("This run cannot be anonymized: {}. No page was written.{}", error.detail,
               options.without_values ? "" : " To publish its data as it is, add --real-data.")};
}

// A page that is named after the run replaces only its equal without a question.
Result<void> write_page(const std::string& file, const std::string& page,
                        const ShareOptions& options, bool is_private) {
  const bool is_same = platform::holds_data(file) && platform::read_file(file).value_or("") == page;
  if (options.page.empty() && !is_same) {
    const auto allowed = course::check_replacement(file, course::kUnnamedFile, user_capabilities());
    if (!allowed) return allowed;
  }
  return platform::write_file(file, page, {.is_private = is_private});
}

}  // namespace

int share(const ShareOptions& options) {
  const std::string name = bare_name(options.what);
  const std::string file = options.page.empty() ? name + ".html" : options.page;
  auto run = run_of(options.what, file, course::kPageEndings, options.trust);
  if (!run) return stopped(run.error());
  const auto at = opening_step(options.at, *run);
  if (!at) return stopped(at.error());
  const auto shared = anonymize::shareable(run->timeline, shared_data(options));
  if (!shared) return stopped(no_page(shared.error(), options));
  const std::string title = options.title.empty() ? shared->title_from(name) : options.title;
  const std::string shell = options.text ? "" : course::read_web_app();
  if (!options.text && shell.empty()) {
    err("The page shows the run as text only. To embed the simulator, run ./labs/page once in "
        "Orrery's checkout.\n");
  }
  // Free text cannot be anonymized.
  const auto page =
      page_of(title, shell, shared->timeline, *at, shared->pseudonyms ? "" : run->narration,
              shared->pseudonyms ? course::without_words(run->marks) : run->marks);
  if (!page) return stopped(page.error());
  if (const auto clean = shared->check({.html = *page, .title = title, .web_app = shell}); !clean)
    return stopped(no_page(clean.error(), options));
  const bool is_private = options.real_data && course::has_outside_data(shared->timeline);
  if (const auto written = write_page(file, *page, options, is_private); !written)
    return stopped(written.error());
  if (shared->pseudonyms && !options.without_values) {
    err("The run has data from outside the simulator, so the page has pseudonyms for its keys, "
        "values and names. --real-data keeps them.\n");
  }
  if (const std::string data = course::data_within(run->timeline);
      options.real_data && !data.empty())
    err(data + "\n");
  out(text("{}: open it in any browser, or in Orrery: orrery console {}\n", file,
           shell_word(file)));
  return run->status;
}

}  // namespace orrery::cli
