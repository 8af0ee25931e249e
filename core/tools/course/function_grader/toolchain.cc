#include "course/function_grader/toolchain.h"

#include <algorithm>
#include <array>
#include <string_view>

#include "base/strings/split.h"
#include "base/text.h"
#include "platform/files.h"
#include "platform/real_path.h"
#include "platform/sandbox/interpreter_shims.h"

namespace orrery::course::function_grader {

namespace {

// What core/base and core/tools/platform link.
constexpr std::array<std::string_view, 6> kCoreLibraries{"fmt",     "mimalloc", "z",
                                                         "archive", "seccomp",  "edit"};

// The bundle has only the files that programs load, such as libfmt.so.12, which -lfmt would not find.
std::string shared_library_in(const std::vector<std::string>& folders, std::string_view name) {
  const std::string stem = text("lib{}.so", name);
  for (const std::string& folder : folders) {
    for (const std::string& file : platform::names_in(folder)) {
      if (file == stem || file.starts_with(stem + ".")) return text("{}/{}", folder, file);
    }
  }
  return "";
}

// The parts of the installation that the compiler belongs to. That may be a home folder, so the rest is left out.
void add_installation(const std::string& compiler, std::vector<std::string>& to) {
  constexpr std::array<std::string_view, 5> kParts{"bin", "include", "lib", "lib64", "libexec"};
  to.push_back(compiler);
  const std::string folder = platform::folder_of(compiler);
  if (!folder.ends_with("/bin/")) return;
  const std::string prefix = platform::folder_of(folder.substr(0, folder.size() - 1));
  if (!platform::folder_exists(prefix + "lib")) return;
  for (const std::string& name : platform::names_in(prefix)) {
    // A folder such as x86_64-conda-linux-gnu has the assembler, the linker and the sysroot.
    if (std::ranges::find(kParts, name) != kParts.end() || name.ends_with("-linux-gnu")) {
      to.push_back(prefix + name);
    }
  }
}

std::string compiler_in_path() {
  for (const char* name : {"c++", "g++", "clang++"}) {
    if (std::string found = platform::in_path(name); found != name) return found;
  }
  return "";
}

}  // namespace

std::vector<std::string> system_compiler_folders() {
  return {"/usr", "/bin", "/lib", "/lib64", "/opt", "/nix/store"};
}

std::vector<std::string> Toolchain::compile_flags() const {
  std::vector<std::string> out;
  for (const std::string& folder : headers) out.insert(out.end(), {"-isystem", folder});
  return out;
}

std::vector<std::string> Toolchain::link_flags() const {
  std::vector<std::string> out{"-Wl,--as-needed", "-pthread"};
  // gold links in half the time. A compiler outside the system has a linker of its own.
  const bool is_system = platform::real_path(compiler).starts_with("/usr/");
  if (is_system && platform::file_exists("/usr/bin/ld.gold")) out.emplace_back("-fuse-ld=gold");
  for (const std::string& folder : libraries) {
    out.insert(out.end(), {"-Xlinker", "-rpath", "-Xlinker", folder});
  }
  for (const std::string_view name : kCoreLibraries) {
    const std::string file = shared_library_in(libraries, name);
    out.push_back(file.empty() ? text("-l{}", name) : file);
  }
  // The archives may need a newer C++ runtime than the user's compiler has, and an iconv that is not glibc's.
  for (const char* name : {"stdc++", "iconv"}) {
    std::string file = shared_library_in(libraries, name);
    if (!file.empty()) out.push_back(std::move(file));
  }
  return out;
}

std::vector<std::string> Toolchain::folders() const {
  std::vector<std::string> out = system_compiler_folders();
  add_installation(compiler, out);
  add_installation(platform::real_path(compiler), out);
  out.insert(out.end(), headers.begin(), headers.end());
  out.insert(out.end(), libraries.begin(), libraries.end());
  return out;
}

Result<Toolchain> find_toolchain(const std::string& build) {
  Toolchain out;
  const std::string description = platform::read_file(build + "/core/toolchain.txt").value_or("");
  for (const std::string_view line : lines_in(description)) {
    const std::size_t space = line.find(' ');
    if (space == std::string_view::npos) continue;
    const std::string_view key = line.substr(0, space);
    const std::string_view value = line.substr(space + 1);
    const std::string path =
        value.starts_with('/') ? std::string(value) : text("{}/{}", build, value);
    const std::string real = platform::real_path(path);
    if (real.empty()) continue;
    // A compiler may depend on the name by which it is called.
    if (key == "compiler") out.compiler = path;
    if (key == "headers") out.headers.push_back(real);
    if (key == "libraries") out.libraries.push_back(real);
  }
  if (out.compiler.empty()) out.compiler = compiler_in_path();
  if (!out.compiler.empty()) return out;
  return fail(
      Errc::Io,
      "grading C++ needs a compiler, and PATH has no c++, g++ or clang++. Install g++ 16 or "
      "later (without root: the package gxx of conda-forge) and grade again");
}

}  // namespace orrery::course::function_grader
