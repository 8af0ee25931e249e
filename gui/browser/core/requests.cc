#include "gui/browser/core/requests.h"

#include <algorithm>
#include <array>
#include <span>

#include "base/json.h"
#include "base/text.h"
#include "course/script_player.h"
#include "gui/browser/core/lesson_json.h"
#include "gui/browser/core/page_files.h"
#include "gui/browser/core/page_session.h"
#include "gui/browser/core/picture_json.h"
#include "gui/browser/core/queries.h"
#include "gui/browser/core/views.h"
#include "gui/scene/timeline/landmarks.h"
#include "script/console/runs/run_file.h"
#include "script/console/runs/saved_run.h"
#include "script/language/text/duration.h"

namespace orrery::browser {
namespace {

Visit& visit() {
  static Visit one;
  return one;
}

Json told_json(Visit& visit) {
  const gui::ToldHere told = visit.told();
  Json more = Json::array();
  for (const narration::Sentence& one : told.telling.more) more.push_back(sentence_json(one));
  Json out = sentence_json(told.telling.said);
  out["more"] = std::move(more);
  out["step"] = told.position;
  out["smaller"] = told.smaller;
  return out;
}

// How the run stands, and what was said since the last answer.
Json stand_json(Visit& visit) {
  static constexpr std::array kKinds{"command", "output", "error", "note"};
  Json lines = Json::array();
  for (const VisitLine& one : visit.take_lines()) {
    lines.push_back({{"kind", kKinds.at(static_cast<std::size_t>(one.kind))}, {"text", one.text}});
  }
  const sim::Timeline& timeline = visit.timeline();
  return {{"step", timeline.position()},
          {"steps", visit.length()},
          {"branch", gui::branch_of(timeline).name},
          {"clock", lang::clock_text(timeline.world().now())},
          {"told", told_json(visit)},
          {"lines", std::move(lines)},
          {"refused", visit.complaint()}};
}

// What the reader has done is his lab's affair, too.
Json done(Visit& visit) {
  follow_lab(visit);
  return stand_json(visit);
}

Json execute(Visit& visit, const Json& question) {
  visit.execute(question.at("line").get<std::string>());
  return done(visit);
}

Json step(Visit& visit, const Json& question) {
  const bool is_far = question.value("to", std::string()) == "landmark";
  visit.step(is_far ? narration::Rank::Landmark : narration::Rank::Story);
  return done(visit);
}

Json back(Visit& visit, const Json&) {
  visit.back();
  return done(visit);
}

Json undo(Visit& visit, const Json&) {
  visit.undo();
  return done(visit);
}

Json origin(Visit& visit, const Json& question) {
  visit.go_to_origin(ref_of(question.at("ref")));
  return done(visit);
}

// To what lies at this place of the timeline's picture.
Json drag(Visit& visit, const Json& question) {
  const auto scale =
      scene::scale_of(visit.timeline(), visit.branch_summary(), question.at("width").get<double>());
  const std::size_t to = scale.position_at(question.at("x").get<double>());
  if (to != visit.position()) visit.drag_to(to, question.value("begins", false));
  return done(visit);
}

Json lab(Visit& visit, const Json& question) {
  return {{"lab", lab_answer(visit, question)}, {"stand", stand_json(visit)}};
}

Json labs(Visit&, const Json&) {
  return {{"labs", labs_json()}};
}

Json stand(Visit& visit, const Json&) {
  return stand_json(visit);
}

Json keep(Visit&, const Json& question) {
  for (const auto& [path, words] : question.at("files").items()) {
    page_files()[path] = words.get<std::string>();
  }
  return Json::object();
}

Json file(Visit&, const Json& question) {
  const auto found = page_files().find(question.at("path").get<std::string>());
  return found == page_files().end() ? Json{{"error", "the page has no such file"}}
                                     : Json{{"text", found->second}};
}

Json run(Visit& visit, const Json&) {
  return {{"text", lang::to_text(lang::record(visit.timeline()))},
          {"digest", text("{:016x}", visit.world().digest())}};
}

// A whole script, with all that it expects: false in "holds" comes with the reason.
Json play(Visit&, const Json& question) {
  auto play = orrery::lab::Play::open(question.at("path").get<std::string>());
  if (!play) return {{"error", play.error().detail}};
  while (!play->done()) {
    const orrery::lab::LabScene scene = play->next();
    if (scene.outcome.error) return {{"holds", false}, {"why", scene.outcome.error->detail}};
  }
  const sim::Timeline& timeline = play->session().interpreter().timeline();
  return {{"holds", true},
          {"steps", timeline.position()},
          {"run", lang::to_text(lang::record(timeline))}};
}

constexpr std::array kActs{
    FactRow{"execute", execute}, FactRow{"step", step},     FactRow{"back", back},
    FactRow{"undo", undo},       FactRow{"origin", origin}, FactRow{"drag", drag},
    FactRow{"lab", lab},         FactRow{"labs", labs},     FactRow{"stand", stand},
    FactRow{"keep", keep},       FactRow{"file", file},     FactRow{"run", run},
    FactRow{"play", play},
};

std::string refusal(std::string_view why) {
  return json_text(Json{{"error", why}});
}

std::string answer(const Json& question) {
  const auto name = question.value("ask", std::string());
  if (name == "picture") return picture_answer(visit(), question);
  if (name == "moment") return moment_answer(question);
  for (const std::span<const FactRow> some : {std::span<const FactRow>(kActs), facts()}) {
    const auto found = std::ranges::find(some, name, &FactRow::name);
    if (found != some.end()) return json_text(found->answer(visit(), question));
  }
  return refusal(text("there is no question \"{}\"", name));
}

}  // namespace

std::string answer_to(std::string_view question) {
  const Json parsed = parse_json(question);
  if (!parsed.is_object()) return refusal("a question is an object of JSON");
  try {
    return answer(parsed);
  } catch (const Json::exception& error) {
    return refusal(error.what());
  }
}

}  // namespace orrery::browser
