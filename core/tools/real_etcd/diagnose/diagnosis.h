// Diagnoses a set of member data directories: what is wrong, when and why they diverged, and how to repair them. The
// report lists damaged members first, then diverged ones, then those that are only behind. Causes are inferred from
// the traces that they leave in the logs.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <vector>

#include "real_etcd/diagnose/directory_scan.h"
#include "real_etcd/diagnose/key_differences.h"
#include "real_etcd/diagnose/log_comparison.h"
#include "real_etcd/diagnose/repair_advice.h"

namespace orrery::diagnose {

struct ScanFinding {
  std::string summary;  // a summary, naming the members and the entry
  std::string why;      // an explanation, in full sentences
  // A healthy cluster leaves such traces when it is stopped or copied, for example a member that is behind.
  bool is_harmless = false;

  friend bool operator==(const ScanFinding&, const ScanFinding&) = default;
};

struct Diagnosis {
  // Most serious first; empty if all members are intact and agree.
  std::vector<ScanFinding> findings = {};
  std::string headline = {};  // a one-sentence summary
  // What etcd will do if the members are started as they are, in sentences; empty if there is no finding.
  std::vector<std::string> forecast = {};
  KeyTable keys = {};
  LogComparison logs = {};  // empty unless members have diverged
  Advice advice = {};
  std::optional<ScanFinding> refusal = {};  // why they must not run together, if so
  // One sentence for each member whose state could not be computed. With any, the members are not called sound.
  std::vector<std::string> unchecked = {};
};

Diagnosis account_of(std::span<const DirectoryScan> members);

}  // namespace orrery::diagnose
