// BTreeEdit: changes an OrderedMap's B-tree at a place that was found.
//   used by: ordered_map.h    uses: btree_node.h, btree_path.h
//   ideas:   only the nodes on the path are made the tree's own; full ones are split and poor ones refilled, from the
//            leaf up as far as need be. What a key is, and which is less, is the map's.
#pragma once

#include "base/containers/btree_node.h"
#include "base/containers/btree_path.h"

namespace orrery::btree_edit {

// Makes the path's entry ours alone and takes it out of the digest. requires: the path ends at an entry
void own(BTreeNode::Ptr& root, BTreePath& path);
// A new place there, in which the caller makes an entry. requires: the path ends at a leaf place
void* open_place(BTreeNode::Ptr& root, BTreePath& path, const BTreeEntries& type);
// requires: the path ends at an entry
void erase(BTreeNode::Ptr& root, BTreePath& path);

}  // namespace orrery::btree_edit
