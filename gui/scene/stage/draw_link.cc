// Draws network links: thick between members, dotted from a client to its endpoint, and broken where cut.
#include <algorithm>

#include "gui/scene/actions/client_connections.h"
#include "gui/scene/base/utf8_text.h"
#include "gui/scene/stage/draw_context.h"
#include "gui/scene/stage/message_positions.h"

namespace orrery::scene {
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
  if (!link.faults.empty()) return joined(link.faults, "; ");
  return text("{} and {} reach each other", a, b);
}

void begin_link(DrawContext& draw_context, const StageLink& link) {
  draw_context.picture.begin({.name = "link " + to_text(link.a) + " " + to_text(link.b)});
}

// What a line between these two must not cross.
std::vector<Rect> obstacles(const DrawContext& draw_context, const ClientPlacement& seat,
                            const Rect& card) {
  std::vector<Rect> out;
  for (const ClientPlacement& one : draw_context.plan.seats) {
    const std::vector<Rect> boxes = one.boxes(draw_context.sizes);
    out.insert(out.end(), boxes.begin() + (&one == &seat ? 1 : 0), boxes.end());
  }
  for (const Rect& one : draw_context.plan.clients) {
    if (&one != &card) out.push_back(one);
  }
  if (!draw_context.plan.legend.empty()) out.push_back(draw_context.plan.legend);
  return out;
}

// Draws a gap with scissors, or an arrow for the direction that still works.
void draw_cut(DrawContext& draw_context, const StageLink& link, const Line& line) {
  const double length = std::max(line.length(), 1.0);
  const double radius =
      (draw_context.view.is_detailed ? 11 : 16) * std::min(draw_context.scale, 1.5);
  const double hole = std::min((radius + 8) / length, 0.5);
  const Point middle = line.centre();
  draw_context.picture.line(line.p1(), line.point_at(0.5 - hole), Color::Bad, 2.5, true);
  draw_context.picture.line(line.p2(), line.point_at(0.5 + hole), Color::Bad, 2.5, true);
  const Rect sign = Rect::around(middle, radius);
  const bool chosen = draw_context.is_selected(ref_of(link));
  draw_context.picture.circle(middle, radius, chosen ? Color::SelectedTint : Color::Card,
                              chosen ? Color::Accent : Color::Bad, chosen ? 2.4 : 1.8);
  if (link.cut_there && link.cut_back) {
    draw_context.picture.icon(Icon::Scissors, middle, radius, Color::Bad);
  } else {
    draw_context.picture.add({.kind = Shape::Kind::Icon,
                              .at = Rect::around(middle, radius * 0.8),
                              .pen = Color::Text,
                              .width = 2.4,
                              .icon = Icon::Hand,
                              .angle = (link.cut_there ? 180 : 0) + line.turn()});
  }
  draw_context.taken.push_back(sign);
  draw_context.links.push_back({link, line, sign});
}

void draw_member_link(DrawContext& draw_context, const StageLink& link) {
  const ClientPlacement& a = *draw_context.seat_of(link.a.no);
  const ClientPlacement& b = *draw_context.seat_of(link.b.no);
  const Line line = link_between(a, b);
  begin_link(draw_context, link);
  if (link.is_cut()) return draw_cut(draw_context, link, line);
  const bool chosen = draw_context.is_selected(ref_of(link));
  draw_context.picture.line(line.p1(), line.p2(), chosen ? Color::Accent : Color::Wire,
                            6 * a.radius / 32);
  draw_context.links.push_back({link, line});
}

// Call this after all links are drawn, so that no link crosses a badge.
void draw_fault_badges(DrawContext& draw_context) {
  for (DrawnLink& one : draw_context.links) {
    if (one.link.is_cut() || one.link.faults.empty()) continue;
    const double radius = std::max(8.0, draw_context.seat_of(one.link.a.no)->radius * 0.36);
    draw_context.picture.begin({.name = "fault " + ref_of(one.link).text});
    draw_context.fault_badge(one.line.centre(), radius, Icon::Warn);
    one.sign = Rect::around(one.line.centre(), radius);
    draw_context.taken.push_back(one.sign);
  }
}

// If there is no clear route, only the card names the endpoint. The detailed view may show several links.
void draw_client_link(DrawContext& draw_context, std::uint32_t no, std::uint32_t via) {
  const ClientPlacement* seat = draw_context.seat_of(via);
  const Rect* card = draw_context.card_of(no);
  if (seat == nullptr || card == nullptr) return;
  const sim::Network& network = draw_context.scene.now.network();
  const Address a = server::client_address(no);
  const Address b = server::member_address(via);
  const StageLink link{a, b, network.is_cut(a, b), network.is_cut(b, a)};
  const ClientReach reach =
      reach_for(*card, seat->centre, seat->ring(), obstacles(draw_context, *seat, *card));
  begin_link(draw_context, link);
  if (link.is_cut()) return draw_cut(draw_context, link, reach.line);
  if (reach.is_free || draw_context.view.is_detailed) {
    const bool chosen = draw_context.is_selected(ref_of(link));
    draw_context.picture.add({.kind = Shape::Kind::Line,
                              .at = Rect(reach.line.p1(), reach.line.p2()),
                              .pen = chosen ? Color::Accent : Color::Wire,
                              .width = 3,
                              .dotted = true});
  }
  draw_context.links.push_back({link, reach.line});
}

}  // namespace

void draw_links(DrawContext& draw_context) {
  std::vector<StageLink> links = links_between(draw_context.scene.now, draw_context.members);
  // In the detailed view a partition does not move members, so intact links may cross a cut's marker. Draw them
  // first.
  if (draw_context.view.is_detailed) std::ranges::stable_sort(links, {}, &StageLink::is_cut);
  for (const StageLink& link : links) draw_member_link(draw_context, link);
  draw_fault_badges(draw_context);
  for (const std::uint32_t no : draw_context.clients) {
    const client::Client& client = **draw_context.scene.now.clients().find(no);
    const auto peers =
        draw_context.view.is_detailed ? peers_of(client) : std::vector{talks_to(client)};
    for (const std::uint32_t via : peers) draw_client_link(draw_context, no, via);
  }
}

void add_link_items(DrawContext& draw_context) {
  for (const DrawnLink& one : draw_context.links) {
    const std::string both_ways = to_text(one.link.a) + "<->" + to_text(one.link.b);
    draw_context.picture.item({.area = one.sign,
                               .name = name_of_link(one.link),
                               .ref = ref_of(one.link),
                               .command = one.link.is_cut() ? "heal " + both_ways : std::string(),
                               .along = one.line});
  }
}

}  // namespace orrery::scene
