#include "backend/inspect.h"

#include <algorithm>
#include <array>
#include <optional>
#include <utility>

#include "base/containers/contiguous_blobs.h"
#include "base/text.h"

namespace orrery::backend {
namespace {

constexpr std::array<char, kPageSize> kZeroPage{};
// As deep as a TreeCursor can go; a tree of pages with two keys each would hold millions of pages.
constexpr std::uint32_t kMaxDepth = 24;
constexpr std::size_t kMaxNesting = 8;

// A page to visit, with what its parent implies about it.
struct Visit {
  PageId page;
  std::string parent;  // for messages, such as "page 5" or "the meta page"
  std::string bucket = {};
  std::uint32_t depth = 0;
  std::size_t nesting = 0;  // the number of enclosing buckets
  std::optional<BytesView> least = {};
  std::optional<BytesView> below = {};
};

class Walk {
 public:
  explicit Walk(const Sequence<Blob>& blocks) : blocks_(blocks) {}

  Inspection run();

 private:
  void report(PageId page, std::string what, bool fatal = true, bool torn = false) {
    out_.faults.push_back({.page = page, .text = std::move(what), .fatal = fatal, .torn = torn});
  }

  // Records a fault whose text starts with the page number.
  void blame(PageId page, std::string_view what, bool fatal = true) {
    report(page, text("page {}: {}", page.value(), what), fatal);
  }

  void blame_freelist(PageId page, std::string_view what) {
    blame(page, what, false);
    out_.faults.back().endangers_data = true;
  }

  BytesView block(PageId id) const;
  bool read_metas();
  bool check_length();
  bool mark_used(PageId id, PageKind kind, const std::string& parent, const std::string& bucket);
  std::optional<PageView> read_page(PageId id, PageKind kind, const std::string& parent,
                                    const std::string& bucket);
  void visit_tree(const Visit& visit, std::optional<std::uint32_t>& leaf_depth);
  void visit_branch(PageView page, const Visit& visit, std::optional<std::uint32_t>& leaf_depth);
  void visit_leaf(PageView page, const Visit& visit);
  void visit_bucket(BytesView name, BytesView value, const Visit& parent);
  bool keeps_promise(PageView page, const Visit& visit);
  void read_freelist();
  void find_lost_pages();

  PageInfo& info(PageId id) { return out_.pages[id.value()]; }

  std::uint64_t high_water() const { return out_.file.meta.high_water.value(); }

  const Sequence<Blob>& blocks_;
  Inspection out_;
  std::vector<Blob> pages_;           // by page ID, each joined with its overflow pages
  std::vector<std::uint8_t> listed_;  // by page ID: whether the stored freelist has it
};

BytesView Walk::block(PageId id) const {
  const Blob& bytes = blocks_[id.value()];
  return bytes.empty() ? BytesView(kZeroPage.data(), kZeroPage.size()) : bytes.view();
}

bool Walk::read_metas() {
  if (blocks_.size() < 2) {
    report(PageId(0),
           "this is not an etcd database: a bbolt file has at least two pages of 4096 bytes", true,
           true);
    return false;
  }
  const Result<Meta> first = decode_meta_page(block(PageId(0)), PageId(0));
  const Result<Meta> second = decode_meta_page(block(PageId(1)), PageId(1));
  if (!first && !second) {
    report(PageId(0),
           text("no valid meta page: {}; {}", first.error().detail, second.error().detail));
    return false;
  }
  if (!first) report(PageId(0), first.error().detail, false);
  if (!second) report(PageId(1), second.error().detail, false);
  const bool takes_second = !first || (second && second->txid > first->txid);
  out_.file.meta = takes_second ? *second : *first;
  return true;
}

// Checks that the file has every page below the high water mark.
bool Walk::check_length() {
  const std::uint64_t pages = high_water();
  if (pages < 3) {
    report(PageId(0), text("the meta page gives a page count (high water mark) of {}, but a bbolt "
                           "file has at least 3 pages",
                           pages));
    return false;
  }
  if (pages > blocks_.size()) {
    report(PageId(blocks_.size()),
           text("the bbolt file ends after {} pages, but its meta page gives a page count of {}",
                blocks_.size(), pages),
           true, true);
    return false;
  }
  for (std::uint64_t id = 2; id < pages; ++id) {
    const std::size_t size = blocks_[id].size();
    if (size == 0 || size % kPageSize == 0) continue;
    report(PageId(id),
           text("page {} of the bbolt file is truncated: it has only {} bytes", id, size), true,
           true);
    return false;
  }
  return true;
}

// Marks a page as used; false when it cannot be: outside the file, or used already.
bool Walk::mark_used(PageId id, PageKind kind, const std::string& parent,
                     const std::string& bucket) {
  if (id.value() < 2 || id.value() >= high_water()) {
    blame(id, text("{} refers to this page, but the file's data pages are numbered 2 to {}", parent,
                   high_water() - 1));
    return false;
  }
  PageInfo& page = info(id);
  if (page.kind != PageKind::Free) {
    blame(id, text("the page is used twice: with type {} in bucket {}, and with type {} below {}",
                   to_text(page.kind), quoted(page.bucket), to_text(kind), parent));
    return false;
  }
  page.kind = kind;
  page.bucket = bucket;
  return true;
}

// Marks a page and its overflow pages as used and assembles their bytes. Returns nothing on failure.
std::optional<PageView> Walk::read_page(PageId id, PageKind kind, const std::string& parent,
                                        const std::string& bucket) {
  if (!mark_used(id, kind, parent, bucket)) return std::nullopt;
  const PageView head(block(id));
  if (head.id() != id) {
    blame(id, text("the page's header has the wrong page ID {}", head.id().value()));
    return std::nullopt;
  }
  const std::uint64_t overflow = head.overflow();
  if (overflow >= high_water() - id.value()) {
    blame(id,
          text("the page declares {} overflow pages, which would extend past the end of the file",
               overflow));
    return std::nullopt;
  }
  for (std::uint64_t i = 1; i <= overflow; ++i) {
    if (!mark_used(id + i, PageKind::Overflow, text("page {}", id.value()), bucket)) {
      return std::nullopt;
    }
  }
  info(id).overflow = head.overflow();
  Blob& page = pages_[id.value()];
  if (overflow == 0 || blocks_[id.value()].size() > kPageSize) {
    page = blocks_[id.value()].empty() ? Blob(block(id)) : blocks_[id.value()];
  } else if (page = joined_row(blocks_, id.value(), overflow + 1); page.empty()) {
    Bytes joined;
    for (std::uint64_t i = 0; i <= overflow; ++i) joined.append(block(id + i));
    page = Blob(joined);
  }
  if (page.size() != (overflow + 1) * kPageSize) {
    blame(id, text("{} bytes are stored for this page and its overflow, but its header declares {} "
                   "whole pages",
                   page.size(), overflow + 1));
    return std::nullopt;
  }
  return PageView(page.view());
}

void Walk::visit_tree(const Visit& visit, std::optional<std::uint32_t>& leaf_depth) {
  const auto page = read_page(visit.page, PageKind::Leaf, visit.parent, visit.bucket);
  if (!page) return;
  PageInfo& here = info(visit.page);
  if (page->is_branch()) here.kind = PageKind::Branch;
  here.count = static_cast<std::uint32_t>(page->count());
  here.depth = visit.depth;
  if (auto fault = find_page_fault(*page, text("page {}", visit.page.value()))) {
    return report(visit.page, std::move(*fault));
  }
  if (!keeps_promise(*page, visit)) return;
  if (page->is_branch()) return visit_branch(*page, visit, leaf_depth);
  if (leaf_depth.value_or(visit.depth) != visit.depth) {
    blame(visit.page,
          text("this leaf page is at depth {}, but the bucket's other leaf pages are at depth {}",
               visit.depth, *leaf_depth));
  }
  leaf_depth = visit.depth;
  visit_leaf(*page, visit);
}

// Checks that the page's keys are within the range that its parent assigns to it.
bool Walk::keeps_promise(PageView page, const Visit& visit) {
  if (page.count() == 0) return true;
  const BytesView first = page.key(0);
  const BytesView last = page.key(page.count() - 1);
  if (visit.least && first < *visit.least) {
    blame(
        visit.page,
        text("the page's first key {} sorts before {}, the lower bound that {} gives for this page",
             quoted(first), quoted(*visit.least), visit.parent));
    return false;
  }
  if (visit.below && last >= *visit.below) {
    blame(visit.page, text("the page's last key {} does not sort before {}, the upper bound that "
                           "{} gives for this page",
                           quoted(last), quoted(*visit.below), visit.parent));
    return false;
  }
  return true;
}

void Walk::visit_branch(PageView page, const Visit& visit,
                        std::optional<std::uint32_t>& leaf_depth) {
  if (visit.depth + 1 >= kMaxDepth) {
    return blame(
        visit.page,
        text("this branch page is at depth {}, which exceeds the maximum depth of a B+tree",
             visit.depth));
  }
  for (std::size_t i = 0; i < page.count(); ++i) {
    Visit child = visit;
    child.page = page.child(i);
    child.parent = text("page {} (element {})", visit.page.value(), i);
    child.depth = visit.depth + 1;
    child.least = page.branch_key(i);
    if (i + 1 < page.count()) child.below = page.branch_key(i + 1);
    visit_tree(child, leaf_depth);
  }
}

void Walk::visit_leaf(PageView page, const Visit& visit) {
  const bool is_root_bucket = visit.nesting == 0;
  for (std::size_t i = 0; i < page.count(); ++i) {
    if (page.is_bucket(i)) {
      visit_bucket(page.leaf_key(i), page.leaf_value(i), visit);
    } else if (is_root_bucket) {
      blame(visit.page, text("row {} of the root bucket is not a bucket", quoted(page.leaf_key(i))),
            false);
    }
  }
}

void Walk::visit_bucket(BytesView name, BytesView value, const Visit& parent) {
  const std::string path =
      parent.bucket.empty() ? std::string(name) : text("{}/{}", parent.bucket, name);
  if (value.size() < kBucketHeaderSize) {
    return report(parent.page,
                  text("bucket {}: its header on page {} has {} bytes instead of {}", quoted(path),
                       parent.page.value(), value.size(), kBucketHeaderSize));
  }
  if (parent.nesting >= kMaxNesting) {
    return report(parent.page, text("bucket {} is nested {} levels deep, which exceeds the limit",
                                    quoted(path), parent.nesting + 1));
  }
  Visit visit{.page = PageId(load<std::uint64_t>(value, 0)),
              .parent = text("bucket {}", quoted(path)),
              .bucket = path,
              .nesting = parent.nesting + 1};
  if (visit.page != PageId{}) {
    std::optional<std::uint32_t> leaf_depth;
    return visit_tree(visit, leaf_depth);
  }
  visit.page = parent.page;
  const PageView page(value.substr(kBucketHeaderSize));
  const std::string what = text("bucket {} (inline on page {})", quoted(path), parent.page.value());
  if (auto fault = find_page_fault(page, what)) return report(parent.page, std::move(*fault));
  if (!page.is_leaf()) return report(parent.page, text("{}: not a leaf page", what));
  visit_leaf(page, visit);
}

void Walk::read_freelist() {
  const PageId id = out_.file.meta.freelist;
  if (id == kNoFreelist) return;
  const auto page = read_page(id, PageKind::Freelist, "the meta page", "");
  if (!page) return;
  if (page->flags() != kFreelistFlag) {
    return blame(id,
                 text("the page's flags are {:#06x}, but a freelist page must have the flags 0x10",
                      page->flags()));
  }
  // A count too large for the 16-bit header field is stored before the IDs.
  const BytesView body = page->bytes().substr(kPageHeaderSize);
  const bool is_large = page->count() == 0xFFFF;
  const std::uint64_t count = is_large ? load<std::uint64_t>(body, 0) : page->count();
  const std::uint64_t begin = is_large ? 1 : 0;
  if (count > body.size() / 8 - begin) {
    return blame_freelist(
        id, text("a freelist of {} pages does not fit into its {} bytes", count, body.size()));
  }
  info(id).count = static_cast<std::uint32_t>(count);
  listed_.assign(high_water(), 0);
  std::uint64_t before = 0;
  for (std::uint64_t i = begin; i < begin + count; ++i) {
    const auto free = load<std::uint64_t>(body, i * 8);
    if (free <= before || free < 2 || free >= high_water()) {
      blame_freelist(id, text("the freelist lists page {} after page {}, but it must list data "
                              "pages of this file in ascending order",
                              free, before));
      continue;
    }
    before = free;
    listed_[free] = 1;
    if (info(PageId(free)).kind == PageKind::Free) continue;
    blame_freelist(
        PageId(free),
        text("the freelist lists this page as free, but it is in use with type {} in bucket {}",
             to_text(info(PageId(free)).kind), quoted(info(PageId(free)).bucket)));
  }
}

void Walk::find_lost_pages() {
  if (listed_.empty()) return;
  for (std::uint64_t id = 2; id < high_water(); ++id) {
    if (info(PageId(id)).kind != PageKind::Free || listed_[id] != 0) continue;
    blame(PageId(id), "the page is neither reachable from the root nor in the freelist", false);
  }
}

Inspection Walk::run() {
  if (!read_metas() || !check_length()) return std::move(out_);
  pages_.resize(high_water());
  out_.pages.resize(high_water());
  for (std::uint64_t id = 0; id < high_water(); ++id) out_.pages[id].id = PageId(id);
  for (std::uint64_t id = 0; id < 2; ++id) {
    out_.pages[id].kind = PageKind::Meta;
    pages_[id] = Blob(block(PageId(id)).substr(0, kPageSize));
  }
  std::optional<std::uint32_t> leaf_depth;
  visit_tree({.page = out_.file.meta.root, .parent = "the meta page"}, leaf_depth);
  read_freelist();
  find_lost_pages();
  for (Blob& page : pages_) out_.file.pages.push_back(std::move(page));
  const bool is_readable =
      std::ranges::none_of(out_.faults, [](const Fault& fault) { return fault.fatal; });
  if (is_readable) out_.file.roots = CopyOnWrite<BucketRoots>(read_bucket_roots(out_.file));
  return std::move(out_);
}

}  // namespace

std::string_view to_text(PageKind kind) {
  switch (kind) {
    case PageKind::Meta: return "meta";
    case PageKind::Freelist: return "freelist";
    case PageKind::Branch: return "branch";
    case PageKind::Leaf: return "leaf";
    case PageKind::Overflow: return "overflow";
    case PageKind::Free: return "free";
  }
  return "";
}

Inspection inspect(const Sequence<Blob>& blocks) {
  return Walk(blocks).run();
}

Result<Inspection> inspect_readable(const Sequence<Blob>& blocks) {
  Inspection out = inspect(blocks);
  for (const Fault& fault : out.faults) {
    if (fault.fatal) return fail(fault.torn ? Errc::Torn : Errc::Corrupt, fault.text);
  }
  return out;
}

}  // namespace orrery::backend
