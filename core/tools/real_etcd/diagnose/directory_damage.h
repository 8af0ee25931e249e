// Describes what is wrong within one data directory, without regard to the other members: files that are damaged or
// missing, or that were written at different times.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "real_etcd/diagnose/directory_scan.h"
#include "real_etcd/diagnose/start_check.h"

namespace orrery::diagnose {

enum class DamageKind : std::uint8_t {
  NeedsRepair,  // the member cannot start, or must not
  SelfHealing,  // data was lost, and etcd recovers it at startup
  Leftover,     // an ordinary crash leaves this
};

struct DirectoryDamage {
  DamageKind kind = DamageKind::NeedsRepair;
  std::string summary = {};   // "n1's log has a gap"
  std::string why = {};       // in full sentences
  std::string evidence = {};  // for the advice: "its log has a gap"
  std::string caveat = {};    // as in Suspect
};

std::vector<DirectoryDamage> damage_of(const DirectoryScan& one, const StartCheck& start);

}  // namespace orrery::diagnose
