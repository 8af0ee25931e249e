// Resolves the names of members, clients and links in command arguments.
#pragma once

#include <string>
#include <string_view>

#include "base/result.h"
#include "sim/world.h"

namespace orrery::script {

// "n1->n2", "n1<->n2"
struct Link {
  std::string from;
  std::string to;
  bool both_ways = false;
};

// requires: the word matched the LINK placeholder
Link link_of(std::string_view word);

struct Ends {
  server::Address from;
  server::Address to;
};

// Errors: NotFound, if no member or client has that name.
Result<server::Address> address_of(const sim::World& world, std::string_view name);
Result<std::uint32_t> member_of(const sim::World& world, std::string_view name);
Result<Ends> ends_of(const sim::World& world, const Link& link);

}  // namespace orrery::script
