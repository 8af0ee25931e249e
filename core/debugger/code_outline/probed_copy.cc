#include "debugger/code_outline/probed_copy.h"

#include <algorithm>
#include <iterator>

namespace orrery::code_outline {

std::string probed_copy(std::string_view original, std::string_view text, const Outline& outline,
                        const std::vector<Insertion>& marks) {
  return head_of_copy(original, outline, marks) + body_of_copy(text, outline, marks) +
         tail_of_copy(outline);
}

std::string head_of_copy(std::string_view original, const Outline& outline,
                         const std::vector<Insertion>& marks) {
  std::string out = outline.probes.empty() ? "" : "#include \"base/probes/probe.h\"\n";
  if (!marks.empty()) out += "#include \"base/probes/condition_probe.h\"\n";
  for (const Insertion& mark : marks) {
    if (!mark.code.contains("Unrecorded()")) continue;
    out += "#include \"base/probes/unrecorded.h\"\n";
    break;
  }
  out += "#line 1 \"";
  for (const char c : original) out.append(c == '"' || c == '\\' ? "\\" : "").push_back(c);
  return out + "\"\n";
}

std::string body_of_copy(std::string_view text, const Outline& outline,
                         const std::vector<Insertion>& marks) {
  std::string out;
  // A byte order mark is allowed only at the start of a file.
  std::size_t done = text.starts_with("\xef\xbb\xbf") ? 3 : 0;
  // A condition lies inside its statement, so where both end, its probe closes first.
  std::vector<Insertion> probes;
  std::ranges::merge(marks, outline.probes, std::back_inserter(probes), {}, &Insertion::offset,
                     &Insertion::offset);
  for (const Insertion& probe : probes) {
    out.append(text.substr(done, probe.offset - done)).append(probe.code);
    done = probe.offset;
  }
  return out.append(text.substr(done));
}

std::string tail_of_copy(const Outline& outline) {
  std::string out;
  for (const NameOutline& one : outline.leading_names) {
    out.append("\n\n#ifdef ").append(one.name).append("\n#line ").append(std::to_string(one.line));
    out.append("\n#error the macro ").append(one.name).append(" may hide a statement\n#endif\n");
  }
  return out;
}

std::string probe_notices(std::string_view path, const Outline& outline) {
  if (!outline.is_understood) {
    return std::string(path) +
           ": note: the debugger will not step through this file, because its brackets do not "
           "match\n";
  }
  std::string out;
  for (const FunctionOutline& one : outline.functions) {
    if (one.probes != FunctionOutline::Probes::NotUnderstood) continue;
    out.append(path).append(":").append(std::to_string(one.obstacle_line));
    out.append(": note: the debugger will not step through ").append(one.name);
    out.append(", because ").append(one.obstacle).append("\n");
  }
  return out;
}

}  // namespace orrery::code_outline
