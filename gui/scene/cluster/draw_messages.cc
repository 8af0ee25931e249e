// Draws the messages in flight on their links: a labeled pill where there is room, else an arrowhead, and a dot for
// a heartbeat. Each direction of a link shows its first messages and counts the others.
#include <algorithm>
#include <cmath>

#include "base/text.h"
#include "gui/scene/cluster/cluster_painter.h"
#include "gui/scene/queries/entry_message_lookup.h"
#include "gui/scene/queries/labels_and_tooltips.h"

namespace orrery::scene {
namespace {

class FlightPainter {
 public:
  explicit FlightPainter(ClusterPainter& painter)
      : painter_(painter), canvas_(painter.canvas), scene_(painter.scene) {}

  void draw() {
    for (const LinkTraffic& link : traffic_in_flight(scene_.before, {})) {
      for (const ShownMessage& message : link.messages) note_arrival(message.id);
    }
    const bool has_selection = scene_.selected.kind == Ref::Kind::Message;
    for (const LinkTraffic& link :
         traffic_in_flight(scene_.now, has_selection ? scene_.selected.text : std::string())) {
      draw_link(link);
    }
  }

 private:
  using Tone = MessageLabel::Tone;

  double px(double pixels) const { return canvas_.px(pixels); }
  double height() const { return painter_.layout.line() + px(5); }
  static std::string part_of(const sim::MessageId& id) { return "message " + sim::to_text(id); }
  bool is_selected(const ShownMessage& one) const { return scene_.selected == message_ref(one.id); }

  bool is_behind_cut(const ShownMessage& one) const {
    return scene_.now.network().is_cut(one.id.from, one.id.to);
  }

  static Color color_of(const ShownMessage& message) {
    const Tone tone = message.carries.tone;

    if (tone == Tone::No) return Color::Bad;
    return Color::Muted;
  }

  // Tells the animation where a message went that the step delivered. A vote goes to the circle that counts it.
  void note_arrival(const sim::MessageId& id) {
    const sim::World& now = scene_.now;
    if (now.network().find(id) != nullptr || now.network().is_cut(id.from, id.to)) return;
    const bool is_to_member = id.to.kind != server::Address::Kind::Client;
    if (is_to_member && (sim::find_running(now, id.to.no) == nullptr ||
                         now.shares_member(scene_.before, id.to.no))) {
      return;
    }
    const auto vote = painter_.votes.find({id.to.no, id.from.no});
    const bool is_vote = is_to_member && id.from.kind == id.to.kind && vote != painter_.votes.end();
    canvas_.picture().begin(
        {.name = part_of(id), .elsewhere = is_vote ? vote->second : painter_.place_of(id.to)});
  }

  void draw_link(const LinkTraffic& link) {
    const ShownMessage& first = link.messages.front();
    const auto way = painter_.path(first.id.from, first.id.to);
    if (!way) return;
    // A listed client has no line for its messages to lie on.
    const bool has_line = painter_.place_of(first.id.from) && painter_.place_of(first.id.to);
    if (painter_.layout.lists_clients && !has_line && !is_selected(first) &&
        !scene_.evidence.names(narration::NamedItem::Kind::Message))
      return;
    const bool is_roomy = !painter_.is_thumbnail() && painter_.members.size() <= 3;
    const std::size_t max_shown = is_roomy && link.total == 2 ? 2 : 1;
    std::size_t shown = 0;
    for (const ShownMessage& message : link.messages) {
      if (shown++ == max_shown) break;
      const double share = 0.4 + 0.25 * message.share;
      // A message that a cut holds back stays on its sender's side of the scissors.
      const Line part = is_behind_cut(message) ? Line(way->p1(), way->centre()) : *way;
      if (!wants_pill(message) || !draw_pill(message, part, share)) draw_dot(message, part, share);
    }
    if (link.total > max_shown && !painter_.is_thumbnail())
      draw_count(link, *way, link.total - max_shown);
  }

  // Held messages pile up on every link at once, and pills of a client without a card would have no line to lie on.
  bool wants_pill(const ShownMessage& message) const {
    if (painter_.is_thumbnail()) return false;
    if (is_selected(message)) return true;
    // Beside the other views, only the messages of the headline's member are labeled.
    if (painter_.layout.lists_clients &&
        !scene_.evidence.names(narration::NamedItem::Kind::Member, message.id.from.no))
      return false;
    return message.carries.tone != Tone::Beat &&
           (!message.is_held || painter_.members.size() <= 3) &&
           painter_.place_of(message.id.from) && painter_.place_of(message.id.to);
  }

  void begin(const ShownMessage& message) {
    canvas_.picture().begin(
        {.name = part_of(message.id), .elsewhere = painter_.place_of(message.id.from)});
  }

  // An arrowhead along the link, or a pause sign if the message is held.
  void draw_heading(const ShownMessage& message, const Line& way, Point at, double radius) {
    const bool waits = message.is_held || is_behind_cut(message);
    canvas_.picture().add({.kind = Shape::Kind::Icon,
                           .at = Rect::around(at, radius),
                           .pen = is_selected(message) ? Color::Accent : color_of(message),
                           .icon = waits ? Icon::Pause : Icon::Arrow,
                           .angle = waits ? 0 : std::round(way.turn())});
  }

  Color pill_fill(const ShownMessage& message) const {
    if (is_selected(message)) return kRelatedTint;

    if (message.carries.tone == Tone::No) return Color::RemovedTint;
    return Color::Card;
  }

  bool draw_pill(const ShownMessage& message, const Line& way, double share) {
    const Face face = painter_.strong_face();
    // Its sender may have moved on long ago.
    const std::string label = (is_behind_cut(message) ? "held: " : "") + message.carries.text;
    const double text_width = canvas_.text_width(label, face) + 1;
    const auto at = painter_.take_place(way, share, Size(text_width + height() + px(10), height()));
    if (!at) return false;
    const Color fill = pill_fill(message);
    const bool leads_left = way.dx() < 0;
    const double head = leads_left ? at->left() + height() * 0.55 : at->right() - height() * 0.55;
    begin(message);
    canvas_.picture().round(*at, fill, color_of(message), is_selected(message) ? 2.2 : 1.3,
                            height() / 2);
    draw_heading(message, way, {head, at->centre().y()}, height() * 0.28);
    canvas_.write(from_x(*at, at->left() + (leads_left ? height() : px(10))), label, Color::Text,
                  face);
    add_item(message, *at);
    return true;
  }

  void draw_dot(const ShownMessage& message, const Line& way, double share) {
    const bool is_heartbeat = message.carries.tone == Tone::Beat;
    const double radius = px(painter_.is_thumbnail() ? 5.5 : 8) * (is_heartbeat ? 0.6 : 1);
    const Rect at = painter_.take_place(way, share, Size(2 * radius, 2 * radius)).value_or(Rect());
    // A message without room can still be reached by keyboard and in the text form.
    if (at.is_null()) return add_item(message, at);
    begin(message);
    if (is_heartbeat) {
      canvas_.picture().circle(at.centre(), radius,
                               is_selected(message) ? Color::Accent : Color::Muted, Color::Card);
    } else {
      canvas_.picture().circle(at.centre(), radius, Color::Card, color_of(message));
      draw_heading(message, way, at.centre(), radius * 0.65);
    }
    add_item(message, at.adjusted(-2, -2, 2, 2));
  }

  std::string arrival_text(const ShownMessage& message) const {
    if (message.is_held) return "held until you release it";
    if (message.is_next) return "arrives " + due_text(scene_.now.now(), message.due);
    return is_behind_cut(message) ? "waits until the link heals" : "waits";
  }

  void add_item(const ShownMessage& message, const Rect& area) {
    const std::string when = arrival_text(message);
    const std::string deliver = "perform " + sim::to_text(sim::Action(sim::Deliver{message.id}));
    canvas_.picture().item(
        {.area = area,
         .name = text("{} to {}: {} ({}), {}", to_text(message.id.from), to_text(message.id.to),
                      message.carries.text,
                      describe_payload(scene_.now, scene_.now.network().find(message.id)->payload),
                      when),
         .ref = message_ref(message.id),
         .command = message.is_next ? deliver : std::string()});
  }

  // Goes through all channels of the link, and then starts again.
  sim::MessageId message_after(const sim::MessageId& shown) const {
    std::optional<sim::MessageId> first;
    for (const auto& [channel, state] : scene_.now.network().channels()) {
      if (channel.from != shown.from || channel.to != shown.to) continue;
      for (const sim::InFlight& message : state.queue) {
        const sim::MessageId id{channel.from, channel.to, channel.channel, message.number};
        if (shown < id) return id;
        if (!first) first = id;
      }
    }
    return first.value_or(shown);
  }

  // A click on the count selects the next message of the link, which then gets the pill.
  void draw_count(const LinkTraffic& link, const Line& way, std::size_t count) {
    const std::string label = text("+{}", count);
    const Size size(canvas_.text_width(label, Face::SmallStrong) + px(9), px(15));
    const auto at = painter_.take_place(way, 0.28, size);
    if (!at) return;
    const sim::MessageId& first = link.messages.front().id;
    const std::string from = to_text(first.from);
    const std::string to = to_text(first.to);
    canvas_.picture().begin({.name = text("more {}->{}", from, to)});
    canvas_.picture().round(*at, Color::Card, Color::Frame, 1, size.height() / 2);
    canvas_.write(*at, label, Color::Text, Face::SmallStrong, Align::Centre);
    canvas_.picture().item(
        {.area = *at,
         .name = text("{} from {} to {}", counted(count, "more message"), from, to),
         .ref = message_ref(message_after(first))});
  }

  ClusterPainter& painter_;
  Canvas& canvas_;
  const Scene& scene_;
};

}  // namespace

void draw_cluster_messages(ClusterPainter& painter) {
  FlightPainter(painter).draw();
}

}  // namespace orrery::scene
