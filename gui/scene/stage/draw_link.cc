// Links: thick between members, dotted from a client to the member that it talks to; broken where they are cut.
#include <algorithm>

#include "gui/scene/base/utf8_text.h"
#include "gui/scene/stage/draw_context.h"
#include "gui/scene/stage/message_positions.h"
#include "gui/scene/actions/client_lookup.h"

namespace orrery::pictures {
namespace {

using server::Address;

Ref ref_of(const StageLink& link) {
  return {.kind = Ref::Kind::Link, .text = to_text(link.a) + "->" + to_text(link.b)};
}

std::string name_of_link(const StageLink& link) {
  const std::string a = to_text(link.a);
  const std::string b = to_text(link.b);
  if (link.cut_there && link.cut_back) return text("{} and {} can't reach each other", a, b);
  if (link.cut_there) return text("{} can't send to {}", a, b);
  if (link.cut_back) return text("{} can't send to {}", b, a);
  return text("{} and {} reach each other", a, b);
}

void begin_link(Easel& easel, const StageLink& link) {
  easel.picture.begin({.name = "link " + to_text(link.a) + " " + to_text(link.b)});
}

// What a line between these two must not cross.
std::vector<Rect> obstacles(const Easel& easel, const StageSeat& seat, const Rect& card) {
  std::vector<Rect> out;
  for (const StageSeat& one : easel.plan.seats) {
    const std::vector<Rect> boxes = one.boxes(easel.sizes);
    out.insert(out.end(), boxes.begin() + (&one == &seat ? 1 : 0), boxes.end());
  }
  for (const Rect& one : easel.plan.clients) {
    if (&one != &card) out.push_back(one);
  }
  if (!easel.plan.legend.empty()) out.push_back(easel.plan.legend);
  return out;
}

// Broken in its middle, with scissors; or with an arrow that shows which way it still carries.
void draw_cut(Easel& easel, const StageLink& link, const Line& line) {
  const double length = std::max(line.length(), 1.0);
  const double radius = (easel.view.is_detailed ? 11 : 16) * std::min(easel.scale, 1.5);
  const double hole = std::min((radius + 8) / length, 0.5);
  const Point middle = line.centre();
  easel.picture.line(line.p1(), line.point_at(0.5 - hole), Ink::Bad, 2.5, true);
  easel.picture.line(line.p2(), line.point_at(0.5 + hole), Ink::Bad, 2.5, true);
  const Rect sign = Rect::around(middle, radius);
  const bool chosen = easel.is_selected(ref_of(link));
  easel.picture.circle(middle, radius, chosen ? Ink::SelectedTint : Ink::Card,
                       chosen ? Ink::Accent : Ink::Bad, chosen ? 2.4 : 1.8);
  if (link.cut_there && link.cut_back) {
    easel.picture.icon(Icon::Scissors, middle, radius, Ink::Bad);
  } else {
    easel.picture.add({.kind = Shape::Kind::Icon,
                       .at = Rect::around(middle, radius * 0.8),
                       .pen = Ink::Text,
                       .width = 2.4,
                       .icon = Icon::Hand,
                       .angle = (link.cut_there ? 180 : 0) + line.turn()});
  }
  easel.taken.push_back(sign);
  easel.links.push_back({link, line, sign});
}

void draw_member_link(Easel& easel, const StageLink& link) {
  const StageSeat& a = *easel.seat_of(link.a.no);
  const StageSeat& b = *easel.seat_of(link.b.no);
  const Line line = link_between(a, b);
  begin_link(easel, link);
  if (link.is_cut()) return draw_cut(easel, link, line);
  const bool chosen = easel.is_selected(ref_of(link));
  easel.picture.line(line.p1(), line.p2(), chosen ? Ink::Accent : Ink::Wire, 6 * a.radius / 32);
  easel.links.push_back({link, line});
}

// Where there is no way past everything, the card alone says whom it talks to; in detail there may be several.
void draw_client_link(Easel& easel, std::uint32_t no, std::uint32_t via) {
  const StageSeat* seat = easel.seat_of(via);
  const Rect* card = easel.card_of(no);
  if (seat == nullptr || card == nullptr) return;
  const sim::Network& network = easel.scene.now.network();
  const Address a = server::client_address(no);
  const Address b = server::member_address(via);
  const StageLink link{a, b, network.is_cut(a, b), network.is_cut(b, a)};
  const ClientReach reach =
      reach_for(*card, seat->centre, seat->ring(), obstacles(easel, *seat, *card));
  begin_link(easel, link);
  if (link.is_cut()) return draw_cut(easel, link, reach.line);
  if (reach.is_free || easel.view.is_detailed) {
    const bool chosen = easel.is_selected(ref_of(link));
    easel.picture.add({.kind = Shape::Kind::Line,
                       .at = Rect(reach.line.p1(), reach.line.p2()),
                       .pen = chosen ? Ink::Accent : Ink::Wire,
                       .width = 3,
                       .dotted = true});
  }
  easel.links.push_back({link, reach.line});
}

}  // namespace

void draw_links(Easel& easel) {
  std::vector<StageLink> links = links_between(easel.scene.now, easel.members);
  // Where a cut moves nobody, whole links cross its sign: they lie below it.
  if (easel.view.is_detailed) std::ranges::stable_sort(links, {}, &StageLink::is_cut);
  for (const StageLink& link : links) draw_member_link(easel, link);
  for (const std::uint32_t no : easel.clients) {
    const client::Client& client = **easel.scene.now.clients().find(no);
    const auto peers = easel.view.is_detailed ? peers_of(client) : std::vector{talks_to(client)};
    for (const std::uint32_t via : peers) draw_client_link(easel, no, via);
  }
}

void add_link_items(Easel& easel) {
  for (const DrawnLink& one : easel.links) {
    const std::string both_ways = to_text(one.link.a) + "<->" + to_text(one.link.b);
    easel.picture.item({.area = one.sign,
                        .name = name_of_link(one.link),
                        .ref = ref_of(one.link),
                        .command = one.link.is_cut() ? "heal " + both_ways : std::string(),
                        .along = one.line});
  }
}

}  // namespace orrery::pictures
