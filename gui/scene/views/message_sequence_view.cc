// The Messages view: a sequence diagram with a column for each member and one for the clients, and a row for each
// message, fault and landmark near the cursor. The causes of the step at the cursor are drawn heavier.
#include <algorithm>
#include <cmath>
#include <set>

#include "base/text.h"
#include "gui/scene/base/canvas.h"
#include "gui/scene/cluster/cluster_model.h"
#include "gui/scene/queries/entry_message_lookup.h"
#include "gui/scene/timeline/message_sequence.h"
#include "gui/scene/views/views.h"

namespace orrery::scene {
namespace {

// Lengths are in pixels at a text size of 100 %.
constexpr double kSequenceHeader = 26;
constexpr double kSequenceFooter = 24;
constexpr double kSequenceRow = 30;

struct SequenceRow {
  SequenceEvent event;
  bool is_linked = false;  // it is a cause or an effect of the step at the cursor
};

class SequencePainter {
 public:
  SequencePainter(const RunFacts& run, const Scene& scene)
      : run_(run),
        scene_(scene),
        canvas_(scene),
        reader_(run.sequence_reader()),
        now_(run.timeline().position()) {}

  Picture draw() {
    const std::size_t known = run_.branch_summary().ranks().size();
    if (!is_indexed(run_.timeline(), scene_.steps) || known < now_) {
      canvas_.empty_state(Rect(Point(), scene_.viewport_size), "Reading the run.",
                          text("Its messages appear once {} are read.", counted(now_, "step")));
      return canvas_.finish({});
    }
    reader_.follow(*scene_.steps);
    top_ = px(kSequenceHeader);
    bottom_ = canvas_.height() - px(canvas_.height() >= px(180) ? kSequenceFooter : 2);
    pitch_ = px(std::max(21.0, kSequenceRow * scene_.view.zoom_factor()));
    choose_rows(static_cast<std::size_t>(std::max(1.0, (bottom_ - top_) / pitch_)));
    if (rows_.empty()) {
      canvas_.empty_state(Rect(Point(), scene_.viewport_size), "No messages yet.",
                          "Step, and each message between members and clients appears here.");
      return canvas_.finish("heartbeats hidden");
    }
    link_rows();
    draw_columns();
    for (std::size_t i = 0; i < rows_.size(); ++i) {
      draw_row(rows_[i], Rect(px(5), top_ + pitch_ * static_cast<double>(i),
                              canvas_.width() - px(10), pitch_));
    }
    draw_present();
    draw_footer();
    return canvas_.finish("by arrival; heartbeats hidden");
  }

 private:
  using Kind = SequenceEvent::Kind;

  double px(double pixels) const { return canvas_.px(pixels); }

  std::vector<SequenceRow> rows_in_flight(std::size_t max_rows) const {
    std::vector<SequenceRow> out;
    for (const LinkTraffic& link : traffic_in_flight(scene_.now, {})) {
      SequenceEvent event = flight_event(scene_.now, link.messages.front().id);
      event.position = now_;
      if (scene_.now.network().is_cut(event.message.from, event.message.to))
        event.label += ", held by the cut";
      if (event.kind != Kind::Hidden && out.size() < max_rows) out.push_back({std::move(event)});
    }
    return out;
  }

  void add_rows(const SequenceEvent& event) {
    if (event.kind != Kind::Hidden) rows_.push_back({event});
    // What a client receives is on the arrow already.
    if (event.outcome.label.empty() || event.at.kind == server::Address::Kind::Client) return;
    rows_.push_back({{.kind = Kind::Landmark,
                      .position = event.position,
                      .at = event.at,
                      .label = event.outcome.label,
                      .description = event.outcome.text,
                      .tone = event.outcome.tone,
                      .sent_before = event.sent_before}});
  }

  // The window ends a little after the cursor. At the end of the branch, messages in flight take that place.
  void choose_rows(std::size_t max_rows) {
    const std::vector<std::size_t> all = sequence_positions(run_.branch_summary(), *scene_.steps);
    const std::int64_t past = std::ranges::upper_bound(all, now_) - all.begin();
    const auto page = static_cast<std::int64_t>(max_rows);
    const std::int64_t end =
        std::clamp<std::int64_t>(scene_.view.row.value_or(past + page / 4),
                                 std::min<std::int64_t>(page, std::ssize(all)), std::ssize(all));
    canvas_.scroll_rows(
        {end, std::min<std::int64_t>(page, std::ssize(all)), std::ssize(all), page});
    const auto in_flight_rows = past == std::ssize(all) && end == past
                                    ? rows_in_flight(max_rows / 2)
                                    : std::vector<SequenceRow>();
    // Hidden steps are found only by reading them, so more steps are read than there are rows.
    for (const std::int64_t reach : {page, 4 * page}) {
      rows_.clear();
      for (std::int64_t i = std::max<std::int64_t>(0, end - reach); i < end; ++i) {
        const SequenceEvent& event =
            reader_.read(run_.timeline(), all[static_cast<std::size_t>(i)]);
        add_rows(event);
        for (const SequenceEvent& lost : event.lost_at_cuts) add_rows(lost);
      }
      if (rows_.size() + in_flight_rows.size() >= max_rows) break;
    }
    rows_.insert(rows_.end(), in_flight_rows.begin(), in_flight_rows.end());
    // Extra rows at the end must not push the cursor's row out.
    while (rows_.size() > max_rows && !scene_.view.row &&
           rows_[rows_.size() - max_rows].event.position > now_) {
      rows_.pop_back();
    }
    if (rows_.size() > max_rows) rows_.erase(rows_.begin(), rows_.end() - page);
  }

  bool is_past(const SequenceEvent& event) const {
    return event.position <= now_ && event.kind != Kind::InFlight;
  }

  void link_rows() {
    if (now_ == 0) return;
    const SequenceEvent& cursor = reader_.read(run_.timeline(), now_);
    std::vector<const SequenceEvent*> causes{&cursor};
    for (std::size_t i = rows_.size(); i > 0; --i) {
      SequenceRow& row = rows_[i - 1];
      if (!is_past(row.event)) continue;
      row.is_linked =
          row.event.position == now_ || std::ranges::any_of(causes, [&](const auto* one) {
            return directly_precedes(row.event, *one);
          });
      if (row.is_linked) causes.push_back(&row.event);
    }
    std::vector<const SequenceEvent*> effects{&cursor};
    for (SequenceRow& row : rows_) {
      if (is_past(row.event)) continue;
      row.is_linked = std::ranges::any_of(
          effects, [&](const auto* one) { return directly_precedes(*one, row.event); });
      if (row.is_linked) effects.push_back(&row.event);
    }
  }

  double column_width() const {
    return (canvas_.width() - px(12)) / (scene_.now.member_count() + 1);
  }

  // A member that joins after the cursor has no column yet, and shares the last one.
  double x_of(const server::Address& party) const {
    const bool is_client = party.kind == server::Address::Kind::Client;
    const std::uint32_t column = is_client ? 0 : std::min(party.no, scene_.now.member_count());
    return std::round(px(6) + column_width() * (column + 0.5));
  }

  void draw_column(const server::Address& party, const std::string& name, bool is_down) {
    const double x = x_of(party);
    const Rect head(x - column_width() / 2, px(4), column_width(), px(18));
    canvas_.write(head, name, is_down ? Color::Bad : Color::Text, Face::DenseStrong, Align::Centre);
    canvas_.picture().line({x, top_ - px(2)}, {x, bottom_ - px(2)}, Color::Wire, 1.5, is_down);
    if (party.kind == server::Address::Kind::Client) return;
    canvas_.picture().item({.area = head,
                            .name = to_text(party) + (is_down ? ", down" : ""),
                            .ref = {.kind = Ref::Kind::Member, .member = party.no}});
  }

  void draw_columns() {
    for (const SequenceRow& row : rows_) {
      for (const server::Address& end :
           {row.event.message.from, row.event.message.to, row.event.at}) {
        if (end.kind == server::Address::Kind::Client && end.no != 0) clients_.insert(end.no);
      }
    }
    draw_column(server::client_address(1),
                clients_.size() == 1
                    ? text("c{}", *clients_.begin())
                    : canvas_.fitting({"clients", "c"}, column_width(), Face::DenseStrong),
                false);
    for (std::uint32_t no = 1; no <= scene_.now.member_count(); ++no) {
      const bool is_down = !scene_.now.member(no).up();
      const std::string name = text("n{}", no);
      draw_column(server::member_address(no),
                  canvas_.fitting({is_down ? name + " down" : name, name}, column_width(),
                                  Face::DenseStrong),
                  is_down);
    }
  }

  Color color_of(const SequenceRow& row) const {
    const SequenceEvent& event = row.event;
    if (!is_past(event)) return row.is_linked ? Color::Accent : Color::Muted;
    if (event.kind == Kind::Loss || event.tone == narration::Tone::Lost) return Color::Bad;
    if (event.tone == narration::Tone::Safe) return Color::Text;
    return row.is_linked ? Color::Text : Color::Muted;
  }

  // A box for the text around `x`, moved to stay inside the row.
  Rect label_box(const Rect& row, double x, const std::string& label, Face face) const {
    const double width = std::min(row.width(), canvas_.text_width(label, face) + px(8));
    return {std::clamp(x - width / 2, row.left(), std::max(row.left(), row.right() - width)),
            row.top() + px(1), width, px(14)};
  }

  void draw_arrow(const SequenceRow& row, const Rect& at, Color ground) {
    const SequenceEvent& event = row.event;
    const Color color = color_of(row);
    const double y = at.bottom() - px(5);
    const Line whole({x_of(event.message.from), y - std::min(px(6), pitch_ - px(21))},
                     {x_of(event.message.to), y});
    const Point end = whole.point_at(event.kind == Kind::Delivery ? 1 : 0.7);
    const Point head = end - Point(whole.dx() > 0 ? px(4) : -px(4), 0);
    const bool is_from_client = event.message.from.kind == server::Address::Kind::Client;
    const server::Address& other = is_from_client ? event.message.from : event.message.to;
    const bool names_client = other.kind == server::Address::Kind::Client && clients_.size() > 1;
    const std::string label = names_client ? to_text(other) + ": " + event.label : event.label;
    const Face face = row.is_linked ? Face::SmallStrong : Face::Small;
    const Rect box = label_box(at, whole.centre().x(), label, face)
                         .translated(0, std::max(0.0, pitch_ - px(27)));
    canvas_.picture().box(box, ground);
    canvas_.write(box, label, color, face, Align::Centre);
    canvas_.picture().line(whole.p1(), head, color, row.is_linked ? 2 : 1, !is_past(event));
    canvas_.picture().add({.kind = Shape::Kind::Icon,
                           .at = Rect::around(head, px(4.5)),
                           .pen = color,
                           .width = 2,
                           .icon = event.kind == Kind::Loss ? Icon::Cross : Icon::Arrow,
                           .angle = event.kind == Kind::Loss ? 0 : std::round(whole.turn())});
  }

  void draw_landmark(const SequenceRow& row, const Rect& at) {
    const SequenceEvent& event = row.event;
    const Color color = color_of(row);
    const double y = at.centre().y();
    if (event.kind == Kind::Fault)
      canvas_.picture().line({at.left(), y}, {at.right(), y}, color, 1, true);
    Rect box = label_box(at, event.at.no == 0 ? at.centre().x() : x_of(event.at),
                         event.label + "  ", Face::SmallStrong);
    box.set_height(px(17));
    box.move_top(y - box.height() / 2);
    canvas_.outline(box, Color::Card, color, row.is_linked ? 1.6 : 1, !is_past(event));
    canvas_.write(box, event.label, color, Face::SmallStrong, Align::Centre);
  }

  static std::string when_suffix(const SequenceEvent& event) {
    if (event.kind == Kind::InFlight) return ", in flight";
    const std::string step = with_commas(event.position);
    if (event.kind == Kind::Loss) return ", lost at step " + step;
    if (event.has_message()) return ", delivered at step " + step;
    return " Step " + step;
  }

  const char* causal_suffix(const SequenceRow& row) const {
    if (!row.is_linked || row.event.position == now_) return "";
    if (is_past(row.event)) return "; a cause of this step";
    return "; an effect of this step";
  }

  void draw_row(const SequenceRow& row, const Rect& at) {
    const SequenceEvent& event = row.event;
    const bool flies = event.kind == Kind::InFlight;
    const Ref ref = flies ? message_ref(event.message) : Ref();
    const Highlight highlight{
        .touched =
            flies ? scene_.before.network().find(event.message) == nullptr : event.position == now_,
        .related = flies && scene_.selected == ref};
    const Color tint = highlight.tint();
    if (tint != Color::None) {
      canvas_.picture().add({.kind = Shape::Kind::Round, .at = at, .fill = tint, .alpha = 0.8});
    }
    if (event.has_message()) {
      draw_arrow(row, at, tint == Color::None ? Color::Card : tint);
    } else {
      draw_landmark(row, at);
    }
    const std::string when = when_suffix(event);
    const char* link = causal_suffix(row);
    canvas_.picture().item({.area = at,
                            .name = event.description + when + link + highlight.suffix(),
                            .ref = ref,
                            .command = flies ? "" : text("jump {}", event.position)});
  }

  // If the cursor's step has no row, a line parts what has happened from what is to come.
  void draw_present() {
    const auto next = std::ranges::find_if(
        rows_, [&](const SequenceRow& row) { return row.event.position >= now_; });
    if (next == rows_.end() || next->event.position == now_) return;
    const double y = top_ + pitch_ * static_cast<double>(next - rows_.begin()) - px(1);
    canvas_.picture().line({px(5), y}, {canvas_.width() - px(5), y}, Color::Accent);
  }

  void draw_footer() {
    if (canvas_.height() - bottom_ < px(kSequenceFooter) - 1) return;
    canvas_.tools_rule(bottom_);
    Rect line = canvas_.line_at(bottom_ + 1, px(kSequenceFooter - 2));
    canvas_.controls(line);
    const auto add = [&](const char* label, Color color, double width, bool dashed) {
      canvas_.legend_item(line, label, [&](const Rect& at) {
        const double y = at.centre().y();
        canvas_.picture().line({at.left(), y}, {at.right(), y}, color, width, dashed);
      });
    };
    add("led to this step", Color::Text, 2, false);
    add("not arrived", Color::Muted, 1, true);
    add("follows from it", Color::Accent, 2, true);
  }

  const RunFacts& run_;
  const Scene& scene_;
  Canvas canvas_;
  SequenceReader& reader_;
  std::size_t now_;
  std::vector<SequenceRow> rows_;
  std::set<std::uint32_t> clients_;  // those in the rows
  double top_ = 0;
  double bottom_ = 0;
  double pitch_ = 0;
};

}  // namespace

Picture draw_message_sequence(const RunFacts& run, const Scene& scene) {
  return SequencePainter(run, scene).draw();
}

}  // namespace orrery::scene
