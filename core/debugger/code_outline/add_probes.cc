// The build's tool that prepares the reference implementation for the debugger (core/cmake/probes.cmake).
// It writes the copies that have probes, and the table of source texts that embedded_sources.h declares.
//
//   add_probes ROOT TO LIST [--strict]
//
// LIST has a line for each file below ROOT: "probed PATH", "marked PATH" if only its conditions get probes, or "plain
// PATH". After those, "cut PATH FUNCTION EXERCISE" moves a function to TO/exercises/EXERCISE.cc, and TO/plain gets both
// files without probes. With --strict, a /// comment that becomes no probe is an error, and so is a missing function.
//
// It is compiled as one unit for the machine that builds, before anything else.
#include <array>
#include <cstdio>
#include <map>
#include <sstream>
#include <string>
#include <sys/stat.h>

// NOLINTBEGIN(bugprone-suspicious-include)
#include "debugger/code_outline/cpp_tokens.cc"
#include "debugger/code_outline/cut_functions.cc"
#include "debugger/code_outline/declarations.cc"
#include "debugger/code_outline/function_body.cc"
#include "debugger/code_outline/macro_uses.cc"
#include "debugger/code_outline/marked_conditions.cc"
#include "debugger/code_outline/outline.cc"
#include "debugger/code_outline/probed_copy.cc"
// NOLINTEND(bugprone-suspicious-include)

namespace {

namespace outlines = orrery::code_outline;

// Empty if the file does not exist.
std::string contents_of(const std::string& path) {
  std::string text;
  std::FILE* file = std::fopen(path.c_str(), "rb");
  if (file == nullptr) return text;
  std::array<char, 16384> buffer{};
  for (std::size_t count = buffer.size(); count == buffer.size();) {
    count = std::fread(buffer.data(), 1, buffer.size(), file);
    text.append(buffer.data(), count);
  }
  static_cast<void>(std::fclose(file));
  return text;
}

// An unchanged file keeps its time, so that the build does not compile it again.
bool update(const std::string& path, const std::string& text) {
  if (contents_of(path) == text) return true;
  for (std::size_t at = path.find('/', 1); at != std::string::npos; at = path.find('/', at + 1))
    mkdir(path.substr(0, at).c_str(), 0777);
  std::FILE* file = std::fopen(path.c_str(), "wb");
  const bool is_written =
      file != nullptr && std::fwrite(text.data(), 1, text.size(), file) == text.size();
  if (file != nullptr && std::fclose(file) == 0 && is_written) return true;
  std::perror(path.c_str());
  return false;
}

struct ListedFile {
  std::string path;
  bool is_probed = false;
  bool is_copied = false;
  std::string text;
  std::map<std::string, std::vector<std::string>> exercises = {};  // the functions of each
};

std::vector<ListedFile> listed_files(const std::string& root, const std::string& list) {
  std::vector<ListedFile> files;
  std::istringstream words(list);
  for (std::string kind, path; words >> kind >> path;) {
    if (kind != "cut") {
      files.push_back({path, kind == "probed", kind != "plain", contents_of(root + path)});
      continue;
    }
    std::string function;
    std::string exercise;
    words >> function >> exercise;
    for (ListedFile& file : files) {
      if (file.path == path) file.exercises[exercise].push_back(function);
    }
  }
  return files;
}

// The copy lies in another folder, so a header beside the original is named by its path from the root.
std::string with_rooted_includes(const ListedFile& file, const std::string& root) {
  std::string out;
  std::size_t done = 0;
  const outlines::CppTokens tokens(file.text);
  for (const outlines::CppTokens::Directive& directive : tokens.directives()) {
    const outlines::CppTokens line(directive.text.substr(1));
    if (line[0] != "include" || !line[1].starts_with('"')) continue;
    const std::string folder = file.path.substr(0, file.path.rfind('/') + 1);
    const std::string_view name = line[1].substr(1, line[1].size() - 2);
    if (contents_of((root + folder).append(name)).empty()) continue;
    const auto at = static_cast<std::size_t>(name.data() - file.text.data());
    out.append(file.text, done, at - done).append(folder);
    done = at;
  }
  return out.append(file.text, done);
}

// The text of each file to write, by its path below TO.
using Copies = std::map<std::string, std::string>;

// A helper is left unused in one of the two parts of a file that is cut.
std::string with_unused_helpers(const std::string& text) {
  return "#pragma GCC diagnostic push\n#pragma GCC diagnostic ignored \"-Wunused-function\"\n"
         "#ifdef __clang__\n#pragma GCC diagnostic ignored \"-Wunused\"\n"
         "#pragma GCC diagnostic ignored \"-Wunneeded-internal-declaration\"\n#endif\n" +
         text + "\n#pragma GCC diagnostic pop\n";
}

void add_copy(const ListedFile& file, const std::string& original, const std::string& folder,
              const std::pair<outlines::Outline, std::vector<outlines::Insertion>>& probes,
              Copies& copies) {
  const auto& [outline, marks] = probes;
  const std::string head = outlines::head_of_copy(original, outline, marks);
  const std::string whole = outlines::body_of_copy(file.text, outline, marks);
  std::string rest = whole;
  for (const auto& [exercise, functions] : file.exercises) {
    copies[std::string(folder).append("exercises/").append(exercise).append(".cc")] +=
        with_unused_helpers(head + outlines::with_only_functions({file.text, whole, functions}));
    rest = outlines::without_functions({file.text, rest, functions});
  }
  rest = head + rest + outlines::tail_of_copy(outline);
  copies[folder + file.path] = file.exercises.empty() ? rest : with_unused_helpers(rest);
}

// Returns the number of problems that fail a strict build.
std::size_t add_copies(ListedFile file, const std::string& root, bool is_strict, Copies& copies) {
  file.text = with_rooted_includes(file, root);
  const outlines::Outline outline =
      file.is_probed ? outlines::outline_of(file.path, file.text) : outlines::Outline();
  outlines::MarkedConditions marks = outlines::marked_conditions_in(file.text);
  for (const auto& [exercise, functions] : file.exercises) {
    for (const std::string& name : outlines::missing_functions({file.text, file.text, functions})) {
      marks.problems.push_back(
          {1, "core/cmake/exercises.cmake expects this file to define " + name});
    }
  }
  std::string notices = outlines::probe_notices(file.path, outline);
  for (const outlines::MarkProblem& problem : marks.problems) {
    notices.append(file.path).append(":").append(std::to_string(problem.line));
    notices.append(is_strict ? ": error: " : ": note: ").append(problem.what).append("\n");
  }
  static_cast<void>(std::fputs(notices.c_str(), stderr));
  add_copy(file, root + file.path, "", {outline, marks.probes}, copies);
  if (!file.exercises.empty()) add_copy(file, root + file.path, "plain/", {}, copies);
  return marks.problems.size();
}

std::string source_table(const std::vector<ListedFile>& files) {
  std::string out =
      "#include \"debugger/source/embedded_sources.h\"\n"
      "std::span<const orrery::debugger::EmbeddedSource> orrery::debugger::embedded_sources() {\n"
      "  using namespace std::string_view_literals;\n"
      "  static constexpr EmbeddedSource kSources[] = {\n";
  for (const ListedFile& file : files) {
    out += "{\"" + file.path + "\"sv, R\"embedded(" + file.text + ")embedded\"sv, ";
    out += file.is_probed ? "true},\n" : "false},\n";
  }
  return out + "  };\n  return kSources;\n}\n";
}

std::string exercise_table(const std::vector<ListedFile>& files) {
  std::string rows;
  for (const ListedFile& file : files) {
    for (const auto& [exercise, functions] : file.exercises) {
      for (const std::string& name : functions) {
        rows.append("{\"").append(file.path).append("\", \"").append(name);
        rows.append("\", \"").append(exercise).append(".cc\"},\n");
      }
    }
  }
  return "std::span<const orrery::debugger::ExerciseFunction> "
         "orrery::debugger::exercise_functions() {\n"
         "  static constexpr ExerciseFunction kFunctions[] = {\n" +
         rows + "  };\n  return kFunctions;\n}\n";
}

}  // namespace

int main(int count, char** words) {
  if (count != 4 && count != 5) return 2;
  const bool is_strict = count == 5;
  const std::string root = std::string(words[1]) + "/";
  const std::string to = std::string(words[2]) + "/";
  const std::vector<ListedFile> files = listed_files(root, contents_of(words[3]));
  Copies copies;
  std::size_t problems = 0;
  for (const ListedFile& file : files) {
    if (file.is_copied) problems += add_copies(file, root, is_strict, copies);
  }
  if (is_strict && problems > 0) return 1;
  for (const auto& [path, text] : copies) {
    if (!update(to + path, text)) return 1;
  }
  return update(to + "embedded_sources.cc", source_table(files) + exercise_table(files)) ? 0 : 1;
}
