// Implements `orrery classroom`, which launches the bundled Python classroom server.
#include <algorithm>
#include <array>
#include <cerrno>
#include <cstring>
#include <filesystem>
#include <unistd.h>

#include "base/text.h"
#include "cli/commands.h"
#include "cli/print.h"
#include "platform/files.h"
#include "platform/user_directories.h"

namespace orrery::cli {

namespace {

// The system Python, which sees the libraries that distribution packages install.
constexpr const char* kPython = "/usr/bin/python3";

// Students run clusters in their own browsers if labs/page has built the web app.
bool wants_window(const std::vector<std::string>& words) {
  const bool has_page = std::ranges::any_of(
      std::array{"/site/index.html", "/build/site/index.html"},
      [](auto place) { return platform::file_exists(platform::share_folder() + place); });
  return !has_page || std::ranges::any_of(words, [](const std::string& one) {
    return one == "--desktop" || one == "--alone";
  });
}

}  // namespace

int classroom(const std::vector<std::string>& words) {
  std::error_code error;
  const std::filesystem::path own = std::filesystem::read_symlink("/proc/self/exe", error);
  const std::string window = own.parent_path() / "orrery-gui";
  if (wants_window(words) && !platform::file_exists(window)) {
    return stopped(
        {Errc::WrongUse,
         text("{}: the debugger program is missing. Build it with `./labs/start` or install the "
              "Orrery package, or build the web app with `./labs/page`, which needs no debugger",
              window)});
  }
  // -B keeps Python from writing bytecode next to the program.
  std::vector<std::string> all{kPython,     "-B",   platform::share_folder() + "/gui/classroom",
                               "--window",  window, "--orrery",
                               own.string()};
  all.insert(all.end(), words.begin(), words.end());
  std::vector<char*> command;
  command.reserve(all.size());
  for (std::string& one : all) command.push_back(one.data());
  command.push_back(nullptr);
  ::execv(kPython, command.data());
  return stopped(
      {Errc::WrongUse, text("{}: {}; install the package python3", kPython, std::strerror(errno))});
}

}  // namespace orrery::cli
