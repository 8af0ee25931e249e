// Checks a student's fix of the index rebuild (etcd #19179). A compaction can leave any suffix of a key's records in
// the backend, so the cases rebuild the index from each suffix of one history.
#include <algorithm>
#include <array>

#include "base/text.h"
#include "course/function_grader/task.h"
#include "mvcc/restore_index.h"
#include "narration/list_format.h"

namespace orrery::course::function_grader {

namespace {

struct KeyRecord {
  mvcc::Revision revision;
  std::int64_t create_revision = 0;
  std::int64_t version = 0;  // 0 = a tombstone

  bool is_tombstone() const { return version == 0; }
};

constexpr std::array kKeyRecords{
    KeyRecord{{2, 0}, 2, 1},   KeyRecord{{4, 0}, 2, 2},   KeyRecord{{7, 0}},
    KeyRecord{{9, 0}, 9, 1},   KeyRecord{{10, 2}, 9, 2},  KeyRecord{{12, 1}},
    KeyRecord{{15, 0}, 15, 1}, KeyRecord{{16, 0}, 15, 2},
};

using KeyRecords = std::span<const KeyRecord>;

// Returns what is wrong with the index that was rebuilt from the records, or an empty string.
using IndexCheck = std::string (*)(KeyRecords records, const mvcc::KeyIndex& index);

std::string revision_text(mvcc::Revision revision) {
  return revision.sub == 0 ? std::to_string(revision.main) : to_text(revision);
}

std::vector<mvcc::Revision> listed_in(const mvcc::KeyIndex& index) {
  std::vector<mvcc::Revision> out;
  for (const mvcc::Generation& generation : index.generations()) {
    for (const mvcc::Revision one : generation.revisions) out.push_back(one);
  }
  return out;
}

template <bool kTombstones>
std::string unlisted_record(KeyRecords records, const mvcc::KeyIndex& index) {
  const std::vector<mvcc::Revision> listed = listed_in(index);
  for (const KeyRecord& one : records) {
    if (one.is_tombstone() != kTombstones || std::ranges::count(listed, one.revision) > 0) continue;
    return text("the index to list revision {}", revision_text(one.revision));
  }
  return "";
}

std::string invented_record(KeyRecords records, const mvcc::KeyIndex& index) {
  for (const mvcc::Revision one : listed_in(index)) {
    if (std::ranges::count(records, one, &KeyRecord::revision) > 0) continue;
    return text("the index not to list revision {}, which has no record", revision_text(one));
  }
  return "";
}

std::string revived_key(KeyRecords records, const mvcc::KeyIndex& index) {
  for (const KeyRecord& one : records) {
    if (!one.is_tombstone() || !index.find(one.revision.main)) continue;
    return text("a read at revision {} to find no key", one.revision.main);
  }
  return "";
}

std::string metadata_mismatch(KeyRecords records, const mvcc::KeyIndex& index) {
  for (const KeyRecord& one : records) {
    if (one.is_tombstone()) continue;
    const auto found = index.find(one.revision.main);
    if (found && found->created.main == one.create_revision && found->version == one.version) {
      continue;
    }
    return text("a read at revision {} to find create_revision {} and version {}, not {}",
                one.revision.main, one.create_revision, one.version,
                found ? text("{} and {}", found->created.main, found->version) : "nothing");
  }
  return "";
}

std::string rebuild_mismatch(KeyRecords records, IndexCheck mismatch_in) {
  mvcc::KeyIndex index;
  std::vector<std::string> described;
  described.reserve(records.size());
  for (const KeyRecord& one : records) {
    mvccpb::KeyValueView kv;
    kv.key = "k1";
    kv.create_revision = one.create_revision;
    kv.mod_revision = one.is_tombstone() ? 0 : one.revision.main;
    kv.version = one.version;
    mvcc::add_row(index, {one.revision, one.is_tombstone()}, kv);
    described.push_back(
        text("a {} at {}", one.is_tombstone() ? "tombstone" : "put", revision_text(one.revision)));
  }
  const std::string expected = mismatch_in(records, index);
  if (expected.empty()) return "";
  const std::string rebuilt = listed_in(index).empty() ? "empty" : to_text(index);
  return text("Of one key, the backend has {}. Expected {}. The rebuilt index is {}{}.",
              narration::format_list(described), expected, rebuilt,
              !rebuilt.contains("t]") ? "" : " (t marks a tombstone)");
}

// Tries the shortest runs of records first.
template <IndexCheck kCheck>
std::string first_rebuild_mismatch() {
  for (std::size_t size = 1; size <= kKeyRecords.size(); ++size) {
    for (std::size_t first = 0; first + size <= kKeyRecords.size(); ++first) {
      std::string failure = rebuild_mismatch(KeyRecords(kKeyRecords).subspan(first, size), kCheck);
      if (!failure.empty()) return failure;
    }
  }
  return "";
}

constexpr std::string_view kRestartWithHistory = R"(cluster 1
until leader != none within 5s
put k1 a
put k1 b
put k1 c
put k2 a
del k2
put k2 b
compact 3 --physical
run 200ms
crash n1
mark begin
restart n1
until leader != none within 5s
settle
expect n1.value("k1") == "c"
put k1 d
expect n1.version("k1") == 4 and n1.create_revision("k1") == 2
expect n1.version("k2") == 1 and not n1.exists("k2")@6
)";

// The compaction leaves only the tombstone of k1.
constexpr std::string_view kRestartWithTombstone = R"(cluster 1
until leader != none within 5s
put k1 a
put k2 a
del k2
put k2 b
del k1
compact 6 --physical
del k2
run 200ms
crash n1
mark begin
restart n1
until leader != none within 5s
settle
expect not n1.exists("k1") and not n1.exists("k2")
)";

// labs/museum/A1-lost-delete.crank
constexpr std::string_view kLostDelete = R"(cluster 1 --compaction-batch-limit 5
until leader != none within 5s
repeat 5 put k% v%
del k1
settle
compact 7 --crash=n1 --at=compactBeforeSetFinishedCompact
mark begin
restart n1
until leader != none within 5s
settle
run 200ms
watch k1 --rev=7 --name late --require-leader=false
run 1s
expect late.revisions == [7]
)";

// labs/museum/A1a-after-batch-2.crank, in which the compaction has finished, but not on disk. Then k1 is written again.
constexpr std::string_view kLostDeleteAfterLastBatch = R"(cluster 1 --compaction-batch-limit 5
until leader != none within 5s
repeat 5 put k% v%
del k1
hold n1 compact
compact 7
repeat 9 fire n1 compact
crash n1
mark begin
restart n1
release n1 compact
until leader != none within 5s
settle
expect not n1.exists("k1")
watch k1 --rev=7 --name late --require-leader=false
put k1 again
run 200ms
expect late.revisions == [7, 8] and n1.create_revision("k1") == 8
)";

}  // namespace

std::span<const GradedPoint> restore_index_points() {
  static const std::array checks{
      GradedPoint{.rule = "Every tombstone is listed",
                  .says = "The index lists every record of the key, also each tombstone "
                          "(requirement 1)",
                  .cases = first_rebuild_mismatch<unlisted_record<true>>,
                  .story = kLostDelete},
      GradedPoint{.rule = "Every put is listed",
                  .says = "The index lists every record of the key, also each put (requirement 1)",
                  .cases = first_rebuild_mismatch<unlisted_record<false>>,
                  .story = kRestartWithHistory},
      GradedPoint{.rule = "Nothing else is listed",
                  .says = "The index lists no revision that has no record (requirement 2)",
                  .cases = first_rebuild_mismatch<invented_record>,
                  .story = kRestartWithTombstone},
      GradedPoint{.rule = "A deleted key stays deleted",
                  .says = "A read at a tombstone's revision finds no key (requirement 3)",
                  .cases = first_rebuild_mismatch<revived_key>,
                  .story = kRestartWithTombstone},
      GradedPoint{.rule = "Versions survive a restart",
                  .says = "A read at a put's revision finds that put's create_revision and version "
                          "(requirement 4)",
                  .cases = first_rebuild_mismatch<metadata_mismatch>,
                  .story = kRestartWithHistory},
      GradedPoint{.rule = "The bug's script passes",
                  .says = "After a crash during a compaction, a watch from its revision receives "
                          "the delete",
                  .story = kLostDeleteAfterLastBatch},
      random_schedules({.features = "crashes,compactions,watches", .members = 1}),
  };
  return checks;
}

}  // namespace orrery::course::function_grader
