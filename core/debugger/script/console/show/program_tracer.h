// ProgramTracer finds out what an external node did for each event: the lines that ran, and its variables afterward.
// It replays the member's events to a second copy of the program (docs/reference/node-protocol.md, "Tracing"), only
// when asked, so a run stores nothing for it. Traces are kept by the digest of the events and replies that led to them,
// which makes them valid on every branch, until `rerun` starts an edited program. The earlier branches then keep the
// traces that they have, and get no more.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/external_node/value_text.h"
#include "sim/external_node_interface.h"

namespace orrery::script {

struct ProgramPlace {
  std::string file;
  unsigned line = 0;

  friend auto operator<=>(const ProgramPlace&, const ProgramPlace&) = default;
};

// "node.py:41", and back. The result of parsing has no file if the text has another form.
std::string to_text(const ProgramPlace& place);
ProgramPlace parse_program_line(std::string_view place);
// Whether `name` is the path or an end of it, as "node.py" is of "raft/node.py".
bool names_file(std::string_view name, std::string_view path);

// The text of each source file, by path.
using ProgramSources = std::map<std::string, std::string, std::less<>>;

struct ProgramGoroutine {
  std::string name;   // of the function that it runs
  std::string state;  // such as "waits to send on rf.applyCh"
  ProgramPlace at;

  friend bool operator==(const ProgramGoroutine&, const ProgramGoroutine&) = default;
};

struct EventTrace {
  // Most variables keep their value from one event to the next, so traces share them.
  // The address is never compared.
  using Variable = std::shared_ptr<const external_node::NamedValues::value_type>;

  std::vector<ProgramPlace> lines;
  std::map<ProgramPlace, std::string> remarks;
  // The lines that ran for every event since the start, such as the main loop.
  // The address is never compared.
  std::shared_ptr<const std::set<ProgramPlace>> routine;
  std::string note;
  ProgramPlace at;  // the line that the note or the failure is about
  std::vector<Variable> variables;
  // The address is never compared.
  std::shared_ptr<const ProgramSources> sources = std::make_shared<ProgramSources>();
  // The address is never compared.
  std::shared_ptr<const std::vector<ProgramGoroutine>> goroutines =
      std::make_shared<std::vector<ProgramGoroutine>>();
  bool has_state = false;  // the program reports variables in its traces, and not only with `show`
  std::string error;       // why there is no trace. The variables from `show` are known even then

  // Ordered by name.
  external_node::NamedValues named_values() const;
  // The JSON value at a path such as "next.n2".
  std::optional<std::string> value_at(std::string_view path) const;
  // Null unless this line ran. `file` may be an end of the path.
  const ProgramPlace* line_at(std::string_view file, unsigned line) const;
};

class ProgramTracer {
 public:
  explicit ProgramTracer(sim::ExternalNodeInterface programs) : programs_(std::move(programs)) {}

  // The trace of the last event that the member has answered; empty if there is none. It is valid until the next call.
  const EventTrace& last_event(const sim::World& world, std::uint32_t member);
  // Null unless the action is a reply.
  const EventTrace* step(const sim::World& before, const sim::Action& action);
  // The files that any member has reported up to this world.
  ProgramSources sources(const sim::World& world);

  // Selects the branch that later calls are about. `timeline` changes whenever another run replaces this one.
  void follow(std::uint64_t timeline, std::size_t branch) { branch_ = {timeline, branch}; }
  // For when the program as it is now repeats the selected branch.
  void forget();
  // For when it does not. The timeline's first `branches` belong to an earlier program from now on.
  void retire(std::size_t branches);
  // For when the program has been started, so that an earlier refusal to start it no longer applies.
  void forget_refusal();

 private:
  // How far a member's second copy has come.
  struct Head {
    Digest start = 0;  // of the command and the seed
    std::size_t count = 0;
    Digest so_far = 0;
    const EventTrace* last = nullptr;
  };

  // The traces of one version of the program.
  struct Edition {
    std::map<Digest, EventTrace> traces;
    std::map<std::uint32_t, Head> heads;
  };
  using BranchKey = std::pair<std::uint64_t, std::size_t>;

  Result<std::vector<std::string>> replay(const sim::World& world, std::uint32_t member,
                                          const Head& head);

  sim::ExternalNodeInterface programs_;
  // The address is never compared.
  std::shared_ptr<Edition> current_ = std::make_shared<Edition>();
  // The address is never compared.
  std::map<BranchKey, std::shared_ptr<Edition>> retired_;
  BranchKey branch_;
  EventTrace none_;
  bool was_refused_ = false;
};

}  // namespace orrery::script
