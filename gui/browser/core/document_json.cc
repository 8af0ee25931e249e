#include "gui/browser/core/document_json.h"

#include <algorithm>
#include <array>
#include <limits>
#include <string>
#include <utility>

#include "base/json.h"
#include "base/text.h"
#include "gui/browser/core/marks_json.h"
#include "gui/browser/core/page_files.h"
#include "gui/session/example_cluster.h"
#include "gui/session/figure/story.h"
#include "gui/session/scenario_panels.h"
#include "gui/session/violation_actions.h"
#include "script/language/text/scanner.h"

namespace orrery::browser {
namespace {

Json text_or_error(const Result<std::string>& made) {
  return made ? Json{{"text", *made}} : Json{{"error", made.error().detail}};
}

// The page downloads the text under "name".
Json save_document(PageSession& session, const Json& question) {
  const Result<std::string> saved = session.files().saved_text();
  if (saved) session.files().note_saved(question.at("name").get<std::string>());
  return text_or_error(saved);
}

// Unlike "save", this records only the steps that are new since the last draft. The text is empty if it is too large.
// While a fault is previewed there is no text, and the previous draft stands.
Json draft_document(PageSession& session, const Json& question) {
  const auto id = question.at("id").get<gui::RunId>();
  if (session.scenario_panels().has_preview(id)) return {{"preview", true}};
  return {
      {"text", session.files().draft(id, std::numeric_limits<std::size_t>::max()).value_or("")}};
}

// The run for a link or a broadcast.
Json shared_document(PageSession& session, const Json& question) {
  const auto run = session.files().share(shared_data_of(question));
  if (!run) return text_or_error(fail(run.error()));
  Json out = text_or_error(run->saved_text());
  out.update(sharing_json({&*run, 1}));
  return out;
}

Json script_document(PageSession& session, const Json& question) {
  const std::string file = "saved-script.crank";
  const auto write = [&](const platform::OutputFile& output) {
    return question.value("violation", false) ? gui::write_violation_script(session, output)
                                              : session.files().write_script(output);
  };
  return text_or_error(platform::OutputFile::derived(file).and_then(write).transform(
      [&] { return page_files()[file]; }));
}

Json run_summaries(PageSession& session, const Json& /*question*/) {
  Json summaries = Json::array();
  for (const gui::OpenRun& one : session.switcher().open_runs())
    summaries.push_back(session.switcher().describe_run(one.id));
  return {{"summaries", std::move(summaries)}};
}

Json branch_list(PageSession& session, const Json& /*question*/) {
  Json branches = Json::array();
  for (const gui::BranchRow& one : session.branches()) {
    branches.push_back({{"name", one.name},
                        {"parent", one.parent},
                        {"fork", one.fork},
                        {"length", one.length},
                        {"first", one.first_command},
                        {"current", one.is_current}});
  }
  return {{"branches", std::move(branches)}};
}

// Inside a lab, `load` would replace the lab's own world.
Result<void> load_beside(PageSession& session, const std::string& path) {
  const bool is_in_lab = session.lab().is_open();
  if (is_in_lab) session.files().begin_again();
  const gui::RunId blank = session.switcher().current_run().id;
  if (session.execute("load " + script::word_text(path))) {
    if (!path.ends_with(".crank")) session.scenario_panels().open_for_saved_run();
    return {};
  }
  const std::string why = session.error_message();
  if (is_in_lab) session.switcher().close_run(blank, gui::Unsaved::Discard);
  return fail(Errc::InvalidArgument, why);
}

// Opens a script of the museum at its harm.
Result<void> open_bug(PageSession& session, const std::string& path) {
  auto opened = load_beside(session, path);
  if (opened) session.files().play_to_harm();
  return opened;
}

Result<void> open_or_leave(PageSession& session, const Json& question) {
  const auto operation = question.at("do").get<std::string>();
  const auto id = question.value("id", gui::RunId{0});
  const auto path = question.value("path", std::string());
  if (operation == "recover") return session.files().recover(path);
  if (operation == "open") return load_beside(session, path);
  if (operation == "bug") return open_bug(session, path);
  if (operation == "shrink") return gui::open_shrunk_run(session);
  if (operation == "story") {
    return gui::open_story(path).and_then([&](const gui::Figure& story) {
      return gui::debug_story(session, story, question.value("name", path));
    });
  }
  if (operation == "explore") {
    session.files().explore();
    if (question.value("rewind", false)) session.scrub(gui::before_last_put(session.branch()));
  } else if (operation == "new") {
    session.files().begin_again();
  } else if (operation != "switch" && operation != "close") {
    return fail(
        Errc::InvalidArgument,
        "`do` must be explore, new, open, bug, story, shrink, recover, rename, switch or close");
  } else if (!(operation == "switch" ? session.switcher().switch_run(id)
                                     : session.switcher().close_run(id, gui::Unsaved::Discard))) {
    return fail(Errc::NotFound, text("no open run has the id {}", id));
  }
  return {};
}

constexpr std::array kDocumentFacts{
    FactRow{"save", save_document},          FactRow{"draft", draft_document},
    FactRow{"script", script_document},      FactRow{"branches", branch_list},
    FactRow{"run_summaries", run_summaries}, FactRow{"share", shared_document}};

}  // namespace

std::span<const FactRow> document_facts() {
  return kDocumentFacts;
}

Json open_runs_json(const PageSession& session) {
  Json out = Json::array();
  for (const gui::OpenRun& one : session.switcher().open_runs()) {
    out.push_back({{"id", one.id},
                   {"name", one.name},
                   {"edited", one.is_edited},
                   {"current", one.is_current},
                   {"lab", one.is_lab}});
  }
  return out;
}

Result<void> change_runs(PageSession& session, const Json& question) {
  if (question.at("do") != "rename") {
    if (auto changed = open_or_leave(session, question); !changed) return changed;
  }
  if (std::string name = question.value("name", ""); !name.empty()) {
    session.document().origin.name = std::move(name);
    session.switcher().announce_runs();
  }
  return {};
}

}  // namespace orrery::browser
