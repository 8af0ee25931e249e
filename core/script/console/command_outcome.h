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
#include "base/containers/one_of.h"
#include "base/result.h"
#include "script/language/command.h"
#include "sim/client/print_style.h"

namespace orrery::lang {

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

// The run into a file, or out of one.
struct Save {
  std::string file;
};

struct Load {
  std::string file;
};

// Members' data directories or a snapshot in place of the run, as one cluster; or whatever `load` takes.
struct Open {
  std::vector<std::string> paths;
};

// The lines of another script, as if they stood here.
struct Include {
  std::string file;
};

// Writes a member's disk as a data directory of the host's.
struct Eject {
  std::string member;
  std::string folder;
};

// Gives a member the disk that a data directory of the host's holds, and starts it from there.
struct LoadMember {
  std::string member;
  std::string folder;
};

// What `snapshot save` has fetched.
struct WriteFile {
  std::string file;
  Blob bytes;
};

// Looks into such a file: no world is asked.
struct InspectSnapshot {
  std::string file;
  client::PrintStyle style;
};

// Real clients, let in beside the commands: opens at the live line's endpoints, moves there, or closes.
struct Listen {
  enum class Kind : std::uint8_t { Open, Here, Close };
  Kind kind = Kind::Open;
  std::uint16_t port = 0;  // of n1; the others' follow. 0 = ports that are free
};

// What the student of a lab's part wants: its first moment again, to see one way to do it, or the next part.
enum class Guidance : std::uint8_t { Again, ShowMe, Continue };

// Asks the caller to stop reading commands.
struct Quit {};

using Demand = OneOf<std::monostate, Save, Load, Eject, LoadMember, Ask, Quit, WriteFile,
                     InspectSnapshot, Listen, Include, Guidance, Open>;

struct Outcome {
  std::vector<Piece> pieces;
  Demand demand;
  std::optional<Error> error;  // why the command stopped; the pieces before it stand
  int exit_status = 0;         // of the last etcdctl that ended
  bool quiet = false;          // only its errors are shown

  void add(Piece::Kind kind, std::string lines, Piece::Wording wording = Piece::Wording::Data) {
    if (!lines.empty()) pieces.push_back({kind, std::move(lines), wording});
  }

  void hush() {
    std::erase_if(pieces, [](const Piece& one) { return one.kind != Piece::Kind::Error; });
  }
};

// What a pipe gets, and what golden tests compare: Output and Error, in order.
std::string output_of(const Outcome& outcome);

}  // namespace orrery::lang
