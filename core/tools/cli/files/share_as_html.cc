// Implements `orrery share`, which exports a run as a self-contained HTML page.
#include "base/strings/shell_quote.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "cli/files/file_commands.h"
#include "cli/print.h"
#include "platform/files.h"
#include "real_etcd/anonymize/anonymize_run.h"
#include "real_etcd/anonymize/leak_check.h"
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
  if (at.empty()) return std::nullopt;
  std::optional<std::size_t> step = whole_number<std::size_t>(at);
  for (const script::TimelineMark& mark : run.marks) {
    if (!step && mark.name == at) step = mark.position;
  }
  if (!step) {
    return fail(Errc::InvalidArgument,
                text("--at {}: expected a step number, or the name of a script's mark", at));
  }
  if (*step <= run.timeline.position()) return step;
  return fail(Errc::InvalidArgument,
              text("--at {}: the run has only {} steps", at, run.timeline.position()));
}

// Without the web app, the page has only text.
Result<std::string> page_of(const std::string& title, const std::string& shell,
                            const sim::Timeline& timeline, std::optional<std::size_t> at,
                            const std::string& narration) {
  if (shell.empty()) return course::shared_page(title, timeline, narration);
  return course::living_page(shell, title, timeline,
                             at ? *at : course::moment_that_matters(timeline), narration);
}

Error not_without_values(const Error& error) {
  return {error.code,
          text("This run cannot be anonymized: {}. No page was written.", error.detail)};
}

}  // namespace

int share(const ShareOptions& options) {
  const std::string name = bare_name(options.what);
  const std::string file = options.page.empty() ? name + ".html" : options.page;
  auto run = run_of(options.what, file, options.trust);
  if (!run) return stopped(run.error());
  const auto at = opening_step(options.at, *run);
  if (!at) return stopped(at.error());
  Result<sim::Timeline> timeline = std::move(run->timeline);
  const std::string data = course::data_within(*timeline);
  anonymize::Pseudonyms pseudonyms;
  if (options.without_values) {
    timeline = anonymize::anonymized(*timeline, &pseudonyms);
    if (!timeline) return stopped(not_without_values(timeline.error()));
  } else if (!data.empty()) {
    err(data + " --anonymize replaces them with pseudonyms.\n");
  }
  const std::string title =
      options.title.empty() ? pseudonyms.replace_in_text(name) : options.title;
  const std::string shell = options.text ? "" : course::read_web_app();
  if (!options.text && shell.empty()) {
    err("The page shows the run as text only. To embed the simulator, run ./labs/page once in "
        "Orrery's checkout.\n");
  }
  // Free text cannot be anonymized.
  const auto page =
      page_of(title, shell, *timeline, *at, options.without_values ? "" : run->narration);
  if (!page) return stopped(page.error());
  if (options.without_values) {
    const auto clean =
        anonymize::check_no_leak({.html = *page, .title = title, .web_app = shell}, pseudonyms);
    if (!clean) return stopped(not_without_values(clean.error()));
  }
  const bool is_private = !options.without_values && course::holds_disks(*timeline);
  const auto written = platform::write_file(file, *page, {.is_private = is_private});
  if (!written) return stopped(written.error());
  out(text("{}: open it in any browser, or in Orrery: orrery console {}\n", file,
           shell_word(file)));
  return run->status;
}

}  // namespace orrery::cli
