#include "course/lab_record_format.h"

#include <algorithm>
#include <charconv>
#include <optional>
#include <utility>

#include "base/json.h"
#include "base/json_string.h"
#include "base/strings/excerpt.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "course/record_integrity.h"
#include "script/console/syntax/old_spellings.h"
#include "script/console/syntax/script.h"
#include "script/language/text/command_tokens.h"
#include "script/language/text/encoding.h"

namespace orrery::course {

namespace {

constexpr std::string_view kPart = "# Part ";
constexpr std::string_view kLab = "# Lab:";
constexpr std::string_view kStudent = "# Student:";
constexpr std::string_view kAttempt = "# Attempt:";
constexpr std::string_view kOwner = "# Owner:";
constexpr std::string_view kRepeated = "# Repeated:";
constexpr std::string_view kReached = "# Reached";
constexpr std::string_view kWorlds = "# Worlds:";
constexpr std::string_view kRelease = "# Release:";
constexpr std::string_view kEdition = "# Edition:";
constexpr std::string_view kEndMarker = "# End:";
constexpr std::string_view kChecksum = "# Checksum:";
constexpr std::string_view kBefore = " before ";

constexpr std::uint64_t kFormat = 4;  // the first format has no version number
constexpr const char* kFormatName = "format";

// The count is stored only if it is not the one that repeats_implied() gives.
constexpr std::uint32_t kRepeatsNotStored = UINT32_MAX;

// Unless the record says otherwise, an attempt's writer knew the attempts with lower numbers.
std::uint32_t repeats_implied(const Attempt& one, const std::vector<Attempt>& all) {
  return std::min(one.answers(), most_answers(all, one.edition, one.number));
}

// A multi-line command ends at a blank line.
std::string command_lines(const std::vector<script::Command>& commands) {
  std::string out;
  for (const script::Command& command : commands) {
    const std::string line = script::to_text(command.body);
    out += line + (!line.contains('\n') ? "\n" : "\n\n");
  }
  return out;
}

std::optional<std::size_t> count_from_one(std::string_view digits) {
  const auto out = whole_number<std::size_t>(digits);
  return out == 0U ? std::nullopt : out;
}

// "first-watch 2 lines before 1"
struct RecordFact {
  std::string lab;
  std::size_t part = 0;  // from 0
  std::string_view what;
  std::size_t before = 0;  // an earlier attempt, from 1; 0 = the latest
};

std::optional<RecordFact> record_fact(std::string_view name) {
  RecordFact out;
  const std::size_t before = name.rfind(kBefore);
  const auto number = before == std::string_view::npos
                          ? std::nullopt
                          : count_from_one(name.substr(before + kBefore.size()));
  if (number) {
    out.before = *number;
    name = name.substr(0, before);
  }
  const std::size_t what = name.rfind(' ');
  const std::size_t part =
      what == std::string_view::npos || what == 0 ? what : name.rfind(' ', what - 1);
  if (part == std::string_view::npos) return std::nullopt;
  out.what = name.substr(what + 1);
  const auto named = count_from_one(name.substr(part + 1, what - part - 1));
  const bool is_known =
      is_one_of(out.what, {"end", "lines", "tried", "hints", "reached", "worlds", "release",
                           "checksum", "edition", "number", "owner", "repeated"});
  if (!named || !is_known) return std::nullopt;
  out.part = *named - 1;
  out.lab = name.substr(0, part);
  return out;
}

// Normalizes the spaces, including non-breaking ones, that editors and web pages insert.
std::string plain_fact(std::string_view text) {
  constexpr std::string_view kHard = "\u00a0";
  std::string out;
  while (!text.empty()) {
    const bool is_hard = text.starts_with(kHard);
    out += is_hard ? ' ' : text.front();
    text.remove_prefix(is_hard ? kHard.size() : 1);
  }
  return std::string(trimmed(out));
}

// Accepts only the form "57 1f3a9c02 7be4d015", and ignores anything else.
std::string end_in(std::string_view text) {
  const std::string out = plain_fact(text);
  const bool is_one = !out.empty() && out.contains(' ') &&
                      out.find_first_not_of("0123456789abcdef ") == std::string::npos;
  return is_one ? out : "";
}

Result<std::vector<script::Command>> commands_in(const std::string& place,
                                                 const std::string& lines) {
  auto script = script::read_script(place, script::in_current_spelling(lines));
  if (!script) return fail(script.error());
  std::vector<script::Command> out;
  for (script::ScriptBlock& block : script->blocks) {
    for (script::Command& command : block.commands) out.push_back(std::move(command));
  }
  return out;
}

// Spreadsheets and JSON tools write the number 2 as "2" or 2.0.
Result<std::uint32_t> count_in_record(const std::string& place, std::string_view written) {
  const std::string plain = plain_fact(written);
  const std::size_t point = std::min(plain.find('.'), plain.size());
  const auto out = whole_number<std::uint32_t>(std::string_view(plain).substr(0, point));
  if (out && plain.find_first_not_of('0', point + 1) == std::string::npos) return *out;
  return fail(Errc::Syntax, text("{}: expected a whole number, found {}", place, excerpt(plain)));
}

Result<std::uint32_t> count_field(const std::string& file, const std::string& name,
                                  const Json& value) {
  if (value.is_null()) return 0U;
  if (value.is_boolean()) return value.get<bool>() ? 1U : 0U;
  return count_in_record(text("{}: \"{}\"", file, name),
                         value.is_string() ? value.get<std::string>() : json_text(value));
}

// The same tools turn a student number into a JSON number.
std::string text_field(const Json& value) {
  if (value.is_string()) return plain_fact(value.get<std::string>());
  if (!value.is_number()) return {};
  std::string out = json_text(value);
  if (out.ends_with(".0")) out.resize(out.size() - 2);
  return out;
}

void take_count(const RecordFact& fact, std::uint32_t count, PartRecord& part, Attempt& out) {
  if (fact.what == "reached") out.is_reached = count != 0;
  if (fact.what == "edition") out.edition = std::max(count, 1U);
  if (fact.what == "number") out.number = count;
  if (fact.what == "repeated") out.repeated_answers = count;
  if (fact.what == "tried") part.tried = count;
  if (fact.what == "hints") part.hints = count;
}

// Reads one field of an attempt or of its part. Errors: a number or command lines that do not parse.
Result<void> take_fact(const RecordFact& fact, const Json& object, const std::string& name,
                       const std::string& file, PartRecord& part, Attempt& out) {
  const Json& value = *json_member(object, name);
  if (is_one_of(fact.what, {"reached", "edition", "number", "repeated", "tried", "hints"})) {
    const auto count = count_field(file, name, value);
    if (!count) return fail(count.error());
    take_count(fact, *count, part, out);
  }
  if (fact.what == "worlds") out.worlds = text_field(value);
  if (fact.what == "owner") out.owner = text_field(value);
  if (fact.what == "release") out.release = text_field(value);
  if (fact.what == "end") out.end = end_in(text_field(value));
  if (fact.what == "checksum") out.checksum = text_field(value);
  if (fact.what != "lines") return {};
  auto commands = commands_in(text("{}: {}", file, name), json_string_field(object, name));
  if (!commands) return fail(commands.error());
  out.commands = std::move(*commands);
  return {};
}

// Before format 4, the attempts had no numbers and were listed in the order in which they were made.
void fill_in_history(std::vector<Attempt>& attempts) {
  std::map<std::uint32_t, std::uint32_t> highest;  // by edition
  for (Attempt& one : attempts) {
    if (one.number == 0) one.number = highest[one.edition] + 1;
    highest[one.edition] = std::max(highest[one.edition], one.number);
  }
  for (Attempt& one : attempts) {
    if (one.repeated_answers == kRepeatsNotStored)
      one.repeated_answers = repeats_implied(one, attempts);
  }
}

std::string why_no_record(const std::string& file, const Json& parsed) {
  return text(
      "{}: this is not a lab record (a session saved by `orrery lab`): expected a JSON object{}",
      file,
      parsed.is_discarded() ? ", but the text is incomplete, invalid or nested too deeply" : "");
}

Result<void> check_record_format(const std::string& file, const Json& object) {
  const Json* written = json_member(object, kFormatName);
  if (written == nullptr) return {};
  const auto format = count_field(file, kFormatName, *written);
  if (!format) return fail(format.error());
  if (*format <= kFormat) return {};
  return fail(Errc::Syntax, text("{}: this saved lab session was written by a newer Orrery "
                                 "(format {}); this release reads formats up to {}",
                                 file, *format, kFormat));
}

Result<RecordText> read_json(const std::string& file, std::string_view input) {
  const Json object = parse_json(valid_utf8(input));
  if (!object.is_object()) return fail(Errc::Syntax, why_no_record(file, object));
  if (const auto known = check_record_format(file, object); !known) return fail(known.error());
  RecordText out;
  std::map<std::pair<std::string, std::size_t>, std::map<std::size_t, Attempt>> attempts;
  for (const auto& [name, value] : object.items()) {
    if (name == kFormatName) continue;
    if (name == "student") {
      out.student = text_field(value);
      continue;
    }
    const auto fact = record_fact(name);
    if (!fact) {
      out.more[name] = json_text(value);
      continue;
    }
    Attempt& attempt =
        attempts[{fact->lab, fact->part}]
            .try_emplace(fact->before, Attempt{.repeated_answers = kRepeatsNotStored})
            .first->second;
    const auto taken =
        take_fact(*fact, object, name, file, out.labs[fact->lab][fact->part], attempt);
    if (!taken) return fail(taken.error());
  }
  for (const auto& [name, value] : object.items()) {
    const auto fact = record_fact(name);
    if (!fact || fact->what != "lines") continue;
    carry_over_checksums(fact->part, json_string_field(object, name),
                         attempts[{fact->lab, fact->part}][fact->before]);
  }
  for (auto& [part, all] : attempts) {
    std::vector<Attempt>& to = out.labs[part.first][part.second].attempts;
    // The latest has no number.
    auto latest = all.extract(0);
    for (auto& [_, one] : all) to.push_back(std::move(one));
    if (!latest.empty()) to.push_back(std::move(latest.mapped()));
    std::erase_if(to, [](const Attempt& one) { return one.commands.empty(); });
    fill_in_history(to);
  }
  return out;
}

// The lines of a script, and what its comments say of them.
class ScriptReader {
 public:
  Result<RecordText> read(const std::string& file, std::string_view input) {
    auto script = script::read_script(file, script::in_current_spelling(input));
    if (!script) return fail(script.error());
    for (script::ScriptBlock& block : script->blocks) {
      for (const std::string& comment : block.comments) {
        if (const auto taken = on_line(file, comment); !taken) return fail(taken.error());
      }
      if (part_ == 0) {
        return fail(
            Errc::Syntax,
            text("{}: this saved lab session is invalid: a lab's parts are numbered from 1", file));
      }
      Attempt& now = attempt();
      for (script::Command& command : block.commands) now.commands.push_back(std::move(command));
    }
    for (auto& [number, part] : parts_) {
      for (Attempt& one : part.attempts) carry_over_checksums(number, input, one);
      part.tried = static_cast<std::uint32_t>(part.attempts.size());
      fill_in_history(part.attempts);
    }
    return RecordText{.student = student_, .labs = {{lab_, std::move(parts_)}}};
  }

 private:
  Result<void> on_line(const std::string& file, const std::string& line) {
    const std::string comment = plain_fact(line);
    const auto fact = [&](std::string_view name) -> std::optional<std::string> {
      if (!comment.starts_with(name)) return std::nullopt;
      return plain_fact(comment.substr(name.size()));
    };
    if (const auto lab = fact(kLab)) lab_ = *lab;
    if (const auto student = fact(kStudent)) student_ = *student;
    if (comment.starts_with(kPart)) {
      std::from_chars(comment.data() + kPart.size(), comment.data() + comment.size(), part_);
    }
    if (const auto written = fact(kAttempt)) {
      const auto number = count_in_record(text("{}: \"# Attempt\"", file), *written);
      if (!number) return fail(number.error());
      next_attempt().number = *number;
    }
    // Before format 4, this line began an attempt.
    if (const auto worlds = fact(kWorlds)) next_attempt().worlds = worlds;
    if (const auto owner = fact(kOwner)) attempt().owner = *owner;
    if (const auto written = fact(kRepeated)) {
      const auto count = count_in_record(text("{}: \"# Repeated\"", file), *written);
      if (!count) return fail(count.error());
      attempt().repeated_answers = *count;
    }
    if (comment == kReached) attempt().is_reached = true;
    if (const auto release = fact(kRelease)) attempt().release = *release;
    if (const auto edition = fact(kEdition)) {
      const auto number = count_in_record(text("{}: \"# Edition\"", file), *edition);
      if (!number) return fail(number.error());
      attempt().edition = std::max(*number, 1U);
    }
    if (const auto end = fact(kEndMarker)) attempt().end = end_in(*end);
    if (const auto checksum = fact(kChecksum)) attempt().checksum = *checksum;
    return {};
  }

  Attempt& attempt() {
    std::vector<Attempt>& all = parts_[part_ == 0 ? 0 : part_ - 1].attempts;
    if (all.empty()) all.push_back({.repeated_answers = kRepeatsNotStored});
    return all.back();
  }

  Attempt& next_attempt() {
    if (!attempt().commands.empty()) {
      parts_[part_ == 0 ? 0 : part_ - 1].attempts.push_back(
          {.repeated_answers = kRepeatsNotStored});
    }
    return attempt();
  }

  std::string lab_;
  std::string student_;
  PartRecords parts_;
  std::size_t part_ = 1;
};

// A comment is one line.
std::string on_one_line(std::string text) {
  for (char& c : text) c = c == '\n' || c == '\r' ? ' ' : c;
  return text;
}

// Adds the JSON members of each attempt. Their names begin with `prefix`; those of earlier attempts end with a number.
void add_attempt_members(const std::string& prefix, const std::vector<Attempt>& attempts,
                         std::map<std::string, std::string>& all) {
  for (std::size_t i = 0; i < attempts.size(); ++i) {
    const Attempt& one = attempts[i];
    const bool is_latest = i + 1 == attempts.size();
    const std::string suffix = is_latest ? "" : text("{}{}", kBefore, i + 1);
    const auto key = [&](std::string_view field) { return text("{}{}{}", prefix, field, suffix); };
    all[key("lines")] = json_string(command_lines(one.commands));
    all[key("reached")] = one.is_reached ? "1" : "0";
    if (one.worlds) all[key("worlds")] = json_string(*one.worlds);
    if (!one.release.empty()) all[key("release")] = json_string(one.release);
    if (one.edition > 1) all[key("edition")] = std::to_string(one.edition);
    all[key("number")] = std::to_string(one.number);
    if (one.repeated_answers != repeats_implied(one, attempts))
      all[key("repeated")] = std::to_string(one.repeated_answers);
    if (!one.owner.empty()) all[key("owner")] = json_string(one.owner);
    if (!one.end.empty()) all[key("end")] = json_string(one.end);
    if (!one.checksum.empty()) all[key("checksum")] = json_string(one.checksum);
  }
}

std::string attempt_lines(std::size_t part, const Attempt& one, const std::vector<Attempt>& all) {
  std::string out = text("\n{}{}\n{} {}\n", kPart, part + 1, kAttempt, one.number);
  if (one.worlds) out += text("{} {}\n", kWorlds, on_one_line(*one.worlds));
  if (!one.owner.empty()) out += text("{} {}\n", kOwner, on_one_line(one.owner));
  if (one.repeated_answers != repeats_implied(one, all))
    out += text("{} {}\n", kRepeated, one.repeated_answers);
  if (one.is_reached) out += text("{}\n", kReached);
  if (!one.release.empty()) out += text("{} {}\n", kRelease, one.release);
  if (one.edition > 1) out += text("{} {}\n", kEdition, one.edition);
  if (!one.end.empty()) out += text("{} {}\n", kEndMarker, one.end);
  if (!one.checksum.empty()) out += text("{} {}\n", kChecksum, on_one_line(one.checksum));
  return out + command_lines(one.commands);
}

}  // namespace

Result<RecordText> read_record(const std::string& file, std::string_view bytes) {
  const std::string text = script::utf8_text(bytes);
  const bool is_json = file.ends_with(".json") || trimmed(text).starts_with('{');
  return is_json ? read_json(file, text) : ScriptReader().read(file, text);
}

std::string to_script(const std::string& lab, const std::string& student,
                      const PartRecords& parts) {
  std::string out = text("{}\n", kRecordHeading);
  if (!lab.empty()) out += text("{} {}\n", kLab, lab);
  if (!student.empty()) out += text("{} {}\n", kStudent, on_one_line(student));
  for (const auto& [part, record] : parts) {
    for (const Attempt& one : record.attempts) {
      out += attempt_lines(part, one, record.attempts);
    }
  }
  return out;
}

std::string to_json(const RecordText& record) {
  std::map<std::string, std::string> all = record.more;
  all[kFormatName] = std::to_string(kFormat);
  if (!record.student.empty()) all["student"] = json_string(record.student);
  for (const auto& [lab, parts] : record.labs) {
    for (const auto& [number, part] : parts) {
      const std::string name = text("{} {} ", lab, number + 1);
      all[name + "tried"] = std::to_string(part.tried);
      all[name + "hints"] = std::to_string(part.hints);
      add_attempt_members(name, part.attempts, all);
    }
  }
  std::string out;
  for (const auto& [name, value] : all) {
    out += text("{}  {}: {}", out.empty() ? "{\n" : ",\n", json_string(name), value);
  }
  return out + "\n}\n";
}

}  // namespace orrery::course
