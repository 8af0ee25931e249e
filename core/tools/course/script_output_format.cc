#include "course/script_output_format.h"

#include <algorithm>
#include <map>

#include "base/json.h"
#include "base/strings/wide_text.h"
#include "base/text.h"
#include "course/lab_parts.h"
#include "script/console/syntax/command_table.h"
#include "script/language/text/source_location.h"

namespace orrery::course {

namespace {

constexpr std::string_view kPlain = "0";
constexpr std::string_view kDim = "2";
constexpr std::string_view kBold = "1";
constexpr std::string_view kGreen = "32";
constexpr std::string_view kRed = "31";

std::string painted(const OutputFormat& style, std::string_view code, std::string_view input) {
  return style.colour ? text("\x1b[{}m{}\x1b[0m", code, input) : std::string(input);
}

// Cut to the width, every line indented.
std::string wrapped(std::string_view text, std::size_t indent, const OutputFormat& style) {
  const std::size_t available_width =
      std::max<std::size_t>(std::min<std::size_t>(style.width, 100), 40) - indent;
  std::string out;
  for (const script::SourceLine& line : script::lines_of("", text)) {
    std::string_view left = line.text;
    do {
      const std::size_t cut = first_line_size(left, available_width);
      out += std::string(indent, ' ') + std::string(left.substr(0, cut)) + "\n";
      left.remove_prefix(left.substr(cut).starts_with(' ') ? cut + 1 : cut);
    } while (!left.empty());
  }
  return out;
}

std::string lines_painted(std::string_view lines, std::string_view code, std::string_view indent,
                          const OutputFormat& style) {
  std::string out;
  for (const script::SourceLine& line : script::lines_of("", lines)) {
    out += std::string(indent) + painted(style, code, line.text) + "\n";
  }
  return out;
}

// A line that only looks like a JSON object is a user's value. So is one that nests too deeply to be written again.
std::optional<nlohmann::ordered_json> printed_object(const std::string& line) {
  constexpr int kDeepestObject = 200;
  if (!line.starts_with('{')) return std::nullopt;
  int deepest = 0;
  const auto measure = [&](int depth, auto /*event*/, auto& /*value*/) {
    deepest = std::max(deepest, depth);
    return deepest <= kDeepestObject;
  };
  auto out = nlohmann::ordered_json::parse(line, measure, false);
  return out.is_object() && deepest <= kDeepestObject ? std::optional(std::move(out))
                                                      : std::nullopt;
}

// The hanging indent: the description's column in a help line, or else a little after the first word.
std::size_t text_column(std::string_view line, std::size_t available_width) {
  const std::size_t first = std::min(line.find_first_not_of(' '), line.size());
  const std::size_t gap = line.find("  ", first);
  const std::size_t column = line.find_first_not_of(' ', gap);
  return gap == std::string_view::npos || column > available_width / 2
             ? std::min(first + 2, available_width / 2)
             : column;
}

std::string_view color_of_tone(narration::Tone tone) {
  if (tone == narration::Tone::Safe) return kGreen;
  if (tone == narration::Tone::Lost) return kRed;
  return kPlain;
}

}  // namespace

std::string fitted(std::string_view lines, const OutputFormat& style) {
  constexpr std::size_t kLeast = 20;
  if (!style.is_terminal) return std::string(lines);
  const std::size_t available_width = std::max<std::size_t>(style.width, kLeast);
  std::string out;
  for (const script::SourceLine& line : script::lines_of("", lines)) {
    std::string left = line.text;
    const std::size_t column = text_column(left, available_width);
    while (terminal_columns(left) > available_width) {
      const std::size_t cut =
          column + first_line_size(std::string_view(left).substr(column), available_width - column);
      const std::size_t rest = left.find_first_not_of(' ', cut);
      if (rest == std::string::npos) break;
      out += left.substr(0, cut) + "\n";
      left.replace(0, rest, column, ' ');
    }
    out += left + "\n";
  }
  return out;
}

std::string narrate(const script::CommandBody& command, const script::Outcome& outcome,
                    const OutputFormat& style) {
  // These commands print prose, not client output.
  if (!style.is_terminal || !is_command(command, {"why", "help"})) return narrate(outcome, style);
  script::Outcome explained = outcome;
  for (script::Piece& piece : explained.pieces) {
    if (piece.kind == script::Piece::Kind::Output) piece.text = fitted(piece.text, style);
  }
  return narrate(explained, style);
}

std::string narrate(const script::Outcome& outcome, const OutputFormat& style) {
  std::string out;
  for (const script::Piece& piece : outcome.pieces) {
    switch (piece.kind) {
      case script::Piece::Kind::Output: out += piece.text; break;
      case script::Piece::Kind::Error: out += lines_painted(piece.text, kRed, "", style); break;
      case script::Piece::Kind::Note: out += lines_painted(piece.text, kDim, "    ", style); break;
      case script::Piece::Kind::Say: out += "\n" + wrapped(piece.text, 0, style); break;
    }
  }
  return out;
}

std::string narrate(const LabScene& scene, const OutputFormat& style) {
  std::string out;
  if (!is_silent(scene.command.body)) {
    out = painted(style, kBold, "> " + scene.line.substr(0, scene.line.find('\n'))) + "\n";
  }
  return out + narrate(scene.command.body, scene.outcome, style);
}

std::string narrate(const std::vector<narration::NarratedStep>& landmarks,
                    narration::ShownGlosses& reasons, const OutputFormat& style) {
  std::string out;
  const auto print_sentence = [&](const narration::Sentence& one) {
    if (one.rank != narration::Rank::Landmark) return;
    const std::string_view code = color_of_tone(one.tone);
    out += lines_painted(wrapped(one.text, 4, style), code, "", style);
    if (one.why.empty() || !reasons.are_new(one.kind)) return;
    out += lines_painted(wrapped(one.why, 6, style), kDim, "", style);
  };
  for (const narration::NarratedStep& landmark : landmarks) {
    print_sentence(landmark.telling.sentence);
    for (const narration::Sentence& one : landmark.telling.more) print_sentence(one);
  }
  return out;
}

std::string question_text(const script::Ask& ask, const OutputFormat& style) {
  std::string out =
      "\n" + painted(style, kBold, "Predict:") + "\n" + wrapped(ask.question, 2, style);
  for (std::size_t i = 0; i < ask.choices.size(); ++i) {
    out += wrapped(text("{}) {}", i + 1, ask.choices[i]), 4, style);
  }
  return out;
}

std::string answer_text(const script::Ask& ask, const std::optional<std::string>& answer,
                        const OutputFormat& style) {
  if (!ask.is_revealed()) return "  The answer is only in the teacher's copy of the lab.\n";
  const std::string right =
      ask.query.empty() ? text("{}) {}", ask.right, ask.choices[ask.right - 1]) : ask.found;
  const bool good = !answer || script::is_right(ask, *answer);
  std::string verdict = "The answer is " + right;
  if (answer) verdict = good ? "Correct: " + right : "Incorrect. " + verdict;
  return "  " + painted(style, good ? kGreen : kRed, verdict) + "\n" +
         wrapped(ask.explanation, 2, style);
}

std::string json_line(const LabScene& scene, const sim::World& world) {
  using Ordered = nlohmann::ordered_json;
  std::map<std::string_view, Ordered> lists;
  for (const script::Piece& piece : scene.outcome.pieces) {
    for (const script::SourceLine& line : script::lines_of("", piece.text)) {
      if (piece.kind != script::Piece::Kind::Output) {
        lists[piece.kind == script::Piece::Kind::Error ? "errors" : "notes"].push_back(line.text);
      } else if (auto response = printed_object(line.text)) {
        lists["responses"].push_back(*std::move(response));
      } else {
        lists["output"].push_back(line.text);
      }
    }
  }
  Ordered out = {{"line", scene.command.place.line}, {"command", scene.line}};
  for (const char* name : {"output", "responses", "errors", "notes"}) {
    if (lists.contains(name)) out[name] = std::move(lists[name]);
  }
  if (scene.outcome.error) out["error"] = scene.outcome.error->detail;
  out["step"] = world.steps();
  out["clock_ns"] = world.now().value();
  // What clients print may be any bytes.
  return out.dump(-1, ' ', false, Ordered::error_handler_t::replace) + "\n";
}

bool is_silent(const script::CommandBody& body) {
  return holds_alternative<script::Say>(body) || holds_alternative<script::Ask>(body) ||
         is_declaration(body) || script::has_trait(body, script::Trait::Asks) ||
         is_command(body, {"task", "goal", "reveal", "quietly"});
}

}  // namespace orrery::course
