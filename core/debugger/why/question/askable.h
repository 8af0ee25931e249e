// Askable is a question that the run can answer as of its cursor, with the facts by which words are matched to it.
// Listing them reads only the current world, except for the requests of real clients, which it does not keep.
//   in: askable_clients.cc, askable_cluster.cc
#pragma once

#include <algorithm>
#include <cstdint>
#include <string>
#include <vector>

#include "base/progress_callback.h"
#include "sim/timeline.h"
#include "why/question/cues.h"
#include "why/question/topic.h"

namespace orrery::explain {

// How likely a user is to ask, before a word is read.
enum class Notability : std::uint8_t {
  Ordinary,  // all went as usual
  Possible,  // it is usual, but often misunderstood
  Unusual,
  Unwanted,
  Harmful,  // a client got an error or lacks something
};

struct Askable {
  WhyTopic topic;

  Notability notability = Notability::Ordinary;
  std::vector<Cue> cues = {};
  std::vector<std::string> names =
      {};  // of the key, member, watch, program or lease that it is about
  std::vector<std::string> near = {};  // of others that it involves, such as a request's key
  std::string denied = {};             // the name in "and not n2"
  std::string subject = {};            // further words for it: "member promote"
  std::string error = {};              // as the client or the log had it
  Nanos when = {};                     // of two that fit equally, the later one is meant

  // Set for a question about what is too much. Only the user knows that it is, so the question needs one of its
  // symptoms or one of these words, which are no complaint in other questions.
  std::string_view verbs = {};

  bool mentions(const std::string& name) const {
    return std::ranges::count(names, name) + std::ranges::count(near, name) > 0;
  }
};

using Askables = std::vector<Askable>;
// The words of a question that may be names. Of many things that are alike, only the last and the named ones
// are listed.
using Names = std::vector<std::string>;

// -- askable_clients.cc

// Each adds the questions about the one thing, or about all such things if it is null.
void add_request_questions(Askables& out, const sim::Timeline& timeline, const Names& names,
                           const RequestTopic* only,
                           const ProgressCallback& progress_callback = {});
void add_watch_questions(Askables& out, const sim::World& world, const Names& names,
                         const WatchTopic* only);

// -- askable_cluster.cc

void add_key_questions(Askables& out, const sim::World& world, const Names& names,
                       const KeyTopic* only);
void add_lease_questions(Askables& out, const sim::World& world, const Names& names,
                         const LeaseTopic* only);
void add_lock_questions(Askables& out, const sim::World& world, const Names& names);
void add_entry_question(Askables& out, const sim::World& world, const EntryTopic& entry);
// About the member itself and its storage. requires: it exists
void add_member_questions(Askables& out, const sim::World& world, std::uint32_t member);

void add_leader_questions(Askables& out, const sim::World& world, const Names& names);

}  // namespace orrery::explain
