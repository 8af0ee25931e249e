#include "script/requests/result_references.h"

#include <algorithm>
#include <ranges>
#include <utility>
#include <vector>

#include "base/strings/split.h"
#include "base/text.h"
#include "script/console/show/world_terms.h"
#include "script/console/syntax/command_table.h"
#include "script/console/syntax/parser.h"
#include "script/console/syntax/txn_text.h"
#include "script/language/text/result_reference.h"
#include "sim/world.h"

namespace orrery::script {
namespace {

// ---- The parts of a request

std::optional<RequestPart> part_at(const CommandRow& row, std::string_view place) {
  // A user's VALUE is a password.
  if (place == "KEY" || place == "RANGE_END" || (place == "VALUE" && row.name != "user"))
    return RequestPart::Text;
  if (place == "LEASE" || place == "--lease" || (place == "--id" && row.name == "lease"))
    return RequestPart::Lease;
  if (place == "ID") return RequestPart::Member;
  if (place == "REVISION" || place.ends_with("-rev")) return RequestPart::Revision;
  return std::nullopt;
}

Result<void> change_compare(rpc::Compare& compare, const PartChange& change) {
  const auto key = change(RequestPart::Text, std::string(compare.key.view()));
  if (!key) return fail(key.error());
  compare.key = Blob(*key);
  const bool is_lease = compare.target == rpc::CompareTarget::Lease;
  const bool is_text = compare.target == rpc::CompareTarget::Value;
  std::string word(compare.value.view());
  if (word.empty() && compare.target == rpc::CompareTarget::Version) return {};
  if (word.empty() && !is_text)
    word = is_lease ? text("{:x}", compare.number) : text("{}", compare.number);
  const RequestPart numeric = is_lease ? RequestPart::Lease : RequestPart::Revision;
  const auto changed = change(is_text ? RequestPart::Text : numeric, word);
  if (!changed) return fail(changed.error());
  const auto number = whole_number<std::int64_t>(*changed, is_lease ? 16 : 10);
  compare.value = number && !is_text ? Blob() : Blob(*changed);
  if (!is_text) compare.number = number.value_or(0);
  return {};
}

// Returns whether anything has changed.
Result<bool> change_txn_parts(TxnParts& parts, const PartChange& change) {
  const std::vector<rpc::Compare> before = parts.compares;
  for (rpc::Compare& compare : parts.compares) {
    if (const auto done = change_compare(compare, change); !done) return fail(done.error());
  }
  bool has_changed = before != parts.compares;
  for (auto* branch : {&parts.success, &parts.failure}) {
    for (PlainCommand& op : *branch) {
      auto changed = with_parts_changed(op, change);
      if (!changed) return fail(changed.error());
      has_changed = has_changed || changed->has_value();
      if (*changed) op = std::move(**changed);
    }
  }
  return has_changed;
}

// ---- What a name stands for

bool is_call_named(const client::Call& call, const std::string& name) {
  if (call.line.starts_with("member add ")) return call.line.substr(11).starts_with(name + " ");
  const std::size_t flag = call.line.find(" --name=");
  if (call.program != 0 || call.login_for_watch != 0 || flag == std::string::npos ||
      call.line.find(name, flag) == std::string::npos)
    return false;
  const auto command = parse_command_text("", call.line);
  return command && get<PlainCommand>(command->body).arguments.text("--name") == name;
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

Result<std::optional<PlainCommand>> with_parts_changed(const PlainCommand& command,
                                                       const PartChange& change) {
  PlainCommand out = command;
  Result<bool> has_changed = false;
  out.arguments.change([&](std::string_view place, const std::string& word) {
    const auto part = part_at(*command.row, place);
    const auto changed = part && has_changed ? change(*part, word) : word;
    if (!changed) has_changed = fail(changed.error());
    if (changed && *changed != word) has_changed = true;
    return changed.value_or(word);
  });
  if (command.row->block == Block::Txn) {
    auto parts = parse_txn(command.arguments);
    has_changed = parts ? change_txn_parts(*parts, change) : false;
    if (has_changed.value_or(false)) out.arguments.set("TXN", to_text(*parts));
  }
  if (!has_changed) return fail(has_changed.error());
  return *has_changed ? std::optional(std::move(out)) : std::nullopt;
}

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

void ForeignIds::add(std::uint64_t id, const std::string& name) {
  if (id != 0) names_[id] = name;
}

const std::string* ForeignIds::name_of(std::uint64_t id) const {
  const auto found = names_.find(id);
  return found == names_.end() ? nullptr : &found->second;
}

std::string ForeignIds::with_references(std::string_view text) const {
  constexpr std::size_t kShortest = 12;
  constexpr std::size_t kLongest = 20;
  // The reference for the longest ID with which `digits` begins, and the length of that ID.
  const auto match = [&](std::string_view digits) -> std::pair<std::string, std::size_t> {
    for (; digits.size() >= kShortest && digits[0] != '0'; digits.remove_suffix(1)) {
      if (const std::string* name = name_of(whole_number(digits, 16).value_or(0)))
        return {to_text(ResultReference{*name, ResultReference::Field::Id}), digits.size()};
      if (const std::string* name = name_of(whole_number(digits).value_or(0)))
        return {to_text(ResultReference{*name, ResultReference::Field::DecimalId}), digits.size()};
    }
    return {};
  };
  std::string out;
  while (!text.empty() && !names_.empty()) {
    const std::string_view next = text.substr(0, kLongest);
    const auto [reference, size] =
        match(next.substr(0, next.find_first_not_of("0123456789abcdef")));
    out += size == 0 ? next.substr(0, 1) : reference;
    text.remove_prefix(std::max<std::size_t>(size, 1));
  }
  return out + std::string(text);
}

}  // namespace orrery::script
