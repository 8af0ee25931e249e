#include "script/console/show/show.h"

#include <algorithm>
#include <string_view>
#include <utility>
#include <vector>

#include "base/strings/excerpt.h"
#include "base/text.h"
#include "script/console/show/describe.h"
#include "script/console/show/world_terms.h"
#include "script/language/text/placeholders.h"
#include "script/language/text/source_location.h"

namespace orrery::script {

namespace {

bool has(const std::vector<std::string>& words, std::string_view word) {
  return word.empty() || std::ranges::find(words, word) != words.end();
}

}  // namespace

ShowTarget what_to_show(const Arguments& arguments) {
  ShowTarget out{.party = arguments.text("PARTY"), .aspect = arguments.text("ASPECT")};
  const bool is_client = out.party.size() > 1 && out.party.front() == 'c' &&
                         is_count(std::string_view(out.party).substr(1));
  if (out.aspect.empty() && !is_member_name(out.party) && !is_client)
    std::swap(out.party, out.aspect);
  return out;
}

Result<std::string> shown(const sim::World& world, const ShowTarget& target) {
  if (target.party.empty()) {
    if (has(cluster_aspects(), target.aspect)) return show_cluster(world, target.aspect);
    return fail(Errc::InvalidArgument,
                text("`show` expects one of {}, or a member or client, found {}",
                     joined(cluster_aspects(), ", "), excerpt(target.aspect)));
  }
  if (const std::uint32_t member = member_number(world, target.party)) {
    if (has(member_aspects(), target.aspect)) return show_member(world, member, target.aspect);
    return fail(Errc::InvalidArgument,
                text("after a member, `show` expects one of {}, found {}",
                     joined(member_aspects(), ", "), excerpt(target.aspect)));
  }
  const std::uint32_t client = client_number(target.party);
  if (client == 0 || world.clients().find(client) == nullptr) {
    return fail(Errc::NotFound, text("there is no member or client {}", target.party));
  }
  return show_client(world, client);
}

}  // namespace orrery::script
