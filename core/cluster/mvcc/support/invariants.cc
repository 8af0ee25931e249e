// Checks the invariants that key_index.h, tree_index.h and store.h state. The store itself never calls this.
#include <utility>

#include "base/text.h"
#include "mvcc/store.h"

namespace orrery::mvcc {

Violations violations(const KeyIndex& index) {
  Violations out;
  const auto broken = [&](std::string_view invariant, std::string sentence) {
    out.push_back({std::string(invariant), std::move(sentence)});
  };
  const auto& generations = index.generations();
  Revision previous;
  for (std::size_t g = 0; g < generations.size(); ++g) {
    const Sequence<Revision>& revisions = generations[g].revisions;
    if (revisions.empty() && g + 1 < generations.size()) {
      broken("GenerationsEndWithTombstone",
             text("generation {} of {} is empty", g, to_text(index)));
    }
    for (const Revision revision : revisions) {
      if (revision <= previous) {
        broken("RevisionsAscend", text("{} in {}", to_text(revision), to_text(index)));
      }
      previous = revision;
    }
    if (generations[g].version < static_cast<std::int64_t>(revisions.size())) {
      broken("VersionCountsChanges", text("the version is {} in generation {} of {}, which is less "
                                          "than that generation's number of revisions",
                                          generations[g].version, g, to_text(index)));
    }
  }
  if (previous > index.modified()) {
    broken("ModifiedIsNewest", text("{} in {}", to_text(index.modified()), to_text(index)));
  }
  return out;
}

Violations violations(const TreeIndex& index) {
  Violations out;
  for (const auto& [key, history] : index.keys()) {
    // No client can write the empty key. It is the record with which `snapshot restore` raises the revision.
    if (key.view().empty()) continue;
    if (history.is_empty()) {
      out.push_back({"NoEmptyHistory", quoted(key) + " has no revision but is in the tree"});
    }
    for (const Violation& broken : violations(history)) {
      out.push_back({broken.invariant, quoted(key) + ": " + broken.sentence});
    }
  }
  return out;
}

Violations violations(const Store& store, const Backend& backend) {
  Violations out = violations(store.index());
  if (store.compact_revision() > store.current_revision()) {
    out.push_back({"CompactedWasReached", text("compacted {}, current {}", store.compact_revision(),
                                               store.current_revision())});
  }
  const auto has_row = [&](Revision revision, bool tombstone) {
    const BucketKeyBytes key(revision, tombstone);
    return backend.find(View::Batch, backend::Bucket::Key, key).has_value();
  };
  for (const auto& [key, history] : store.index().keys()) {
    const Sequence<Generation>& generations = history.generations();
    for (std::size_t g = 0; g < generations.size(); ++g) {
      for (const Revision revision : generations[g].revisions) {
        const bool closes =
            g + 1 < generations.size() && revision == generations[g].revisions.back();
        if (has_row(revision, closes)) continue;
        out.push_back(
            {"IndexedRowExists",
             text("the key index lists {} at revision {}, but the backend has no such record",
                  quoted(key.view()), to_text(revision))});
      }
    }
  }
  return out;
}

}  // namespace orrery::mvcc
