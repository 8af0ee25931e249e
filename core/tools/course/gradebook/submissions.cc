#include "course/gradebook/submissions.h"

#include <algorithm>
#include <array>
#include <cstdint>
#include <filesystem>
#include <map>
#include <memory>
#include <set>
#include <utility>

#include "base/strings/split.h"
#include "base/text.h"
#include "course/function_grader/exercise_source.h"
#include "course/function_grader/task.h"
#include "course/gradebook/folder_layout.h"
#include "course/lab_record_format.h"
#include "platform/archive/unpack.h"
#include "platform/destination.h"
#include "platform/files.h"
#include "platform/own_files.h"
#include "platform/real_path.h"
#include "script/language/text/command_tokens.h"
#include "script/language/text/encoding.h"
#include "session/source_text.h"

namespace orrery::course {

namespace {

constexpr std::uint64_t kMaxBytesPerArchive =
    1'000'000'000;  // per student's archive, including nested ones
constexpr std::uint64_t kMaxInspectedBytes = 16'000'000;  // larger files are not read
constexpr int kMaxNesting = 6;                            // archives in each other

// Metadata files that operating systems leave in folders and archives.
bool is_os_metadata(std::string_view path) {
  const std::string_view name = path.substr(path.rfind('/') + 1);
  return name.starts_with('.') || name == "Thumbs.db" || name == "desktop.ini" ||
         path.starts_with("__MACOSX/") || path.contains("/__MACOSX/");
}

// These are ZIP files, but their contents are no submissions.
bool is_document(std::string_view name) {
  return is_one_of(ending_of(name), {"docx", "xlsx", "pptx", "odt", "ods", "odp", "jar"});
}

// Uploads and archives lose the permission that a start line such as "./node.py" needs.
void restore_executable(const std::string& file) {
  const std::string bytes = platform::read_file(file, kMaxInspectedBytes).value_or("");
  if (!bytes.starts_with("#!") && !bytes.starts_with("\177ELF")) return;
  std::error_code ignored;
  std::filesystem::permissions(file, std::filesystem::perms::owner_exec,
                               std::filesystem::perm_options::add, ignored);
}

struct Found {
  SubmittedFile file;
  std::string error = {};  // why it cannot be graded
  WorkKind kind = WorkKind::None;
  std::string source = {};    // the file on disk, or a program's folder
  std::string own_path = {};  // without what the platform added
  std::string student = {};   // the ID in a record
  bool has_work = true;       // false for a valid record without any commands
  bool is_of_other_lab = false;
};

// Goes through folders, and through archives as if they were folders.
class Finder {
 public:
  explicit Finder(const ExpectedWork& expected)
      : finds_programs_(expected.has_program), beside_program_(expected.beside_program) {}

  void add_folder(const std::string& folder, const std::string& shown) {
    // A symbolic link may form a cycle.
    const std::string real = platform::real_path(folder);
    if (real.empty() || !around_.insert(real).second) return;
    const std::size_t before = found_.size();
    const bool is_program = finds_programs_ && !shown.empty() &&
                            platform::file_exists(folder + "/start") &&
                            !platform::folder_exists(folder + "/start");
    if (is_program) add_program(real, shown);
    for (const std::string& name : platform::names_in(folder)) {
      const std::string path = text("{}/{}", folder, name);
      if (shown.empty()) entry_ = platform::real_path(path);
      if (is_program && depth_ > 0) restore_executable(path);
      // A program's files are its own business, except for work on the labs.
      const bool is_other_work = is_one_of(ending_of(name), {"json", "record"}) ||
                                 std::ranges::count(beside_program_, name) > 0;
      // Reading a named pipe would wait forever.
      if ((!is_program || is_other_work) && !platform::is_stream(path))
        add_entry(path, shown + name);
    }
    // A student who has submitted an empty folder still gets a row.
    if (found_.size() == before && std::ranges::count(shown, '/') == 1 && !is_os_metadata(shown) &&
        !shown.starts_with('.') && !has_unread(shown)) {
      found_.push_back({.file = {.path = shown, .bytes = {}}, .error = "it is empty"});
    }
    around_.erase(real);
  }

  // Adds a file or folder from the command line, which may be a link.
  void add_named(std::string path) {
    while (path.size() > 1 && path.ends_with('/')) path.pop_back();
    entry_ = platform::real_path(path);
    add_entry(path, entry_.substr(entry_.rfind('/') + 1));
  }

  // Errors: nothing could be extracted.
  Result<void> add_archive(const std::string& path, const std::string& shown) {
    if (depth_ == kMaxNesting) {
      return fail(
          Errc::LimitExceeded,
          "the submission has too many levels of archives inside archives; unpack it first");
    }
    // The outermost archive may hold a whole class.
    std::uint64_t all = platform::kMaxStoredBytes;
    std::uint64_t own = kMaxBytesPerArchive;
    std::uint64_t* const before = remaining_bytes_;
    if (depth_ == 0) remaining_bytes_ = &all;
    if (depth_ == 1) remaining_bytes_ = &own;
    ++depth_;
    const auto unpacked = platform::unpack_what_can_be(path, *remaining_bytes_);
    const auto added = unpacked ? add_unpacked(*unpacked, shown) : fail(unpacked.error());
    --depth_;
    remaining_bytes_ = before;
    return added;
  }

  std::vector<Found> found() && { return std::move(found_); }

  bool has_escaped_names() const { return has_escaped_names_; }
  const ScratchFolders& extracted() const { return extracted_; }

 private:
  void add_entry(const std::string& path, const std::string& shown) {
    if (leads_out(path)) {
      found_.push_back({.file = {.path = shown, .bytes = {}},
                        .error = "it is a link to a file outside the submission"});
    } else if (platform::folder_exists(path)) {
      if (!shown.ends_with("/.git") && shown != ".git") add_folder(path, shown + "/");
    } else if (!is_os_metadata(shown)) {
      platform::is_packed(path) && !is_document(shown) ? add_packed(path, shown)
                                                       : add_file(path, shown);
    }
  }

  void add_program(const std::string& folder, const std::string& shown) {
    found_.push_back({.file = {.path = shown + "start", .bytes = {}},
                      .kind = WorkKind::Program,
                      .source = folder});
  }

  bool has_unread(const std::string& shown) const {
    return std::ranges::any_of(found_,
                               [&](const Found& one) { return one.file.path.starts_with(shown); });
  }

  // The teacher may link submissions into the class's directory. A link within one, as Git preserves it, must not
  // reach the teacher's files or another student's. Archives are extracted without links.
  bool leads_out(const std::string& path) const {
    const std::string real = platform::real_path(path);
    return depth_ == 0 && !real.empty() && real != entry_ && !real.starts_with(entry_ + "/");
  }

  Result<void> add_unpacked(const platform::Unpacked& archive, const std::string& shown) {
    for (const platform::Unread& one : archive.unread) {
      // The rest of its contents is unknown, so other students could go missing.
      if (one.name.empty() && shown.empty()) return fail(one.error);
      add_unread(shown, one);
    }
    has_escaped_names_ = has_escaped_names_ || archive.has_escaped_names;
    if (finds_programs_) extracted_.push_back(archive.files);
    add_folder(archive.files->folder(), shown);
    return {};
  }

  void add_packed(const std::string& path, const std::string& shown) {
    const auto added = add_archive(path, shown + "/");
    if (added) return;
    found_.push_back({.file = {.path = shown, .bytes = {}}, .error = added.error().detail});
  }

  void add_file(const std::string& path, const std::string& shown) {
    const auto bytes = platform::read_file(path, kMaxInspectedBytes);
    Found one{.file = {.path = shown, .bytes = bytes.value_or("")}, .source = path};
    if (!bytes) {
      one.error = bytes.error().code == Errc::Io ? "it can't be read" : "it is too large";
    }
    found_.push_back(std::move(one));
  }

  void add_unread(const std::string& shown, const platform::Unread& one) {
    std::string name = shown + one.name;
    if (is_os_metadata(name)) return;
    if (name.ends_with('/')) name.pop_back();
    found_.push_back({.file = {.path = name, .bytes = {}}, .error = one.error.detail});
  }

  bool finds_programs_;
  std::vector<std::string> beside_program_;
  ScratchFolders extracted_;  // kept because programs are graded from disk
  std::vector<Found> found_;
  std::string entry_;  // the real path of the class directory's entry that is being read
  bool has_escaped_names_ = false;
  std::set<std::string> around_;              // the enclosing folders, to detect cycles
  std::uint64_t* remaining_bytes_ = nullptr;  // remaining size budget of the current archive
  int depth_ = 0;                             // archives around it
};

bool has_parts(const RecordText& record) {
  return std::ranges::any_of(record.labs, [](const auto& lab) { return !lab.second.empty(); });
}

// Any script would parse as a record, so rely on the file's name or its headings.
bool is_record(const SubmittedFile& file, const std::string& source) {
  if (is_one_of(ending_of(file.path), {"json", "crank", "record"})) return true;
  if (!source.contains("\n# Part ") && !source.starts_with("# Part ") && !source.starts_with('{')) {
    return false;
  }
  const auto record = read_record(file.path, source);
  return record && has_parts(*record);
}

// The text that a student typed into Canvas follows a heading that Canvas adds.
std::string_view without_heading(std::string_view page) {
  const std::size_t body = page.find("<body");
  if (body == std::string_view::npos) return page;
  page.remove_prefix(body);
  const std::string_view inner = trimmed(page.substr(page.find('>') + 1));
  const std::size_t end = inner.find("</h1>");
  return inner.starts_with("<h1") && end != std::string_view::npos ? inner.substr(end) : page;
}

// Recovers lines that were pasted into a web page's rich-text editor.
std::string text_of_html(std::string_view page) {
  constexpr std::array<std::pair<std::string_view, std::string_view>, 9> kMarks{{{"&lt;", "<"},
                                                                                 {"&gt;", ">"},
                                                                                 {"&quot;", "\""},
                                                                                 {"&#39;", "'"},
                                                                                 {"&#039;", "'"},
                                                                                 {"&nbsp;", " "},
                                                                                 {"&#160;", " "},
                                                                                 {"\u00a0", " "},
                                                                                 {"&amp;", "&"}}};
  page = without_heading(page);
  std::string out;
  while (!page.empty()) {
    if (page.front() == '<') {
      const std::string_view tag = page.substr(0, page.find('>'));
      const bool ends_line = tag.starts_with("<br") || tag.starts_with("</p") ||
                             tag.starts_with("</div") || tag.starts_with("</li");
      if (ends_line) out += '\n';
      page.remove_prefix(std::min(tag.size() + 1, page.size()));
      continue;
    }
    const auto mark =
        std::ranges::find_if(kMarks, [&](const auto& one) { return page.starts_with(one.first); });
    out += mark == kMarks.end() ? page.substr(0, 1) : mark->second;
    page.remove_prefix(mark == kMarks.end() ? 1 : mark->first.size());
  }
  const std::size_t begin = std::min(out.find_first_not_of(" \r\n\t"), out.size());
  return out.substr(begin);
}

// Sets the kind, the student's ID, and the reason why the file cannot be graded.
void classify(Found& one, const std::string& function) {
  if (!one.error.empty() || one.kind == WorkKind::Program) return;
  SubmittedFile& file = one.file;
  std::string source = script::utf8_text(file.bytes);
  const bool is_html = is_one_of(ending_of(file.path), {"html", "htm"});
  if (is_html) source = text_of_html(source);
  if (trimmed(source).empty()) {
    one.error = "it is empty";
  } else if (!function.empty() && function_grader::is_cpp_source(
                                      file.path, is_html ? source : source_text(file.bytes))) {
    one.kind = WorkKind::Function;
    file.bytes = source_text(is_html ? source : file.bytes);
  } else if (is_record(file, source)) {
    one.kind = WorkKind::Record;
    file.bytes = std::move(source);
    const auto record = read_record(file.path, file.bytes);
    one.has_work = !record || has_parts(*record);
    if (record && one.has_work) one.student = record->student;
  } else if (file.bytes.starts_with("orrery ")) {
    one.error = "it is a saved run; expected the lab record, ~/.local/share/orrery/course.json";
  } else {
    one.error = function.empty() ? "it is not a lab record"
                                 : text("it is neither a lab record nor {}", function);
  }
}

// Files get renamed, so the function that the text mentions decides before the name does.
bool is_other_function(const SubmittedFile& file, const std::string& function) {
  bool is_other = false;
  for (const function_grader::Task& task : function_grader::all_tasks()) {
    const bool is_it = file.bytes.contains(task.function) || file.path.ends_with(task.file());
    if (is_it && task.file() == function) return false;
    is_other = is_other || is_it;
  }
  return is_other;
}

// `programs` are the folders that hold a Raft node, whose C++ is not in Orrery's namespace.
bool is_other_code(const Found& one, const ExpectedWork& expected,
                   const std::set<std::string>& programs) {
  const SubmittedFile& file = one.file;
  const bool is_source = is_one_of(ending_of(file.path), {"cc", "cpp", "cxx"});
  if (!is_source && one.kind != WorkKind::Function) return false;
  const bool is_node =
      programs.contains(platform::folder_of(file.path)) && !file.bytes.contains("namespace orrery");
  return (is_node && !expected.has_program) || is_other_function(file, expected.function);
}

bool is_other_record(const SubmittedFile& file, const ExpectedWork& expected) {
  const auto record = read_record(file.path, file.bytes);
  return record && has_parts(*record) && std::ranges::all_of(record->labs, [&](const auto& lab) {
           return lab.first != expected.lab &&
                  std::ranges::count(expected.lab_names, lab.first) > 0;
         });
}

// Students keep a whole course in one folder. What they did in other labs says nothing about who they are.
void mark_other_labs(std::vector<Found>& found, const ExpectedWork& expected) {
  if (expected.lab.empty()) return;
  std::set<std::string> programs;
  for (const Found& one : found) {
    if (one.file.path.ends_with("/start")) programs.insert(platform::folder_of(one.file.path));
  }
  for (Found& one : found) {
    if (one.kind == WorkKind::Record) one.is_of_other_lab = is_other_record(one.file, expected);
    if (!is_other_code(one, expected, programs)) continue;
    one.kind = WorkKind::None;
    one.error = "it belongs to another lab";
    one.is_of_other_lab = true;
  }
}

// A header or an editor's settings.json is no sign of a second author.
LayoutFile layout_file(const Found& one, std::string path) {
  if (path.ends_with("/start.txt")) return {std::move(path), WorkKind::Program};
  const bool is_evidence = one.has_work && !one.is_of_other_lab && ending_of(path) != "h";
  return {std::move(path), is_evidence ? one.kind : WorkKind::None, one.student};
}

struct Owned {
  Owner owner;
  std::vector<Found> files = {};
};

using ByOwner = std::map<std::string, Owned>;

void give(Found one, const Owner& owner, ByOwner& to) {
  Owned& owned = to[text("{}\n{}\n{}", owner.name, owner.id, platform_name(owner.platform))];
  if (owned.files.empty()) owned.owner = owner;
  owned.files.push_back(std::move(one));
}

// Folders with a platform's kind of name are a teacher's own if they hold groups.
bool names_groups(const PlatformReading& reading, const std::vector<Found>& found,
                  const FolderLayout& layout) {
  std::map<std::pair<std::string, std::string>, std::vector<LayoutFile>> all;
  for (std::size_t i = 0; i < found.size(); ++i) {
    const auto& file = reading.files[i];
    if (file)
      all[{file->owner.name, file->owner.id}].push_back(layout_file(found[i], file->own_path));
  }
  const auto groups = std::ranges::count_if(
      all, [&](const auto& one) { return layout.holds_group(one.first.first, one.second); });
  return groups > 0 && 2 * static_cast<std::size_t>(groups) >= all.size();
}

ByOwner by_owner(std::vector<Found> found, const FolderLayout& layout, Platform& platform) {
  std::vector<std::string> paths;
  paths.reserve(found.size());
  for (const Found& one : found) paths.push_back(one.file.path);
  const PlatformReading reading = read_platform(paths);
  const bool is_trusted = reading.is_certain || !names_groups(reading, found, layout);
  platform = is_trusted ? reading.platform : Platform::None;
  ByOwner out;
  std::vector<Found> rest;
  std::vector<LayoutFile> places;
  for (std::size_t i = 0; i < found.size(); ++i) {
    const auto& file = reading.files[i];
    if (is_trusted && file) {
      found[i].own_path = file->own_path;
      give(std::move(found[i]), file->owner, out);
      continue;
    }
    places.push_back(layout_file(found[i], paths[i]));
    rest.push_back(std::move(found[i]));
  }
  const std::vector<Owner> owners = layout.owners_of(places);
  for (std::size_t i = 0; i < rest.size(); ++i) give(std::move(rest[i]), owners[i], out);
  return out;
}

// Canvas appends "-1" to the name of a file that is uploaded again.
std::string without_upload_number(const std::string& name) {
  const std::size_t dot = std::min(name.rfind('.'), name.size());
  const std::size_t dash = name.rfind('-', dot);
  const bool has_number = dash != std::string::npos && dash > 0 &&
                          whole_number(std::string_view(name).substr(dash + 1, dot - dash - 1));
  return has_number ? name.substr(0, dash) + name.substr(dot) : name;
}

std::string own_name_of(const Found& one) {
  return one.own_path.substr(one.own_path.rfind('/') + 1);
}

// Rebuilds a program whose files a platform has renamed, such as "smithanna_12_345_start-1.txt".
void assemble_program(Owned& owned, Download& download) {
  const auto start = std::ranges::find_if(owned.files, [](const Found& one) {
    return !one.source.empty() &&
           is_one_of(without_upload_number(own_name_of(one)), {"start", "start.txt"});
  });
  if (start == owned.files.end()) return;
  const auto scratch = download.scratch.emplace_back(std::make_shared<platform::TempDirectory>());
  const std::string folder = platform::folder_of(start->own_path);
  Found program{.file = start->file, .kind = WorkKind::Program, .source = scratch->folder()};
  for (Found& one : owned.files) {
    if (one.source.empty() || platform::folder_of(one.own_path) != folder) continue;
    std::string name = &one == &*start ? "start" : own_name_of(one);
    const bool is_canvas = owned.owner.platform == Platform::Canvas;
    if (is_canvas && !program.file.bytes.contains(name)) {
      name = without_upload_number(name);
    }
    const std::string copy = text("{}/{}", program.source, name);
    if (platform::folder_exists(one.source) || !platform::copy_to_own(one.source, copy)) continue;
    restore_executable(copy);
    // It is part of the program, so it needs no remark.
    if (one.kind != WorkKind::Record || !one.has_work) one.file.path.clear();
  }
  std::erase_if(owned.files, [](const Found& one) { return one.file.path.empty(); });
  owned.files.push_back(std::move(program));
}

StudentSubmission submission_of(const Owned& owned) {
  StudentSubmission out{.owner = owned.owner};
  for (const Found& one : owned.files) {
    if (one.kind == WorkKind::Record) out.records.push_back(one.file);
    if (one.kind == WorkKind::Function) out.functions.push_back(one.file);
    if (one.kind == WorkKind::Program) out.programs.push_back({one.file.path, one.source});
    if (one.kind == WorkKind::None) out.unread.push_back(text("{}: {}", one.file.path, one.error));
  }
  return out;
}

// Records of different students are never merged, because each would get the other's best attempts. They share the
// code. The platform's ID belongs to at most one of them, so none keeps it.
std::vector<StudentSubmission> split_by_student(const Owned& owned) {
  std::set<std::string> students;
  for (const Found& one : owned.files) {
    if (!one.student.empty()) students.insert(one.student);
  }
  if (students.size() < 2) return {submission_of(owned)};
  const auto is_anonymous = [](const Found& one) {
    return one.kind == WorkKind::Record && one.student.empty();
  };
  if (std::ranges::any_of(owned.files, is_anonymous)) students.insert("");
  std::vector<StudentSubmission> out;
  for (const std::string& student : students) {
    Owned own = owned;
    std::erase_if(own.files, [&](const Found& one) {
      return one.kind == WorkKind::Record && one.student != student;
    });
    own.owner.id.clear();
    own.owner.doubt.clear();
    if (!student.empty()) own.owner.name += text(" ({})", student);
    own.owner.place += text("{}-", out.size() + 1);
    out.push_back(submission_of(own));
    out.back().unread.emplace_back(
        "The submission has records of several students, so each has a row of their own.");
  }
  return out;
}

// Two students of one name differ by their IDs.
void distinguish_namesakes(std::vector<StudentSubmission>& all) {
  std::map<std::string, std::size_t> counts;
  for (const StudentSubmission& one : all) ++counts[one.owner.name];
  for (StudentSubmission& one : all) {
    Owner& owner = one.owner;
    if (counts[owner.name] > 1 && !owner.id.empty()) owner.name += text(" ({})", owner.id);
  }
}

void complete_program(Owned& owned, const ExpectedWork& expected, Download& download) {
  const auto is_program = [](const Found& one) { return one.kind == WorkKind::Program; };
  if (expected.has_program && std::ranges::none_of(owned.files, is_program)) {
    assemble_program(owned, download);
  }
}

// Takes another lab's files out of a directory without folders, such as anna-lab10.json beside anna-lab9.json. A
// student whose only file is for another lab keeps a row.
void set_aside_other_labs(std::vector<Found>& found, const FolderLayout& layout,
                          Download& download) {
  std::set<std::vector<std::string>> authors{{}};
  for (const Found& one : found) {
    if (one.kind != WorkKind::None && !one.is_of_other_lab)
      authors.insert(layout.name_in(one.file.path));
  }
  std::erase_if(found, [&](const Found& one) {
    const bool is_loose = one.is_of_other_lab && !one.file.path.contains('/');
    if (!is_loose || !authors.contains(layout.name_in(one.file.path))) return false;
    download.unassigned.push_back(one.file.path + ": it belongs to another lab");
    return true;
  });
}

std::vector<Found> classified(Finder finder, const ExpectedWork& expected, Download& download) {
  download.has_escaped_names = finder.has_escaped_names();
  download.scratch = finder.extracted();
  std::vector<Found> out = std::move(finder).found();
  for (Found& one : out) {
    one.own_path = one.file.path;
    classify(one, expected.function);
  }
  mark_other_labs(out, expected);
  return out;
}

}  // namespace

Result<Download> read_download(const std::string& place, const ExpectedWork& expected) {
  Finder finder(expected);
  if (platform::folder_exists(place)) {
    finder.add_folder(place, "");
  } else if (platform::is_packed(place)) {
    const auto added = finder.add_archive(place, "");
    if (!added) return fail(Errc::InvalidArgument, text("{}: {}", place, added.error().detail));
  } else {
    return fail(Errc::InvalidArgument,
                text("{}: expected a directory or archive of submissions", place));
  }
  Download out;
  std::vector<Found> found = classified(std::move(finder), expected, out);
  std::vector<std::string> neutral = expected.lab_names;
  for (const function_grader::Task& task : function_grader::all_tasks())
    neutral.emplace_back(task.name);
  const FolderLayout layout(std::move(neutral));
  set_aside_other_labs(found, layout, out);
  for (auto& [_, owned] : by_owner(std::move(found), layout, out.platform)) {
    complete_program(owned, expected, out);
    // ILIAS adds a spreadsheet of its own, for example.
    const bool is_stray = out.platform != Platform::None && owned.owner.platform == Platform::None;
    for (StudentSubmission& one : split_by_student(owned)) {
      if (is_stray && one.is_empty()) {
        out.unassigned.insert(out.unassigned.end(), one.unread.begin(), one.unread.end());
      } else {
        out.students.push_back(std::move(one));
      }
    }
  }
  distinguish_namesakes(out.students);
  return out;
}

Result<Download> read_submission(const std::vector<std::string>& places,
                                 const ExpectedWork& expected) {
  Finder finder(expected);
  for (const std::string& place : places) {
    if (!platform::file_exists(place) && !platform::folder_exists(place)) {
      return fail(Errc::NotFound, place + ": there is no such file or directory");
    }
    finder.add_named(place);
  }
  Download out;
  Owned owned{.owner = {.name = "submission"}};
  owned.files = classified(std::move(finder), expected, out);
  complete_program(owned, expected, out);
  out.students = split_by_student(owned);
  return out;
}

}  // namespace orrery::course
