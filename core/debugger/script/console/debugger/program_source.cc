#include "script/console/debugger/program_source.h"

#include <algorithm>
#include <array>
#include <map>
#include <set>

#include "base/strings/excerpt.h"
#include "base/strings/split.h"
#include "base/text.h"

namespace orrery::script {
namespace {

// The name in "def vote(self):" or "func (rf *Raft) Start(command any) {". Empty if the line starts no function.
std::string_view function_started_by(std::string_view line) {
  constexpr std::array<std::string_view, 6> kKeywords{"def ",      "async def ", "func ",
                                                      "function ", "fn ",        "pub fn "};
  line = trimmed(line);
  const auto keyword =
      std::ranges::find_if(kKeywords, [&](std::string_view one) { return line.starts_with(one); });
  if (keyword == kKeywords.end()) return {};
  line.remove_prefix(keyword->size());
  if (line.starts_with('(')) line.remove_prefix(line.find(')') + 1);
  return trimmed(line.substr(0, line.find('(')));
}

// For each line, the function that it belongs to. A function ends where the indentation returns to its own.
std::vector<std::string_view> function_by_line(std::string_view code) {
  std::vector<std::pair<std::size_t, std::string_view>> open;
  std::vector<std::string_view> out;
  for (const std::string_view line : lines_in(code)) {
    const std::size_t indent = line.find_first_not_of(" \t");
    const std::string_view started = function_started_by(line);
    const bool is_code = !started.empty() || (is_statement(line) && line[indent] != ')');
    while (is_code && !open.empty() && indent <= open.back().first) open.pop_back();
    if (!started.empty()) open.emplace_back(indent, started);
    out.push_back(open.empty() ? std::string_view() : open.back().second);
  }
  return out;
}

std::string reported_files(const ProgramSources& sources) {
  std::vector<std::string> names;
  for (const auto& [path, code] : sources) names.push_back(path);
  return names.empty() ? "it has reported no source file" : "its files are " + joined(names, ", ");
}

}  // namespace

bool is_statement(std::string_view line) {
  line = trimmed(line);
  if (line.empty() || line.starts_with('#') || line.starts_with("//")) return false;
  if (line == "else:" || line == "}") return false;
  return function_started_by(line).empty() || !(line.ends_with(':') || line.ends_with('{'));
}

Result<ProgramPlace> find_program_place(const ProgramSources& sources, std::string_view name) {
  const ProgramPlace parsed = parse_program_line(name);
  const ProgramPlace requested = parsed.file.empty() ? ProgramPlace{std::string(name), 1} : parsed;
  for (const auto& [path, code] : sources) {
    if (!names_file(requested.file, path)) continue;
    const std::size_t count = lines_in(code).size();
    if (requested.line <= count) return ProgramPlace{path, requested.line};
    return fail(Errc::NotFound, text("{} has no line {}; expected a number from 1 to {}", path,
                                     requested.line, count));
  }
  for (const auto& [path, code] : sources) {
    const std::vector<std::string_view> lines = lines_in(code);
    const auto found = std::ranges::find(lines, name, function_started_by);
    if (found == lines.end()) continue;
    return ProgramPlace{path, static_cast<unsigned>(found - lines.begin()) + 1};
  }
  return fail(Errc::NotFound, text("the program has no file or function {}; {}",
                                   excerpt(requested.file), reported_files(sources)));
}

Result<debugger::SourceSite> find_program_site(const ProgramSources& sources,
                                               const debugger::SourceSite& requested) {
  const auto place =
      find_program_place(sources, text("{}:{}", requested.file, requested.first_line));
  if (!place) return fail(place.error());
  const std::vector<std::string_view> lines = lines_in(sources.at(place->file));
  unsigned line = place->line;
  while (line < lines.size() && !is_statement(lines[line - 1])) ++line;
  return debugger::SourceSite{.file = place->file, .first_line = line, .last_line = line};
}

std::vector<ProgramFunction> functions_of(const EventTrace& trace) {
  std::map<std::string_view, std::vector<std::string_view>> names;
  for (const auto& [path, code] : *trace.sources) names[path] = function_by_line(code);
  // In a member's first event, every line has run for every event so far.
  const auto is_routine = [&](const ProgramPlace& one) {
    return trace.routine && trace.routine->contains(one);
  };
  const bool is_all_routine = std::ranges::all_of(trace.lines, is_routine);
  std::set<ProgramPlace> seen;
  std::vector<ProgramFunction> out;
  for (const ProgramPlace& one : trace.lines) {
    const std::vector<std::string_view>& in_file = names[one.file];
    if (one.line == 0 || one.line > in_file.size()) continue;
    const std::string_view name = in_file[one.line - 1];
    auto function = std::ranges::find_if(out, [&](const ProgramFunction& known) {
      return known.name == name && known.place.file == one.file;
    });
    if (function == out.end()) function = out.insert(out.end(), {std::string(name), one});
    if (is_all_routine ? name.empty() : is_routine(one)) continue;
    function->place = one;
    if (seen.insert(one).second) ++function->line_count;
  }
  return out;
}

// The first functions to be entered usually only dispatch the event, so their lines count less.
ProgramPlace work_line(const EventTrace& trace) {
  if (!trace.at.file.empty()) return trace.at;
  ProgramPlace best;
  std::size_t best_score = 0;
  std::size_t weight = 0;
  for (const ProgramFunction& one : functions_of(trace)) {
    weight = std::min<std::size_t>(2 * weight + 1, 7);
    if (!best.file.empty() && one.line_count * weight <= best_score) continue;
    best = one.place;
    best_score = one.line_count * weight;
  }
  return best;
}

std::string program_listing(const ProgramSources& sources, const ProgramPlace& place,
                            const EventTrace& trace) {
  constexpr unsigned kAround = 15;
  const std::vector<std::string_view> lines = lines_in(sources.at(place.file));
  std::string out = place.file + "; lines with * ran in this step\n";
  const unsigned first = place.line > kAround ? place.line - kAround : 1;
  for (unsigned line = first; line <= lines.size() && line <= place.line + kAround; ++line) {
    const ProgramPlace here{place.file, line};
    const std::string_view code = lines[line - 1];
    const char* const gap = code.empty() ? "" : " ";
    out += text("{}{:>4}{}{}{}\n", line == place.line ? '>' : ' ', line,
                std::ranges::count(trace.lines, here) > 0 ? "*" : gap, gap, code);
    const auto remark = trace.remarks.find(here);
    if (remark != trace.remarks.end()) out += text("{:>9}[{}]\n", "", remark->second);
  }
  return out;
}

}  // namespace orrery::script
