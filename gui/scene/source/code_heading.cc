// Draws the two rows above the code: the buttons that step by line, and where the code is in etcd.
#include <algorithm>

#include "base/strings/split.h"
#include "base/text.h"
#include "gui/scene/base/utf8_text.h"
#include "gui/scene/source/code_view.h"
#include "script/console/debugger/exercise_source.h"
#include "script/runs/changed_core.h"

namespace orrery::scene {
namespace {

// units: pixels at 100 %
constexpr double kCodeButtonRow = 32;
constexpr double kCodeOriginRow = 20;

struct LineButton {
  std::string label;
  const char* action;
  std::string name;
};

std::vector<LineButton> line_buttons(const std::string& followed) {
  const std::string follow = "Follow " + (followed.empty() ? "a request" : followed);
  return {
      {"Line back", "back", "Line back: go to the previous line of this goroutine (Ctrl+F10)"},
      {"Over", "over", "Over: go to the next line of this goroutine (F10)"},
      {"Into", "into", "Into: enter the call, or go to where this line's work is taken up (F11)"},
      {"Out", "out", "Out: go to the line that called this, or handed it over (Shift+F11)"},
      {"Follow back", "follow-back", "Follow back: go to its previous line"},
      {follow, "follow", follow + ": go to the next line that decides about it or hands it on"}};
}

// Draws them at the left end of `line`, and shortens `line`. None is ever disabled: one that cannot move says why.
void draw_line_buttons(Canvas& canvas, Rect& line, const std::string& followed) {
  for (const LineButton& button : line_buttons(followed)) {
    const double margin = canvas.px(16);
    const std::string label =
        canvas.fitting({button.label, button.label.substr(0, button.label.find(" of ")),
                        button.label.substr(0, button.label.find(' '))},
                       line.width() - margin);
    const Rect at(line.left(), line.top(), canvas.text_width(label, Face::Dense) + margin,
                  line.height());
    // On a phone, the others leave room for Follow.
    const bool is_follow = button.action == std::string_view("follow");
    const double kept = is_follow ? 0 : canvas.text_width("Follow", Face::Dense) + canvas.px(22);
    if (at.right() + kept > line.right() || (label != button.label && !is_follow)) continue;
    canvas.outline(at, Color::Card, Color::Frame, 1, false);
    canvas.write(at, label, Color::Text, Face::Dense, Align::Centre);
    canvas.picture().item(
        {.area = at, .name = button.name, .view_action = text("line {}", button.action)});
    line = from_x(line, std::min(line.right(), at.right() + canvas.px(5)));
  }
}

void draw_heading_links(Canvas& canvas, Rect& line, const CodeModel& model, const Scene& scene) {
  if (!script::project_code().files.empty()) {
    canvas.link(line, "Your last call",
                {.name = "Go to your last call with the failure's watcher, lease or key",
                 .view_action = "your-call"});
  }
  if (model.run.world().config().function != nullptr) {
    canvas.link(line, "Replay with my edits",
                {.name = "Compile your file as it is now, and replay this run with it",
                 .command = "rerun"});
  }
  if (model.shown.file != nullptr && !model.shows_exercise()) {
    const std::string label = scene.view.opened.contains(kAsWritten)
                                  ? text("Show as n{} runs it", model.folded_member())
                                  : "Show as written";
    canvas.link(line, label, {.name = label, .view_action = text("toggle {}", kAsWritten)});
  }
  if (model.came_from.empty()) return;
  canvas.link(line, "\u2039 " + model.came_from,
              {.name = "Go back to " + model.came_from, .view_action = "return"});
}

std::string etcd_counterpart(const CodeModel& model) {
  if (model.shown.file == nullptr || model.shows_student_file() || model.shows_exercise())
    return {};
  return model.shown.file->counterpart(model.shown.line);
}

std::string origin_text(const CodeModel& model) {
  if (model.shown.file == nullptr) return {};
  if (model.shows_student_file()) return "your file";
  if (model.shows_exercise()) return std::string(debugger::exercise_origin(*model.shown.file));
  const std::string counterpart = etcd_counterpart(model);
  if (!counterpart.empty()) return "in etcd: " + counterpart;
  if (model.shown.file->path().starts_with("core/sim/client/")) return "the client";
  return model.shown.file->path().starts_with("core/sim/") ? "part of the simulator" : "";
}

void draw_origin(Canvas& canvas, Rect line, const CodeModel& model) {
  if (model.debugger.cursor() && model.notice.empty() && line.width() > canvas.px(480)) {
    const std::size_t position = model.run.timeline().position();
    const std::string remark =
        model.debugger.step() == position
            ? "Other views show the end of the step."
            : text("Other views show a later step, {}.", with_commas(position));
    canvas.write(line, remark, Color::Muted, Face::Small, Align::Right);
    line.set_width(line.width() - canvas.text_width(remark, Face::Small) - canvas.px(16));
  }
  const std::string whole = model.notice.empty() ? origin_text(model) : model.notice;
  // Where the whole reference does not fit, the name of its first file is enough to search for.
  const std::string first = whole.substr(0, whole.find_first_of("(,;"));
  const std::string brief = "in etcd: " + std::string(behind_last(behind_last(first, ": "), "/"));
  const bool is_reference = model.notice.empty() && !etcd_counterpart(model).empty();
  canvas.write(line,
               is_reference ? canvas.fitting({whole, brief}, line.width(), Face::Small) : whole,
               model.notice.empty() ? Color::Muted : Color::Bad, Face::Small);
  if (!whole.empty()) canvas.picture().item({.area = line, .name = whole});
}

}  // namespace

double draw_code_heading(Canvas& canvas, const CodeModel& model, const Scene& scene) {
  Rect line = canvas.line_at(canvas.px(5), canvas.px(kCodeButtonRow - 10));
  const double field = std::min(canvas.px(190), line.width() / 4);
  canvas.field({.area = from_x(line, line.right() - field),
                .verb = "lookup",
                .text = scene.view.lookup,
                .placeholder = "Function, file or etcd issue"},
               {});
  line.set_width(std::max(0.0, line.width() - field - canvas.px(10)));
  draw_line_buttons(canvas, line, model.followed);
  Rect below = canvas.line_at(canvas.px(kCodeButtonRow - 3), canvas.px(kCodeOriginRow));
  draw_heading_links(canvas, below, model, scene);
  const double bottom = canvas.px(kCodeButtonRow + kCodeOriginRow - 2);
  draw_origin(canvas, below, model);
  canvas.rule(bottom);
  return bottom + canvas.px(4);
}

}  // namespace orrery::scene
