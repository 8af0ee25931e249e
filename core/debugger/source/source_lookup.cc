#include "debugger/source/source_lookup.h"

#include <algorithm>
#include <array>
#include <mutex>
#include <optional>
#include <tuple>

#include "base/strings/ascii.h"
#include "base/strings/excerpt.h"
#include "base/strings/split.h"
#include "base/text.h"

namespace orrery::debugger {
namespace {

// Among equal names, one in a header or in a storage format yields to one in the code of the algorithms.
int rank_of_file(std::string_view path) {
  constexpr std::array<std::string_view, 6> kFolders{"/backend/", "/compat/", "/datadir/",
                                                     "/disk/",    "/proto/",  "/v2watch/"};
  const bool is_format =
      std::ranges::any_of(kFolders, [&](std::string_view one) { return path.contains(one); });
  return (path.ends_with(".h") ? 2 : 0) + (is_format ? 1 : 0);
}

template <class Item, class Rank>
void keep_best(std::vector<Item>& items, const Rank& rank) {
  if (items.empty()) return;
  const auto best = rank(*std::ranges::min_element(items, {}, rank));
  std::erase_if(items, [&](const Item& one) { return rank(one) != best; });
}

std::vector<std::string_view> paths_ending_in(std::string_view end) {
  std::vector<std::string_view> out;
  for (const EmbeddedSource& one : embedded_sources()) {
    if (!one.path.ends_with(end)) continue;
    const std::size_t before = one.path.size() - end.size();
    if (before == 0 || one.path[before - 1] == '/') out.push_back(one.path);
  }
  keep_best(out, rank_of_file);
  return out;
}

// A shell or a compiler spells it with "./" or the checkout's folder before it.
std::string_view without_checkout(std::string_view name) {
  if (const std::size_t core = name.rfind("/core/"); core != std::string_view::npos)
    name.remove_prefix(core + 1);
  if (name.starts_with("./")) name.remove_prefix(2);
  return name;
}

Result<const SourceFile*> find_source_file(std::string_view name) {
  name = without_checkout(name);
  const std::vector<std::string_view> paths = paths_ending_in(name);
  if (paths.size() == 1) return source_file(paths.front());
  if (paths.empty()) {
    const auto distance = [&](const EmbeddedSource& one) {
      return letters_apart(name.substr(0, kExcerpt), short_file_name(one.path));
    };
    const auto nearest = std::ranges::min_element(embedded_sources(), {}, distance);
    return fail(Errc::NotFound, text("Orrery's source code has no file {}; the nearest name is {}",
                                     excerpt(name), short_file_name(nearest->path)));
  }
  std::vector<std::string> names;
  names.reserve(paths.size());
  for (const std::string_view path : paths) names.push_back(short_file_name(path));
  return fail(Errc::InvalidArgument,
              text("several source files are named {}; specify {}", name, joined(names, " or ")));
}

// Makes a bug's name and its enumerator equal.
std::string without_word_breaks(std::string_view code) {
  std::string out;
  for (const char c : code) {
    if (c != '_') out += lower_case(c);
  }
  return out;
}

struct Definition {
  SourcePlace place;
  bool is_function = false;
};

// `name` may have a class before it.
std::vector<Definition> all_definitions(std::string_view name) {
  std::vector<Definition> out;
  const std::string_view word = name.substr(name.rfind(':') + 1);
  const std::string member = text("::{}", name);
  for (const EmbeddedSource& one : embedded_sources()) {
    if (word.empty() || !one.text.contains(word)) continue;
    const SourceFile* file = source_file(one.path);
    for (const SourceFunction& function : file->functions()) {
      if (function.name == name || function.name.ends_with(member))
        out.push_back({{file, function.first_line}, true});
    }
    for (const code_outline::NameOutline& other : file->outline().names) {
      if (other.name == name) out.push_back({{file, other.line}, false});
    }
  }
  return out;
}

Result<SourcePlace> find_definition(std::string_view name) {
  std::vector<Definition> found = all_definitions(name);
  // A constructor has its class's name, and a field may have a function's.
  const bool is_type =
      !name.empty() && lower_case(name.front()) != name.front() && !name.contains(':');
  keep_best(found, [&](const Definition& one) {
    return std::pair(one.is_function == is_type, rank_of_file(one.place.file->path()));
  });
  if (found.size() == 1) return found.front().place;
  if (found.empty()) {
    return fail(Errc::NotFound, text("Orrery's source code has no function {}; expected a name "
                                     "such as maybe_commit, or a file such as replication.cc",
                                     excerpt(name)));
  }
  std::vector<std::string> names;
  names.reserve(found.size());
  for (const Definition& one : found)
    names.push_back(text("{}:{}", short_file_name(one.place.file->path()), one.place.line));
  return fail(Errc::InvalidArgument, text("several {} are named {}; specify {}",
                                          found.front().is_function ? "functions" : "definitions",
                                          name, joined(names, " or ")));
}

std::string_view folder_of_module(std::string_view path) {
  return path.substr(0, path.find('/', std::string_view("core/cluster/").size()));
}

std::string statement_near(const SourcePlace& place) {
  const SourceFile& file = *place.file;
  for (unsigned distance = 1; distance < file.line_count(); ++distance) {
    for (const unsigned line : {place.line + distance, place.line - distance}) {
      if (const auto site = file.site_at(line))
        return text("the nearest one is {}", to_text(*site));
    }
  }
  return "this file has none, because it has only declarations or was built without probes";
}

}  // namespace

const SourceFile* source_file(std::string_view path) {
  // Submissions are graded on several threads.
  struct LazyFile {
    mutable std::once_flag is_read;
    mutable std::optional<SourceFile> file;
  };
  static const std::vector<LazyFile> all_files(embedded_sources().size());
  const std::span<const EmbeddedSource> sources = embedded_sources();
  const auto found = std::ranges::lower_bound(sources, path, {}, &EmbeddedSource::path);
  if (found == sources.end() || found->path != path) return nullptr;
  const LazyFile& lazy = all_files[static_cast<std::size_t>(found - sources.begin())];
  std::call_once(lazy.is_read, [&] { lazy.file = SourceFile::of_core(*found); });
  return &*lazy.file;
}

std::string short_file_name(std::string_view path) {
  std::size_t slash = path.rfind('/');
  while (slash != std::string_view::npos && slash > 0) {
    if (const auto named = paths_ending_in(path.substr(slash + 1));
        named.empty() || named == std::vector{path}) {
      return std::string(path.substr(slash + 1));
    }
    slash = path.rfind('/', slash - 1);
  }
  return std::string(path);
}

std::string to_text(const SourceSite& site) {
  return text("{}:{}", short_file_name(site.file), site.first_line);
}

Result<SourcePlace> find_place(std::string_view name) {
  if (!name.contains('.')) return find_definition(name);
  const std::size_t colon = name.find(':');
  const auto file = find_source_file(name.substr(0, colon));
  if (!file) return fail(file.error());
  if (colon == std::string_view::npos) return SourcePlace{*file, 1};
  const unsigned line = whole_number<unsigned>(name.substr(colon + 1)).value_or(0);
  if (line >= 1 && line <= (*file)->line_count()) return SourcePlace{*file, line};
  return fail(Errc::NotFound,
              text("{} has no line {}; expected a number from 1 to {}", name.substr(0, colon),
                   excerpt(name.substr(colon + 1)), (*file)->line_count()));
}

Result<SourcePlace> find_bug_line(std::string_view bug) {
  const std::string test = without_word_breaks(text("has_bug(Bug::{})", bug));
  for (const EmbeddedSource& source : embedded_sources()) {
    const std::vector<std::string_view> lines = lines_in(source.text);
    for (unsigned i = 0; i < lines.size(); ++i) {
      if (!lines[i].contains("has_bug(")) continue;
      if (without_word_breaks(lines[i]).contains(test))
        return SourcePlace{source_file(source.path), i + 1};
    }
  }
  return fail(
      Errc::NotFound,
      text("no line in the Source layout tests the bug {}; name a function or FILE:LINE", bug));
}

std::vector<SourcePlace> definitions_of(std::string_view name, const SourceFile& from) {
  std::vector<Definition> found = all_definitions(name);
  // A constructor has its class's name.
  keep_best(found, [&](const Definition& one) {
    return one.is_function && lower_case(name.front()) != name.front();
  });
  std::ranges::stable_sort(found, {}, [&](const Definition& one) {
    const std::string& path = one.place.file->path();
    return std::tuple(one.place.file != &from,
                      folder_of_module(path) != folder_of_module(from.path()), rank_of_file(path));
  });
  std::vector<SourcePlace> out;
  out.reserve(found.size());
  for (const Definition& one : found) out.push_back(one.place);
  return out;
}

std::vector<SourcePlace> search_source(std::string_view part) {
  const std::string wanted = without_word_breaks(part);
  // Names that have the text as it was typed come before the others.
  std::vector<std::pair<std::pair<bool, std::size_t>, SourcePlace>> found;
  for (const EmbeddedSource& one : embedded_sources()) {
    const SourceFile* file = source_file(one.path);
    const auto consider = [&](std::string_view name, unsigned line) {
      if (without_word_breaks(name).contains(wanted))
        found.push_back({{!name.contains(part), name.size()}, {file, line}});
    };
    consider(one.path.substr(one.path.rfind('/') + 1), 1);
    for (const SourceFunction& function : file->functions())
      consider(function.name, function.first_line);
    for (const code_outline::NameOutline& other : file->outline().names)
      consider(other.name, other.line);
  }
  std::ranges::stable_sort(found, {}, [](const auto& one) { return one.first; });
  std::vector<SourcePlace> out;
  out.reserve(found.size());
  for (const auto& [rank, place] : found) out.push_back(place);
  return out;
}

Result<void> check_has_probes(const SourcePlace& place) {
  for (const code_outline::FunctionOutline& one : place.file->outline().functions) {
    if (one.obstacle.empty() || place.line < one.first_line || place.line > one.last_line) continue;
    return fail(Errc::Unsupported,
                text("a breakpoint at {}:{} cannot fire: {} has no probes, because {}",
                     short_file_name(place.file->path()), place.line, one.name, one.obstacle));
  }
  return {};
}

Result<SourceSite> site_of(const SourcePlace& place) {
  if (const auto site = place.file->site_at(place.line)) return *site;
  if (const auto probed = check_has_probes(place); !probed) return fail(probed.error());
  return fail(Errc::Unsupported,
              text("{}:{} has no statement to stop at; {}", short_file_name(place.file->path()),
                   place.line, statement_near(place)));
}

Result<SourceSite> find_site(std::string_view file_and_line) {
  const auto place = find_place(file_and_line);
  return place ? site_of(*place) : fail(place.error());
}

}  // namespace orrery::debugger
