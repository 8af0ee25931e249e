// A Remedy is a setting, a request's option or an action that bears on an unwanted outcome, and what replays showed.
//   in: answer_format.cc
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "base/strong_types.h"

namespace orrery::explain {

struct Remedy {
  enum class Verdict : std::uint8_t {
    Prevents,
    Replaces,  // with an error that the client can act on, such as a canceled watch for a silent one
    Postpones,  // the outcome comes later, perhaps after the end of the run
    NoHelp,
    CannotTell,   // the replay did not reach the same situation, or took too many steps
    Unavailable,  // the member's release has no such flag
  };
  std::string name = {};     // of its row in remedy_table.cc: "election-timeout"
  std::int64_t value = 0;    // in that row's unit; 0 for a switch
  std::string setting = {};  // "--election-timeout 3000"
  Verdict verdict = Verdict::CannotTell;

  // Whole sentences. Only a remedy that helps has a limit and a price.
  std::string current = {};  // "Pre-vote is off, the default of etcd 3.4."
  std::string instead = {};  // "n3 stays the leader, in term 2.", or why the replay cannot tell
  std::string limit = {};    // "It covers a silence of up to 3 s."; empty unless it is a threshold
  std::string price = {};    // "A failed leader is replaced later."

  // The clients' results that are worse with it, as sentences: "`put a 2` fails (context deadline exceeded)."
  std::vector<std::string> worse = {};
  // Where random timers decide: in how many runs with other seeds the same trouble arose, and in how many it helped.
  std::size_t other_seeds = 0;
  std::size_t helped_seeds = 0;

  std::size_t step = 0;  // at which the setting changes, or the request is sent
  Nanos seen_at = {};    // when the replay showed `instead`, which can be after the run's end
  // Makes the replay a branch: "without 210 --remedy=pre-vote --to-end". what_if_remedy() previews it.
  std::string command = {};

  bool helps() const { return verdict == Verdict::Prevents || verdict == Verdict::Replaces; }
  bool is_tested() const {
    return verdict != Verdict::CannotTell && verdict != Verdict::Unavailable;
  }
  // It helps with every seed that was tried, and no client is worse off.
  bool is_safe() const { return helps() && worse.empty() && helped_seeds == other_seeds; }
  friend bool operator==(const Remedy&, const Remedy&) = default;
};

inline constexpr std::string_view kRemediesHeading = "What would have prevented it";
// The heading of a list, which is the one above only if something in the list helps.
std::string_view heading_of(const std::vector<Remedy>& remedies);

// What follows the setting in a sentence: "prevents it", "does not help"
std::string_view to_text(Remedy::Verdict verdict);
// The verdict with its reservations: "prevents it, but makes other results worse"
std::string verdict_text(const Remedy& remedy);
// The price of a remedy that helps, with its reservations, as whole sentences.
std::string remedy_summary(const Remedy& remedy);
// "It helps in 4 of 6 runs with other seeds." Empty if none was tried.
std::string seeds_text(const Remedy& remedy);

}  // namespace orrery::explain
