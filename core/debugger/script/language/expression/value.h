// Value is the result of evaluating an expression: a boolean, an integer, a string or a list. Durations and instants
// are integers in nanoseconds. Names of members, clients, watches and roles are strings, with "" for none. Only the
// type checker distinguishes these.
//   in: expression_text.cc
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "base/containers/tagged_union.h"

namespace orrery::script {

struct Value {
  OneOf<std::int64_t, bool, std::string, std::vector<Value>> held;

  Value() = default;

  Value(std::int64_t number) : held(number) {}  // NOLINT: a value is its content

  Value(bool truth) : held(truth) {}  // NOLINT

  Value(std::string text) : held(std::move(text)) {}  // NOLINT

  Value(const char* text) : held(std::string(text)) {}  // NOLINT

  Value(std::vector<Value> items) : held(std::move(items)) {}  // NOLINT

  friend bool operator==(const Value&, const Value&) = default;
};

// Formats the value as an expression literal: 5, true, "text", [1, 2].
std::string to_text(const Value& value);

}  // namespace orrery::script
