// A Fact is something that a replay shows the code to have done in one step, or a state that it left: a request, a
// wait, a lost message, a timer, a decision or a fault. It holds operands, and its kind has the words. Facts are
// derived from the worlds, so no digest has them.
//   units: a step is identified by the timeline position that it leads to
#pragma once

#include <concepts>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/strong_types.h"
#include "server/simulator/packet.h"

namespace orrery::narration {

struct StepScene;

// A value that the code compared or moved, or the name of a thing.
struct Operand {
  enum class Type : std::uint8_t { Number, Time, Text };

  template <std::integral Number>
  Operand(std::string_view called, Number value)
      : name(called), number(static_cast<std::int64_t>(value)) {}
  template <class Tag, class Rep>
  Operand(std::string_view called, Strong<Tag, Rep> value) : Operand(called, value.value()) {}
  Operand(std::string_view called, Nanos value)
      : name(called), type(Type::Time), number(value.value()) {}
  Operand(std::string_view called, std::string value)
      : name(called), type(Type::Text), text(std::move(value)) {}

  std::string_view name;  // a literal
  Type type = Type::Number;
  std::int64_t number = 0;
  std::string text;

  friend bool operator==(const Operand&, const Operand&) = default;
};
using Operands = std::vector<Operand>;

// It has no step and no source position, because an edit of the scenario or a new release moves those. Only
// trace/fact_identity.h fills in the line and the occurrence.
struct FactId {
  std::string line =
      {};  // the label of the scenario's line during which it happened, if there is one
  std::string_view kind = {};    // a literal
  std::string subject = {};      // "L1", "w1", "the put", "n2"
  std::uint32_t occurrence = 1;  // among the facts with the same line, kind and subject

  friend bool operator==(const FactId&, const FactId&) = default;
};

struct Fact {
  FactId id = {};
  server::Address at = {};  // where it happened; number 0 = nowhere in particular
  server::Address to = {};  // the other end of a message
  Operands operands = {};
  std::size_t step = 0;
  // The operands are those of the world at this position. Only for a wait is it later than `step`.
  std::size_t last_step = 0;
  Nanos time = {};
  Nanos until = {};         // the end of a wait, a timer or a fault; 0 = it has no duration
  bool is_ongoing = false;  // it had not ended by `until`

  // Null if it has none of that name.
  const Operand* find(std::string_view name) const;

  friend bool operator==(const Fact&, const Fact&) = default;
};

// The fact that the step's main sentence words. Its kind is empty if the step has no sentence.
Fact fact_of_step(const StepScene& scene, std::size_t step);

struct FactWording {
  bool is_past = false;
  std::string_view known_call =
      {};  // the call that the sentence has named already, and now calls "it"
};

// Fills in a pattern. {n} and {m} are the fact's two places, {name} is an operand, {name:key} counts keys, and
// [is|was] has a verb's two tenses.
std::string fill_pattern(std::string_view pattern, const Fact& fact, FactWording wording = {});

}  // namespace orrery::narration
