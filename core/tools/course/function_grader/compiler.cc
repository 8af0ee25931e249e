#include "course/function_grader/compiler.h"

#include <algorithm>
#include <array>
#include <iterator>
#include <vector>

#include "base/strings/split.h"
#include "base/text.h"
#include "course/function_grader/earlier_form.h"
#include "course/function_grader/toolchain.h"
#include "debugger/code_outline/probed_copy.h"
#include "platform/files.h"
#include "platform/own_files.h"
#include "platform/sandbox/sandbox.h"
#include "platform/user_directories.h"

namespace orrery::course::function_grader {

namespace {

// The main program that is linked with the student's function. It needs neither external nodes nor the CLI.
constexpr std::string_view kMain =
    "extern \"C\" int orrery_check(int, char**);\n"
    "int main(int count, char** words) { return orrery_check(count, words); }\n";

// See sim/students_code.h.
constexpr std::string_view kStudentsCode =
    "namespace orrery::sim { bool has_students_code() { return true; } }\n";

// The sandbox has no /proc, which the leak check and the quick way of recording a stack need.
constexpr std::string_view kSanitizerSettings =
    "extern \"C\" const char* __asan_default_options() { return \"detect_leaks=0:"
    "detect_stack_use_after_return=1:fast_unwind_on_malloc=0:malloc_context_size=16\"; }\n";

constexpr unsigned kMaxMemory = 3;           // GB per compiler process
constexpr unsigned kMaxOutputFileMb = 1024;  // per file

// The limits on memory and files apply to each of the c++ driver's subprocesses.
constexpr platform::Limits kCompiling{.cpu_ms = 60'000,
                                      .process_cpu_ms = 20'000,
                                      .idle_ms = 300'000,
                                      .memory = std::uint64_t{kMaxMemory} << 30U,
                                      .written = std::uint64_t{kMaxOutputFileMb} << 20U,
                                      .printed = 1 << 20};

constexpr std::array<std::string_view, 4> kIncludeRoots{"core", "core/cluster", "core/debugger",
                                                        "core/tools"};

// The checker is linked with the archives in these folders of core/, except for those in the subfolders below.
constexpr std::array<std::string_view, 9> kLinkedLayers{
    "base",           "cluster",        "debugger",        "sim",         "tools/course",
    "tools/own_raft", "tools/platform", "tools/real_etcd", "tools/search"};
constexpr std::array<std::string_view, 6> kUnlinkedFolders{
    "CMakeFiles", "authoring", "confirm", "gradebook", "mirror", "raft_grader"};

void add_headers(std::vector<std::string>& to) {
  for (const std::string_view root : kIncludeRoots) {
    to.push_back(text("-I{}/{}", platform::share_folder(), root));
  }
}

void add_archives(const std::string& folder, std::vector<std::string>& to) {
  for (const std::string& name : platform::names_in(folder)) {
    const std::string path = text("{}/{}", folder, name);
    if (name.ends_with(".a")) to.push_back(path);
    if (std::ranges::find(kUnlinkedFolders, name) != kUnlinkedFolders.end()) continue;
    if (platform::folder_exists(path)) add_archives(path, to);
  }
}

std::vector<std::string> libraries_in(const std::string& build) {
  std::vector<std::string> out;
  for (const std::string_view layer : kLinkedLayers) {
    add_archives(text("{}/core/{}", build, layer), out);
  }
  return out;
}

// The line number after "vote.cc:", or 0 if the message is not about that file.
std::size_t line_named(std::string_view line, std::string_view file) {
  const std::size_t at = line.find(std::string(file) + ":");
  if (at == std::string_view::npos) return 0;
  return leading_number<std::size_t>(line.substr(at + file.size() + 1));
}

// `file`: the student's.
bool is_allowed(std::string_view path, std::string_view file) {
  const bool is_core = path.starts_with(platform::share_folder() + "/core/") &&
                       path.ends_with(".h") && !path.contains("/../");
  return is_core || path == file;
}

// Only Orrery's headers and the system headers are available on every grading machine. `rules` is the compiler's make
// dependency output.
std::string foreign_include(std::string_view rules, std::string_view file) {
  for (const std::string& path : included_files(rules)) {
    if (!is_allowed(path, file)) return path;
  }
  return "";
}

platform::SandboxPaths sandbox_paths_of(const Sources& sources, std::vector<std::string> tools) {
  return {.own = platform::folder_of(sources.program),
          .readable = {platform::share_folder() + "/core", sources.build + "/core",
                       sources.build + "/gui", sources.build + "/headers", "/etc/ld.so.cache",
                       "/dev/null"},
          .runnable = std::move(tools)};
}

std::string first_line_with_error(std::string_view report) {
  for (const std::string_view line : lines_in(report)) {
    if (line.contains("error: ")) return std::string(line.substr(0, 200));
  }
  return "it timed out";
}

// Returns the file that this error line refers to if the student may not include it, because it is unreadable or is
// not C++. Its contents are never shown.
std::string foreign_file_in(std::string_view line, std::string_view file, const Toolchain& tools) {
  constexpr std::string_view kRefused = ": Permission denied";
  constexpr std::string_view kFatal = "fatal error: ";
  const std::size_t fatal = line.find(kFatal);
  if (line.ends_with(kRefused) && fatal != std::string_view::npos) {
    line.remove_suffix(kRefused.size());
    return std::string(line.substr(fatal + kFatal.size()));
  }
  const std::string_view path = line.substr(0, line.find(':'));
  const bool is_path = path.starts_with('/') || (path.contains('/') && !path.contains(' '));
  const auto holds = [&](const std::string& folder) { return path.starts_with(folder + "/"); };
  if (!is_path || is_allowed(path, file) || std::ranges::any_of(tools.folders(), holds)) return "";
  return std::string(path);
}

std::string foreign_file_in_report(std::string_view report, std::string_view file,
                                   const Toolchain& tools) {
  constexpr std::string_view kNotThere = "Error: file not found: ";  // an assembler's
  for (const std::string_view line : lines_in(report)) {
    const std::size_t at = line.find(kNotThere);
    if (at != std::string_view::npos) return std::string(line.substr(at + kNotThere.size()));
    if (line.contains("error: ")) return foreign_file_in(line, file, tools);
  }
  return "";
}

// Whether a tool says this of itself. A message about a line of source can quote any text of the student's, and so do
// the indented lines below it.
bool tool_says(std::string_view report, std::string_view sign, std::string_view name) {
  return std::ranges::any_of(lines_in(report), [&](std::string_view line) {
    const bool is_about_source = line.starts_with(' ') || line_named(line, name) != 0;
    // The compiler reports a failure to write its output at the file's last line.
    const bool is_about_output = line.contains(": fatal error: error ");
    return (!is_about_source || is_about_output) && line.contains(sign);
  });
}

// Recognizes the messages of a compiler, assembler or linker that hit a resource limit.
bool has_run_out(std::string_view report, std::string_view name) {
  constexpr std::array<std::string_view, 9> kSigns{
      "out of memory",   "memory exhausted", "Cannot allocate memory",
      "bad_alloc",       "Killed signal",    "File too large",
      "File size limit", "No space left",    "section size too large"};
  return std::ranges::any_of(kSigns,
                             [&](std::string_view sign) { return tool_says(report, sign, name); });
}

// `file`: the student's, or its copy.
std::vector<std::string> command_for(const Sources& sources, const Toolchain& tools,
                                     const std::string& main, const std::string& file,
                                     const std::string& includes) {
  // Forces English messages, so that all students see the same text.
  std::vector<std::string> out{"env",
                               "LC_ALL=C",
                               "CCACHE_DISABLE=1",
                               "TMPDIR=" + platform::folder_of(sources.program),
                               tools.compiler,
                               "-std=c++23",
                               "-O1",
                               "-w",
                               "-fdiagnostics-color=never",
                               "-fmax-errors=1",
                               "-MMD",
                               "-MF",
                               includes,
                               main,
                               file,
                               "-o",
                               sources.program};
  if (sources.is_sanitized) out.insert(out.end(), {"-fsanitize=address", "-O0", "-g1"});
  add_headers(out);
  std::ranges::copy(tools.compile_flags(), std::back_inserter(out));
  // With a single --trace, only gold lists the objects inside a library.
  out.emplace_back("-Wl,--trace,--trace,--start-group");
  for (const std::string& library : libraries_in(sources.build)) out.push_back(library);
  out.emplace_back("-Wl,--end-group");
  std::ranges::copy(tools.link_flags(), std::back_inserter(out));
  return out;
}

// Uses the flags with which labs/page built the rest.
std::vector<std::string> page_command_for(const Sources& sources, const std::string& file) {
  const std::string own = sources.build + "/gui/browser";
  std::vector<std::string> out{"env",
                               "LC_ALL=C",
                               "TMPDIR=" + platform::folder_of(sources.program),
                               "clang++-22",
                               "--target=wasm32-wasi",
                               "-fwasm-exceptions",
                               "-mbulk-memory",
                               "-mnontrapping-fptoint",
                               "-std=c++23",
                               "-O0",  // otherwise the whole core is optimized again
                               "-w",
                               "-DFMT_HEADER_ONLY",
                               "-isystem",
                               sources.build + "/headers",
                               file,
                               own + "/CMakeFiles/orrery-page.dir/Unity/unity_0_cxx.cxx.obj",
                               "-fuse-ld=lld",
                               "-mexec-model=reactor",
                               "-Wl,--gc-sections,--strip-all,-z,stack-size=8388608",
                               "-o",
                               sources.program};
  add_headers(out);
  for (const std::string& library : libraries_in(sources.build)) out.push_back(library);
  add_archives(own, out);
  add_archives(sources.build + "/gui/scene", out);
  add_archives(sources.build + "/gui/session", out);
  return out;
}

std::unexpected<Error> refusal(const Sources& sources, const std::string& why) {
  return fail(Errc::InvalidArgument, text("{}: {}", sources.file, why));
}

std::unexpected<Error> refusal_of_include(const Sources& sources, const std::string& foreign) {
  return refusal(
      sources,
      text("the file includes {}, but only the standard library and Orrery's core headers are "
           "available for grading",
           foreign));
}

// Whether the linker fell back to the core's own function, according to its list of the objects used.
bool lacks_function(std::string_view report, const std::string& name) {
  for (const char before : {'(', ')', '/'}) {
    if (tool_says(report, before + name + ".o", name)) return true;
  }
  return false;
}

// The linker's complaint about a symbol in the student's file, or an empty string.
std::string link_error_in(std::string_view report, const std::string& name) {
  for (const std::string_view line : lines_in(report)) {
    if (!line.contains(name + ":") || line.starts_with(' ')) continue;
    for (const char* pattern : {"undefined reference", "multiple definition", "relocation"}) {
      const std::size_t at = line.find(pattern);
      if (at != std::string_view::npos) return std::string(line.substr(at, 200));
    }
  }
  return "";
}

// Returns the line that shows that a failed build would have failed with any submission, or an empty string.
std::string toolchain_error_in(std::string_view report, const std::string& name) {
  constexpr auto kMissing = std::to_array<std::string_view>(
      {"cannot find -l", "error: fmt/core.h", "error: nlohmann/json"});
  const auto lines = lines_in(report);
  const auto first_with = [&](std::string_view sign) {
    const auto has = [&](std::string_view line) {
      return !line.starts_with(' ') && line.contains(sign);
    };
    const auto found = std::ranges::find_if(lines, has);
    return found == lines.end() ? std::string() : std::string(found->substr(0, 300));
  };
  for (const std::string_view sign : kMissing) {
    if (std::string line = first_with(sign); !line.empty()) return line;
  }
  // The assembler names a temporary file when it rejects the student's inline assembly.
  if (!first_with(name + ":").empty() || !first_with("Assembler messages").empty()) return "";
  for (const std::string_view sign : {"undefined", "cannot ", "error", ":"}) {
    if (std::string line = first_with(sign); !line.empty()) return line;
  }
  return "it failed without a message";
}

// Explains why the compiler failed. `copy` is the file that it compiled, and `source` is that file's text.
std::unexpected<Error> compile_failure(const Sources& sources, const Toolchain& tools,
                                       std::string_view report, const std::string& copy,
                                       std::string_view source) {
  if (has_run_out(report, sources.name)) {
    return refusal(
        sources,
        text("compiling the file takes more than the limit of {} GB of memory or {} MB of disk",
             kMaxMemory, kMaxOutputFileMb));
  }
  if (const std::string why = toolchain_error_in(report, sources.name); !why.empty()) {
    return fail(Errc::Io,
                text("{} cannot build against Orrery's libraries, so nothing was graded: {}",
                     tools.compiler, why));
  }
  if (const std::string why = link_error_in(report, sources.name); !why.empty()) {
    return refusal(sources, "the file does not link: " + why);
  }
  const std::string foreign = foreign_file_in_report(report, copy, tools);
  if (!foreign.empty()) return refusal_of_include(sources, foreign);
  constexpr std::string_view kEarlierForm =
      "\nThe file seems to be from the starter code of Orrery 0.4.4 or earlier. Copy your code "
      "into "
      "the lab's current starter code, and leave out `guards`, `rules` and `bugs`.";
  return fail(Errc::InvalidArgument,
              text("{}:{}{}", sources.file, first_error(report, sources.name, source),
                   has_earlier_form(source) ? kEarlierForm : ""));
}

}  // namespace

std::vector<std::string> included_files(std::string_view rules) {
  std::vector<std::string> out(1);
  const std::size_t colon = rules.find(": ");
  rules.remove_prefix(colon == std::string_view::npos ? rules.size() : colon + 1);
  for (; !rules.empty(); rules.remove_prefix(1)) {
    if (rules.starts_with("\\ ") || rules.starts_with("\\#") || rules.starts_with("$$")) {
      rules.remove_prefix(1);
    } else if (rules.starts_with(' ') || rules.starts_with('\n') || rules.starts_with("\\\n")) {
      out.emplace_back();
      continue;
    }
    out.back() += rules.front();
  }
  std::erase(out, "");
  return out;
}

std::string first_error(std::string_view report, std::string_view name, std::string_view source) {
  constexpr std::string_view kError = "error: ";
  std::size_t number = 0;
  for (const std::string_view line : lines_in(report)) {
    // An error in a header is preceded by the chain of includes.
    const std::size_t here = line_named(line, name);
    if (here != 0) number = here;
    const std::size_t at = line.find(kError);
    if (at == std::string_view::npos) continue;
    std::string out =
        text("{}: {}", std::max<std::size_t>(number, 1), line.substr(at + kError.size()));
    const auto lines = lines_in(source);
    if (number >= 1 && number <= lines.size()) out += text("\n  {}", lines[number - 1]);
    return out;
  }
  return text(" the compiler stopped: {}", report.substr(0, report.find('\n')));
}

std::string linked_copy(const std::string& name, std::string_view source, bool has_probes) {
  std::string literal;
  for (const char c : source) {
    if (c != '\0') literal += text("\\{:03o}", static_cast<unsigned char>(c));
  }
  const code_outline::Outline outline =
      has_probes ? code_outline::outline_of(name, source) : code_outline::Outline();
  return text(
      "namespace orrery::debugger {{ bool link_student_file(const char*, const char*, bool); }}\n"
      "static const bool orrery_is_linked = orrery::debugger::link_student_file(\"{}\", \"{}\", "
      "{});\n{}",
      name, literal, has_probes, code_outline::probed_copy(name, source, outline));
}

Result<void> compile_for_page(const Sources& sources) {
  const auto source = platform::read_file(sources.file);
  if (!source) return fail(source.error());
  const std::string copy = platform::folder_of(sources.program) + sources.name;
  std::string why;
  for (const bool has_probes : {true, false}) {
    const auto written = platform::write_own_file(
        copy, text("{}{}", kStudentsCode, linked_copy(sources.name, *source, has_probes)));
    if (!written) return written;
    const auto done = platform::run_limited(page_command_for(sources, copy), kCompiling,
                                            sandbox_paths_of(sources, system_compiler_folders()));
    if (done && done->how == platform::ProcessEnd::Exited && done->status == 0) return {};
    why = done ? first_line_with_error(done->printed) : "no clang++-22";
  }
  return fail(Errc::InvalidArgument,
              text("{}: cannot link the web app's WebAssembly module: {}", sources.build, why));
}

Result<void> compile(const Sources& sources, const std::string& source) {
  if (libraries_in(sources.build).empty()) {
    return fail(Errc::Io, text("{}: this directory contains no complete build; create one "
                               "with `./labs/start`, or name another with --build",
                               sources.build));
  }
  const auto tools = find_toolchain(sources.build);
  if (!tools) return fail(tools.error());
  const std::string main = sources.program + ".main.cc";
  const std::string includes = sources.program + ".d";
  // Compiles a copy, so that files next to the student's cannot shadow the core's headers.
  const std::string copy = platform::folder_of(sources.program) + sources.name;
  const std::string start =
      text("{}{}{}", kMain, kStudentsCode, sources.is_sanitized ? kSanitizerSettings : "");
  if (const auto written = platform::write_own_file(main, start); !written) return written;
  if (const auto written = platform::write_own_file(copy, source); !written) return written;
  const auto done = platform::run_limited(command_for(sources, *tools, main, copy, includes),
                                          kCompiling, sandbox_paths_of(sources, tools->folders()));
  if (!done) {
    return fail(Errc::Io,
                text("cannot start the compiler {}: {}", tools->compiler, done.error().detail));
  }
  // The compiler's driver may end by a signal after one of its programs has hit a limit.
  if (done->how != platform::ProcessEnd::Exited && has_run_out(done->printed, sources.name))
    return compile_failure(sources, *tools, done->printed, copy, source);
  const bool is_endless = tool_says(done->printed, "CPU time limit", sources.name);
  if (done->how != platform::ProcessEnd::Exited || is_endless) {
    return refusal(sources, "the compiler timed out");
  }
  if (lacks_function(done->printed, sources.name)) {
    return refusal(sources, text("the file does not define the function {}, or its parameters "
                                 "differ from the starter code",
                                 sources.function));
  }
  if (done->status != 0) return compile_failure(sources, *tools, done->printed, copy, source);
  const auto rules = platform::read_file(includes);
  const std::string foreign = rules ? foreign_include(*rules, copy) : "";
  return foreign.empty() ? Result<void>() : refusal_of_include(sources, foreign);
}

}  // namespace orrery::course::function_grader
