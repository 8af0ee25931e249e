#include "gui/scene/views/view_registry.h"

#include <algorithm>
#include <array>

#include "base/assert.h"
#include "gui/scene/stage/stage.h"
#include "gui/scene/views/watch_groups.h"

namespace orrery::scene {
namespace {

template <Picture (*kDraw)(const Scene&)>
Picture of_scene(const RunFacts&, const Scene& scene) {
  return kDraw(scene);
}

Picture watchers_of_one(const RunFacts&, const Scene& scene) {
  return draw_watch_groups(scene);
}

Picture members_of(const RunFacts& run, const Scene& scene) {
  return draw_members_table(scene, run.series());
}

Picture evidence_of(const RunFacts& run, const Scene& scene) {
  return draw_evidence(scene, run.checks());
}

constexpr std::array kRows{
    PictureRow{"raft-logs", "Raft logs", of_scene<draw_raft_logs>, Follow::Bottom},
    PictureRow{"revisions", "Revisions", of_scene<draw_revisions>, Follow::Right, true},
    PictureRow{"watchers", "Watchers", of_scene<draw_watchers>, Follow::Nothing, false,
               watchers_of_one},
    PictureRow{"interval-tree", "Interval tree", of_scene<draw_interval_tree>, Follow::Nothing,
               true},
    PictureRow{"key-index", "Key index", of_scene<draw_key_index>, Follow::Nothing, true},
    PictureRow{"frames", "Frames", of_scene<draw_frames>, Follow::Nothing, true},
    PictureRow{"old-watch", "Old watch", of_scene<draw_old_watch>, Follow::Nothing, true},
    PictureRow{"members", "Members", members_of},
    PictureRow{"leases", "Leases", of_scene<draw_leases>, Follow::Nothing, true},
    PictureRow{"auth", "Users", of_scene<draw_auth>, Follow::Nothing, true},
    PictureRow{"clients", "Clients", of_scene<draw_clients>, Follow::Bottom},
    PictureRow{"evidence", "Evidence", evidence_of},
    PictureRow{"disk", "Disk", of_scene<draw_disk>, Follow::Bottom, true},
    PictureRow{"pages", "Pages", of_scene<draw_pages>, Follow::Nothing, true},
    PictureRow{"partition", "Partition", of_scene<draw_partition>},
    PictureRow{"programs", "Programs", of_scene<draw_programs>, Follow::Bottom},
};

}  // namespace

Picture draw_cluster(const Scene& scene) {
  return draw_stage(scene, {.is_detailed = true});
}

Picture draw_watchers(const Scene& scene) {
  return draw_watch_groups(scene, {.is_detailed = true});
}

std::span<const PictureRow> picture_rows() {
  return kRows;
}

const PictureRow& picture_row(std::string_view name) {
  const auto found = std::ranges::find(kRows, name, &PictureRow::name);
  check(found != kRows.end(), "a panel of this name");
  return *found;
}

}  // namespace orrery::scene
