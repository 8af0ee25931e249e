#include "real_etcd/confirm/conda_release.h"

#include <algorithm>
#include <array>
#include <string_view>
#include <unistd.h>

#include "base/strings/split.h"
#include "base/text.h"
#include "platform/files.h"
#include "platform/own_files.h"
#include "platform/print.h"
#include "platform/system_calls.h"
#include "platform/temp_directory.h"
#include "platform/user_directories.h"
#include "real_etcd/confirm/processes.h"

namespace orrery::real_etcd {
namespace {

// Returns an empty string if there is none.
std::string conda_client() {
  const std::string path = platform::variable("PATH");
  for (const char* name : {"micromamba", "mamba", "conda"}) {
    for (const std::string_view folder : split_fields(path, ":")) {
      std::string program = text("{}/{}", folder, name);
      if (folder.starts_with('/') && ::access(program.c_str(), X_OK) == 0) return program;
    }
  }
  // The client is often a shell function, and these variables name the program behind it.
  const std::string mamba = platform::variable("MAMBA_EXE");
  return mamba.empty() ? platform::variable("CONDA_EXE") : mamba;
}

// In the words of micromamba, mamba and conda. Any other failure, such as one of the network, is not the release's.
bool says_package_is_missing(std::string_view printed) {
  constexpr std::array<std::string_view, 3> kPhrases{"does not exist (perhaps", "nothing provides",
                                                     "not available from current channels"};
  return std::ranges::any_of(kPhrases,
                             [&](std::string_view phrase) { return printed.contains(phrase); });
}

std::string own_binary_advice(const std::string& release) {
  return text(
      "download https://github.com/etcd-io/etcd/releases/tag/{0}, and give the path of its etcd "
      "with --etcd or --fixed in place of {0}, or with --with if the script starts that release",
      release);
}

}  // namespace

Result<void> install_from_conda(const std::string& release, const std::string& folder) {
  const std::string client = conda_client();
  if (client.empty()) {
    return fail(Errc::Unavailable,
                text("etcd {} comes from conda-forge, but micromamba, mamba and conda are not in "
                     "PATH. Install one of them, or {}",
                     release, own_binary_advice(release)));
  }
  const std::string cache = platform::folder_of(folder);
  if (auto made = platform::make_own_folder(cache); !made) return made;
  const platform::TempDirectory work(cache);
  if (work.folder().empty()) return platform::failed("write in", cache);
  platform::err(
      text("orrery: getting etcd {} from conda-forge with {}, into {}\n", release, client, folder));
  const std::string prefix = work.folder() + "/env";
  const auto output =
      output_of({client, "create", "--yes", "--prefix", prefix, "--override-channels", "--channel",
                 "conda-forge", "etcd==" + release.substr(1)},
                work.folder());
  if (!output) {
    const std::string& printed = output.error().detail;
    const std::string cause =
        says_package_is_missing(printed)
            ? "conda-forge has only some releases, and only for x86-64. Choose another"
            : text("{} failed for the reason below. Correct that", client);
    return fail(Errc::Unavailable, text("cannot get etcd {}: {}, or {}.\n{}", release, cause,
                                        own_binary_advice(release), printed));
  }
  // Go programs need nothing else of their environment. Another `confirm` may have been quicker.
  const auto moved = platform::move_own(prefix + "/bin", folder);
  return platform::file_exists(folder + "/etcd") ? Result<void>() : moved;
}

}  // namespace orrery::real_etcd
