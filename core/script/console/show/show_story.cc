#include "script/console/show/show_story.h"

#include "base/text.h"
#include "script/language/text/duration.h"
#include "sim/narration/recent_sentences.h"

namespace orrery::script {

std::string story_lines(const narration::Told& told) {
  std::string out =
      text("{:>6} {}  {}\n", told.position, clock_text(told.when), told.telling.said.text);
  for (const narration::Sentence& one : told.telling.more)
    out += text("{:>18}- {}\n", "", one.text);
  return out;
}

std::string show_story(const sim::Timeline& timeline, std::size_t count) {
  std::string out;
  for (const narration::Told& told : narration::last_told(timeline, count))
    out += story_lines(told);
  return out.empty() ? "nothing has happened yet\n" : out;
}

}  // namespace orrery::script
