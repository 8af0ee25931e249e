// Resolves the selected entry, revision, watcher or range into its counterparts, so that each of the
// debugger's views can highlight its own part of the same write.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "base/containers/range_search.h"
#include "gui/scene/base/scene.h"

namespace orrery::scene {

// Ref::number of a Ref::Kind::Watcher that stands for the watcher's whole range.
inline constexpr std::uint64_t kWholeRange = 1;

struct SelectionLinks {
  // For a watcher or a range, these describe the latest write in it.
  std::uint64_t entry = 0;
  std::int64_t revision = 0;  // on the shown member
  std::vector<Blob> keys = {};
  // Set only if a watcher or a range is selected.
  std::optional<Interval> range = {};
  std::optional<watch::WatcherKey> watcher = {};  // on the shown member; unset for a range

  bool has_key(BytesView key) const;
  bool has_watcher(watch::WatcherKey watcher_key, const watch::Watcher& one) const;
};

SelectionLinks link_selection(const Scene& scene);

// The watcher that the sentence above the picture is about, if the shown member has it.
std::optional<watch::WatcherKey> watcher_of_sentence(const Scene& scene);

}  // namespace orrery::scene
