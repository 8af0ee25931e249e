#include "script/console/commands/name_lookup.h"

#include "base/assert.h"
#include "base/text.h"
#include "script/console/show/world_terms.h"

namespace orrery::script {

Link link_of(std::string_view word) {
  const std::size_t arrow = word.find("->");
  check(arrow != std::string_view::npos, "the placeholder has tested the link");
  const bool both_ways = word[arrow - 1] == '<';
  return Link{.from = std::string(word.substr(0, arrow - (both_ways ? 1 : 0))),
              .to = std::string(word.substr(arrow + 2)),
              .both_ways = both_ways};
}

Result<server::Address> address_of(const sim::World& world, std::string_view name) {
  if (const std::uint32_t member = member_number(world, name)) {
    return server::member_address(member);
  }
  if (const std::uint32_t client = client_number(name)) return server::client_address(client);
  return fail(Errc::NotFound, text("there is no member or client {}", name));
}

Result<std::uint32_t> member_of(const sim::World& world, std::string_view name) {
  const std::uint32_t member = member_number(world, name);
  if (member == 0) return fail(Errc::NotFound, text("there is no member {}", name));
  return member;
}

Result<Ends> ends_of(const sim::World& world, const Link& link) {
  const auto from = address_of(world, link.from);
  if (!from) return fail(from.error());
  const auto to = address_of(world, link.to);
  if (!to) return fail(to.error());
  if (*from == *to) {
    return fail(Errc::InvalidArgument,
                "a network link needs two different endpoints, as in n1->n2");
  }
  return Ends{*from, *to};
}

}  // namespace orrery::script
