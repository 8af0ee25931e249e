#include "gui/scene/views/view_registry.h"

#include <algorithm>
#include <array>

#include "base/assert.h"
#include "gui/scene/base/evidence_marks.h"
#include "gui/scene/comparisons/comparison.h"
#include "gui/scene/program/program_views.h"
#include "gui/scene/requests/request_views.h"
#include "gui/scene/source/goroutine_views.h"
#include "gui/scene/views/side_by_side_view.h"

namespace orrery::scene {
namespace {

using DrawView = Picture (*)(const RunFacts&, const Scene&);

template <Picture (*kDraw)(const Scene&)>
Picture of_scene(const RunFacts&, const Scene& scene) {
  return with_marks(kDraw(scene), scene);
}

// After a long command, the summary does not know the latest changes yet, and older ones would pass for them.
Scene with_changes(const RunFacts& run, Scene scene) {
  const narration::BranchSummary& summary = run.branch_summary();
  scene.changes = summary.ranks().size() >= scene.now.steps() ? &summary.changes() : nullptr;
  scene.timeline = &run.timeline();
  return scene;
}

// A view that marks the run's state changes.
template <Picture (*kDraw)(const Scene&)>
Picture of_changes(const RunFacts& run, const Scene& scene) {
  return of_scene<kDraw>(run, with_changes(run, scene));
}

// Null if the last step compared nothing for this view and member, or if the headline is about another step.
std::shared_ptr<const Comparison> comparison_for(const RunFacts& run, const Scene& scene,
                                                 ChangeView view) {
  if (scene.hides_commit || run.timeline().position() != scene.now.steps()) return nullptr;
  if (scene.evidence.step != 0 && scene.evidence.step != scene.now.steps()) return nullptr;
  auto found = last_comparison(run.timeline());
  const bool is_shown = found && found->is_drawn_by(view) &&
                        (view == ChangeView::Logs || found->member == scene.member);
  return is_shown ? found : nullptr;
}

// A view that also draws the last comparison.
template <Picture (*kDraw)(const Scene&), ChangeView kView>
Picture of_named_changes(const RunFacts& run, const Scene& scene) {
  const std::shared_ptr<const Comparison> comparison = comparison_for(run, scene, kView);
  Scene changed = with_changes(run, scene);
  changed.comparison = comparison.get();
  return with_marks(kDraw(changed), scene);
}

template <Picture (*kDraw)(RequestFacts&, const Scene&)>
Picture of_requests(const RunFacts& run, const Scene& scene) {
  return with_marks(kDraw(run.requests(), scene), scene);
}

// A view of a part of etcd, which an external program does not have.
template <DrawView kDraw>
Picture of_etcd(const RunFacts& run, const Scene& scene) {
  if (scene.now.config().program.empty()) return kDraw(run, scene);
  return draw_notice(scene, "This panel does not apply to your program.",
                     "It shows a part of etcd. Variables and Storage show your program's state.");
}

template <Picture (*kDraw)(const Scene&)>
Picture of_storage(const RunFacts& run, const Scene& scene) {
  return scene.now.config().program.empty() ? of_changes<kDraw>(run, scene)
                                            : of_scene<draw_program_storage>(run, scene);
}

constexpr PictureRow of_cluster(const char* name, const char* title, const char* help,
                                DrawView draw) {
  return {.name = name, .title = title, .help = help, .draw = draw};
}

constexpr PictureRow of_member(const char* name, const char* title, const char* help, DrawView draw,
                               MemberTopic topic = MemberTopic::Store) {
  return {.name = name, .title = title, .help = help, .draw = draw, .of_one = true, .topic = topic};
}

Picture metrics_of(const RunFacts& run, const Scene& scene) {
  return with_marks(draw_metrics(scene, run.series()), scene);
}

Picture messages_of(const RunFacts& run, const Scene& scene) {
  return with_marks(draw_message_sequence(run, scene), scene);
}

Picture evidence_of(const RunFacts& run, const Scene& scene) {
  return draw_evidence(scene, run.checks());
}

Picture member_map_of(const RunFacts& run, const Scene& scene) {
  return draw_inside_member(run.timeline(), scene);
}

Picture crash_outcome_of(const Scene& scene) {
  Scene asking = scene;
  apply_view_action(asking.view, "toggle crash");
  return draw_storage(asking);
}

constexpr std::array kPictureRows{
    of_cluster("cluster", "Cluster",
               "The members, their links and the messages in flight. Click one to act on it.",
               of_changes<draw_cluster>),
    of_cluster("messages", "Messages", "A sequence diagram of the messages that led to this step.",
               messages_of),
    of_cluster("raft-logs", "Raft logs",
               "Each member's Raft log, aligned by index to show where the logs match.",
               of_named_changes<draw_raft_logs, ChangeView::Logs>),
    of_member("revisions", "Revisions",
              "One member's MVCC history, with a row per key and a column per revision.",
              of_etcd<of_named_changes<draw_revisions, ChangeView::Revisions>>),
    of_member(
        "watchers", "Watcher groups",
        "One member's synced, unsynced and victim watchers: what each client has seen, and where "
        "the other events are.",
        of_etcd<of_named_changes<draw_watchers, ChangeView::Watchers>>, MemberTopic::Watchers),
    of_member(
        "interval-tree", "Interval tree",
        "The interval tree that finds the range watchers for a key. Its footer steps through a "
        "lookup, or through the moves after a range joins or leaves.",
        of_etcd<of_named_changes<draw_interval_tree, ChangeView::Tree>>, MemberTopic::Watchers),
    of_member("storage", "Storage",
              "One member's write path: requests, log and store, in memory and on disk.",
              of_storage<draw_storage>),
    of_member("disk", "Disk", "One member's files: what is fsynced, and what a crash may lose.",
              of_etcd<of_scene<draw_disk>>),
    of_member("pages", "Pages",
              "The pages of the backend file, beside the batch that is not yet committed to it.",
              of_etcd<of_scene<draw_pages>>),
    of_cluster("metrics", "Metrics", "The members' metrics side by side, and charted over time.",
               of_etcd<metrics_of>),
    of_member("compare", "Side by side",
              "Any view of two runs at the same moment, and what happened in each. Differences are "
              "marked.",
              draw_side_by_side),
    of_member(
        "frames", "Frames",
        "One member's HTTP/2 connections: streams, flow-control windows and frames in flight.",
        of_etcd<of_scene<draw_frames>>, MemberTopic::Watchers),
    of_member("old-watch", "v2 watch",
              "The event history of etcd v2 (a ring buffer) and the clients that poll it.",
              of_etcd<of_scene<draw_old_watch>>),
    of_cluster(
        "events", "Events",
        "Requests, messages, disk writes, timers and faults. Click a request to trace it, or a "
        "row's arrow to decode it.",
        of_requests<draw_events>),
    of_cluster("request-trace", "Request trace",
               "One request's way through the members. Click a bar to go to its step.",
               of_requests<draw_request_trace>),
    of_member("auth", "Auth",
              "A user's permissions as ranges of keys, and the request's lookups in them.",
              of_etcd<of_requests<draw_auth>>),
    of_cluster("transaction", "Transaction",
               "A transaction's compares with their actual values, and the branch taken.",
               of_etcd<of_requests<draw_transaction>>),
    of_cluster("leases", "Leases",
               "Each lease's time left on the leader, its keys and its last renewal.",
               of_etcd<of_requests<draw_leases>>),
    of_cluster("clients", "Clients",
               "Every request from invocation to response, grouped by client.",
               of_scene<draw_clients>),
    of_cluster(
        "evidence", "Evidence",
        "Which members have each acknowledged write, and the evidence for each possible cause "
        "of a divergence.",
        of_etcd<evidence_of>),
    of_cluster(
        "programs", "Programs",
        "When your own program runs as a cluster member: the events that it received, and its "
        "responses.",
        of_scene<draw_programs>),
};

// Storage with "If it crashed now" switched on.
constexpr PictureRow kAfterCrashRow =
    of_member("after-crash", "Storage", "", of_storage<crash_outcome_of>);

// The map of Goroutines, for figures.
constexpr PictureRow kMemberMapRow =
    of_member("member-map", "Goroutines", "", of_etcd<member_map_of>);

// A lab's `focus` has names of its own for these views.
struct ViewAlias {
  std::string_view alias;
  std::string_view name;
};

constexpr std::array kViewAliases{ViewAlias{"stage", "cluster"}, ViewAlias{"members", "metrics"},
                                  ViewAlias{"key-index", "revisions"}};

}  // namespace

std::span<const PictureRow> picture_rows() {
  return kPictureRows;
}

const PictureRow* find_picture_row(std::string_view name) {
  if (name == kAfterCrashRow.name) return &kAfterCrashRow;
  if (name == kMemberMapRow.name) return &kMemberMapRow;
  const auto alias = std::ranges::find(kViewAliases, name, &ViewAlias::alias);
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
