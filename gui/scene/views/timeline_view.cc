// Draws the timeline, with a row per member and a tick per step, plus commands, downtime and branch points.
#include <algorithm>
#include <array>
#include <cmath>

#include "gui/scene/base/utf8_text.h"
#include "gui/scene/queries/labels_and_tooltips.h"
#include "gui/scene/views/views.h"

namespace orrery::scene {
namespace {

constexpr double kNarrowest = 0.02;  // pixels a step: 50,000 steps on 1,000 pixels
constexpr double kWidest = 14;

// A step's kind is shown by height as well as color: a fault is tallest and a tick shortest.
struct Pip {
  Color color = Color::Text;
  double height = 0.5;
};

Pip pip_of(StepKind kind) {
  switch (kind) {
    case StepKind::Message: return {Color::Accent, 0.8};
    case StepKind::Lane: return {Color::Text, 0.55};
    case StepKind::Tick: return {Color::Frame, 0.25};
    case StepKind::Client: return {Color::Text, 0.9};
    case StepKind::Fault: return {Color::Bad, 1.0};
    case StepKind::Order: return {Color::Warn, 0.6};
  }
  return {};
}

// At a coarser level the lanes' own work is left out, so that messages and faults stand out.
bool is_shown(StepKind kind, StepGranularity detail) {
  if (kind == StepKind::Tick) return detail == StepGranularity::Engineer;
  return kind != StepKind::Lane || detail != StepGranularity::Student;
}

struct StepLegendRow {
  StepKind kind;
  const char* words;
};

constexpr std::array<StepLegendRow, 5> kLegend{{{StepKind::Message, "message"},
                                                {StepKind::Lane, "work of a lane"},
                                                {StepKind::Tick, "tick"},
                                                {StepKind::Client, "client"},
                                                {StepKind::Fault, "fault"}}};

class TimelinePainter {
 public:
  TimelinePainter(const sim::Timeline& timeline, const StepIndex& steps, const Scene& scene)
      : timeline_(timeline), steps_(steps), scene_(scene) {
    const Metrics& m = scene.metrics;
    geometry_ = lay_out_timeline(steps.marks().size(), timeline.position(), scene.room, m);
    commands_ = m.small + 2;
    const auto others = static_cast<double>(timeline.branches().size() - 1);
    branches_ = others > 0 ? std::min(others, 3.0) * m.small + 2 : 0;
    lanes_ = scene.now.member_count() + 1;
    lane_ = std::clamp((scene.room.height() - commands_ - branches_ - m.small - 6) / lanes_, 8.0,
                       m.line + 4);
    picture_.size = scene.room;
  }

  Picture draw() {
    draw_lanes();
    draw_down();
    draw_pips();
    draw_commands();
    draw_branches();
    draw_cursor();
    return std::move(picture_);
  }

 private:
  double lane_top(std::uint32_t lane) const { return commands_ + lane_ * lane; }
  double lanes_bottom() const { return commands_ + lane_ * lanes_; }

  void draw_lanes() {
    for (std::uint32_t lane = 0; lane < lanes_; ++lane) {
      const Rect label(2, lane_top(lane), geometry_.left - 8, lane_);
      const std::string name = lane == 0 ? "clients" : scene_.now.member(lane).name();
      picture_.words(label, name, lane == 0 ? Color::Muted : Color::Text, Face::Small,
                     Align::Right);
      const double y = lane_top(lane) + lane_ - 1;
      picture_.line({geometry_.left, y}, {geometry_.left + geometry_.width, y}, Color::Faint);
    }
  }

  void draw_down() {
    for (const DownSpan& span : steps_.down_spans()) {
      if (span.to < geometry_.first || span.from > geometry_.last) continue;
      const double from = std::max(geometry_.left, geometry_.x_of(span.from));
      const double to = std::max(from + 2, geometry_.x_of(span.to));
      const Rect at(from, lane_top(span.member), to - from, lane_ - 1);
      picture_.add(
          {.kind = Shape::Kind::Box, .at = at, .fill = Color::RemovedTint, .hatched = true});
      picture_.item(
          {.area = at,
           .name = text("n{} was down, steps {} to {}", span.member, span.from, span.to)});
    }
  }

  // Draws at most one mark per pixel and row. If steps share a pixel, the tallest is drawn.
  void draw_pips() {
    const auto& marks = steps_.marks();
    std::vector<double> next_free(lanes_, -1);
    const double wide = std::max(1.0, std::min(3.0, geometry_.x_of(geometry_.first + 1) -
                                                        geometry_.x_of(geometry_.first) - 1));
    const auto stride = std::max<std::size_t>(1, (geometry_.last - geometry_.first) / 20'000);
    for (std::size_t i = geometry_.first; i < std::min(marks.size(), geometry_.last); i += stride) {
      const std::uint32_t lane = marks[i].owner < lanes_ ? marks[i].owner : 0;
      const double x = geometry_.x_of(i + 1);
      const bool fault = marks[i].kind == StepKind::Fault;
      if (!is_shown(marks[i].kind, scene_.detail)) continue;
      if (x < next_free[lane] && !fault) continue;
      next_free[lane] = x + wide;
      const double high = (lane_ - 3) * pip_of(marks[i].kind).height;
      picture_.box(Rect(x - wide, lane_top(lane) + lane_ - 2 - high, wide, high),
                   pip_of(marks[i].kind).color);
    }
  }

  // A label is drawn if its start fits, and extends to the next label.
  void draw_commands() {
    const Metrics& m = scene_.metrics;
    std::vector<const sim::CommandMark*> shown;
    double free_from = geometry_.left;
    for (const sim::CommandMark& mark : timeline_.branches()[timeline_.branch()].commands) {
      if (mark.at < geometry_.first || mark.at > geometry_.last) continue;
      if (mark.line.starts_with("step") || geometry_.x_of(mark.at) < free_from) continue;
      shown.push_back(&mark);
      free_from = geometry_.x_of(mark.at) + m.ch * 9;
    }
    const double end = std::max(geometry_.left + geometry_.width, scene_.room.width() - m.gap);
    for (std::size_t i = 0; i < shown.size(); ++i) {
      const double right = i + 1 < shown.size() ? geometry_.x_of(shown[i + 1]->at) - m.ch : end;
      draw_command(*shown[i], right);
    }
  }

  void draw_command(const sim::CommandMark& mark, double right) {
    const double x = geometry_.x_of(mark.at);
    const Rect at(x, 0, right - x, commands_);
    picture_.line({x, 2}, {x, lanes_bottom()}, Color::Faint);
    if (at.width() < scene_.metrics.ch * 3) return;
    picture_.words(at.adjusted(2, 0, 0, 0), command_words(mark.line), Color::Muted, Face::Small);
    picture_.item(
        {.area = at,
         .name = "typed at step " + std::to_string(mark.at) + ": " + command_words(mark.line)});
  }

  // The other branches, each from where it leaves its parent: a name and a count of steps.
  void draw_branches() {
    const Metrics& m = scene_.metrics;
    const auto& branches = timeline_.branches();
    double y = lanes_bottom() + 2;
    int shown = 0;
    for (std::size_t no = branches.size(); no > 0 && shown < 3; --no) {
      if (no - 1 == timeline_.branch()) continue;
      const sim::Branch& branch = branches[no - 1];
      const double x = std::clamp(geometry_.x_of(branch.fork), geometry_.left,
                                  geometry_.left + geometry_.width * 0.7);
      const double to = std::clamp(geometry_.x_of(branch.length()), x + 20,
                                   geometry_.left + geometry_.width - m.ch * 28);
      picture_.line({x, lanes_bottom()}, {x, y + m.small / 2}, Color::Frame, 1.4);
      picture_.line({x, y + m.small / 2}, {to, y + m.small / 2}, Color::Frame, 1.4);
      const std::string words = text("{} ({} steps)", branch.name, branch.actions.size());
      const Rect at(to + 4, y, m.ch * 28, m.small);
      picture_.words(at, words, Color::Accent, Face::Small);
      picture_.item({.area = at,
                     .name = "branch " + words + ", begins at step " + std::to_string(branch.fork),
                     .command = "switch " + branch.name});
      y += m.small;
      ++shown;
    }
    const std::size_t others = branches.size() - 1;
    if (others <= 3) return;
    picture_.words(Rect(geometry_.left - m.ch * 7.5, y - m.small, m.ch * 7, m.small),
                   text("+{} \u2442", others - 3), Color::Muted, Face::Small, Align::Right);
  }

  void draw_cursor() {
    const Metrics& m = scene_.metrics;
    const double x = geometry_.x_of(timeline_.position());
    const double bottom = scene_.room.height();
    picture_.line({x, 0}, {x, bottom - m.small}, Color::Accent, 2);
    const std::string words =
        text("{} / {}   {}   {}", timeline_.position(), steps_.marks().size(),
             time_words(scene_.now.now()), timeline_.branches()[timeline_.branch()].name);
    const double wide = m.ch * static_cast<double>(letters(words) + 2);
    const double left = std::clamp(x - wide / 2, 0.0, std::max(0.0, scene_.room.width() - wide));
    const Rect handle(left, bottom - m.small - 2, wide, m.small + 2);
    picture_.round(handle, Color::SelectedTint, Color::Accent, 1.2);
    picture_.words(handle, words, Color::Text, Face::Small, Align::Centre);
    picture_.item({.area = handle,
                   .name = "cursor at step " + std::to_string(timeline_.position()) + " of " +
                           std::to_string(steps_.marks().size()),
                   .ref = {.kind = Ref::Kind::Step, .number = timeline_.position()}});
    draw_legend(handle);
  }

  // On the side of the handle that is free.
  void draw_legend(const Rect& handle) {
    const Metrics& m = scene_.metrics;
    if (lanes_bottom() + branches_ > handle.top() + 2) return;
    double wide = 0;
    for (const StepLegendRow& row : kLegend) wide += legend_width(row);
    const bool left = handle.left() > geometry_.left + wide;
    double x = left ? geometry_.left : handle.right() + m.ch * 2;
    if (x + wide > scene_.room.width()) return;
    for (const StepLegendRow& row : kLegend) {
      if (!is_shown(row.kind, scene_.detail)) continue;
      const double high = (m.small - 3) * pip_of(row.kind).height;
      picture_.box(Rect(x, handle.bottom() - 3 - high, 3, high), pip_of(row.kind).color);
      picture_.words(Rect(x + 7, handle.top(), legend_width(row) - 7, handle.height()), row.words,
                     Color::Muted, Face::Small);
      x += legend_width(row);
    }
  }

  double legend_width(const StepLegendRow& row) const {
    return scene_.metrics.ch * static_cast<double>(letters(row.words) + 4);
  }

  const sim::Timeline& timeline_;
  const StepIndex& steps_;
  const Scene& scene_;
  Picture picture_;
  TimelineGeometry geometry_;
  std::uint32_t lanes_ = 1;
  double commands_ = 0;
  double branches_ = 0;
  double lane_ = 0;
};

}  // namespace

double TimelineGeometry::x_of(std::size_t position) const {
  const double offset = static_cast<double>(position) - static_cast<double>(first);
  return left + width * offset / static_cast<double>(last - first);
}

std::size_t TimelineGeometry::position_at(double x) const {
  const double share = std::clamp((x - left) / width, 0.0, 1.0);
  return first + static_cast<std::size_t>(std::lround(share * static_cast<double>(last - first)));
}

TimelineGeometry lay_out_timeline(std::size_t length, std::size_t cursor, Size room,
                                  const Metrics& metrics) {
  TimelineGeometry out;
  out.left = metrics.ch * 8;
  const double track = std::max(50.0, room.width() - out.left - metrics.ch * 2);
  const auto most = static_cast<std::size_t>(track / kNarrowest);
  const std::size_t shown = std::clamp<std::size_t>(length, 1, most);
  out.width = std::min(track, static_cast<double>(shown) * kWidest);
  if (length > most && cursor > shown / 2) out.first = std::min(cursor - shown / 2, length - shown);
  out.last = out.first + shown;
  return out;
}

Picture draw_timeline(const sim::Timeline& timeline, const StepIndex& steps, const Scene& scene) {
  return TimelinePainter(timeline, steps, scene).draw();
}

}  // namespace orrery::scene
