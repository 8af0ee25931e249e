#include "search/fuzz/line_placeholders.h"

#include <algorithm>
#include <string_view>

#include "base/strings/ascii.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "sim/world_lookups.h"

namespace orrery::fuzz {
namespace {

std::optional<std::string> member_id_at(const server::VolatileState& memory, std::uint32_t no) {
  for (const auto& [id, member] : memory.membership.members()) {
    if (member.peer_urls == std::vector{server::peer_url_of(no)}) return text("{:x}", id.value());
  }
  return std::nullopt;
}

std::optional<std::string> placeholder_value(std::string_view name, const sim::World& world) {
  const auto number_after = [&](std::string_view prefix) {
    return leading_number<std::uint32_t>(name.substr(prefix.size()));
  };
  if (name == "$value") {
    const client::Client* client = sim::find_client(world, 1);
    return std::to_string(client == nullptr ? 1 : client->next_call());
  }
  if (name.starts_with("$url(n")) return server::peer_url_of(number_after("$url(n"));
  if (name.starts_with("$lease")) {
    const std::vector<LeaseId> leases = granted_leases(world);
    if (leases.empty()) return std::nullopt;
    const std::size_t back = std::min<std::size_t>(number_after("$lease"), leases.size() - 1);
    return text("{:x}", leases[leases.size() - 1 - back].value());
  }
  const server::VolatileState* memory = sim::find_furthest(world);
  if (memory == nullptr) return std::nullopt;
  if (name.starts_with("$id(n")) return member_id_at(*memory, number_after("$id(n"));
  std::int64_t revision = memory->store.current_revision();
  if (name == "$compacted") revision = memory->store.compact_revision();
  if (name.starts_with("$rev+")) revision += number_after("$rev+");
  if (name.starts_with("$rev-")) revision -= number_after("$rev-");
  return std::to_string(std::max<std::int64_t>(revision, 1));
}

}  // namespace

std::optional<std::string> with_placeholders_filled(std::string command, const sim::World& world) {
  for (const std::string_view name : {"$rev", "$compacted", "$value", "$lease", "$id(", "$url("}) {
    for (std::size_t at = command.find(name); at != std::string::npos; at = command.find(name)) {
      const std::size_t length = std::min(command.find_first_of(" ;", at), command.size()) - at;
      const auto value = placeholder_value(std::string_view(command).substr(at, length), world);
      if (!value) return std::nullopt;
      command.replace(at, length, *value);
    }
  }
  return command;
}

std::vector<LeaseId> granted_leases(const sim::World& world) {
  std::vector<LeaseId> out;
  for (const auto& [no, client] : world.clients()) {
    for (const auto& [number, call] : client->calls()) {
      if (!call.answer || call.answer->error) continue;
      const auto* grant =
          get_if<rpc::LeaseGrantResponse>(get_if<rpc::LeaseResponse>(&call.answer->response));
      if (grant != nullptr) out.push_back(grant->id);
    }
  }
  return out;
}

std::string with_members_renamed(std::string command, const std::vector<std::uint32_t>& names) {
  for (std::size_t at = 1; at + 1 < command.size(); ++at) {
    if (command[at] != 'n' || is_letter(command[at - 1])) continue;
    if (!is_digit(command[at + 1])) continue;
    const auto no = static_cast<std::size_t>(command[at + 1] - '0');
    if (no < names.size()) command[at + 1] = static_cast<char>('0' + names[no]);
  }
  return command;
}

}  // namespace orrery::fuzz
