#include "serve/etcd/serving/release_flag.h"

#include <string_view>

#include "base/text.h"
#include "compat/bug_switches.h"
#include "platform/print.h"

namespace orrery::etcd {

namespace {

constexpr std::string_view kDefaultReleaseLine = "v3.6";

}  // namespace

Result<server::NamedRelease> requested_release(const std::string& as) {
  auto out = server::find_release(as.empty() ? kDefaultReleaseLine : std::string_view(as));
  if (!out) return fail(Errc::InvalidArgument, text("--as {}: {}", as, out.error().detail));
  if (!out->notice.empty()) out->notice = text("--as {}: {}", as, out->notice);
  if (!out->release.patch) out->release.patch = server::served_patch(out->release.line);
  return out;
}

Result<server::Version> version_of(const std::string& as) {
  const auto requested = requested_release(as);
  if (!requested) return fail(requested.error());
  return requested->release.line;
}

Result<void> set_release(const std::string& as, bool has_bugs, sim::WorldConfig& config) {
  const auto requested = requested_release(as);
  if (!requested) return fail(requested.error());
  config.version = requested->release.line;
  config.patch = requested->release.patch;
  if (!has_bugs) return {};
  const auto named = server::find_release(as);
  if (!named || !named->release.patch) {
    return fail(Errc::InvalidArgument,
                text("--preset {}: expected a release with its patch number, such as v3.5.21", as));
  }
  const server::BugSet known_bugs = server::known_bugs_of(named->release);
  if (!known_bugs.empty()) config.bugs.assign(config.members, known_bugs);
  return {};
}

// from: etcd pull request 21910; server/auth/store.go (AuthInfoFromCtx) at the tags
bool accepts_bearer(const std::string& as) {
  const auto named = server::find_release(as.empty() ? kDefaultReleaseLine : std::string_view(as));
  if (!named) return true;
  const server::Version line = named->release.line;
  const int patch = named->release.patch.value_or(server::modeled_patch(line));
  switch (line) {
    case server::Version::V3_4: return false;
    case server::Version::V3_5: return patch >= 32;
    case server::Version::V3_6: return patch >= 13;
    case server::Version::V3_7: break;
  }
  return true;
}

void say_instead(const std::string& as) {
  const auto requested = requested_release(as);
  if (requested && !requested->notice.empty())
    platform::err(text("orrery: {}\n", requested->notice));
}

}  // namespace orrery::etcd
