#include "gui/session/mark_keeper.h"

#include <algorithm>
#include <utility>

#include "base/strings/split.h"
#include "base/text.h"
#include "gui/scene/base/canvas.h"
#include "gui/scene/base/utf8_text.h"
#include "gui/session/controller.h"
#include "gui/session/explainer.h"
#include "gui/session/panel_action.h"
#include "gui/session/presenter.h"
#include "gui/session/scenario_panels.h"
#include "script/console/debugger/mark_parts.h"
#include "script/console/shell/shell_operators.h"
#include "script/console/syntax/parser.h"
#include "script/language/text/scanner.h"
#include "why/fact_evidence.h"

namespace orrery::gui {
namespace {

constexpr std::size_t kLettersOfAMenuTitle = 60;

std::vector<scene::Choice> actions_of_mark(const script::TimelineMark& mark) {
  const bool is_hidden = script::hides_caption(mark.screen);
  return {{.icon = scene::Icon::Flag, .label = "Go to this mark", .command = "jump " + mark.name},
          {.label = "Change its title or note\u2026", .look = "marks edit " + mark.name},
          {.label = is_hidden ? "Show its caption" : "Hide its caption",
           .command = text("marks edit {} --caption={}", mark.name, is_hidden ? "show" : "hide")},
          {.label = "Move it to what is on the screen", .command = "mark " + mark.name},
          {.icon = scene::Icon::Cross,
           .label = "Delete this mark",
           .command = "marks delete " + mark.name}};
}

// The name of the mark that a command jumps to, or whose row in the Scenario panel a view action chooses.
std::string mark_meant_by(Controller& host, std::string_view action) {
  const auto parsed = script::parse_command_text("", std::string(action));
  if (const auto* jump = parsed ? script::arguments_of(parsed->body, "jump") : nullptr)
    return jump->text("NAME");
  const PanelAction chosen = parse_panel_action(action);
  if (chosen.panel != kScenarioPanel || chosen.verb != "line") return {};
  for (const scene::ScenarioRow& row : host.scenario_panels().lines_model().rows) {
    if (text("@{}", row.id) == chosen.word("line")) return mark_name_in(row.text);
  }
  return {};
}

// Side by side needs the other run, which a mark does not keep.
bool is_markable(std::string_view panel) {
  return panel != kSideBySidePanel && scene::find_picture_row(panel) != nullptr;
}

}  // namespace

std::string mark_name_in(const std::string& line) {
  const auto parsed = script::parse_command_text("", line);
  const script::Arguments* mark = parsed ? script::arguments_of(parsed->body, "mark") : nullptr;
  return mark == nullptr ? "" : script::mark_of(*mark, "", 0).name;
}

std::string MarkKeeper::view_to_mark(const std::vector<std::string>& shown,
                                     std::string_view touched) const {
  std::vector<std::string> views = shown;
  std::erase_if(views, [](const std::string& one) { return !is_markable(one); });
  if (std::ranges::count(views, touched) > 0) return std::string(touched);
  const std::string_view subject = scene::subject_view(host_.cursor_narration().evidence, views);
  if (!subject.empty()) return std::string(subject);
  return views.empty() ? "cluster" : views.front();
}

std::string MarkKeeper::mark_here() {
  std::string name = host_.interpreter().marks().unused_name();
  return host_.execute("mark") ? name : "";
}

bool MarkKeeper::rewrite(const std::string& name, const std::string& title,
                         const std::string& note) {
  return host_.execute(script::with_shell_syntax_quoted(
      text("marks edit {} --title={} --note={}", name, script::word_text(trimmed(title)),
           script::word_text(trimmed(note)))));
}

void MarkKeeper::follow_mark(const script::Arguments& arguments, const std::string& unused_name) {
  script::TimelineMark typed = script::mark_of(arguments, "", host_.position());
  script::hide_caption(typed.screen, false);
  script::MarkSet& marks = host_.session().interpreter().marks();
  const script::TimelineMark* made = marks.find(typed.name.empty() ? unused_name : typed.name);
  if (made == nullptr || !view_source_ || made->position != host_.position() ||
      typed.screen != script::MarkScreen() || !typed.lost.empty())
    return;
  script::TimelineMark mark = *made;
  const CursorNarration& headline = host_.cursor_narration();
  const bool is_on_slide = host_.presenter().shows_slide();
  ShownView view = is_on_slide ? host_.presenter().slide_view() : view_source_();
  if (!is_on_slide) view.detail = host_.detail();
  mark.screen = screen_of(view, headline, static_cast<std::size_t>(host_.base().steps()),
                          host_.timeline(), host_.branch_summary());
  script::hide_caption(mark.screen, script::hides_caption(made->screen));
  if ((typed.name.empty() && mark.title.empty()) || script::has_automatic_title(*made))
    script::set_automatic_title(mark, headline.telling.sentence.text);
  marks.put(mark);
}

void MarkKeeper::show(const script::TimelineMark& mark) {
  const script::MarkScreen screen = screen_to_show(mark);
  host_.narrator().show_mark(screen);
  shown_view_ = marked_view(screen, host_.cursor_narration().evidence, host_.world());
  host_.select({});
  host_.select(shown_view_.selected);
  host_.view_members().hold(std::array{shown_view_.member, shown_view_.member});
  host_.presenter().arrive_at(mark.name);
  host_.notify(FrontEnd::Change::Cursor);
  // The panels have followed the cursor by now, so they keep what the front end then applies.
  ++showings_;
  host_.notify(FrontEnd::Change::Explanation);
}

void MarkKeeper::keep_answer() {
  Explainer& why = host_.explainer();
  if (!why.is_open() || host_.is_busy()) return;
  const explain::WhyAnswer& answer = why.model().answer;
  script::MarkSet& marks = host_.session().interpreter().marks();
  sim::Timeline there = host_.timeline();
  std::size_t kept = 0;
  for (const explain::WhyLink& link : answer.links) {
    const std::size_t step = explain::position_showing(link);
    if (!why.model().is_of_this_run(link) || !there.jump(step)) continue;
    ++kept;
    CursorNarration headline =
        narration_of_step(there, host_.branch_summary(), step, narration::Rank::Quiet);
    const std::string title = scene::with_quotes(link.sentence);
    headline.evidence = why.evidence_of(link);
    // The step's own sentence stands beside the title, unless the link is about how things stand.
    if (link.is_of_state)
      headline.telling.sentence = {.kind = {}, .text = title, .why = {}, .label = {}, .about = {}};
    const script::MarkScreen asked{.view = why.view_of(link)};
    script::TimelineMark mark{
        .name = marks.unused_name(),
        .branch = host_.branch().name,
        .position = step,
        .title = title,
        .note = scene::with_quotes(link.test),
        .screen = screen_of(marked_view(asked, headline.evidence, there.world()), headline,
                            step - std::min<std::size_t>(step, 1), there, host_.branch_summary())};
    script::set_automatic_title(mark, title);
    if (&link == &answer.links.back()) {
      mark.note = trimmed(
          scene::with_quotes(text("{}\n{}\n{}", mark.note, answer.question.text, answer.sentence)));
    }
    const auto is_same = [&](const script::TimelineMark& one) {
      return one.position == mark.position && one.title == mark.title && one.branch == mark.branch;
    };
    if (std::ranges::none_of(marks.all(), is_same)) marks.put(mark);
  }
  host_.transcript().note(text("The answer is kept as {}. The Lecture layout presents them.",
                               scene::counted(kept, "mark")));
  host_.scenario_panels().follow_run();
  host_.switcher().announce_runs();
}

std::vector<scene::Choice> MarkKeeper::choices() const {
  std::vector<scene::Choice> out{
      {.icon = scene::Icon::Plus, .label = "Mark this step", .key = "Ctrl+M", .look = "marks add"}};
  if (host_.interpreter().marks().empty()) return out;
  out.push_back({.icon = scene::Icon::Play, .label = "Present the marks", .look = "marks present"});
  out.push_back({.icon = scene::Icon::Copy, .label = "Export the marks", .more = export_choices()});
  const auto has_notice = [](const script::TimelineMark& one) { return !one.changed.empty(); };
  if (const auto count = std::ranges::count_if(host_.interpreter().marks().all(), has_notice)) {
    out.push_back({.icon = scene::Icon::Check,
                   .label = "Accept the edits of all marks",
                   .then = text("Edits have changed {}.",
                                scene::counted(static_cast<std::size_t>(count), "mark")),
                   .command = "marks accept"});
  }
  std::vector<scene::Choice> jumps;
  scene::Choice changes{.label = "Rename or delete a mark"};
  for (const script::TimelineMark& mark : host_.interpreter().marks().all()) {
    const std::string label =
        text("{}. {}{}", jumps.size() + 1, scene::truncate_text(mark.label(), kLettersOfAMenuTitle),
             mark.lost.empty() ? "" : " (no longer happens)");
    jumps.push_back({.icon = mark.warning().empty() ? scene::Icon::Flag : scene::Icon::Warn,
                     .label = label,
                     .then = text("Step {} of {}. {}", mark.position, mark.branch, mark.warning()),
                     .command = "jump " + mark.name});
    changes.more.push_back({.label = label, .more = actions_of_mark(mark)});
  }
  out.push_back(std::move(changes));
  out.insert(out.end(), jumps.begin(), jumps.end());
  return out;
}

std::vector<scene::Choice> MarkKeeper::choices_of(std::string_view command) const {
  const script::TimelineMark* mark =
      host_.interpreter().marks().find(mark_meant_by(host_, command));
  return mark == nullptr ? std::vector<scene::Choice>() : actions_of_mark(*mark);
}

std::vector<scene::Choice> MarkKeeper::export_choices() {
  return {{.label = "Slides as a PDF\u2026", .look = "marks export pdf"},
          {.label = "SVG pictures\u2026", .look = "marks export svg"},
          {.label = "PNG pictures\u2026", .look = "marks export png"},
          {.label = "A web page with the live run\u2026", .look = "marks export page"},
          {.label = "A bug report in Markdown\u2026", .look = "marks export report"}};
}

}  // namespace orrery::gui
