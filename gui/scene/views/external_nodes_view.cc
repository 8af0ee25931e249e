// Draws the members that are external programs: each one's disk contents, last input and reply.
#include <algorithm>

#include "base/json.h"
#include "base/text.h"
#include "gui/scene/base/table_layout.h"
#include "gui/scene/views/views.h"
#include "sim/external_node/event_summary.h"
#include "sim/external_node/value_text.h"

namespace orrery::scene {
namespace {

constexpr std::size_t kExchanges = 12;  // the newest exchanges shown per member

std::string describe_event(const std::string& event) {
  const external_node::EventSummary summary = external_node::summarize_event(event);
  if (summary.on == "start") return "starts from its saved state";
  if (summary.on == "timer") return "timer fires: " + summary.what;
  if (summary.on == "ask") return "client request: " + summary.what;
  const Json body = parse_json(event).value("body", Json());
  return summary.source + ": " +
         external_node::message_text({.type = summary.what, .body = json_text(body)});
}

std::string disk_text_of(const server::ProgramState& program) {
  std::string out;
  for (const auto& [key, value] : program.disk) {
    constexpr std::size_t kShown = 30;
    const std::string what = value.size() <= kShown ? value : text("{} bytes", value.size());
    out += text("{}{} {}", out.empty() ? "on disk: " : ", ", key, what);
  }
  return out.empty() ? "nothing on disk" : out;
}

void draw_program(const Scene& scene, std::uint32_t no, TableLayout& sheet) {
  const server::Member& member = scene.now.member(no);
  const server::ProgramState& program = *member.program();
  sheet.line(text("n{}", no), Color::Text, Face::Bold);
  if (!member.up()) {
    sheet.line(member.panic_text().empty() ? "is down" : member.panic_text(), Color::Bad);
  }
  sheet.hint(disk_text_of(program));
  sheet.head({{"event", 7, true}, {"received", 60}, {"response", 60}});
  const std::size_t count = program.events.size();
  const std::uint64_t before = program.event_count - count;
  for (std::size_t i = count - std::min(count, kExchanges); i < count; ++i) {
    const bool is_answered = i < program.answers.size();
    sheet.row({{.text = std::to_string(before + i + 1), .color = Color::Muted},
               {.text = describe_event(program.events[i])},
               {.text = is_answered ? external_node::describe_answer(program.answers[i]) : "waits",
                .color = is_answered ? Color::Text : Color::Muted}});
  }
  sheet.gap();
}

}  // namespace

Picture draw_programs(const Scene& scene) {
  TableLayout sheet(scene);
  if (scene.now.config().program.empty()) {
    sheet.hint(
        "These members run etcd. To run your own program instead, use `cluster 3 --program "
        "\"python3 node.py\"`.");
  } else {
    sheet.hint("Your program's events and responses: " + scene.now.config().program);
    for (std::uint32_t no = 1; no <= scene.now.member_count(); ++no) draw_program(scene, no, sheet);
  }
  return sheet.finish();
}

}  // namespace orrery::scene
