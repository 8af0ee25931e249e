// The Cluster view: the members on a ring with their links, clients and messages in flight, and a line with a Heal
// or Restart button for each fault. The same view serves every size, and adds notes and cards as they fit.
#include "gui/scene/cluster/cluster_view.h"

#include <algorithm>
#include <cmath>

#include "base/text.h"
#include "gui/scene/cluster/cluster_painter.h"
#include "gui/scene/cluster/fault_lines.h"
#include "gui/scene/queries/member_release.h"
#include "narration/fault_summary.h"

namespace orrery::scene {
namespace {

constexpr double kFaultLineHeight = 20;

// Shortens the line so that it starts at the edge of a card.
Line from_edge_of(const Rect& card, const Line& line) {
  const double x = card.width() / 2 / std::max(std::abs(line.dx()), 1e-6);
  const double y = card.height() / 2 / std::max(std::abs(line.dy()), 1e-6);
  return {line.point_at(std::min({x, y, 1.0})), line.p2()};
}

bool covers_member(const ClusterLayout& layout, const Rect& place) {
  return std::ranges::any_of(layout.members, [&](const RingPlace& one) {
    const Point nearest(std::clamp(one.centre.x(), place.left(), place.right()),
                        std::clamp(one.centre.y(), place.top(), place.bottom()));
    return Line(nearest, one.centre).length() < layout.ring() - 0.25;
  });
}

void hide_faults(const HiddenFaults& hidden, std::vector<ShownMember>& members) {
  for (const sim::Action& fault : hidden.lasting) {
    for (ShownMember& member : members) std::erase(member.faults, narration::describe_fault(fault));
  }
}

struct ClusterHealth {
  std::string brief;
  std::string whole;
  bool is_sound = false;
};

ClusterHealth cluster_health(const Scene& scene, const std::vector<ShownMember>& members) {
  const ShownMember* leader = shown_leader(scene.now, members);
  if (leader == nullptr) return {"No leader yet", "No leader yet"};
  const std::string lead = text("n{} leads term {}", leader->no, leader->term);
  if (scene.hidden_faults.until != 0) return {lead, lead + "; the lab hides its faults"};
  if (const server::VolatileState* memory = scene.running(leader->no)) {
    if (memory->alarms.any(rpc::AlarmType::Corrupt))
      return {lead, lead + "; a CORRUPT alarm is raised"};
    if (memory->alarms.any(rpc::AlarmType::NoSpace))
      return {lead, lead + "; a NOSPACE alarm is raised"};
  }
  for (const auto& [no, client] : scene.now.clients()) {
    for (const auto& [number, program] : client->programs()) {
      if (program.paused && !program.over)
        return {lead, text("{}; {} is paused", lead, program.name)};
    }
  }
  return {.brief = lead, .whole = lead + "; no faults", .is_sound = true};
}

// Returns where the fault and its button end.
double draw_fault_line(Canvas& canvas, Rect line, const FaultLine& fault) {
  const double button = canvas.text_width(fault.button, Face::DenseStrong) + canvas.px(10);
  const std::string& brief = fault.brief.empty() ? fault.description : fault.brief;
  const std::string text = canvas.fitting(
      {fault.is_always_brief ? brief : fault.description, brief}, line.width() - button);
  line.set_width(std::min(line.width(), canvas.text_width(text, Face::Dense) + 1 + button));
  canvas.write_compactly(line.adjusted(0, 0, -button, 0), text, Color::Bad);
  const double right = line.right();
  if (fault.button.empty()) {
    canvas.picture().item({.area = line, .name = fault.description});
  } else {
    canvas.link(line, fault.button,
                {.name = fault.description + ": " + fault.button, .command = fault.command});
  }
  return right;
}

// Writes as many faults side by side as fit, and counts the others.
void draw_fault_row(Canvas& canvas, Rect line, const std::vector<FaultLine>& faults) {
  const auto width_of = [&](const FaultLine& one) {
    return canvas.text_width(one.description + one.button, Face::DenseStrong) + canvas.px(28);
  };
  double used = 0;
  for (const FaultLine& fault : faults) used += width_of(fault);
  std::size_t shown = faults.size();
  while (shown > 1 && used > line.width() - (shown < faults.size() ? canvas.px(80) : 0)) {
    used -= width_of(faults[--shown]);
  }
  if (shown < faults.size()) {
    const std::string more = counted(faults.size() - shown, "more fault");
    canvas.link(line,
                canvas.fitting({more, text("{} more", faults.size() - shown),
                                text("+{}", faults.size() - shown)},
                               line.width() / 4),
                {.name = more, .view_action = "toggle faults"});
  }
  for (std::size_t i = 0; i < shown; ++i) {
    line = from_x(line, draw_fault_line(canvas, line, faults[i]) + canvas.px(16));
  }
}

void draw_fault_list(Canvas& canvas, const Scene& scene, const std::vector<FaultLine>& faults) {
  const double pitch = canvas.px(kFaultLineHeight);
  const auto rows = static_cast<std::int64_t>(std::max(1.0, canvas.height() / pitch - 1.4));
  const std::int64_t max_first = std::max<std::int64_t>(0, std::ssize(faults) - rows);
  const std::int64_t first = std::min(scene.view.row.value_or(0), max_first);
  canvas.scroll_rows({first, 0, max_first, rows});
  Rect line = canvas.line_at(canvas.px(4), pitch);
  for (std::int64_t i = first; i < std::min<std::int64_t>(first + rows, std::ssize(faults)); ++i) {
    draw_fault_line(canvas, line, faults[static_cast<std::size_t>(i)]);
    line.translate(0, pitch);
  }
  line.move_top(canvas.height() - pitch - canvas.px(4));
  canvas.controls(line);
  canvas.link(line, "Show the members",
              {.name = "Show the members", .view_action = "toggle faults"});
}

void draw_cluster_legend(ClusterPainter& painter, Rect line) {
  Canvas& canvas = painter.canvas;
  Picture& picture = canvas.picture();
  if (painter.layout.detail == NoteDetail::RoleAndLog) {
    canvas.legend_item(line, "commitIndex", [&](const Rect& at) {
      draw_commit_bar(canvas, at.adjusted(0, canvas.px(4.5), 0, -canvas.px(4.5)));
    });
  }
  if (painter.layout.detail == NoteDetail::RoleAndLog &&
      painter.scene.now.config().program.empty()) {
    canvas.legend_item(line, "not fsynced", [&](const Rect& at) {
      canvas.outline(at, Color::None, Color::Muted, 1, true);
    });
  }
  canvas.legend_item(line, "election timeout", [&](const Rect& at) {
    picture.add({.kind = Shape::Kind::Arc,
                 .at = Rect::around(at.centre(), canvas.px(5)),
                 .pen = Color::Muted,
                 .width = 2,
                 .share = 0.7});
  });
  canvas.legend_item(line, "heartbeat", [&](const Rect& at) {
    picture.circle(at.centre(), canvas.px(3.5), Color::Muted);
  });
}

// The markers of one party go in a row, leftward from its upper left.
void draw_cause_markers(ClusterPainter& painter) {
  const double radius = painter.px(painter.is_thumbnail() ? 7 : 10);
  std::map<server::Address, int> earlier;
  for (const CauseMarker& cause : painter.scene.causes) {
    const auto centre = painter.place_of(cause.at);
    const bool is_client = cause.at.kind == server::Address::Kind::Client;
    if (is_client ? !painter.cards.contains(cause.at.no) : !centre) continue;
    const double reach = painter.layout.ring() * 0.8;
    const Point corner =
        is_client ? painter.cards.at(cause.at.no).top_right() : *centre - Point(reach, reach);
    const int slot = earlier[cause.at]++;
    Point at(std::max(radius, corner.x() - 2.1 * radius * slot), std::max(radius, corner.y()));
    // A marker that would cover a label goes below it.
    for (const Rect& label : painter.taken) {
      if (!is_client && label.intersects(Rect::around(at, radius)))
        at = Point(at.x(), label.bottom() + radius + 1);
    }
    // Its outline must fit too.
    const double edge = radius + 1;
    at = Point(std::max(edge, std::min(at.x(), painter.canvas.width() - edge)),
               std::max(edge, std::min(at.y(), painter.canvas.height() - edge)));
    painter.picture().begin({.name = text("cause {}", cause.number)});
    painter.picture().circle(at, radius, cause.is_chosen ? Color::Accent : Color::Card,
                             Color::Accent, 2);
    painter.picture().text(Rect::around(at, radius), std::to_string(cause.number),
                           cause.is_chosen ? Color::OnAccent : Color::Accent, Face::SmallStrong,
                           Align::Centre);
  }
}

void draw_cluster_ring(ClusterPainter& painter) {
  assign_client_cards(painter);
  for (const RingPlace& place : painter.layout.members) painter.taken.push_back(place.note);
  draw_cluster_links(painter);
  draw_cluster_members(painter);
  draw_client_cards(painter);
  draw_cluster_messages(painter);
  draw_cluster_changes(painter);
  draw_cause_markers(painter);
  for (Item& item : painter.link_items) painter.picture().item(std::move(item));
}

// Without a row of its own, the legend follows the text where there is room.
void draw_health_row(ClusterPainter& painter, const Rect& line, bool has_legend_row) {
  Canvas& canvas = painter.canvas;
  const ClusterHealth health = cluster_health(painter.scene, painter.members);
  const bool shares_line = !has_legend_row && canvas.width() >= canvas.px(640);
  if (shares_line) {
    const double end = line.left() + canvas.text_width(health.whole, Face::Dense);
    draw_cluster_legend(painter, from_x(line, std::min(line.right(), end + canvas.px(24))));
  }
  if (!painter.scene.is_at_rest || !health.is_sound) {
    canvas.write(line, canvas.fitting({health.whole, health.brief}, line.width()), Color::Muted,
                 Face::Dense, has_legend_row || shares_line ? Align::Left : Align::Centre);
  }
  canvas.picture().item({.area = line, .name = health.whole});
}

}  // namespace

std::optional<Point> ClusterPainter::place_of(const server::Address& address) const {
  if (address.kind == server::Address::Kind::Client) {
    const auto card = cards.find(address.no);
    return card == cards.end() || layout.lists_clients ? std::nullopt
                                                       : std::optional(card->second.centre());
  }
  const auto found = std::ranges::find(members, address.no, &ShownMember::no);
  if (found == members.end()) return std::nullopt;
  return layout.members[static_cast<std::size_t>(found - members.begin())].centre;
}

std::optional<Line> ClusterPainter::path(const server::Address& from,
                                         const server::Address& to) const {
  const auto end_of = [&](const server::Address& own, const server::Address& other) {
    const std::optional<Point> there = place_of(other);
    if (place_of(own) || !there || own.kind != server::Address::Kind::Client) return place_of(own);
    const double x = there->x() > area.centre().x() + 1 ? area.right() : area.left();
    return std::optional(Point(x, there->y()));
  };
  const auto start = end_of(from, to);
  const auto end = end_of(to, from);
  if (!start || !end) return std::nullopt;
  const auto trim = [&](const Line& line, const server::Address& at) {
    if (at.kind != server::Address::Kind::Client) {
      return Line(line.point_at(std::min(0.5, (layout.ring() + 2) / std::max(line.length(), 1.0))),
                  line.p2());
    }
    return place_of(at) ? from_edge_of(cards.at(at.no), line) : line;
  };
  return Line(trim({*start, *end}, from).p1(), trim({*end, *start}, to).p1());
}

std::optional<Rect> ClusterPainter::take_place(const Line& way, double share, Size size) {
  const Point across = Point(-way.dy(), way.dx()) / std::max(way.length(), 1.0);
  for (const double aside : {0.0, 0.6, -0.6, 1.1}) {
    for (const double shift : {0.0, 0.1, -0.1, 0.2, -0.2, 0.3, -0.3, -0.42}) {
      Rect place(Point(), size);
      const Point centre =
          way.point_at(std::clamp(share + shift, 0.05, 0.95)) + across * (aside * size.height());
      place.move_centre({std::round(centre.x()), std::round(centre.y())});
      const auto covers = [&](const Rect& other) { return other.intersects(place); };
      if (!area.contains(place) || std::ranges::any_of(taken, covers)) continue;
      if (covers_member(layout, place)) continue;
      taken.push_back(place);
      return place;
    }
  }
  return std::nullopt;
}

Picture draw_cluster(const Scene& scene) {
  Canvas canvas(scene);
  canvas.forbid_zoom();
  std::vector<ShownMember> members = shown_members(scene.now);
  hide_faults(scene.hidden_faults, members);
  if (members.empty()) {
    canvas.empty_state(Rect(Point(), scene.viewport_size), "No cluster.",
                       "To start one, type: cluster 3");
    return canvas.finish({});
  }
  const std::vector<FaultLine> faults = fault_lines(scene);
  if (scene.view.opened.contains("faults") && faults.size() > 1) {
    draw_fault_list(canvas, scene, faults);
    return canvas.finish(counted(faults.size(), "fault"));
  }
  const bool has_legend = canvas.height() >= canvas.px(340) && canvas.width() >= canvas.px(360);
  const double pitch = canvas.px(kFaultLineHeight);
  const Rect area(0, 0, canvas.width(),
                  canvas.height() - canvas.px(4) - pitch * (has_legend ? 2 : 1));
  const ClusterLayout layout =
      lay_out_cluster(area, members.size(), !scene.now.clients().empty(), canvas.px(1));
  ClusterPainter painter{scene, canvas, area, std::move(members), layout};
  draw_cluster_ring(painter);
  canvas.picture().begin({.name = "footer", .quiet = true});
  const Rect line = canvas.line_at(area.bottom(), pitch);
  if (faults.empty()) {
    draw_health_row(painter, line, has_legend);
  } else {
    draw_fault_row(canvas, line, faults);
  }
  if (has_legend) draw_cluster_legend(painter, line.translated(0, pitch));
  if (!scene.now.config().program.empty()) return canvas.finish("your program");
  // If every member is down, no term is known.
  const bool names_term =
      scene.is_at_rest && painter.newest_term() != 0 && is_default_etcd(scene.now);
  return canvas.finish(names_term ? text("term {}", painter.newest_term())
                                  : release_title(scene.now));
}

}  // namespace orrery::scene
