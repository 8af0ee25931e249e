// Writes recorded values (base/probes/recording.h) under the names that the views use: w1, n2, L1, 1.3 s, Synced.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "base/probes/recording.h"
#include "narration/watcher_owners.h"
#include "sim/world.h"
#include "trace/lease_names.h"

namespace orrery::debugger {

// A variable or a part of one, as the debugger shows it.
struct ShownValue {
  std::string name;
  std::string text = {};  // of a struct, empty unless it has a name of its own
  std::string was = {};   // set if the current line changed it
  std::vector<ShownValue> parts = {};
  const probes::ValueCopy* recorded = nullptr;  // not state: points into the recording or `keeper`
  std::optional<std::uint32_t> set_by = {};     // the event of this step that last assigned it
  std::string earlier = {};                     // if it is unknown, its last value that was known
  std::size_t unread = 0;                       // the items of a list that follow its parts
  bool has_keys = false;                        // it is a map, whose parts are named by their keys
  std::vector<std::uint32_t> positions = {};    // from its owner to it (ValueCopy::position)
  std::shared_ptr<const void> keeper = {};      // never compared

  bool is_unknown() const { return recorded->shape == probes::ValueCopy::Shape::Unknown; }
};

// "raft.term" or "progress[n2]". `path` is the owner's, and may be empty.
std::string path_of_part(const std::string& path, const ShownValue& owner, const ShownValue& part);
// What `print` shows: a line for the value, or one for each of its parts.
std::string printed_value(const ShownValue& value);

// Its own text, or else its first parts that are set: "type App, to n2, term 2, …".
std::string summary_of(const ShownValue& value, std::size_t max_length = 40);

class ValueNamer {
 public:
  // A watcher has its name in one of the two worlds. Both must outlive this object.
  ValueNamer(const sim::World& before, const sim::World& after, std::uint32_t member)
      : before_(before), after_(after), member_(member) {}

  // Nothing if the value has nothing to show.
  std::optional<ShownValue> shown(const probes::ValueCopy& value);

 private:
  void add_parts(ShownValue& value);
  std::string text_of(const probes::ValueCopy& value);
  std::string number_text(const probes::ValueCopy& value);
  std::string name_of_struct(const probes::ValueCopy& value);
  std::string name_of_watcher(std::span<const probes::ValueCopy> fields);
  std::string name_of(const watch::WatcherKey& key);
  const std::string& enumerator(const probes::ValueCopy& value);

  const sim::World& before_;  // not state: lives for one step
  const sim::World& after_;   // not state: the same
  std::uint32_t member_;
  std::optional<trace::LeaseNames> leases_;
  narration::WatcherOwners owners_before_{before_, member_};
  narration::WatcherOwners owners_after_{after_, member_};
  bool is_in_map_ = false;
  std::map<std::pair<std::string_view, std::int64_t>, std::string> enumerators_;
};

}  // namespace orrery::debugger
