// Turns a thing that the user selected or named into a question for Why?, and says whether a replay still has the
// outcome that the question is about. Nothing here replays a changed run; core/explain does that.
//   in: question.cc, topic_text.cc, outcomes.cc
//   units: a step is identified by the timeline position that it leads to
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "base/strong_types.h"
#include "explain/question/link.h"
#include "sim/timeline.h"

namespace orrery::explain {

// The thing that a question is about.
struct WhyTopic {
  enum class Kind : std::uint8_t {
    Step,
    Violation,
    Panic,
    Request,
    Watch,
    Key,
    Lease,
    Entry,
    Member,
    Election,
    Compaction,
    Snapshot,
    Candidate,  // why `member` is not the leader
    FileSize,   // of the backend's file
  };
  Kind kind = Kind::Step;
  std::size_t step = 0;      // Step: the step; otherwise 0, or the step at which it happened
  std::uint32_t member = 0;  // 0 = any
  std::uint32_t client = 0;  // Request, Watch
  // Request: the client's call. Watch: the client's watch. Otherwise a lease ID, log index, term or revision, where
  // 0 means the latest. A real client's watch has the number of its stream, and `step` is the one that created it.
  std::int64_t number = 0;
  std::string name = {};  // Key: the key. Violation: the invariant, or empty for the first one.

  friend bool operator==(const WhyTopic&, const WhyTopic&) = default;
};

// What happened to the topic, in a form that check_outcome() can look for in another world.
struct WhyOutcome {
  enum class Kind : std::uint8_t {
    None,       // nothing that a replay could test; the answer has only untested links
    Violation,  // the invariant `topic.name` is violated. WhyJob checks this kind itself.
    // outcomes.cc says what the fields mean for each of the following.
    CallUnanswered,
    CallResult,
    StaleRead,
    EventMissing,
    WatchEnded,
    KeyState,
    LeaseGone,
    LeaseAlive,
    EntryUncommitted,
    MemberDown,
    MemberBehind,
    LeaderChanged,
    NoLeader,
    NotLeader,
    SnapshotSent,
    CompactionPending,
  };
  Kind kind = Kind::None;
  std::int64_t number = 0;
  std::string text = {};
  std::uint32_t member = 0;
  std::string key = {};

  friend bool operator==(const WhyOutcome&, const WhyOutcome&) = default;
};

// What can be said without a replay.
struct UntestedAnswer {
  std::string sentence;
  std::vector<WhyLink> links;  // oldest first; the last one is the outcome

  friend bool operator==(const UntestedAnswer&, const UntestedAnswer&) = default;
};

struct WhyQuestion {
  WhyTopic topic;
  WhyOutcome outcome;
  std::string text;   // "Why did w2 miss the deletion of k1?"
  std::string about;  // "watch w2"
  // The step at which the outcome is visible. Only earlier faults and commands can be its causes.
  std::size_t position = 0;
  // A replay is checked at the simulated time of `position`. While it has the outcome, it may run this much longer
  // to lose it, so that a mere delay is not mistaken for the same outcome.
  Nanos grace = {};
  // Wording a question takes most of the work of answering it, so question_about() keeps what it found.
  UntestedAnswer found = {};

  friend bool operator==(const WhyQuestion&, const WhyQuestion&) = default;
};

struct OutcomeCheck {
  enum class Kind : std::uint8_t { Same, Different, Unknown };
  Kind kind = Kind::Unknown;  // Unknown: the topic does not exist in that world
  std::string clause;         // what happens there, without a period: "the event arrives"
};

// Parses the argument of `why`: "w2", "key k1", "n3", "353". An empty one names the step at the cursor.
// Errors: InvalidArgument, if the words are malformed; NotFound, if the run has no thing of that name.
Result<WhyTopic> parse_topic(const sim::Timeline& timeline, std::string_view words);
// Whether the words are meant as a thing, even a malformed one, and not as an action such as "n1 apply".
bool is_topic(const sim::Timeline& timeline, std::string_view words);
// The inverse of parse_topic().
std::string to_text(const WhyTopic& topic);

// The question about the topic as of the timeline's cursor. Errors: NotFound, if the run has no such thing.
// WhyJob asks about violations and panics itself, so callers use explain::ask_why() and not this function.
Result<WhyQuestion> question_about(const sim::Timeline& timeline, const WhyTopic& topic);

// Looks for the outcome in a replayed world. If the replay omits a client's command, the caller has adjusted
// `topic.number` of a Request or Watch, so an outcome must not keep a call or watch number elsewhere.
OutcomeCheck check_outcome(const WhyQuestion& question, const sim::World& world);

// Follows messages, locks and waits back from the outcome. For a Violation, it explains the step `position`.
UntestedAnswer untested_answer(const sim::Timeline& timeline, const WhyQuestion& question);

}  // namespace orrery::explain
