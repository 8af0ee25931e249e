// The compact cluster picture beside the four views: the members on a ring, the links that are cut,
// and a line with a Heal or Restart button for each fault.
#include <algorithm>
#include <cmath>
#include <numbers>

#include "base/text.h"
#include "gui/scene/debugger/canvas.h"
#include "gui/scene/debugger/member_status.h"
#include "gui/scene/queries/labels_and_tooltips.h"
#include "gui/scene/queries/step_index.h"
#include "gui/scene/views/views.h"
#include "script/console/fault_actions.h"
#include "sim/fault_repairs.h"
#include "sim/invariants/member_invariants.h"
#include "sim/invariants/member_status.h"
#include "sim/narration/fault_summary.h"

namespace orrery::scene {
namespace {

struct FaultLine {
  std::string description;
  std::string button;  // empty if no single command repairs it
  std::string command;
  std::string brief = {};  // replaces a description that does not fit
};

void add_network_faults(const sim::World& world, std::vector<FaultLine>& out) {
  std::vector<std::string> partitioned;
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    if (is_partitioned(world, no)) partitioned.push_back(text("n{}", no));
  }
  if (partitioned.size() == 1) {
    out.push_back({partitioned[0] + " is partitioned", "Heal", "heal " + partitioned[0]});
  } else if (!partitioned.empty()) {
    out.push_back({"Partitioned: " + joined(partitioned, ", "), "Heal", "heal"});
  }
  const auto explains = [&](const server::Address& end) {
    return end.kind == server::Address::Kind::Member && is_partitioned(world, end.no);
  };
  for (const auto& [link, is_cut] : world.network().cuts()) {
    const auto& [from, to] = link;
    const bool both_ways = world.network().is_cut(to, from);
    if (explains(from) || explains(to) || (both_ways && to < from)) continue;
    const std::string a = server::to_text(from);
    const std::string b = server::to_text(to);
    out.push_back({text("{} {} {} is cut", a, both_ways ? "\u2194" : "\u2192", b), "Heal",
                   text("heal {}{}{}", a, both_ways ? "<->" : "->", b)});
  }
}

std::vector<FaultLine> fault_lines(const Scene& scene) {
  const sim::World& world = scene.now;
  std::vector<FaultLine> out;
  add_network_faults(world, out);
  for (const sim::Action& fault : sim::lasting_faults(world)) {
    out.push_back(
        {narration::fault_words(fault), "End", script::fault_command_of(sim::repair_of(fault))});
  }
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    const server::Member& member = world.member(no);
    if (!divergence_of(world, no).empty()) out.push_back({text("n{} has diverged", no), "", ""});
    if (member.up() || invariants::was_removed(member)) continue;
    const bool panicked = invariants::visible_status(member) == server::Status::Panicked;
    FaultLine line{text("n{} {}", no, panicked ? "panicked" : "is down"), "Restart",
                   text("restart n{}", no)};
    const auto step =
        scene.steps == nullptr ? std::nullopt : scene.steps->crashed_at(no, world.steps());
    if (step && member.status() == server::Status::Down && !sim::is_wiped(member)) {
      line.description = text("n{} crashed at step {}", no, with_commas(*step));
      line.brief = text("n{} crashed at {}", no, with_commas(*step));
    }
    out.push_back(std::move(line));
  }
  return out;
}

class OverviewPainter {
 public:
  explicit OverviewPainter(const Scene& scene)
      : scene_(scene), world_(scene.now), canvas_(scene), faults_(fault_lines(scene)) {}

  Picture draw() {
    if (world_.member_count() == 0) {
      canvas_.empty_state(Rect(Point(), scene_.room), "No cluster.", "Start one with New cluster.");
      return canvas_.finish({});
    }
    const double pitch = canvas_.px(20);
    const bool is_list = scene_.view.opened.contains("faults") && faults_.size() > 1;
    const double list_height = canvas_.height() - canvas_.px(is_list ? 8 : 100);
    const auto fitting = static_cast<std::size_t>(std::max(1.0, list_height / pitch));
    const std::size_t lines =
        is_list ? fitting : std::clamp<std::size_t>(faults_.size(), 1, fitting);
    const double top = canvas_.height() - canvas_.px(4) - pitch * static_cast<double>(lines);
    if (!is_list) draw_ring(Rect(0, 0, canvas_.width(), top));
    draw_faults(canvas_.line_at(top, pitch), lines, is_list);
    return canvas_.finish(text("etcd {}", to_text(world_.member(1).plan().version)));
  }

 private:
  void draw_ring(const Rect& area) {
    const double count = world_.member_count();
    const double side = std::min(area.width(), area.height());
    radius_ = std::clamp(side * (count > 6 ? 0.095 : 0.12), canvas_.px(9), canvas_.px(22));
    const double margin = radius_ + canvas_.px(7);
    // An odd ring reaches less far down than up.
    const double depth = world_.member_count() % 2 == 0 ? 1 : std::cos(std::numbers::pi / count);
    const double ry = count < 2 ? 0 : (area.height() - 2 * margin) / (1 + depth);
    const double rx =
        std::min(area.width() / 2 - margin, ry * (side < canvas_.px(130) ? 2.6 : 1.3));
    const Point centre(area.centre().x(), count < 2 ? area.centre().y() : margin + ry);
    for (std::uint32_t i = 0; i < world_.member_count(); ++i) {
      const double angle = 2 * std::numbers::pi * i / count;
      // Rounding keeps the last bit of sin and cos, which varies by system, out of the picture.
      places_.emplace_back(std::round(centre.x() + rx * std::sin(angle)),
                           std::round(centre.y() - ry * std::cos(angle)));
    }
    for (std::uint32_t a = 1; a <= world_.member_count(); ++a) {
      for (std::uint32_t b = a + 1; b <= world_.member_count(); ++b) draw_link(a, b);
    }
    for (std::uint32_t no = 1; no <= world_.member_count(); ++no) draw_member(no);
  }

  void draw_link(std::uint32_t a, std::uint32_t b) {
    const bool forward = is_link_cut(world_, a, b);
    const bool backward = is_link_cut(world_, b, a);
    const Line line(places_[a - 1], places_[b - 1]);
    const bool is_cut = forward || backward;
    const double open_width = world_.member_count() > 6 ? 1 : 2;
    canvas_.picture().line(line.p1(), line.p2(), is_cut ? Color::Bad : Color::Wire,
                           is_cut ? 1.2 : open_width, is_cut);
    if (forward != backward) {
      // The arrow points the way that still works.
      canvas_.picture().add({.kind = Shape::Kind::Icon,
                             .at = Rect::around(line.centre(), canvas_.px(5)),
                             .pen = Color::Bad,
                             .icon = Icon::Arrow,
                             .angle = std::round(line.turn()) + (forward ? 180 : 0)});
    }
    if (backward && !forward) std::swap(a, b);
    const char* state = !is_cut               ? "connected"
                        : forward == backward ? "cut both ways"
                                              : "cut one way";
    canvas_.picture().item({.name = text("n{} to n{}: {}", a, b, state),
                            .ref = {.kind = Ref::Kind::Link, .text = text("n{}->n{}", a, b)},
                            .along = line});
  }

  void draw_member(std::uint32_t no) {
    Picture& picture = canvas_.picture();
    const Point at = places_[no - 1];
    const server::VolatileState* run = scene_.running(no);
    const std::uint64_t term = run == nullptr ? 0 : run->raft.term().value();
    const Ref ref{.kind = Ref::Kind::Member, .member = no};
    const Highlight highlight{
        .touched = no > scene_.before.member_count() || !world_.shares_member(scene_.before, no),
        .related = scene_.selected == ref};
    const Color halo = highlight.tint() == Color::None ? Color::Card : highlight.tint();
    picture.circle(at, radius_ + canvas_.px(5), halo,
                   highlight.related ? Color::Warn : Color::None);
    if (run != nullptr && run->raft.is_leader()) {
      picture.circle(at, radius_ + canvas_.px(3.5), Color::None, Color::Text, 1.8);
    }
    picture.add({.kind = Shape::Kind::Ellipse,
                 .at = Rect::around(at, radius_),
                 .fill = run == nullptr ? Color::Faint : term_color(term),
                 .pen = run == nullptr ? Color::Muted : Color::OnTerm,
                 .width = 1.3,
                 .dashed = run == nullptr});
    const Color ink = run == nullptr ? Color::Muted : Color::OnTerm;
    const bool has_term = run != nullptr && radius_ >= canvas_.px(15);
    const Rect name(at.x() - radius_, at.y() - canvas_.px(has_term ? 12 : 6), 2 * radius_,
                    canvas_.px(12));
    canvas_.write(name, text("n{}", no), ink, has_term ? Face::DenseStrong : Face::SmallStrong,
                  Align::Centre);
    if (has_term) {
      canvas_.write(name.translated(0, name.height()), text("t{}", term), ink, Face::Small,
                    Align::Centre);
    }
    const std::string role = role_words(world_.member(no));
    picture.item({.area = Rect::around(at, radius_),
                  .name = text("n{}, {}{}{}", no, role,
                               run == nullptr ? "" : text(", term {}", term), highlight.suffix()),
                  .ref = ref});
  }

  std::string health() const {
    const server::VolatileState* leader = nullptr;
    std::uint32_t leader_no = 0;
    for (std::uint32_t no = 1; no <= world_.member_count(); ++no) {
      const server::VolatileState* run = scene_.running(no);
      if (run == nullptr || !run->raft.is_leader()) continue;
      if (leader != nullptr && leader->raft.term() > run->raft.term()) continue;
      leader = run;
      leader_no = no;
    }
    if (leader == nullptr) return "No leader yet";
    return text("n{} leads term {}; no faults", leader_no, leader->raft.term().value());
  }

  void draw_faults(Rect line, std::size_t lines, bool is_list) {
    if (faults_.empty()) {
      canvas_.write(line, health(), Color::Muted, Face::Dense, Align::Centre);
      canvas_.picture().item({.area = line, .name = health()});
      return;
    }
    const bool folds = is_list || faults_.size() > lines;
    const std::size_t shown = std::min(faults_.size(), folds ? lines - 1 : lines);
    const auto most = static_cast<std::int64_t>(faults_.size() - shown);
    const std::int64_t first = is_list ? std::min(scene_.view.row.value_or(0), most) : 0;
    if (is_list) canvas_.scroll_rows({first, 0, most, static_cast<std::int64_t>(shown)});
    for (std::size_t i = 0; i < shown; ++i, line.translate(0, line.height())) {
      const FaultLine& fault = faults_[static_cast<std::size_t>(first) + i];
      Rect rest = line;
      if (fault.button.empty()) {
        canvas_.picture().item({.area = rest, .name = fault.description});
      } else {
        canvas_.link(rest, fault.button,
                     {.name = fault.description + ": " + fault.button, .command = fault.command});
        rest.set_width(rest.width() + canvas_.px(6));
      }
      const std::string& brief = fault.brief.empty() ? fault.description : fault.brief;
      canvas_.write(rest, canvas_.fitting({fault.description, brief}, rest.width()), Color::Bad);
    }
    if (!folds) return;
    const std::string more = counted(faults_.size() - shown, shown == 0 ? "fault" : "more fault");
    const std::string label = is_list ? "Show the members" : more;
    canvas_.link(line, label, {.name = label, .view_action = "toggle faults"});
  }

  const Scene& scene_;
  const sim::World& world_;
  Canvas canvas_;
  std::vector<FaultLine> faults_;
  std::vector<Point> places_;
  double radius_ = 0;
};

}  // namespace

Picture draw_cluster_overview(const Scene& scene) {
  return OverviewPainter(scene).draw();
}

}  // namespace orrery::scene
