// Runs the test scripts of etcd-io/raft against Orrery's Raft and compares the output exactly. A file's first command
// determines its kind: interaction (a cluster driven by commands), quorum (majority arithmetic) or confchange
// (configuration changes).
//   from: cockroachdb datadriven (format); etcd raft rafttest/, quorum/datadriven_test.go,
//         confchange/datadriven_test.go (commands)
#pragma once

#include <string>
#include <string_view>

#include "base/result.h"

namespace orrery::raft_script {

struct ScriptReport {
  int directives = 0;     // how many commands there are
  int mismatches = 0;     // directives whose output differs from the file
  std::string diff;       // for a person: each mismatch with file, line, expected and actual text
  std::string rewritten;  // the whole file, with the actual output in place of the expected

  bool ok() const { return mismatches == 0; }
};

// `name` appears in messages. Fails if the text is not a well-formed script.
Result<ScriptReport> run_script(std::string_view name, std::string_view text);

}  // namespace orrery::raft_script
