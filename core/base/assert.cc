#include "base/assert.h"

#include "base/text.h"

namespace orrery {

ContractViolation::ContractViolation(std::string_view invariant, const std::source_location& where)
    : std::logic_error(text("{}:{}: {}: assertion failed: {}", where.file_name(), where.line(),
                            where.function_name(), invariant)),
      where_(where),
      invariant_(invariant) {}

void contract_violated(std::string_view invariant, const std::source_location& where) {
  throw ContractViolation(invariant, where);
}

}  // namespace orrery
