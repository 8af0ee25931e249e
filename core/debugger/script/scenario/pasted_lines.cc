#include "script/scenario/pasted_lines.h"

#include "script/scenario/line.h"

namespace orrery::scenario {

script::Paste read_pasted_lines(std::string_view text, std::uint32_t members,
                                script::InputPlace place) {
  script::Paste out = script::read_paste(text, {.place = place, .members = members});
  for (script::PastedLine& line : out.lines) {
    if (!line.error.empty()) continue;
    const auto parsed = parse_line(line.text);
    line = parsed ? script::PastedLine{parsed->text}
                  : script::PastedLine{line.text, parsed.error().detail};
  }
  return out;
}

}  // namespace orrery::scenario
