// Row: one kind of sentence: when it is true, how it reads, what answers "Why?" about it, why it matters.
//   used by: the tables (see/*.cc), narration.cc, why/    in: narration.cc    uses: step_context.h
//   ideas:   a finder looks at the step and fills in the names that the texts want: {m}, {rev}. {n}, who acts, its
//            {term}, and {c}, the client, are there already. The first row that is true speaks.
#pragma once

#include <array>
#include <concepts>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/narration/narration.h"
#include "sim/narration/step_context.h"

namespace orrery::narration {

class Values {
 public:
  // The first word of a name counts.
  void set(std::string_view name, std::string word) { words_.emplace_back(name, std::move(word)); }

  template <std::integral Number>
  void set(std::string_view name, Number number) {
    set(name, std::to_string(number));
  }

  template <class Tag, class Rep>
  void set(std::string_view name, Strong<Tag, Rep> number) {
    set(name, std::to_string(number.value()));
  }

  // Another member, besides the one that acts.
  void set_member(std::string_view name, std::uint32_t no);
  // A member or a client.
  void set_party(std::string_view name, const server::Address& party);
  // "entry 6", "entries 6 to 8"; with a capital letter {E}, and {is} and {it} to go with it.
  void set_span(std::string_view name, Index first, Index last);

  About& about() { return about_; }
  const About& about() const { return about_; }

  // The pattern with its names replaced; what is not known stays as it is.
  std::string fill(std::string_view pattern) const;

 private:
  std::vector<std::pair<std::string_view, std::string>> words_;
  About about_;
};

using Finder = bool (*)(const StepScene& scene, Values& values);

enum class Speaks : std::uint8_t {
  Always,
  Otherwise,  // where the row above has not, nor the one that it stands in for
  Alone,      // where nobody else has
};

struct Row {
  std::string_view kind;
  Rank rank;
  Tone tone;
  Finder when;  // null = always
  std::string_view text;
  std::string_view because;  // where why/direct_cause.cc knows no better
  std::string_view why = {};
  std::string_view label = {};
  Speaks speaks = Speaks::Always;
  std::string_view later_kind = {};
};

constexpr Row otherwise(Row row) {
  row.speaks = Speaks::Otherwise;
  return row;
}

constexpr Row alone(Row row) {
  row.speaks = Speaks::Alone;
  return row;
}

// Each member learns by itself what the log says. The first one's sentence is a landmark; those of the others are of
// this kind, and none.
constexpr Row later_as(std::string_view kind, Row row) {
  row.later_kind = kind;
  return row;
}

// A row that is true of a step, and what it has to say there.
struct Spoken {
  const Row* row = nullptr;
  Values values;
  bool is_later = false;  // see later_as()
};
// The first speaks, at most two more follow.
std::vector<Spoken> spoken_of(const StepScene& scene);

// The tables, each beside its finders.
using RowTable = std::span<const Row>;
// NOLINTBEGIN(readability-identifier-naming): constants, though defined elsewhere
extern const RowTable kStops, kActs;                         // sentences/user_actions.cc
extern const RowTable kLinkActs;                             // sentences/links.cc
extern const RowTable kMemberArrivals;                       // sentences/message_arrivals.cc
extern const RowTable kElectionOutcomes, kElectionArrivals;  // sentences/elections.cc
extern const RowTable kClientOutcomes, kClientArrivals;      // sentences/clients.cc
extern const RowTable kLogOutcomes, kLogArrivals;            // sentences/log.cc
extern const RowTable kStoreOutcomes;                        // sentences/store.cc
extern const RowTable kWatchOutcomes;                        // sentences/watches.cc
extern const RowTable kLogWork;                              // sentences/log_lanes.cc
extern const RowTable kOtherWork;                            // sentences/background_work.cc
extern const RowTable kPrograms;                             // sentences/external_nodes.cc
// NOLINTEND(readability-identifier-naming)

// What became true; from the top, the first that fits speaks.
inline constexpr std::array kOutcomeTables{&kStops,       &kElectionOutcomes, &kClientOutcomes,
                                           &kLogOutcomes, &kStoreOutcomes,    &kWatchOutcomes};
// What people did to the world.
inline constexpr std::array kActTables{&kActs, &kLinkActs};
// A message arrived, and nothing became true.
inline constexpr std::array kArrivalTables{&kMemberArrivals, &kLogArrivals, &kElectionArrivals,
                                           &kClientArrivals};
// A member worked, and nothing became true. The kind is lane and position as server::position_of names them,
// "raft wal-write", or one of them alone.
inline constexpr std::array kWorkTables{&kLogWork, &kOtherWork};
// All of it about a member that is somebody's program.
inline constexpr std::array kProgramTables{&kPrograms};

}  // namespace orrery::narration
