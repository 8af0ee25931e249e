#include "script/console/release_options.h"

#include <algorithm>

#include "base/strings/plural.h"
#include "base/text.h"
#include "compat/legacy/legacy_model.h"
#include "compat/safety_rule_table.h"
#include "script/console/syntax/earlier_meaning.h"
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
  if (!preset.empty()) {
    return server::find_release(preset).value_or(
        NamedRelease{.release = named.release, .notice = {}});
  }
  const auto version = server::fitting_version(requested_bugs);
  if (!version) return fail(version.error());
  return NamedRelease{.release = {.line = *version}, .notice = {}};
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

// A list of bugs says that the script is about those bugs, and `--preset` only that it is about the release.
bool has_bugs_of_release(const sim::WorldConfig& config) {
  if (!config.patch || config.bugs.empty() || config.settings.model() != server::kServerModel)
    return false;
  const auto preset = binaries_of("", server::word_of(config.release()), "", config.members, true,
                                  server::kServerModel);
  return preset && preset->release == config.release() && preset->bugs == config.bugs;
}

}  // namespace

ExactFlag exact_flag_in(const Arguments& arguments) {
  if (!arguments.has("--exact")) return ExactFlag::Absent;
  return arguments.is_on("--exact") ? ExactFlag::On : ExactFlag::Off;
}

bool is_exact(ExactFlag flag, std::uint32_t model) {
  return flag == ExactFlag::Absent ? !has_earlier_meaning(model) : flag == ExactFlag::On;
}

std::string bugs_off_notice(const sim::WorldConfig& config) {
  BugSet off = server::known_bugs_of(config.release());
  for (const BugSet& own : config.bugs) {
    for (const server::Bug bug : own.list()) off.remove(bug);
  }
  if (off.empty()) return {};
  const std::size_t count = off.list().size();
  return text("{0} of {1} {2} switched off; `--preset {1}` has all of its known bugs on",
              count_text(count, "known bug"), server::word_of(config.release()),
              count == 1 ? "is" : "are");
}

void remove_latencies(server::Settings& settings) {
  settings.network.link_latency = Nanos(0);
  settings.network.link_jitter = Nanos(0);
  settings.network.call_latency = Nanos(0);
  // A nonzero latency makes the fsync run after all other work at the same instant, so that simultaneous writes share
  // it.
  settings.disk.fsync_latency = Nanos(1);
}

server::ServerFlags without_latency_flag(server::ServerFlags flags) {
  std::erase_if(flags, [](const server::ServerFlag& flag) { return flag.name == kLatencyFlag; });
  return flags;
}

std::string cluster_line(const sim::WorldConfig& config) {
  const bool is_preset = has_bugs_of_release(config);
  std::string out = text("cluster {} --seed {} --{} {}", config.members, config.seed,
                         is_preset ? "preset" : "as", server::word_of(config.release()));
  if (config.patch && has_earlier_meaning(config)) out += " --exact";
  if (!is_preset) out += bug_flags(config.bugs);
  if (!config.omitted_rules.empty()) {
    out += " --without " + server::omitted_rules_text(config.omitted_rules);
  }
  out += server::to_text(server::flags_of(config.settings));
  server::Settings live = config.settings;
  remove_latencies(live);
  if (live == config.settings) out += text(" --{}=none", kLatencyFlag);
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
  if (!exact) found->release.patch.reset();
  const bool has_two_patches =
      found->release.patch && named->release.patch && found->release != named->release;
  if (has_two_patches && !has_earlier_meaning(model)) {
    return fail(
        Errc::InvalidArgument,
        text("--preset {} and --as {} name different releases; use only one of the two options",
             preset, release));
  }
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
