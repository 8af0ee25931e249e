#include "real_etcd/confirm/etcd_binary.h"

#include <algorithm>
#include <filesystem>
#include <set>
#include <vector>

#include "base/strings/split.h"
#include "base/text.h"
#include "platform/files.h"
#include "platform/own_files.h"
#include "platform/print.h"
#include "platform/system_calls.h"
#include "platform/temp_directory.h"
#include "platform/user_directories.h"
#include "real_etcd/confirm/conda_release.h"
#include "real_etcd/confirm/failpoints.h"
#include "real_etcd/confirm/processes.h"
#include "server/startup/server_flags.h"

namespace orrery::real_etcd {
namespace {

constexpr std::string_view kServerModule = "go.etcd.io/etcd/server/v3";
constexpr std::string_view kMainSource = R"(package main

import (
	"os"

	"go.etcd.io/etcd/server/v3/etcdmain"
)

func main() { etcdmain.Main(os.Args) }
)";

Result<void> run_each(const std::vector<std::vector<std::string>>& commands,
                      const std::string& folder) {
  for (const auto& argv : commands) {
    const auto output = output_of(argv, folder);
    if (!output) return fail(output.error());
  }
  return {};
}

// Debug information is omitted because it slows the build. Stack traces do not need it.
std::vector<std::string> go_build(const std::string& program, const std::string& package) {
  return {"go",          "build",
          "-mod=mod",    "-buildvcs=false",
          "-trimpath",   "-gcflags=all=-dwarf=false",
          "-ldflags=-w", "-o",
          program,       package};
}

std::vector<std::string> gofail_enable(const std::string& module_folder) {
  std::set<std::string> folders;
  std::error_code error;
  for (const auto& entry : std::filesystem::recursive_directory_iterator(module_folder, error)) {
    if (entry.path().extension() != ".go") continue;
    if (platform::read_file(entry.path()).value_or("").contains("// gofail:")) {
      folders.insert(entry.path().parent_path());
    }
  }
  std::vector<std::string> argv{"./gofail", "enable"};
  argv.insert(argv.end(), folders.begin(), folders.end());
  return argv;
}

// gofail rewrites comments into code, so it works on a copy of the module.
Result<void> build_release(const std::string& release, const std::string& work) {
  const std::string module(kServerModule);
  auto done = platform::write_own_file(work + "/main.go", kMainSource);
  if (!done) return done;
  done = run_each({{"go", "mod", "init", "failing"},
                   {"go", "get", module + "@" + release, "go.etcd.io/gofail@v0.2.0"},
                   go_build("gofail", "go.etcd.io/gofail")},
                  work);
  if (!done) return done;
  const auto source = output_of({"go", "list", "-m", "-f", "{{.Dir}}", module}, work);
  if (!source) return fail(source.error());
  done = run_each({{"cp", "-r", "--no-preserve=mode", *source, "server"}}, work);
  if (!done) return done;
  const auto missed = add_failpoints(work + "/server");
  if (!missed) return fail(missed.error());
  for (const std::string& name : *missed) {
    platform::err(text(
        "orrery: warning: etcd {} lacks a line at which Orrery adds the failpoint {}, so scripts "
        "that need it cannot be confirmed on this release\n",
        release, name));
  }
  return run_each({gofail_enable(work + "/server"),
                   {"go", "mod", "edit", "-replace", module + "=./server"},
                   go_build("etcd", ".")},
                  work);
}

Result<void> build_etcdutl(const std::string& release, const std::string& work) {
  const std::string module = "go.etcd.io/etcd/etcdutl/v3";
  return run_each({{"go", "mod", "init", "utility"},
                   {"go", "get", module + "@" + release},
                   go_build("etcdutl", module)},
                  work);
}

bool is_go_module(const std::string& release) {
  return minor_of(release) >= kFirstModuleMinor;
}

std::string cached_path(const std::string& program, const std::string& release) {
  const std::string folder = std::filesystem::absolute(platform::cache_home() + "/orrery/etcd");
  if (!is_go_module(release)) return text("{}/conda-{}/{}", folder, release, program);
  return text("{}/{}-{}{}", folder, program, release,
              program == "etcd" ? "-" + failpoints_checksum() : "");
}

// Returns an empty string if there is no such file.
std::string program_beside(const EtcdBinary& etcd, const std::string& program) {
  const std::filesystem::path beside = std::filesystem::path(etcd.path).replace_filename(program);
  return beside.has_parent_path() && platform::file_exists(beside) ? beside.string() : "";
}

// `program` is "etcd" or "etcdutl".
Result<std::string> cached_release(const std::string& program, const std::string& release) {
  const bool is_server = program == "etcd";
  if (!release.starts_with("v3.")) {
    return fail(
        Errc::Unsupported,
        text("cannot get etcd {}: expected a release of etcd 3, or the path of a binary", release));
  }
  const std::string binary = cached_path(program, release);
  const std::string folder = platform::folder_of(binary);
  if (platform::file_exists(binary)) return binary;
  if (!is_go_module(release)) {
    const auto installed = install_from_conda(release, std::filesystem::path(binary).parent_path());
    return installed ? Result<std::string>(binary) : fail(installed.error());
  }
  auto done = platform::make_own_folder(folder);
  if (!done) return fail(done.error());
  platform::err(text("orrery: building {} {}{} in {}; this takes a few minutes\n", program, release,
                     is_server ? " with failpoints" : "", folder));
  const platform::TempDirectory work(folder);
  if (work.folder().empty()) return platform::failed("write in", folder);
  done = (is_server ? build_release : build_etcdutl)(release, work.folder());
  if (done) done = platform::move_own(work.folder() + "/" + program, binary);
  if (!done) return fail(done.error());
  return binary;
}

}  // namespace

bool is_release_name(std::string_view name) {
  if (!name.starts_with('v')) return false;
  const auto parts = split_fields(name.substr(1), ".");
  return parts.size() == 3 && std::ranges::count(name, '.') == 2 &&
         std::ranges::all_of(parts, [](auto part) { return whole_number(part).has_value(); });
}

int minor_of(std::string_view version) {
  return leading_number<int>(version.substr(version.find('.') + 1));
}

bool is_uncached(const std::string& program, const std::string& release) {
  return is_release_name(release) && release.starts_with("v3.") &&
         !platform::file_exists(cached_path(program, release));
}

bool needs_etcdutl_build(const EtcdBinary& etcd) {
  return is_go_module(etcd.version) && program_beside(etcd, "etcdutl").empty() &&
         is_uncached("etcdutl", "v" + etcd.version);
}

Result<EtcdBinary> find_etcd(const std::string& name, const std::string& scratch) {
  Result<std::string> path = name;
  if (is_release_name(name)) {
    path = cached_release("etcd", name);
  } else if (name.contains('/')) {
    path = std::filesystem::absolute(name).string();
  }
  if (!path) return fail(path.error());
  const auto output = output_of({*path, "--version"}, scratch);
  constexpr std::string_view kLabel = "etcd Version: ";
  // A library in 3.4.45 prints a warning first.
  const std::size_t at = output ? output->find(kLabel) : std::string::npos;
  if (at == std::string::npos) {
    return fail(
        Errc::InvalidArgument,
        text("{}: expected an etcd binary or a release such as v3.5.16, but {}", name,
             output ? "its --version output names no etcd release" : output.error().detail));
  }
  const std::string_view rest = std::string_view(*output).substr(at + kLabel.size());
  return EtcdBinary{.path = *path, .version = std::string(rest.substr(0, rest.find('\n')))};
}

Result<std::string> find_restore_tool(const EtcdBinary& etcd) {
  const bool has_etcdutl = is_go_module(etcd.version);
  const std::string tool = has_etcdutl ? "etcdutl" : "etcdctl";
  if (std::string beside = program_beside(etcd, tool); !beside.empty()) return beside;
  if (has_etcdutl && is_release_name("v" + etcd.version)) {
    return cached_release(tool, "v" + etcd.version);
  }
  // An etcd from PATH has its etcdctl there too.
  if (!has_etcdutl && !etcd.path.contains('/')) return tool;
  return fail(Errc::Unavailable,
              text("`snapshot restore` needs the program {}; put it in the same directory as {}",
                   tool, etcd.path));
}

Result<std::string> accepted_flag(const EtcdBinary& etcd, const std::string& flag,
                                  const std::string& scratch) {
  std::vector<std::string> spellings{flag, "--experimental-" + flag.substr(2)};
  server::each_server_flag([&](const server::ServerFlagRow& row, auto /*field*/) {
    if (row.gate.empty() || !spellings[1].starts_with(text("--{}=", row.name))) return;
    spellings.push_back(text("--feature-gates={}{}", row.gate, flag.substr(flag.find('='))));
  });
  for (const std::string& spelling : spellings) {
    if (output_of({etcd.path, spelling, "--version"}, scratch)) return spelling;
  }
  return fail(
      Errc::Unavailable,
      text("etcd {} does not support the flag {}, which this script needs", etcd.version, flag));
}

}  // namespace orrery::real_etcd
