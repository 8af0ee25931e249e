#include "script/console/syntax/request_parts.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "base/strings/split.h"
#include "base/text.h"
#include "script/console/syntax/command_table.h"
#include "script/console/syntax/txn_text.h"
#include "script/language/text/result_reference.h"

namespace orrery::script {
namespace {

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
  const auto end = change(RequestPart::Text, std::string(compare.range_end.view()));
  if (!key || !end) return fail((key ? end : key).error());
  set_compared_keys(compare, *key, *end);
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
