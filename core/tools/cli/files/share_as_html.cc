// Implements `orrery share`, which exports a run as a self-contained HTML page.
#include <algorithm>

#include "base/strings/shell_quote.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "cli/files/file_commands.h"
#include "cli/print.h"
#include "cli/trust.h"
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

Result<std::optional<std::size_t>> opening_step(const std::string& at,
                                                const script::Interpreter& run) {
  std::vector<script::TimelineMark> marks = run.marks().all();
  std::erase_if(marks, [&](const script::TimelineMark& one) {
    return !one.lost.empty() || !script::is_on_current_branch(run.timeline(), one);
  });
  const auto slide = std::ranges::find_if(marks, &script::TimelineMark::is_slide);
  if (at.empty()) return slide == marks.end() ? std::nullopt : std::optional(slide->position);
  std::optional<std::size_t> step = whole_number<std::size_t>(at);
  for (const script::TimelineMark& mark : marks) {
    if (!step && mark.name == at) step = mark.position;
  }
  if (!step) {
    return fail(Errc::InvalidArgument,
                text("--at {}: expected a step number, or the name of a mark", at));
  }
  if (*step <= run.timeline().position()) return step;
  return fail(Errc::InvalidArgument,
              text("--at {}: the run has only {} steps", at, run.timeline().position()));
}

// Without the web app, the page has only text.
Result<std::string> page_of(const course::SharedRun& run, const std::string& shell,
                            std::optional<std::size_t> at) {
  if (shell.empty()) return course::shared_page(run);
  return course::living_page(shell, run, at ? *at : course::moment_that_matters(run.timeline()));
}

course::SharedData shared_data(const ShareOptions& options) {
  if (options.without_values) return course::SharedData::None;
  return options.real_data ? course::SharedData::All : course::SharedData::Simulated;
}

Error no_page(const Error& error, const ShareOptions& options) {
  const bool has_choice = !options.real_data && !options.without_values;
  return {error.code, text("{} No page was written.{}", error.detail,
                           has_choice ? " To publish its data as it is, add --real-data." : "")};
}

Result<platform::OutputFile> page_output(const ShareOptions& options, const std::string& input) {
  if (!options.page.empty()) return named_output(options.page, platform::kPageEndings, {input});
  return platform::OutputFile::derived(bare_name(options.what) + ".html",
                                       user_capabilities().consent(), {input});
}

void report_sharing(const course::SharedRun& run, const ShareOptions& options) {
  if (run.has_pseudonyms() && !options.without_values)
    err(text("{} --real-data keeps them.\n", course::kPseudonymNotice));
  if (const std::string data = course::data_within(run.timeline());
      options.real_data && !data.empty())
    err(data + "\n");
  if (const std::string left_out = run.left_out(); !left_out.empty()) err(left_out + "\n");
}

}  // namespace

int share(const ShareOptions& options) {
  const auto input = input_file_of(options.what);
  if (!input) return stopped(input.error());
  const auto output = page_output(options, *input);
  if (!output) return stopped(output.error());
  const auto run = run_of(*input, options.trust);
  if (!run) return stopped(run.error());
  const auto at = opening_step(options.at, run->session.interpreter());
  if (!at) return stopped(at.error());
  const std::string title = options.title.empty() ? bare_name(options.what) : options.title;
  const auto shared = course::SharedRun::of(
      run->session,
      {.data = shared_data(options), .texts = {.title = title, .narration = run->narration}});
  if (!shared) return stopped(no_page(shared.error(), options));
  const std::string shell = options.text ? "" : course::read_web_app();
  if (!options.text && shell.empty()) {
    err("The page shows the run as text only. To embed the simulator, run ./labs/page once in "
        "Orrery's checkout.\n");
  }
  const auto written = page_of(*shared, shell, *at).and_then([&](const std::string& page) {
    return output->write(page, shared->write_options());
  });
  if (!written) return stopped(written.error());
  report_sharing(*shared, options);
  out(text("{}: open it in any browser, or in Orrery: orrery console {}\n", output->path(),
           shell_word(output->path())));
  return run->status;
}

}  // namespace orrery::cli
