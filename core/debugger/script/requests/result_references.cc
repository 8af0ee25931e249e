#include "script/requests/result_references.h"

#include <algorithm>
#include <vector>

#include "base/text.h"
#include "script/console/show/world_terms.h"
#include "script/console/syntax/command_table.h"
#include "script/console/syntax/parser.h"
#include "script/console/syntax/request_parts.h"
#include "script/language/text/result_reference.h"
#include "sim/world.h"

namespace orrery::script {
namespace {

bool is_call_named(const client::Call& call, const std::string& name) {
  const bool adds_member =
      get_if<rpc::MemberAddRequest>(get_if<rpc::ClusterRequest>(&call.request)) != nullptr;
  const std::size_t from = adds_member ? 0 : call.line.find("--name=");
  if (call.program != 0 || call.login_for_watch != 0 ||
      call.line.find(name, from) == std::string::npos)
    return false;
  const auto command = parse_command_text("", call.line);
  return command &&
         get<PlainCommand>(command->body).arguments.text(adds_member ? "NAME" : "--name") == name;
}

// A reference is seldom far from its call, so this goes back through all clients at once.
const client::Call* recent_call_named(const sim::World& world, const std::string& name) {
  std::vector<const client::Client*> clients;
  for (const auto& [no, client] : world.clients()) clients.push_back(&*client);
  for (std::uint64_t back = 1; !clients.empty(); ++back) {
    std::erase_if(clients, [&](const client::Client* one) { return one->next_call() <= back; });
    for (const client::Client* one : clients) {
      const client::Call* call = one->calls().find(one->next_call() - back);
      if (call != nullptr && is_call_named(*call, name)) return call;
    }
  }
  return nullptr;
}

// A lease may be used all through a run.
const client::Call* grant_named(const sim::World& world, const std::string& name) {
  const client::Call* out = nullptr;
  for (const auto& [no, client] : world.clients()) {
    for (const auto& [receipt, lease] : client->lease_calls().grants()) {
      const client::Call* call = client->calls().find(receipt.second);
      if ((out == nullptr || out->invoked <= call->invoked) && is_call_named(*call, name))
        out = call;
    }
  }
  return out;
}

std::int64_t number_in(const rpc::Response& response, const ResultReference& reference) {
  if (reference.is_id()) return static_cast<std::int64_t>(new_id_in(response));
  if (reference.field == ResultReference::Field::Revision) {
    const rpc::ResponseHeader* header = rpc::header_of(response);
    return header == nullptr ? 0 : header->revision;
  }
  const rpc::KeyValue* key = first_key_in(response);
  if (key == nullptr) return 0;
  return reference.field == ResultReference::Field::Mod ? key->mod_revision : key->create_revision;
}

Result<std::int64_t> number_of_call(const client::Call& call, const ResultReference& reference) {
  if (!call.answer || call.answer->error) {
    return fail(Errc::InvalidState,
                text("{} has no value, because {} {}", to_text(reference), reference.name,
                     call.answer ? "failed" : "has no response"));
  }
  const std::int64_t number = number_in(call.answer->response, reference);
  // As in a comparison, a missing key has revision 0.
  if (number != 0 || !reference.is_id()) return number;
  return fail(Errc::InvalidArgument, text("{}: the response to {} has no lease or member",
                                          to_text(reference), reference.name));
}

Result<std::int64_t> number_of_watch(const client::Watch& watch, const ResultReference& reference) {
  if (reference.field != ResultReference::Field::Revision)
    return fail(Errc::InvalidArgument, text("expected {{{}.rev}} for a watch", reference.name));
  for (std::size_t i = watch.responses.size(); i-- > 0;) {
    const rpc::WatchResponse& response = watch.responses[i];
    if (!response.events.empty()) return response.events.back().kv.mod_revision;
    if (i == 0) return response.header.revision;
  }
  return fail(Errc::InvalidState, text("{} has no value, because {} has no response",
                                       to_text(reference), reference.name));
}

// Errors: NotFound if nothing has the name.
Result<std::int64_t> number_named(const ResultReference& reference, const sim::World& world,
                                  bool may_be_member) {
  const std::string& name = reference.name;
  if (reference.is_id()) {
    if (const client::Call* grant = grant_named(world, name))
      return number_of_call(*grant, reference);
    if (const std::uint32_t no = may_be_member ? member_number(world, name) : 0)
      return static_cast<std::int64_t>(world.member(no).id().value());
    const client::Program* program = find_program(world, name).program;
    const auto* lock = program == nullptr ? nullptr : get_if<client::LockHold>(&program->work);
    if (lock != nullptr) return lock->lease.value();
  }
  if (const client::Watch* watch = find_watch(world, name).watch)
    return number_of_watch(*watch, reference);
  if (const client::Call* call = recent_call_named(world, name))
    return number_of_call(*call, reference);
  return fail(Errc::NotFound, text("{}: no earlier request has the name {}; give it with --name",
                                   to_text(reference), name));
}

Result<std::string> filled_word(const ResultReference& reference, const sim::World& world,
                                bool may_be_member) {
  return number_named(reference, world, may_be_member).transform([&](std::int64_t number) {
    if (!reference.is_id()) return text("{}", number + reference.offset);
    const auto id = static_cast<std::uint64_t>(number);
    return reference.field == ResultReference::Field::Id ? text("{:x}", id) : text("{}", id);
  });
}

// Every cluster has an n1, so only a recorded line gives {n1.id} a meaning inside a text.
Result<std::string> filled_text(std::string_view rest, const sim::World& world, bool is_recorded) {
  std::string out;
  for (std::size_t end = rest.find('}'); end != std::string_view::npos; end = rest.find('}')) {
    const std::size_t begin = std::min(rest.rfind('{', end), end);
    const std::string_view word = rest.substr(begin, end + 1 - begin);
    const auto reference = parse_result_reference(word);
    const auto filled = reference && reference->is_id()
                            ? filled_word(*reference, world, is_recorded)
                            : Result<std::string>(word);
    if (!filled && filled.error().code == Errc::InvalidState) return filled;
    out += rest.substr(0, begin);
    out += filled.value_or(std::string(word));
    rest.remove_prefix(end + 1);
  }
  return out + std::string(rest);
}

bool may_have_reference(const PlainCommand& command) {
  const Arguments& arguments = command.arguments;
  const auto has_brace = [](const auto& one) { return one.text.contains('{'); };
  return command.row->is_call && (std::ranges::any_of(arguments.captures(), has_brace) ||
                                  std::ranges::any_of(arguments.block(), has_brace));
}

const rpc::KeyValue* first_key_of(const rpc::RangeResponse& range) {
  return range.kvs.empty() ? nullptr : range.kvs.data();
}

const rpc::KeyValue* first_key_of(const rpc::TxnResponse& txn) {
  for (const rpc::ResponseOp& op : txn.responses) {
    const rpc::KeyValue* key = nullptr;
    if (const auto* range = get_if<rpc::RangeResponse>(&op.response)) key = first_key_of(*range);
    if (const auto* inner = get_if<rpc::TxnResponse>(&op.response)) key = first_key_of(*inner);
    if (key != nullptr) return key;
  }
  return nullptr;
}

}  // namespace

Result<std::optional<PlainCommand>> with_results_filled(const PlainCommand& command,
                                                        const sim::World& world) {
  if (!may_have_reference(command)) return std::nullopt;
  const bool is_recorded = command.arguments.is_on("--recorded");
  return with_parts_changed(command,
                            [&](RequestPart part, const std::string& word) -> Result<std::string> {
                              if (part == RequestPart::Text)
                                return filled_text(word, world, is_recorded);
                              const auto reference = parse_result_reference(word);
                              return reference ? filled_word(*reference, world, true) : word;
                            });
}

PlainCommand with_texts_filled(const PlainCommand& command, const sim::World& world) {
  if (!may_have_reference(command)) return command;
  const bool is_recorded = command.arguments.is_on("--recorded");
  const auto fill = [&](RequestPart part, const std::string& word) -> Result<std::string> {
    return part == RequestPart::Text ? filled_text(word, world, is_recorded).value_or(word) : word;
  };
  return with_parts_changed(command, fill)->value_or(command);
}

const rpc::KeyValue* first_key_in(const rpc::Response& response) {
  if (const auto* range = get_if<rpc::RangeResponse>(&response)) return first_key_of(*range);
  const auto* txn = get_if<rpc::TxnResponse>(&response);
  return txn == nullptr ? nullptr : first_key_of(*txn);
}

std::uint64_t new_id_in(const rpc::Response& response) {
  if (const auto* grant = get_if<rpc::LeaseGrantResponse>(get_if<rpc::LeaseResponse>(&response)))
    return static_cast<std::uint64_t>(grant->id.value());
  const auto* added = get_if<rpc::MemberAddResponse>(get_if<rpc::ClusterResponse>(&response));
  return added == nullptr ? 0 : added->member.id.value();
}

}  // namespace orrery::script
