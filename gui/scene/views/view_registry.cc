#include "gui/scene/views/view_registry.h"

#include <algorithm>
#include <array>

#include "base/assert.h"
#include "base/text.h"
#include "gui/scene/debugger/canvas.h"
#include "gui/scene/debugger/scroll_window.h"
#include "gui/scene/member_detail/storage_picture.h"
#include "gui/scene/requests/request_views.h"
#include "gui/scene/stage/stage.h"
#include "gui/scene/timeline/branch_comparison.h"
#include "gui/scene/timeline/message_sequence_picture.h"

namespace orrery::scene {
namespace {

using DrawView = Picture (*)(const RunFacts&, const Scene&);

template <Picture (*kDraw)(const Scene&)>
Picture of_scene(const RunFacts&, const Scene& scene) {
  return kDraw(scene);
}

template <Picture (*kDraw)(RequestFacts&, const Scene&)>
Picture of_requests(const RunFacts& run, const Scene& scene) {
  return kDraw(run.requests(), scene);
}

template <DrawView kDraw, ScrollAnchor kAnchor = ScrollAnchor::Top>
Picture scrolled(const RunFacts& run, const Scene& scene) {
  return draw_scrolled(run, scene, kDraw, kAnchor);
}

constexpr PictureRow of_cluster(const char* name, const char* title, DrawView draw) {
  return {.name = name, .title = title, .draw = draw};
}

constexpr PictureRow of_member(const char* name, const char* title, DrawView draw,
                               MemberTopic topic = MemberTopic::Other) {
  return {.name = name, .title = title, .draw = draw, .of_one = true, .topic = topic};
}

Picture members_of(const RunFacts& run, const Scene& scene) {
  return draw_members_table(scene, run.series());
}

Picture evidence_of(const RunFacts& run, const Scene& scene) {
  return draw_evidence(scene, run.checks());
}

Picture messages_of(const RunFacts& run, const Scene& scene) {
  const std::size_t now = run.timeline().position();
  const StepRange span = stretch_around(run.branch_summary(), now, 16);
  return draw_traffic(traffic_between(run.timeline(), span.from, span.to), now, scene);
}

Picture crash_outcome_of(const Scene& scene) {
  const AfterCrash after = ask_after_crash(scene.now, scene.member, kMostShown);
  return draw_storage(scene, &after);
}

Picture write_path_of(const Scene& scene) {
  const bool crashes =
      scene.running(scene.member) == nullptr || scene.view.opened.contains("crash");
  return crashes ? crash_outcome_of(scene) : draw_storage(scene, nullptr);
}

Picture comparison_of(const RunFacts& run, const Scene& scene) {
  Canvas canvas(scene);
  const sim::Timeline& timeline = run.timeline();
  const auto& branches = timeline.branches();
  if (branches.size() < 2) {
    canvas.empty_state(Rect(Point(), scene.room), "There is only one branch.",
                       "Go back and act differently to start another.");
    return canvas.finish({});
  }
  std::string other = branches[timeline.branch() == 0 ? 1 : 0].name;
  for (const sim::Branch& one : branches) {
    if (scene.view.opened.contains("branch " + one.name)) other = one.name;
  }
  const BranchComparison fork = fork_between(timeline, other);
  for (const bool is_own : {true, false}) {
    Rect line(canvas.px(12) + (is_own ? 0 : canvas.width() / 2), 0,
              canvas.width() / 2 - canvas.px(24), canvas.px(20));
    for (const ForkLine& one : is_own ? fork.own : fork.other) {
      canvas.picture().say(line, one.words, Color::Text, Face::Dense);
      line.translate(0, line.height());
    }
  }
  return canvas.finish(text("with {}, from step {}", other, fork.shared));
}

constexpr std::array kPictureRows{
    of_cluster("cluster", "Cluster", of_scene<draw_cluster_overview>),
    of_cluster("messages", "Messages", messages_of),
    of_cluster("raft-logs", "Raft logs", of_scene<draw_raft_logs>),
    of_member("revisions", "Revisions", of_scene<draw_revisions>, MemberTopic::Store),
    of_member("watchers", "Watcher groups", of_scene<draw_watchers>, MemberTopic::Watchers),
    of_member("interval-tree", "Interval tree", of_scene<draw_interval_tree>,
              MemberTopic::Watchers),
    of_member("storage", "Storage", scrolled<of_scene<write_path_of>>),
    of_member("disk", "Disk", scrolled<of_scene<draw_disk>, ScrollAnchor::Bottom>),
    of_member("pages", "Pages", scrolled<of_scene<draw_pages>>),
    of_cluster("metrics", "Metrics", scrolled<members_of>),
    of_cluster("compare", "Compare branches", comparison_of),
    of_member("key-index", "Key index", scrolled<of_scene<draw_key_index>>, MemberTopic::Store),
    of_member("frames", "Frames", scrolled<of_scene<draw_frames>>, MemberTopic::Watchers),
    of_member("old-watch", "v2 watch", scrolled<of_scene<draw_old_watch>>),
    of_cluster("events", "Events", of_requests<draw_events>),
    of_cluster("request-trace", "Request trace", of_requests<draw_request_trace>),
    of_member("auth", "Auth", of_requests<draw_auth>, MemberTopic::Store),
    of_cluster("transaction", "Transaction", of_requests<draw_transaction>),
    of_cluster("leases", "Leases", of_requests<draw_leases>),
    of_cluster("clients", "Clients", scrolled<of_scene<draw_clients>, ScrollAnchor::Bottom>),
    of_cluster("evidence", "Evidence", scrolled<evidence_of>),
    of_cluster("partition", "Partition", scrolled<of_scene<draw_partition>>),
    of_cluster("programs", "Programs", scrolled<of_scene<draw_programs>, ScrollAnchor::Bottom>),
    of_cluster("cluster-overview", "Cluster", of_scene<draw_cluster_overview>),
    of_cluster("members", "Members", scrolled<members_of>),
};

// Storage with "If it crashed now" switched on.
constexpr PictureRow kAfterCrashRow =
    of_member("after-crash", "Storage", scrolled<of_scene<crash_outcome_of>>);

struct ViewAlias {
  std::string_view old_name;
  std::string_view name;
};

constexpr std::array kViewAliases{
    ViewAlias{"stage", "cluster"}, ViewAlias{"cluster-overview", "cluster"},
    ViewAlias{"traffic", "messages"}, ViewAlias{"members", "metrics"}};

}  // namespace

Picture draw_cluster(const Scene& scene) {
  return draw_stage(scene, {.is_detailed = true});
}

std::span<const PictureRow> picture_rows() {
  return kPictureRows;
}

const PictureRow* find_picture_row(std::string_view name) {
  if (name == kAfterCrashRow.name) return &kAfterCrashRow;
  const auto alias = std::ranges::find(kViewAliases, name, &ViewAlias::old_name);
  if (alias != kViewAliases.end()) name = alias->name;
  const std::span<const PictureRow> rows = picture_rows();
  const auto found = std::ranges::find(rows, name, &PictureRow::name);
  return found == rows.end() ? nullptr : &*found;
}

const PictureRow& picture_row(std::string_view name) {
  const PictureRow* row = find_picture_row(name);
  check(row != nullptr, "a panel of this name");
  return *row;
}

}  // namespace orrery::scene
