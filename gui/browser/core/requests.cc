#include "gui/browser/core/requests.h"

#include <algorithm>
#include <array>
#include <span>

#include "base/json.h"
#include "base/text.h"
#include "gui/browser/core/bugs_json.h"
#include "gui/browser/core/debugger_json.h"
#include "gui/browser/core/document_json.h"
#include "gui/browser/core/figure_json.h"
#include "gui/browser/core/layout_json.h"
#include "gui/browser/core/lesson_json.h"
#include "gui/browser/core/marks_json.h"
#include "gui/browser/core/page_files.h"
#include "gui/browser/core/page_session.h"
#include "gui/browser/core/picture_json.h"
#include "gui/browser/core/program_json.h"
#include "gui/browser/core/queries.h"
#include "gui/browser/core/scenario_json.h"
#include "gui/browser/core/source_json.h"
#include "gui/browser/core/views.h"
#include "gui/browser/core/why_json.h"
#include "gui/session/armed_crash_offers.h"
#include "gui/session/scenario_panels.h"
#include "gui/session/timeline_strip.h"
#include "platform/files.h"
#include "script/console/show/program_tracer.h"
#include "script/language/text/duration.h"
#include "script/runs/run_file.h"
#include "script/runs/saved_run.h"
#include "session/script_player.h"

namespace orrery::browser {
namespace {

PageSession& session() {
  static PageSession one;
  return one;
}

Json narration_json(PageSession& session) {
  const gui::CursorNarration& cursor_narration = session.cursor_narration();
  Json more = Json::array();
  for (const narration::Sentence& one : cursor_narration.telling.more)
    more.push_back(sentence_json(one));
  Json out = sentence_json(cursor_narration.telling.sentence);
  out["more"] = std::move(more);
  out["step"] = cursor_narration.position;
  out["moment"] = session.narrator().headline_moment();
  out["smaller"] = cursor_narration.smaller;
  out["offers"] = Json::array();
  for (const gui::HeadlineOffer& one : cursor_narration.offers)
    out["offers"].push_back({{"words", one.label}, {"command", one.command}});
  return out;
}

// The members that `from` cannot send to.
Json cut_links_json(const sim::World& world, std::uint32_t from) {
  Json out = Json::array();
  for (std::uint32_t to = 1; to <= world.member_count(); ++to) {
    if (world.network().is_cut(server::member_address(from), server::member_address(to)))
      out.push_back(to);
  }
  return out;
}

// Each member's role, term and cut links, for the teacher's overview of a class.
Json roles_json(const sim::World& world) {
  Json out = Json::array();
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    out.push_back({{"is", "down"}, {"term", 0}, {"cut", cut_links_json(world, no)}});
    if (!world.member(no).up()) continue;
    const auto& raft = world.member(no).running().raft;
    out.back()["is"] = raft.is_leader() ? "leader" : "follower";
    out.back()["term"] = raft.term().value();
  }
  return out;
}

Json armed_json(const PageSession& session) {
  Json out = Json::array();
  for (const gui::ArmedCrashOffer& one : gui::armed_crash_offers(session)) {
    out.push_back({{"words", one.words},
                   {"tooltip", one.tooltip},
                   {"run_to_crash", one.run_to_crash},
                   {"send_put", one.send_put},
                   {"cancel", one.cancel}});
  }
  return out;
}

const char* output_need_name(PageSession& session, bool lists_results) {
  static constexpr std::array kNeeds{"none", "remark", "short", "long"};
  return kNeeds.at(static_cast<std::size_t>(session.transcript().output_need(lists_results)));
}

// The state of the run, and the lines printed since the last answer.
Json stand_json(PageSession& session) {
  static constexpr std::array kKinds{"command", "output", "error", "note"};
  // After a few steps, the first picture of Scenario can already have them. A long backlog is read between pictures.
  constexpr std::size_t kStepsReadUnasked = 500;
  if (session.branch_summary().ranks().size() == session.branch().length() && !session.is_busy())
    session.scenario_panels().read_steps(kStepsReadUnasked);
  session.run_deferred();
  Json lines = Json::array();
  for (const PageLine& one : session.take_lines()) {
    lines.push_back({{"kind", kKinds.at(static_cast<std::size_t>(one.kind))}, {"text", one.text}});
  }
  const sim::Timeline& timeline = session.timeline();
  return {{"step", timeline.position()},
          {"steps", session.branch().length()},
          {"branch", gui::branch_of(timeline).name},
          {"clock", script::clock_text(timeline.world().now())},
          {"told", narration_json(session)},
          {"why", explainer_json(session)},
          {"scenario", scenario_json(session)},
          {"marks", marks_json(session)},
          {"granularity", kGranularityNames.at(static_cast<std::size_t>(session.detail()))},
          {"members", roles_json(timeline.world())},
          {"armed", armed_json(session)},
          {"runs", open_runs_json(session)},
          {"checking", session.has_pending_checks()},
          {"generation", session.runs()},
          {"saved", session.take_saved_files()},
          {"lines", std::move(lines)},
          {"refused", session.error_message()}};
}

// The state after commands, with how much attention their output needs with and without Scenario on screen.
Json stand_with_output_need(PageSession& session) {
  const Json need{{"beside_scenario", output_need_name(session, true)},
                  {"alone", output_need_name(session, false)}};
  Json out = stand_json(session);
  out["output"] = need;
  return out;
}

Json execute(PageSession& session, const Json& question) {
  const auto line = question.at("line").get<std::string>();
  question.value("typed", false) ? session.execute_typed(line) : session.execute(line);
  return stand_with_output_need(session);
}

// The commands of a form, which are taken back if one fails.
Json attempt(PageSession& session, const Json& question) {
  session.attempt(question.at("lines").get<std::vector<std::string>>());
  return stand_with_output_need(session);
}

Json step(PageSession& session, const Json& question) {
  if (question.value("to", std::string()) == "landmark") {
    session.stepper().step_to(narration::Rank::Landmark);
  } else {
    session.stepper().step();
  }
  return stand_json(session);
}

// One tick of Play. "goes_on" is false at a breakpoint, and "wait" is the time until the next tick in milliseconds.
Json tick(PageSession& session, const Json& question) {
  session.stepper().play_pace().set_speed(question.value("speed", gui::kNormalPlaySpeed));
  const std::optional<int> wait =
      session.stepper().play_tick(question.value("end", std::size_t{SIZE_MAX}));
  session.stepper().end_play();
  Json out = stand_json(session);
  out["goes_on"] = wait.has_value();
  out["wait"] = wait.value_or(0);
  return out;
}

// Sets how far Step, Back and Play go.
Json granularity(PageSession& session, const Json& question) {
  const auto found = std::ranges::find(kGranularityNames, question.at("size").get<std::string>());
  if (found == kGranularityNames.end()) {
    return {{"error", "size must be notable, event, change, storage or phase"}};
  }
  session.narrator().set_detail(
      static_cast<scene::StepGranularity>(found - kGranularityNames.begin()));
  return stand_json(session);
}

Json runs(PageSession& session, const Json& question) {
  const Result<void> changed = change_runs(session, question);
  Json out = stand_json(session);
  if (!changed) out["refused"] = changed.error().detail;
  return out;
}

Json back(PageSession& session, const Json&) {
  session.stepper().back();
  return stand_json(session);
}

Json undo(PageSession& session, const Json&) {
  session.stepper().undo();
  return stand_json(session);
}

Json origin(PageSession& session, const Json& question) {
  session.go_to_origin(ref_of(question.at("ref")));
  return stand_json(session);
}

// The Source panel then takes the view action "source_action".
Json last_change(PageSession& session, const Json& question) {
  const std::string action = session.go_to_last_change(ref_of(question.at("ref")));
  Json out = stand_json(session);
  out["source_action"] = action;
  return out;
}

Json violation(PageSession& session, const Json& question) {
  session.go_to_violation(question.at("step").get<std::size_t>());
  Json out = stand_json(session);
  out["chosen"] = json_of(session.selected());
  return out;
}

// Goes to a place on the timeline's picture. Only the first move of a drag is echoed and can be undone.
Json drag(PageSession& session, const Json& question) {
  const std::size_t to = gui::position_on_timeline(session, question.at("x").get<double>(),
                                                   question.at("width").get<double>());
  if (to == session.position()) return stand_json(session);
  if (question.value("begins", false)) {
    session.jump(to);
  } else {
    session.scrub(to);
  }
  return stand_json(session);
}

Json lab(PageSession& session, const Json& question) {
  Json state = lab_answer(session, question);
  return {{"lab", std::move(state)}, {"stand", stand_json(session)}};
}

Json labs(PageSession&, const Json& question) {
  return {{"labs", labs_json()},
          {"tracks", tracks_json(question.value("records", Json::object()))}};
}

Json stand(PageSession& session, const Json&) {
  return stand_json(session);
}

// Checks and summarizes one slice of the steps that a long command has left behind.
Json check_slice(PageSession& session, const Json& /*question*/) {
  session.advance_checks();
  if (session.has_pending_checks())
    return {{"checking", true}, {"progress", session.pending_checks_text()}};
  // Only a complete summary tells the main event of a long command.
  return {{"checking", false}, {"told", narration_json(session)}};
}

// A run that was opened before its program was installed can now show the program's lines.
Json installed(PageSession& session, const Json&) {
  session.interpreter().tracer().forget_refusal();
  return stand_json(session);
}

Json keep(PageSession&, const Json& question) {
  for (const auto& [path, contents] : question.at("files").items()) {
    page_files()[path] = contents.get<std::string>();
  }
  return Json::object();
}

Json file(PageSession&, const Json& question) {
  const auto found = page_files().find(question.at("path").get<std::string>());
  return found == page_files().end() ? Json{{"error", "the web app has no such file"}}
                                     : Json{{"text", found->second}};
}

// The files directly in a folder, by name.
Json files(PageSession&, const Json& question) {
  const auto folder = question.at("folder").get<std::string>();
  Json out = Json::object();
  for (const std::string& name : platform::names_in(folder)) {
    if (const auto contents = platform::read_file(text("{}/{}", folder, name)))
      out[name] = *contents;
  }
  return {{"files", std::move(out)}};
}

Json run(PageSession& session, const Json&) {
  return {{"text", script::to_text(script::record(session.timeline()))},
          {"digest", text("{:016x}", session.world().digest())}};
}

// Plays a whole script and checks its expectations. If "holds" is false, "why" has the reason.
Json play(PageSession&, const Json& question) {
  auto play = orrery::course::ScriptPlayer::open(question.at("path").get<std::string>());
  if (!play) return {{"error", play.error().detail}};
  play->session().grant(orrery::course::Capabilities::all());
  while (!play->done()) {
    const orrery::course::LabScene scene = play->next();
    if (scene.outcome.error) return {{"holds", false}, {"why", scene.outcome.error->detail}};
  }
  const Result<std::string> saved = play->session().saved_text();
  if (!saved) return {{"error", saved.error().detail}};
  return {{"holds", true},
          {"steps", play->session().interpreter().timeline().position()},
          {"run", *saved}};
}

constexpr std::array kActs{
    FactRow{"execute", execute},
    FactRow{"attempt", attempt},
    FactRow{"step", step},
    FactRow{"back", back},
    FactRow{"undo", undo},
    FactRow{"origin", origin},
    FactRow{"last_change", last_change},
    FactRow{"drag", drag},
    FactRow{"lab", lab},
    FactRow{"labs", labs},
    FactRow{"bugs", bugs_answer},
    FactRow{"stand", stand},
    FactRow{"check", check_slice},
    FactRow{"installed", installed},
    FactRow{"keep", keep},
    FactRow{"file", file},
    FactRow{"files", files},
    FactRow{"run", run},
    FactRow{"play", play},
    FactRow{"tick", tick},
    FactRow{"violation", violation},
    FactRow{"granularity", granularity},
    FactRow{"runs", runs},
    FactRow{"layout", layout_answer},
    FactRow{"cover", cover_answer},
    FactRow{"grade_program", program_grade},
};

std::string refusal(std::string_view why) {
  return json_text(Json{{"error", why}});
}

std::string answer(const Json& question) {
  const auto name = question.value("ask", std::string());
  if (name == "picture") return picture_answer(session(), question);
  if (name == "shared_picture") return shared_picture_answer(session(), question);
  if (name == "figure") return figure_answer(question);
  if (name == "source") return json_text(source_answer(question));
  if (name == "combine") return json_text(combined_records(question));
  if (name == "moment") return moment_answer(question);
  for (const std::span<const FactRow> some :
       {std::span<const FactRow>(kActs), facts(), debugger_facts(), document_facts(), why_facts(),
        scenario_facts(), mark_facts()}) {
    const auto found = std::ranges::find(some, name, &FactRow::name);
    if (found != some.end()) return json_text(found->answer(session(), question));
  }
  return refusal(text("there is no request \"{}\"", name));
}

}  // namespace

std::string answer_to(std::string_view question) {
  const Json parsed = parse_json(question);
  if (!parsed.is_object()) return refusal("a request must be a JSON object");
  try {
    return answer(parsed);
  } catch (const Json::exception& error) {
    return refusal(error.what());
  }
}

}  // namespace orrery::browser
