// Value: what an expression comes to.
//   used by: expression evaluation, whoever answers terms (the binding to the World)    in: expression_text.cc
//   ideas:   four kinds. A duration or an instant is an integer of nanoseconds; the name of a member,
//            client, watch, role is a string ("" = none). The checker, not the value, tells them apart.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "base/containers/one_of.h"

namespace orrery::lang {

struct Value {
  OneOf<std::int64_t, bool, std::string, std::vector<Value>> held;

  Value() = default;

  Value(std::int64_t number) : held(number) {}  // NOLINT: a value is its content

  Value(bool truth) : held(truth) {}  // NOLINT

  Value(std::string words) : held(std::move(words)) {}  // NOLINT

  Value(const char* words) : held(std::string(words)) {}  // NOLINT

  Value(std::vector<Value> items) : held(std::move(items)) {}  // NOLINT

  friend bool operator==(const Value&, const Value&) = default;
};

// As it would stand in an expression: 5, true, "text", [1, 2].
std::string to_text(const Value& value);

}  // namespace orrery::lang
