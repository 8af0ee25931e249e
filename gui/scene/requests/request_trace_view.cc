// The Request trace view: one request as a waterfall of spans, indented under the span that caused each, and below it
// the cause of its outcome or what it waits for.
#include <algorithm>

#include "base/text.h"
#include "gui/scene/base/key_labels.h"
#include "gui/scene/requests/request_rows.h"
#include "gui/scene/requests/request_views.h"
#include "trace/shown_result.h"

namespace orrery::scene {
namespace {

using SpanState = trace::Span::State;

// Maps steps to x positions. Most spans take no virtual time and a timeout takes seconds, so a linear time axis would
// show one bar and a row of slivers. Each interval between two span ends therefore gets half of its width from its
// duration, and half as an equal share. `orrery serve` simulates no latency, so its requests get only the latter.
class SpanAxis {
 public:
  SpanAxis(const std::vector<trace::Span>& spans, double left, double right) {
    for (const trace::Span& span : spans) {
      if (span.state == SpanState::NotReached) continue;
      points_.emplace(span.first_step, span.began.value());
      points_.emplace(span.last_step, span.ended.value());
    }
    if (points_.empty()) return;
    const auto start = points_.begin()->second;
    const double time = points_.rbegin()->second - start;
    const double gaps = std::max(1.0, static_cast<double>(points_.size()) - 1);
    double rank = 0;
    for (auto& [step, x] : points_) {
      const double share = rank++ / gaps;
      x = left + (right - left) * (time < 1e3 ? share : ((x - start) / time + share) / 2);
    }
  }

  // requires: a span that was reached begins or ends at this step
  double x_of(std::size_t step) const { return points_.at(step); }

 private:
  std::map<std::size_t, double> points_;
};

class TracePainter {
 public:
  TracePainter(RequestFacts& facts, const Scene& scene, trace::RequestNumber request)
      : facts_(facts),
        scene_(scene),
        canvas_(scene),
        request_(facts.requests().at(request)),
        trace_(facts.trace_of(request)),
        ref_(request_ref(facts, scene, request)) {}

  std::size_t max_footer_lines(double high) const {
    if (high >= px(300)) return 3;
    if (high >= px(190)) return 2;
    return 1;
  }

  Picture draw() {
    const double high = canvas_.height();
    const std::string sentences = trace_.cause + (trace_.note.empty() ? "" : " " + trace_.note);
    const std::vector<std::string> lines =
        footer_lines(canvas_, scene_, sentences, max_footer_lines(high));
    const double bottom = high - px(16) * static_cast<double>(lines.size()) - px(9);
    const Rect area(Point(0, px(26)), Point(canvas_.width(), bottom - px(2)));
    lay_out_columns();
    const SpanAxis axis(trace_.spans, bars_, times_ - px(10));
    const std::size_t marked = marked_span();
    const RowWindow window = scroll_window(canvas_, scene_, area, trace_.spans.size(), marked);
    for (std::size_t row = window.first; row < window.end; ++row) {
      canvas_.picture().begin({.name = text("span {}", row), .quiet = true});
      draw_span(trace_.spans[row], window.band(canvas_, row), axis, row == marked);
    }
    canvas_.picture().begin({.name = "summary", .quiet = true});
    draw_heading();
    Rect line = canvas_.line_at(bottom + px(5), px(16));
    canvas_.picture().item(
        {.area = Rect(line.top_left(), Point(line.right(), high)), .name = single_line(sentences)});
    if (!canvas_.is_at_rest() || selected_request(facts_, scene_) != 0) {
      canvas_.rule(bottom);
      for (const std::string& one : lines) {
        canvas_.write(line, one);
        line.translate(0, px(16));
      }
    }
    const std::size_t hidden = trace_.spans.size() - (window.end - window.first);
    const bool is_older = request_.no < latest_request(facts_, scene_);
    return canvas_.finish(text("{}{}{}{}", trace::request_name(request_.no),
                               is_older ? ", an older request" : "",
                               hidden == 0 ? "" : text(", {} more spans", with_commas(hidden)),
                               canvas_.is_at_rest() ? "" : "; click a bar to go to its step"));
  }

 private:
  double px(double pixels) const { return canvas_.px(pixels); }
  double indent_of(const trace::Span& span) const { return px(7) * std::min(span.depth, 6); }

  void lay_out_columns() {
    const double wide = canvas_.width();
    double places = 0;
    double labels = 0;
    // A watch can have thousands of spans, which repeat.
    for (std::size_t i = 0; i < std::min<std::size_t>(trace_.spans.size(), 64); ++i) {
      const trace::Span& span = trace_.spans[i];
      places = std::max(places, canvas_.text_width(span.place, Face::Dense));
      labels = std::max(labels, indent_of(span) + canvas_.text_width(span.label, Face::Dense));
    }
    labels_ = px(12) + std::min(places + px(10), wide * 0.2);
    times_ = wide - px(wide >= px(480) ? 58 : 10);
    bars_ = std::min(labels_ + labels + px(14), times_ - std::max(px(50), wide * 0.2));
  }

  // The span that the user should look at: the one that failed or decided, else the one that the last step advanced.
  std::size_t marked_span() const {
    const auto urgency = [&](const trace::Span& span) {
      if (span.state == SpanState::NotReached) return 0;
      const bool is_single_step = scene_.before.steps() + 1 >= scene_.now.steps();
      const bool ends_here = span.last_step == facts_.position() && span.state != SpanState::Open;
      if (is_single_step && (ends_here || span.first_step == facts_.position())) return 5;
      const bool is_answer = span.kind == trace::Span::Kind::Respond;
      if (span.state == SpanState::Failed && !is_answer)
        return span.last_step == trace_.deciding_step ? 4 : 3;
      return span.state == SpanState::Open ? 2 : 1;
    };
    std::size_t best = 0;
    for (std::size_t i = 1; i < trace_.spans.size(); ++i) {
      if (urgency(trace_.spans[i]) >= urgency(trace_.spans[best])) best = i;
    }
    return best;
  }

  void draw_heading() {
    Rect line = canvas_.line_at(px(3), px(21));
    if (line.width() >= px(300)) canvas_.controls(line);
    const trace::RequestNumber latest = latest_request(facts_, scene_);
    if (request_.last_step > facts_.position()) {
      canvas_.link(line, "Go to its end",
                   {.name = "Go to the step at which the client has its answer",
                    .ref = ref_,
                    .command = text("jump {}", request_.last_step)});
    } else if (latest != request_.no) {
      canvas_.link(line, "Show the latest",
                   {.name = "Show the latest request, " + trace::request_name(latest),
                    .ref = request_ref(facts_, scene_, latest)});
    }
    const std::string result =
        single_line(trace::shown_result(request_, facts_.position(), scene_.now));
    const double needed =
        std::min(canvas_.text_width(result, Face::DenseStrong) + px(10), line.width() / 2);
    const Rect room = line.adjusted(0, 0, -needed, 0);
    const std::string command = elide_middle(
        single_line(request_.text), {*scene_.metrics.measurer, Face::MonoSmall, room.width()});
    const double x = canvas_.write(room, command, Color::Text, Face::MonoStrong);
    canvas_.write(from_x(line, x + px(8)), result, outcome_color(trace_.outcome),
                  Face::DenseStrong);
    canvas_.picture().item(
        {.area = line, .name = single_line(request_.text) + ": " + result, .ref = ref_});
  }

  static std::string duration_of(const trace::Span& span) {
    if (span.state == SpanState::NotReached) return "not reached";
    const std::string time = elapsed_text(span.ended - span.began.value());
    if (span.state == SpanState::Open) return "open for " + time;
    return span.state == SpanState::Failed ? "failed after " + time : time;
  }

  static Color span_ink(bool is_failed, bool is_reached) {
    if (is_failed) return Color::Bad;
    if (is_reached) return Color::Text;
    return Color::Muted;
  }

  void draw_span(const trace::Span& span, const Rect& band, const SpanAxis& axis, bool is_marked) {
    const bool is_reached = span.state != SpanState::NotReached;
    const bool is_failed = span.state == SpanState::Failed;
    const Highlight highlight{.touched = is_marked && is_touched_step(scene_, span.last_step)};
    const bool decides = is_failed && (is_marked || span.last_step == trace_.deciding_step) &&
                         span.kind != trace::Span::Kind::Respond;
    canvas_.picture().round(band, decides ? Color::RemovedTint : highlight.tint());
    const Color color = span_ink(is_failed, is_reached);
    canvas_.write(cell_of(band, px(12), labels_ - px(4)), span.place, Color::Muted);
    canvas_.write(cell_of(band, labels_ + indent_of(span), bars_ - px(6)), single_line(span.label),
                  color);
    const std::string name =
        text("{}: {}; {}", span.place, single_line(span.label), duration_of(span));
    canvas_.picture().item({.area = band, .name = name + highlight.suffix(), .ref = ref_});
    if (is_reached)
      return draw_bar(span, band, axis, highlight.touched ? Color::Accent : Color::Frame);
    canvas_.write(cell_of(band, bars_, canvas_.width() - px(10)), "not reached", Color::Muted,
                  Face::Small, Align::Right);
  }

  static std::string duration_label(Nanos took, bool is_open) {
    if (is_open) return "open";
    if (took == Nanos(0)) return "";
    return elapsed_text(took);
  }

  void draw_bar(const trace::Span& span, const Rect& band, const SpanAxis& axis, Color color) {
    const bool is_open = span.state == SpanState::Open;
    const double left = axis.x_of(span.first_step);
    const Rect bar(left, band.centre().y() - px(5), axis.x_of(span.last_step) - left + px(5),
                   px(10));
    if (is_open) {
      canvas_.outline(bar, Color::SelectedTint, Color::Accent, 1, true);
    } else {
      canvas_.picture().round(bar, span.state == SpanState::Failed ? Color::Bad : color,
                              Color::None, 1, px(2.5));
    }
    const Nanos took = span.ended - span.began.value();
    const std::string time = duration_label(took, is_open);
    canvas_.write(cell_of(band, times_, canvas_.width() - px(10)), time, Color::Muted, Face::Small,
                  Align::Right);
    const std::size_t step = is_open ? span.first_step : span.last_step;
    canvas_.picture().item({.area = cell_of(band, bar.left() - px(4), bar.right() + px(4)),
                            .name = "Go to step " + with_commas(step),
                            .ref = ref_,
                            .command = text("jump {}", step),
                            .is_button = true});
  }

  RequestFacts& facts_;
  const Scene& scene_;
  Canvas canvas_;
  const trace::TracedRequest& request_;
  const trace::RequestTrace& trace_;
  Ref ref_;
  // The x positions of the columns.
  double labels_ = 0;
  double bars_ = 0;
  double times_ = 0;
};

}  // namespace

Picture draw_request_trace(RequestFacts& facts, const Scene& scene) {
  if (!facts.is_ready()) return draw_indexing(facts, scene);
  if (const trace::RequestNumber request = shown_request(facts, scene); request != 0) {
    return TracePainter(facts, scene, request).draw();
  }
  Canvas canvas(scene);
  canvas.empty_state(Rect(Point(), scene.viewport_size), "No request to trace.",
                     "Send one from the Request menu. Its way through the members appears here.");
  return canvas.finish("");
}

}  // namespace orrery::scene
