#include "gui/browser/core/marks_json.h"

#include <algorithm>
#include <array>

#include "base/json.h"
#include "base/strings/markup.h"
#include "base/text.h"
#include "gui/browser/core/browser_text_measurer.h"
#include "gui/browser/core/picture_json.h"
#include "gui/session/figure/slide_export.h"
#include "gui/session/mark_keeper.h"
#include "gui/session/panel_action.h"
#include "gui/session/presenter.h"
#include "script/runs/run_file.h"
#include "script/runs/run_in_html.h"
#include "session/shared_marks.h"

namespace orrery::browser {
namespace {

// An action may move the cursor, so the page asks for the run's state afterwards.
Json mark_action(PageSession& session, const Json& question) {
  const auto action = question.at("action").get<std::string>();
  const std::string verb = gui::parse_panel_action(action).verb;
  if (verb == "add") return {{"name", session.marks().mark_here()}};
  if (verb == "rewrite") {
    session.marks().rewrite(question.value("name", ""), question.value("title", ""),
                            question.value("note", ""));
  }
  session.presenter().apply(action);
  return Json::object();
}

Json mark_texts(PageSession& session, const Json& question) {
  const auto mark = script::find_mark(session.interpreter(), question.value("name", ""));
  if (!mark) return {{"error", mark.error().detail}};
  return {{"title", mark->label()}, {"note", mark->note}, {"warning", mark->warning()}};
}

Json mark_menu(PageSession& session, const Json& question) {
  std::vector<scene::Choice> choices = session.marks().choices();
  if (question.value("exports", false)) choices = gui::MarkKeeper::export_choices();
  if (question.contains("command"))
    choices = session.marks().choices_of(question.value("command", ""));
  Json rows = Json::array();
  for (const scene::Choice& one : choices) rows.push_back(choice_json(one));
  return {{"rows", std::move(rows)}};
}

// The part that turns the web app's single file into a shared page.
Json marked_page_section(const course::SharedRun& run) {
  const course::SharedMarks marks = run.marks();
  return {{"section",
           text("<section id=\"shared\"{}>\n<h1>{}</h1></section>\n{}",
                course::opening_attributes(course::first_marked_step(marks), marks),
                html_text(run.texts().title), script::embed_run(script::to_text(run.saved())))}};
}

Json exported_files_json(const std::vector<gui::ExportedFile>& files) {
  Json out = Json::object();
  for (const gui::ExportedFile& one : files) out[one.name] = one.text;
  return {{"files", std::move(out)}};
}

Json exported_pictures_json(const std::vector<gui::ExportedSlide>& slides) {
  Json out = Json::object();
  for (const gui::ExportedSlide& one : slides)
    out[one.file_stem] = parse_json(json_of(one.picture));
  return {{"pictures", std::move(out)}};
}

Json export_marks(PageSession& session, const Json& question) {
  const auto form = question.at("form").get<std::string>();
  const auto branches = session.files().share_marks(form, shared_data_of(question));
  if (!branches) return {{"error", branches.error().detail}};
  Result<Json> out;
  session.work("Drawing the marks.", [&](const ProgressCallback& progress) {
    const BrowserTextMeasurer measurer(100);
    if (form == "page") {
      out = marked_page_section(branches->front());
    } else if (form == "png") {
      out = gui::export_slides(*branches, measurer.metrics(), progress)
                .transform(exported_pictures_json);
    } else if (form == "report") {
      out = gui::export_report(branches->front(), progress).transform(exported_files_json);
    } else {
      out = gui::export_svg(*branches, progress).transform(exported_files_json);
    }
  });
  if (!out) return {{"error", out.error().detail}};
  out->update(sharing_json(*branches));
  (*out)["title"] = branches->front().texts().title;
  return *out;
}

constexpr std::array kMarkFacts{FactRow{"mark_action", mark_action}, FactRow{"mark", mark_texts},
                                FactRow{"mark_menu", mark_menu},
                                FactRow{"export_marks", export_marks}};

}  // namespace

course::SharedData shared_data_of(const Json& question) {
  return question.value("real_data", false) ? course::SharedData::All
                                            : course::SharedData::Simulated;
}

Json sharing_json(std::span<const course::SharedRun> branches) {
  return {{"notice", gui::sharing_notice(branches)},
          {"pseudonyms", std::ranges::any_of(branches, &course::SharedRun::has_pseudonyms)}};
}

std::span<const FactRow> mark_facts() {
  return kMarkFacts;
}

Json marks_json(const PageSession& session) {
  const gui::Presenter& presenter = session.presenter();
  const gui::ShownView view =
      presenter.is_presenting() ? presenter.slide_view() : session.marks().shown_view();
  return {{"presenting", presenter.is_presenting()},
          {"slide", presenter.shows_slide()},
          {"tick", presenter.is_playing() ? gui::kMarkTickMillis : 0},
          {"showings", session.marks().showings()},
          {"name", presenter.shown_mark()},
          {"view", view.name},
          {"chosen", json_of(view.selected)},
          {"actions", gui::actions_leading_to(view.state)}};
}

void note_screen(PageSession& session, const Json& question) {
  session.marks().set_view_source([&session, question] {
    const std::string name = session.marks().view_to_mark(
        question.value("front", std::vector<std::string>()), question.value("touched", ""));
    const scene::Ref chosen = ref_of(question.value("chosen", Json()));
    return gui::ShownView{name,
                          session.view_members().member_for(scene::picture_row(name).topic, chosen,
                                                            question.value("pinned", 0U)),
                          chosen, session.view_state(name)};
  });
}

}  // namespace orrery::browser
