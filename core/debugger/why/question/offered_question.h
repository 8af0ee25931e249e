// A run offers its own questions as of its cursor: one for each result, each field of a response and each narrated
// event, and some about what did not happen. The list does not depend on what a user types, which only filters it
// (readings.h).
//   in: offered_question.cc, offered_requests.cc, offered_watches.cc, offered_store.cc, offered_members.cc,
//       offered_events.cc
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "base/progress_callback.h"
#include "sim/timeline.h"
#include "why/question/topic.h"

namespace orrery::explain {

struct IndexedRun;

// How likely a user is to ask, before a word is typed.
enum class Notability : std::uint8_t {
  Ordinary,  // all went as usual
  Possible,  // it is usual, but often misunderstood
  Unusual,
  Unwanted,
  Harmful,  // a client got an error or lacks something
};

// One form of a word stands for all its forms and synonyms (filter_words.h).
struct OfferedQuestion {
  WhyTopic topic;
  std::string text = {};  // "Why did w1 not receive PUT k?"
  Notability notability = Notability::Ordinary;

  // -- the other words by which a user finds it
  std::string subjects = {};  // the nouns for what it is about: "watch event"
  std::string claims = {};    // the ways to say what happened, between bars: "lose | not receive"
  std::string related = {};   // these bring it nearer, but may belong to another question
  std::vector<std::string> names = {};  // of what it is about: "w1"
  std::vector<std::string> near = {};   // of other things that it involves, such as a request's key
  std::string value = {};               // of a key or a read. To name it is a claim too.
  std::string error = {};               // as the client or the log had it

  // Questions with the same series, such as those about the puts of a `repeat`, count as one. Empty = none.
  std::string series = {};
  Nanos when = {};  // of two that fit equally, the later one comes first
};

using OfferedQuestions = std::vector<OfferedQuestion>;

// All of them. It replays the end of the run. If the callback cancels that, the list is incomplete.
OfferedQuestions offered_questions(const IndexedRun& run,
                                   const ProgressCallback& progress_callback = {});
// Those about the key, watch, member, entry, lease, request or step of a topic, with the item's own question first. It
// is empty if the run has no such thing.
OfferedQuestions offered_about(const IndexedRun& run, const WhyTopic& item);

// -- the parts of the list. Each adds the questions about the one thing, or about all such things if it is null.

void offer_requests(OfferedQuestions& out, const IndexedRun& run, const RequestTopic* only,
                    const ProgressCallback& progress_callback = {});
void offer_watches(OfferedQuestions& out, const sim::World& world, const WatchTopic* only);
void offer_keys(OfferedQuestions& out, const sim::World& world, const KeyTopic* only);
void offer_leases(OfferedQuestions& out, const sim::World& world, const LeaseTopic* only);
void offer_locks(OfferedQuestions& out, const sim::World& world);
void offer_entries(OfferedQuestions& out, const sim::World& world, const EntryTopic* only);
// About the member, its role and its storage. requires: it exists
void offer_member(OfferedQuestions& out, const sim::World& world, std::uint32_t member);
// About what the last world has forgotten: elections, panics and the narrated steps.
void offer_events(OfferedQuestions& out, const sim::Timeline& timeline,
                  const ProgressCallback& progress_callback);

// requires: the member has panicked in this world
OfferedQuestion panic_question(const sim::World& world, std::uint32_t member);
// What the questions about a watch have in common: its names and nouns. requires: the watch exists
OfferedQuestion question_of_watch(const sim::World& world, const WatchTopic& watch);

}  // namespace orrery::explain
