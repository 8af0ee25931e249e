#include "cli/course/python_choice.h"

#include <algorithm>
#include <unistd.h>
#include <vector>

#include "platform/sandbox/child_process.h"
#include "platform/sandbox/interpreter_shims.h"
#include "platform/system_calls.h"
#include "platform/temp_directory.h"

namespace orrery::cli {

std::string python_with(const std::string& module) {
  const std::string build = platform::build_folder();
  std::vector<std::string> candidates{
      platform::variable("ORRERY_PYTHON"), build + "/env/bin/python3",
      build + "/venv/bin/python3",         build + "/toolchain/bin/python3",
      platform::in_path("python3"),        "/usr/bin/python3"};
  if (!candidates.front().empty()) candidates.front() = platform::in_path(candidates.front());
  std::erase_if(candidates,
                [](const std::string& one) { return ::access(one.c_str(), X_OK) != 0; });
  const auto has_module = [&](const std::string& python) {
    auto probe = platform::Child::start(
        {python, "-c", "import importlib.util as u, sys; sys.exit(not u.find_spec(sys.argv[1]))",
         module},
        [] { return true; });
    return probe && probe->wait() == 0;
  };
  if (candidates.empty()) return "";
  const auto found = std::ranges::find_if(candidates, has_module);
  return found == candidates.end() ? candidates.front() : *found;
}

}  // namespace orrery::cli
