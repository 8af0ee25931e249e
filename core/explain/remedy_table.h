// The table of remedies: the members' settings and the requests' options that Why? tries against an unwanted outcome.
// To teach Why? another one, add a row.
#pragma once

#include <compare>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "explain/symptoms.h"
#include "sim/world.h"

namespace orrery::explain {

// What a remedy would change in the recorded run.
struct RemedySubject {
  const sim::World* world = nullptr;               // not state
  const server::Settings* settings = nullptr;      // not state: of the member concerned
  const client::ClientCommand* command = nullptr;  // not state: null unless the row edits a request
};

struct RemedyRow {
  enum class Unit : std::uint8_t { Switch, Number, Duration };  // a Duration counts milliseconds

  std::string_view name;  // for `without --remedy`
  SymptomKind bears_on = SymptomKind::LostLeader;
  Unit unit = Unit::Switch;
  // The value in the recorded run. Nothing if the row does not apply, for example because it is on already.
  std::optional<std::int64_t> (*current)(const RemedySubject& subject) = nullptr;
  std::span<const std::int64_t> tries = {};  // in this order, until one helps
  bool multiplies = false;                   // `tries` are factors of the current value

  // -- the change: a flag of all members, an option of one request, or both
  std::string_view flag = {};
  // Changes both the request and its line. Returns false if the command is of another kind.
  bool (*edit)(client::ClientCommand& command, std::int64_t value) = nullptr;
  bool replaces = false;  // its purpose is an error in place of a wrong or missing result

  // -- wording, for remedy_text()
  std::string_view setting = {};
  std::string_view as_recorded = {};
  std::string_view limit = {};
  std::string_view price = {};
};

std::span<const RemedyRow> remedy_table();

// One remedy in one replay.
struct RemedyChange {
  const RemedyRow* row = nullptr;  // not state. Without a row, nothing changes.
  std::int64_t value = 0;
  std::size_t step = 0;  // the flag is set before it, and its request is edited; 0 = no remedy

  server::ServerFlags flags() const;
  // "pre-vote", "election-timeout=3000"
  std::string words() const;
  std::string command() const;

  friend auto operator<=>(const RemedyChange&, const RemedyChange&) = default;
};

// The inverse of words(). Errors: InvalidArgument.
Result<RemedyChange> parse_remedy(std::string_view words, std::size_t step);

// Fills a value into one of a row's patterns. {} is the value as it is typed, {time} is so many milliseconds, and
// {renewed} is the time that a lease of so many seconds has left when it is renewed.
std::string remedy_text(const RemedyRow& row, std::string_view pattern, std::int64_t value);

// The recorded action of this step as the remedy leaves it. Members that start later get its flag too.
sim::Action with_remedy(sim::Action action, std::size_t step, const RemedyChange& change);

}  // namespace orrery::explain
