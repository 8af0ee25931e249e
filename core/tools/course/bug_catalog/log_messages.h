// Lists the messages of etcd that `orrery symptoms` and the search recognize, each with its causes. They are worded as
// in etcd's source, including the older wordings.
#pragma once

#include <span>
#include <string_view>

#include "compat/bug_switches.h"

namespace orrery::bug_catalog {

struct KnownMessage {
  // Alternatives are separated by |. Within one, "..." stands for some text.
  std::string_view phrases;
  std::string_view usual_cause = {};  // and its cure; empty = only a bug is known to cause it
  server::Symptom symptom = server::Symptom::Stops;
  server::BugSet bugs = {};      // that print it too
  std::string_view unless = {};  // phrases that make it another message
};

// What bugs print, besides the simulator's own panics (BugRow::log_text).
std::span<const KnownMessage> bug_messages();
// What an operator's mistake or damaged data causes. The first match counts.
std::span<const KnownMessage> operator_mistakes();
// What a healthy cluster reports too. The first match counts, and only in a log that shows nothing graver.
std::span<const KnownMessage> everyday_errors();

}  // namespace orrery::bug_catalog
