// Turns a thing that the user selected or named into a question for Why?, and says whether a replay still has the
// outcome that the question is about. Nothing here replays a changed run; core/debugger/why does that.
//   in: question.cc, topic_text.cc, outcomes.cc
//   units: a step is identified by the timeline position that it leads to
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "base/progress_callback.h"
#include "base/result.h"
#include "base/strong_types.h"
#include "base/violation.h"
#include "sim/timeline.h"
#include "why/question/link.h"
#include "why/question/outcome.h"
#include "why/question/topic.h"

namespace orrery::explain {

struct IndexedRun;

// What can be said without a replay.
struct UntestedAnswer {
  std::string sentence;
  std::vector<WhyLink> links;  // oldest first, but the last one is the outcome

  friend bool operator==(const UntestedAnswer&, const UntestedAnswer&) = default;
};

// Causes that share their symptom with others, but not their remedy.
enum class FoundCause : std::uint8_t {
  IntendedEnd,       // a lease was revoked, or was meant to expire
  LiveHolder,        // a lock's holder unlocked it
  ClientCompaction,  // and not an automatic one
  TokenNotIdle,      // it was lost in another way, or is a JWT
  LeaderTransfer,
  LateWrite,  // it took effect after its error, on top of a later write
};

struct WhyQuestion {
  WhyTopic topic;
  WhyOutcome outcome;
  std::string text;   // "Why did w2 miss the deletion of k1?"
  std::string about;  // "watch w2"
  // The step at which the outcome is visible. Only earlier faults and commands can be its causes.
  std::size_t position = 0;
  // The position as of which it is asked. A replay goes that far.
  std::size_t until = 0;
  // A replay is read at the moment of `position`. While it has the outcome, it may run this much longer to lose it, so
  // that a mere delay is not mistaken for the same outcome. That counts only if the run itself keeps it for so long.
  Nanos grace = {};
  // Wording a question takes most of the work of answering it, so question_about() keeps what it found.
  UntestedAnswer found = {};
  std::vector<FoundCause> causes = {};
  Involved involved = {};  // the members of its links, and the keys and leases that it is about

  friend bool operator==(const WhyQuestion&, const WhyQuestion&) = default;
};

struct OutcomeCheck {
  enum class Kind : std::uint8_t { Same, Different, Unknown };
  Kind kind = Kind::Unknown;  // Unknown: the topic does not exist in that world
  std::string clause;         // what happens there, without a period: "the event arrives"
  // When an outcome that can come late began in a trial, or when the TTL of a living lease ends. 0 = unknown.
  Nanos changes_at = {};
  std::int64_t delay = 0;  // how much later than in the run the replay's lines came by then
  result::ClientResult result = {};  // set for a ResultOutcome
  bool is_yet_to_come =
      false;  // it counts as the same only because the world has it a moment later
};

// The error of work on a question that its ProgressCallback has canceled.
inline std::unexpected<Error> question_canceled() {
  return fail(Errc::Budget, "the question was stopped before it had an answer");
}

// Parses the argument of `why`: "w2", "key k1", "n3", "353". An empty one names the step at the cursor.
// Errors: InvalidArgument, if the words are malformed; NotFound, if the run has no thing of that name.
Result<WhyTopic> parse_topic(const IndexedRun& run, std::string_view words,
                             const ProgressCallback& progress_callback = {});
// Whether the words have the shape of a topic, even of one that the run lacks. "key a" has, and "key is gone" has not.
bool is_topic(const sim::Timeline& timeline, std::string_view words);
// The words that begin a topic: "key", "leader".
std::vector<std::string> topic_nouns();
// The inverse of parse_topic(). It calls a watch or a lease by its name if the world has one for it.
std::string to_text(const WhyTopic& topic, const sim::World& world);
// The client's watch behind a member's watcher, whose name is "s3/0". Errors: NotFound.
Result<WhyTopic> topic_of_watcher(const IndexedRun& run, std::uint32_t member,
                                  std::string_view name);

// The question about the topic as of the timeline's cursor. Errors: NotFound, if the run has no such thing.
// WhyJob asks about violations and panics itself, so callers use explain::ask_why() and not this function.
Result<WhyQuestion> question_about(const sim::Timeline& timeline, const WhyTopic& topic,
                                   const ProgressCallback& progress_callback = {});

// Looks for the outcome in a replayed world, unless it is a violation or a result, which need every step. If the
// replay omits a client's command, the caller has adjusted the topic's request_in() or watch_in(), so an outcome must
// not keep a call or watch number elsewhere.
OutcomeCheck check_outcome(const WhyQuestion& question, const sim::World& world);

}  // namespace orrery::explain
