// Translates a line that starts etcd, as bug reports begin with, into a `cluster` command. Every flag is either
// applied or named in a note, because a silently dropped flag makes the rest of the report behave differently.
#pragma once

#include <cstdint>
#include <string>

#include "script/console/shell/shell_command_translation.h"

namespace orrery::script {

class EtcdLines {
 public:
  // `flags` maps names without dashes to values; a switch has "true".
  // Like etcd, it starts one member unless a flag names others.
  // A new cluster is started only if `may_restart`, since that discards the run.
  void take(const SourceLine& line, const Variables& flags, std::uint32_t members, bool may_restart,
            TranslatedCommand& out);

  // How many `cluster` commands take() has produced.
  std::uint64_t clusters() const { return clusters_; }

 private:
  // The flags applied so far, under the names that `cluster` uses. A report has one line per member, so they
  // accumulate.
  Variables applied_;
  bool has_size_ = false;  // a line has listed the members
  std::uint64_t clusters_ = 0;
};

// The flags of a line that starts with the program's name, and those that ETCD_* variables stand for.
Variables etcd_flags_of(const SourceLine& line, const Variables& environment);

}  // namespace orrery::script
