#include "script/console/show/program_log.h"

#include <algorithm>

#include "base/json.h"
#include "base/strings/split.h"

namespace orrery::script {

void add_program_lines(const server::Member& member, bool was_up, const sim::Action* action,
                       ServerLogLine stamp, std::vector<ServerLogLine>& lines) {
  const auto add = [&](std::string_view output) {
    for (const std::string_view line : split_fields(output, "\r\n")) {
      stamp.text = line;
      // An escape sequence would act on the reader's terminal.
      std::ranges::replace_if(stamp.text, [](unsigned char c) { return c < ' '; }, ' ');
      lines.push_back(stamp);
    }
  };
  const auto* reply = action == nullptr ? nullptr : get_if<sim::Reply>(action);
  if (reply != nullptr && reply->member == member.no()) {
    add(reply->beside);
    const bool has_note = reply->said.contains("\"note\"");
    for (const Json& effect : has_note ? parse_json(reply->said) : Json::array()) {
      add(json_string_field(effect, "note"));
    }
  }
  stamp.level = ServerLogLine::Level::Panic;
  if (was_up && member.status() == server::Status::Panicked) add(member.panic_text());
}

}  // namespace orrery::script
