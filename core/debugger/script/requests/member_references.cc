#include "script/requests/member_references.h"

#include <array>
#include <string>
#include <utility>
#include <vector>

#include "base/text.h"
#include "narration/key_and_entry_format.h"
#include "script/console/show/world_terms.h"
#include "script/console/syntax/command_table.h"
#include "script/console/syntax/txn_text.h"
#include "script/language/expression/evaluate.h"
#include "script/language/text/placeholders.h"
#include "sim/world_lookups.h"
#include "trace/lease_names.h"

namespace orrery::script {

namespace {

Result<std::string> member_named_by(std::string_view reference, const sim::World& world) {
  const bool has_braces = reference.starts_with('{');
  const auto parsed =
      parse_filling(has_braces ? reference.substr(1, reference.size() - 2) : reference);
  if (!parsed) {
    const std::string& why = parsed.error().detail;
    return fail(Errc::Syntax, text("{}: {}", reference, why.substr(why.find(": ") + 2)));
  }
  const auto value = evaluate(parsed->expression, WorldTerms(world));
  if (!value) return fail(value.error());
  const auto* name = get_if<std::string>(&value->held);
  if (name != nullptr && name->empty()) {
    return fail(Errc::InvalidState,
                text("{} refers to no member at this step; if the cluster has no "
                     "leader yet, run `settle` to wait for one",
                     reference));
  }
  if (name != nullptr && member_number(world, *name) != 0) return *name;
  return fail(Errc::InvalidArgument,
              text("expected a member, but {} is {}", reference, to_text(*value)));
}

// What separates the names in this kind of argument. Returns nothing if it names no members.
std::optional<std::string_view> separator_in(const Capture& argument) {
  constexpr std::array<std::pair<std::string_view, std::string_view>, 6> kSeparators{
      {{"MEMBER", ""},
       {"--member", ""},
       {"PARTY", ""},
       {"GROUPS", " "},
       {"--via", ","},
       {"--endpoints", ","}}};
  if (argument.name == "LINK") {
    return !argument.text.contains("<->") ? "->" : "<->";
  }
  for (const auto& [name, separator] : kSeparators) {
    if (argument.name == name) return separator;
  }
  return std::nullopt;
}

Result<std::string> with_names(std::string_view list, std::string_view separator,
                               const sim::World& world) {
  std::string out;
  while (true) {
    const std::size_t end = separator.empty() ? std::string_view::npos : list.find(separator);
    const std::string_view word = list.substr(0, end);
    auto name = is_member_reference(word) ? member_named_by(word, world) : std::string(word);
    if (!name) return name;
    out += *name;
    if (end == std::string_view::npos) return out;
    out += separator;
    list.remove_prefix(end + separator.size());
  }
}

// A member that was added but has not started is known by its peer URL, or by the name in its `member add`.
Result<NodeId> id_of_member(const std::string& name, const sim::World& world) {
  const server::VolatileState* memory = sim::find_furthest(world);
  if (memory != nullptr) {
    for (const auto& [id, member] : memory->membership.members()) {
      if (member_text(narration::number_of(world, id)) == name) return id;
    }
  }
  if (const std::uint32_t no = member_number(world, name)) return world.member(no).id();
  std::optional<NodeId> added;
  for (const auto& [no, client] : world.clients()) {
    for (const auto& [number, call] : client->calls()) {
      if (!call.answer || !call.line.starts_with(text("member add {} ", name))) continue;
      const auto* response =
          get_if<rpc::MemberAddResponse>(get_if<rpc::ClusterResponse>(&call.answer->response));
      if (!call.answer->error && response != nullptr) added = response->member.id;
    }
  }
  if (added) return *added;
  return fail(Errc::NotFound, text("there is no member {}; `member list` shows the members", name));
}

Result<std::string> member_id_for(const std::string& word, const sim::World& world) {
  if (!is_member_name(word) && !is_member_reference(word)) return word;
  const auto name = with_names(word, "", world);
  if (!name) return name;
  const auto id = id_of_member(*name, world);
  if (!id) return fail(id.error());
  return text("{:x}", id->value());
}

Result<std::string> lease_id_for(const std::string& word, const sim::World& world) {
  if (!is_lease_name(word)) return word;
  const auto id = trace::LeaseNames(world).id_of(word, world);
  if (!id) return fail(id.error());
  return text("{:x}", id->value());
}

Result<std::string> resolved_text(const Capture& argument, const sim::World& world) {
  if (argument.name == "ID") return member_id_for(argument.text, world);
  if (argument.name == "LEASE" || argument.name == "--lease")
    return lease_id_for(argument.text, world);
  const auto separator = separator_in(argument);
  return separator ? with_names(argument.text, *separator, world) : argument.text;
}

// Returns true if the transaction named a lease.
Result<bool> resolve_leases(TxnParts& parts, const sim::World& world) {
  bool has_changed = false;
  for (rpc::Compare& compare : parts.compares) {
    if (compare.target != rpc::CompareTarget::Lease || compare.value.empty()) continue;
    const auto id = trace::LeaseNames(world).id_of(compare.value.view(), world);
    if (!id) return fail(id.error());
    compare.number = id->value();
    compare.value = {};
    has_changed = true;
  }
  for (auto* branch : {&parts.success, &parts.failure}) {
    for (PlainCommand& op : *branch) {
      auto changed = with_members_resolved(op, world);
      if (!changed) return fail(changed.error());
      has_changed = has_changed || changed->has_value();
      if (*changed) op = std::move(**changed);
    }
  }
  return has_changed;
}

}  // namespace

Result<std::optional<PlainCommand>> with_members_resolved(const PlainCommand& command,
                                                          const sim::World& world) {
  const Arguments& given = command.arguments;
  std::vector<Capture> changed;
  for (std::size_t i = 0; i < given.captures().size(); ++i) {
    auto names = resolved_text(given.captures()[i], world);
    if (!names) return fail(names.error());
    if (*names == given.captures()[i].text) continue;
    if (changed.empty()) changed = given.captures();
    changed[i].text = std::move(*names);
  }
  std::optional<PlainCommand> out;
  if (!changed.empty()) {
    out = {.row = command.row,
           .arguments = Arguments(given.place(), std::move(changed), given.block())};
  }
  if (command.row->block != Block::Txn) return out;
  auto parts = parse_txn(given);
  const auto names_lease = parts ? resolve_leases(*parts, world) : false;
  if (!names_lease) return fail(names_lease.error());
  if (!*names_lease) return out;
  if (!out) out = command;
  out->arguments.set("TXN", to_text(*parts));
  return out;
}

Result<PlainCommand> resolved(const PlainCommand& command, const sim::World& world) {
  const auto changed = with_members_resolved(command, world);
  if (!changed) return fail(changed.error());
  return changed->value_or(command);
}

}  // namespace orrery::script
