// Requests an external node's reply, converts it to and from text, and applies it to the world.
#include <charconv>

#include "base/json.h"
#include "base/json_string.h"
#include "base/text.h"
#include "sim/external_node/node.h"
#include "sim/external_node_interface.h"
#include "sim/world.h"

namespace orrery::sim {
namespace {

std::unexpected<Error> no_reply(std::string_view why) {
  return fail(Errc::Syntax,
              text("cannot parse the recorded reply of a member's external program: {}", why));
}

}  // namespace

Result<Reply> ExternalNodeInterface::ask(const World& world, std::uint32_t member) const {
  if (answer) return answer(world, member);
  return fail(Errc::Unsupported, text("n{} is implemented by the external program `{}`, but this "
                                      "Orrery command or view cannot start external programs",
                                      member, world.config().program));
}

void ExternalNodeInterface::restart_for(const World& recorded) const {
  if (restart) restart();
  if (trace != nullptr) (void)trace(recorded, 1, recorded.member(1).program()->answers.size());
}

Result<void> ExternalNodeInterface::settle(World& world) const {
  while (const std::uint32_t no = world.awaited_program()) {
    const auto reply = ask(world, no);
    if (!reply) return fail(reply.error());
    const auto done = world.perform(*reply);
    if (!done) return done;
  }
  return {};
}

std::uint32_t start_seed(const World& world, std::uint32_t member) {
  const Digest of_member = combine(digest_of(world.config().seed), member);
  return static_cast<std::uint32_t>(combine(of_member, world.member(member).restarts()) >> 32U);
}

std::string wire_event(const World& world, std::uint32_t member, std::size_t index,
                       bool is_traced) {
  std::string event = world.member(member).program()->events[index];
  if (index > 0) return event;
  event.pop_back();
  return text(R"({}, "seed": {}{}}})", event, start_seed(world, member),
              is_traced ? R"(, "trace": true)" : "");
}

// A plain reply, which is a JSON array, is written verbatim. Any other is wrapped in a JSON object.
std::string to_text(const Reply& reply) {
  const std::string head = text("reply n{} ", reply.member);
  const bool is_plain =
      reply.said.starts_with('[') && reply.trouble.empty() && reply.beside.empty();
  if (is_plain) return head + reply.said;
  std::string out;
  for (const auto& [name, value] :
       {std::pair("said", &reply.said), {"trouble", &reply.trouble}, {"beside", &reply.beside}}) {
    if (!value->empty())
      out += text("{}\"{}\": {}", out.empty() ? "" : ", ", name, json_string(*value));
  }
  return head + "{" + out + "}";
}

Result<Action> parse_reply(std::string_view line) {
  constexpr std::string_view kVerb = "reply n";
  Reply out;
  if (!line.starts_with(kVerb)) return no_reply("the member is missing");
  line.remove_prefix(kVerb.size());
  const auto read = std::from_chars(line.data(), line.data() + line.size(), out.member);
  const auto digits = static_cast<std::size_t>(read.ptr - line.data());
  if (read.ec != std::errc() || digits + 1 >= line.size())
    return no_reply("the member or the reply text is missing");
  line.remove_prefix(digits + 1);
  if (line.starts_with('[')) {
    out.said = line;
    return Action(std::move(out));
  }
  const Json parts = parse_json(line);
  if (!parts.is_object()) return no_reply("expected a JSON array or object");
  out.said = json_string_field(parts, "said");
  out.trouble = json_string_field(parts, "trouble");
  out.beside = json_string_field(parts, "beside");
  return Action(std::move(out));
}

std::uint32_t World::awaited_program() const {
  if (config_.program.empty()) return 0;
  for (const auto& member : members_) {
    if (member->up() && member->program()->awaits_answer()) return member->no();
  }
  return 0;
}

Result<void> World::act(ActionContext& effects, const Reply& action) {
  const std::uint32_t no = action.member;
  const bool is_program = !config_.program.empty() && no >= 1 && no <= members_.size();
  if (!is_program || !member(no).up() || !member(no).program()->awaits_answer()) {
    return fail(Errc::InvalidState,
                text("unexpected reply from n{}'s external program: the simulator "
                     "is not waiting for a reply from it",
                     no));
  }
  server::Effects member_effects = step_of(effects, no);
  if (!action.beside.empty()) member_effects.note(text("n{} prints {}", no, quoted(action.beside)));
  try {
    external_node::take_answer(member_effects, edit_member(no), action.said, action.trouble);
  } catch (const server::MemberPanic& panic) {
    panicked(no, panic);
  }
  flush(member_effects);
  refresh_member(no);
  return {};
}

}  // namespace orrery::sim
