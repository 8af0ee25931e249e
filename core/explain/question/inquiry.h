// Inquiry is the work on one question: it looks back through a private copy of the run, and collects the question's
// words, its outcome and the links of its answer. topics.h lists the functions that fill one in.
//   units: a step is identified by the timeline position that it leads to; step 0 means "unknown"
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "explain/question/question.h"
#include "explain/trace/backward_search.h"
#include "explain/trace/blocker.h"

namespace orrery::explain {

// Where a link is shown: a view's name, and the member that it shows.
struct LinkView {
  std::string_view panel;
  std::uint32_t member = 0;
};

class Inquiry {
 public:
  Inquiry(const sim::Timeline& timeline, WhyTopic topic);

  // -- the run

  sim::Timeline& run() { return run_; }
  // The position as of which the question is asked. It starts at the cursor.
  std::size_t position() const { return position_; }
  void move_to(std::size_t position) { position_ = position; }
  const sim::World& world() { return world_at(position_); }
  // The reference lasts as long as the inquiry.
  const sim::World& world_at(std::size_t position);

  template <class Predicate>
  std::size_t since(std::size_t until, const Predicate& holds) {
    return trace::first_step_since(*this, until, holds);
  }
  // The same for a fact about a member's memory, which is false while the member is down.
  template <class Predicate>
  std::size_t since_on(std::uint32_t member, std::size_t until, const Predicate& holds) {
    return since(until, [&](const sim::World& world) {
      return member <= world.member_count() && world.member(member).up() &&
             holds(world.member(member).running());
    });
  }
  // The last position up to position() at which the simulated time is not yet past `time`.
  std::size_t position_at(Nanos time);

  // -- the question

  WhyTopic& topic() { return question_.topic; }
  void ask(std::string text, std::string about);
  // Names the outcome that replays should look for.
  void expect(WhyOutcome outcome, Nanos grace = {});

  // -- the answer. A link at step 0 is left out.

  void add(LinkRole role, std::size_t step, std::string sentence, LinkView view);
  // Adds a link with the step's own narration.
  void add_narrated(LinkRole role, std::size_t step);
  // Adds a link for the rule that decided. It cites the step's last condition whose words contain `condition`.
  void add_rule(std::size_t step, std::string sentence, LinkView view, std::string_view condition);
  // Adds the steps behind blockers that are in force at `position`.
  void add_faults(const std::vector<trace::Blocker>& blockers, std::size_t position);
  // Adds the steps that led to this one, by the messages and lanes between them.
  void add_causes_of(std::size_t step);
  // Sets the short answer and the last link, whose step becomes the question's position.
  void conclude(std::string sentence, LinkRole role, std::size_t step, std::string ending,
                LinkView view);

  // requires: conclude() was called
  WhyQuestion take_question();

 private:
  WhyLink narrated(LinkRole role, std::size_t step);

  sim::Timeline run_;
  std::size_t position_;
  std::map<std::size_t, sim::World> worlds_;
  WhyQuestion question_;
  std::vector<WhyLink> links_;
  WhyLink last_link_;
};

}  // namespace orrery::explain
