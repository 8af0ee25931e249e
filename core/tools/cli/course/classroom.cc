// Implements `orrery classroom`, which launches the bundled Python classroom server.
#include <algorithm>
#include <array>
#include <cerrno>
#include <cstdlib>
#include <cstring>
#include <filesystem>
#include <unistd.h>

#include "base/text.h"
#include "cli/commands.h"
#include "cli/print.h"
#include "course/lab_catalog.h"
#include "course/tracks.h"
#include "platform/files.h"
#include "platform/real_path.h"
#include "platform/sandbox/child_process.h"
#include "platform/sandbox/interpreter_shims.h"
#include "platform/system_calls.h"
#include "platform/system_layer.h"
#include "platform/temp_directory.h"
#include "platform/user_directories.h"

namespace orrery::cli {

namespace {

// Only some of the installed Pythons may have the server's library. If none has it, the server says so.
std::string python_for_server() {
  std::vector<std::string> candidates{platform::variable("ORRERY_PYTHON"),
                                      platform::build_folder() + "/env/bin/python3",
                                      platform::build_folder() + "/venv/bin/python3",
                                      platform::in_path("python3"), "/usr/bin/python3"};
  std::erase_if(candidates,
                [](const std::string& one) { return ::access(one.c_str(), X_OK) != 0; });
  const auto has_library = [](const std::string& python) {
    auto probe = platform::Child::start(
        {python, "-c", "import importlib.util as u; raise SystemExit(not u.find_spec('aiohttp'))"},
        [] { return true; });
    return probe && probe->wait() == 0;
  };
  if (candidates.empty()) return "python3";
  const auto found = std::ranges::find_if(candidates, has_library);
  return found == candidates.end() ? candidates.front() : *found;
}

// Students run clusters in their own browsers if labs/page has built the web app.
bool wants_window(const std::vector<std::string>& args) {
  const auto is_help = [](const std::string& one) { return one == "--help" || one == "-h"; };
  if (std::ranges::any_of(args, is_help)) return false;
  const bool has_page = std::ranges::any_of(
      std::array{"/site/index.html", "/build/site/index.html"},
      [](auto place) { return platform::file_exists(platform::share_folder() + place); });
  return !has_page || std::ranges::any_of(args, [](const std::string& one) {
    return one == "--desktop" || one == "--alone";
  });
}

// The folders of the labs that `orrery lab` finds here and the web app was not built with, one on each line.
std::string own_lab_folders() {
  const std::string installed = platform::real_path(platform::share_folder() + "/labs") + "/";
  std::string out;
  for (const course::Lab& lab : course::all_labs()) {
    if (course::is_built_in(lab) && platform::real_path(lab.folder).starts_with(installed))
      continue;
    out += std::filesystem::absolute(lab.folder).string() + "\n";
  }
  return out;
}

}  // namespace

int classroom(const std::vector<std::string>& args) {
  const std::filesystem::path own = platform::own_executable();
  const std::string window = own.parent_path() / "orrery-gui";
  if (wants_window(args) && !platform::file_exists(window)) {
    return stopped(
        {Errc::NotFound,
         text("{}: the debugger program is missing. Build it with `./labs/start` or install the "
              "Orrery package, or build the web app with `./labs/page`, which needs no debugger",
              window)});
  }
  ::setenv("ORRERY_OWN_LABS", own_lab_folders().c_str(), /*overwrite=*/1);
  const std::string python = python_for_server();
  // -B keeps Python from writing bytecode next to the program.
  std::vector<std::string> all{python,      "-B",   platform::share_folder() + "/gui/classroom",
                               "--window",  window, "--orrery",
                               own.string()};
  all.insert(all.end(), args.begin(), args.end());
  std::vector<char*> command;
  command.reserve(all.size());
  for (std::string& one : all) command.push_back(one.data());
  command.push_back(nullptr);
  ::execv(python.c_str(), command.data());
  return stopped(
      {Errc::NotFound, text("{}: {}; install the package python3", python, std::strerror(errno))});
}

}  // namespace orrery::cli
