#include "real_etcd/diagnose/key_differences.h"

#include <algorithm>
#include <array>
#include <cstdint>
#include <map>
#include <utility>

#include "base/text.h"
#include "proto/codec.h"
#include "proto/mvccpb.h"
#include "real_etcd/diagnose/differing_key_scan.h"
#include "real_etcd/diagnose/log_entry_key_changes.h"

namespace orrery::diagnose {
namespace {

constexpr std::size_t kShownRows = 20;
constexpr std::size_t kShownBytes = 30;  // of a value
constexpr std::uint64_t kWitnessEntries =
    50'000;  // the newest: older values have been overwritten, or are few
constexpr std::int64_t kEver = INT64_MAX;

// A member's current view of a key, including the entries at the end of its log.
struct Cell {
  bool is_there = false;
  bool is_clear = true;  // false: a transaction in the log may have changed it
  Bytes value = {};
  std::int64_t revision = 0;  // 0 = its store has no row of it
  Index entry = {};           // the entry, if the store has not applied it; otherwise 0
  bool is_agreed = true;      // as far as the log knows
  Bytes row = {};

  bool says_the_same(const Cell& other) const {
    return is_there == other.is_there && value == other.value && is_clear == other.is_clear;
  }
};

using Cells = std::map<Bytes, Cell, std::less<>>;

// The last committed entries may not be marked as committed yet although they were acknowledged, so they count too.
std::vector<LogChange> pending_changes(const DirectoryScan& one) {
  if (one.log.last <= one.store.applied) return {};
  return changes_in(entries_between(one.disk, one.store.applied + 1, one.log.last));
}

void overlay(const LogChange& change, Bytes const& key, Index agreed, Cell& cell) {
  if (!change.is_of(key)) return;
  cell.entry = change.entry;
  cell.is_agreed = change.entry <= agreed;
  cell.is_clear = change.kind != LogChange::Kind::Perhaps;
  if (!cell.is_clear) return;
  cell.is_there = change.kind == LogChange::Kind::Put;
  cell.value = change.value;
}

Cells cells_of(const DirectoryScan& one, const std::set<Bytes, std::less<>>& keys,
               const std::vector<LogChange>& pending) {
  Cells out;
  const KeyStates states = states_of(one, keys, kEver);
  for (const Bytes& key : keys) {
    Cell& cell = out[key];
    if (const auto found = states.find(key); found != states.end()) {
      const auto kv = mvccpb::decode<mvccpb::KeyValue>(found->second.row);
      cell.revision = found->second.revision;
      cell.is_there = !found->second.is_deleted;
      if (kv && cell.is_there) cell.value = Bytes(kv->value.view());
      cell.row = Bytes(found->second.row);
    }
    for (const LogChange& change : pending) overlay(change, key, committed(one), cell);
  }
  return out;
}

std::string shown(BytesView value) {
  if (value.size() <= kShownBytes) return quoted(value);
  return quoted(value.substr(0, kShownBytes)) + "...";
}

std::string when_written(const Cell& cell) {
  const char* const perhaps = cell.is_agreed ? "" : ", perhaps";
  if (cell.entry != Index(0)) return text(" at entry {}{}", cell.entry.value(), perhaps);
  if (cell.revision != 0) return text(" at {}", cell.revision);
  return "";
}

std::string describe_cell(const Cell& cell) {
  if (!cell.is_clear) return text("a transaction at entry {}", cell.entry.value());
  const std::string when = when_written(cell);
  if (cell.is_there) return shown(cell.value) + when;
  return when.empty() ? "-" : "deleted" + when;
}

std::vector<const DirectoryScan*> representatives_of(std::span<const DirectoryScan> members,
                                                     const AgreementGroups& agreement_groups) {
  std::vector<const DirectoryScan*> out;
  out.reserve(agreement_groups.sides.size());
  for (const auto& side : agreement_groups.sides) out.push_back(&members[side.front()]);
  return out;
}

using Puts = std::map<Bytes, LogChange, std::less<>>;

// Returns each key's last put among the newest log entries that the store has applied.
Puts last_puts(const DirectoryScan& one) {
  const std::uint64_t to = one.store.applied.value();
  const Index from(to - std::min(to, kWitnessEntries) + 1);
  Puts out;
  for (LogChange& change : changes_in(entries_between(one.disk, from, Index(to)))) {
    if (change.kind == LogChange::Kind::Put) {
      out[change.key] = std::move(change);
    } else {
      std::erase_if(out, [&](const auto& put) { return change.is_of(put.first); });
    }
  }
  return out;
}

// Only a member that still has its log can show which store is wrong.
std::vector<const DirectoryScan*> witnesses_with_logs(std::span<const DirectoryScan> members,
                                                      const AgreementGroups& agreement_groups) {
  std::vector<const DirectoryScan*> both = representatives_of(members, agreement_groups);
  for (std::size_t i = 0; i < both.size(); ++i) {
    for (const std::size_t member : agreement_groups.sides[i]) {
      if (both[i]->log.entries.empty()) both[i] = &members[member];
    }
  }
  return both;
}

}  // namespace

KeyTable key_table(std::span<const DirectoryScan> members,
                   const AgreementGroups& agreement_groups) {
  KeyTable out;
  if (agreement_groups.sides.size() < 2) return out;
  std::set<Bytes, std::less<>> keys =
      unlike_rows(representatives_of(members, agreement_groups), kEver).keys;
  std::vector<std::vector<LogChange>> pending;
  for (const DirectoryScan& one : members) {
    out.members.push_back(one.name);
    pending.push_back(pending_changes(one));
    for (const LogChange& change : pending.back()) keys.insert(change.key);
  }
  std::vector<Cells> cells;
  cells.reserve(members.size());
  for (std::size_t i = 0; i < members.size(); ++i) {
    cells.push_back(cells_of(members[i], keys, pending[i]));
  }
  for (const Bytes& key : keys) {
    const Cell& first = cells[agreement_groups.sides.front().front()][key];
    const auto differs = [&](const auto& side) {
      return !cells[side.front()][key].says_the_same(first);
    };
    const auto is_rewritten = [&](const auto& side) {
      return cells[side.front()][key].is_there && cells[side.front()][key].row != first.row;
    };
    if (std::ranges::none_of(agreement_groups.sides, differs)) {
      if (std::ranges::any_of(agreement_groups.sides, is_rewritten)) ++out.rewritten;
      continue;
    }
    if (++out.differing > kShownRows) continue;
    KeyRow row{.key = key, .cells = {}};
    for (Cells& one : cells) row.cells.push_back(describe_cell(one[key]));
    out.rows.push_back(std::move(row));
  }
  return out;
}

std::optional<InconsistentGroup> witness_of(std::span<const DirectoryScan> members,
                                            const AgreementGroups& agreement_groups) {
  if (agreement_groups.sides.size() != 2 || agreement_groups.parting.entry != Index(0))
    return std::nullopt;
  const std::vector<const DirectoryScan*> both = witnesses_with_logs(members, agreement_groups);
  const std::array<Puts, 2> puts{last_puts(*both[0]), last_puts(*both[1])};
  std::set<Bytes, std::less<>> keys;
  for (const auto& [key, change] : puts[0]) {
    if (puts[1].contains(key)) keys.insert(key);
  }
  const std::array<Cells, 2> held{cells_of(*both[0], keys, {}), cells_of(*both[1], keys, {})};
  std::optional<InconsistentGroup> out;
  for (const Bytes& key : keys) {
    const auto fits = [&](std::size_t i) {
      const Cell& cell = held[i].at(key);
      return cell.is_there && cell.value == puts[i].at(key).value;
    };
    if (fits(0) == fits(1)) continue;
    const std::size_t inconsistent_group = fits(0) ? 1 : 0;
    // Each group contradicts its own log for some key, so neither can be singled out.
    if (out && out->inconsistent_group != inconsistent_group) return std::nullopt;
    if (out) continue;
    const LogChange& change = puts[inconsistent_group].at(key);
    out = InconsistentGroup{
        .summary =
            text("entry {} of its own log puts {} = {}, but its store has {}", change.entry.value(),
                 shown(key), shown(change.value), describe_cell(held[inconsistent_group].at(key))),
        .inconsistent_group = inconsistent_group};
  }
  return out;
}

}  // namespace orrery::diagnose
