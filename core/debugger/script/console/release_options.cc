#include "script/console/release_options.h"

#include <algorithm>

#include "base/text.h"
#include "compat/legacy/legacy_model.h"
#include "compat/safety_rule_table.h"
#include "script/language/text/scanner.h"
#include "server/startup/server_flags.h"
#include "sim/external_node/go_raft.h"

namespace orrery::script {

using server::BugSet;
using server::NamedRelease;
using server::Preset;

namespace {

Result<NamedRelease> release_named(const std::string& release, const std::string& preset,
                                   const Preset& named, const BugSet& requested_bugs) {
  if (!release.empty()) {
    const auto found = server::find_release(release);
    if (!found || preset.empty() || found->release.line == named.release.line) return found;
    return fail(
        Errc::InvalidArgument,
        text("--preset {} selects etcd {}, but --as selects {}; use only one of the two options",
             preset, server::to_text(named.release.line), release));
  }
  if (!preset.empty()) return NamedRelease{.release = named.release, .notice = {}};
  const auto version = server::fitting_version(requested_bugs);
  if (!version) return fail(version.error());
  return NamedRelease{.release = {.line = *version}, .notice = {}};
}

// Reduces a release to its minor version, when the exact one was not requested.
NamedRelease whole_line(NamedRelease named, bool is_preset) {
  const server::Release line{.line = named.release.line, .patch = {}};
  const server::Release modeled{.line = line.line, .patch = server::modeled_patch(line.line)};
  // With --as, "v3.6.0" commonly means the minor version.
  const bool is_line = !named.release.patch || (named.release.patch == 0 && !is_preset);
  if (!is_line && named.notice.empty() && named.release.patch != modeled.patch) {
    named.notice = text("{} is simulated as {}{}; add --exact to simulate that patch release",
                        server::word_of(named.release), server::release_of(modeled),
                        is_preset ? " with the preset's bugs" : "");
  }
  named.release = line;
  return named;
}

// Members start with different bugs only in the mixed preset, to which --bug may have added some.
std::string bug_flags(const std::vector<BugSet>& members) {
  if (members.empty()) return {};
  BugSet common = members.front();
  for (const BugSet& own : members) {
    for (const server::Bug bug : common.list()) {
      if (!own.has(bug)) common.remove(bug);
    }
  }
  const bool is_mixed = std::ranges::any_of(members, [&](const BugSet& q) { return q != common; });
  return std::string(is_mixed ? " --preset mixed-3.2-3.3" : "") +
         (common.empty() ? "" : " --bug " + server::to_text(common));
}

}  // namespace

std::string cluster_line(const sim::WorldConfig& config) {
  std::string out = text("cluster {} --seed {} --as {}.{}", config.members, config.seed,
                         server::to_text(config.version), config.patch.value_or(0));
  if (config.patch) out += " --exact";
  out += bug_flags(config.bugs);
  if (!config.omitted_rules.empty()) {
    out += " --without " + server::omitted_rules_text(config.omitted_rules);
  }
  out += server::to_text(server::flags_of(config.settings));
  if (config.program.empty()) return out;
  return out + " " + external_node::program_options(config.program, word_text);
}

Result<ReleaseOptions> binaries_of(const std::string& release, const std::string& preset,
                                   const std::string& bugs, std::uint32_t members, bool exact,
                                   std::uint32_t model) {
  auto named = server::preset_of(preset.empty() ? "fixed" : preset, members);
  if (!named) return fail(named.error());
  const auto requested_bugs =
      server::parse_bugs(bugs.empty() ? "none" : bugs).and_then(server::with_needs);
  if (!requested_bugs) return fail(requested_bugs.error());
  auto found = release_named(release, preset, *named, *requested_bugs);
  if (!found) return fail(found.error());
  if (!exact) found = whole_line(std::move(*found), preset.starts_with('v'));
  ReleaseOptions out{.release = found->release, .bugs = {}, .notice = std::move(found->notice)};
  for (BugSet& one : named->members) {
    one = server::known_to_model(one, out.release.line, model);
    one.add(*requested_bugs);
    const auto whole = server::with_needs(one);
    if (!whole) return fail(whole.error());
    const auto fits = server::check_fits(*whole, out.release.line);
    if (!fits) return fail(fits.error());
    one = *whole;
  }
  const bool any = std::ranges::any_of(named->members, [](const BugSet& q) { return !q.empty(); });
  if (any) out.bugs = std::move(named->members);
  return out;
}

std::string bugs_text(const std::vector<BugSet>& bugs) {
  if (bugs.empty()) return {};
  const bool same = std::ranges::all_of(bugs, [&](const BugSet& q) { return q == bugs[0]; });
  if (same) return ", bugs " + server::to_text(bugs[0]);
  std::string out;
  for (std::size_t i = 0; i < bugs.size(); ++i) {
    out += text(", n{}: {}", i + 1, bugs[i].empty() ? "none" : server::to_text(bugs[i]));
  }
  return out;
}

}  // namespace orrery::script
