// KeyTable lists the keys that differ between diverged members, with one column per member. Committed entries that a
// member has not yet applied count toward its state. If the logs agree but the stores do not, each store is checked
// against its own log.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <vector>

#include "real_etcd/diagnose/agreement_groups.h"
#include "real_etcd/diagnose/directory_scan.h"

namespace orrery::diagnose {

struct KeyRow {
  Bytes key = {};
  std::vector<std::string> cells = {};  // by member, such as: "a" at 387
};

struct KeyTable {
  std::vector<std::string> members = {};
  std::vector<KeyRow> rows = {};  // only the first few keys
  std::size_t differing = 0;      // keys that differ in value or existence
  std::size_t rewritten = 0;      // keys with equal values but another revision, lease or version
};

KeyTable key_table(std::span<const DirectoryScan> members, const AgreementGroups& agreement_groups);

// The one group whose store contradicts its own log, which identifies the faulty side even when there are only two.
struct InconsistentGroup {
  std::string summary =
      {};  // "entry 10 of its own log puts \"a\" = \"1\", and its store has \"2\" at 3"
  std::size_t inconsistent_group = 0;  // an index into the agreement groups
};

std::optional<InconsistentGroup> witness_of(std::span<const DirectoryScan> members,
                                            const AgreementGroups& agreement_groups);

}  // namespace orrery::diagnose
