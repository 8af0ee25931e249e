// Judge checks that the worlds before and after a step prove its narration.
//   used by: story_test.cc, random_test.cc    uses: reading.h, durable.h, sim
//   ideas:   names and numbers are parsed back out of the sentence and checked against the member's disk, log and
//            store, without using the code that chose the sentence. A sentence about the future ("gone for good") is
//            checked again after every later step.
//   files:   judge.cc, proofs_raft.cc, proofs_store.cc (what must be so, by kind)
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "narration/narration.h"
#include "sim/world.h"
#include "tests/debugger/narration/reading.h"

namespace orrery::narration::testing {

struct Step {
  std::size_t position = 0;
  const sim::Action& action;
  const sim::World& before;
  const sim::World& after;
};

// What the run has shown so far.
class Past {
 public:
  void note(const Step& step);
  void rule_out(const Step& step, const Sentence& sentence, const TextByName& captures);
  // What has come true though a sentence has ruled it out.
  std::vector<std::string> contradictions(const Step& step) const;

  // Has anybody ever known it to be committed?
  bool is_committed(Index index, Term term) const;
  // Has the leader heard from the other within its last so many ticks?
  bool has_received(std::uint32_t leader, std::uint32_t from, std::uint64_t ticks) const;

 private:
  std::map<Index, Term> committed_;
  std::map<std::uint32_t, Index> known_;          // how far each member's log was looked at for it
  std::map<std::uint32_t, std::uint64_t> ticks_;  // of each member
  std::map<std::pair<std::uint32_t, std::uint32_t>, std::uint64_t>
      last_received_;  // at which of them
  std::set<std::pair<Index, Term>> gone_;
  std::set<std::pair<std::uint32_t, Term>> losers_;  // 0 = everybody
};

struct Span {
  Index first;
  Index last;
};

// One sentence about a step.
struct Statement {
  const Step& step;
  const Sentence& sentence;
  const TextByName& captures;
  const Past& past;

  std::string word(std::string_view name) const;
  // "n3", "c3", "n3's" -> 3, "itself" -> who acts; 0 = neither. Where the text names no {n}: whom it is about.
  std::uint32_t no(std::string_view name) const;
  std::uint64_t number(std::string_view name) const;
  // "entry 6", "entries 6 to 8"
  Span span(std::string_view name) const;

  // Returns an empty member if the word names none.
  const server::Member& member(std::string_view name = "n") const;
  const server::VolatileState& is(std::string_view name = "n") const {
    return member(name).running();
  }
  const server::VolatileState& was(std::string_view name = "n") const;
  // Of the message that arrived, or null.
  const server::Payload* payload() const;
  template <class T>
  const T* arrived() const {
    return payload() == nullptr ? nullptr : get_if<T>(payload());
  }
  // Reports whether no member has an etcd bug or a replaced disk.
  bool is_sound() const;
};

using StatementCheck = bool (*)(const Statement& statement);
const std::map<std::string_view, StatementCheck>& raft_proofs();
const std::map<std::string_view, StatementCheck>& store_proofs();

class NarrationChecker {
 public:
  // What is wrong with the telling, a line each.
  std::vector<std::string> look_at(const Step& step, const StepNarration& telling);

  // How often each of readings() was told.
  const std::vector<std::size_t>& narrated_counts() const { return narrated_counts_; }

 private:
  std::string doubt(const Step& step, const Sentence& sentence);

  Past past_;
  std::vector<std::size_t> narrated_counts_;
};

std::size_t count_words(std::string_view text);

}  // namespace orrery::narration::testing
