#include "replay/flag_spelling.h"

#include <algorithm>

#include "base/text.h"
#include "compat/release.h"
#include "compat/release_changes.h"
#include "server/startup/server_flags.h"

namespace orrery::explain {
namespace {

// ServerFlagRow::lines has the last digit of each minor version.
char minor_digit_of(server::Version line) {
  return server::to_text(line).back();
}

}  // namespace

server::Release release_of_member(const sim::World& world, std::uint32_t member) {
  const server::ClusterPlan& plan =
      world.member(std::clamp(member, 1U, world.member_count())).plan();
  return {.line = plan.version, .patch = plan.patch};
}

std::optional<std::string> flag_in_release(std::string_view name, server::Release release) {
  release.patch = release.patch.value_or(server::modeled_patch(release.line));
  std::string_view spelling;
  server::each_server_flag([&](const server::ServerFlagRow& row, auto /*field*/) {
    if (row.name != name) return;
    const bool is_current = row.lines.contains(minor_digit_of(release.line));
    // An experimental flag that reached 3.4 or 3.5 did so in a patch release, and is listed with that.
    const auto late = server::late_flags();
    const bool has_old_name =
        std::ranges::count(late, row.old_name, &server::ReleasedFlag::name) > 0;
    if (is_current || has_old_name) spelling = is_current ? row.name : row.old_name;
  });
  if (spelling.empty() || !server::has_flag(release, spelling)) return std::nullopt;
  return text("--{}", spelling);
}

std::string missing_flag_sentence(std::string_view name, const server::Release& release) {
  const std::string lack = text("etcd {} has no flag for it", server::release_of(release));
  for (const server::Version line : server::kVersions) {
    for (int patch = 0; line >= release.line && patch <= server::newest_patch(line); ++patch) {
      if (flag_in_release(name, {.line = line, .patch = patch}))
        return text("{}; {} added one.", lack, server::release_of({.line = line, .patch = patch}));
    }
  }
  return lack + ".";
}

}  // namespace orrery::explain
