// Decides which conditions `confirm` can check. A term counts only if its probe reads on real etcd what the term
// means in the simulator. Anything else could be false on a cluster that does just what the script says.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "script/language/expression/expression.h"

namespace orrery::real_etcd {

struct ProbedCluster {
  int minor = 0;  // of its oldest member: 4 for etcd 3.4
  std::uint32_t members = 0;
};

struct UnreadableTerm {
  std::string name;
  std::string reason = {};  // a clause; empty if no etcd shows the term to a client
};

// The first one in the expression, if it has any.
std::optional<UnreadableTerm> unreadable_term(const script::Expression& expression,
                                              const ProbedCluster& cluster);

// Where RealTerms reads a term.
enum class TermSource : std::uint8_t {
  None,
  Names,
  Calls,
  Watch,
  Lock,
  Range,
  Service,
  Files,
  History,
  Member
};
TermSource source_of_term(std::string_view name);

}  // namespace orrery::real_etcd
