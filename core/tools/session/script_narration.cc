#include "session/script_narration.h"

#include <utility>

#include "base/strings/markup.h"
#include "base/strings/split.h"
#include "base/text.h"

namespace orrery::course {

void ScriptNarration::add(const LabScene& scene, const script::Interpreter& run) {
  // The page has only the last cluster.
  const bool is_new_cluster = std::exchange(timelines_, run.timelines()) != run.timelines();
  if (is_new_cluster && !passages_.empty() && passages_.back().step > 0) passages_.clear();
  std::string words;
  for (const script::Piece& piece : scene.outcome.pieces) {
    if (piece.kind == script::Piece::Kind::Say) words += piece.text;
  }
  if (const auto* ask = get_if<script::Ask>(&scene.outcome.demand)) {
    words += ask->question;
    for (std::size_t i = 0; i < ask->choices.size(); ++i)
      words += text("\n{}) {}", i + 1, ask->choices[i]);
  }
  if (const script::Arguments* mark = script::arguments_of(scene.command.body, "mark"))
    words = "Mark: " + script::mark_of(*mark, "", 0).label();
  if (!words.empty()) {
    passages_.push_back(
        {run.timeline().position(), words, is_command(scene.command.body, {"reveal"})});
  }
}

std::string ScriptNarration::html() const {
  std::string items;
  for (const Passage& one : passages_) {
    std::string words =
        text("<span style=\"white-space:pre-line\">{}</span>", html_text(trimmed(one.words)));
    if (one.is_answer) words = text("<details><summary>Answer</summary>{}</details>", words);
    items += text("<li><time>{}</time> {}</li>\n", one.step, words);
  }
  return items.empty() ? ""
                       : text("<h2>Narration</h2>\n<ol class=\"narration\">\n{}</ol>\n", items);
}

}  // namespace orrery::course
