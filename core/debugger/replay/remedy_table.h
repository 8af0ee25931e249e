// The table of remedies: the settings, requests' options and actions that Why? tries against an unwanted outcome.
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
#include "replay/symptoms.h"
#include "sim/world.h"

namespace orrery::explain {

// What a remedy would change in the recorded run.
struct RemedySubject {
  const sim::World* world = nullptr;           // not state
  const sim::World* at_end = nullptr;          // not state: the last of the run
  const server::Settings* settings = nullptr;  // not state: of the member concerned
  const client::ClientCommand* command =
      nullptr;                         // not state: null unless the row is about a request
  const client::Call* call = nullptr;  // not state: the one that shows the symptom, if any
};

struct RemedyRow {
  enum class Unit : std::uint8_t { Switch, Number, Duration };  // a Duration counts milliseconds
  // What `tries` are: the values themselves, or what the current value is multiplied or divided by.
  enum class Tries : std::uint8_t { Values, Factors, Divisors };

  std::string_view name;  // for `without --remedy`
  SymptomKind bears_on = SymptomKind::LostLeader;
  std::optional<FoundCause> not_for = {};  // a cause of that symptom that it cannot bear on
  Unit unit = Unit::Switch;
  // The value in the recorded run. Nothing if the row does not apply, for example because it is on already.
  std::optional<std::int64_t> (*current)(const RemedySubject& subject) = nullptr;
  std::span<const std::int64_t> tries = {};  // in this order, until one helps
  Tries scale = Tries::Values;
  bool is_timed = false;  // random timers decide whether it helps, so other seeds are tried too
  std::string_view unless = {};  // an earlier row. If that helps, this one is not tried.

  // -- the change: a flag of all members, an option of one request, or both; or else commands
  std::string_view flag = {};
  std::string_view compaction_mode = {};  // that the flag's value is meant for
  // Changes both the request and its line. Returns false if the command is of another kind.
  bool (*edit)(client::ClientCommand& command, std::int64_t value) = nullptr;
  // What the request's client runs before it, one after another. Empty if there is nothing to do in this world.
  std::vector<client::BeginCall> (*commands)(const sim::World& world,
                                             const client::BeginCall& request) = nullptr;
  bool retries =
      false;  // the one command runs once the request has failed, and takes its place. A value is a pause before it.
  bool replaces = false;  // its purpose is an error in place of a wrong or missing result

  // -- wording, for remedy_text()
  std::string_view setting = {};
  std::string_view in_words = {};  // the setting, for a release that lacks the flag
  std::string_view as_recorded = {};
  std::string_view limit = {};
  std::string_view price = {};
  std::string (*further_price)(std::int64_t value) = nullptr;  // a sentence, or nothing

  bool is_about_request() const { return edit != nullptr || commands != nullptr; }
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

// The remedy as a user of this release would apply it, with the release's own name for the flag. If the release lacks
// the flag, it is in words.
std::string setting_text(const RemedyChange& change, const server::Release& release);

// The recorded action of this step as the remedy leaves it. Members that start later get its flag too.
sim::Action with_remedy(sim::Action action, std::size_t step, const RemedyChange& change);

}  // namespace orrery::explain
