#include "search/outcomes/find.h"

#include <algorithm>
#include <array>
#include <utility>

namespace orrery::outcomes {
namespace {

// The less a find has to assume or to excuse, the better.
std::pair<std::size_t, std::size_t> cost_of(const Find& find) {
  return {find.changes.size(), find.needs_fault() ? find.faults.size() : 0};
}

TargetRole role_of(const FaultTarget& target, std::uint32_t leader,
                   const std::vector<std::uint32_t>& serving) {
  if (target.party.no == 0) return TargetRole::Cluster;
  if (target.member() == 0 || target.receiver.kind == server::Address::Kind::Client)
    return TargetRole::Client;
  if (target.member() == leader) return TargetRole::Leader;
  return std::ranges::count(serving, target.member()) > 0 ? TargetRole::ClientsMember
                                                          : TargetRole::Follower;
}

}  // namespace

Mechanism mechanism_of(const AddedFault& fault, std::uint32_t leader,
                       const std::vector<std::uint32_t>& serving) {
  return {row_of(fault.choice.kind).variant_of, role_of(fault.target, leader, serving)};
}

std::string_view to_text(TargetRole role) {
  constexpr std::array kNames{"leader", "clients-member", "follower", "client", "cluster"};
  return kNames.at(static_cast<std::size_t>(role));
}

bool Find::needs_fault() const {
  return !faults.empty() && faults.front().fault.choice.kind != FaultKind::Wait;
}

std::vector<Mechanism> Find::mechanisms() const {
  std::vector<Mechanism> out;
  out.reserve(faults.size());
  for (const PlacedFault& one : faults) out.push_back(one.mechanism);
  return out;
}

std::vector<AddedCommand> Find::commands() const {
  std::vector<AddedCommand> out;
  out.reserve(faults.size());
  for (const PlacedFault& one : faults) out.push_back(one.command);
  // A second fault in the work of the first one's own line counts its event from before that line.
  if (faults.size() == 2 && faults[1].moment.line == faults[0].moment.line)
    std::swap(out[0], out[1]);
  return out;
}

bool FindList::is_news(const Find& find) const {
  const auto is_better = [&](const auto& one) { return cost_of(one.second.find) < cost_of(find); };
  if (std::ranges::any_of(best_, is_better)) return false;
  const auto known = best_.find(find.mechanisms());
  return known == best_.end() || cost_of(find) < cost_of(known->second.find);
}

void FindList::add(Find find) {
  if (!is_news(find)) return;
  std::erase_if(best_, [&](const auto& one) { return cost_of(find) < cost_of(one.second.find); });
  std::vector<Mechanism> key = find.mechanisms();
  best_.emplace(std::move(key), Entry{std::move(find), added_++});
}

void FindList::support(const Find& find, std::uint32_t weight) {
  const auto known = best_.find(find.mechanisms());
  if (known != best_.end() && cost_of(known->second.find) == cost_of(find))
    known->second.support += weight;
}

std::vector<const Find*> FindList::ranked() const {
  std::vector<const Entry*> entries;
  entries.reserve(best_.size());
  for (const auto& [mechanisms, entry] : best_) entries.push_back(&entry);
  std::ranges::sort(entries, [](const Entry* a, const Entry* b) {
    return a->support != b->support ? a->support > b->support : a->order < b->order;
  });
  std::vector<const Find*> out;
  out.reserve(entries.size());
  for (const Entry* one : entries) out.push_back(&one->find);
  return out;
}

}  // namespace orrery::outcomes
