#include "course/gradebook/folder_layout.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "base/containers/counting.h"
#include "base/strings/ascii.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "script/language/text/command_tokens.h"

namespace orrery::course {

namespace {

// What students and their tools call versions, copies and project folders.
constexpr std::string_view kGenericTokens =
    "course record records orrery local share home lab labs part attempt try v version copy kopie "
    "of my new old final backup best fixed first second third download downloads src source code "
    "main test tests program start node raft solution hand out starter python go rust java "
    "javascript cpp json txt vscode settings launch tasks";

std::string in_lowercase(std::string_view text) {
  std::string out(text);
  for (char& c : out) c = lower_case(c);
  return out;
}

// "anna" of "anna.json" and of "anna.record.txt". A folder keeps its dots.
std::string stem_of(std::string_view name, bool is_folder) {
  std::string out(name);
  if (is_folder && !is_archive_name(name)) return out;
  for (const char* ending : {"txt", "html", "json", "crank", "record", "cc", "cpp", "zip", "gz",
                             "bz2", "xz", "zst", "tar", "tgz"}) {
    if (ending_of(out) == ending) out.resize(out.rfind('.'));
  }
  return out.empty() ? std::string(name) : out;
}

// Runs of letters and runs of digits. Bytes beyond ASCII count as letters.
std::vector<std::string> tokens_of(std::string_view name) {
  std::vector<std::string> out;
  int before = 0;
  for (const char c : name) {
    const bool is_of_word = is_letter(c) || static_cast<unsigned char>(c) >= 0x80;
    const int kind = is_of_word ? 1 : 2 * static_cast<int>(is_digit(c));
    if (kind != 0 && kind != before) out.emplace_back();
    if (kind != 0) out.back() += lower_case(c);
    before = kind;
  }
  return out;
}

bool is_short_number(const std::string& token) {
  return token.size() <= 2 && is_digit(token.front());
}

std::string first_segment(const std::string& path) {
  const std::size_t slash = path.find('/');
  return stem_of(std::string_view(path).substr(0, slash), slash != std::string::npos);
}

// Whether `words` only repeat the folder's name, as "anna" does in the folder "Anna Smith".
bool repeats_name(std::string_view folder, const std::vector<std::string>& words) {
  const std::vector<std::string> own = tokens_of(folder);
  const auto is_name = [](const std::string& one) { return one.size() > 2; };
  const auto is_own = [&](const std::string& one) { return std::ranges::count(own, one) > 0; };
  return std::ranges::any_of(words, is_name) && std::ranges::all_of(words, is_own);
}

}  // namespace

// The files below one name, with paths relative to it. A plain file has the empty path.
struct FolderLayout::Entry {
  std::vector<LayoutFile> files = {};
  std::vector<std::size_t> numbers = {};  // of the files in the whole class
};

FolderLayout::FolderLayout(std::vector<std::string> neutral) : neutral_(std::move(neutral)) {}

// A short number beside a neutral word is a version, as in "course (2)". Alone it can number a student.
std::vector<std::string> FolderLayout::personal_tokens(std::string_view name) const {
  std::string plain = in_lowercase(name);
  bool has_neutral = false;
  for (const std::string& one : neutral_) {
    const std::size_t at = one.empty() ? std::string::npos : plain.find(one);
    if (at == std::string::npos) continue;
    plain.replace(at, one.size(), " ");
    has_neutral = true;
  }
  const std::vector<std::string_view> common = split_fields(kGenericTokens);
  std::vector<std::string> out = tokens_of(plain);
  const auto is_common = [&](const std::string& one) {
    return std::ranges::count(common, one) > 0;
  };
  has_neutral = std::erase_if(out, is_common) > 0 || has_neutral;
  if (has_neutral && std::ranges::all_of(out, is_short_number)) out.clear();
  return out;
}

std::vector<std::string> FolderLayout::name_in(const std::string& path) const {
  std::vector<std::string> out = personal_tokens(first_segment(path));
  const auto is_word = [](const std::string& one) { return !is_short_number(one); };
  if (std::ranges::any_of(out, is_word)) std::erase_if(out, is_short_number);
  return out;
}

// The personal words of the path within the folder, or the student's ID if it repeats the folder's name.
std::vector<std::string> FolderLayout::author_of(std::string_view folder,
                                                 const LayoutFile& file) const {
  std::vector<std::string> out = tokens_of(file.student.substr(0, file.student.find('@')));
  if (repeats_name(folder, out)) return out;
  out.clear();
  const std::vector<std::string_view> segments = split_fields(file.path, "/");
  for (std::size_t i = 0; i < segments.size(); ++i) {
    for (std::string& word : personal_tokens(stem_of(segments[i], i + 1 < segments.size()))) {
      if (std::ranges::count(out, word) == 0) out.push_back(std::move(word));
    }
  }
  return out;
}

bool FolderLayout::holds_group(std::string_view folder,
                               const std::vector<LayoutFile>& files) const {
  std::map<WorkKind, std::set<std::vector<std::string>>> authors;
  for (const LayoutFile& file : files) {
    if (file.kind != WorkKind::None) authors[file.kind].insert(author_of(folder, file));
  }
  // In the folder "anna", anna.json and course.json have one author. In "anna-ben", anna.json and ben.json have two.
  const auto are_several = [&](const auto& one) {
    const auto& names = one.second;
    const bool is_owner_twice =
        names.size() == 2 && names.begin()->empty() && repeats_name(folder, *names.rbegin());
    return names.size() > 1 && !is_owner_twice;
  };
  return std::ranges::any_of(authors, are_several);
}

// The folder that contains all submissions, such as "hand-ins/". Empty if there are several, or if it is one
// student's.
std::string FolderLayout::common_folder(const std::vector<LayoutFile>& files) const {
  if (files.empty()) return {};
  // A record without any work is no evidence of an author, but the folder that holds only it is a student's.
  const std::string& first = files.front().path;
  if (files.size() == 1 && first.substr(first.find('/') + 1) == "course.json") return {};
  std::string folder = files.front().path.substr(0, files.front().path.find('/') + 1);
  bool has_own_work = false;
  std::vector<LayoutFile> inner;
  for (const LayoutFile& file : files) {
    if (!file.path.starts_with(folder) || file.path == folder) return {};
    inner.push_back({file.path.substr(folder.size()), file.kind, file.student});
    const std::vector<std::string> author = author_of(folder, inner.back());
    const bool is_unnamed = author.empty() || repeats_name(folder, author);
    has_own_work = has_own_work || (file.kind != WorkKind::None && is_unnamed);
  }
  return has_own_work && !holds_group(folder, inner) ? "" : folder;
}

bool FolderLayout::names_one_author(const Entry& entry) const {
  std::set<std::string> names;
  for (const LayoutFile& file : entry.files) {
    if (file.kind == WorkKind::None) continue;
    if (author_of("", file).empty()) return false;
    names.insert(first_segment(file.path));
  }
  return names.size() == 1;
}

// Gives each file the path of its owner, such as "monday/anna".
void FolderLayout::assign(const std::string& above, const Entry& folder,
                          std::vector<std::string>& out) const {
  std::map<std::string, Entry> entries;
  for (std::size_t i = 0; i < folder.files.size(); ++i) {
    LayoutFile file = folder.files[i];
    std::string name = first_segment(file.path);
    // In a group's folder, "course.json" and "vote.cc" name nobody.
    if (!above.empty() && !file.path.contains('/') && personal_tokens(name).empty()) name.clear();
    file.path.erase(0, std::min(file.path.find('/'), file.path.size() - 1) + 1);
    entries[name].files.push_back(std::move(file));
    entries[name].numbers.push_back(folder.numbers[i]);
  }
  const auto is_group = [&](const auto& one) { return holds_group(one.first, one.second.files); };
  // Beside other groups, a folder with only carla.json is a group of one.
  const bool has_groups = std::ranges::any_of(entries, is_group);
  for (const auto& one : entries) {
    const auto& [name, entry] = one;
    const std::string path =
        above.empty() || name.empty() ? above + name : text("{}/{}", above, name);
    if (is_group(one) || (has_groups && names_one_author(entry))) {
      assign(path, entry, out);
      continue;
    }
    for (const std::size_t number : entry.numbers) out[number] = path;
  }
}

std::vector<Owner> FolderLayout::owners_of(const std::vector<LayoutFile>& files) const {
  Entry all{.files = files, .numbers = counting(files.size())};
  for (std::string common = common_folder(all.files); !common.empty();
       common = common_folder(all.files)) {
    for (LayoutFile& one : all.files) one.path.erase(0, common.size());
  }
  std::vector<std::string> paths(files.size());
  assign("", all, paths);
  std::vector<Owner> out;
  out.reserve(paths.size());
  for (const std::string& path : paths) out.push_back({.name = path, .place = path + "/"});
  return out;
}

std::string ending_of(std::string_view name) {
  const std::size_t dot = name.rfind('.');
  return in_lowercase(dot == std::string_view::npos ? "" : name.substr(dot + 1));
}

}  // namespace orrery::course
