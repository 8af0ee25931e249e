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
#include "cli/course/python_choice.h"
#include "cli/print.h"
#include "course/lab_catalog.h"
#include "course/tracks.h"
#include "platform/files.h"
#include "platform/real_path.h"
#include "platform/system_layer.h"
#include "platform/user_directories.h"

namespace orrery::cli {

namespace {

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
  const std::string python = python_with("aiohttp");
  if (python.empty())
    return stopped({Errc::NotFound, "the class server needs Python; install the package python3"});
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
