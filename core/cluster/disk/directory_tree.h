// DirectoryTree models the directory tree of a simulated disk: the visible tree, the durable tree, and the journal of
// changes between them. As in a journaling file system, making one change durable makes all earlier ones durable. A
// directory exists while it contains a file, and renaming it renames everything below it atomically.
//   differs: unlike the real file system under etcd, Orrery's simulated disk has no empty directories or hard links.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/containers/ordered_map.h"
#include "base/containers/sequence.h"
#include "base/containers/tagged_union.h"
#include "base/field_reflection.h"
#include "base/strong_types.h"

namespace orrery::disk {

// Identifies a file independently of its name. Numbers are never reused.
using Inode = Strong<struct InodeTag>;

struct Linked {
  std::string path;
  Inode inode;

  ORRERY_FIELDS(path, inode);

  friend bool operator==(const Linked&, const Linked&) = default;
};

struct Unlinked {
  std::string path;

  ORRERY_FIELDS(path);

  friend bool operator==(const Unlinked&, const Unlinked&) = default;
};

// The rename of a file, or of a directory with every file below it.
struct Renamed {
  std::string from;
  std::string to;

  ORRERY_FIELDS(from, to);

  friend bool operator==(const Renamed&, const Renamed&) = default;
};

using NameChange = OneOf<Linked, Unlinked, Renamed>;
using NameMap = OrderedMap<std::string, Inode>;

// A rename that only an fsync of its directory makes durable. POSIX promises no more for any rename, although
// journaling file systems usually do more.
struct UnorderedRename {
  std::string from;
  std::string to;
  Inode inode;
  std::optional<Inode> replaced;  // what `to` named before

  ORRERY_FIELDS(from, to, inode, replaced);

  friend bool operator==(const UnorderedRename&, const UnorderedRename&) = default;
};

class DirectoryTree {
 public:
  std::optional<Inode> find(std::string_view path) const;
  // Reports whether the path is a file, or a directory with a file somewhere below it.
  bool exists(std::string_view path) const;
  // Returns the sorted names of the files directly in `dir` that have the suffix.
  std::vector<std::string> list(std::string_view dir, std::string_view suffix) const;
  std::vector<std::string> below(std::string_view dir) const;

  void change(NameChange change);
  // Renames a file so that settle_unordered() can take it back until sync_dir, whatever else is synced. Only the last
  // such rename is remembered. requires: find(from)
  void rename_unordered(const std::string& from, const std::string& to);
  // Ends a crash: the unordered rename is undone if `is_lost`, unless a later change of its target survived.
  void settle_unordered(bool is_lost);
  // Models fsync on a file, which makes the changes that led to its name durable.
  void sync_file(std::string_view path);
  // Models fsync on a directory, which makes the changes directly in it durable.
  void sync_dir(std::string_view dir);
  // Keeps the first `survivors` changes of the journal, and loses the others.
  void crash(std::size_t survivors);

  const NameMap& cached() const { return cached_; }

  const NameMap& durable() const { return durable_; }

  const Sequence<NameChange>& journal() const { return journal_; }

  // Returns the file that the last unordered rename replaced, which a crash can bring back.
  std::optional<Inode> replaced_file() const {
    return unordered_ ? unordered_->replaced : std::nullopt;
  }

  template <class F>
  void fields(F&& f) const {
    f("cached_", cached_), f("durable_", durable_), f("journal_", journal_);
    if (unordered_) f("unordered_", *unordered_);
  }

  friend bool operator==(const DirectoryTree&, const DirectoryTree&) = default;

 private:
  void commit(std::size_t count);

  NameMap cached_;
  NameMap durable_;
  Sequence<NameChange> journal_;  // the changes from durable_ to cached_
  std::optional<UnorderedRename> unordered_;
};

}  // namespace orrery::disk
