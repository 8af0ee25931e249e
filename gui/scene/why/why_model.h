// WhyModel is what the window shows of Why?: the answer, how far its tests are, and the link that the user has chosen.
// The Why? panel lists it, and the cluster, the timeline and the Source panel mark its links.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "gui/scene/base/scene.h"
#include "gui/scene/why/question_box.h"
#include "why/answer.h"
#include "why/question/readings.h"

namespace orrery::scene {

// A button. Its view action starts with "why", and gui/session/explainer.h lists them all.
struct WhyButton {
  std::string label;
  std::string action;
};

// What the user typed into the panel's field, and the questions that it could mean.
struct TypedQuestion {
  std::string text = {};
  explain::Readings readings = {};
  std::optional<std::size_t> understood = {};  // the reading that is answered
};

// The view action that a front end handles itself, because it needs the clipboard.
inline constexpr const char* kCopyWhyAction = "why copy";

struct WhyModel {
  enum class Tests : std::uint8_t { Done, Running, Canceled };

  // While a story is shown, its rows take the place of the links, so that every view marks and plays them.
  explain::WhyAnswer answer = {};
  std::size_t story = 0;  // an index into the answer's
  bool shows_details = false;
  std::string problem = {};  // why there is no answer; empty if there is one
  TypedQuestion typed = {};
  QuestionDraft draft = {};
  Tests tests = Tests::Done;
  unsigned percent_done = 0;
  std::optional<std::size_t> chosen =
      {};  // an index into the links, while the cursor is at its step
  std::vector<WhyButton> other_questions = {};
  std::string shown_remedy = {};  // the command of the one that side by side shows
  bool is_playing = false;
  bool is_copied = false;
  bool is_kept = false;  // as marks

  // Null if the answer has none, or if its details are shown instead.
  const explain::Story* shown_story() const {
    return shows_details || answer.stories.empty() ? nullptr : &answer.stories[story];
  }
  // False for a row of the story that only the other run has. requires: it is one of the answer's links
  bool is_of_this_run(const explain::WhyLink& link) const {
    const explain::Story* shown = shown_story();
    return shown == nullptr ||
           shown->rows[static_cast<std::size_t>(&link - answer.links.data())].here.has_value();
  }
  // Null if none is chosen.
  const explain::WhyLink* chosen_link() const { return chosen ? &answer.links[*chosen] : nullptr; }
};

// "Trigger", "Then", "Result". The console and JSON have older names for the last two.
std::string role_label(explain::LinkRole role);

// Whether the link is about something that went wrong, and is drawn in the color of a fault.
bool is_alarming(const explain::WhyLink& link);

// The answer writes commands as Markdown does, and a picture shows them in quotes.
std::string with_quotes(std::string sentence);

// The marker of the chosen link, or else that of the first link at each member and client.
std::vector<CauseMarker> cause_markers(const WhyModel& model);

}  // namespace orrery::scene
