// Parses an external node's reply, one line of JSON, into the effects that it asks for
// (docs/reference/node-protocol.md, "Effects"). The program's author reads the errors, so each says what was found and
// what would be valid.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/containers/tagged_union.h"
#include "base/result.h"
#include "raft/tracker/roles.h"
#include "server/simulator/external_node_state.h"

namespace orrery::external_node {

struct SetTimer {
  std::string name;
  // The minimum and maximum delay, or empty to cancel the timer. units: ms
  std::optional<std::pair<std::int64_t, std::int64_t>> time;
};

// The state that a program reports. Omitted fields keep their values.
struct Shown {
  std::optional<std::string> role;
  std::optional<std::uint64_t> term;
  std::optional<std::uint32_t> vote;  // a member number, or 0 for no vote
  std::optional<std::uint32_t> leader;
  std::optional<std::uint64_t> commit;
  std::optional<std::vector<std::pair<std::uint64_t, std::string>>> log;  // terms and values
  std::uint64_t from = 1;  // the index of the first entry in `log`
  std::optional<std::uint64_t> first;
  std::optional<std::uint64_t> snapshot_term;  // of the entry before `first`
};

struct ProgramNote {
  std::string message;
};

struct ProgramFailure {
  std::string message;
  std::string at;  // FILE:LINE; may be empty
};

using Effect =
    Choice<Kinds<server::ProgramOperation, SetTimer, Shown, ProgramNote, ProgramFailure>, false>;

// `members` is the cluster size, so the valid names are n1 to n<members>.
Result<std::vector<Effect>> read_effects(std::string_view line, std::uint32_t members);

}  // namespace orrery::external_node
