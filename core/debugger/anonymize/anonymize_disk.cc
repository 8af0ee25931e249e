#include "anonymize/anonymize_disk.h"

#include <algorithm>
#include <ranges>
#include <string>

#include "anonymize/message_fields.h"
#include "backend/inspect.h"
#include "base/text.h"
#include "datadir/dump.h"
#include "datadir/entry_payload.h"
#include "datadir/v2_content.h"
#include "proto/codec.h"
#include "wal/record.h"

namespace orrery::anonymize {
namespace {

Result<void> change_entry(Pseudonyms& pseudonyms, raftpb::Entry& entry) {
  if (entry.type != raftpb::EntryType::Normal || entry.data.empty()) return {};
  const auto known = datadir::decode_payload(entry.data.view());
  if (pseudonyms.keeps_data() && (!known || !holds_alternative<rpc::AuthRequest>(known->request)))
    return {};
  if (!known) return fail(known.error());
  // These requests hold only the members' own attributes.
  if (holds_alternative<rpc::ClusterRequest>(known->request)) return {};
  auto data = anonymized_bytes<rpc::InternalRequest>(pseudonyms, entry.data.view());
  if (!data) return fail(data.error());
  entry.data = Blob(*data);
  return {};
}

// -- the log

class LogWriter {
 public:
  explicit LogWriter(Pseudonyms& pseudonyms) : pseudonyms_(pseudonyms) {}

  // Rewrites the next WAL segment. Only the last one may end in a torn record.
  Result<Bytes> file(BytesView stored, std::uint64_t size, bool is_last) {
    const wal::Segment old = wal::decode_segment(
        {.stored = stored, .file_size = size, .chain = old_chain_, .last = is_last});
    if (old.ending == wal::Ending::Damaged) return fail(Errc::Corrupt, old.reason);
    if (old_chain_ == 0 && !old.records.empty()) chain_ = old.records[0].record.crc;
    Bytes out;
    for (const wal::Located& one : old.records) {
      const auto data = data_of(one.record);
      if (!data)
        return fail(data.error().code, text("offset {}: {}", one.offset, data.error().detail));
      wal::append_record(out, chain_, one.record.type, *data);
    }
    old_chain_ = old.chain;
    // A torn record keeps only its length.
    if (old.ending == wal::Ending::Torn && old.end < stored.size()) {
      out.append(stored.substr(old.end, 8));
    }
    if (old.ending != wal::Ending::EndOfFile) out.resize(std::max<std::size_t>(out.size(), size));
    return out;
  }

 private:
  Result<Bytes> data_of(const walpb::Record& record) {
    if (record.type != walpb::RecordType::Entry) return Bytes(record.data.view());
    auto entry = raftpb::decode<raftpb::Entry>(record.data.view());
    if (!entry) return fail(entry.error());
    const auto changed = change_entry(pseudonyms_, *entry);
    if (!changed) return fail(changed.error());
    return raftpb::encode(*entry);
  }

  Pseudonyms& pseudonyms_;
  std::uint32_t old_chain_ = 0;
  std::uint32_t chain_ = 0;
};

// -- the store

using backend::PageView;

class StoreWriter {
 public:
  explicit StoreWriter(Pseudonyms& pseudonyms) : pseudonyms_(pseudonyms) {}

  Result<Bytes> file(BytesView stored) {
    const backend::Inspection found = backend::inspect(datadir::blocks_of(stored));
    for (const backend::Fault& fault : found.faults) {
      if (fault.fatal) return fail(Errc::Corrupt, fault.text);
    }
    Bytes out(stored.size(), '\0');
    for (const backend::PageInfo& page : found.pages) {
      const std::size_t at = page.id.value() * backend::kPageSize;
      const PageView old(stored.substr(at, (page.overflow + 1) * backend::kPageSize));
      using Kind = backend::PageKind;
      if (page.kind == Kind::Meta) {
        copy(out, at, old.bytes().substr(0, backend::kPageHeaderSize + backend::kMetaSize));
      } else if (page.kind == Kind::Freelist) {
        // If the count does not fit in the page header, bbolt writes 0xffff there and stores the count before the IDs.
        const std::size_t ids = page.count + (old.count() == 0xffff ? 1 : 0);
        copy(out, at, old.bytes().substr(0, backend::kPageHeaderSize + 8 * ids));
      } else if (page.kind == Kind::Branch || page.kind == Kind::Leaf) {
        const auto done = copy_page(out, at, old, page.bucket);
        if (!done)
          return fail(done.error().code, text("page {}: {}", page.id.value(), done.error().detail));
      }
    }
    return out;
  }

 private:
  static void copy(Bytes& out, std::size_t at, BytesView bytes) {
    std::ranges::copy(bytes, out.begin() + static_cast<std::ptrdiff_t>(at));
  }

  static std::size_t place(std::size_t at, PageView page, BytesView part) {
    return at + static_cast<std::size_t>(part.data() - page.bytes().data());
  }

  // `at` is the page's offset in the new file.
  Result<void> copy_page(Bytes& out, std::size_t at, PageView page, const std::string& bucket) {
    const std::size_t head = backend::kPageHeaderSize + page.count() * backend::kElementSize;
    copy(out, at, page.bytes().substr(0, head));
    for (std::size_t i = 0; i < page.count(); ++i) {
      const BytesView key = page.key(i);
      copy(out, place(at, page, key), key_of(bucket, key));
      if (!page.is_leaf()) continue;
      const BytesView value = page.leaf_value(i);
      const std::size_t begin = place(at, page, value);
      if (page.is_bucket(i)) {
        const auto inner = copy_bucket(out, begin, std::string(key), value);
        if (!inner) return inner;
        continue;
      }
      const auto changed = value_of(bucket, value);
      if (!changed) return fail(changed.error());
      copy(out, begin, *changed);
    }
    return {};
  }

  // A small bucket is inline: its only page follows the bucket header in the same value.
  Result<void> copy_bucket(Bytes& out, std::size_t at, const std::string& name, BytesView row) {
    copy(out, at, row.substr(0, backend::kBucketHeaderSize));
    if (row.size() <= backend::kBucketHeaderSize) return {};
    return copy_page(out, at + backend::kBucketHeaderSize,
                     PageView(row.substr(backend::kBucketHeaderSize)), name);
  }

  Bytes key_of(const std::string& bucket, BytesView key) {
    const bool is_name = bucket == "authUsers" || bucket == "authRoles";
    return is_name ? pseudonyms_(Datum::Name, key) : Bytes(key);
  }

  Result<Bytes> value_of(const std::string& bucket, BytesView value) {
    if (pseudonyms_.keeps_data() && bucket != "authUsers") return Bytes(value);
    if (bucket == "key") return anonymized_bytes<mvccpb::KeyValue>(pseudonyms_, value);
    if (bucket == "authUsers") return anonymized_bytes<rpc::UserRow>(pseudonyms_, value);
    if (bucket == "authRoles") return anonymized_bytes<rpc::RoleRow>(pseudonyms_, value);
    return Bytes(value);
  }

  Pseudonyms& pseudonyms_;
};

// -- the whole disk

void put_on_disk(disk::Disk& out, const std::string& path, BytesView bytes, std::uint64_t size) {
  const std::size_t end = bytes.find_last_not_of('\0');
  (void)out.create(path);
  (void)out.write(path, 0, bytes.substr(0, end == bytes.npos ? 0 : end + 1));
  (void)out.truncate(path, size);
  (void)out.fsync(path);
}

}  // namespace

bool has_secrets(const disk::Disk& disk) {
  // A hash may also be in a free page or a damaged file. A log entry has it in base64.
  for (const std::string& path : disk.paths()) {
    const Bytes bytes = disk.read(path, 0, disk.stored_size(path).value_or(0)).value_or(Bytes());
    if (bytes.contains("$2a$") || bytes.contains("JDJhJD")) return true;
  }
  Pseudonyms found(Pseudonyms::Scope::Secrets);
  (void)anonymized(found, disk);
  return found.has_secrets();
}

Result<disk::Disk> anonymized(Pseudonyms& pseudonyms, const disk::Disk& disk) {
  if (datadir::holds_v2_content(disk)) {
    return fail(Errc::Unsupported,
                "the data directory contains etcd v2 keys, which cannot be anonymized");
  }
  const std::vector<std::string> paths = disk.paths();
  const auto is_log = [](const std::string& path) { return path.ends_with(".wal"); };
  const auto last_log = std::ranges::find_if(paths | std::views::reverse, is_log);
  disk::Disk out;
  LogWriter log(pseudonyms);
  for (const std::string& path : paths) {
    const std::uint64_t size = disk.size(path).value_or(0);
    const Bytes old = disk.read(path, 0, disk.stored_size(path).value_or(0)).value_or(Bytes());
    Result<Bytes> bytes = Bytes();
    if (is_log(path)) {
      bytes = log.file(old, size, path == *last_log);
    } else if (path.ends_with("db")) {
      Bytes whole = old;
      whole.resize(size);
      bytes = StoreWriter(pseudonyms).file(whole);
    } else if (path.ends_with(".snap")) {
      bytes = old;
    }
    if (!bytes) return fail(bytes.error().code, text("{}: {}", path, bytes.error().detail));
    put_on_disk(out, path, *bytes, is_log(path) ? bytes->size() : size);
  }
  return out;
}

Result<server::Payload> anonymized(Pseudonyms& pseudonyms, const server::Payload& payload) {
  server::Payload out = payload;
  if (auto* message = get_if<raftpb::Message>(&out)) {
    for (raftpb::Entry& entry : message->entries) {
      const auto changed = change_entry(pseudonyms, entry);
      if (!changed) return fail(changed.error());
    }
  } else if (auto* post = get_if<CopyOnWrite<server::SnapshotPost>>(&out)) {
    Bytes file;
    for (const Blob& block : (*post)->db) {
      file.append(block.view());
      file.resize((file.size() + disk::kBlockBytes - 1) / disk::kBlockBytes * disk::kBlockBytes);
    }
    auto db = StoreWriter(pseudonyms).file(file);
    if (!db) return fail(db.error());
    post->edit().db = datadir::blocks_of(*db);
  } else if (auto* call = get_if<server::CallRequest>(&out)) {
    MessageTexts(pseudonyms).replace(call->request);
  }
  return out;
}

}  // namespace orrery::anonymize
