// Draws a table of the members' status and metrics, like `etcdctl endpoint status`, and highlights differences.
#include <algorithm>
#include <array>

#include "base/text.h"
#include "gui/scene/base/table_layout.h"
#include "gui/scene/base/utf8_text.h"
#include "gui/scene/queries/labels_and_tooltips.h"
#include "gui/scene/views/views.h"
#include "sim/invariants/member_invariants.h"

namespace orrery::scene {
namespace {

using server::VolatileState;

struct Figure {
  const char* title;
  std::uint64_t (*of)(const VolatileState& run);
};

constexpr std::array<Figure, 7> kFigures{{
    {"term", [](const VolatileState& run) { return run.raft.term().value(); }},
    {"raft index", [](const VolatileState& run) { return run.raft.log().committed().value(); }},
    {"applied", [](const VolatileState& run) { return run.applied.value(); }},
    {"revision",
     [](const VolatileState& run) {
       return static_cast<std::uint64_t>(run.store.current_revision());
     }},
    {"keys", key_count},
    {"auth rev", [](const VolatileState& run) { return run.auth.revision(); }},
    {"db bytes", [](const VolatileState& run) { return std::uint64_t{run.backend.size()}; }},
}};

bool hashes_differ(const Scene& scene) {
  std::string first;
  for (const std::string& badge : scene.badges) {
    if (badge.empty()) continue;
    if (!first.empty() && first != badge) return true;
    first = badge;
  }
  return false;
}

std::string role_of(const server::Member& member) {
  const VolatileState& run = member.running();
  const bool follows = run.raft.role() == raft::RoleName::Follower;
  return follows && run.membership.is_learner(member.id()) ? "learner" : role_words(member);
}

std::string alarm_words(const VolatileState& run) {
  std::vector<std::string> out;
  for (const auto& alarm : run.alarms.list(rpc::AlarmType::None))
    out.push_back(server::to_text(alarm));
  return joined(out, "; ");
}

std::vector<Cell> cells_of(const Scene& scene, std::uint32_t no, const VolatileState& run) {
  const NodeId id = scene.now.member(no).id();
  const std::uint32_t leader = scene.now.number_of(run.raft.leader());
  std::vector<Cell> out{{.words = text("n{}", no), .face = Face::Bold},
                        {.words = role_of(scene.now.member(no))},
                        {.words = leader == 0 ? "-" : text("n{}", leader)}};
  for (const Figure& figure : kFigures) out.push_back(figure_cell(scene, no, figure.of));
  const std::string badge = no <= scene.badges.size() ? scene.badges[no - 1] : std::string();
  const bool odd = hashes_differ(scene);
  out.push_back({.words = odd ? "\u2260 " + badge : badge,
                 .color = odd ? Color::Bad : Color::Text,
                 .face = Face::Mono});
  out.push_back({.words = text("{:x}", id.value()), .face = Face::Mono});
  out.push_back({.words = alarm_words(run), .color = Color::Warn});
  return out;
}

std::string down_words(const server::Member& member) {
  if (invariants::was_removed(member)) return "removed";
  return member.status() == server::Status::Panicked ? "panicked: " + member.panic_text() : "down";
}

}  // namespace

Picture draw_members_table(const Scene& scene, const Series& series) {
  TableLayout sheet(scene);
  std::vector<Column> columns{{"n", 4}, {"role", 9}, {"leader", 6}};
  for (const Figure& figure : kFigures) columns.push_back({figure.title, 8, true});
  columns.push_back({"hash", 8});
  columns.push_back({"id", 20});
  columns.push_back({"alarms", 24});
  sheet.head(std::move(columns));
  for (std::uint32_t no = 1; no <= scene.now.member_count(); ++no) {
    const VolatileState* run = scene.running(no);
    const Ref ref{.kind = Ref::Kind::Member, .member = no};
    if (run != nullptr) {
      sheet.row(cells_of(scene, no, *run), {.ref = ref});
      continue;
    }
    sheet.row(
        {{.words = text("n{}", no), .face = Face::Bold},
         {.words = down_words(scene.now.member(no)),
          .color = invariants::was_removed(scene.now.member(no)) ? Color::Muted : Color::Bad}},
        {.ref = ref});
  }
  sheet.gap();
  sheet.hint(
      "\u2260: the members differ. Indexes and revisions differ while a write is in flight; "
      "members with the same applied index must agree on everything else.");
  sheet.gap();
  sheet.line("Sampled every " + time_words(series.distance), Color::Text, Face::Bold);
  sheet.hint("Tolerance " + std::to_string(kTolerance) + ": a larger difference in " +
             std::to_string(kAlertAfter) +
             " consecutive samples raises an alert. Double-click a sample to go to its step.");
  const double top = sheet.y();
  Picture picture = sheet.finish();
  draw_series(scene, series, picture, top);
  return picture;
}

}  // namespace orrery::scene
