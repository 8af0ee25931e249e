#include "datadir/dump.h"

#include <algorithm>
#include <array>
#include <map>
#include <utility>

#include "backend/backend.h"
#include "base/text.h"
#include "datadir/bucket_dump.h"
#include "datadir/paths.h"
#include "datadir/wal_dump.h"
#include "mvcc/store.h"
#include "proto/codec.h"
#include "proto/walpb.h"
#include "wal/log_reader.h"
#include "wal/snap.h"
#include "wal/wal.h"

namespace orrery::datadir {
namespace {

// Dumps a .snap file. Returns false if it is damaged.
bool dump_snap(const disk::Disk& disk, const std::string& name, const Sink& sink) {
  Tree out = object("snap", {text_node("file", text("{}/{}", kSnapDir, name))});
  const auto snapshot = wal::read_snap(disk, kSnapDir, name);
  if (snapshot) {
    out.add_all(describe(*snapshot));
    if (!snapshot->data.empty()) out.add(json("v2store", snapshot->data));
  } else {
    out.add(text_node("error", snapshot.error().detail));
  }
  sink(out);
  return snapshot.has_value();
}

void dump_record(const std::string& name, const wal::Located& at, const Sink& sink) {
  Tree what = describe(at.record);
  Tree out = object(what.name, {text_node("file", name), number("offset", at.offset)});
  sink(out.add_all(std::move(what)));
}

// Dumps a WAL segment. Returns false if its end is torn or damaged.
bool dump_segment(wal::LogReader& log, const Sink& sink) {
  const std::string path = log.path();
  while (const wal::Located* const at = log.next()) dump_record(path, *at, sink);
  const wal::Segment& segment = log.segment();
  Tree end = object("end");
  end.add(text_node("file", path))
      .add(number("offset", segment.end))
      .add(number("bytes", log.file_size()));
  end.add(text_node("ending", wal::to_text(segment.ending))).add(id("chain", segment.chain));
  if (!segment.reason.empty()) end.add(text_node("error", segment.reason));
  sink(end);
  return segment.ends_well();
}

void dump_rows(const backend::PageFile& file, const backend::BucketRoot& root,
               const std::string& path, const Sink& sink) {
  for (auto at = backend::TreeCursor::seek(file, root, ""); at.valid(); at.next()) {
    if (!at.is_bucket()) {
      sink(describe_row(path, at.key(), at.value()));
      continue;
    }
    const backend::BucketRoot inner = backend::decode_bucket_root(at.value());
    const std::string name = path.empty() ? Bytes(at.key()) : path + '/' + Bytes(at.key());
    sink(object("bucket",
                {text_node("name", name), number("root", inner.root.value()),
                 boolean("inline", inner.root.value() == 0), number("sequence", inner.sequence)}));
    dump_rows(file, inner, name, sink);
  }
}

// Where a bucket starts in each of two files; nothing where a file lacks it.
using TwoRoots = std::array<std::optional<backend::BucketRoot>, 2>;

backend::TreeCursor first_in(const backend::PageFile& file,
                             const std::optional<backend::BucketRoot>& root) {
  return root ? backend::TreeCursor::seek(file, *root) : backend::TreeCursor();
}

void show(std::string_view verdict, const Tree& row, const Sink& sink) {
  Tree out = object(std::string(verdict), {text_node("bucket", row.name)});
  sink(out.add_all(row));
}

bool diff_bucket(const std::string& name, backend::TreeCursor left, backend::TreeCursor right,
                 const Sink& sink) {
  bool equal = true;
  while (left.valid() || right.valid()) {
    const bool from_a = left.valid() && (!right.valid() || left.key() <= right.key());
    const bool from_b = right.valid() && (!left.valid() || right.key() <= left.key());
    if (!from_a || !from_b) {
      equal = false;
      const auto& one = from_a ? left : right;
      show(from_a ? "only_a" : "only_b", describe_row(name, one.key(), one.value()), sink);
    } else if (left.value() != right.value()) {
      equal = false;
      show("differs_a", describe_row(name, left.key(), left.value()), sink);
      show("differs_b", describe_row(name, right.key(), right.value()), sink);
    }
    if (from_a) left.next();
    if (from_b) right.next();
  }
  return equal;
}

Tree summary(const backend::Inspection& found) {
  Tree out = object("file");
  out.add(number("pages", found.pages.size())).add(number("txid", found.file.meta.txid));
  for (const auto kind :
       {backend::PageKind::Branch, backend::PageKind::Leaf, backend::PageKind::Overflow,
        backend::PageKind::Freelist, backend::PageKind::Free}) {
    const auto count = std::ranges::count(found.pages, kind, &backend::PageInfo::kind);
    out.add(number(std::string(backend::to_text(kind)), static_cast<std::uint64_t>(count)));
  }
  out.add(number("faults", found.faults.size()));
  return out;
}

Result<Tree> hash_line(const Sequence<Blob>& blocks, std::int64_t revision) {
  auto opened = backend::Backend::open(blocks);
  if (!opened) return fail(opened.error());
  mvcc::Store store;
  const auto restored = store.restore(*opened);
  if (!restored) return fail(restored.error());
  const auto hash = store.hash_kv(*opened, revision);
  if (!hash) return fail(hash.error());
  return object("hashkv", {number("hash", hash->hash), integer("revision", hash->revision),
                           integer("compact_revision", hash->compact_revision),
                           integer("current_revision", store.current_revision())});
}

}  // namespace

Sequence<Blob> blocks_of(BytesView file) {
  Sequence<Blob> out;
  for (std::size_t at = 0; at < file.size(); at += backend::kPageSize) {
    out.push_back(Blob(file.substr(at, backend::kPageSize)));
  }
  return out;
}

Bytes joined_blocks(const Sequence<Blob>& blocks) {
  Bytes out;
  for (const Blob& block : blocks) {
    out.append(block.view());
    out.append(backend::kPageSize - block.size(), '\0');
  }
  return out;
}

Result<bool> dump_logs(const disk::Disk& disk, const Sink& sink) {
  if (!wal::exists(disk, kWalDir)) {
    return fail(Errc::InvalidArgument,
                "the data directory has no WAL: expected at least one .wal file in member/wal");
  }
  bool is_sound = true;
  for (const std::string& name : disk.list(kSnapDir, ".snap")) {
    is_sound = dump_snap(disk, name, sink) && is_sound;
  }
  for (wal::LogReader log(disk, kWalDir); log.next_segment();) {
    is_sound = dump_segment(log, sink) && is_sound;
  }
  return is_sound;
}

Result<void> dump_db(const Sequence<Blob>& blocks, const Sink& sink) {
  const auto found = backend::inspect_readable(blocks);
  if (!found) return fail(found.error());
  dump_rows(found->file, backend::root_bucket(found->file.meta), "", sink);
  return {};
}

Result<bool> diff_db(const Sequence<Blob>& a, const Sequence<Blob>& b, const Sink& sink) {
  const auto left = backend::inspect_readable(a);
  if (!left) return fail(left.error().code, "first file: " + left.error().detail);
  const auto right = backend::inspect_readable(b);
  if (!right) return fail(right.error().code, "second file: " + right.error().detail);
  std::map<Bytes, TwoRoots> buckets;
  for (const std::size_t side : {0U, 1U}) {
    const backend::PageFile& file = (side == 0 ? left : right)->file;
    const backend::BucketRoot root = backend::root_bucket(file.meta);
    for (auto at = backend::TreeCursor::seek(file, root); at.valid(); at.next()) {
      if (at.is_bucket()) buckets[Bytes(at.key())][side] = backend::decode_bucket_root(at.value());
    }
  }
  bool equal = true;
  for (const auto& [name, roots] : buckets) {
    equal =
        diff_bucket(name, first_in(left->file, roots[0]), first_in(right->file, roots[1]), sink) &&
        equal;
  }
  return equal;
}

Result<bool> check_db(const Sequence<Blob>& blocks, const CheckOptions& options, const Sink& sink) {
  const backend::Inspection found = backend::inspect(blocks);
  for (const backend::Fault& fault : found.faults) {
    sink(object("fault", {number("page", fault.page.value()), boolean("fatal", fault.fatal),
                          text_node("what", fault.text)}));
  }
  sink(summary(found));
  if (!found.faults.empty() || !options.hash_kv) return found.faults.empty();
  const auto hash = hash_line(blocks, *options.hash_kv);
  if (!hash) return fail(hash.error());
  sink(*hash);
  return true;
}

}  // namespace orrery::datadir
