// Defines a row of the sentence tables: a condition, the sentence, its answer to "Why?" and a gloss of its key term.
// The condition is a finder, which inspects the step and fills in placeholders such as {m} and {rev}. The acting
// member {n}, its {term} and the client {c} are always available. The first matching row provides the main sentence.
//   in: narration.cc
#pragma once

#include <array>
#include <concepts>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "narration/narration.h"
#include "narration/step_context.h"

namespace orrery::narration {

// "n2", or "another member" for 0: a member whose peer URL belongs to no simulated node.
std::string member_label(std::uint32_t no);

class SentenceValues {
 public:
  // If a placeholder is set twice, the first value wins.
  void set(std::string_view name, std::string word) { values_.emplace_back(name, std::move(word)); }

  template <std::integral Number>
  void set(std::string_view name, Number number) {
    set(name, std::to_string(number));
  }

  template <class Tag, class Rep>
  void set(std::string_view name, Strong<Tag, Rep> number) {
    set(name, std::to_string(number.value()));
  }

  // Names a member other than the acting one.
  void set_member(std::string_view name, std::uint32_t no);
  // Names a member or a client.
  void set_party(std::string_view name, const server::Address& party);
  // Names a range of entries ("entries 6 to 8"). Also sets its capitalized form {E} and the matching {is} and {it}.
  void set_span(std::string_view name, Index first, Index last);

  void clear();

  const auto& all() const { return values_; }
  About& about() { return about_; }
  const About& about() const { return about_; }

  // Substitutes the placeholders in the pattern. Unknown placeholders are left as they are.
  std::string fill(std::string_view pattern) const;

 private:
  std::vector<std::pair<std::string_view, std::string>> values_;
  About about_;
};

using Finder = bool (*)(const StepScene& scene, SentenceValues& values);

enum class Speaks : std::uint8_t {
  Always,
  Otherwise,  // only if no earlier row of the same chain matched
  Alone,      // only if no other row matched
};

struct SentenceTemplate {
  std::string_view kind;
  Rank rank;
  Tone tone;
  Finder when;  // null = always
  std::string_view text;
  std::string_view because;  // answers "Why?" unless why/direct_cause.cc has a more specific answer
  std::string_view why = {};
  std::string_view label = {};
  Speaks speaks = Speaks::Always;
  std::string_view later_kind = {};
};

constexpr SentenceTemplate otherwise(SentenceTemplate row) {
  row.speaks = Speaks::Otherwise;
  return row;
}

constexpr SentenceTemplate alone(SentenceTemplate row) {
  row.speaks = Speaks::Alone;
  return row;
}

// Every member applies the same entry, but only the first to do so is a landmark. The others get this kind instead.
constexpr SentenceTemplate later_as(std::string_view kind, SentenceTemplate row) {
  row.later_kind = kind;
  return row;
}

// A row that matches a step, with its placeholder values.
struct MatchedSentence {
  const SentenceTemplate* row = nullptr;
  SentenceValues values;
  bool is_later = false;  // see later_as()
  bool is_work = false;   // the row is one of kWorkTables
};
// Returns the row of the main sentence, followed by up to two more.
std::vector<MatchedSentence> spoken_of(const StepScene& scene);

// Each table is defined next to its finders.
using RowTable = std::span<const SentenceTemplate>;
// NOLINTBEGIN(readability-identifier-naming): constants, though defined elsewhere
extern const RowTable kStops, kActs;                         // sentences/user_actions.cc
extern const RowTable kLinkActs;                             // sentences/network_links.cc
extern const RowTable kFaultActs, kFaultOutcomes;            // sentences/lasting_faults.cc
extern const RowTable kMemberArrivals;                       // sentences/message_arrivals.cc
extern const RowTable kElectionOutcomes, kElectionArrivals;  // sentences/elections.cc
extern const RowTable kClientOutcomes, kClientArrivals;      // sentences/clients.cc
extern const RowTable kClientSetbacks, kClientRecoveries;    // sentences/client_decisions.cc
extern const RowTable kLogOutcomes, kLogArrivals;            // sentences/log_replication.cc
extern const RowTable kStoreOutcomes;                        // sentences/mvcc_store.cc
extern const RowTable kWatchOutcomes;                        // sentences/watches.cc
extern const RowTable kLogWork;                              // sentences/ready_and_apply_loops.cc
extern const RowTable kOtherWork;                            // sentences/background_work.cc
extern const RowTable kPrograms;                             // sentences/external_nodes.cc
// NOLINTEND(readability-identifier-naming)

// Outcomes of a step, in order of precedence.
inline constexpr std::array kOutcomeTables{&kStops,          &kFaultOutcomes,  &kElectionOutcomes,
                                           &kClientSetbacks, &kClientOutcomes, &kClientRecoveries,
                                           &kLogOutcomes,    &kStoreOutcomes,  &kWatchOutcomes};
// User actions and injected faults.
inline constexpr std::array kActTables{&kActs, &kLinkActs, &kFaultActs};
// Message deliveries that have no outcome above.
inline constexpr std::array kArrivalTables{&kMemberArrivals, &kLogArrivals, &kElectionArrivals,
                                           &kClientArrivals};
// Lane steps that have no outcome above. The kind is the lane, its phase as server::position_of names it, or both
// ("raft wal-write").
inline constexpr std::array kWorkTables{&kLogWork, &kOtherWork};
// Steps of members that an external node program implements.
inline constexpr std::array kProgramTables{&kPrograms};

}  // namespace orrery::narration
