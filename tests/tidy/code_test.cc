// Checks the source rules that correctness depends on: what a World can reach, and which folders may include which.
#include <algorithm>
#include <array>
#include <map>
#include <optional>
#include <regex>
#include <set>
#include <string>

#include <gtest/gtest.h>

#include "tests/tidy/tree.h"

namespace orrery::tidy {
namespace {

// May know threads, clocks and files: nothing of it is reached by a World.
bool outside_the_world(const File& file) {
  return file.in("core/tools/platform") || file.in("core/tools/serve") ||
         file.in("core/tools/own_raft/node_runner") || file.in("core/tools/real_etcd/mirror") ||
         file.in("core/tools/real_etcd/confirm") || file.in("core/tools/cli") ||
         file.in("core/tools/api") || file.in("core/tools/course/function_grader/bridge");
}

// The values of core/base that count their users or build nodes by hand.
bool allocates_by_hand(const File& file) {
  return file.in("core/base");
}

struct Ban {
  const char* word;
  const char* why;
  bool is_only_for_state = false;  // code that merely drives a World may use it
};

constexpr std::array kBans{
    Ban{"<random>", "random numbers come from base/draws.h"},
    Ban{"<thread>", "a world lives on one thread"},
    Ban{"<mutex>", "a world lives on one thread"},
    Ban{"<shared_mutex>", "a world lives on one thread"},
    Ban{"<condition_variable>", "a world lives on one thread"},
    Ban{"<future>", "a world lives on one thread"},
    Ban{"<atomic>", "a world lives on one thread"},
    Ban{"<fstream>", "files are core/tools/platform's"},
    Ban{"<filesystem>", "files are core/tools/platform's"},
    Ban{"<iostream>", "printing is core/tools/platform's"},
    Ban{"<chrono>", "time is Nanos in the world"},
    Ban{"<ctime>", "time is Nanos in the world"},
    Ban{"<unordered_map>", "hash order leaks: OrderedMap or a sorted vector"},
    Ban{"<unordered_set>", "hash order leaks: OrderedMap or a sorted vector"},
    Ban{"std::hash", "differs between libraries: digest_of"},
    Ban{"std::function", "cannot be compared or copied as state: a variant and free functions",
        true},
    Ban{"std::shared_ptr", "compares by address: CopyOnWrite", true},
    Ban{"virtual", "closed sets are variants", true},
    Ban{"rand(", "random numbers come from base/draws.h"},
    Ban{"time(nullptr", "time is Nanos in the world"},
    Ban{"getenv", "the environment is core/tools/platform's"},
    Ban{"printf", "printing is core/tools/platform's"},
    Ban{"float", "rounding differs between builds"},
    Ban{"double", "rounding differs between builds"},
    Ban{"thread_local", "a world lives on one thread"},
    Ban{"uintptr_t", "nothing may depend on an address"},
};

// A parameter may be a std::function; the line above its name says that it is never kept.
bool is_a_parameter(const File& file, std::size_t i) {
  if (i == 0) return false;
  const std::string& above = file.lines[i - 1];
  return above.find("never a member") != std::string::npos ||
         above.find("only passed as a parameter") != std::string::npos;
}

// An address cannot affect a run if it is never compared. That line or the one above must say so.
bool is_never_compared(const File& file, std::size_t i, const Ban& ban) {
  constexpr std::string_view kMarker = "never compared";
  const auto says = [&](std::size_t line) {
    return file.lines[line].find(kMarker) != std::string::npos;
  };
  return ban.word == std::string_view("std::shared_ptr") && (says(i) || (i > 0 && says(i - 1)));
}

// The probes find their thread's recorder in a variable, and a rule or a bug its member's switches, for one step.
bool is_recorder_slot(const File& file) {
  return file.path == "core/base/probes/probe.h" ||
         file.path == "core/base/probes/condition_probe.cc" ||
         file.path == "core/base/condition_trace.h" || file.path == "core/base/safety_rule_set.h" ||
         file.path == "core/base/switches/bug_recorder.cc" ||
         file.path == "core/base/switches/bug_scope.h";
}

bool may_hold_state(const File& file) {
  return file.in("core/base") || file.in("core/cluster") || file.in("core/sim");
}

// Code that drives a World or handles files on the host is exempt from single bans, because no World holds it.
bool is_exempt(const File& file, const Ban& ban) {
  const std::string_view word = ban.word;
  if (ban.is_only_for_state && !may_hold_state(file)) return true;
  // The gradebook unpacks submissions into temporary folders and copies them.
  if (file.in("core/tools/course/gradebook")) return word == "<filesystem>";
  // The files of the Source layout are read once, by whichever thread asks first.
  if (file.path == "core/debugger/source/source_lookup.cc") return word == "<mutex>";
  // The calls that are under way on this thread: of the parser, and of those who may cancel an evaluation.
  if (file.path == "core/debugger/script/console/syntax/parser.cc" ||
      file.path == "core/debugger/script/language/expression/cancellation.cc") {
    return word == "thread_local";
  }
  // The format has fractions of microseconds, and one division rounds alike everywhere.
  if (file.path == "core/debugger/exporter/perfetto.cc") return word == "double";
  // A recording belongs to the debugger.
  if (file.path.starts_with("core/base/probes/recording.")) return ban.is_only_for_state;
  // The callbacks of those who step or check a world.
  if (file.path == "core/base/progress_callback.h" ||
      file.path == "core/sim/external_node_interface.h" ||
      file.path == "core/sim/linearizability/checker.h") {
    return word == "std::function";
  }
  return is_recorder_slot(file) && word == "thread_local";
}

TEST(SourceRules, SimulationCodeUsesNoBannedSourceOfNondeterminism) {
  for (const File& file : files()) {
    if (!file.is_code() || !file.in("core") || outside_the_world(file)) continue;
    for (std::size_t i = 0; i < file.code.size(); ++i) {
      for (const Ban& ban : kBans) {
        const bool is_allowed =
            is_a_parameter(file, i) || is_never_compared(file, i, ban) || is_exempt(file, ban);
        EXPECT_FALSE(has_word(file.code[i], ban.word) && !is_allowed)
            << place(file, i) << ": " << ban.word << ": " << ban.why;
      }
    }
  }
}

TEST(SourceRules, SimulationCodeOutsideCoreBaseUsesNoRawNewOrDelete) {
  static const std::regex deleted(R"(=\s*delete\b)");
  for (const File& file : files()) {
    if (!file.is_code() || !file.in("core")) continue;
    if (outside_the_world(file) || allocates_by_hand(file)) continue;
    for (std::size_t i = 0; i < file.code.size(); ++i) {
      const std::string line = std::regex_replace(file.code[i], deleted, "");
      EXPECT_FALSE(has_word(line, "new") || has_word(line, "delete"))
          << place(file, i) << ": new and delete are core/base's";
    }
  }
}

TEST(SourceRules, SimulationCodeHasNoMutableStaticOrGlobalVariable) {
  // A static that is neither constant nor a function: no bracket opens before it ends or is set.
  static const std::regex variable(R"(^\s*(inline )?static [^(]*[;={])");
  static const std::regex at_namespace_level(
      R"(^(?!using|namespace|enum|struct|class|template|extern|friend|return|static_assert|concept))"
      R"([A-Za-z_][\w:<>, *&]* \w+( = .*|\{.*\})?;$)");
  for (const File& file : files()) {
    if (!file.is_code() || !file.in("core") || outside_the_world(file) || is_recorder_slot(file))
      continue;
    if (file.path == "core/tools/session/add_ons.cc") continue;  // constant once main() begins
    for (std::size_t i = 0; i < file.code.size(); ++i) {
      const std::string& line = file.code[i];
      if (has_word(line, "const") || has_word(line, "constexpr")) continue;
      const bool is_static = has_word(line, "static") && std::regex_search(line, variable);
      EXPECT_FALSE(is_static || std::regex_search(line, at_namespace_level))
          << place(file, i) << ": state outside the world: " << file.lines[i];
    }
  }
}

// Headers whose types can be part of a World list their fields for digests.
bool defines_state(const File& file) {
  return std::ranges::any_of(file.code, [](const std::string& line) {
    return has_word(line, "ORRERY_FIELDS") || line.find("fields(F") != std::string::npos;
  });
}

bool says_not_state(const std::string& line) {
  return line.find("not state") != std::string::npos ||
         line.find("never part of a world") != std::string::npos;
}

// Pointers as members would be compared and digested by address. What is not state says so, beside the
// member or in the header's map.
TEST(SourceRules, StateTypesHaveNoPointerOrReferenceFieldUnlessMarkedAsNotState) {
  static const std::regex member(R"(^ {2,6}(const )?[\w:<>, ]+[*&]( const)? \w+( = nullptr)?;)");
  static const std::regex statement(R"(^\s*(return|delete|using|typedef|throw)\b)");
  for (const File& file : files()) {
    if (!file.is_header() || !file.in("core") || !defines_state(file)) continue;
    if (outside_the_world(file) || allocates_by_hand(file)) continue;
    const auto head = file.head_comment();
    if (std::ranges::any_of(head, says_not_state)) continue;
    for (std::size_t i = 0; i < file.code.size(); ++i) {
      const std::string& line = file.code[i];
      if (line.find_first_of("*&") == std::string::npos) continue;
      if (!std::regex_search(line, member) || std::regex_search(line, statement)) continue;
      EXPECT_TRUE(says_not_state(file.lines[i]))
          << place(file, i) << ": a pointer or reference as a member needs the words \"not state\"";
    }
  }
}

// The path from the top of the checkout that an include names.
std::string resolve_include(const std::string& named) {
  if (named.starts_with("gui/")) return named;
  for (const char* root : {"core/", "core/debugger/", "core/tools/"}) {
    if (exists(root + named)) return root + named;
  }
  return "core/cluster/" + named;
}

// The position in core/CMakeLists.txt of the innermost folder that holds the path.
std::optional<std::size_t> layer_of(const std::vector<std::string>& order, std::string_view path) {
  std::optional<std::size_t> found;
  for (std::size_t i = 0; i < order.size(); ++i) {
    if (!path.starts_with("core/" + order[i] + "/")) continue;
    if (!found || order[i].size() > order[*found].size()) found = i;
  }
  return found;
}

TEST(SourceRules, TheDebuggerIsBelowAllTools) {
  static const std::regex include(R"inc(^#include "(\w+/[\w./]+)")inc");
  for (const File& file : files()) {
    if (!file.is_code() || !file.in("core/debugger")) continue;
    for (std::size_t i = 0; i < file.lines.size(); ++i) {
      std::smatch match;
      if (!std::regex_search(file.lines[i], match, include)) continue;
      EXPECT_FALSE(resolve_include(match[1]).starts_with("core/tools/")) << place(file, i);
    }
  }
}

TEST(SourceRules, CoreFoldersIncludeOnlyTheirOwnOrLowerLayers) {
  const std::vector<std::string> order = folder_order();
  static const std::regex include(R"inc(^#include "(\w+/[\w./]+)")inc");
  for (const File& file : files()) {
    if (!file.is_code() || !file.in("core")) continue;
    const auto own = layer_of(order, file.path);
    ASSERT_TRUE(own) << file.path << ": core/CMakeLists.txt does not know its folder";
    for (std::size_t i = 0; i < file.lines.size(); ++i) {
      std::smatch match;
      if (!std::regex_search(file.lines[i], match, include)) continue;
      const auto target = layer_of(order, resolve_include(match[1]));
      ASSERT_TRUE(target) << place(file, i) << ": no folder of core: " << match[1];
      EXPECT_LE(*target, *own) << place(file, i) << ": " << order[*own] << " may not include "
                               << match[1];
    }
  }
}

// The files of the client that this one includes, by their paths below core/sim/client.
std::vector<std::string> included_client_files(const File& file) {
  static const std::regex include(R"inc(^#include "sim/client/([\w./]+)")inc");
  std::vector<std::string> out;
  for (const std::string& line : file.lines) {
    if (std::smatch match; std::regex_search(line, match, include)) out.push_back(match[1]);
  }
  return out;
}

// A unary call must not know who calls. decision.h lies below it.
TEST(SourceRules, TheClientsConnectionsIncludeNothingAboveThemselves) {
  std::size_t checked = 0;
  for (const File& file : files()) {
    const bool is_low = file.in("core/sim/client/connections") ||
                        file.path.starts_with("core/sim/client/decision.");
    if (!file.is_code() || !is_low) continue;
    ++checked;
    for (const std::string& included : included_client_files(file)) {
      EXPECT_TRUE(included.starts_with("connections/") || included == "decision.h")
          << file.path << " includes " << included << ": take an option, and return a result";
    }
  }
  EXPECT_GT(checked, 8U);
}

// A layer returns its result to client.cc, which hands it to the layer above.
TEST(SourceRules, NoLayerOfTheClientIncludesItsEventLoopAndNoStreamIncludesItsCallers) {
  static const std::regex in_layer("core/sim/client/\\w+/.*");
  static const std::regex of_caller("(programs|concurrency|etcdctl)/.*");
  for (const File& file : files()) {
    if (!file.is_code() || !std::regex_match(file.path, in_layer)) continue;
    for (const std::string& included : included_client_files(file)) {
      const bool is_caller =
          file.in("core/sim/client/streams") && std::regex_match(included, of_caller);
      EXPECT_FALSE(included == "client.h" || is_caller) << file.path << " includes " << included;
    }
  }
}

bool is_of_add_on(std::string_view path) {
  static const std::regex add_on(
      "(core/tools/(serve|own_raft|real_etcd|course/(\\w+_grader|gradebook|authoring))|gui/\\w+/"
      "real_etcd)/.*");
  return std::regex_match(path.begin(), path.end(), add_on);
}

// The programs that have everything are exempt: the command line and the web app.
TEST(SourceRules, TheDebuggerIncludesNoAddOn) {
  static const std::regex include(R"inc(^#include "(\w+/[\w./]+)")inc");
  for (const File& file : files()) {
    if (!file.is_code() || !(file.in("core") || file.in("gui")) || is_of_add_on(file.path))
      continue;
    if (file.in("core/tools/cli") || file.in("gui/browser")) continue;
    for (std::size_t i = 0; i < file.lines.size(); ++i) {
      std::smatch match;
      if (!std::regex_search(file.lines[i], match, include)) continue;
      EXPECT_FALSE(is_of_add_on(resolve_include(match[1])))
          << place(file, i) << ": let the add-on register this in core/tools/session/add_ons.h";
    }
  }
}

// Some subfolders count as part of their parent: a member holds its lanes and each lane works on the member, and
// likewise a client holds its layers, and the interpreter holds the debugger's breakpoints and a lab's question.
// A module's `support` is what a reader may skip.
std::string whole_of(const std::string& folder) {
  if (folder.ends_with("/support")) return folder.substr(0, folder.rfind('/'));
  if (folder == "core/debugger/script/console/debugger" || folder == "core/debugger/script/labs") {
    return "core/debugger/script/console";
  }
  if (folder.starts_with("core/sim/client/")) return "core/sim/client";
  return folder.starts_with("core/cluster/server/") ? "core/cluster/server" : folder;
}

// The folders that each folder's files include, from the top of the checkout.
std::map<std::string, std::set<std::string>> included_folders() {
  static const std::regex include(R"inc(^#include "([\w./]+)/\w+\.h")inc");
  std::map<std::string, std::set<std::string>> out;
  for (const File& file : files()) {
    if (!file.is_code() || !(file.in("core") || file.in("gui"))) continue;
    const std::string own = whole_of(file.path.substr(0, file.path.rfind('/')));
    for (const std::string& line : file.lines) {
      std::smatch match;
      if (!std::regex_search(line, match, include)) continue;
      const std::string folder = whole_of(resolve_include(match[1]));
      if (folder != own) out[own].insert(folder);
    }
  }
  return out;
}

// Without include cycles, a folder can be understood from the folders that it includes.
TEST(SourceRules, ThereIsNoIncludeCycleBetweenFolders) {
  const auto included = included_folders();
  ASSERT_FALSE(included.empty());
  for (const auto& [folder, direct] : included) {
    std::set<std::string> reached = direct;
    std::vector<std::string> to_visit(direct.begin(), direct.end());
    while (!to_visit.empty()) {
      const auto next = included.find(to_visit.back());
      to_visit.pop_back();
      if (next == included.end()) continue;
      for (const std::string& further : next->second) {
        if (reached.insert(further).second) to_visit.push_back(further);
      }
    }
    EXPECT_FALSE(reached.contains(folder)) << folder << " is included by what it includes";
  }
}

// The page for browsers names the sources that it needs, and is built more seldom than they move.
TEST(SourceRules, TheWebAppsSourceListNamesExistingFiles) {
  static const std::regex named(R"(\$\{(lab|session)\}/([a-z_/.]+\.cc))");
  const File* build = find_file("gui/browser/CMakeLists.txt");
  ASSERT_NE(build, nullptr);
  std::size_t count = 0;
  for (const std::string& line : build->lines) {
    for (std::sregex_iterator one(line.begin(), line.end(), named), end; one != end; ++one) {
      const std::string folder = (*one)[1] == "lab" ? "core/tools/course/" : "core/tools/session/";
      EXPECT_TRUE(exists(folder + (*one)[2].str())) << (*one)[0];
      ++count;
    }
  }
  EXPECT_GT(count, 0U);
}

TEST(SourceRules, OnlyTheServerIncludesLibprotobuf) {
  static const std::regex theirs(R"(^#include .*(\.pb\.h|google/protobuf))");
  for (const File& file : files()) {
    const bool is_ours = file.in("core") || file.in("gui");
    if (!file.is_code() || !is_ours || file.in("core/tools/serve")) continue;
    for (std::size_t i = 0; i < file.lines.size(); ++i) {
      EXPECT_FALSE(std::regex_search(file.lines[i], theirs))
          << place(file, i) << ": use proto's own values";
    }
  }
}

TEST(SourceRules, NeitherCoreNorGuiSceneIncludesQt) {
  static const std::regex qt(R"(^#include <Q\w+)");
  for (const File& file : files()) {
    if (!file.is_code() || !(file.in("core") || file.in("gui/scene"))) continue;
    for (std::size_t i = 0; i < file.lines.size(); ++i) {
      EXPECT_FALSE(std::regex_search(file.lines[i], qt)) << place(file, i);
    }
  }
}

// clang-format keeps code within 100 columns and leaves comments as written; this keeps those in bounds.
TEST(SourceRules, NoBreakableLineIsWiderThan120Columns) {
  for (const File& file : files()) {
    if (!file.is_code()) continue;
    for (std::size_t i = 0; i < file.lines.size(); ++i) {
      // One string or path that cannot be broken may stick out.
      const std::string& line = file.lines[i];
      const bool breakable = line.find_last_of(' ') > line.find_first_not_of(" /");
      EXPECT_FALSE(line.size() > 120 && breakable) << place(file, i) << ": wider than 120";
    }
  }
}

// The Raft grader's scenarios use short names for brevity, in a namespace of their own.
bool is_scenario_vocabulary(const File& file, const std::string& name) {
  return file.in("core/tools/course/raft_grader") &&
         (name == "Node" || name == "Group" || name == "Condition" || name == "MemberHistory");
}

// A search for a type's name should find one definition. Messages keep their names from etcd's .proto files.
TEST(SourceRules, NoTwoHeadersGiveATypeTheSameName) {
  const std::regex definition(
      R"(^(?:(?:struct|class|enum class) (\w+)(?: final)?(?: : .*)? \{|using (\w+) =))");
  std::map<std::string, std::string> homes;
  for (const File& file : files()) {
    // The public header has the names that its users expect, and the core does not include it.
    if (!file.is_header() || file.in("tests") || file.in("core/tools/api/include")) continue;
    for (const std::string& line : file.code) {
      std::smatch found;
      if (line.starts_with(' ') || !std::regex_search(line, found, definition)) continue;
      const std::string name = found[found[1].matched ? 1 : 2];
      if (file.in("core/cluster/proto") && (name == "Member" || name == "Snapshot")) continue;
      if (is_scenario_vocabulary(file, name)) continue;
      const std::string& home = homes.try_emplace(name, file.path).first->second;
      EXPECT_EQ(home, file.path) << name << " means two things";
    }
  }
  EXPECT_EQ(homes["World"], "core/sim/world.h");
}

TEST(SourceRules, EveryFolderOfCoreHasItsTests) {
  for (const std::string& folder : folder_order()) {
    EXPECT_TRUE(exists("tests/" + folder)) << "no tests of core/" << folder;
  }
}

}  // namespace
}  // namespace orrery::tidy
