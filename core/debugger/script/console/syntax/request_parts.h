// Finds the IDs and revisions in a request's line, in order to put references in their place or to fill those in
// (language/text/result_reference.h).
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "base/result.h"
#include "script/console/syntax/command.h"

namespace orrery::script {

// The parts of a request in which a reference can stand.
enum class RequestPart : std::uint8_t { Text, Lease, Member, Revision };
using PartChange = std::function<Result<std::string>(RequestPart part, const std::string& word)>;
// Also changes the parts inside a transaction. Nothing if all stay as they are.
Result<std::optional<PlainCommand>> with_parts_changed(const PlainCommand& command,
                                                       const PartChange& change);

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
