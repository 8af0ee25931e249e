// Gives write access to a private field by its name in fields(), for tests that need an invalid value.
//   used by: invariants_test.cc and others that violate an invariant    uses: base
#pragma once

#include <concepts>
#include <string_view>
#include <type_traits>

#include "base/assert.h"

namespace orrery {

// `name` is without the line at the end of a private field's. requires: the value is no constant, and fields() lists a
// field of this type and name
template <class Field, class Value>
Field& inside(Value& value, std::string_view name) {
  const Field* found = nullptr;
  value.fields([&]([[maybe_unused]] std::string_view each, const auto& field) {
    if constexpr (std::same_as<std::remove_cvref_t<decltype(field)>, Field>) {
      if (each.substr(0, each.size() - (each.ends_with('_') ? 1U : 0U)) == name) found = &field;
    }
  });
  check(found != nullptr, "fields() lists a field of this type and name");
  return const_cast<Field&>(*found);
}

}  // namespace orrery
