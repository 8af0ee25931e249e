// Defines check(), which asserts an internal invariant of Orrery's own code. It is not for bad input or for a
// member's panic, which is simulated state. A failed check throws, so that the timeline can rebuild and show the
// world before the failing step.
#pragma once

#include <source_location>
#include <stdexcept>
#include <string>
#include <string_view>

namespace orrery {

class ContractViolation : public std::logic_error {
 public:
  ContractViolation(std::string_view invariant, const std::source_location& where);

  const std::source_location& where() const { return where_; }
  // Unlike what(), this has no path or function name, so it is the same in every build.
  const std::string& invariant() const { return invariant_; }

 private:
  std::source_location where_;
  std::string invariant_;
};

[[noreturn]] void contract_violated(std::string_view invariant, const std::source_location& where);

// `invariant` describes what should hold, not what went wrong.
inline void check(bool condition, std::string_view invariant,
                  const std::source_location& where = std::source_location::current()) {
  if (!condition) [[unlikely]]
    contract_violated(invariant, where);
}

}  // namespace orrery
