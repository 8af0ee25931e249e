// Inquiry is the work on one question: it looks back through a private copy of the run, and collects the question's
// words, its outcome and the links of its answer. topics.h lists the functions that fill one in.
//
// An answer names the faults that are in force at the moment that it describes. It does not search the past for others,
// because the replays of WhyJob find those.
//   units: a step is identified by the timeline position that it leads to; step 0 means "unknown"
#pragma once

#include <cstddef>
#include <cstdint>
#include <initializer_list>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "trace/run_past.h"
#include "why/question/question.h"

namespace orrery::explain {

// Where a link is shown: a view's name, and the member that it shows.
struct LinkView {
  std::string_view panel;
  std::uint32_t member = 0;
};

class Inquiry : public trace::RunPast {
 public:
  Inquiry(const sim::Timeline& timeline, WhyTopic topic, ProgressCallback progress_callback = {});

  // A long walk through the run asks this, and gives up if so. The answer is then thrown away.
  bool is_canceled() const { return !progress_callback_.lasts(0, 0); }

  // -- the run

  // The position as of which the question is asked. It starts at the cursor.
  std::size_t position() const { return position_; }
  void move_to(std::size_t position) { position_ = position; }
  const sim::World& world() { return world_at(position_); }
  // The last position up to position() at which the simulated time is not yet past `time`.
  std::size_t position_at(Nanos time);
  // The position that many tenths of an election timeout before this one.
  std::size_t timeouts_before(std::size_t position, std::int64_t tenths);

  // Like since(), for a fact that is false at `from` and monotonic only from there on.
  template <class Predicate>
  std::size_t since_after(std::size_t from, std::size_t until, const Predicate& holds) {
    const std::uint64_t steps = world_at(from).steps();
    return since(until,
                 [&](const sim::World& then) { return then.steps() > steps && holds(then); });
  }
  // Like since(), for a fact about running members, which lapses while they are down.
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

  // -- the answer. A link at step 0 is left out.

  void add(LinkRole role, std::size_t step, std::string sentence, LinkView view);
  // Adds a link with the step's own narration.
  void add_narrated(LinkRole role, std::size_t step);
  // Adds a link for the rule that decided. It cites the condition's line and values.
  void add_rule(std::size_t step, std::string sentence, LinkView view,
                const std::optional<GuardRecord>& condition = {});
  // Adds a link that says what something waits for. It cites no line.
  void add_wait(std::size_t step, std::string sentence, LinkView view);
  // The last condition that one of these functions tested in the step.
  std::optional<GuardRecord> condition_at(std::size_t step,
                                          std::initializer_list<std::string_view> functions);
  // Adds the faults and commands behind blockers that are in force at `position`.
  void add_faults(const std::vector<trace::Blocker>& blockers, std::size_t position);
  // The same, and returns the blockers as a clause in the past tense.
  std::string blame(const std::vector<trace::Blocker>& blockers, std::size_t position);
  // Adds the `member remove` of a member that has stopped in this step because of it.
  void add_removal(std::uint32_t member, std::size_t step);
  // Adds the steps that led to this one, by the messages and lanes between them.
  void add_causes_of(std::size_t step);
  // Begins the short answer with this sentence, because the run has what the user missed in it.
  void correct_user(std::string sentence) { correction_ = std::move(sentence); }
  // Ends the short answer with this sentence, whatever cause the replays find.
  void add_consequence(std::string sentence) { question_.found.consequence = std::move(sentence); }
  // Sets the short answer and the last link, whose step becomes the question's position.
  void conclude(std::string sentence, LinkRole role, std::size_t step, std::string ending,
                LinkView view);

  // requires: conclude() was called
  WhyQuestion take_question();

 private:
  void expect_result(ResultOutcome outcome);
  WhyLink narrated(LinkRole role, std::size_t step);
  void add_degraded_links(const std::vector<trace::Blocker>& links, std::size_t position);

  ProgressCallback progress_callback_;
  std::size_t position_;
  WhyQuestion question_;
  std::string correction_;
  std::vector<WhyLink> links_;
  WhyLink last_link_;
};

}  // namespace orrery::explain
