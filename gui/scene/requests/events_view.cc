// The Events view: requests, messages, disk writes, timers and faults in one list, with a filter line as in Wireshark.
// A row opens to its decoded fields. While the panel is in use, the last step always has a row.
#include <algorithm>
#include <array>

#include "base/strings/split.h"
#include "base/text.h"
#include "gui/scene/base/key_labels.h"
#include "gui/scene/queries/labels_and_tooltips.h"
#include "gui/scene/queries/plain_terms.h"
#include "gui/scene/requests/request_rows.h"
#include "gui/scene/requests/request_views.h"
#include "trace/shown_result.h"

namespace orrery::scene {
namespace {

// Ticks and heartbeats outnumber everything else, so they appear only on request.
constexpr const char* kDefaultEventFilter = "request or fault";
constexpr const char* kEveryEvent = "all";

struct FilterShortcut {
  const char* label;
  const char* filter;
};

constexpr std::array kFilterShortcuts{
    FilterShortcut{"Requests", ""},
    FilterShortcut{"Messages", "message"},
    FilterShortcut{"Snapshots", "message snapshot"},
    FilterShortcut{"Disk", "disk"},
    FilterShortcut{"Faults", "fault"},
    FilterShortcut{"Timers", "timer"},
    FilterShortcut{"All", kEveryEvent},
};

// The x positions of the columns. One that is left out has no width.
struct EventColumns {
  double step = 0;
  double actor_width = 0;
  double text = 0;
  double result = 0;
  double time = 0;
  double end = 0;
};

std::string effective_event_filter(const std::string& typed) {
  if (typed.empty()) return std::string(kDefaultEventFilter);
  if (typed == kEveryEvent) return "";
  return typed;
}

std::string requester_name(const trace::TracedRequest& request) {
  if (!request.user.empty()) return key_text(request.user);
  if (request.client != 0) return text("c{}", request.client);
  return "leader";
}

class EventsPainter {
 public:
  EventsPainter(RequestFacts& facts, const Scene& scene)
      : facts_(facts),
        scene_(scene),
        canvas_(scene),
        typed_(trimmed(scene.view.filter)),
        matches_(facts.matches(effective_event_filter(typed_))),
        total_(facts.index().count(facts.position())),
        selected_(selected_request(facts, scene)),
        latest_(latest_request(facts, scene)) {}

  Picture draw() {
    lay_out_columns();
    Rect header = canvas_.line_at(px(29), px(18));
    const bool has_header = canvas_.height() >= px(150);
    Rect area(Point(0, has_header ? header.bottom() : px(29)),
              Point(canvas_.width(), canvas_.height() - px(3)));
    if (!matches_) {
      canvas_.empty_state(area, "The filter is incomplete.", matches_.error().detail);
    } else if (matches_->empty()) {
      draw_no_match(area);
    } else {
      if (has_header) draw_header(header);
      draw_list(area);
    }
    const bool is_plain = typed_.empty() && !scene_.view.row;
    is_plain ? canvas_.tools([&] { draw_filter_line(); }) : draw_filter_line();
    if (is_plain && canvas_.is_at_rest()) return canvas_.finish({});
    return canvas_.finish(
        text("{} of {} match", with_commas(matches_ ? matches_->size() : 0), with_commas(total_)));
  }

 private:
  double px(double pixels) const { return canvas_.px(pixels); }
  trace::TraceEvent event_at(std::size_t place) const { return facts_.index().events()[place]; }
  static std::string fold_of(std::size_t place) { return text("event-{}", place); }

  void lay_out_columns() {
    const double wide = canvas_.width();
    columns_.step = px(24);
    columns_.actor_width =
        columns_.step + px(12) +
        std::max(px(28), canvas_.text_width(with_commas(facts_.position()), Face::DenseStrong));
    columns_.text = columns_.actor_width + (wide >= px(400) ? px(56) : 0);
    columns_.end = wide - px(10);
    columns_.time = columns_.end - (wide >= px(480) ? px(48) : 0);
    columns_.result = columns_.time - std::min(px(220), (columns_.time - columns_.text) * 0.4);
  }

  void draw_filter_line() {
    Rect line = canvas_.line_at(px(5), px(21));
    if (line.width() >= px(300)) canvas_.controls(line);
    // The shortcuts that find no room are left out, except the first and the last.
    double spare = line.width() - px(165);
    const auto width_of = [&](const FilterShortcut& one) {
      return canvas_.text_width(one.label, Face::Small) + px(12);
    };
    spare -= width_of(kFilterShortcuts.front()) + width_of(kFilterShortcuts.back());
    std::vector<FilterShortcut> shown;
    for (const FilterShortcut& one : kFilterShortcuts) {
      const bool is_kept = &one == &kFilterShortcuts.front() || &one == &kFilterShortcuts.back();
      if (!is_kept) spare -= width_of(one);
      if (is_kept || spare >= 0) shown.insert(shown.begin(), one);
    }
    for (const FilterShortcut& one : shown) {
      const Rect at = from_x(line, line.right() - width_of(one));
      const bool is_on = typed_ == one.filter;
      if (is_on) canvas_.picture().round(at, Color::Faint);
      canvas_.write(at, one.label, is_on ? Color::Text : Color::Accent, Face::Small, Align::Centre);
      canvas_.picture().item({.area = at,
                              .name = text("Show: {}", one.label),
                              .view_action = text("filter {}", one.filter)});
      line.set_right(at.left());
    }
    canvas_.field({line.adjusted(-px(3), 0, -px(5), 0), "filter", scene_.view.filter,
                   "Filter events, as in: request and key /jobs/*"},
                  kDefaultEventFilter);
  }

  void draw_header(const Rect& line) {
    const auto title = [&](double left, double right, const char* name) {
      canvas_.write(cell_of(line, left, right), name, Color::Muted, Face::Small);
    };
    title(columns_.step, columns_.actor_width, "step");
    title(columns_.actor_width, columns_.text, "who");
    title(columns_.text, columns_.result, "event");
    title(columns_.result, columns_.time, "result");
    canvas_.write(cell_of(line, columns_.time, columns_.end), "took", Color::Muted, Face::Small,
                  Align::Right);
  }

  void draw_no_match(const Rect& area) {
    if (typed_.empty()) {
      canvas_.empty_state(area, "No requests yet.",
                          "Send one from the Request menu. All shows every step of the cluster.");
    } else {
      canvas_.empty_state(area, "No event matches the filter.",
                          "Filter by kind, member, user or key, as in: message n2, user alice, "
                          "key /jobs/*, error, or any text.");
    }
  }

  // The index in the matches of the event whose fields are shown.
  std::optional<std::size_t> opened_match() const {
    for (const std::string& fold : scene_.view.opened) {
      const auto place = whole_number<std::size_t>(fold.substr(fold.find('-') + 1));
      const auto found = std::ranges::lower_bound(*matches_, place.value_or(SIZE_MAX));
      if (found != matches_->end() && *found == place) {
        return static_cast<std::size_t>(found - matches_->begin());
      }
    }
    return std::nullopt;
  }

  // The selected request if it is listed, or else the newest match.
  std::size_t followed_match() const {
    if (selected_ == 0) return matches_->size() - 1;
    const std::size_t step = facts_.requests().at(selected_).first_step;
    auto at = std::ranges::lower_bound(*matches_, step, {},
                                       [&](std::size_t place) { return event_at(place).step; });
    while (at != matches_->end() && event_at(*at).step == step &&
           event_at(*at).request != selected_)
      ++at;
    const bool is_listed = at != matches_->end() && event_at(*at).request == selected_;
    return is_listed ? static_cast<std::size_t>(at - matches_->begin()) : matches_->size() - 1;
  }

  void draw_list(Rect area) {
    const std::optional<std::size_t> opened = opened_match();
    // An open event has a link to its step, and then its fields.
    const std::size_t extra = opened ? 1 + facts_.fields_of((*matches_)[*opened]).size() : 0;
    const std::size_t count = matches_->size() + extra;
    const auto half = static_cast<std::size_t>(area.height() / px(48));
    const std::size_t followed = opened ? *opened + std::min(extra, half) : followed_match();
    const bool may_be_hidden = matches_->back() != total_ - 1 || followed + 1 != count;
    const Rect last_line(px(5), area.bottom() - px(20), canvas_.width() - px(10), px(19));
    if (may_be_hidden) area.set_bottom(last_line.top() - px(3));
    const RowWindow window = scroll_window(canvas_, scene_, area, count, followed);
    for (std::size_t row = window.first; row < window.end; ++row) {
      const Rect band = window.band(canvas_, row);
      if (!opened || row <= *opened) {
        draw_event((*matches_)[row], band, row == opened);
      } else if (row <= *opened + extra) {
        draw_field((*matches_)[*opened], row - *opened - 1, band);
      } else {
        draw_event((*matches_)[row - extra], band, false);
      }
    }
    if (may_be_hidden && !canvas_.is_at_rest()) draw_last_step(last_line);
  }

  void draw_last_step(const Rect& band) {
    const trace::TraceEvent event = event_at(total_ - 1);
    const std::string what =
        event.kind == trace::EventKind::Request
            ? facts_.requests().at(event.request).text
            : event_meaning(facts_.timeline().action_before(event.step), event.text);
    canvas_.picture().begin({.name = "last step", .quiet = true});
    canvas_.rule(band.top() - px(2));
    const Rect line = band.adjusted(px(7), 0, -px(5), 0);
    const std::string title = "Step " + with_commas(event.step);
    const double x = canvas_.write(line, title, Color::Text, Face::DenseStrong);
    write_event(from_x(line, x + px(8)), single_line(what), Color::Muted, Face::Dense);
    canvas_.picture().item({.area = band,
                            .name = text("{}: {}{}", title, single_line(what),
                                         is_touched_step(scene_, event.step) ? kTouchedSuffix : ""),
                            .ref = request_ref(facts_, scene_, event.request)});
  }

  // Returns the row's text alternative.
  std::string write_request(const trace::TracedRequest& request, const Rect& band, Face face) {
    const std::size_t position = facts_.position();
    const std::string user = requester_name(request);
    const std::string result = single_line(trace::shown_result(request, position, scene_.now));
    const std::string took =
        request.has_ended(position) ? elapsed_text(request.ended - request.began.value()) : "";
    canvas_.write(cell_of(band, columns_.actor_width, columns_.text - px(4)), user, Color::Text,
                  face);
    // A long request or result takes the room that the other one leaves.

    const double result_start = columns_.time - canvas_.text_width(result, face) - px(4);
    const std::string command = canvas_.fitting(
        {single_line(with_whole_key(request.text, request.request)), single_line(request.text)},
        result_start - columns_.text - px(8), face);
    const double command_end = columns_.text + canvas_.text_width(command, face) + px(8);
    const double split = std::clamp(columns_.result, std::min(command_end, result_start),
                                    std::max(command_end, result_start));
    canvas_.write(cell_of(band, columns_.text, split - px(6)), command, Color::Text, face);
    canvas_.write(cell_of(band, split, columns_.time - px(2)), result,
                  outcome_color(request.outcome_at(position)), face);
    canvas_.write(cell_of(band, columns_.time, columns_.end), took, Color::Muted, Face::Dense,
                  Align::Right);
    return text("{} by {}: {}; {}{}", trace::request_name(request.no), user,
                single_line(request.text), result, took.empty() ? "" : " after " + took);
  }

  // An event is followed by any number of effects, which its tooltip lists. The row has those that fit whole.
  void write_event(const Rect& at, const std::string& event, Color color, Face face) {
    std::size_t end = event.find("; ");
    while (end != event.npos) {
      const std::size_t next = event.find("; ", end + 1);
      if (canvas_.text_width(event.substr(0, next), face) > at.width() - px(20)) break;
      end = next;
    }
    canvas_.write(at, event.substr(0, end) + (end == event.npos ? "" : "; \u2026"), color, face);
  }

  std::string write_step(const trace::TraceEvent& event, const Rect& band, Face face) {
    const Color color = event.kind == trace::EventKind::Fault ? Color::Bad : Color::Text;
    const std::string user =
        event.at.no != 0 ? server::to_text(event.at) : std::string(to_text(event.kind));
    canvas_.write(cell_of(band, columns_.actor_width, columns_.text - px(4)), user, color, face);
    const std::string meaning =
        event_meaning(facts_.timeline().action_before(event.step), event.text);
    write_event(cell_of(band, columns_.text, columns_.end), single_line(meaning), color, face);
    return text("{}: {}", to_text(event.kind), single_line(event.text));
  }

  void draw_event(std::size_t place, const Rect& band, bool is_open) {
    const trace::TraceEvent event = event_at(place);
    const bool is_request = event.kind == trace::EventKind::Request;
    const Highlight highlight{
        .touched = is_request ? event.request == latest_ : event.step == facts_.position(),
        .related = selected_ != 0 && event.request == selected_};
    const Face face = highlight.tint() == Color::None ? Face::Dense : Face::DenseStrong;
    canvas_.picture().begin({.name = fold_of(place), .quiet = true});
    canvas_.picture().round(band, highlight.tint());
    canvas_.write(cell_of(band, columns_.step, columns_.actor_width), with_commas(event.step),
                  Color::Muted);
    const std::string what = is_request
                                 ? write_request(facts_.requests().at(event.request), band, face)
                                 : write_step(event, band, face);
    const std::string toggle = is_open ? "only" : "only " + fold_of(place);
    canvas_.picture().item(
        {.area = band,
         .name = text("Step {}, {}{}", with_commas(event.step), what, highlight.suffix()),
         .ref = request_ref(facts_, scene_, event.request),
         .command = text("jump {}", event.step),
         .view_action = is_request ? "" : toggle});
    const Rect arrow = cell_of(band, band.left(), columns_.step);
    canvas_.picture().icon(is_open ? Icon::Down : Icon::Forward, arrow.centre(), px(9),
                           Color::Muted);
    canvas_.picture().item({.area = arrow,
                            .name = is_open ? "Hide the fields" : "Show the fields",
                            .view_action = toggle});
  }

  void draw_field(std::size_t place, std::size_t row, const Rect& band) {
    canvas_.picture().begin({.name = text("field {}", row), .quiet = true});
    canvas_.picture().box(Rect(px(14), band.top(), 1, band.height() + 1), Color::Wire);
    if (row == 0) {
      const std::size_t step = event_at(place).step;
      const std::string label = "Go to step " + with_commas(step);
      Rect at = cell_of(band, columns_.actor_width,
                        columns_.actor_width + canvas_.text_width(label, Face::DenseStrong) + 1);
      return canvas_.link(at, label, {.name = label, .command = text("jump {}", step)});
    }
    const trace::EventField& field = facts_.fields_of(place)[row - 1];
    const Rect line = cell_of(
        band, std::min(columns_.actor_width + px(12) * field.depth, columns_.result), columns_.end);
    const double x = canvas_.write(line, field.name, Color::Muted, Face::MonoDense);
    canvas_.write(cell_of(line, x + px(8), line.right()), single_line(field.value), Color::Text,
                  Face::MonoDense);
    canvas_.picture().item({.area = band, .name = field.name + ": " + single_line(field.value)});
  }

  RequestFacts& facts_;
  const Scene& scene_;
  Canvas canvas_;
  std::string typed_;
  const Result<std::vector<std::size_t>>& matches_;
  std::size_t total_;
  trace::RequestNumber selected_;
  trace::RequestNumber latest_;
  EventColumns columns_;
};

}  // namespace

Picture draw_events(RequestFacts& facts, const Scene& scene) {
  return facts.is_ready() ? EventsPainter(facts, scene).draw() : draw_indexing(facts, scene);
}

}  // namespace orrery::scene
