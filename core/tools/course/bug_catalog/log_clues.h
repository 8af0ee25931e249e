// Finds what pasted text from etcd's log says about a problem: its symptoms, its release, and the bugs that print it.
#pragma once

#include <string>
#include <string_view>

#include "compat/bug_switches.h"

namespace orrery::bug_catalog {

struct LogClues {
  switches::EnumSet<server::Symptom> symptoms = {};
  server::BugSet bugs = {};  // those that print one of its messages
  std::string release = {};  // of the log's last start, as in "v3.5.9"; empty = not stated
  // How an operator causes one of the log's messages without any bug, and the cure. Empty = no such message.
  std::string_view operator_cause = {};
};

LogClues clues_in(std::string_view log);

}  // namespace orrery::bug_catalog
