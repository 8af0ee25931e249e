#include "gui/browser/core/debugger_json.h"

#include <algorithm>
#include <array>
#include <utility>

#include "base/json.h"
#include "gui/browser/core/marks_json.h"
#include "gui/browser/core/picture_json.h"
#include "gui/scene/actions/forms.h"
#include "gui/scene/queries/labels_and_tooltips.h"
#include "gui/session/figure/book.h"
#include "gui/session/panel_menu.h"
#include "gui/session/panel_placement.h"
#include "gui/session/scenario_panels.h"
#include "script/console/debugger/step_search.h"
#include "script/console/show/server_log.h"
#include "script/language/text/duration.h"

namespace orrery::browser {
namespace {

Json breakpoints_json(const script::Interpreter& run) {
  Json out = Json::array();
  for (const script::Breakpoint& one : run.breakpoints()) {
    out.push_back(
        {{"number", one.number},
         {"text", script::to_text(one.trigger)},
         {"hits", one.hits},
         {"stopped", std::ranges::count(run.breakpoint_set().stopped_by(), one.number) > 0}});
  }
  return out;
}

Json pins_json(const PageSession& session) {
  Json out = Json::array();
  for (const script::PinnedValue& one : pinned_values(session.interpreter(), session.base())) {
    out.push_back({{"number", one.number},
                   {"expression", one.expression},
                   {"before", one.before},
                   {"after", one.after}});
  }
  return out;
}

// The enabled actions in the order in which the default schedule would take them.
Json next_steps_json(const sim::World& world) {
  constexpr std::size_t kMaxSteps = 30;
  const auto next = world.next();
  Json out = Json::array();
  for (const sim::EnabledAction& one : world.enabled()) {
    if (out.size() == kMaxSteps) break;
    out.push_back({{"words", scene::describe_action(world, one.action)},
                   {"command", "perform " + sim::to_text(one.action)},
                   {"held", one.held},
                   {"default", next == one.action}});
  }
  return out;
}

// The member that each view shows, given the page's "chosen" item and "pinned" member.
Json members_shown_json(const PageSession& session, const Json& question) {
  const scene::Ref selected = ref_of(question.value("chosen", Json()));
  const std::uint32_t pinned = question.value("pinned", 0U);
  Json out{{"server-log",
            session.view_members().member_for(scene::MemberTopic::Store, selected, pinned)}};
  // A program's lines are few, and are read across members.
  if (!session.world().config().program.empty()) out["server-log"] = pinned;
  for (const scene::PictureRow& row : scene::picture_rows())
    out[row.name] = session.view_members().member_for(row.topic, selected, pinned);
  return out;
}

Json panels(PageSession& session, const Json& question) {
  if (question.contains("front")) note_screen(session, question);
  return {{"breakpoints", breakpoints_json(session.interpreter())},
          {"pins", pins_json(session)},
          {"has_program", !session.world().config().program.empty()},
          {"next", next_steps_json(session.world())},
          {"members", session.world().member_count()},
          {"members_shown", members_shown_json(session, question)},
          {"shown_member", session.shown_member()}};
}

Json placement(PageSession& session, const Json& question) {
  using Names = std::vector<std::string>;
  const gui::PanelPlacement placed =
      gui::place_panels(session, {.front = question.value("front", Names()),
                                  .empty = question.value("empty", Names()),
                                  .kept = question.value("kept", Names()),
                                  .absent = question.value("folded", Names()),
                                  .strips = question.value("strips", Names()),
                                  .is_fixed = question.value("fixed", false),
                                  .member = question.value("member", 0U)});
  return {
      {"folded", placed.absent},
      {"strips", placed.strips},
      {"guest", placed.guest},
      {"room", placed.room},
      {"offer", placed.offer},
      {"offered_panel", placed.offered_panel},
      {"framed", placed.framed},
      {"enlarged", question.value("enlarges", false) ? session.large_view().follow(session) : ""}};
}

Json follow_headline(PageSession& session, const Json& /*question*/) {
  session.follow_headline();
  return Json::object();
}

Json server_log(PageSession& session, const Json& question) {
  constexpr std::size_t kMaxLines = 300;
  script::ServerLog& log = session.interpreter().monitor().server_log();
  const auto lines = log.lines(session.timeline(), question.value("member", 0U));
  Json out = Json::array();
  for (const script::ServerLogLine& one :
       std::span(lines).last(std::min(kMaxLines, lines.size()))) {
    out.push_back({{"step", one.position},
                   {"clock", script::clock_text(one.when)},
                   {"member", one.member},
                   {"level", script::to_text(one.level)},
                   {"text", one.text}});
  }
  return {{"lines", std::move(out)}, {"total", lines.size()}};
}

Json search(PageSession& session, const Json& question) {
  constexpr std::size_t kMaxMatches = 12;
  const script::SearchResult found = script::search_steps(
      session.interpreter(), question.at("words").get<std::string>(), kMaxMatches);
  Json out = Json::array();
  for (const script::SearchMatch& one : found.matches) {
    out.push_back(
        {{"step", one.position}, {"kind", script::to_text(one.kind)}, {"text", one.text}});
  }
  return {{"matches", std::move(out)}, {"total", found.total}};
}

Json field_json(const scene::FormField& field, bool applies) {
  static constexpr std::array kKinds{"text", "number", "toggle", "one", "many"};
  Json options = Json::array();
  for (const scene::FormOption& one : field.options) {
    options.push_back({{"value", one.value}, {"label", one.label}, {"hint", one.hint}});
  }
  return {{"name", field.name},
          {"label", field.label},
          {"kind", kKinds.at(static_cast<std::size_t>(field.kind))},
          {"value", field.value},
          {"options", std::move(options)},
          {"placeholder", field.placeholder},
          {"hint", field.hint},
          {"applies", applies}};
}

// Describes a form, with the commands for the given "values" or the reason why they are "invalid". With
// "recall", the values are those that were last given with "remember".
// "line" is the form of the scenario's line that the user is changing.
Result<scene::Form> requested_form(const PageSession& session, const std::string& id,
                                   const scene::Ref& chosen) {
  if (id != "line") return scene::make_form(id, session.timeline(), chosen);
  std::optional<scene::Form> of_line = session.scenario_panels().line_form();
  if (!of_line) return fail(Errc::InvalidState, "no line of the scenario is being changed");
  return *std::move(of_line);
}

Json form(PageSession& session, const Json& question) {
  const scene::Ref chosen = ref_of(question.value("chosen", Json()));
  const auto made = requested_form(session, question.at("id").get<std::string>(), chosen);
  if (!made) return {{"error", made.error().detail}};
  const auto values = question.value("recall", false)
                          ? session.form_memory().recall(*made, chosen)
                          : question.value("values", scene::FormValues());
  Json fields = Json::array();
  for (const scene::FormField& one : made->fields) {
    fields.push_back(field_json(one, scene::field_applies(*made, one, values)));
  }
  const auto commands = scene::form_commands(*made, values);
  if (commands && question.value("remember", false)) session.form_memory().remember(*made, values);
  return {{"title", made->title},
          {"values", values},
          {"summary", made->summary},
          {"submit", made->submit},
          {"fields", std::move(fields)},
          {"commands", commands.value_or(std::vector<std::string>())},
          {"invalid", commands ? "" : commands.error().detail}};
}

// The page runs the "command", if there is one, shows the "panels", and sends the action "tick" after "tick_after"
// milliseconds.
Json source_action(PageSession& session, const Json& question) {
  const std::string command = session.source().apply(question.at("panel").get<std::string>(),
                                                     question.at("action").get<std::string>(),
                                                     session.interpreter(), session.runs());
  return {{"command", command},
          {"panels", session.source().take_needed_panels()},
          {"tick_after", session.source().is_playing() ? scene::kStoryTickMillis : 0}};
}

Json source_link(PageSession& session, const Json& /*question*/) {
  const scene::SourceLink link = session.narrator().headline_source();
  return {{"text", link.text},
          {"label", session.narrator().headline_source_label(link)},
          {"tooltip", link.tooltip},
          {"step", session.narrator().headline_source_step()},
          {"section", gui::section_about(link.path)}};
}

// Whether the last move of the cursor has outdated the selection "ref".
Json outdated_selection(PageSession& session, const Json& question) {
  return {{"outdated", session.is_outdated(ref_of(question.at("ref")))}};
}

Json panel_menu(PageSession& session, const Json& question) {
  const auto names = question.at("panels").get<std::vector<std::string>>();
  const auto has_panel = [&](std::string_view one) { return std::ranges::count(names, one) > 0; };
  Json groups = Json::array();
  for (const gui::PanelGroup& one : gui::panel_groups(session.world(), has_panel))
    groups.push_back({{"title", one.title}, {"panels", one.panels}});
  return {{"groups", std::move(groups)}};
}

constexpr std::array kDebuggerFacts{FactRow{"outdated", outdated_selection},
                                    FactRow{"panel_menu", panel_menu},
                                    FactRow{"source_action", source_action},
                                    FactRow{"source_link", source_link},
                                    FactRow{"panels", panels},
                                    FactRow{"placement", placement},
                                    FactRow{"server_log", server_log},
                                    FactRow{"search", search},
                                    FactRow{"form", form},
                                    FactRow{"follow_headline", follow_headline}};

}  // namespace

std::span<const FactRow> debugger_facts() {
  return kDebuggerFacts;
}

}  // namespace orrery::browser
