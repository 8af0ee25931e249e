#include "sim/invariants/program_diagnostics.h"

#include <algorithm>
#include <array>
#include <set>

#include "base/json.h"
#include "base/strings/split.h"
#include "base/text.h"

namespace orrery::invariants {
namespace {

struct StandardField {
  std::string_view name;
  std::string_view in_paper = {};  // as plain_letters() gives it
};

constexpr std::array kStandardFields{StandardField{"role"},
                                     StandardField{"term", "currentterm"},
                                     StandardField{"vote", "votedfor"},
                                     StandardField{"leader", "leaderid"},
                                     StandardField{"commit", "commitindex"},
                                     StandardField{"log", "entries"},
                                     StandardField{"from"},
                                     StandardField{"first"},
                                     StandardField{"snapshot_term", "lastincludedterm"}};

// In lower case, and without underscores.
std::string plain_letters(std::string_view name) {
  std::string out;
  for (const char c : name) {
    if (c != '_') out += c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
  }
  return out;
}

bool resembles(std::string_view name, const StandardField& field) {
  if (name == "votes" || name == "voted") return false;  // usual variables
  const std::string written = plain_letters(name);
  const std::string right = plain_letters(field.name);
  return (!written.empty() && written == field.in_paper) || letters_apart(written, right) <= 1 ||
         std::ranges::is_permutation(written, right);
}

void add_shown_fields(const server::ProgramState& program,
                      std::set<std::string, std::less<>>& out) {
  constexpr std::size_t kMaxReplies = 100;
  for (std::size_t i = 0; i < std::min(program.answers.size(), kMaxReplies); ++i) {
    const Json effects = parse_json(program.answers[i]);
    if (!effects.is_array()) continue;
    for (const Json& effect : effects) {
      const Json* shown = json_member(effect, "show");
      if (shown == nullptr || !shown->is_object()) continue;
      for (const auto& [name, value] : shown->items()) out.insert(name);
    }
  }
}

}  // namespace

std::string failure_sentence(const Violation& violation) {
  const std::size_t colon = violation.sentence.find(": ");
  if (violation.invariant != "NobodyPanics" || colon == std::string::npos) {
    return text("{} is violated: {}", violation.invariant, violation.sentence);
  }
  const std::string cause = violation.sentence.substr(colon + 2);
  return cause.starts_with(violation.sentence.substr(0, colon)) ? cause : violation.sentence;
}

std::string failure_kind(const Violation& violation) {
  constexpr std::size_t kLongest = 20;
  // "n1 fails at raft.go:72: deadlock: ..."
  const std::string sentence = failure_sentence(violation);
  const std::size_t colon = sentence.find(": ");
  if (violation.invariant != "NobodyPanics" || colon == std::string::npos ||
      sentence.find(" fails") > colon)
    return {};
  const std::string cause = sentence.substr(colon + 2);
  const std::string kind = cause.substr(0, cause.find(": "));
  const auto is_plain = [](char c) {
    return c == ' ' || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
  };
  const bool is_kind = kind != cause && kind.size() <= kLongest;
  return is_kind && std::ranges::all_of(kind, is_plain) ? kind : "";
}

bool is_hang(const Violation& violation) {
  const std::string kind = failure_kind(violation);
  return kind == "deadlock" || kind == "endless loop";
}

void record_failure(sim::Timeline& run, const Violation& violation) {
  run.mark_last(text("# {}: {}", violation.invariant, violation.sentence));
}

std::optional<Violation> recorded_failure(const sim::Timeline& run) {
  const sim::Branch& branch = run.branches()[run.branch()];
  if (branch.commands.empty()) return std::nullopt;
  const sim::CommandMark& last = branch.commands.back();
  const std::size_t colon = last.line.find(": ");
  if (last.at + 1 != branch.length() || !last.line.starts_with("# ") ||
      colon == std::string::npos) {
    return std::nullopt;
  }
  Violation out{last.line.substr(2, colon - 2), last.line.substr(colon + 2)};
  // A stored run has only the text.
  for (const std::string_view word : split_fields(out.sentence, " ,.:'")) {
    const auto no =
        word.starts_with('n') ? whole_number<std::uint32_t>(word.substr(1)) : std::nullopt;
    if (no > 0U && no <= run.world().member_count()) out.about.members.push_back(*no);
  }
  return out;
}

std::string misnamed_field_hint(const sim::World& world) {
  std::set<std::string, std::less<>> names;
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    if (const auto* program = world.member(no).program()) add_shown_fields(*program, names);
  }
  for (const StandardField& field : kStandardFields) {
    const auto found = std::ranges::find_if(
        names, [&](const std::string& name) { return resembles(name, field); });
    if (found == names.end() || names.contains(field.name)) continue;
    return text("Orrery does not read the field `{}` of `show`; did you mean `{}`?", *found,
                field.name);
  }
  return {};
}

}  // namespace orrery::invariants
