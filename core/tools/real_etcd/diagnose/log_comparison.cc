#include "real_etcd/diagnose/log_comparison.h"

#include <algorithm>

#include "base/text.h"
#include "real_etcd/diagnose/log_entry_key_changes.h"

namespace orrery::diagnose {
namespace {

constexpr std::uint64_t kBefore = 3;
constexpr std::uint64_t kEntriesFromDivergence = 3;  // including the first entry that differs

std::vector<ComparedEntry> cells_of(const DirectoryScan& one, Index parting) {
  std::vector<ComparedEntry> out;
  if (one.log.first == Index(0) || one.log.entries.empty()) return out;
  const std::uint64_t from = parting.value() - std::min(parting.value() - 1, kBefore);
  const std::uint64_t to = parting.value() + kEntriesFromDivergence - 1;
  for (Index at(std::max(from, one.log.first.value())); at <= std::min(one.log.last, Index(to));
       ++at) {
    out.push_back({.entry = at,
                   .term = one.log.mark(at).term,
                   .summary = at == parting ? describe_entry(one, at) : ""});
  }
  return out;
}

}  // namespace

LogComparison strips_of(std::span<const DirectoryScan> members,
                        const AgreementGroups& agreement_groups) {
  LogComparison out{.parting = agreement_groups.parting.entry, .members = {}};
  for (std::size_t i = 0; i < members.size(); ++i) {
    const DirectoryScan& one = members[i];
    const bool is_behind = is_among(agreement_groups.behind, i);
    out.members.push_back(
        {.name = one.name,
         .path = one.path,
         .cells =
             out.parting == Index(0) ? std::vector<ComparedEntry>() : cells_of(one, out.parting),
         .end = is_behind ? "only behind" : text("committed to {}", committed(one).value())});
  }
  return out;
}

}  // namespace orrery::diagnose
