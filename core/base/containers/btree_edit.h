// Inserts, erases and edits entries of OrderedMap's B-tree at a position that a search has found. Only the nodes on
// the path are copied. Full nodes are split and underfull ones refilled, from the leaf upward. Key comparison is left
// to the map.
#pragma once

#include "base/containers/btree_node.h"
#include "base/containers/btree_path.h"

namespace orrery::btree_edit {

// Unshares the path's entry and removes it from the cached digest.
// requires: the path ends at an entry
void own(BTreeNode::Ptr& root, BTreePath& path);
// Opens an uninitialized slot at the path, in which the caller constructs an entry.
// requires: the path ends in a leaf
void* open_place(BTreeNode::Ptr& root, BTreePath& path, const BTreeEntries& type);
// requires: the path ends at an entry
void erase(BTreeNode::Ptr& root, BTreePath& path);

}  // namespace orrery::btree_edit
