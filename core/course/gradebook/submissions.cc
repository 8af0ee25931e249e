#include "course/gradebook/submissions.h"

#include <algorithm>
#include <array>
#include <cstdint>
#include <cstdlib>
#include <map>
#include <memory>
#include <set>
#include <utility>

#include "base/strings/split.h"
#include "base/text.h"
#include "course/command_tokens.h"
#include "course/lab_record_format.h"
#include "platform/archive/unpack.h"
#include "platform/files.h"
#include "platform/real_path.h"
#include "script/language/text/ascii.h"
#include "script/language/text/encoding.h"

namespace orrery::lab {

namespace {

constexpr std::uint64_t kMostOfOne = 1'000'000'000;  // per student's archive, including nested ones
constexpr std::uint64_t kLargest = 16'000'000;       // that is looked into
constexpr int kMostNested = 6;                       // archives in each other

// Metadata files that operating systems leave in folders and archives.
bool is_litter(std::string_view path) {
  const std::string_view name = path.substr(path.rfind('/') + 1);
  return name.starts_with('.') || name == "Thumbs.db" || name == "desktop.ini" ||
         path.starts_with("__MACOSX/") || path.find("/__MACOSX/") != std::string_view::npos;
}

struct Found {
  SubmittedFile file;
  std::string trouble = {};  // empty = the bytes are there
};

// Goes through folders, and through archives as if they were folders.
class Finder {
 public:
  void add_folder(const std::string& folder, const std::string& shown) {
    // A symbolic link may form a cycle.
    const std::string real = platform::real_path(folder);
    if (real.empty() || !around_.insert(real).second) return;
    for (const std::string& name : platform::names_in(folder)) {
      const std::string path = text("{}/{}", folder, name);
      if (shown.empty()) entry_ = platform::real_path(path);
      if (leads_out(path)) {
        found_.push_back({.file = {.path = shown + name, .bytes = {}},
                          .trouble = "it is a link to a file outside the submission"});
      } else if (platform::folder_exists(path)) {
        add_folder(path, shown + name + "/");
      } else if (!is_litter(shown + name)) {
        platform::is_packed(path) ? add_packed(path, shown + name) : add_file(path, shown + name);
      }
    }
    around_.erase(real);
  }

  // Errors: nothing could be extracted.
  Result<void> add_archive(const std::string& path, const std::string& shown) {
    if (depth_ == kMostNested) {
      return fail(Errc::WrongUse, "the archives are nested too deeply");
    }
    // The outermost archive may hold a whole class.
    std::uint64_t all = platform::kMostStored;
    std::uint64_t own = kMostOfOne;
    std::uint64_t* const before = room_;
    if (depth_ == 0) room_ = &all;
    if (depth_ == 1) room_ = &own;
    ++depth_;
    const auto unpacked = platform::unpack_what_can_be(path, *room_);
    const auto added = unpacked ? add_unpacked(*unpacked, shown) : fail(unpacked.error());
    --depth_;
    room_ = before;
    return added;
  }

  std::vector<Found> found() && { return std::move(found_); }

  const std::string& encoding() const { return encoding_; }

 private:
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
    if (encoding_.empty()) encoding_ = archive.encoding;
    add_folder(archive.files->folder(), shown);
    return {};
  }

  void add_packed(const std::string& path, const std::string& shown) {
    const auto added = add_archive(path, shown + "/");
    if (added) return;
    found_.push_back({.file = {.path = shown, .bytes = {}}, .trouble = added.error().detail});
  }

  void add_file(const std::string& path, const std::string& shown) {
    const auto bytes = platform::read_file(path, kLargest);
    Found one{.file = {.path = shown, .bytes = bytes.value_or("")}};
    if (!bytes) {
      one.trouble = bytes.error().code == Errc::Io ? "it can't be read" : "it is too large";
    }
    found_.push_back(std::move(one));
  }

  void add_unread(const std::string& shown, const platform::Unread& one) {
    std::string name = shown + one.name;
    if (is_litter(name)) return;
    if (name.ends_with('/')) name.pop_back();
    found_.push_back({.file = {.path = name, .bytes = {}}, .trouble = one.error.detail});
  }

  std::vector<Found> found_;
  std::string entry_;             // the real path of the class directory's entry that is being read
  std::string encoding_;          // assumed for names that are not UTF-8
  std::set<std::string> around_;  // the enclosing folders, to detect cycles
  std::uint64_t* room_ = nullptr;  // remaining size budget of the current archive
  int depth_ = 0;                  // archives around it
};

std::string ending_of(std::string_view name) {
  const std::size_t dot = name.rfind('.');
  std::string out(dot == std::string_view::npos ? "" : name.substr(dot + 1));
  for (char& c : out) c = lang::lower_case(c);
  return out;
}

// "anna" of "anna.json" and of "anna.record.txt".
std::string stem_of(std::string_view name) {
  std::string out(name);
  for (const char* ending :
       {"txt", "json", "crank", "record", "cc", "cpp", "zip", "gz", "tar", "tgz"}) {
    if (ending_of(out) == ending) out.resize(out.rfind('.'));
  }
  return out.empty() ? std::string(name) : out;
}

// For a file that no platform named, the owner is the enclosing folder or archive, or else the file's own name.
Owner owner_by_place(std::string_view path) {
  const std::size_t slash = path.find('/');
  const std::string first(path.substr(0, slash));
  const std::string name = stem_of(first);
  return {.name = name, .place = name + "/"};
}

// The folder that contains all submissions, such as "hand-ins/". Empty if there are several, or if it is one
// student's.
std::string common_folder(const std::vector<Found>& found, const std::string& function) {
  if (found.empty()) return {};
  const std::string folder =
      found.front().file.path.substr(0, found.front().file.path.find('/') + 1);
  const auto is_elsewhere = [&](const Found& one) {
    const std::string& path = one.file.path;
    // Where a record lies in its owner's home, too.
    const bool is_personal = path == folder + "course.json" || path == folder + function ||
                             path.starts_with(folder + ".local/");
    return !path.starts_with(folder) || is_personal || owner_of(path);
  };
  return std::ranges::any_of(found, is_elsewhere) ? "" : folder;
}

enum class Kind : std::uint8_t { Record, Function, Neither };

// Whether the text defines the function, or the file is at least named as C++.
bool is_function(const std::string& words, const std::string& name, const std::string& function) {
  if (function.empty()) return false;
  if (is_one_of(ending_of(name), {"cc", "cpp", "cxx", "h"})) return true;
  return words.find("#include ") != std::string::npos;
}

bool has_parts(const RecordText& record) {
  return std::ranges::any_of(record.labs, [](const auto& lab) { return !lab.second.empty(); });
}

// Any script would parse as a record, so rely on the file's name or its headings.
bool is_record(const SubmittedFile& file, const std::string& words) {
  if (is_one_of(ending_of(file.path), {"json", "crank", "record"})) return true;
  if (words.find("\n# Part ") == std::string::npos && !words.starts_with("# Part ") &&
      !words.starts_with('{')) {
    return false;
  }
  const auto record = read_record(file.path, words);
  return record && has_parts(*record);
}

// Recovers lines that were pasted into a web page's rich-text editor.
std::string text_of_html(std::string_view page) {
  constexpr std::array<std::pair<std::string_view, std::string_view>, 7> kMarks{{{"&lt;", "<"},
                                                                                 {"&gt;", ">"},
                                                                                 {"&quot;", "\""},
                                                                                 {"&#39;", "'"},
                                                                                 {"&#039;", "'"},
                                                                                 {"&nbsp;", " "},
                                                                                 {"&amp;", "&"}}};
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

Kind kind_of(SubmittedFile& file, const std::string& function) {
  std::string words = lang::utf8_text(file.bytes);
  if (is_one_of(ending_of(file.path), {"html", "htm"})) words = text_of_html(words);
  if (trimmed(words).empty()) file.bytes.clear();
  if (file.bytes.empty()) return Kind::Neither;
  if (is_function(words, own_name(file.path), function)) return Kind::Function;
  if (!is_record(file, words)) return Kind::Neither;
  file.bytes = std::move(words);
  return Kind::Record;
}

std::string why_not(const SubmittedFile& file, const std::string& function) {
  if (file.bytes.empty()) return "it is empty";
  if (file.bytes.starts_with("orrery ")) {
    return "it is a saved run; expected the lab record, ~/.local/share/orrery/course.json";
  }
  return function.empty() ? "it is not a lab record"
                          : text("it is neither a lab record nor {}", function);
}

// Files `one` as a lab record, as a function, or as unread with the reason.
void add_to_submission(Found& one, const std::string& function, StudentSubmission& submission) {
  const Kind kind = one.trouble.empty() ? kind_of(one.file, function) : Kind::Neither;
  if (kind == Kind::Record) {
    submission.records.push_back(std::move(one.file));
  } else if (kind == Kind::Function) {
    submission.functions.push_back(std::move(one.file));
  } else {
    const std::string why = one.trouble.empty() ? why_not(one.file, function) : one.trouble;
    submission.unread.push_back(text("{}: {}", one.file.path, why));
  }
}

}  // namespace

Result<std::vector<StudentSubmission>> hand_ins_of(const std::string& place,
                                                   const std::string& function,
                                                   std::string* encoding) {
  Finder finder;
  if (platform::folder_exists(place)) {
    finder.add_folder(place, "");
  } else if (platform::is_packed(place)) {
    const auto added = finder.add_archive(place, "");
    if (!added) return fail(Errc::WrongUse, text("{}: {}", place, added.error().detail));
  } else {
    return fail(Errc::WrongUse, text("{}: expected a directory or archive of submissions", place));
  }
  if (encoding != nullptr) *encoding = finder.encoding();
  std::vector<Found> found = std::move(finder).found();
  for (std::string common = common_folder(found, function); !common.empty();
       common = common_folder(found, function)) {
    for (Found& one : found) one.file.path.erase(0, common.size());
  }
  std::map<std::string, StudentSubmission> all;
  for (Found& one : found) {
    const Owner owner = owner_of(one.file.path).value_or(owner_by_place(one.file.path));
    StudentSubmission& of = all[owner.name + "\n" + owner.id];
    if (of.owner.name.empty()) of.owner = owner;
    add_to_submission(one, function, of);
  }
  std::vector<StudentSubmission> out;
  out.reserve(all.size());
  for (auto& [_, one] : all) out.push_back(std::move(one));
  return out;
}

}  // namespace orrery::lab
