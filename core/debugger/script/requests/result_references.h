// Fills in a request's references to the results of earlier ones (language/text/result_reference.h). The timeline
// records the filled line, so a saved run needs no references.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "base/result.h"
#include "proto/rpc/rpc.h"
#include "script/console/syntax/command.h"

namespace orrery::sim {
class World;
}  // namespace orrery::sim

namespace orrery::script {

// The parts of a request in which a reference can stand.
enum class RequestPart : std::uint8_t { Text, Lease, Member, Revision };
using PartChange = std::function<Result<std::string>(RequestPart part, const std::string& word)>;
// Also changes the parts inside a transaction. Nothing if all stay as they are.
Result<std::optional<PlainCommand>> with_parts_changed(const PlainCommand& command,
                                                       const PartChange& change);

// Nothing if the command has no references. In a key or a value, only an ID can stand, and a name that nothing has is
// ordinary text. Errors: nothing has the name, or its result lacks the number.
Result<std::optional<PlainCommand>> with_results_filled(const PlainCommand& command,
                                                        const sim::World& world);
// The same for keys and values alone. One that cannot be filled stays.
PlainCommand with_texts_filled(const PlainCommand& command, const sim::World& world);

// The key that `mod` and `create` refer to, or null.
const rpc::KeyValue* first_key_in(const rpc::Response& response);
// The ID of the lease that was granted or the member that was added, or else 0.
std::uint64_t new_id_in(const rpc::Response& response);

// The IDs of leases and members that came from elsewhere, each with the name under which lines refer to it.
class ForeignIds {
 public:
  void add(std::uint64_t id, const std::string& name);
  // Null if the ID is unknown.
  const std::string* name_of(std::uint64_t id) const;
  // Replaces each ID in a key or a value, in hexadecimal or decimal. Short ones stay, since they may be other numbers.
  std::string with_references(std::string_view text) const;

 private:
  std::map<std::uint64_t, std::string> names_;
};

}  // namespace orrery::script
