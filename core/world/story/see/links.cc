// Links that people cut and mend, and what becomes of the network as a whole.
#include <set>

#include "story/finders.h"
#include "story/list_words.h"

namespace orrery::story {
namespace {

using server::Address;

// Whom this member can tell something or hear from, others in between counted.
std::set<std::uint32_t> within_reach(const sim::World& world, std::uint32_t no) {
  std::set<std::uint32_t> out;
  std::vector<std::uint32_t> ahead{no};
  while (!ahead.empty()) {
    const Address here = server::member_address(ahead.back());
    ahead.pop_back();
    if (!out.insert(here.no).second) continue;
    for (std::uint32_t other = 1; other <= world.member_count(); ++other) {
      const Address there = server::member_address(other);
      const bool are_apart =
          world.network().is_cut(here, there) && world.network().is_cut(there, here);
      if (!are_apart) ahead.push_back(other);
    }
  }
  return out;
}

}  // namespace

void tell_link(const Address& from, const Address& to, Values& v) {
  v.set("a", server::to_text(from));
  v.set("b", server::to_text(to));
  for (const Address& end : {from, to}) {
    if (end.kind == Address::Kind::Member) v.about().members.push_back(end.no);
    if (end.kind == Address::Kind::Client) v.about().client = end.no;
  }
}

// The last of the links that held the network together; the smaller part is named.
bool parts_network(const StepScene& s, Values& v) {
  const auto* link = get_if<sim::Cut>(&s.action);
  const bool is_between_members = link != nullptr && link->from.kind == Address::Kind::Member &&
                                  link->to.kind == Address::Kind::Member;
  if (!is_between_members || s.after.member_count() < 3) return false;
  const std::set<std::uint32_t> one = within_reach(s.after, link->from.no);
  if (one.contains(link->to.no)) return false;
  const std::set<std::uint32_t> other = within_reach(s.after, link->to.no);
  std::vector<std::string> names;
  for (const std::uint32_t no : one.size() < other.size() ? one : other) {
    names.push_back(text("n{}", no));
    v.about().members.push_back(no);
  }
  v.set("parted", list_words(names));
  v.set("who", list_words(names) + (names.size() == 1 ? " is" : " are"));
  return true;
}

bool cut_both_ways(const StepScene& s, Values& v) {
  const auto* link = get_if<sim::Cut>(&s.action);
  if (link == nullptr || !s.after.network().is_cut(link->to, link->from)) return false;
  tell_link(link->from, link->to, v);
  return true;
}

bool cut_one_way(const StepScene& s, Values& v) {
  const auto* link = get_if<sim::Cut>(&s.action);
  if (link == nullptr) return false;
  tell_link(link->from, link->to, v);
  return true;
}

bool mends_last(const StepScene& s, Values& v) {
  return s.after.network().cuts().empty() && mended(s, v);
}

bool mended(const StepScene& s, Values& v) {
  const auto* link = get_if<sim::Mend>(&s.action);
  if (link == nullptr || s.after.network().is_cut(link->to, link->from)) return false;
  tell_link(link->from, link->to, v);
  return true;
}

bool mended_one_way(const StepScene& s, Values& v) {
  const auto* link = get_if<sim::Mend>(&s.action);
  if (link == nullptr) return false;
  tell_link(link->from, link->to, v);
  return true;
}

}  // namespace orrery::story
