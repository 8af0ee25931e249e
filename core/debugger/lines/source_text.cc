#include "debugger/lines/source_text.h"

#include <algorithm>
#include <span>

#include "base/strings/plural.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "debugger/source/source_lookup.h"

namespace orrery::debugger {
namespace {

// The outcomes in this step and the count on this branch, for the line below a traced condition.
std::string annotation_of(const SourceSite& site, const StepTrace& trace,
                          const ExecutionCounts& counts) {
  constexpr std::size_t kMaxOutcomes = 5;
  std::vector<std::string> parts;
  for (const GuardRecord& one : trace.guards) {
    if (site.contains(one.file, one.line) && parts.size() < kMaxOutcomes)
      parts.push_back(outcome_text(one, site));
  }
  parts.push_back(branch_counts_text(counts.of(site), site));
  return joined(parts, "; ");
}

std::string notes_text(const LineDebugger& debugger, const ShownStop& shown) {
  std::string out;
  const std::uint32_t round = debugger.trace().stops()[shown.stop].round;
  if (!shown.rounds.empty()) out += text("  [round {} of {}]", round, shown.rounds.size());
  for (const LineNote& note : debugger.notes_at(shown.stop)) {
    if (note.kind != LineNote::Kind::Operands) out += text("  [{}]", note.text);
  }
  return out;
}

void add_changed_parts(const ShownValue& value, const std::string& path, std::string& out) {
  for (const ShownValue& part : value.parts) {
    const std::string name = path_of_part(path, value, part);
    if (!part.was.empty()) out += text("    {} = {} (was {})\n", name, summary_of(part), part.was);
    add_changed_parts(part, name, out);
  }
}

}  // namespace

std::string calls_text(const LineDebugger& debugger) {
  const LineTrace& trace = debugger.trace();
  const std::uint32_t member = trace.step().member;
  std::string out =
      text("step {}{} went through\n", debugger.step(), member == 0 ? "" : text(" on n{}", member));
  for (const CallRow& row : debugger.call_rows({}, {})) {
    if (row.folded != 0) continue;
    const probes::RecordedCall& call = trace.recording().calls[row.call];
    const std::string result = debugger.result_of(row.call);
    out += text("{}{}  {}:{}{}\n", std::string(2 * row.depth + 2, ' '), call.name,
                short_file_name(call.file), call.line, result.empty() ? "" : "  \u2192 " + result);
  }
  const std::string left_out = left_out_text(trace.recording());
  return left_out.empty() ? out : out + left_out + "\n";
}

std::string listing_text(const LineDebugger& debugger, const SourcePlace& place, unsigned first,
                         unsigned last, const ExecutionCounts& counts) {
  const SourceFile& file = *place.file;
  const FileMarks marks = debugger.marks_in(file);
  const std::vector<std::string_view> lines = lines_without_solution(file, debugger.exercise());
  std::string out;
  for (unsigned line = first; line <= last; ++line) {
    if (lines[line - 1].data() != file.line(line).data()) {
      if (!lines[line - 1].empty()) out += text(" {:>4}  {}\n", line, lines[line - 1]);
      continue;
    }
    const auto ran = marks.ran.find(line);
    const bool has_run = ran != marks.ran.end();
    const std::string code = text(" {}{}{}", has_run ? '|' : ' ', file.line(line),
                                  has_run ? notes_text(debugger, ran->second) : "");
    out += text("{}{:>4}{}\n", line == place.line ? '>' : ' ', line, code == "  " ? "" : code);
    const SourceSite* site = file.guard_at(line);
    if (site != nullptr && site->last_line == line)
      out += text("{:>9}[{}]\n", "", annotation_of(*site, debugger.trace().step(), counts));
  }
  return out;
}

std::string statement_text(const LineDebugger& debugger) {
  const SourcePlace place =
      debugger.cursor() ? debugger.trace().place_of(*debugger.cursor()) : SourcePlace();
  if (place.file == nullptr) return {};
  const code_outline::StatementOutline* statement = place.file->statement_at(place.line);
  const unsigned last = std::max(place.line, statement == nullptr ? 0 : statement->head_line);
  // A condition comes with its sentence.
  unsigned first = place.line;
  while (first > 1 && trimmed(place.file->line(first - 1)).starts_with("///")) --first;
  std::string out;
  for (unsigned line = first; line <= last; ++line) {
    out += text("{:>5} {}{}\n", line, place.file->line(line),
                line == last ? notes_text(debugger, {*debugger.cursor()}) : "");
  }
  return out;
}

std::string variables_text(const LineDebugger& debugger, const SourcePlace& place) {
  constexpr std::size_t kMaxLength = 80;
  if (!debugger.cursor()) return {};
  const SourcePlace at = debugger.trace().place_of(*debugger.cursor());
  if (at.file != place.file || at.file->function_at(at.line) != place.file->function_at(place.line))
    return {};
  std::string out;
  for (const ShownValue& one : debugger.variables()) {
    const std::string summary = summary_of(one, kMaxLength);
    if (summary.empty()) continue;
    out +=
        text("  {} = {}{}\n", one.name, summary, one.was.empty() ? "" : text(" (was {})", one.was));
    add_changed_parts(one, one.name, out);
  }
  return out.empty() ? out : text("after line {}:\n{}", at.line, out);
}

}  // namespace orrery::debugger
