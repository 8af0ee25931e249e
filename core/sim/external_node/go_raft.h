// A Go Raft is a package written for the Raft lab of MIT's 6.5840, which Orrery builds and runs as an external node.
// A world names it by its folder and not by the built program, so a saved run stays valid when the
// build cache is gone, and `rerun` builds the edited code.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "base/result.h"

namespace orrery::external_node {

// Each part of the lab includes the ones before it.
enum class LabPart : std::uint8_t { Elections, Log, Persistence, Snapshots };

struct GoRaft {
  std::string folder;
  LabPart part = LabPart::Snapshots;
};

// "3A" to "3D"
std::string to_text(LabPart part);

// Returns WorldConfig::program for the values of --go-raft and --part. An empty part means the whole lab.
// Errors: the part is unknown; the folder's name has a control character.
Result<std::string> go_raft_program(std::string_view folder, std::string_view part);
// The reverse. Returns nothing for an ordinary command line.
std::optional<GoRaft> go_raft_of(std::string_view program);
bool is_go_raft(std::string_view program);

// The options that select this program in `cluster` and `orrery fuzz`: "--program CMD" or "--go-raft DIR --part 3B".
std::string program_options(const std::string& program, std::string (*quote)(std::string_view));

// Whether a Go Raft's message of this type is the reply to an RPC. The course's network can delay a reply for seconds,
// but a request only briefly, so replies travel on channels of their own.
bool is_rpc_reply(std::string_view type);

}  // namespace orrery::external_node
