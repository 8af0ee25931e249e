#include "real_etcd/diagnose/headline.h"

#include <algorithm>

#include "base/strings/plural.h"
#include "base/text.h"
#include "real_etcd/diagnose/member_list.h"

namespace orrery::diagnose {
namespace {

// Without a voter's directory, "sound" could be taken to mean that these can serve by themselves.
std::string learner_note(std::span<const DirectoryScan> members) {
  const Which all = everyone(members);
  if (voters_among(members, all, member_list(members, all)) > 0) return "";
  return text(" {} cannot elect a leader or accept writes without the voting members.",
              plural(members.size(), "It is a learner, and", "They are learners, and"));
}

std::string unopened_note(std::span<const DirectoryScan> members) {
  const Which all = everyone(members);
  const MemberList list = member_list(members, all);
  std::vector<std::string> names;
  for (const datadir::MemberInfo& info : list) {
    const auto is_it = [&](const DirectoryScan& one) { return one.identity.node == info.id; };
    if (std::ranges::any_of(members, is_it)) continue;
    names.push_back(info.name.empty() ? text("{:x} (never started)", info.id.value())
                                      : quoted(info.name));
  }
  if (names.empty()) return "";
  const bool has_quorum = voters_among(members, all, list) > voter_count(members, all) / 2;
  return text(" Not opened: {} {}{}.", plural(names.size(), "member"), joined(names, ", "),
              has_quorum ? "" : ", without which there is no quorum");
}

std::string list_findings(std::span<const ScanFinding> findings) {
  constexpr std::size_t kMaxListed = 3;
  std::string out;
  for (std::size_t i = 0; i < std::min(findings.size(), kMaxListed); ++i) {
    out += (i == 0 ? "" : "; ") + findings[i].summary;
  }
  if (findings.size() > kMaxListed) out += text("; and {} more", findings.size() - kMaxListed);
  return out + ".";
}

bool heals_by_itself(std::span<const DirectoryScan> replayed, const Diagnosis& diagnosis) {
  const auto has_caught_up = [&](const DirectoryScan& one) {
    return one.store.applied == replayed.front().store.applied;
  };
  return std::ranges::all_of(diagnosis.findings, &ScanFinding::is_harmless) &&
         diagnosis.advice.what.empty() && diagnosis.unchecked.empty() &&
         std::ranges::all_of(replayed, has_caught_up);
}

std::string describe_sound(std::span<const DirectoryScan> found, const StoreScan& replayed) {
  const bool is_one = found.size() == 1;
  std::string out =
      text("{} {} sound{}: revision {}, entries applied up to {}", names_of(found, everyone(found)),
           is_one ? "is" : "are", is_one ? "" : " and have the same data", replayed.revision,
           replayed.applied.value());
  Which lagging = everyone(found);
  std::erase_if(lagging, [&](std::size_t i) { return found[i].store.applied == replayed.applied; });
  if (lagging.empty()) return out + ".";
  return text("{}, once {} {} replayed the log.", out, names_of(found, lagging),
              plural(lagging.size(), "has", "have"));
}

}  // namespace

std::string headline_of(std::span<const DirectoryScan> found,
                        std::span<const DirectoryScan> replayed, const Diagnosis& diagnosis) {
  if (found.empty()) return "No data directory was found.";
  if (!diagnosis.findings.empty()) {
    std::string out = list_findings(diagnosis.findings);
    if (heals_by_itself(replayed, diagnosis)) {
      out += text(" Otherwise {}{}", describe_sound(found, replayed.front().store),
                  unopened_note(found));
    }
    return out + learner_note(found);
  }
  const std::string verdict = diagnosis.unchecked.empty()
                                  ? describe_sound(found, replayed.front().store)
                                  : "No fault was found, but the check is incomplete.";
  return verdict + learner_note(found) + unopened_note(found);
}

}  // namespace orrery::diagnose
