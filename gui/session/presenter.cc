#include "gui/session/presenter.h"

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "gui/session/controller.h"
#include "gui/session/explainer.h"
#include "gui/session/mark_keeper.h"
#include "gui/session/panel_action.h"
#include "gui/session/slides.h"
#include "script/console/syntax/command_table.h"
#include "script/console/syntax/parser.h"
#include "script/scenario/scenario.h"

namespace orrery::gui {
namespace {

// With kMarkTickMillis, the way from one mark to the next takes about two seconds.
constexpr std::size_t kMaxStopsBetweenMarks = 5;

// Narrated steps between the two, evenly chosen.
std::vector<std::size_t> stops_between(const narration::BranchSummary& summary, std::size_t from,
                                       std::size_t to) {
  std::vector<std::size_t> all;
  for (std::size_t at = from + 1; at < std::min(to, summary.ranks().size() + 1); ++at) {
    if (summary.ranks()[at - 1] <= narration::Rank::Story) all.push_back(at);
  }
  const std::size_t count = std::min(all.size(), kMaxStopsBetweenMarks);
  std::vector<std::size_t> out;
  out.reserve(count);
  for (std::size_t i = 0; i < count; ++i)
    out.push_back(all[(2 * i + 1) * all.size() / (2 * count)]);
  return out;
}

bool makes_slides(const script::Script& script) {
  return std::ranges::any_of(course::commands_of(script), [](const script::Command* command) {
    const script::Arguments* mark = script::arguments_of(command->body, "mark");
    return mark != nullptr && script::mark_of(*mark, "", 0).is_slide();
  });
}

// Of the branches that have this mark, the one that has most marks. A page or a report of any slide then has them too.
std::string fullest_branch(const script::Interpreter& run, const script::TimelineMark& mark) {
  const sim::Timeline& timeline = run.timeline();
  const std::vector<script::TimelineMark> marks = run.marks().all();
  std::pair<std::ptrdiff_t, bool> most;
  std::string out = mark.branch;
  for (sim::BranchId no = 0; no < timeline.branches().size(); ++no) {
    const auto has = [&](const auto& one) { return script::is_on_branch(timeline, no, one); };
    if (!has(mark)) continue;
    const std::string& name = timeline.branches()[no].name;
    const std::pair worth(std::ranges::count_if(marks, has), name == mark.branch);
    if (worth <= most) continue;
    most = worth;
    out = name;
  }
  return out;
}

// Whether the command follows the recorded steps, and may take new ones after them.
bool may_outrun(const script::CommandBody& body, std::size_t recorded) {
  if (const script::Arguments* step = script::arguments_of(body, "step"))
    return step->has("notable");
  const script::Arguments* resumed = script::arguments_of(body, "continue");
  return resumed != nullptr && resumed->count("N", SIZE_MAX) > recorded;
}

}  // namespace

// A lab's own marks are only places that its text refers to.
bool Presenter::is_presenting() const {
  if (!is_in_lecture_ || host_.interpreter().marks().empty()) return false;
  if (!host_.lab().is_open()) return true;
  return !host_.lab().speaks() &&
         std::ranges::any_of(host_.interpreter().marks().all(), &script::TimelineMark::is_slide);
}

void Presenter::apply(std::string_view action) {
  const PanelAction parsed = parse_panel_action(action);
  const std::string& verb = parsed.verb;
  if (verb == "stop") stop();
  if (verb == "start") start();
  if (host_.is_busy()) return;
  if (verb == "next") next();
  if (verb == "previous") previous();
  if (verb == "go") go_to(parsed.word("line"));
  if (verb == "tick") tick();
  if (verb == "try" || verb == "step" || verb == "stop") stops_.clear();
  if (verb == "try") is_trying_ = true;
  if (verb == "step") host_.stepper().step();
  host_.notify(FrontEnd::Change::Explanation);
}

void Presenter::start() {
  is_in_lecture_ = true;
  is_trying_ = false;
  if (host_.is_busy()) return;
  // A script has its marks only once it has been played.
  const OpenLesson* lesson = host_.document().lesson.get();
  if (lesson != nullptr && !host_.lab().has_points &&
      makes_slides(lesson->engine.lab().whole_script())) {
    while (host_.lab_player().continue_lab()) {
    }
  }
  if (!is_presenting()) return;
  host_.explainer().close();
  go_to(is_at_mark() ? current_ : host_.interpreter().marks().all().front().name);
}

// A lecture that was left early goes on where it was, and one that has reached its end begins again.
void Presenter::stop() {
  is_in_lecture_ = false;
  const std::vector<script::TimelineMark> marks = host_.interpreter().marks().all();
  if (!marks.empty() && marks.back().name == current_) current_.clear();
}

std::string Presenter::shown_mark() const {
  return is_at_mark() && host_.narrator().shows_mark() ? current_ : "";
}

void Presenter::resume() {
  if (!is_presenting() || !shown_mark().empty()) return;
  for (const script::TimelineMark& mark : host_.interpreter().marks().all()) {
    if (mark.position != host_.position() || !script::is_on_current_branch(host_.timeline(), mark))
      continue;
    is_trying_ = false;
    return host_.marks().show(mark);
  }
}

// A lab with points replays its record, which has only the student's own commands.
bool Presenter::is_on_lesson() const {
  return is_presenting() && !host_.lab().has_points &&
         (run_ != host_.document().id || host_.timeline().branch() < lesson_branches_);
}

// The cursor stays at its step.
void Presenter::leave_lesson(std::size_t fork) {
  if (std::exchange(run_, host_.document().id) != host_.document().id) current_.clear();
  lesson_branches_ = host_.timeline().branches().size();
  const std::size_t position = host_.position();
  const auto run = [&](const std::string& line) {
    (void)host_.session().execute(*script::parse_command_text("", line), line);
  };
  if (fork != position) run(text("jump {}", fork));
  run("branch");
  if (fork != position) run(text("jump {}", position));
}

void Presenter::prepare_for_edit() {
  if (is_on_lesson()) leave_lesson(host_.branch().length());
  host_.session().scenario().spare_other_branches(is_presenting());
}

// A request, a fault or a wait in the past starts a branch by itself.
void Presenter::prepare_for(const script::Command& command) {
  using enum scenario::UserLine::Kind;
  if (script::arguments_of(command.body, "outcomes") != nullptr) return prepare_for_edit();
  if (const script::Arguments* edit = script::arguments_of(command.body, "scenario")) {
    if (!edit->captures().empty() && !edit->has("undo") && !edit->has("redo")) prepare_for_edit();
    return;
  }
  const auto* plain = get_if<script::PlainCommand>(&command.body);
  if (plain == nullptr || !is_on_lesson()) return;
  const auto kind = scenario::kind_of(command.body);
  const bool adds_to_end = (kind > Cluster && kind <= Check) ||
                           plain->row->is(script::Trait::Nests) ||
                           plain->row->is(script::Trait::Advances) || may_outrun(command.body, 0) ||
                           plain->row->name == "perform";
  const std::size_t length = host_.branch().length();
  if (kind == WaitingFault) {
    leave_lesson(host_.position());
  } else if (host_.timeline().at_tip() ? adds_to_end
                                       : may_outrun(command.body, length - host_.position())) {
    leave_lesson(length);
  }
}

void Presenter::arrive_at(const std::string& name) {
  run_ = host_.document().id;
  lesson_branches_ = host_.timeline().branches().size();
  current_ = name;
  stops_.clear();
}

// A mark that is deleted or belongs to another run gives way to the last one before the cursor.
std::size_t Presenter::current_index(const std::vector<script::TimelineMark>& marks) const {
  auto found = std::ranges::find(marks, current_, &script::TimelineMark::name);
  if (found == marks.end() || run_ != host_.document().id) {
    found = std::ranges::upper_bound(marks, host_.position(), {}, &script::TimelineMark::position);
    if (found != marks.begin()) --found;
  }
  return static_cast<std::size_t>(found - marks.begin());
}

bool Presenter::is_at_mark() const {
  const script::TimelineMark* mark = host_.interpreter().marks().find(current_);
  return mark != nullptr && run_ == host_.document().id && mark->position == host_.position() &&
         script::is_on_current_branch(host_.timeline(), *mark);
}

void Presenter::go_to(const std::string& name) {
  const script::TimelineMark* mark = host_.interpreter().marks().find(name);
  if (mark == nullptr) return;
  const script::TimelineMark wanted = *mark;
  is_trying_ = false;
  stops_.clear();
  host_.stepper().end_play();
  // Turning a page is not worth a line in the prompt's history, and `jump NAME` would print the notice of an edit.
  const std::string branch = fullest_branch(host_.interpreter(), wanted);
  if ((branch == host_.branch().name || host_.execute_quietly("switch " + branch)) &&
      host_.execute_quietly(text("jump {}", wanted.position)))
    host_.marks().show(wanted);
}

void Presenter::play_to(const script::TimelineMark& mark) {
  const bool is_ahead = shows_slide() && script::is_on_current_branch(host_.timeline(), mark);
  std::vector<std::size_t> stops;
  if (is_ahead) stops = stops_between(host_.branch_summary(), host_.position(), mark.position);
  if (stops.empty()) return go_to(mark.name);
  arrive_at(mark.name);
  stops.push_back(mark.position);
  stops_.assign(stops.rbegin(), stops.rend());
  tick();
}

void Presenter::tick() {
  if (!is_playing()) return;
  if (stops_.size() == 1) return go_to(current_);
  const std::size_t stop = stops_.back();
  stops_.pop_back();
  host_.replay_to(stop);
}

// A second press skips the rest of the way.
void Presenter::next() {
  if (is_playing()) return go_to(current_);
  const std::vector<script::TimelineMark> marks = host_.interpreter().marks().all();
  if (marks.empty()) return;
  const std::size_t index = current_index(marks);
  const bool is_before = host_.position() < marks[index].position && !is_trying_;
  if (is_before) return play_to(marks[index]);
  if (index + 1 < marks.size()) play_to(marks[index + 1]);
}

void Presenter::previous() {
  const std::vector<script::TimelineMark> marks = host_.interpreter().marks().all();
  if (marks.empty()) return;
  const std::size_t index = current_index(marks);
  const bool goes_back = is_playing() || (is_at_mark() && !is_trying_);
  go_to(marks[goes_back && index > 0 ? index - 1 : index].name);
}

ShownView Presenter::slide_view() const {
  const std::vector<script::TimelineMark> marks = host_.interpreter().marks().all();
  script::MarkScreen screen = screen_to_show(marks[current_index(marks)]);
  // Stepping must not change the view under the audience's eyes.
  if (screen.view.empty()) screen.view = host_.marks().shown_view().name;
  ShownView out = marked_view(screen, host_.cursor_narration().evidence, host_.world());
  if (!is_at_mark()) scene::apply_view_action(out.state, "follow");
  return out;
}

scene::Picture Presenter::draw_slide(const scene::Scene& scene) const {
  if (!is_presenting()) return {.size = scene.viewport_size};
  const std::vector<script::TimelineMark> marks = host_.interpreter().marks().all();
  ShownView view = slide_view();
  // What the presenter clicks on the slide adds to what the mark kept.
  for (const std::string& action : actions_leading_to(scene.view))
    scene::apply_view_action(view.state, action);
  view.selected = scene.selected;
  scene::Slide slide = slide_of(marks, current_index(marks), host_.cursor_narration(), view);
  if (is_playing()) slide.note.clear();
  if (!is_playing() && !is_at_mark()) slide.place += text(", now at step {}", host_.position());
  return gui::draw_slide(slide, host_, view, scene);
}

scene::Picture Presenter::draw_row(const scene::Scene& scene) const {
  if (!is_presenting()) return {.size = scene.viewport_size};
  const std::vector<script::TimelineMark> marks = host_.interpreter().marks().all();
  scene::MarkRow row{.marks = {}, .current = current_index(marks)};
  for (const script::TimelineMark& mark : marks)
    row.marks.push_back({mark.label(), "marks go " + mark.name});
  row.buttons.push_back({"\u2039", "marks previous", "Previous slide (Page Up)"});
  row.buttons.push_back({"\u203a", "marks next", "Next slide (Page Down)"});
  if (is_trying_ || (!is_at_mark() && !is_playing())) {
    row.buttons.push_back({text("Back to {}", *row.current + 1), "marks previous",
                           "Return to the mark (Page Up)", 3});
  }
  if (!is_trying_) {
    row.buttons.push_back({"Step", "marks step", "Step (Right)", 4});
    row.buttons.push_back({"Try something", "marks try", {}, 2});
  }
  row.buttons.push_back({"Export", "marks menu", {}, 1});
  row.buttons.push_back({"Leave", "marks leave", "Leave the lecture (Escape)"});
  return scene::draw_mark_row(row, scene.viewport_size, scene.metrics);
}

}  // namespace orrery::gui
