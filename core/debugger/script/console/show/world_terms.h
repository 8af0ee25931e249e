// WorldTerms evaluates the expression language's terms against a world. evaluate() looks up each term by its name in
// expression_terms.h. A term with no current value (no leader, a member that is down, an unknown watch) gives a
// NotFound or InvalidState error, and the caller decides what that means for its condition.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/result.h"
#include "script/language/expression/value.h"
#include "sim/world.h"

namespace orrery::sim {
class Timeline;
}  // namespace orrery::sim

namespace orrery::script {

class ProgramTracer;
class ServerLog;

// A timeline whose current branch passes through a world, and its server log.
struct RunSoFar {
  const sim::Timeline* timeline = nullptr;
  ServerLog* log = nullptr;
};

class WorldTerms {
 public:
  // `broken` holds the names of the violated invariants. Without a tracer, a program's variables have no value, and
  // without the run, terms such as `logged` have none.
  // requires: the world outlives this object
  explicit WorldTerms(const sim::World& world, std::vector<std::string> broken = {},
                      ProgramTracer* tracer = nullptr, RunSoFar run = {})
      : world_(world), broken_(std::move(broken)), tracer_(tracer), run_(run) {}

  // requires: a term from the table, with type-checked arguments
  Result<Value> operator()(std::string_view name, const std::vector<Value>& arguments) const;

 private:
  const sim::World& world_;
  std::vector<std::string> broken_;
  ProgramTracer* tracer_;
  RunSoFar run_;
};

// "n2" -> 2. Returns 0 if the world has no such member.
std::uint32_t member_number(const sim::World& world, std::string_view name);
// "c1" -> 1. Returns 0 if this is not a client name.
std::uint32_t client_number(std::string_view name);
std::string member_text(std::uint32_t number);

// Returns whether the channel belongs to a link such as "n1->n2" or "n1<->n2".
bool is_on_link(const sim::ChannelId& id, std::string_view link);
// Returns whether a message has a type such as "MsgApp", or "Msg:vote" for an external node. Any message has type "".
bool has_type(const server::Payload& payload, std::string_view type);
// Counts a member's victims, including those that syncVictimsLoop is retrying at the moment.
std::size_t victim_count(const server::VolatileState& memory);

// A watch and the client that owns it. `watch` is null if there is none.
struct FoundWatch {
  std::uint32_t client = 0;
  const client::Watch* watch = nullptr;
};

FoundWatch find_watch(const sim::World& world, std::string_view name);
struct FoundProgram {
  std::uint32_t client = 0;
  const client::Program* program = nullptr;
};

FoundProgram find_program(const sim::World& world, std::string_view name);
// The client that owns the watch, poll or program with this name, or 0 if there is none.
std::uint32_t client_of_watch(const sim::World& world, std::string_view name);

// The watcher's group on the server ("synced", "unsynced", "victim", ...), or empty if the server does not know it.
std::string pool_of(const sim::World& world, std::string_view watch);

}  // namespace orrery::script
