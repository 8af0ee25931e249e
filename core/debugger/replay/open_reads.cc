#include "replay/open_reads.h"

#include "base/strings/plural.h"
#include "base/text.h"
#include "mvcc/revision.h"

namespace orrery::explain {

std::vector<OpenRead> open_reads_of(const server::VolatileState& memory) {
  std::vector<OpenRead> out;
  if (!memory.backend.has_open_reads()) return out;
  for (const auto& [no, handler] : memory.handlers) {
    if (held_read_of(handler) == nullptr) continue;
    const mvcc::ReadTxn& txn = held_read_of(handler)->txn;
    out.push_back(
        {handler.client.no, txn.revision, txn.tx.file().meta.txid, buffer_text(txn.tx.buffer())});
  }
  return out;
}

std::vector<std::uint64_t> pinned_pages(const backend::Backend& backend) {
  std::vector<std::uint64_t> out;
  const backend::PageFile& file = backend.committed();
  for (std::uint64_t id = 0; backend.has_open_reads() && id < file.pages.size(); ++id) {
    if (file.pages[id].empty() && backend.free_list().is_pending(backend::PageId(id)))
      out.push_back(id);
  }
  return out;
}

std::string buffer_text(const backend::BucketRows& buffer) {
  const backend::Rows& keys = buffer[static_cast<std::size_t>(backend::Bucket::Key)];
  std::size_t others = 0;
  for (const backend::Rows& rows : buffer) others += &rows == &keys ? 0 : rows.size();
  if (keys.empty()) return others == 0 ? "nothing" : count_text(others, "record") + " but no key";
  const auto main_of = [](const backend::RowKey& key) {
    return mvcc::decode_bucket_key(key.view()).value_or(mvcc::BucketKey{}).revision.main;
  };
  const std::int64_t first = main_of(keys.first()->first);
  const std::int64_t last = main_of(keys.last()->first);
  return (first == last ? text("revision {}", first) : text("revisions {} to {}", first, last)) +
         (others == 0 ? "" : " and " + count_text(others, "other record"));
}

std::string pages_text(const std::vector<std::uint64_t>& pages) {
  std::vector<std::string> runs;
  for (std::size_t from = 0, to = 0; from < pages.size(); from = ++to) {
    while (to + 1 < pages.size() && pages[to + 1] == pages[to] + 1) ++to;
    runs.push_back(from == to ? text("{}", pages[from]) : text("{} to {}", pages[from], pages[to]));
  }
  return runs.empty() ? "none" : joined(runs, ", ");
}

}  // namespace orrery::explain
