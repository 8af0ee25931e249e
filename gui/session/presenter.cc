#include "gui/session/presenter.h"

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "gui/session/controller.h"
#include "gui/session/explainer.h"
#include "gui/session/mark_keeper.h"
#include "gui/session/panel_action.h"
#include "gui/session/slides.h"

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
  if (verb == "stop") is_in_lecture_ = false;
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

void Presenter::arrive_at(const std::string& name) {
  run_ = host_.document().id;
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
         mark->branch == host_.branch().name;
}

void Presenter::go_to(const std::string& name) {
  // `name` may be current_, which the jump assigns.
  const std::string line = "jump " + name;
  const script::TimelineMark* mark = host_.interpreter().marks().find(name);
  if (mark == nullptr) return;
  const script::TimelineMark wanted = *mark;
  is_trying_ = false;
  stops_.clear();
  host_.stepper().end_play();
  // Turning a page is not worth a line in the prompt's history.
  if (host_.execute_quietly(line) && !wanted.is_slide()) host_.marks().show(wanted);
}

void Presenter::play_to(const script::TimelineMark& mark) {
  const bool is_ahead = shows_slide() && mark.branch == host_.branch().name;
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
  script::MarkScreen screen = marks[current_index(marks)].screen;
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
  if (is_trying_ || (!is_at_mark() && !is_playing())) {
    row.buttons.push_back(
        {text("Back to {}", *row.current + 1), "marks previous", "Return to the mark (Page Up)"});
  }
  if (!is_trying_) {
    row.buttons.push_back({"Step", "marks step", "Step (Right)"});
    row.buttons.push_back({"Try something", "marks try"});
  }
  row.buttons.push_back({"Export", "marks menu"});
  row.buttons.push_back({"Leave", "marks leave", "Leave the lecture (Escape)"});
  return scene::draw_mark_row(row, scene.viewport_size, scene.metrics);
}

}  // namespace orrery::gui
