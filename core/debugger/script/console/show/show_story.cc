#include "script/console/show/show_story.h"

#include "base/text.h"
#include "narration/recent_sentences.h"
#include "script/language/text/duration.h"

namespace orrery::script {

std::string story_lines(const narration::NarratedStep& narrated_step) {
  std::string out = text("{:>6} {}  {}\n", narrated_step.position, clock_text(narrated_step.when),
                         narrated_step.telling.sentence.text);
  for (const narration::Sentence& one : narrated_step.telling.more)
    out += text("{:>18}- {}\n", "", one.text);
  return out;
}

std::string show_story(const sim::Timeline& timeline, std::size_t count,
                       const ProgressCallback& progress_callback) {
  std::string out;
  for (const narration::NarratedStep& narrated_step : narration::recent_narration(
           timeline, {.max_steps = count, .progress_callback = progress_callback}))
    out += story_lines(narrated_step);
  return out.empty() ? "nothing has happened yet\n" : out;
}

}  // namespace orrery::script
