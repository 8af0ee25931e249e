// Draws the members that are external programs: each one's disk contents, last input and reply.
#include <algorithm>

#include "base/json.h"
#include "base/text.h"
#include "gui/scene/base/row_list.h"
#include "gui/scene/queries/labels_and_tooltips.h"
#include "gui/scene/views/views.h"
#include "sim/external_node/event_summary.h"
#include "sim/external_node/value_text.h"

namespace orrery::scene {
namespace {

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

void add_program(const Scene& scene, std::uint32_t no, std::size_t shown, RowList& list) {
  const server::Member& member = scene.now.member(no);
  const server::ProgramState& program = *member.program();
  list.heading(text("n{}", no), text("{}; {}", role_label(member), disk_text_of(program)),
               {.kind = Ref::Kind::Member, .member = no});
  if (!member.up() && !member.panic_text().empty()) list.note(member.panic_text(), Color::Bad);
  const server::ProgramState* old =
      no <= scene.before.member_count() ? scene.before.member(no).program() : nullptr;
  const std::size_t count = program.events.size();
  for (std::size_t i = list.fold_earlier(text("n{}", no), count, shown, "event"); i < count; ++i) {
    const std::uint64_t number = program.event_count - count + i + 1;
    const ListCell response = i < program.answers.size()
                                  ? ListCell{external_node::describe_answer(program.answers[i])}
                                  : ListCell{"waits", Color::Muted};
    list.row(
        {{std::to_string(number), Color::Muted}, {describe_event(program.events[i])}, response}, {},
        old != nullptr && number > old->event_count);
  }
}

}  // namespace

Picture draw_programs(const Scene& scene) {
  if (scene.now.config().program.empty()) {
    return draw_empty_view(scene, "These members run etcd.",
                           "To run your own program, try: cluster 3 --program \"python3 node.py\"");
  }
  RowList list(scene);
  const double rows =
      (list.canvas().height() / list.canvas().px(20) - 2.2) / scene.now.member_count();
  list.columns({"event", "received", "response"});
  // Each member also needs a heading and a fold.
  for (std::uint32_t no = 1; no <= scene.now.member_count(); ++no)
    add_program(scene, no, static_cast<std::size_t>(std::max(2.0, rows - 2.3)), list);
  list.canvas().write(list.draw(), scene.now.config().program, Color::Muted, Face::MonoSmall);
  return list.canvas().finish("your program's events and responses");
}

}  // namespace orrery::scene
