// A Remedy is a setting or a request's option that bears on an unwanted outcome, and what a replay with it showed.
//   in: answer_format.cc
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

#include "base/strong_types.h"

namespace orrery::explain {

struct Remedy {
  enum class Verdict : std::uint8_t {
    Prevents,
    Replaces,  // with an error that the client can act on, such as a canceled watch for a silent one
    Postpones,  // the outcome comes after the end of the run
    NoHelp,
    CannotTell,  // the replay did not reach the same situation, or took too many steps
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

  std::size_t step = 0;  // at which the setting changes, or the request is sent
  Nanos seen_at = {};    // when the replay showed `instead`, which can be after the run's end
  // Makes the replay a branch: "without 210 --remedy=pre-vote --to-end". what_if_remedy() previews it.
  std::string command = {};

  bool helps() const { return verdict == Verdict::Prevents || verdict == Verdict::Replaces; }
  bool is_tested() const { return verdict != Verdict::CannotTell; }
  friend bool operator==(const Remedy&, const Remedy&) = default;
};

inline constexpr std::string_view kRemediesHeading = "What would have prevented it";

// What follows the setting in a sentence: "prevents it", "does not help"
std::string_view to_text(Remedy::Verdict verdict);

}  // namespace orrery::explain
