// A Find is one explanation of what the user saw: one or two faults with which the scenario has the symptom, and
// without which it has not. FindList keeps the best one for each mechanism.
#pragma once

#include <compare>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "search/outcomes/baseline.h"

namespace orrery::outcomes {

// A member that leads is the leader, even if the client uses it.
enum class TargetRole : std::uint8_t { Leader, ClientsMember, Follower, Client, Cluster };

// Two faults with the same mechanism are the same explanation, whatever their member, moment and duration.
struct Mechanism {
  FaultKind kind = FaultKind::Crash;  // never a variant of another
  TargetRole role = TargetRole::Cluster;

  friend auto operator<=>(const Mechanism&, const Mechanism&) = default;
};

// `serving` are the members of the clients whose results the fault has changed.
Mechanism mechanism_of(const AddedFault& fault, std::uint32_t leader,
                       const std::vector<std::uint32_t>& serving);
// "leader", "clients-member"
std::string_view to_text(TargetRole role);

struct PlacedFault {
  AddedFault fault;
  FaultMoment moment;
  AddedCommand command;
  std::string description;  // "n1 crashes for 2 s, after n2 has the entry"
  Mechanism mechanism = {};
};

// A result that differs from what the user saw.
struct ChangedResult {
  std::size_t line = 0;  // its index in the scenario without the find
  std::string text;
  std::string now;
  std::string was;
};

// The stretch of the run in which a fault has the same effect.
struct FaultWindow {
  std::string sentence;
  Nanos width;
};

// A fact of Why?'s answer about a find's run.
struct FindFact {
  std::string kind;  // why/question/fact_kinds.h
  Nanos time;
  std::string sentence;
};

// A message that these members log with a find's faults, and never without them.
struct TellingMessage {
  std::string pattern;  // as `logged` takes it
  std::vector<std::uint32_t> members;
};

// What happens in a find's run (find_account.h).
struct FindAccount {
  std::string why;  // the opening of the answer; empty if Why? has none
  std::vector<FindFact> facts;
  std::vector<TellingMessage> messages;
};

struct Find {
  // In the order in which they strike. None if the scenario has the symptom as it is.
  std::vector<PlacedFault> faults = {};
  AddedWaits waits = {};
  std::string evidence = {};
  std::vector<ChangedResult> changes = {};
  std::size_t harmed_line = 0;  // the first at or after the last fault whose result it changes
  // The line whose result is the symptom, or else one whose result the faults change.
  std::optional<std::size_t> subject = {};
  FaultTrial trial = {};
  std::optional<sim::World> control = {};  // at the end of the same lines without the faults
  std::optional<FaultWindow> window = {};  // of the last fault
  std::optional<FindAccount> account = {};

  // False if the scenario has the symptom as it is, or once more time passes between two of its lines.
  bool needs_fault() const;
  std::vector<Mechanism> mechanisms() const;
  // In the order of a script.
  std::vector<AddedCommand> commands() const;
};

class FindList {
 public:
  bool empty() const { return best_.empty(); }
  // Whether add() would keep it.
  bool is_news(const Find& find) const;
  void add(Find find);
  // Notes that one more alternative with this find's mechanisms has reached the goal.
  void support(const Find& find, std::uint32_t weight);
  // Those that change the fewest other results, with the fewest faults. The best supported comes first.
  std::vector<const Find*> ranked() const;

 private:
  struct Entry {
    Find find;
    std::size_t order = 0;
    std::uint64_t support = 0;
  };

  std::map<std::vector<Mechanism>, Entry> best_;
  std::size_t added_ = 0;
};

}  // namespace orrery::outcomes
