#include "sim/external_node/determinism_check.h"

#include <algorithm>

#include "base/json.h"
#include "base/json_string.h"
#include "base/text.h"

namespace orrery::external_node {
namespace {

bool is_send(const Json& effect) {
  return effect.is_object() && effect.contains("send") && effect.contains("to");
}

// One letter for each reader; neighbours in the order of the readers.
Json in_order(const Json& effects) {
  Json out = Json::array();
  std::size_t begin = 0;
  const auto sort = [&] {
    std::stable_sort(out.begin() + static_cast<std::ptrdiff_t>(begin), out.end(),
                     [](const Json& a, const Json& b) { return a["to"] < b["to"]; });
  };
  for (const Json& effect : effects) {
    if (!is_send(effect)) {
      sort();
      out.push_back(effect);
      begin = out.size();
      continue;
    }
    const Json& to = effect["to"];
    for (const Json& one : to.is_array() ? to : Json::array({to})) {
      out.push_back({{"send", effect["send"]}, {"to", one}});
    }
  }
  sort();
  return out;
}

// Whatever stood in a list is in one order.
Json sorted(const Json& value) {
  if (!value.is_structured()) return value;
  Json out = value;
  for (Json& one : out) one = sorted(one);
  // NOLINTNEXTLINE(modernize-use-ranges): Json's iterators do not model std::random_access_iterator
  if (out.is_array()) std::sort(out.begin(), out.end());
  return out;
}

// Also removes numbers inside strings, so that "n3 waits 170 ms" equals "n3 waits 181 ms".
Json without_numbers(const Json& value) {
  if (value.is_number()) return 0;
  if (value.is_string()) {
    std::string stripped;
    for (const char one : value.get_ref<const std::string&>()) {
      const bool is_digit = one >= '0' && one <= '9';
      if (!is_digit || stripped.empty() || stripped.back() != '0') stripped += is_digit ? '0' : one;
    }
    return stripped;
  }
  Json out = value;
  if (value.is_structured()) {
    for (Json& one : out) one = without_numbers(one);
  }
  return out;
}

// Suggests the usual cause of this kind of nondeterminism.
std::string likely_cause(const Json& before, const Json& now) {
  if (sorted(before) == sorted(now)) {
    return "Only the order differs, which suggests iteration over a set or a map. Sort its "
           "elements";
  }
  if (without_numbers(before) == without_numbers(now)) {
    return "Only a number differs. Look for a random number, a clock other than `now`, or a "
           "counter that `start` does not reset";
  }
  return "Look for a random number, a clock, iteration over a set, or state from before `start`";
}

std::string effect_excerpt(const Json& effects, std::size_t at) {
  constexpr std::size_t kShown = 200;
  if (at >= effects.size()) return "nothing more";
  const std::string whole = json_text(effects[at]);
  return whole.size() <= kShown ? whole : valid_utf8(whole.substr(0, kShown)) + "...";
}

}  // namespace

std::string difference(const std::string& before, const std::string& now) {
  if (before == now) return {};
  const Json a = parse_json(before);
  const Json b = parse_json(now);
  if (!a.is_array() || !b.is_array()) {
    return text("the program is not deterministic: it first replied {}, and on replay {}. {}",
                before, now, likely_cause(a, b));
  }
  const Json first = in_order(a);
  const Json second = in_order(b);
  for (std::size_t i = 0; i < std::max(first.size(), second.size()); ++i) {
    const bool is_same = i < first.size() && i < second.size() && first[i] == second[i];
    if (!is_same) {
      return text("the program is not deterministic: it first replied {}, and on replay {}. {}",
                  effect_excerpt(first, i), effect_excerpt(second, i), likely_cause(first, second));
    }
  }
  return {};
}

}  // namespace orrery::external_node
