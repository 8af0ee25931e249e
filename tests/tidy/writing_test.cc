// Checks that files are written only through platform/output_file.h, appended_file.h and own_files.h, and that a run
// leaves only through session/shared_run.h.
#include <algorithm>
#include <array>
#include <regex>
#include <span>
#include <string>
#include <string_view>

#include <gtest/gtest.h>

#include "tests/tidy/tree.h"

namespace orrery::tidy {
namespace {

struct Permit {
  std::string_view path;  // a file, or a folder
  std::string_view why;
};

struct GuardedCall {
  const char* pattern;
  const char* instead;
  std::span<const Permit> permits;
};

constexpr auto kRawWriters = std::to_array<Permit>({
    {"core/tools/platform", "it is the gate"},
    {"core/debugger/code_outline/add_probes.cc", "a step of the build"},
});

constexpr auto kFolderOwners = std::to_array<Permit>({
    {"core/tools/platform", "it is the gate"},
    {"core/tools/cli/confirm/confirm.cc", "the folder of --report, which was new or empty"},
    {"core/tools/serve/server/defrag_space.cc", "a member's data directory"},
    {"core/tools/serve/server/live_server.cc", "a member's data directory"},
    {"core/tools/serve/server/start_without_wal.cc", "a member's data directory"},
    {"core/tools/serve/tls/self_signed.cc", "a member's data directory"},
    {"gui/qt/classroom_client.h", "a seat of the class's folder"},
    {"gui/qt/last_scenario.cc", "the build folder"},
    {"gui/qt/session/autosave.h", "a folder in the user's data directory"},
});

constexpr auto kConsentGivers = std::to_array<Permit>({
    {"core/tools/platform", "it is the gate"},
    {"core/tools/cli/play.cc", "--rewrite"},
    {"core/tools/cli/replay.cc", "--rewrite"},
    {"core/tools/cli/serve.cc", "the recording that this server has written"},
    {"core/tools/course/record_file.cc", "the usual record, which is put aside if it is damaged"},
    {"core/tools/session", "--force, and a file that the session has written"},
    {"gui/qt/command_line.cc", "--force"},
    {"gui/qt/controls/save_dialog.cc", "the dialog has asked"},
});

constexpr auto kAnonymizers = std::to_array<Permit>({
    {"core/tools/session/shared_run.cc", "it is the gate"},
    {"core/tools/real_etcd/confirm/summary.cc", "it quotes a script, and has no run"},
    {"core/tools/cli/confirm/confirm.cc", "it translates a script to Go, and has no run"},
});

constexpr auto kRunWriters = std::to_array<Permit>({
    {"core/debugger", "it defines them"},
    {"core/tools/session/shared_page.cc", "it takes a SharedRun"},
    {"core/tools/session/why_report.cc", "it takes a SharedRun"},
    {"core/tools/course/gradebook/feedback.cc", "it makes a SharedRun"},
    {"core/tools/session/shared_export.cc", "it takes a SharedRun"},
    {"gui/browser/core/marks_json.cc", "it takes a SharedRun"},
});

constexpr const char* kUseTheGate = "use platform/output_file.h, appended_file.h or own_files.h";

const auto kGuardedCppCalls = std::to_array<GuardedCall>({
    {R"(\b(ofstream|fstream|f(re|d)?open|mkdirat|mk[sd]temp|creat|O_(WRONLY|RDWR|CREAT|TRUNC|APPEND)|)"
     R"(ORRERY_RAW_WRITES|make_parents|UnsavedFile|note_owned)\b|)"
     R"((^|[^\w:.>]|std)::(remove|rename|unlink|rmdir|mkdir|link|symlink|f?truncate)(at)?\(|)"
     R"((filesystem|fs)::(remove|rename|copy|create_|resize_file))",
     kUseTheGate, kRawWriters},
    {R"(\b(QSaveFile|QTemporaryFile|QSvgGenerator|QPrinter|mkpath|removeRecursively|setFileName|setOutputFileName)\b|)"
     R"(\bQ(Image|Pdf|TextDocument)Writer \w+[({][^&]|\bQFile::(remove|rename|copy|link|resize|moveToTrash)|)"
     R"(\bQDir\(.*\)\.(mkdir|remove|rename))",
     "make the bytes in a QBuffer, and write them through platform/output_file.h",
     {}},
    {R"(\bOwnedFolder\b)", "write through an OutputFile or an OutputFolder", kFolderOwners},
    {R"(\.is_(given|same_run) = )", "pass on the consent that the user has given", kConsentGivers},
    {R"(\banonymize::)", "use session/shared_run.h", kAnonymizers},
    {R"(\b(embed_run|to_markdown|write_run)\()", "write it from a SharedRun", kRunWriters},
});

// QImage::save() and QFile::open() look like harmless calls of other classes, so these hold only in the window.
constexpr const char* kQtSave = R"([.>]save\((?!\)|&|settings\)))";
constexpr const char* kQtOpenMode = R"(::(WriteOnly|ReadWrite|Append|Truncate|NewOnly)\b)";

constexpr auto kPythonWriters = std::to_array<Permit>({
    {"labs/projects/output_file.py", "it is the gate"},
    {"labs/projects/working_copy.py", "a folder that was new or empty"},
    {"labs/projects/stage_checks.py", "the working copy's build folder"},
    {"labs/projects/submission.py", "files of the working copy that git restores"},
    {"core/tools/cli/own_raft", "the temporary folder of `orrery debug`"},
    {"gui/browser", "the site's build folder, and Pyodide's files in memory"},
    {"gui/classroom/kept.py", "it replaces and appends to the files of the class's folder"},
    {"gui/classroom/start.py", "the lock of the class's folder"},
    {"gui/classroom/classroom.py", "the broadcast in the class's folder"},
    {"gui/classroom/members.py", "the members' programs that the server has built"},
    {"gui/classroom/checks.py", "the modules that the server has built"},
    {"gui/classroom/earlier_release.py", "it puts a seat's damaged or migrated files aside"},
    {"gui/classroom/notebook.py", "it puts a seat's damaged journal aside"},
    {"gui/classroom/desk.py", "a window's log"},
    {"gui/classroom/display.py", "a window's socket, cookie and log"},
    {"gui/classroom/windows.py", "the windows' temporary folder, and the teacher's run in a seat"},
    {"gui/classroom/portfolio.py", "a temporary folder for the grader"},
    {"gui/classroom/results.py", "the same, and the scores that it has computed"},
    {"gui/classroom/export_work.py", "the temporary folder of a download"},
    {"core/cmake", "steps of the build"},
});

const GuardedCall kGuardedPythonCalls{
    R"(\.(write_text|write_bytes|unlink|rmdir|rename|touch)\(|\bopen\(.*["'][wax]b?\+?["']|\bO_(WRONLY|RDWR)\b|)"
    R"(\bshutil\.(copy|move|rmtree)|\bos\.(remove|replace|truncate)\()",
    "use labs/projects/output_file.py", kPythonWriters};

bool is_permitted(const File& file, const GuardedCall& call) {
  return std::ranges::any_of(
      call.permits, [&](const Permit& one) { return file.path == one.path || file.in(one.path); });
}

void expect_no_call(const File& file, const std::vector<std::string>& lines, const std::regex& call,
                    const char* instead) {
  for (std::size_t i = 0; i < lines.size(); ++i)
    EXPECT_FALSE(std::regex_search(lines[i], call)) << place(file, i) << ": " << instead;
}

// Simulated code cannot include what these calls need (code_test.cc), and a search of it would be slow.
bool can_reach_files(const File& file) {
  return file.is_code() && (file.in("core/tools") || file.in("core/debugger/code_outline") ||
                            (file.in("gui") && !file.in("gui/scene")));
}

TEST(Gates, TheToolsAndFrontEndsMakeNoRawCall) {
  for (const GuardedCall& call : kGuardedCppCalls) {
    const std::regex pattern(call.pattern, std::regex::nosubs);
    for (const File& file : files()) {
      if (can_reach_files(file) && !is_permitted(file, call))
        expect_no_call(file, file.code, pattern, call.instead);
    }
  }
}

TEST(Gates, QtWritesOnlyIntoBuffers) {
  const std::regex save(kQtSave);
  const std::regex open_mode(kQtOpenMode);
  for (const File& file : files()) {
    if (!file.is_code() || !file.in("gui/qt")) continue;
    expect_no_call(file, file.code, save, "use gui/qt/paint/image_file.h");
    if (std::ranges::any_of(file.code, [](const auto& line) { return has_word(line, "QFile"); }))
      expect_no_call(file, file.code, open_mode, kUseTheGate);
  }
}

TEST(Gates, PythonToolsWriteOnlyInTheirOwnFolders) {
  const std::regex pattern(kGuardedPythonCalls.pattern, std::regex::nosubs);
  for (const File& file : files()) {
    const bool is_python =
        file.path.ends_with(".py") || (!file.lines.empty() && file.lines[0].starts_with("#!") &&
                                       file.lines[0].contains("python"));
    const bool is_tool = file.in("core") || file.in("gui") || file.in("labs/projects");
    if (is_python && is_tool && !is_permitted(file, kGuardedPythonCalls))
      expect_no_call(file, file.lines, pattern, kGuardedPythonCalls.instead);
  }
}

TEST(Gates, ThePatternsFindTheRawCalls) {
  const auto is_guarded = [](const std::string& line) {
    return std::regex_search(line, std::regex(kQtSave)) ||
           std::ranges::any_of(kGuardedCppCalls, [&](const GuardedCall& call) {
             return std::regex_search(line, std::regex(call.pattern));
           });
  };
  for (const char* line :
       {"std::ofstream out(file);", "(void)std::remove(path);", "  ::unlink(path);",
        "fs::copy(a, b);", "QDir().mkpath(folder)", "QPdfWriter document(file);",
        "QFile::copy(a, b);", "image->save(order.out)", "::open(path, O_WRONLY)"})
    EXPECT_TRUE(is_guarded(line)) << line;
  for (const char* line :
       {"void Canvas::link(Rect& line)", "image.save(&bytes)", "painter.save();"})
    EXPECT_FALSE(is_guarded(line)) << line;
}

TEST(Gates, EveryPermitNamesAFileAndAReason) {
  const auto check = [](const GuardedCall& call) {
    for (const Permit& one : call.permits)
      EXPECT_TRUE(exists(one.path) && !one.why.empty()) << one.path;
  };
  std::ranges::for_each(kGuardedCppCalls, check);
  check(kGuardedPythonCalls);
}

}  // namespace
}  // namespace orrery::tidy
