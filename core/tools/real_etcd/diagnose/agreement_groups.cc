#include "real_etcd/diagnose/agreement_groups.h"

#include <algorithm>
#include <array>

#include "base/containers/counting.h"
#include "real_etcd/diagnose/differing_key_scan.h"

namespace orrery::diagnose {
namespace {

// An index and term identify an entry uniquely, whether or not it is committed.
bool is_conflict(const DirectoryScan& a, const DirectoryScan& b, Index at) {
  if (a.log.mark(at).term == b.log.mark(at).term) return true;
  return std::min(committed(a), committed(b)) >= at;
}

std::optional<Index> first_conflict(const DirectoryScan& a, const DirectoryScan& b) {
  if (a.log.entries.empty() || b.log.entries.empty()) return std::nullopt;
  const Index last = std::min(a.log.last, b.log.last);
  for (Index at = std::max(a.log.first, b.log.first); at <= last; ++at) {
    if (a.log.mark(at) == b.log.mark(at)) continue;
    return is_conflict(a, b, at) ? std::optional(at) : std::nullopt;
  }
  return std::nullopt;
}

// The state of a key is unknown if a compaction may have removed all its records.
bool is_known(const DirectoryScan& one, const KeyState* state, std::int64_t at) {
  return state != nullptr || scheduled_compaction(one.store) <= at;
}

const KeyState* find(const KeyStates& states, BytesView key) {
  const auto found = states.find(key);
  return found == states.end() ? nullptr : &found->second;
}

bool is_there(const KeyState* state) {
  return state != nullptr && !state->is_deleted;
}

// A store that is a prefix of another is only behind if the entries that it has yet to apply can make up the rest.
bool can_reach(const DirectoryScan& from, const DirectoryScan& to) {
  const std::int64_t missing = to.store.revision - from.store.revision;
  const auto entries = static_cast<std::int64_t>(to.store.applied - from.store.applied);
  return missing >= 0 && missing <= entries;
}

// Returns the first revision that one store has and that replaying the log cannot give the other, or 0.
std::int64_t unreachable_revision(const DirectoryScan& a, const DirectoryScan& b) {
  if (!a.store.is_readable || !b.store.is_readable) return 0;
  if (a.store.applied <= b.store.applied ? can_reach(a, b) : can_reach(b, a)) return 0;
  return std::min(a.store.revision, b.store.revision) + 1;
}

// A member that is consistent with several groups has not reached the point where they diverge.
void assign_to_group(std::span<const DirectoryScan> members, std::size_t member,
                     AgreementGroups& agreement_groups) {
  Which fitting;
  for (std::size_t i = 0; i < agreement_groups.sides.size(); ++i) {
    if (!parting_of(members[agreement_groups.sides[i].front()], members[member]))
      fitting.push_back(i);
  }
  if (fitting.size() == 1) agreement_groups.sides[fitting.front()].push_back(member);
  if (fitting.size() > 1) agreement_groups.behind.push_back(member);
  if (fitting.empty()) agreement_groups.sides.push_back({member});
}

}  // namespace

std::int64_t difference_of_stores(const DirectoryScan& a, const DirectoryScan& b) {
  const std::int64_t at = std::min(a.store.revision, b.store.revision);
  const std::array<const DirectoryScan*, 2> both{&a, &b};
  const DifferingRecords unlike = unlike_rows(both, at);
  if (unlike.first != 0) return unlike.first;
  const KeyStates of_a = states_of(a, unlike.keys, at);
  const KeyStates of_b = states_of(b, unlike.keys, at);
  std::int64_t out = 0;
  for (const Bytes& key : unlike.keys) {
    const KeyState* const in_a = find(of_a, key);
    const KeyState* const in_b = find(of_b, key);
    if (!is_known(a, in_a, at) || !is_known(b, in_b, at)) continue;
    if (!is_there(in_a) && !is_there(in_b)) continue;
    if (is_there(in_a) && is_there(in_b) && *in_a == *in_b) continue;
    const std::int64_t revision =
        std::max(in_a == nullptr ? 0 : in_a->revision, in_b == nullptr ? 0 : in_b->revision);
    if (out == 0 || revision < out) out = revision;
  }
  return out;
}

std::optional<DivergencePoint> parting_of(const DirectoryScan& a, const DirectoryScan& b) {
  const auto entry = first_conflict(a, b);
  std::int64_t revision = difference_of_stores(a, b);
  if (!entry && revision == 0) revision = unreachable_revision(a, b);
  if (!entry && revision == 0) return std::nullopt;
  return DivergencePoint{
      .entry = entry.value_or(Index(0)),
      .is_in_one_term = entry && a.log.mark(*entry).term == b.log.mark(*entry).term,
      .revision = revision};
}

AgreementGroups agreement_groups_of(std::span<const DirectoryScan> members) {
  Which order = counting(members.size());
  std::ranges::stable_sort(order, std::greater(),
                           [&](std::size_t i) { return committed(members[i]); });
  // Place the members that define a group first, because a lagging member may seem to match only the first group
  // until the others exist.
  Which representatives;
  for (const std::size_t member : order) {
    const bool is_new = std::ranges::all_of(representatives, [&](std::size_t founder) {
      return parting_of(members[founder], members[member]).has_value();
    });
    if (is_new) representatives.push_back(member);
  }
  AgreementGroups out;
  for (const std::size_t member : representatives) out.sides.push_back({member});
  for (const std::size_t member : order) {
    if (!is_among(representatives, member)) assign_to_group(members, member, out);
  }
  if (out.sides.size() > 1) {
    std::ranges::stable_sort(out.sides, std::less(), [](const auto& side) { return side.front(); });
    out.parting = parting_of(members[out.sides[0].front()], members[out.sides[1].front()])
                      .value_or(DivergencePoint());
  }
  return out;
}

}  // namespace orrery::diagnose
