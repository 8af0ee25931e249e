#include "real_etcd/diagnose/divergence_report.h"

#include <algorithm>

#include "base/strings/plural.h"
#include "base/text.h"
#include "real_etcd/diagnose/log_entry_key_changes.h"
#include "real_etcd/diagnose/repair_advice.h"
#include "real_etcd/diagnose/start_check.h"

namespace orrery::diagnose {
namespace {

std::string describe_sides(std::span<const DirectoryScan> members,
                           const AgreementGroups& agreement_groups) {
  if (agreement_groups.sides.size() == 2) {
    const Which& a = agreement_groups.sides[0];
    const Which& b = agreement_groups.sides[1];
    if (a.size() == 1 && b.size() == 1) return names_of(members, {a[0], b[0]}) + " have diverged";
    const bool is_first_alone = a.size() <= b.size();
    const Which& fewer = is_first_alone ? a : b;
    return text("{} {} diverged from {}", names_of(members, fewer),
                plural(fewer.size(), "has", "have"), names_of(members, is_first_alone ? b : a));
  }
  Which all;
  for (const Which& side : agreement_groups.sides) all.push_back(side.front());
  return names_of(members, all) + " have diverged from each other";
}

// Finds the members whose log shows that they were forced into a new cluster.
Which forced(std::span<const DirectoryScan> members, const AgreementGroups& agreement_groups) {
  Which out;
  for (const Which& side : agreement_groups.sides) {
    for (const std::size_t member : side) {
      if (members[member].log.forced != Index(0)) out.push_back(member);
    }
  }
  return out;
}

std::string cause_in_logs(std::span<const DirectoryScan> members,
                          const AgreementGroups& agreement_groups) {
  const Which alone = forced(members, agreement_groups);
  const DirectoryScan& a = members[agreement_groups.sides[0].front()];
  const DirectoryScan& b = members[agreement_groups.sides[1].front()];
  if (!alone.empty()) {
    const bool is_one = alone.size() == 1;
    return text(
        "{} {} started with --force-new-cluster, at entry {}: since then {}.",
        names_of(members, alone), is_one ? "was" : "were each",
        members[alone.front()].log.forced.value(),
        is_one ? "it has been a separate cluster, and the other members have continued without it"
               : "each has been a separate cluster");
  }
  const Index at = agreement_groups.parting.entry;
  if (agreement_groups.parting.is_in_one_term) {
    return text(
        "Both entries are from term {}: there were two leaders in one term, which never happens in "
        "a healthy cluster. A member forgot its vote and voted twice, for example after a restart "
        "from an older copy "
        "of its directory.",
        a.log.mark(at).term.value());
  }
  return text(
      "The entries are from terms {} and {}, and both were committed. A member that had "
      "acknowledged the first must have lost it before the second arrived, for example through "
      "lost fsynced writes, a truncated log or a start from an older copy.",
      a.log.mark(at).term.value(), b.log.mark(at).term.value());
}

std::string why_of_logs(std::span<const DirectoryScan> members,
                        const AgreementGroups& agreement_groups) {
  const DirectoryScan& a = members[agreement_groups.sides[0].front()];
  const DirectoryScan& b = members[agreement_groups.sides[1].front()];
  const Index at = agreement_groups.parting.entry;
  const bool is_first = at == a.log.first || at == b.log.first;
  const std::string before =
      is_first ? text("The entries before {} are no longer in both logs. ", at.value())
               : text("The logs are identical up to entry {}. ", at.value() - 1);
  return text("{}Entry {} of {} {}, but the same entry of {} {}. {}", before, at.value(), a.name,
              describe_entry(a, at), b.name, describe_entry(b, at),
              cause_in_logs(members, agreement_groups));
}

std::string why_of_stores(std::span<const DirectoryScan> members,
                          const AgreementGroups& agreement_groups,
                          const std::optional<InconsistentGroup>& witness) {
  const DirectoryScan& a = members[agreement_groups.sides[0].front()];
  const DirectoryScan& b = members[agreement_groups.sides[1].front()];
  const Index from = std::max(a.log.first, b.log.first);
  const Index to = std::min(a.log.last, b.log.last);
  std::string out =
      from > to || from == Index(0)
          ? "Their logs have no entry in common, so the logs cannot show the cause. "
          : text("Their logs are identical from entry {} to {}. ", from.value(), to.value());
  if (witness) {
    return out + text(
                     "{}'s store is the wrong one: {}. Something other than the log has changed "
                     "it: a flipped bit, a file from an older or newer copy, or an etcd bug.",
                     members[agreement_groups.sides[witness->inconsistent_group].front()].name,
                     witness->summary);
  }
  if (began_with_restore(a.log) && began_with_restore(b.log)) {
    return out +
           "Both logs begin with `snapshot restore`, so the likely cause is a restore from "
           "different snapshots. Raft compares only logs, so etcd does not repair this. Restore "
           "every member from the same file.";
  }
  return out +
         "A store was changed by something other than the log, or has skipped entries: a flipped "
         "bit, a file from an older or newer copy, or an etcd bug. The logs do not show which "
         "store is "
         "wrong.";
}

}  // namespace

DivergenceReport story_of(std::span<const DirectoryScan> members,
                          const AgreementGroups& agreement_groups,
                          const std::optional<InconsistentGroup>& witness) {
  const DivergencePoint& parting = agreement_groups.parting;
  const bool is_in_logs = parting.entry != Index(0);
  DivergenceReport out{.summary = describe_sides(members, agreement_groups) +
                                  (is_in_logs ? text(" at entry {}", parting.entry.value())
                                              : text(" at revision {}", parting.revision)),
                       .why = is_in_logs ? why_of_logs(members, agreement_groups)
                                         : why_of_stores(members, agreement_groups, witness)};
  if (agreement_groups.behind.empty()) return out;
  const bool is_one = agreement_groups.behind.size() == 1;
  out.summary += text("; {} {} only behind", names_of(members, agreement_groups.behind),
                      is_one ? "is" : "are");
  return out;
}

}  // namespace orrery::diagnose
