// Slice collects the facts that led to one outcome, from a private copy of the run. A subject (subjects.h) names the
// outcome, and the functions of follow.h find what led to it. None of them writes a sentence: fact_kinds.h has the
// words, and take_question() makes the opening of the outcome and the facts that decided it.
//
// A fault enters only as a suspect, with the fact of its own step. The replays of WhyJob keep or clear it.
//   units: a step is identified by the timeline position that it leads to; step 0 means "unknown"
#pragma once

#include <algorithm>
#include <deque>
#include <initializer_list>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "debugger/flow/run_flow.h"
#include "trace/run_past.h"
#include "why/question/fact_kinds.h"
#include "why/question/question.h"

namespace orrery::explain {

// The two places of a fact. A number is a member's.
struct FactPlaces {
  FactPlaces() = default;
  // NOLINTBEGIN(google-explicit-constructor, hicpp-explicit-conversions): they are written at every fact
  FactPlaces(std::uint32_t member, std::uint32_t other = 0)
      : at(server::member_address(member)), to(server::member_address(other)) {}
  FactPlaces(server::Address one, server::Address other = {}) : at(one), to(other) {}
  // NOLINTEND(google-explicit-constructor, hicpp-explicit-conversions)

  server::Address at;
  server::Address to;
};

// A fact of a slice, and its part in the answer.
struct SlicedFact {
  enum class Part : std::uint8_t { Detail, Row, Remark, Reason };

  // The first reason follows the opening's "because". The next ones, and then the remarks, get their own sentences.
  SlicedFact& decides() { return as(Part::Reason); }
  SlicedFact& remarks() { return as(Part::Remark); }
  SlicedFact& as(Part new_part);
  SlicedFact& as(LinkRole role);
  SlicedFact& in_view(std::string_view panel);
  SlicedFact& cites(const std::optional<GuardRecord>& condition);

  const FactKind* kind = nullptr;  // not state; null unless fact_kinds.h has the words
  std::string_view words = {};     // of its kind; empty if narration has them
  WhyLink link;
  Part part = Part::Row;
};

class Slice : public trace::RunPast {
 public:
  Slice(const sim::Timeline& timeline, WhyTopic topic, ProgressCallback progress_callback = {});

  // A long walk through the run asks this, and gives up if so. The answer is then thrown away.
  bool is_canceled() const { return !progress_callback_.lasts(0, 0); }

  // -- the run
  // The position as of which the question is asked. It starts at the cursor.
  std::size_t position() const { return position_; }
  void move_to(std::size_t position) { position_ = position; }
  const sim::World& world() { return world_at(position_); }
  Nanos time_between(std::size_t from, std::size_t until);
  // The last position up to position() at which the simulated time is not yet past `time`.
  std::size_t position_at(Nanos time);
  // The position that many tenths of an election timeout before this one.
  std::size_t timeouts_before(std::size_t position, std::int64_t tenths);
  // Null if the members are a student's programs, which have no queues.
  flow::RunFlow* flow();
  // The last condition that one of these functions tested in the step.
  std::optional<GuardRecord> condition_at(std::size_t step,
                                          std::initializer_list<std::string_view> functions);

  // Like since(), for a state that is false at `from` and monotonic only from there on.
  template <class Predicate>
  std::size_t since_after(std::size_t from, std::size_t until, const Predicate& holds) {
    const std::uint64_t steps = world_at(from).steps();
    return since(until,
                 [&](const sim::World& then) { return then.steps() > steps && holds(then); });
  }

  // Like since(), for a state of running members, which lapses while they are down.
  template <class Predicate>
  std::size_t first_time(std::size_t until, const Predicate& holds) {
    constexpr int kMaxStops = 32;
    std::size_t out = since(until, holds);
    for (int i = 0; i < kMaxStops; ++i) {
      until = trace::last_stop(run(), out != 0 ? std::min(out, until) : until);
      if (until-- == 0) break;
      if (holds(world_at(until))) out = since(until, holds);
    }
    return out;
  }

  // -- the question
  WhyTopic& topic() { return question_.topic; }
  void ask(std::string text, std::string about);
  // Names the outcome that replays should look for.
  void expect(WhyOutcome outcome, Nanos grace = {});
  // These ask about the whole result of a call, a watch or a program, if a simulated client has it.
  void expect_result(const RequestTopic& request);
  void expect_result(const WatchTopic& watch, std::string name);
  void expect_result(std::uint32_t client, const client::Program& program);
  void involve(const Blob& key);
  void involve(LeaseId lease);
  // Keeps the remedies that cannot bear on this cause from being offered.
  void note_cause(FoundCause cause) { question_.causes.push_back(cause); }

  // -- the facts. Those of step 0 can be in the opening, but get no row.
  SlicedFact& add(KindName kind, std::size_t step, FactPlaces places,
                  narration::Operands operands = {});
  // How things stand at a position, whatever its step did.
  SlicedFact& add_state(KindName kind, std::size_t position, FactPlaces places,
                        narration::Operands operands = {});
  // A wait from a step to a position. It gets the operand {time}. It has ended if `end`, a later step, is set.
  struct Stretch {
    std::size_t step = 0;
    std::size_t position = 0;
    std::size_t end = 0;
  };
  SlicedFact& add_wait(KindName kind, Stretch stretch, FactPlaces places,
                       narration::Operands operands = {});
  // A member's check, whose words stand beside the code that finds its operands.
  SlicedFact& add_check(narration::WordedFact check, std::size_t step, std::uint32_t member,
                        std::string_view panel = fact_kinds::kTrace);
  // The fact that the step's headline words, or that of the whole fault which the step ends. requires: step != 0
  SlicedFact& add_narrated(std::size_t step, LinkRole role = LinkRole::Spread);
  // The faults and commands behind blockers that are in force at `position`.
  void suspect(const std::vector<trace::Blocker>& blockers, std::size_t position);
  std::size_t fact_count() const { return facts_.size(); }
  // The facts from this one on keep their rows, but the opening does not have them.
  void keep_out_of_opening(std::size_t first);

  // Makes the fact the outcome. Its step becomes the question's position.
  void conclude(SlicedFact& outcome);
  // The same for a step's own fact, which it follows and returns. requires: step != 0
  const WhyLink& conclude_step(std::size_t step, LinkRole role = LinkRole::Outcome);
  // requires: there is an outcome
  WhyQuestion take_question();
  // The facts in the order of their steps, for an answer that has another outcome.
  std::vector<WhyLink> take_facts();

 private:
  void expect_result(ResultOutcome outcome);
  SlicedFact& add_worded(const FactKind& row, std::size_t step, FactPlaces places,
                         narration::Operands operands);
  void suspect_one(const trace::Blocker& blocker, std::size_t position);
  void drop_repeats();
  std::vector<SlicedFact*> opening_facts();
  std::string opening();

  ProgressCallback progress_callback_;
  std::size_t position_;
  WhyQuestion question_;
  std::shared_ptr<flow::RunFlow> flow_;  // never compared
  std::deque<SlicedFact> facts_;
  std::optional<SlicedFact> outcome_;
  std::string step_reason_;  // what narration gives as the reason for any step like the outcome
};

}  // namespace orrery::explain
