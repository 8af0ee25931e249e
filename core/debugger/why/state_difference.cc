#include "why/state_difference.h"

#include <algorithm>
#include <array>
#include <map>
#include <span>
#include <type_traits>
#include <utility>

#include "base/strings/plural.h"
#include "base/text.h"
#include "narration/key_and_entry_format.h"

namespace orrery::explain {
namespace {

// One field or item of a value.
struct StatePart {
  std::string name = {};  // ".commit", "[k1]"
  Digest digest = 0;
  std::string value = {};  // empty for a struct
  bool is_container = false;
};

using StatePath = std::vector<std::size_t>;

template <class T>
concept HasOwnText = requires(const T& value) {
  { to_text(value) } -> std::convertible_to<std::string_view>;
};

template <class T>
concept IsPairLike = requires(const T& value) {
  value.first;
  value.second;
};

template <class T>
concept IsOptionalLike = requires(const T& value) { value.has_value(); };

template <class T>
concept IsBoxed = requires(const T& value) { value.same_box(value); };

template <class T>
constexpr bool kIsStrongNumber = false;
template <class Tag, class Rep>
constexpr bool kIsStrongNumber<Strong<Tag, Rep>> = true;

template <class T>
constexpr bool kIsBytes = std::is_convertible_v<const T&, std::string_view>;

// "{2, 7 deleted}"
std::string revisions_text(const mvcc::KeyIndex& index) {
  std::vector<std::string> out;
  std::size_t generations = 0;
  for (const mvcc::Generation& generation : index.generations()) {
    for (const mvcc::Revision& one : generation.revisions) out.push_back(std::to_string(one.main));
    if (++generations < index.generations().size() && !out.empty()) out.back() += " deleted";
  }
  return "{" + joined(out, ", ") + "}";
}

// For the types that value_text has no rule for.
template <class T>
std::string fallback_text(const T& value) {
  if constexpr (HasOwnText<T>) {
    return std::string(to_text(value));
  } else if constexpr (std::is_enum_v<T>) {
    return std::to_string(static_cast<int>(value));
  } else if constexpr (StdRange<T>) {
    return value.size() == 0 ? "empty" : count_text(value.size(), "item");
  } else {
    return {};
  }
}

template <class T>
std::string value_text(const T& value) {
  if constexpr (std::is_same_v<T, bool>) {
    return value ? "true" : "false";
  } else if constexpr (std::is_integral_v<T>) {
    return std::to_string(value);
  } else if constexpr (std::is_same_v<T, Nanos>) {
    return narration::time_text(value);
  } else if constexpr (std::is_same_v<T, NodeId> || std::is_same_v<T, LeaseId>) {
    return text("{:x}", value.value());
  } else if constexpr (kIsStrongNumber<T>) {
    return std::to_string(value.value());
  } else if constexpr (kIsBytes<T>) {
    return std::string_view(value).empty() ? "empty" : narration::shown_key(value);
  } else if constexpr (IsOptionalLike<T>) {
    return value ? value_text(*value) : "none";
  } else if constexpr (std::is_same_v<T, raftpb::Message> || std::is_same_v<T, server::Payload>) {
    return server::describe(value);
  } else if constexpr (std::is_same_v<T, Error>) {
    return narration::describe_error(value);
  } else if constexpr (std::is_same_v<T, mvcc::KeyIndex>) {
    return revisions_text(value);
  } else if constexpr (kIsChoice<T>) {
    return {};
  } else {
    return fallback_text(value);
  }
}

// Lists the parts of the value that `path` leads to. A field list may pass temporaries, so nothing points into a value
// afterwards, and each level of the search walks down from the root again.
struct PartLister {
  std::span<const std::size_t> path;
  std::vector<StatePart>* parts;
  std::size_t* seen;

  template <class T>
  void operator()(const char* name, const T& value) const {
    add(".", name, value);
  }

  template <class T>
  void add(const char* opening, std::string_view name, const T& value) const {
    if (path.empty()) {
      keep(opening, name, digest_of(value), value_text(value), StdRange<T> && !kIsBytes<T>);
    } else if ((*seen)++ == path.front()) {
      std::size_t seen_below = 0;
      PartLister{path.subspan(1), parts, &seen_below}.open(value);
    }
  }

  void keep(std::string_view opening, std::string_view name, Digest digest, std::string value,
            bool is_container) const {
    const bool is_field = opening == ".";
    if (is_field && name.ends_with('_')) name.remove_suffix(1);
    parts->push_back({.name = text("{}{}{}", opening, name, is_field ? "" : "]"),
                      .digest = digest,
                      .value = std::move(value),
                      .is_container = is_container});
  }

  template <class T>
  void open(const T& value) const {
    if constexpr (kIsBytes<T> || kIsStrongNumber<T>) {
      return;
    } else if constexpr (IsOptionalLike<T>) {
      if (value) open(*value);
    } else if constexpr (IsBoxed<T>) {
      open(*value);
    } else if constexpr (kIsChoice<T>) {
      visit([this](const auto& held) { this->open(held); }, value);
    } else if constexpr (StdRange<T>) {
      open_range(value);
    } else if constexpr (HasFields<T>) {
      value.fields(*this);
    }
  }

  template <class Range>
  void open_range(const Range& range) const {
    std::size_t i = 0;
    for (const auto& item : range) {
      std::string name = std::to_string(i++);
      if constexpr (IsPairLike<std::remove_cvref_t<decltype(item)>>) {
        if (std::string key = value_text(item.first); !key.empty()) name = std::move(key);
        add("[", name, item.second);
      } else {
        add("[", name, item);
      }
    }
  }
};

struct StateRoot {
  const server::Member* member = nullptr;  // not state; null for the network
  const sim::Network* network = nullptr;   // not state
};

std::vector<StatePart> parts_at(const StateRoot& root, const StatePath& path) {
  std::vector<StatePart> out;
  std::size_t seen = 0;
  const PartLister lister{path, &out, &seen};
  if (root.member == nullptr) {
    for (const auto& [id, channel] : root.network->channels()) {
      std::vector<server::Payload> payloads;
      for (const sim::InFlight& one : channel.queue) payloads.push_back(one.payload);
      lister.add(".", "messages " + sim::to_text(id), payloads);
    }
    return out;
  }
  lister("status", root.member->status());
  if (root.member->up()) root.member->running().fields(lister);
  lister("disk", root.member->disk());
  lister("faults", root.member->faults());
  return out;
}

// A replicated state says more than the bookkeeping that follows from it.
constexpr auto kPreferredParts = std::to_array<std::string_view>(
    {".status", ".store", ".lessor", ".auth", ".membership", ".consistent", ".consistent_in_tx",
     ".watches", ".raft", ".current_revision", ".term", ".vote", ".role", ".log", ".committed",
     ".error"});

std::size_t rank_of(const StatePart& part) {
  return static_cast<std::size_t>(std::ranges::find(kPreferredParts, part.name) -
                                  kPreferredParts.begin());
}

constexpr std::size_t kAbsent = SIZE_MAX;

// The indexes of a part that differs, on both sides.
std::optional<std::pair<std::size_t, std::size_t>> differing_part(
    const std::vector<StatePart>& here, const std::vector<StatePart>& there) {
  std::map<std::string_view, std::size_t> unmatched;
  for (std::size_t j = 0; j < there.size(); ++j) unmatched.emplace(there[j].name, j);
  std::optional<std::pair<std::size_t, std::size_t>> best;
  for (std::size_t i = 0; i < here.size(); ++i) {
    const auto twin = unmatched.extract(here[i].name);
    const std::size_t j = twin.empty() ? kAbsent : twin.mapped();
    if (j != kAbsent && here[i].digest == there[j].digest) continue;
    if (!best || rank_of(here[i]) < rank_of(here[best->first])) best = {i, j};
  }
  if (!best && !unmatched.empty()) best = {kAbsent, unmatched.begin()->second};
  return best;
}

// One side of the search.
struct StateSide {
  StateRoot root;
  StatePath path = {};
  StatePart part = {};
  bool is_absent = false;

  void enter(const std::vector<StatePart>& parts, std::size_t index) {
    is_absent = index == kAbsent;
    part = is_absent ? StatePart{} : parts[index];
    path.push_back(index);
  }

  // A struct is shown by its first fields.
  std::string shown() const {
    constexpr std::size_t kMaxFields = 3;
    constexpr std::size_t kMaxLength = 70;
    if (is_absent) return "missing";
    if (!part.value.empty()) return narration::cut(part.value, kMaxLength);
    std::vector<std::string> fields;
    for (const StatePart& one : parts_at(root, path)) {
      if (one.value.empty() || fields.size() == kMaxFields) continue;
      fields.push_back(text("{} {}", one.name.substr(1), one.value));
    }
    return fields.empty() ? "present"
                          : "{" + narration::cut(joined(fields, ", "), kMaxLength) + "}";
  }
};

std::optional<StateDifference> descend(StateSide here, StateSide there) {
  constexpr std::size_t kMaxReadable = 30;  // in a longer text, the difference is hard to find
  StateDifference out;
  for (;;) {
    const std::vector<StatePart> own = parts_at(here.root, here.path);
    const std::vector<StatePart> other = parts_at(there.root, there.path);
    const auto differing = differing_part(own, other);
    if (!differing) break;
    here.enter(own, differing->first);
    there.enter(other, differing->second);
    out.path += here.is_absent ? there.part.name : here.part.name;
    const bool says_it = !here.part.is_container && here.part.value != there.part.value &&
                         here.part.value.size() <= kMaxReadable;
    if (here.is_absent || there.is_absent || says_it) break;
  }
  if (out.path.empty()) return std::nullopt;
  out.path.erase(0, 1);
  out.here = here.shown();
  out.with_fix = there.shown();
  if (out.path.starts_with("backend.batch[")) {
    // A batch records a deletion as a row without a value.
    if (out.here == "none") out.here = "a pending deletion";
    if (out.with_fix == "none") out.with_fix = "a pending deletion";
  }
  if (out.here == out.with_fix) out.with_fix = "different";
  return out;
}

}  // namespace

std::optional<StateDifference> find_state_difference(const sim::World& here,
                                                     const sim::World& with_fix) {
  for (std::uint32_t no = 1; no <= std::min(here.member_count(), with_fix.member_count()); ++no) {
    if (here.member_digest(no) == with_fix.member_digest(no)) continue;
    auto found = descend({{.member = &here.member(no)}}, {{.member = &with_fix.member(no)}});
    if (!found) continue;
    found->member = no;
    return found;
  }
  return descend({{.network = &here.network()}}, {{.network = &with_fix.network()}});
}

}  // namespace orrery::explain
