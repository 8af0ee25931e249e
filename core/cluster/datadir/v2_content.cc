#include "datadir/v2_content.h"

#include <algorithm>
#include <string>

#include "base/json.h"
#include "datadir/paths.h"
#include "wal/snap.h"

namespace orrery::datadir {
namespace {

bool has_children(const Json& parent) {
  const Json* const children = json_member(parent, "Children");
  return children != nullptr && children->is_object() && !children->empty();
}

// Reports whether a top-level directory holds clients' data. The empty directories that 3.4 leaves behind for users and
// roles do not count.
// from: etcd server/etcdserver/api/membership/storev2.go (IsMetaStoreOnly)
bool is_of_clients(const std::string& name, const Json& folder) {
  if (name == "0" || !has_children(folder)) return false;
  return name != "2" || std::ranges::any_of(folder.at("Children"), has_children);
}

}  // namespace

bool holds_v2_content(const disk::Disk& disk) {
  for (const std::string& name : wal::snaps_newest_first(disk, kSnapDir)) {
    const auto snapshot = wal::read_snap(disk, kSnapDir, name);
    if (!snapshot) continue;
    const Json store = parse_json(snapshot->data);
    const Json* const root = json_member(store, "Root");
    if (root == nullptr || !has_children(*root)) return false;
    for (const auto& [folder, inner] : root->at("Children").items()) {
      if (is_of_clients(folder, inner)) return true;
    }
    return false;
  }
  return false;
}

}  // namespace orrery::datadir
