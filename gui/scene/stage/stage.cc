#include "gui/scene/stage/stage.h"

#include <algorithm>
#include <array>
#include <cmath>

#include "gui/scene/actions/client_connections.h"
#include "gui/scene/base/utf8_text.h"
#include "gui/scene/queries/labels_and_tooltips.h"
#include "gui/scene/stage/column_layout.h"
#include "gui/scene/stage/draw_context.h"
#include "sim/narration/list_format.h"

namespace orrery::scene {
namespace {

constexpr std::size_t kMostClients = 8;

// The widest role labels. Space is reserved for them whatever a member's current role is.
constexpr std::array kWidestRoles{"follower of n8", "stale leader", "pre-candidate"};

double grown(double size, double scale, double by) {
  return size * (1 + (scale - 1) * by);
}

std::size_t digits_of_longest(const std::vector<StageMember>& members) {
  std::uint64_t last = 0;
  for (const StageMember& member : members) last = std::max(last, member.log.last);
  return std::to_string(last).size();
}

// Words keep their size; circles and cells grow less than they do.
StageSizes measure(const DrawContext& draw_context) {
  const TextMeasurer& measurer = draw_context.measurer;
  const double scale = draw_context.scale;
  StageSizes out;
  // At least the desktop size, and larger if a wide screen has room.
  const double share = std::clamp(draw_context.scene.room.width() / (760 * scale), 1.0, 1.25);
  out.radius = draw_context.view.is_lecture ? 32 * scale * share : grown(32, scale, 0.3);
  out.least_radius = std::max(20.0, measurer.width("n8", Face::Name) / 2 + 4 * scale);
  const std::string longest(digits_of_longest(draw_context.members), '8');
  out.cell =
      std::max(grown(32, scale, 0.5), measurer.width(longest, draw_context.small_strong()) + 6);
  out.least_cell_height = measurer.height(draw_context.small_strong()) + 2;
  out.cell_height = std::max(grown(32, scale, 0.3), out.least_cell_height + 2);
  out.label = measurer.height(draw_context.small());
  out.body = measurer.height(Face::BodyMedium);
  out.role = 0;
  for (const char* role : kWidestRoles) {
    out.role = std::max(out.role, measurer.width(role, Face::BodyStrong));
  }
  out.pill = measurer.width("hello = world2", Face::BodyStrong) + 26 * scale;
  out.title = measurer.height(Face::BodyStrong);
  out.vote = 11 * scale;
  const auto voters = static_cast<double>(draw_context.members.size());
  out.votes =
      Size(voters * vote_pitch(scale) + measurer.width(text("{} of {} votes", 8, 8), Face::Body),
           2 * out.vote + 2 + out.label);
  const double waiting = measurer.width("waiting for an answer", draw_context.small()) + 50 * scale;
  const double card = std::max(112 * scale + 100, waiting);
  out.card = Size(card, 2 * out.body + out.label + 34 * scale);
  out.slim = Size(card, out.body + out.label + 14 * scale);
  const double legend = std::max(measurer.width("in memory only", draw_context.small()),
                                 measurer.width("commitIndex", draw_context.small()));
  out.legend = Size(legend + 30 * scale, 3 * out.label + 24 * scale);
  return out;
}

// The members' cards need the space, so everything else is small.
StageSizes measure_in_detail(const DrawContext& draw_context) {
  StageSizes out = measure(draw_context);
  const double line = draw_context.scene.metrics.small;
  out.least_radius = draw_context.measurer.width("n8", Face::Name) / 2 + 7 * draw_context.scale;
  out.radius = out.least_radius + 4;
  out.role = draw_context.measurer.width("pre-candidate", Face::Bold);
  out.pill = 80 * draw_context.scale;
  out.card = Size(196 * draw_context.scale, out.body + 3 * line + 10);
  out.slim = Size(140 * draw_context.scale, out.body + line + 7);
  make_room_for_figures(draw_context, out);
  return out;
}

// -- the two sides of a cut network

std::string names_of(const std::vector<std::uint32_t>& side) {
  std::vector<std::string> names;
  names.reserve(side.size());
  for (const std::uint32_t no : side) names.push_back(text("n{}", no));
  return narration::list_words(names);
}

// Lists the members by name, or counts them if there is too little room.
std::string side_words(const DrawContext& draw_context, const std::vector<std::uint32_t>& side,
                       double room) {
  std::size_t voters = 0;
  std::size_t here = 0;
  for (const StageMember& member : draw_context.members) {
    if (member.is_learner) continue;
    ++voters;
    if (std::ranges::find(side, member.no) != side.end()) ++here;
  }
  const char* const count = 2 * here > voters  ? "a majority"
                            : side.size() == 1 ? "alone"
                                               : "no majority";
  const std::string words = text("{}: {}", names_of(side), count);
  if (draw_context.measurer.width(words, Face::BodyStrong) <= room) return words;
  return text("{} members: {}", side.size(), count);
}

void draw_panels(DrawContext& draw_context, const Sides& sides) {
  const std::vector<Rect>& panels = draw_context.plan.panels;
  const bool are_above = panels.size() == 2 && panels[0].bottom() < panels[1].top();
  for (std::size_t i = 0; i < draw_context.plan.panels.size(); ++i) {
    const Rect& at = draw_context.plan.panels[i];
    draw_context.picture.begin({.name = "side " + std::to_string(i)});
    draw_context.picture.round(at, Color::Page, Color::None, 1, 16);
    const double y = at.top() + 8 + draw_context.sizes.title / 2;
    const std::string words =
        side_words(draw_context, i == 0 ? sides.one : sides.other, at.width() - 32);
    // Between panels above each other the links go down at the left.
    const double x =
        are_above ? at.right() - 16 - draw_context.measurer.width(words, Face::BodyStrong) - 1
                  : at.left() + 16;
    draw_context.write(Point(x, y), words, Face::BodyStrong);
    draw_context.picture.item(
        {.area = Rect(at.left(), at.top(), at.width(), draw_context.sizes.title + 12),
         .name = words});
    draw_context.taken.emplace_back(at.left(), at.top(), at.width(), draw_context.sizes.title + 10);
  }
}

// -- the legend: only for what is on the stage

struct LegendRow {
  const char* words;
  bool is_there = false;
};

std::array<LegendRow, 3> legend_rows(const DrawContext& draw_context) {
  std::array<LegendRow, 3> out{{{"entry on disk"}, {"in memory only"}, {"commitIndex"}}};
  for (const StageMember& member : draw_context.members) {
    for (const LogCell& cell : member.log.cells) out[cell.on_disk ? 0 : 1].is_there = true;
    if (member.log.committed > 0) out[2].is_there = true;
  }
  return out;
}

// The sample of an entry on disk is gray, because a color would mean a term.
void draw_sample(DrawContext& draw_context, std::size_t row, const Rect& at) {
  if (row == 0) return draw_context.picture.round(at, Color::Wire, Color::Text, 1, 5);
  if (row == 2) {
    const Rect line(at.left(), at.centre().y() - 2, at.width(), 4);
    return draw_context.picture.round(line, Color::Good, Color::None, 1, 2);
  }
  draw_context.picture.add({.kind = Shape::Kind::Round,
                            .at = at,
                            .fill = Color::ChangedTint,
                            .pen = Color::Text,
                            .width = 1.5,
                            .dashed = true,
                            .radius = 5});
}

void draw_legend(DrawContext& draw_context) {
  const Rect& at = draw_context.plan.legend;
  if (at.empty() || !draw_context.has_logs || draw_context.view.is_lecture) return;
  const bool in_a_row = at.height() < 2 * draw_context.sizes.label;
  const double sample = std::min(20 * draw_context.scale, draw_context.sizes.label + 2);
  draw_context.picture.begin({.name = "legend"});
  Point next(at.left(), at.top() + draw_context.sizes.label / 2);
  const auto rows = legend_rows(draw_context);
  for (std::size_t i = 0; i < rows.size(); ++i) {
    if (!rows[i].is_there) continue;
    draw_sample(draw_context, i, Rect(next.x(), next.y() - sample / 2, sample, sample));
    const double end = draw_context.write(next + Point(sample + 10 * draw_context.scale, 0),
                                          rows[i].words, draw_context.small(), Color::Muted);
    next = in_a_row
               ? Point(end + 24, next.y())
               : Point(next.x(), next.y() + draw_context.sizes.label + 12 * draw_context.scale);
  }
  draw_context.taken.push_back(at);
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

StageCounts node_pool_of(const DrawContext& draw_context, const std::optional<Sides>& sides) {
  StageCounts out{.members = draw_context.members.size(),
                  .below = draw_context.view.has_votes ? Below::Log : Below::Words};
  if (draw_context.view.is_detailed) out.below = Below::Card;
  if (sides) {
    for (const std::uint32_t no : sides->other)
      out.other_side.push_back(index_of(draw_context.members, no));
  }
  for (const std::uint32_t no : draw_context.clients) {
    out.clients.push_back(
        index_of(draw_context.members, talks_to(**draw_context.scene.now.clients().find(no))));
  }
  return out;
}

void draw_spotlight(DrawContext& draw_context) {
  const ClientPlacement* seat = draw_context.seat_of(draw_context.view.spotlight.member);
  if (!draw_context.view.is_lecture || seat == nullptr) return;
  const double radius = 2.7 * seat->radius;
  draw_context.picture.begin({.name = "spotlight", .quiet = true});
  draw_context.picture.add(
      {.kind = Shape::Kind::Ellipse,
       .at = Rect(seat->centre - Point(radius, radius * 0.86), Size(2 * radius, 2 * radius)),
       .fill = Color::ChangedTint});
}

// Below everything else, half in the plan's margin.
void draw_clock(DrawContext& draw_context) {
  const double high = draw_context.scene.metrics.small;
  const Rect at(0, draw_context.plan.size.height() - high / 2 - 1, draw_context.plan.size.width(),
                high);
  draw_context.picture.begin({.name = "clock", .quiet = true});
  draw_context.picture.words(at, "virtual time " + time_words(draw_context.scene.now.now()),
                             Color::Muted, Face::Small, Align::Centre);
  draw_context.picture.size.set_height(draw_context.plan.size.height() + std::ceil(high / 2));
}

void draw_all(DrawContext& draw_context) {
  const bool is_detailed = draw_context.view.is_detailed;
  const std::optional<Sides> sides =
      is_detailed ? std::nullopt : sides_of(draw_context.scene.now, draw_context.members);
  Size room = draw_context.scene.room;
  // The clock needs a little.
  if (is_detailed) room.set_height(room.height() - std::ceil(draw_context.scene.metrics.small / 2));
  draw_context.plan =
      plan_stage(node_pool_of(draw_context, sides), room,
                 is_detailed ? measure_in_detail(draw_context) : measure(draw_context));
  draw_context.sizes = draw_context.plan.sizes;
  draw_context.picture.size = draw_context.plan.size;
  if (sides) draw_panels(draw_context, *sides);
  draw_spotlight(draw_context);
  draw_links(draw_context);
  if (!is_detailed) draw_legend(draw_context);
  for (std::size_t i = 0; i < draw_context.members.size(); ++i) draw_member(draw_context, i);
  for (std::size_t i = 0; i < draw_context.clients.size(); ++i) draw_client(draw_context, i);
  draw_messages(draw_context);
  draw_cause_marks(draw_context);
  add_link_items(draw_context);
  if (is_detailed) draw_clock(draw_context);
}

}  // namespace

const ClientPlacement* DrawContext::seat_of(std::uint32_t member) const {
  const auto at = std::ranges::find(members, member, &StageMember::no);
  return at == members.end() ? nullptr
                             : &plan.seats[static_cast<std::size_t>(at - members.begin())];
}

const Rect* DrawContext::card_of(std::uint32_t client) const {
  const auto at = std::ranges::find(clients, client);
  return at == clients.end() ? nullptr
                             : &plan.clients[static_cast<std::size_t>(at - clients.begin())];
}

std::optional<Line> DrawContext::way_of_client(const server::Address& from,
                                               const server::Address& to) const {
  for (const auto& [link, line, sign] : links) {
    if (link.a.kind != server::Address::Kind::Client) continue;
    if (link.a == from && link.b == to) return line;
    if (link.a == to && link.b == from) return Line(line.p2(), line.p1());
  }
  return std::nullopt;
}

std::optional<Point> DrawContext::place_of(const server::Address& address) const {
  if (address.kind == server::Address::Kind::Client) {
    const Rect* card = card_of(address.no);
    return card == nullptr ? std::nullopt : std::optional(card->centre());
  }
  const ClientPlacement* seat = seat_of(address.no);
  return seat == nullptr ? std::nullopt : std::optional(seat->centre);
}

double DrawContext::write(Point from, const std::string& words, Face face, Color color) {
  brush().write(from, words, face, color);
  return from.x() + measurer.width(words, face);
}

void DrawContext::fault_badge(Point centre, double radius, Icon icon) {
  picture.circle(centre, radius, Color::Card, Color::Warn, 2);
  picture.icon(icon, centre, radius * 1.15, Color::Warn);
}

Picture draw_stage(const Scene& scene, const StageView& view) {
  Picture picture{.size = scene.room};
  DrawContext draw_context{
      .scene = scene,
      .view = view,
      .picture = picture,
      .measurer = *scene.metrics.measurer,
      .scale = scene.metrics.percent / 100.0,
      .members = view.is_detailed ? members_in_detail(scene.now) : members_on_stage(scene.now),
      .clients = clients_on_stage(scene.now, view.is_detailed)};
  // In the lecture view, logs appear with the first client.
  draw_context.has_logs = !view.is_lecture || !draw_context.clients.empty();
  if (!view.has_votes) {
    for (StageMember& member : draw_context.members) member.votes.clear();
  }
  if (!draw_context.members.empty()) draw_all(draw_context);
  return picture;
}

// Two rows of members, their logs beside them.
double least_stage_height(const TextMeasurer& measurer) {
  constexpr double kEdges = 20;
  const double cell = measurer.height(Face::LabelStrong) + 2;
  const StageSizes sizes{.cell_height = cell,
                         .label = measurer.height(Face::Label),
                         .body = measurer.height(Face::BodyMedium)};
  return 2 * (height_beside(sizes) + 6) + kEdges;
}

}  // namespace orrery::scene
