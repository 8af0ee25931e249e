// Finds the questions that a run can answer as of its cursor: those that fit a user's words, those about one item, and
// the most notable ones. Each has the title of its untested answer, which takes no changed replay.
//   in: readings.cc
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "base/progress_callback.h"
#include "sim/timeline.h"
#include "why/question/topic.h"

namespace orrery::explain {

// One question that could be meant. ask_why() answers its topic.
struct Reading {
  WhyTopic topic;
  std::string text;         // "Why did w1 miss the put of shelf?"
  std::string command;      // "why no event w1", which asks the same in the console
  std::string answer = {};  // the short one, before any test

  friend bool operator==(const Reading&, const Reading&) = default;
};

struct Readings {
  enum class Fit : std::uint8_t {
    Exact,  // the text is a form of `why`. The first reading is it, and has no text.
    Words,  // the first reading is how the words were understood, and the others fit less well
    Unsure,  // several fit about equally, or the best leaves a word unused. Notable ones fill the list.
    Nothing,  // no question fits, so the readings are the most notable ones, if the run has any
  };
  Fit fit = Fit::Nothing;
  std::vector<Reading> all = {};         // at most kMaxReadings
  std::vector<std::string> unused = {};  // the words that made it Unsure, if any did
  std::string absent_error = {};  // one of etcd's that the words quote, but that the run lacks

  // Whether to answer the first one.
  bool is_sure() const { return fit == Fit::Exact || fit == Fit::Words; }

  friend bool operator==(const Readings&, const Readings&) = default;
};

inline constexpr std::size_t kMaxReadings = 4;

// Whether the run has violated an invariant. Finding out can take a replay, so it is asked only when it matters.
// It is only passed as a parameter.
using ViolationCheck = std::function<bool()>;

// Matches a question in plain words, or a pasted error, against what happened in the run. It never gives Exact.
// Front ends call script::read_question(), which tries the forms of `why` first. Canceled, it gives Nothing.
Readings match_words(const sim::Timeline& timeline, std::string_view words,
                     const ViolationCheck& has_violation = {},
                     const ProgressCallback& progress_callback = {});
// The sentence that must come before any answer if the words name an error that did not happen. Otherwise it is empty.
std::string absence_text(const Readings& readings);
// Why none of the readings is answered, as a clause. requires: !readings.is_sure()
std::string doubt_text(const Readings& readings);
// Whether people describe some question with this word, as with "gone" or "expired".
bool is_question_word(std::string_view word);

// The questions about the key, watch, member, entry, lease, request or step of a topic, the likeliest first. It is
// empty if the run has no such thing. parse_topic() gives the topic of "r12", and topic_of_watcher() that of "s3/0".
std::vector<Reading> questions_about(const sim::Timeline& timeline, const WhyTopic& item);

}  // namespace orrery::explain
