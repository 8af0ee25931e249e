// Encodes each event for an external node as one line of JSON, with the fields ordered for readability.
#include "base/json_string.h"
#include "base/text.h"
#include "sim/external_node/node.h"

namespace orrery::external_node {

using server::Effects;
using server::Member;
using server::ProgramMessage;
using server::Settings;

namespace {

std::string event(const Effects& effects, std::string_view on) {
  constexpr std::int64_t kMillisecond = 1'000'000;
  return text(R"({{"on": "{}", "now": {})", on, effects.now().value() / kMillisecond);
}

}  // namespace

std::string start_event(const Effects& effects, const Member& member) {
  std::string members;
  for (std::size_t no = 1; no <= member.plan().peers.size(); ++no) {
    members += text(R"({}"n{}")", no == 1 ? "" : ", ", no);
  }
  std::string disk;
  for (const auto& [key, value] : member.program()->disk) {
    disk += text("{}{}: {}", disk.empty() ? "" : ", ", json_string(key), value);
  }
  const std::int64_t quota = effects.settings().store.quota_bytes;
  const bool has_default_quota = quota == Settings().store.quota_bytes || quota <= 0;
  const std::string quota_field =
      has_default_quota ? std::string() : text(R"(, "room": {})", quota);
  return event(effects, "start") +
         text(R"(, "me": "n{}", "members": [{}], "disk": {{{}}}{}, "protocol": 1}})", member.no(),
              members, disk, quota_field);
}

std::string message_event(const Effects& effects, std::uint32_t sender,
                          const ProgramMessage& message) {
  return event(effects, "message") +
         text(R"(, "sender": "n{}", "body": {}}})", sender, message.body);
}

std::string timer_event(const Effects& effects, const std::string& name) {
  return event(effects, "timer") + text(R"(, "name": {}}})", json_string(name));
}

std::string ask_event(
    const Effects& effects, const std::string& id, std::string_view op,
    const std::vector<std::pair<std::string_view, std::optional<BytesView>>>& more) {
  std::string out = event(effects, "ask") + text(R"(, "id": {}, "op": "{}")", json_string(id), op);
  for (const auto& [name, value] : more) {
    out += text(R"(, "{}": {})", name, value ? json_string(*value) : "null");
  }
  return out + "}";
}

}  // namespace orrery::external_node
