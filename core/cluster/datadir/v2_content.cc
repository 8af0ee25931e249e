#include "datadir/v2_content.h"

#include <algorithm>
#include <string>

#include <nlohmann/json.hpp>

#include "datadir/paths.h"
#include "wal/snap.h"

namespace orrery::datadir {
namespace {

using V2Node = nlohmann::json;

bool has_children(const V2Node& parent) {
  const auto children = parent.find("Children");
  return children != parent.end() && children->is_object() && !children->empty();
}

// Where 3.4 keeps users and roles, empty folders stay when all of them are gone.
// from: etcd server/etcdserver/api/membership/storev2.go (IsMetaStoreOnly)
bool is_of_clients(const std::string& name, const V2Node& folder) {
  if (name == "0" || !has_children(folder)) return false;
  if (name != "2") return true;
  const V2Node& inner = folder.at("Children");
  return std::ranges::any_of(inner, has_children);
}

}  // namespace

bool holds_v2_content(const disk::Disk& disk) {
  for (const std::string& name : wal::snaps_newest_first(disk, kSnapDir)) {
    const auto snapshot = wal::read_snap(disk, kSnapDir, name);
    if (!snapshot) continue;
    const V2Node store = V2Node::parse(snapshot->data.view(), nullptr, false);
    const auto root = store.is_object() ? store.find("Root") : store.end();
    if (!store.is_object() || root == store.end() || !has_children(*root)) return false;
    for (const auto& [folder, inner] : root->at("Children").items()) {
      if (is_of_clients(folder, inner)) return true;
    }
    return false;
  }
  return false;
}

}  // namespace orrery::datadir
