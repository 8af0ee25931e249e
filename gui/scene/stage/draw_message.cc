// Draws messages in flight as labeled pills, and heartbeats as dots. In the detailed view each message is a small
// chip in its term's color, and each direction of a link has its own queue.
#include <algorithm>
#include <cmath>
#include <map>

#include "gui/scene/base/utf8_text.h"
#include "gui/scene/queries/entry_message_lookup.h"
#include "gui/scene/queries/labels_and_tooltips.h"
#include "gui/scene/stage/draw_context.h"
#include "gui/scene/stage/message_positions.h"

namespace orrery::scene {
namespace {

using server::Address;
using Tone = MessageLabel::Tone;

constexpr std::size_t kShownOnALink = 2;
constexpr std::size_t kShownInAQueue = 6;
constexpr std::uint32_t kFoldsHeldFrom = 4;  // members
// The fraction of a link kept free of messages at each end.
constexpr double kFirstPlace = 0.36;
constexpr double kLastPlace = 0.68;

std::string part_name(const sim::MessageId& id) {
  return "message " + sim::to_text(id);
}

class MessageArtist {
 public:
  explicit MessageArtist(DrawContext& draw_context)
      : draw_context_(draw_context), messages_(messages_on_stage(draw_context.scene.now)) {}

  void draw() {
    say_who_arrived();
    if (draw_context_.view.is_detailed) return draw_queues();
    std::map<std::pair<Address, Address>, std::vector<const StageMessage*>> links;
    std::map<std::pair<Address, Address>, std::vector<const StageMessage*>> held;
    for (const StageMessage& message : messages_) {
      if (message.carries.tone == Tone::Beat) continue;
      auto& group = is_folded(message) ? held : links;
      group[std::minmax(message.id.from, message.id.to)].push_back(&message);
    }
    for (const auto& [link, messages] : held) draw_held(messages);
    for (auto& [link, messages] : links) draw_link(messages);
    for (const StageMessage& message : messages_) {
      if (message.carries.tone == Tone::Beat) draw_dot(message);
    }
  }

 private:
  // Held messages pile up, and between four or more members their pills would drift off their links.
  bool is_folded(const StageMessage& message) const {
    return message.is_held && !is_chosen(message) &&
           draw_context_.scene.now.member_count() >= kFoldsHeldFrom;
  }

  // One small badge on the link counts its held messages. Clicking it selects the first, which then gets its pill.
  void draw_held(const std::vector<const StageMessage*>& messages) {
    const StageMessage& first = *messages.front();
    const auto way = way_of(first);
    if (!way) return;
    const std::string count = std::to_string(messages.size());
    const double side = draw_context_.measurer.height(Face::LabelStrong) + 4;
    const Size size(side + draw_context_.measurer.width(count, Face::LabelStrong) + 6, side);
    Rect badge(Point(), size);
    badge.move_centre(way->point_at(kLastPlace));
    badge = take_place(*way, kLastPlace, size).value_or(badge);
    const std::string link = to_text(first.id.from) + "->" + to_text(first.id.to);
    draw_context_.picture.begin({.name = "held " + link});
    add_round(badge, Color::Card, Color::Text, 1.4);
    draw_context_.picture.icon(Icon::Pause, {badge.left() + side * 0.55, badge.centre().y()},
                               side * 0.55, Color::Text);
    draw_context_.picture.words(badge.adjusted(side - 1, 0, 0, 0), count, Color::Text,
                                Face::LabelStrong);
    std::string name =
        text("{} held between {} and {}", count, to_text(first.id.from), to_text(first.id.to));
    for (const StageMessage* message : messages) {
      name += (message == &first ? ": " : ", ") + message->carries.words;
    }
    draw_context_.picture.item({.area = badge, .name = name, .ref = message_ref(first.id)});
  }

  bool is_chosen(const StageMessage& message) const {
    return draw_context_.is_selected(message_ref(message.id));
  }

  bool is_cut(const StageMessage& message) const {
    return draw_context_.scene.now.network().is_cut(message.id.from, message.id.to);
  }

  const server::Payload& payload_of(const StageMessage& message) const {
    return draw_context_.scene.now.network().find(message.id)->payload;
  }

  // From edge to edge; a client's messages take the way that is drawn for it.
  std::optional<Line> way_of(const StageMessage& message) const {
    if (const auto drawn = draw_context_.way_of_client(message.id.from, message.id.to))
      return drawn;
    const auto from = draw_context_.place_of(message.id.from);
    const auto to = draw_context_.place_of(message.id.to);
    if (!from || !to) return std::nullopt;
    const Line back = trimmed(Line(*to, *from), message.id.from);
    return trimmed(Line(back.p2(), back.p1()), message.id.to);
  }

  // Trims the line at the member or client at its end.
  Line trimmed(const Line& line, const Address& end) const {
    if (end.kind == Address::Kind::Client) return until_box(line, *draw_context_.card_of(end.no));
    const double length = line.length();
    const double ring = draw_context_.seat_of(end.no)->ring();
    return length <= ring ? line : Line(line.p1(), line.point_at(1 - ring / length));
  }

  double place_on_way(const StageMessage& message) const {
    return kFirstPlace + (kLastPlace - kFirstPlace) * message.share;
  }

  // -- what happened to the messages that were in flight before

  bool has_arrived(const sim::MessageId& id) const {
    const sim::World& now = draw_context_.scene.now;
    if (now.network().is_cut(id.from, id.to)) return false;
    if (id.to.kind == Address::Kind::Client) return true;
    return sim::find_running(now, id.to.no) != nullptr &&
           !now.shares_member(draw_context_.scene.before, id.to.no);
  }

  // A vote goes to the circle in which it is counted.
  std::optional<Point> destination(const sim::MessageId& id) const {
    for (const VoteMark& mark : draw_context_.marks) {
      if (id.to == server::member_address(mark.candidate) && id.from.no == mark.voter) {
        return mark.place;
      }
    }
    return draw_context_.place_of(id.to);
  }

  void say_who_arrived() {
    for (const MessageInFlight& was : all_flying(draw_context_.scene.before)) {
      if (draw_context_.scene.now.network().find(was.id) != nullptr || !has_arrived(was.id))
        continue;
      draw_context_.picture.begin({.name = part_name(was.id), .elsewhere = destination(was.id)});
    }
  }

  // -- what is seen

  void begin(const StageMessage& message) {
    draw_context_.picture.begin(
        {.name = part_name(message.id), .elsewhere = draw_context_.place_of(message.id.from)});
  }

  std::string name_of(const StageMessage& message) const {
    const std::string entry =
        message.carries.entry == 0 ? std::string() : text(", entry {}", message.carries.entry);
    const std::string when =
        message.is_held   ? "held until you release it"
        : message.is_next ? "arrives " + due_words(draw_context_.scene.now.now(), message.due)
                          : "waits";
    return text("{} to {}: {}{}, {}", to_text(message.id.from), to_text(message.id.to),
                message.carries.words, entry, when);
  }

  std::string exact_name_of(const StageMessage& message) const {
    const std::string state =
        is_cut(message) ? "the link is cut"
        : message.is_next
            ? "next in its channel, due " + due_words(draw_context_.scene.now.now(), message.due)
            : "queued behind others in its channel";
    return text("{}: {}; {}{}", sim::to_text(message.id), payload_words(payload_of(message)), state,
                message.is_held ? ", held" : "");
  }

  // Nothing: there is no room.
  std::optional<Rect> take_place(const Line& way, double share, Size size) {
    const auto place =
        find_place(way, share, size, draw_context_.taken, draw_context_.picture.size);
    if (place) draw_context_.taken.push_back(*place);
    return place;
  }

  void add_item(const StageMessage& message, const Rect& area) {
    const std::string deliver = "perform " + sim::to_text(sim::Action(sim::Deliver{message.id}));
    draw_context_.picture.item(
        {.area = area,
         .name = draw_context_.view.is_detailed ? exact_name_of(message) : name_of(message),
         .ref = message_ref(message.id),
         .command = message.is_next ? deliver : std::string()});
  }

  void draw_dot(const StageMessage& message) {
    const auto way = way_of(message);
    if (!way) return;
    const double radius = 5 * std::min(draw_context_.scale, 1.5);
    const double share = 0.1 + 0.8 * message.share;
    const auto place = find_place(*way, share, Size(2 * radius, 2 * radius), draw_context_.taken,
                                  draw_context_.picture.size);
    const Point centre = place ? place->centre() : way->point_at(share);
    const bool chosen = is_chosen(message);
    begin(message);
    draw_context_.picture.circle(centre, radius, chosen ? Color::Accent : Color::Muted, Color::Card,
                                 2);
    add_item(message, Rect::around(centre, 12));
  }

  // The first two, or the first and how many more; what is chosen is always seen.
  void draw_link(std::vector<const StageMessage*>& messages) {
    const auto chosen = std::ranges::find_if(
        messages, [&](const StageMessage* message) { return is_chosen(*message); });
    if (chosen != messages.end()) std::rotate(messages.begin(), chosen, chosen + 1);
    const bool folds = messages.size() > kShownOnALink;
    const std::size_t shown = folds ? 1 : messages.size();
    for (std::size_t i = 0; i < shown; ++i) draw_message(*messages[i]);
    if (folds) draw_rest(messages, shown);
  }

  // -- in detail

  void draw_queues() {
    std::map<std::pair<Address, Address>, std::vector<const StageMessage*>> queues;
    for (const StageMessage& one : messages_) queues[{one.id.from, one.id.to}].push_back(&one);
    for (const auto& [link, messages] : queues) draw_queue(messages);
  }

  // Queues keep to the right of the link, to avoid the opposite direction. The next to arrive is nearest the
  // receiver.
  void draw_queue(const std::vector<const StageMessage*>& messages) {
    const auto way = way_of(*messages.front());
    if (!way) return;
    const Point across = Point(-way->dy(), way->dx()) / std::max(way->length(), 1.0);
    const double aside =
        (std::abs(across.x()) * 28 + std::abs(across.y()) * 12) * draw_context_.scale;
    Line lane = way->translated(across * aside);
    std::size_t shown = 0;
    for (; shown < std::min(messages.size(), kShownInAQueue); ++shown) {
      const auto place = draw_chip(*messages[shown], lane, shown == 0 ? kLastPlace : 1);
      if (!place) break;
      if (shown == 0)
        draw_arrow(*place, place->centre() + way->p2() - way->p1(), messages[0]->is_held);
      const Point along = way->p2() - way->p1();
      const double behind =
          dot_product(place->centre() - lane.p1(), along) / dot_product(along, along);
      lane = Line(lane.p1(), lane.p1() + along * behind);
    }
    if (shown == 0) draw_dot(*messages[shown++]);
    if (shown < messages.size()) draw_rest(messages, shown);
  }

  // Nothing: there is no room for it.
  std::optional<Rect> draw_chip(const StageMessage& message, const Line& lane, double share) {
    const bool is_new = draw_context_.scene.before.network().find(message.id) == nullptr;
    const std::string words = (is_new ? "+" : "") + cut_words(chip_words(payload_of(message)), 14);
    const Size size(draw_context_.measurer.width(words, Face::Small) + 12 * draw_context_.scale,
                    height());
    const auto place = take_place(lane, share, size);
    if (!place) return std::nullopt;
    const auto* raft = get_if<raftpb::Message>(&payload_of(message));
    begin(message);
    if (is_chosen(message))
      add_round(place->adjusted(-3, -3, 3, 3), Color::SelectedTint, Color::Accent, 2);
    draw_context_.picture.add(
        {.kind = Shape::Kind::Round,
         .at = *place,
         .fill = raft == nullptr ? Color::Card : term_color(raft->term.value()),
         .pen = message.is_next ? Color::Text : Color::Frame,
         .width = message.is_next ? 1.6 : 1.0,
         .dashed = is_cut(message),
         .radius = size.height() / 2});
    draw_context_.picture.words(*place, words, raft == nullptr ? Color::Text : Color::OnTerm,
                                Face::Small, Align::Centre);
    add_item(message, *place);
    return place;
  }

  // -- pills

  double height() const {
    return draw_context_.view.is_detailed ? draw_context_.scene.metrics.small + 4
                                          : draw_context_.sizes.body + 16 * draw_context_.scale;
  }

  // Returns the width of the entry's cell, or 0 unless the message carries exactly one entry.
  double cell_width(const StageMessage& message) const {
    if (message.carries.entry == 0) return 0;
    const double words = draw_context_.measurer.width(std::to_string(message.carries.entry),
                                                      draw_context_.small_strong());
    return std::max(height() - 12 * draw_context_.scale, words + 8);
  }

  void draw_message(const StageMessage& message) {
    const auto way = way_of(message);
    if (!way) return;
    const double pad = 13 * draw_context_.scale;
    const double cell = cell_width(message);
    const double words = draw_context_.measurer.width(message.carries.words, Face::BodyStrong);
    const Size size(words + 2 * pad + (cell > 0 ? cell + 3 * draw_context_.scale : 0), height());
    const auto place = take_place(*way, place_on_way(message), size);
    if (!place) return draw_dot(message);
    begin(message);
    draw_arrow(*place, way->p2(), message.is_held);
    draw_pill(*place, message.carries.tone, is_chosen(message));
    double x = place->left() + pad;
    if (cell > 0) {
      x = place->left() + 8 * draw_context_.scale;
      draw_entry(message, Rect(x, place->top() + 6 * draw_context_.scale, cell,
                               place->height() - 12 * draw_context_.scale));
      x += cell + 8 * draw_context_.scale;
    }
    draw_context_.write(Point(x, place->centre().y()), message.carries.words, Face::BodyStrong);
    add_item(message, *place);
  }

  // The arrow goes ahead of the pill, or behind it to avoid covering something. A held message gets a pause sign.
  void draw_arrow(const Rect& pill, Point to, bool is_held) {
    const Point way = to - pill.centre();
    if (!draw_arrow(pill, way, 1, is_held)) draw_arrow(pill, way, -1, is_held);
  }

  bool draw_arrow(const Rect& pill, Point way, double ahead, bool is_held) {
    const double size =
        (draw_context_.view.is_detailed ? 12 : 18) * std::min(draw_context_.scale, 1.5);
    const double length = std::hypot(way.x(), way.y());
    if (length < 1) return true;
    const double beyond = size * 0.8;
    const double x = (pill.width() / 2 + beyond) / std::max(std::abs(way.x()) / length, 1e-6);
    const double y = (pill.height() / 2 + beyond) / std::max(std::abs(way.y()) / length, 1e-6);
    Shape head{.kind = Shape::Kind::Icon, .pen = Color::Text};
    const Point centre = pill.centre() + way / length * std::min(x, y) * ahead;
    head.at = Rect::around(centre, size / 2);
    const Rect seen = head.at.adjusted(size / 5, size / 5, -size / 5, -size / 5);
    const auto covers = [&](const Rect& other) { return other != pill && other.intersects(seen); };
    if (std::ranges::any_of(draw_context_.taken, covers)) return false;
    head.icon = is_held ? Icon::Pause : Icon::Arrow;
    if (!is_held) head.angle = Line({}, way).turn();
    draw_context_.picture.add(std::move(head));
    draw_context_.taken.push_back(seen);
    return true;
  }

  void draw_pill(const Rect& at, Tone tone, bool chosen) {
    if (chosen) add_round(at.adjusted(-5, -5, 5, 5), Color::SelectedTint, Color::None, 1);
    const Color fill = tone == Tone::Yes  ? Color::AddedTint
                       : tone == Tone::No ? Color::RemovedTint
                                          : Color::Card;
    const Color edge = chosen              ? Color::Accent
                       : tone == Tone::Yes ? Color::Good
                       : tone == Tone::No  ? Color::Bad
                                           : Color::Text;
    add_round(at, fill, edge, chosen ? 2.4 : 1.6);
  }

  void add_round(const Rect& at, Color fill, Color pen, double width) {
    draw_context_.picture.round(at, fill, pen, width, at.height() / 2);
  }

  void draw_entry(const StageMessage& message, const Rect& at) {
    draw_context_.picture.round(at, term_color(message.carries.term), Color::OnTerm, 1, 5);
    draw_context_.picture.words(at, std::to_string(message.carries.entry), Color::OnTerm,
                                draw_context_.small_strong(), Align::Centre);
  }

  // Draws the messages beyond the first `shown`.
  void draw_rest(const std::vector<const StageMessage*>& messages, std::size_t shown) {
    const auto way = way_of(*messages.front());
    if (!way) return;
    const std::size_t count = messages.size() - shown;
    const std::string words = "+" + std::to_string(count);
    const double wide = draw_context_.measurer.width(words, draw_context_.small_strong()) +
                        20 * draw_context_.scale;
    const bool is_detailed = draw_context_.view.is_detailed;
    const double share = is_detailed ? 0.2 : place_on_way(*messages.front());
    const Size size(wide, is_detailed ? height() : height() * 0.8);
    const auto place = take_place(*way, share, size);
    if (!place) return;
    const Address& a = messages.front()->id.from;
    const Address& b = messages.front()->id.to;
    const std::string link = to_text(a) + "->" + to_text(b);
    draw_context_.picture.begin({.name = "more " + link});
    draw_pill(*place, Tone::Plain, false);
    draw_context_.picture.words(*place, words, Color::Text, draw_context_.small_strong(),
                                Align::Centre);
    std::string name = text("{} more between {} and {}", count, to_text(a), to_text(b));
    for (std::size_t i = shown; i < messages.size(); ++i) {
      name += (i == shown ? ": " : ", ") + messages[i]->carries.words;
    }
    draw_context_.picture.item(
        {.area = *place, .name = name, .ref = {.kind = Ref::Kind::Link, .text = link}});
  }

  DrawContext& draw_context_;
  std::vector<StageMessage> messages_;
};

}  // namespace

void draw_messages(DrawContext& draw_context) {
  MessageArtist(draw_context).draw();
}

}  // namespace orrery::scene
