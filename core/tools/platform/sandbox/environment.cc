#include "platform/sandbox/environment.h"

#include <algorithm>
#include <string_view>
#include <unistd.h>
#include <utility>

#include "base/strings/split.h"
#include "platform/sandbox/filesystem_jail.h"

namespace orrery::platform {

namespace {

constexpr std::string_view kListedVariables =
    "PATH LANG LC_ALL LC_CTYPE TZ TMPDIR LD_LIBRARY_PATH LIBRARY_PATH CPATH GOROOT GOCACHE "
    "JAVA_HOME ASAN_OPTIONS UBSAN_OPTIONS ORRERY_ALLOW_UNCONFINED";

}  // namespace

ChildEnvironment::ChildEnvironment(Inherited variables, const std::string& home,
                                   std::vector<std::string> settings)
    : settings_(std::move(settings)) {
  const bool has_all = variables == Inherited::All && !is_working_within();
  if (!has_all) settings_.push_back("HOME=" + (home.empty() ? "/nonexistent" : home));
  const auto listed = split_fields(kListedVariables);
  // The first of two settings counts.
  for (char** one = environ; *one != nullptr; ++one) {
    const std::string_view setting = *one;
    if (has_all || std::ranges::count(listed, setting.substr(0, setting.find('='))) > 0)
      settings_.emplace_back(setting);
  }
  pointers_.reserve(settings_.size() + 1);
  for (std::string& one : settings_) pointers_.push_back(one.data());
  pointers_.push_back(nullptr);
}

void ChildEnvironment::install() {
  environ = pointers_.data();
}

}  // namespace orrery::platform
