#include "gui/scene/stage/stage.h"

#include <algorithm>
#include <array>
#include <cmath>

#include "gui/scene/base/utf8_text.h"
#include "gui/scene/queries/describe.h"
#include "gui/scene/stage/column_layout.h"
#include "gui/scene/stage/draw_context.h"
#include "gui/scene/actions/client_lookup.h"
#include "sim/narration/list_format.h"

namespace orrery::pictures {
namespace {

constexpr std::size_t kMostClients = 8;

// The widest things that a member can be said to be: rooms are made for them, whoever it is now.
constexpr std::array kWidestRoles{"asks for votes", "follows nobody", "could it win?"};

double grown(double size, double scale, double by) {
  return size * (1 + (scale - 1) * by);
}

std::size_t digits_of_longest(const std::vector<StageMember>& members) {
  std::uint64_t last = 0;
  for (const StageMember& member : members) last = std::max(last, member.log.last);
  return std::to_string(last).size();
}

// Words keep their size; circles and cells grow less than they do.
StageSizes measure(const Easel& easel) {
  const Ruler& ruler = easel.ruler;
  const double scale = easel.scale;
  StageSizes out;
  // As large as on a desk at least, and as a wide screen has room for.
  const double share = std::clamp(easel.scene.room.width() / (760 * scale), 1.0, 1.25);
  out.radius = easel.view.is_lecture ? 32 * scale * share : grown(32, scale, 0.3);
  out.least_radius = std::max(20.0, ruler.width("n8", Face::Name) / 2 + 4 * scale);
  const std::string longest(digits_of_longest(easel.members), '8');
  out.cell = std::max(grown(32, scale, 0.5), ruler.width(longest, easel.small_strong()) + 6);
  out.least_cell_height = ruler.height(easel.small_strong()) + 2;
  out.cell_height = std::max(grown(32, scale, 0.3), out.least_cell_height + 2);
  out.label = ruler.height(easel.small());
  out.body = ruler.height(Face::BodyMedium);
  out.role = 0;
  for (const char* role : kWidestRoles) {
    out.role = std::max(out.role, ruler.width(role, Face::BodyStrong));
  }
  out.pill = ruler.width("hello = world2", Face::BodyStrong) + 26 * scale;
  out.title = ruler.height(Face::BodyStrong);
  out.vote = 11 * scale;
  const auto voters = static_cast<double>(easel.members.size());
  out.votes =
      Size(voters * vote_pitch(scale) + ruler.width(text("{} of {} votes", 8, 8), Face::Body),
           2 * out.vote + 2 + out.label);
  const double waiting = ruler.width("waiting for an answer", easel.small()) + 50 * scale;
  const double card = std::max(112 * scale + 100, waiting);
  out.card = Size(card, 2 * out.body + out.label + 34 * scale);
  out.slim = Size(card, out.body + out.label + 14 * scale);
  const double legend = std::max(ruler.width("in memory only", easel.small()),
                                 ruler.width("known as committed", easel.small()));
  out.legend = Size(legend + 30 * scale, 3 * out.label + 24 * scale);
  return out;
}

// Figures need the room: all else is small.
StageSizes measure_in_detail(const Easel& easel) {
  StageSizes out = measure(easel);
  const double line = easel.scene.metrics.small;
  out.least_radius = easel.ruler.width("n8", Face::Name) / 2 + 7 * easel.scale;
  out.radius = out.least_radius + 4;
  out.role = easel.ruler.width("pre-candidate", Face::Bold);
  out.pill = 80 * easel.scale;
  out.card = Size(196 * easel.scale, out.body + 3 * line + 10);
  out.slim = Size(140 * easel.scale, out.body + line + 7);
  make_room_for_figures(easel, out);
  return out;
}

// -- the two sides of a cut network

std::string names_of(const std::vector<std::uint32_t>& side) {
  std::vector<std::string> names;
  for (const std::uint32_t no : side) names.push_back(text("n{}", no));
  return story::list_words(names);
}

// By their names, or by their number where there is less room.
std::string side_words(const Easel& easel, const std::vector<std::uint32_t>& side, double room) {
  std::size_t voters = 0;
  std::size_t here = 0;
  for (const StageMember& member : easel.members) {
    if (member.is_learner) continue;
    ++voters;
    if (std::ranges::find(side, member.no) != side.end()) ++here;
  }
  const char* const count = 2 * here > voters  ? "a majority"
                            : side.size() == 1 ? "alone"
                                               : "no majority";
  const std::string words = text("{}: {}", names_of(side), count);
  if (easel.ruler.width(words, Face::BodyStrong) <= room) return words;
  return text("{} members: {}", side.size(), count);
}

void draw_panels(Easel& easel, const Sides& sides) {
  const std::vector<Rect>& panels = easel.plan.panels;
  const bool are_above = panels.size() == 2 && panels[0].bottom() < panels[1].top();
  for (std::size_t i = 0; i < easel.plan.panels.size(); ++i) {
    const Rect& at = easel.plan.panels[i];
    easel.picture.begin({.name = "side " + std::to_string(i)});
    easel.picture.round(at, Ink::Page, Ink::None, 1, 16);
    const double y = at.top() + 8 + easel.sizes.title / 2;
    const std::string words = side_words(easel, i == 0 ? sides.one : sides.other, at.width() - 32);
    // Between panels above each other the links go down at the left.
    const double x = are_above ? at.right() - 16 - easel.ruler.width(words, Face::BodyStrong) - 1
                               : at.left() + 16;
    easel.write(Point(x, y), words, Face::BodyStrong);
    easel.picture.item(
        {.area = Rect(at.left(), at.top(), at.width(), easel.sizes.title + 12), .name = words});
    easel.taken.emplace_back(at.left(), at.top(), at.width(), easel.sizes.title + 10);
  }
}

// -- the legend: only for what is on the stage

struct LegendRow {
  const char* words;
  bool is_there = false;
};

std::array<LegendRow, 3> legend_rows(const Easel& easel) {
  std::array<LegendRow, 3> out{{{"entry on disk"}, {"in memory only"}, {"known as committed"}}};
  for (const StageMember& member : easel.members) {
    for (const LogCell& cell : member.log.cells) out[cell.on_disk ? 0 : 1].is_there = true;
    if (member.log.committed > 0) out[2].is_there = true;
  }
  return out;
}

// As the newest entries are.
Ink newest_ink(const Easel& easel) {
  std::uint64_t term = 1;
  for (const StageMember& member : easel.members) {
    for (const LogCell& cell : member.log.cells) term = std::max(term, cell.term);
  }
  return term_ink(term);
}

void draw_sample(Easel& easel, std::size_t row, const Rect& at) {
  if (row == 0) return easel.picture.round(at, newest_ink(easel), Ink::OnTerm, 1, 5);
  if (row == 2) {
    const Rect line(at.left(), at.centre().y() - 2, at.width(), 4);
    return easel.picture.round(line, Ink::Good, Ink::None, 1, 2);
  }
  easel.picture.add({.kind = Shape::Kind::Round,
                     .at = at,
                     .fill = Ink::ChangedTint,
                     .pen = Ink::Text,
                     .width = 1.5,
                     .dashed = true,
                     .radius = 5});
}

void draw_legend(Easel& easel) {
  const Rect& at = easel.plan.legend;
  if (at.empty() || !easel.has_logs || easel.view.is_lecture) return;
  const bool in_a_row = at.height() < 2 * easel.sizes.label;
  const double sample = std::min(20 * easel.scale, easel.sizes.label + 2);
  easel.picture.begin({.name = "legend"});
  Point next(at.left(), at.top() + easel.sizes.label / 2);
  const auto rows = legend_rows(easel);
  for (std::size_t i = 0; i < rows.size(); ++i) {
    if (!rows[i].is_there) continue;
    draw_sample(easel, i, Rect(next.x(), next.y() - sample / 2, sample, sample));
    const double end = easel.write(next + Point(sample + 10 * easel.scale, 0), rows[i].words,
                                   easel.small(), Ink::Muted);
    next = in_a_row ? Point(end + 24, next.y())
                    : Point(next.x(), next.y() + easel.sizes.label + 12 * easel.scale);
  }
  easel.taken.push_back(at);
}

// -- all together

std::vector<std::uint32_t> clients_on_stage(const sim::World& world, bool all) {
  std::vector<std::uint32_t> out;
  for (const auto& [no, client] : world.clients()) {
    if (all || out.size() < kMostClients) out.push_back(no);
  }
  return out;
}

std::size_t index_of(const std::vector<StageMember>& members, std::uint32_t no) {
  const auto at = std::ranges::find(members, no, &StageMember::no);
  return at == members.end() ? 0 : static_cast<std::size_t>(at - members.begin());
}

Headcount company_of(const Easel& easel, const std::optional<Sides>& sides) {
  Headcount out{.members = easel.members.size(),
                .below = easel.view.has_votes ? Below::Log : Below::Words};
  if (easel.view.is_detailed) out.below = Below::Card;
  if (sides) {
    for (const std::uint32_t no : sides->other)
      out.other_side.push_back(index_of(easel.members, no));
  }
  for (const std::uint32_t no : easel.clients) {
    out.clients.push_back(index_of(easel.members, talks_to(**easel.scene.now.clients().find(no))));
  }
  return out;
}

void draw_spotlight(Easel& easel) {
  const StageSeat* seat = easel.seat_of(easel.view.spotlight.member);
  if (!easel.view.is_lecture || seat == nullptr) return;
  const double radius = 2.7 * seat->radius;
  easel.picture.begin({.name = "spotlight", .quiet = true});
  easel.picture.add(
      {.kind = Shape::Kind::Ellipse,
       .at = Rect(seat->centre - Point(radius, radius * 0.86), Size(2 * radius, 2 * radius)),
       .fill = Ink::ChangedTint});
}

// Below everything else, half in the plan's margin.
void draw_clock(Easel& easel) {
  const double high = easel.scene.metrics.small;
  const Rect at(0, easel.plan.size.height() - high / 2 - 1, easel.plan.size.width(), high);
  easel.picture.begin({.name = "clock", .quiet = true});
  easel.picture.words(at, "virtual time " + time_words(easel.scene.now.now()), Ink::Muted,
                      Face::Small, Align::Centre);
  easel.picture.size.set_height(easel.plan.size.height() + std::ceil(high / 2));
}

void draw_all(Easel& easel) {
  const bool is_detailed = easel.view.is_detailed;
  const std::optional<Sides> sides =
      is_detailed ? std::nullopt : sides_of(easel.scene.now, easel.members);
  Size room = easel.scene.room;
  // The clock needs a little.
  if (is_detailed) room.set_height(room.height() - std::ceil(easel.scene.metrics.small / 2));
  easel.plan = plan_stage(company_of(easel, sides), room,
                          is_detailed ? measure_in_detail(easel) : measure(easel));
  easel.sizes = easel.plan.sizes;
  easel.picture.size = easel.plan.size;
  if (sides) draw_panels(easel, *sides);
  draw_spotlight(easel);
  draw_links(easel);
  if (!is_detailed) draw_legend(easel);
  for (std::size_t i = 0; i < easel.members.size(); ++i) draw_member(easel, i);
  for (std::size_t i = 0; i < easel.clients.size(); ++i) draw_client(easel, i);
  draw_messages(easel);
  draw_cause_marks(easel);
  add_link_items(easel);
  if (is_detailed) draw_clock(easel);
}

}  // namespace

const StageSeat* Easel::seat_of(std::uint32_t member) const {
  const auto at = std::ranges::find(members, member, &StageMember::no);
  return at == members.end() ? nullptr
                             : &plan.seats[static_cast<std::size_t>(at - members.begin())];
}

const Rect* Easel::card_of(std::uint32_t client) const {
  const auto at = std::ranges::find(clients, client);
  return at == clients.end() ? nullptr
                             : &plan.clients[static_cast<std::size_t>(at - clients.begin())];
}

std::optional<Line> Easel::way_of_client(const server::Address& from,
                                         const server::Address& to) const {
  for (const auto& [link, line, sign] : links) {
    if (link.a.kind != server::Address::Kind::Client) continue;
    if (link.a == from && link.b == to) return line;
    if (link.a == to && link.b == from) return Line(line.p2(), line.p1());
  }
  return std::nullopt;
}

std::optional<Point> Easel::place_of(const server::Address& address) const {
  if (address.kind == server::Address::Kind::Client) {
    const Rect* card = card_of(address.no);
    return card == nullptr ? std::nullopt : std::optional(card->centre());
  }
  const StageSeat* seat = seat_of(address.no);
  return seat == nullptr ? std::nullopt : std::optional(seat->centre);
}

double Easel::write(Point from, const std::string& words, Face face, Ink ink) {
  brush().write(from, words, face, ink);
  return from.x() + ruler.width(words, face);
}

Picture draw_stage(const Scene& scene, const StageView& view) {
  Picture picture{.size = scene.room};
  Easel easel{
      .scene = scene,
      .view = view,
      .picture = picture,
      .ruler = *scene.metrics.ruler,
      .scale = scene.metrics.percent / 100.0,
      .members = view.is_detailed ? members_in_detail(scene.now) : members_on_stage(scene.now),
      .clients = clients_on_stage(scene.now, view.is_detailed)};
  // In a lecture logs come on with the first who asks something.
  easel.has_logs = !view.is_lecture || !easel.clients.empty();
  if (!view.has_votes) {
    for (StageMember& member : easel.members) member.votes.clear();
  }
  if (!easel.members.empty()) draw_all(easel);
  return picture;
}

// Two rows of members, their logs beside them.
double least_stage_height(const Ruler& ruler) {
  constexpr double kEdges = 20;
  const double cell = ruler.height(Face::LabelStrong) + 2;
  const StageSizes sizes{.cell_height = cell,
                         .label = ruler.height(Face::Label),
                         .body = ruler.height(Face::BodyMedium)};
  return 2 * (height_beside(sizes) + 6) + kEdges;
}

}  // namespace orrery::pictures
