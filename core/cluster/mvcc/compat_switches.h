// Rules holds the switches for MVCC behavior that differs between etcd releases, mostly historical bugs. All false is
// the correct behavior.
//   from: etcd issues 18089, 19179, 17780, 22376, 15919
#pragma once

namespace orrery::mvcc {

struct Rules {
  // issue 18089: compacting at the revision of a deletion removes the tombstone too, so a watch from that
  // very revision, which is not refused, misses the deletion.
  bool compact_drops_tombstone_at_rev = false;
  // issue 19179: restore skips a tombstone whose key it has not met, so the resumed compaction deletes it.
  bool restore_ignores_lone_tombstone = false;
  // issue 17780: restore derives the current revision from the stored records alone, which a compaction may have
  // removed.
  bool restore_ignores_scheduled_compact = false;
  // issue 22376: compaction stops at the generation that ends at the compaction revision and forgets
  // the one created in the same revision.
  bool compact_stops_at_generation_ending_at_rev = false;
  // issue 15919: an interrupted compaction stores its hash as if it had seen every record.
  bool store_hash_after_interrupted_compaction = false;

  // Not a bug: since 3.7, keys-only ranges are served from the index, which does not know leases.
  bool keys_only_from_index = false;

  template <class Visit>
  void fields(Visit&& visit) const {
    visit("compact_drops_tombstone_at_rev", compact_drops_tombstone_at_rev);
    visit("restore_ignores_lone_tombstone", restore_ignores_lone_tombstone);
    visit("restore_ignores_scheduled_compact", restore_ignores_scheduled_compact);
    visit("compact_stops_at_generation_ending_at_rev", compact_stops_at_generation_ending_at_rev);
    visit("store_hash_after_interrupted_compaction", store_hash_after_interrupted_compaction);
    if (keys_only_from_index) visit("keys_only_from_index", keys_only_from_index);
  }

  friend bool operator==(const Rules&, const Rules&) = default;
};

}  // namespace orrery::mvcc
