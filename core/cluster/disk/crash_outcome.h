// CrashOutcome specifies which unsynced writes and directory changes survive a simulated crash. A file's unsynced
// changes are divided into pieces in write order: one per 512-byte sector written and one per size change. A crash
// keeps none, all, a prefix (a torn write) or any chosen subset. Directory changes are journaled, so a prefix of them
// survives. The text form is a default followed by exceptions: `torn:3 member/snap/db=all names=2`.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/containers/tagged_union.h"
#include "base/field_reflection.h"
#include "base/result.h"

namespace orrery::disk {

struct KeepNone {
  template <class F>
  void fields(F&&) const {}

  friend bool operator==(const KeepNone&, const KeepNone&) = default;
};

struct KeepAll {
  template <class F>
  void fields(F&&) const {}

  friend bool operator==(const KeepAll&, const KeepAll&) = default;
};

// Keeps the first `pieces` unsynced pieces, in the order in which they were written.
struct KeepTorn {
  std::uint32_t pieces = 0;

  ORRERY_FIELDS(pieces);

  friend bool operator==(const KeepTorn&, const KeepTorn&) = default;
};

struct KeepChosen {
  std::vector<std::uint32_t> pieces;  // their numbers, ascending

  ORRERY_FIELDS(pieces);

  friend bool operator==(const KeepChosen&, const KeepChosen&) = default;
};

using Keep = OneOf<KeepNone, KeepAll, KeepTorn, KeepChosen>;

bool keeps(const Keep& keep, std::uint32_t piece);

struct CrashOutcome {
  Keep writes;  // what survives in the files that are not listed below
  std::vector<std::pair<std::string, Keep>> files;  // what survives in particular files, by path
  // How many directory changes survive. If unset, all do when `writes` keeps everything, and none otherwise.
  std::optional<std::uint32_t> names;

  const Keep& of_file(std::string_view path) const;

  ORRERY_FIELDS(writes, files, names);

  friend bool operator==(const CrashOutcome&, const CrashOutcome&) = default;
};

// "none", "all", "torn:3", "pieces:0+2".
std::string to_text(const Keep& keep);
std::string to_text(const CrashOutcome& survivors);
// Reads what to_text wrote; the empty text is "none".
Result<CrashOutcome> parse_survivors(std::string_view input);

}  // namespace orrery::disk
