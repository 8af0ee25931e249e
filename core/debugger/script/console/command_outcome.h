// Outcome is the result of one console command: its text, and any request that the caller must carry out. Output is
// what golden tests compare and what goes to a pipe, Error is what etcdctl writes to stderr, and Note is only for
// people. The interpreter has no access to files or to the user, so a command that needs them returns a demand.
//   in: interpreter.cc
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "base/blob.h"
#include "base/containers/tagged_union.h"
#include "base/result.h"
#include "script/console/syntax/command.h"
#include "script/console/syntax/command_traits.h"
#include "sim/client/print_style.h"

namespace orrery::script {

struct Piece {
  enum class Kind : std::uint8_t { Output, Error, Note, Say };
  // Which parts of the text a script can rely on.
  enum class Wording : std::uint8_t {
    Data,         // all of it
    Labeled,      // in each line, what precedes the first ": "
    Explanation,  // the first line; the indented lines below it are prose
    Narration,    // only the layout: step, time and sentence
    Free,         // none of it
  };
  Kind kind = Kind::Output;
  std::string text;  // whole lines
  Wording wording = Wording::Data;

  friend bool operator==(const Piece&, const Piece&) = default;
};

// Requests to save the run to a file or to load one.
struct Save {
  std::string file;
  bool only_branch = false;  // save only the current branch, in format version 1
  bool is_forced = false;    // replace the file whatever its ending
};

struct Load {
  std::string file;
};

// Replaces the run with a cluster built from data directories or a snapshot, or with anything that `load` accepts.
struct Open {
  std::vector<std::string> paths;
};

// Runs another script's lines in place.
struct Include {
  std::string file;
};

// Writes a member's disk to a data directory on the host.
struct Eject {
  std::string member;
  std::string folder;
};

// Replaces a member's disk with a data directory from the host, and starts the member.
struct LoadMember {
  std::string member;
  std::string folder;
};

// Writes the bytes that `snapshot save` has fetched to a file.
struct WriteFile {
  std::string file;
  Blob bytes;
};

// Inspects a snapshot file without involving the world.
struct InspectSnapshot {
  std::string file;
  client::PrintStyle style;
};

// Gives members the data directories of a new cluster, made from a snapshot file.
struct RestoreSnapshot {
  std::string file;
  std::vector<std::uint32_t> members;
  std::string token;  // empty = the default
  std::int64_t bump_revision = 0;
  bool skip_hash_check = false;
  std::string line;  // the command, for the timeline
};

// Starts, moves or stops the API server through which real clients reach the live branch.
struct Listen {
  enum class Kind : std::uint8_t { Open, Here, Close };
  Kind kind = Kind::Open;
  std::uint16_t port = 0;  // n1's port, followed by the others'; 0 = any free ports
};

// A student's request in a lab: restart the part, show its solution, or go to the next part.
enum class Guidance : std::uint8_t { Again, ShowMe, Continue };

// Replaces the run with one in which the fuzzer has violated an invariant while this safety rule was off.
struct FuzzWithoutRule {
  std::string rule;
  std::uint64_t seed = 1;  // the first one to try
};

// `scenario` and `outcomes` need the lines as they were typed, which the session keeps.
struct AskScenario {
  PlainCommand command;
};

// Asks the caller to stop reading commands.
struct Quit {};

using Demand =
    OneOf<std::monostate, Save, Load, Eject, LoadMember, Ask, Quit, WriteFile, InspectSnapshot,
          Listen, Include, Guidance, Open, FuzzWithoutRule, RestoreSnapshot, AskScenario>;

struct Outcome {
  std::vector<Piece> pieces;
  Demand demand;
  std::optional<Error> error;  // why the command stopped; earlier pieces remain valid
  int exit_status = 0;         // exit status of the last etcdctl command to finish
  bool quiet = false;          // only its errors are shown
  CursorMove move = CursorMove::Skip;

  void add(Piece::Kind kind, std::string lines, Piece::Wording wording = Piece::Wording::Data) {
    if (!lines.empty()) pieces.push_back({kind, std::move(lines), wording});
  }

  void hush() {
    std::erase_if(pieces, [](const Piece& one) { return one.kind != Piece::Kind::Error; });
  }
};

// Concatenates the Output and Error pieces in order. This is what goes to a pipe and what golden tests compare.
std::string output_of(const Outcome& outcome);

}  // namespace orrery::script
