// Formats WAL records, snapshots, pages and sizes for the Disk & WAL and Pages panels.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "backend/inspect.h"
#include "disk/file.h"
#include "gui/scene/base/canvas.h"
#include "gui/scene/queries/backend_page_rows.h"
#include "server/member.h"
#include "sim/world.h"
#include "wal/record.h"

namespace orrery::scene {

// "24,576 bytes"
std::string bytes_grouped(std::uint64_t bytes);
// "64.0 MB"
std::string bytes_short(std::uint64_t bytes);

struct RecordLabels {
  std::string type;
  std::string index = {};  // empty = it has none
  std::optional<std::uint64_t> term = {};
  std::string says = {};
};

// Members that the cluster plan knows are shown by number.
RecordLabels describe_record(const walpb::Record& record, const server::ClusterPlan& plan);
// Describes what follows the last record of a WAL segment.
std::string ending_text(const wal::Segment& segment, std::uint64_t file_size);

struct Note {
  std::string text;
  bool bad = false;
};

// Summarizes a .snap file, or says why it cannot be read.
Note describe_snapshot_file(const disk::File& file);
// Says which transaction is current according to the backend's two meta pages.
Note describe_meta_page(const disk::File& file);

// "transaction 4, root page 8, high water 9, no freelist stored"
std::string describe_meta_page(const backend::Meta& meta);
// "9 pages, 3 free"
std::string page_counts(const PageFileRows& pages);
// "10 buckets", "3 rows, inline"
std::string describe_bucket_row(const TreeRow& row);
// "leaf 7: 12 rows, 88 %: revisions 2 to 13"; a bucket's name.
std::string describe_tree_row(const PageFileRows& pages, const TreeRow& row);

// Formats a record's key: "revision 12 (12_0)" in the key bucket, and text in the others.
std::string row_key_text(const std::string& bucket, BytesView key);
// Describes a record of any bucket, such as "put hello = world1".
std::string describe_row(const std::string& bucket, BytesView key, BytesView value);

// What a restart would find in the durable backend file: records, compaction marks, consistent index and auth
// revision. Empty if that is too long to read or too slow to compute at every step.
std::string describe_restart(const sim::World& world, std::uint32_t member);

}  // namespace orrery::scene
