#include "course/record_integrity.h"

#include <algorithm>

#include "base/digest.h"
#include "base/json_string.h"
#include "base/orrery_version.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "script/console/syntax/old_spellings.h"
#include "script/runs/saved_run.h"

namespace orrery::course {

namespace {

// Editors, mail programs and web forms change whitespace, which must not look like an edit.
std::string without_spaces(std::string_view text) {
  constexpr std::string_view kHardSpace = "\u00a0";
  std::string out = valid_utf8(text);
  for (auto at = out.find(kHardSpace); at != std::string::npos; at = out.find(kHardSpace, at)) {
    out.erase(at, kHardSpace.size());
  }
  std::erase_if(out, [](char c) { return c == ' ' || c == '\t' || c == '\r' || c == '\n'; });
  return out;
}

// Reports whether the release that recorded the attempt writes commands as this one does.
bool spells_commands_alike(const Attempt& attempt) {
  return attempt.release == release() || attempt.release == "0.4.6" || attempt.release == "0.4.5" ||
         attempt.release == "0.4.4" || attempt.release == "0.4.3" || attempt.release == "0.3.1" ||
         attempt.release == "0.2.0";
}

std::string checksum_with_line(std::size_t part, const Attempt& attempt, std::string_view line) {
  const std::string input =
      text("{}|{}|{}|{}", attempt.checksum, part, attempt.worlds.value_or(""), line);
  return text("{:016x}", digest_bytes(without_spaces(input)));
}

std::string checksum_of_lines(std::size_t part, const Attempt& attempt,
                              const std::vector<std::string>& lines) {
  Attempt sum{.worlds = attempt.worlds};
  for (const std::string& line : lines) sum.checksum = checksum_with_line(part, sum, line);
  return sum.checksum;
}

// The last field of Attempt::end, with the space before it.
std::string end_digest_of_lines(const std::vector<std::string>& lines) {
  return text(" {:08x}", script::low_digest(digest_bytes(joined(lines, "\n") + "\n")));
}

}  // namespace

std::string checksum_with(std::size_t part, const Attempt& attempt,
                          const script::Command& command) {
  return checksum_with_line(part, attempt, script::to_text(command.body));
}

void carry_over_checksums(std::size_t part, std::string_view stored, Attempt& attempt) {
  if (script::in_current_spelling(stored) == stored) return;
  const std::vector<script::SourceLine> stored_lines = script::lines_of("", stored);
  std::vector<std::string> typed;
  std::vector<std::string> current;
  for (const script::Command& command : attempt.commands) {
    current.push_back(script::to_text(command.body));
    const auto line =
        std::ranges::find(stored_lines, command.place.line, &script::SourceLine::number);
    const bool is_respelled =
        line != stored_lines.end() && script::in_current_spelling(line->text) != line->text;
    typed.push_back(is_respelled ? std::string(trimmed(line->text)) : current.back());
  }
  if (attempt.checksum == checksum_of_lines(part, attempt, typed))
    attempt.checksum = checksum_of_lines(part, attempt, current);
  if (const std::string digest = end_digest_of_lines(typed); attempt.end.ends_with(digest)) {
    attempt.end.replace(attempt.end.size() - digest.size(), digest.size(),
                        end_digest_of_lines(current));
  }
}

Integrity integrity_of(std::size_t part, const Attempt& attempt) {
  if (attempt.commands.empty()) return Integrity::Intact;
  // Release 0.1 keeps the unknown key when it adds an attempt, so a checksum beside its attempts is another's.
  if (!attempt.checksum.empty() && attempt.release != "0.1.0") {
    Attempt expected{.worlds = attempt.worlds};
    for (const script::Command& one : attempt.commands) {
      expected.checksum = checksum_with(part, expected, one);
    }
    if (expected.checksum == attempt.checksum) return Integrity::Intact;
    return spells_commands_alike(attempt) ? Integrity::Edited : Integrity::Unknown;
  }
  if (attempt.end.empty()) return Integrity::Unknown;
  if (attempt.has_its_lines()) return Integrity::Intact;
  const bool is_spelled_alike = spells_commands_alike(attempt) || attempt.release == "0.1.0";
  return is_spelled_alike ? Integrity::Edited : Integrity::Unknown;
}

bool is_show_me(const script::Command& command) {
  const script::Arguments* show = script::arguments_of(command.body, "show");
  return show != nullptr && show->has("me");
}

std::uint32_t solutions_shown(const Attempt& attempt) {
  return static_cast<std::uint32_t>(std::ranges::count_if(attempt.commands, is_show_me));
}

bool shows_solution(const Attempt& attempt) {
  return std::ranges::any_of(attempt.commands, is_show_me);
}

bool lacks_show_me(const PartRecord& part) {
  std::size_t shown = 0;
  for (const Attempt& one : part.attempts) {
    // The first record format kept only the latest attempt.
    if (!one.worlds) return false;
    shown += solutions_shown(one);
  }
  return part.tried <= part.attempts.size() && part.hints > shown;
}

std::vector<std::string> integrity_remarks(std::size_t part, const PartRecord& record) {
  std::vector<std::string> out;
  const auto is_edited = [&](const Attempt& one) {
    return integrity_of(part, one) == Integrity::Edited;
  };
  if (lacks_show_me(record)) {
    out.emplace_back(
        "the record was edited to remove `show me`, so only attempts that match their checksum "
        "earn points.");
  } else if (std::ranges::any_of(record.attempts, is_edited)) {
    out.emplace_back(
        "the record was edited: an attempt does not match its checksum and earns no points.");
  }
  const auto first = std::ranges::find_if(record.attempts, shows_solution);
  if (!std::all_of(first, record.attempts.end(), shows_solution)) {
    out.emplace_back("the student saw the solution with `show me` and then started a new attempt.");
  }
  return out;
}

}  // namespace orrery::course
