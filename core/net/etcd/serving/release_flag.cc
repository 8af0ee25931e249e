#include "net/etcd/serving/release_flag.h"

#include <string_view>

#include "base/text.h"
#include "platform/print.h"
#include "compat/bug_switches.h"

namespace orrery::etcd {

namespace {

constexpr std::string_view kUsualLine = "v3.6";

// Of a release's defects those that damage what a disk holds: somebody may have put his keys there.
constexpr server::QuirkSet kLosesData{server::Quirk::RestoreIgnoresLoneTombstone,
                                      server::Quirk::AuthOpsSkipCiSave,
                                      server::Quirk::RestoreIgnoresScheduledCompact,
                                      server::Quirk::CiHookUsesApplyingEntry,
                                      server::Quirk::CompactStopsAtGenerationEndingAtRev,
                                      server::Quirk::DefragCommitSkipsHook,
                                      server::Quirk::RaftEmitsUnstableCommitted,
                                      server::Quirk::DefragReusesTmpFile,
                                      server::Quirk::WalHardstateBeforeSnapshot,
                                      server::Quirk::DefragUnlockedVsSnapshot,
                                      server::Quirk::TxnEndBeforePanic};

}  // namespace

Result<server::NamedRelease> release_asked(const std::string& as) {
  auto out = server::find_release(as.empty() ? kUsualLine : std::string_view(as));
  if (!out) return fail(Errc::WrongUse, text("--as {}: {}", as, out.error().detail));
  if (!out->told.empty()) out->told = text("--as {}: {}", as, out->told);
  if (!out->release.patch) out->release.patch = server::newest_patch(out->release.line);
  return out;
}

Result<server::Version> version_of(const std::string& as) {
  const auto asked = release_asked(as);
  if (!asked) return fail(asked.error());
  return asked->release.line;
}

Result<void> set_release(const std::string& as, sim::WorldConfig& config) {
  const auto asked = release_asked(as);
  if (!asked) return fail(asked.error());
  config.version = asked->release.line;
  config.patch = asked->release.patch;
  const auto named = server::find_release(as);
  if (!named) return {};  // nothing was named
  server::QuirkSet defects = server::defects_of(named->release);
  for (const server::Quirk one : kLosesData.list()) defects.remove(one);
  if (!defects.empty()) config.quirks.assign(config.members, defects);
  return {};
}

void say_instead(const std::string& as) {
  const auto asked = release_asked(as);
  if (asked && !asked->told.empty()) host::err(text("orrery: {}\n", asked->told));
}

}  // namespace orrery::etcd
