// Filters the questions that a run offers by the words that a user has typed. It does not interpret them: a question
// either accounts for every word, or is merely near.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "sim/timeline.h"
#include "why/question/offered_question.h"

namespace orrery::explain {

// One question that could be meant. ask_why() answers its topic.
struct Reading {
  WhyTopic topic;
  std::string text;     // "Why did w1 miss a change?"
  std::string command;  // "why no event w1", which asks the same in the console

  friend bool operator==(const Reading&, const Reading&) = default;
};

struct Readings {
  enum class Fit : std::uint8_t {
    Exact,    // the text is a form of `why`. The only reading is it, and has no text.
    Words,    // the first reading alone accounts for the words
    Unsure,   // several do, or none does. The readings are the nearest ones.
    Nothing,  // no question has any of the words, so the readings are the most notable ones
  };
  Fit fit = Fit::Nothing;
  std::vector<Reading> all = {};         // at most kMaxReadings, the nearest first
  std::vector<std::string> unused = {};  // the words that the first one does not account for
  std::string absent_error = {};  // one of etcd's that the words quote, but that the run lacks

  // Whether to answer the first one.
  bool is_sure() const { return fit == Fit::Exact || fit == Fit::Words; }

  friend bool operator==(const Readings&, const Readings&) = default;
};

inline constexpr std::size_t kMaxReadings = 5;

// `offered` are the questions of this world. The words may be a pasted error. It never gives Exact.
// Front ends call script::read_question(), which tries the forms of `why` first.
Readings filter_questions(const OfferedQuestions& offered, const sim::World& world,
                          std::string_view words);
// The sentence that must come before any answer if the words name an error that did not happen. Otherwise it is empty.
std::string absence_text(const Readings& readings);
// Why none of the readings is answered, as a clause. requires: !readings.is_sure()
std::string doubt_text(const Readings& readings);

// The first of offered_about(), for a menu. parse_topic() gives the topic of "r12", and topic_of_watcher() that of
// "s3/0".
std::vector<Reading> questions_about(const IndexedRun& run, const WhyTopic& item);

}  // namespace orrery::explain
