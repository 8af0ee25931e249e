#include "course/gradebook/class_table.h"

#include <algorithm>

#include "base/json.h"
#include "base/json_string.h"
#include "base/strings/markup.h"
#include "base/strings/plural.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "course/hint_requests.h"
#include "course/record_integrity.h"
#include "exporter/csv.h"

namespace orrery::course {

namespace {

std::string typed_in(const std::vector<script::Command>& commands) {
  std::string out;
  for (const script::Command& one : commands) out += script::to_text(one.body) + "\n";
  return out;
}

constexpr std::string_view kStyle =
    "body{font:15px/1.45 sans-serif;margin:2em;max-width:80em}"
    "table{border-collapse:collapse;margin:1em 0}"
    "th,td{border:1px solid #bbb;padding:.3em .6em;text-align:left;vertical-align:top}"
    "td.all{background:#dff2df}td.some{background:#fff3cd}td.none{background:#f8dada}"
    "pre{margin:.3em 0;white-space:pre-wrap}td.lines{white-space:pre-line;overflow-wrap:anywhere}";

// The display width of the text, in characters.
std::size_t letters_in(std::string_view text) {
  return static_cast<std::size_t>(std::ranges::count_if(
      text, [](char c) { return (static_cast<unsigned char>(c) & 0xc0U) != 0x80U; }));
}

std::string begun(const CohortPart& part) {
  return text("Begun {}, {}{}", count_text(part.tried, "time"), count_text(part.hints, "hint"),
              part.hints > 0 ? " (a shown solution counts as one)" : "");
}

std::string_view score_css_class(const CohortPart& part) {
  if (part.points == part.max_points) return "all";
  if (part.points == 0) return "none";
  return "some";
}

std::string part_cell(const CohortPart& part) {
  const std::string_view kind = score_css_class(part);
  std::string out = text("<td class=\"{}\">{} of {}", kind, part.points, part.max_points);
  const std::string more =
      (part.lost.empty() ? "" : "<pre>" + html_text(part.lost) + "</pre>") +
      (part.typed.empty() ? "" : "Typed:<pre>" + html_text(part.typed) + "</pre>") +
      (part.function.empty() ? begun(part) : "");
  return out + "<details><summary>more</summary>" + more + "</details></td>";
}

std::string all_errors(const CohortRow& row) {
  std::string notes = row.notes;
  if (notes.ends_with('\n')) notes.pop_back();
  return row.error + (row.error.empty() || notes.empty() ? "" : "\n") + notes;
}

// A matching checksum shows that nobody edited the lines. The replay can still end elsewhere, for example after a real
// client has connected, which matters only if points were lost.
std::string differing_replay_note(std::size_t part, const Attempt& attempt,
                                  const PartGrade& graded) {
  if (attempt.checksum.empty() || integrity_of(part, attempt) != Integrity::Intact) {
    return text(
        "Part {}: replaying its commands does not lead to the recorded state. The record was "
        "made with another release, or edited.\n",
        part + 1);
  }
  if (graded.points == graded.max_points || !attempt.is_reached) return {};
  return text(
      "Part {}: the record is intact and says that the task was done, but its replay ends in "
      "another state. Check the lost points with the student.\n",
      part + 1);
}

std::string record_notes(const Grade& grade, const LabRecord& record) {
  std::string out;
  std::vector<std::string> unchecked;
  for (std::size_t at = 0; at < grade.parts.size(); ++at) {
    const PartGrade& graded = grade.parts[at];
    const PartRecord part = record.part(at);
    for (const std::string& remark : integrity_remarks(at, part)) {
      out += text("Part {}: {}\n", at + 1, remark);
    }
    for (const Prediction& one : graded.predictions) {
      if (!one.has_rival) continue;
      out += text(
          "Part {}: the answers to \"{}\" differ between two tabs or computers, neither of which "
          "knew of the other. The better one counts.\n",
          at + 1, one.question);
    }
    const Attempt done = record.attempt(at, graded.attempt);
    if (!graded.is_changed && !done.end.empty() && !graded.end.empty() &&
        !done.led_to(graded.end)) {
      out += differing_replay_note(at, done, graded);
    }
    const auto is_unchecked = [&](const Attempt& one) {
      return !shows_solution(one) && integrity_of(at, one) == Integrity::Unknown;
    };
    if (graded.points > 0 && std::ranges::any_of(part.attempts, is_unchecked)) {
      unchecked.push_back(std::to_string(at + 1));
    }
  }
  if (unchecked.empty()) return out;
  return out + text(
                   "{} {}: not verified, because there is no checksum. The record was made with "
                   "another release, or written by hand.\n",
                   plural(unchecked.size(), "Part"), joined(unchecked, ", "));
}

// Excel spills a cell of more than 32,767 characters into the following rows.
std::string spreadsheet_cell(std::string_view text) {
  constexpr std::size_t kLongestCell = 30'000;
  if (text.size() <= kLongestCell) return exporter::csv_cell(text);
  const std::size_t line = text.rfind('\n', kLongestCell);
  const std::string_view kept = text.substr(0, std::min(line, kLongestCell));
  return exporter::csv_cell(valid_utf8(kept) + "\n(shortened)");
}

std::vector<CohortCheck> checks_in(const Json& object, std::size_t part) {
  std::vector<CohortCheck> out;
  for (std::uint64_t i = 0; i < json_count(object, text("{} checks", part)); ++i) {
    const auto key = [&](std::string_view field) { return text("{}.{} {}", part, i, field); };
    out.push_back({.name = json_string_field(object, key("name")),
                   .points = static_cast<std::uint32_t>(json_count(object, key("points"))),
                   .max_points = static_cast<std::uint32_t>(json_count(object, key("most"))),
                   .why = json_string_field(object, key("why"))});
  }
  return out;
}

Json json_of_predictions(const std::vector<Prediction>& predictions) {
  Json out = Json::array();
  for (const Prediction& one : predictions) {
    out.push_back({{"question", one.question},
                   {"choices", one.choices},
                   {"right", one.right},
                   {"said", one.answer},
                   {"is_right", one.is_right}});
  }
  return out;
}

std::vector<Prediction> predictions_in(const Json& object, std::size_t part) {
  std::vector<Prediction> out;
  for (const Json& one : object.value(text("{} predictions", part), Json::array())) {
    out.push_back({.question = json_string_field(one, "question"),
                   .choices = one.value("choices", std::vector<std::string>()),
                   .right = json_string_field(one, "right"),
                   .answer = json_string_field(one, "said"),
                   .is_right = json_flag(one, "is_right")});
  }
  return out;
}

}  // namespace

std::size_t max_parts(const std::vector<CohortRow>& rows) {
  std::size_t out = 0;
  for (const CohortRow& row : rows) out = std::max(out, row.parts.size());
  return out;
}

std::string name_of_part(const std::vector<CohortRow>& rows, std::size_t at) {
  for (const CohortRow& row : rows) {
    if (at < row.parts.size() && !row.parts[at].function.empty()) return row.parts[at].function;
  }
  return text("Part {}", at + 1);
}

std::string remarks_cell(const CohortRow& row) {
  return spreadsheet_cell(all_errors(row));
}

std::string as_reason(std::string_view why) {
  std::string out;
  for (const std::string_view line : lines_in(why))
    out += text("{}{}\n", out.empty() ? "" : "  ", line);
  return out;
}

std::vector<std::string_view> reasons_in(std::string_view lost) {
  std::vector<std::string_view> out;
  while (!lost.empty()) {
    std::size_t end = lost.find('\n');
    while (end != std::string_view::npos && lost.substr(end + 1).starts_with(' '))
      end = lost.find('\n', end + 1);
    if (end != 0) out.push_back(lost.substr(0, end));
    lost.remove_prefix(end == std::string_view::npos ? lost.size() : end + 1);
  }
  return out;
}

std::size_t CohortRow::points() const {
  std::size_t out = 0;
  for (const CohortPart& part : parts) out += part.points;
  return out;
}

std::size_t CohortRow::max_points() const {
  std::size_t out = 0;
  for (const CohortPart& part : parts) out += part.max_points;
  return out;
}

CohortRow row_of(std::string name, const Grade& grade, const LabRecord& record) {
  CohortRow out{.name = std::move(name), .student = record.student(), .edition = grade.edition};
  for (std::size_t i = 0; i < grade.parts.size(); ++i) {
    const PartRecord done = record.part(i);
    CohortPart part{.points = grade.parts[i].points,
                    .max_points = grade.parts[i].max_points,
                    .tried = done.tried,
                    .hints = hints_given(done) + done.hints,
                    .typed = typed_in(record.commands_of(i, grade.parts[i].attempt)),
                    .predictions = grade.parts[i].predictions};
    for (const LostPoint& one : grade.parts[i].lost) {
      std::string why = one.why;
      std::ranges::replace(why, '\n', ' ');
      part.lost += why + "\n";
    }
    out.parts.push_back(std::move(part));
  }
  out.notes = record_notes(grade, record);
  return out;
}

std::string to_line(const CohortRow& row) {
  Json out = {{"name", row.name},      {"student", row.student},    {"trouble", row.error},
              {"notes", row.notes},    {"parts", row.parts.size()}, {"code", row.code},
              {"edition", row.edition}};
  for (std::size_t i = 0; i < row.parts.size(); ++i) {
    const CohortPart& part = row.parts[i];
    const auto set = [&](std::string_view field, Json value) {
      out[text("{} {}", i, field)] = std::move(value);
    };
    set("points", part.points);
    set("most", part.max_points);
    set("tried", part.tried);
    set("hints", part.hints);
    set("lost", part.lost);
    set("typed", part.typed);
    set("function", part.function);
    set("predictions", json_of_predictions(part.predictions));
    set("checks", part.checks.size());
    for (std::size_t at = 0; at < part.checks.size(); ++at) {
      const CohortCheck& one = part.checks[at];
      const auto key = [&](std::string_view field) { return text("{}.{} {}", i, at, field); };
      out[key("name")] = one.name;
      out[key("points")] = one.points;
      out[key("most")] = one.max_points;
      out[key("why")] = one.why;
    }
  }
  return json_text(out) + "\n";
}

std::optional<CohortRow> row_in(std::string_view line) {
  const Json object = parse_json(line);
  if (!object.is_object()) return std::nullopt;
  const auto string_field = [&](const std::string& name) {
    return json_string_field(object, name);
  };
  const auto number = [&](const std::string& name) {
    return static_cast<std::uint32_t>(json_count(object, name));
  };
  CohortRow out{.name = string_field("name"),
                .student = string_field("student"),
                .error = string_field("trouble"),
                .notes = string_field("notes"),
                .code = string_field("code"),
                .edition = number("edition")};
  for (std::uint32_t i = 0; i < number("parts"); ++i) {
    out.parts.push_back({.function = string_field(text("{} function", i)),
                         .points = number(text("{} points", i)),
                         .max_points = number(text("{} most", i)),
                         .tried = number(text("{} tried", i)),
                         .hints = number(text("{} hints", i)),
                         .lost = string_field(text("{} lost", i)),
                         .typed = string_field(text("{} typed", i)),
                         .checks = checks_in(object, i),
                         .predictions = predictions_in(object, i)});
  }
  return out;
}

std::string csv_of(const std::vector<CohortRow>& rows) {
  std::string out = "\ufeffsubmission,student,points,of,trouble";
  const std::size_t parts = max_parts(rows);
  for (std::size_t i = 0; i < parts; ++i) {
    std::string name = name_of_part(rows, i);
    if (name.starts_with("Part")) name.front() = 'p';
    out += text(",{0},of,{0} begun,{0} hints,{0} lost,{0} typed", name);
  }
  out += "\r\n";
  std::size_t possible = 0;
  for (const CohortRow& row : rows) possible = std::max(possible, row.max_points());
  for (const CohortRow& row : rows) {
    out += text("{},{},{},{},{}", exporter::csv_cell(row.name), exporter::csv_cell(row.student),
                row.points(), row.parts.empty() ? possible : row.max_points(), remarks_cell(row));
    for (const CohortPart& part : row.parts) {
      out += text(",{},{},{},{},{},{}", part.points, part.max_points, part.tried, part.hints,
                  spreadsheet_cell(part.lost), spreadsheet_cell(part.typed));
    }
    for (std::size_t i = row.parts.size(); i < parts; ++i) out += ",,,,,,";
    out += "\r\n";
  }
  return out;
}

std::string html_of(const std::string& title, const std::vector<CohortRow>& rows,
                    const std::string& more) {
  const std::size_t parts = max_parts(rows);
  std::string out = text(
      "<!doctype html>\n<html lang=\"en\"><head><meta charset=\"utf-8\">"
      "<title>{0}</title><style>{1}</style></head><body>\n<h1>{0}</h1>\n"
      "<table><tr><th>Submission</th><th>Student</th><th>Points</th>",
      html_text(title), kStyle);
  for (std::size_t i = 0; i < parts; ++i)
    out += "<th>" + html_text(name_of_part(rows, i)) + "</th>";
  out += "<th>Remarks</th></tr>\n";
  for (const CohortRow& row : rows) {
    out +=
        text("<tr><td>{}</td><td>{}</td><td>{}</td>", html_text(row.name), html_text(row.student),
             row.parts.empty() ? "" : text("{} of {}", row.points(), row.max_points()));
    for (const CohortPart& part : row.parts) out += part_cell(part);
    for (std::size_t i = row.parts.size(); i < parts; ++i) out += "<td></td>";
    out += "<td class=\"lines\">" + html_text(all_errors(row)) + "</td></tr>\n";
  }
  return out + "</table>\n" + more + "</body></html>\n";
}

std::string table_of(const std::vector<CohortRow>& rows) {
  std::size_t width = 10;
  for (const CohortRow& row : rows) width = std::max(width, letters_in(row.name));
  std::string out;
  for (const CohortRow& row : rows) {
    out += row.name + std::string(width + 2 - letters_in(row.name), ' ');
    out += row.error.empty() ? text("{:>2} of {}", row.points(), row.max_points()) : row.error;
    for (const CohortPart& part : row.parts) out += text("   {}/{}", part.points, part.max_points);
    out += "\n";
    for (const std::string_view note : lines_in(row.notes)) {
      out += text("{}  {}\n", std::string(width, ' '), note);
    }
  }
  return out;
}

}  // namespace orrery::course
