#include "sim/external_node/reply_parser.h"

#include <algorithm>
#include <array>
#include <span>

#include "base/json.h"
#include "base/json_string.h"
#include "base/strings/split.h"
#include "base/text.h"

namespace orrery::external_node {

using server::ProgramOperation;

namespace {

using Names = std::span<const std::string_view>;

// Suggests the nearest valid name ("; did you mean `send`?"), or lists all of them if none is near.
std::string hint(std::string_view word, Names names) {
  const auto nearest = std::ranges::min_element(
      names, {}, [&](std::string_view name) { return letters_apart(word, name); });
  if (letters_apart(word, *nearest) <= 2) return text("; did you mean `{}`?", *nearest);
  std::string all;
  for (const std::string_view name : names) all += text("{}`{}`", all.empty() ? "" : ", ", name);
  return text("; expected one of the names {}", all);
}

// Quotes a word for an error message, truncating it if it is long.
std::string named(std::string_view word) {
  constexpr std::size_t kShown = 40;
  const std::string whole = valid_utf8(word.substr(0, kShown));
  return text("`{}{}`", whole, word.size() > kShown ? "..." : "");
}

std::string short_text(const Json& value) {
  constexpr std::size_t kShown = 80;
  const std::string whole = json_text(value);
  return whole.size() <= kShown ? whole : valid_utf8(whole.substr(0, kShown)) + "...";
}

// Reads the fields of one effect, and words the error for a field that is invalid.
class Reader {
 public:
  Reader(const Json& effect, std::uint32_t members) : effect_(effect), members_(members) {}

  Result<Effect> read();

 private:
  static constexpr std::array<std::string_view, 10> kEffects{
      "send", "save", "set", "apply", "answer", "refuse", "show", "note", "fail", "trace"};

  // Only the first error is kept.
  void set_error(std::string sentence) {
    if (error_.empty()) error_ = std::move(sentence);
  }

  const Json* find(std::string_view name) const { return json_member(effect_, name); }

  void allow(const Json& object, std::string_view where, Names names) {
    for (const auto& [name, value] : object.items()) {
      if (std::ranges::find(names, name) != names.end()) continue;
      set_error(text("`{}` has no field {}{}", where, named(name), hint(name, names)));
    }
  }

  std::string read_string(const Json& value, std::string_view what) {
    if (value.is_string()) return value.get<std::string>();
    set_error(text("`{}` is {}, but must be a JSON string", what, short_text(value)));
    return {};
  }

  std::uint64_t count(const Json& value, std::string_view what) {
    if (value.is_number_unsigned()) return value.get<std::uint64_t>();
    set_error(text("`{}` is {}, but must be a non-negative integer", what, short_text(value)));
    return 0;
  }

  std::uint32_t member(const Json& value, std::string_view what, bool may_be_nobody) {
    if (value.is_null() && may_be_nobody) return 0;
    for (std::uint32_t no = 1; no <= members_ && value.is_string(); ++no) {
      if (value.get_ref<const std::string&>() == text("n{}", no)) return no;
    }
    const std::string last = members_ > 1 ? text(" to \"n{}\"", members_) : std::string();
    set_error(text("`{}` is {}, but must be the name of a member: \"n1\"{}", what,
                   short_text(value), last));
    return 0;
  }

  ProgramOperation send();
  ProgramOperation save();
  SetTimer set();
  std::int64_t milliseconds(const Json& value);
  ProgramOperation apply();
  ProgramOperation answer();
  ProgramOperation refuse();
  Shown show();
  ProgramFailure sentence(std::string_view effect);
  void read_role(const Json& value, Shown& out);
  std::vector<std::pair<std::uint64_t, std::string>> log(const Json& value);

  const Json& effect_;
  std::uint32_t members_;
  std::string error_;
};

ProgramOperation Reader::send() {
  allow(effect_, "send", std::array<std::string_view, 2>{"send", "to"});
  ProgramOperation out{.kind = ProgramOperation::Kind::Send};
  const Json& body = *find("send");
  out.value = json_text(body);
  const bool has_type = body.is_object() && body.contains("type") && body["type"].is_string();
  out.name = has_type ? body["type"].get<std::string>() : short_text(body);
  const Json* to = find("to");
  if (to == nullptr)
    set_error("`send` needs the field `to`, which names the member that receives the message");
  if (to != nullptr && to->is_array()) {
    for (const Json& one : *to) out.to.push_back(member(one, "to", false));
  } else if (to != nullptr) {
    out.to.push_back(member(*to, "to", false));
  }
  return out;
}

ProgramOperation Reader::save() {
  allow(effect_, "save", std::array<std::string_view, 1>{"save"});
  ProgramOperation out{.kind = ProgramOperation::Kind::Save};
  const Json& all = *find("save");
  if (!all.is_object()) {
    set_error(
        text("`save` is {}, but must be a JSON object such as {{\"term\": 3}}", short_text(all)));
    return out;
  }
  for (const auto& [key, value] : all.items()) {
    out.saves.push_back({.key = key, .value = value.is_null() ? "" : json_text(value)});
  }
  return out;
}

std::int64_t Reader::milliseconds(const Json& value) {
  constexpr std::int64_t kMaxMilliseconds = 1'000'000'000;
  const std::int64_t out = value.is_number() ? value.get<std::int64_t>() : -1;
  if (out < 0 || out > kMaxMilliseconds) {
    set_error(
        text("`ms` is {}, but must be a number of milliseconds, a range such as [150, 300], or "
             "null to cancel the timer",
             short_text(value)));
  }
  return out;
}

SetTimer Reader::set() {
  allow(effect_, "set", std::array<std::string_view, 2>{"set", "ms"});
  SetTimer out{.name = read_string(*find("set"), "set"), .time = {}};
  const Json* time = find("ms");
  if (time == nullptr)
    set_error("`set` needs the field `ms`, which gives the timer's duration in milliseconds");
  if (time == nullptr || time->is_null()) return out;
  if (!time->is_array()) {
    const std::int64_t exact = milliseconds(*time);
    out.time = {exact, exact};
    return out;
  }
  const bool is_pair = time->size() == 2;
  out.time = is_pair ? std::pair(milliseconds((*time)[0]), milliseconds((*time)[1]))
                     : std::pair(std::int64_t{0}, std::int64_t{0});
  if (!is_pair || out.time->first > out.time->second) {
    set_error(
        text("`ms` is {}, but a range must be two numbers with the smaller one first, such as "
             "[150, 300]",
             short_text(*time)));
  }
  return out;
}

ProgramOperation Reader::apply() {
  allow(effect_, "apply", std::array<std::string_view, 2>{"apply", "value"});
  ProgramOperation out{.kind = ProgramOperation::Kind::Apply};
  out.index = count(*find("apply"), "apply");
  if (out.index == 0)
    set_error("`apply` is 0, but must be a log index, and log indexes start at 1");
  const Json* value = find("value");
  out.value = value == nullptr ? "null" : json_text(*value);
  return out;
}

ProgramOperation Reader::answer() {
  allow(effect_, "answer", std::array<std::string_view, 2>{"answer", "value"});
  ProgramOperation out{.kind = ProgramOperation::Kind::Answer};
  out.name = read_string(*find("answer"), "answer");
  const Json* value = find("value");
  out.value = value == nullptr ? "null" : json_text(*value);
  return out;
}

ProgramOperation Reader::refuse() {
  allow(effect_, "refuse", std::array<std::string_view, 3>{"refuse", "why", "ask"});
  ProgramOperation out{.kind = ProgramOperation::Kind::Refuse};
  out.name = read_string(*find("refuse"), "refuse");
  const Json* why = find("why");
  out.value = why == nullptr ? "" : read_string(*why, "why");
  const Json* ask = find("ask");
  const std::uint32_t other = ask == nullptr ? 0 : member(*ask, "ask", true);
  if (other != 0) out.to.push_back(other);
  return out;
}

std::vector<std::pair<std::uint64_t, std::string>> Reader::log(const Json& value) {
  std::vector<std::pair<std::uint64_t, std::string>> out;
  if (!value.is_array())
    set_error(text("`log` is {}, but must be a list of [TERM, VALUE] entries", short_text(value)));
  for (const Json& entry : value.is_array() ? value : Json::array()) {
    const bool is_pair = entry.is_array() && entry.size() == 2 && entry[0].is_number_unsigned();
    if (!is_pair) {
      set_error(text("`log` contains {}, but each entry must have the form [TERM, VALUE]",
                     short_text(entry)));
      break;
    }
    out.emplace_back(entry[0].get<std::uint64_t>(), json_text(entry[1]));
  }
  return out;
}

void Reader::read_role(const Json& value, Shown& out) {
  constexpr std::array<std::string_view, 3> kRoles{"follower", "candidate", "leader"};
  out.role = read_string(value, "role");
  if (std::ranges::find(kRoles, *out.role) == kRoles.end()) {
    set_error(text("there is no role {}{}", named(*out.role), hint(*out.role, kRoles)));
  }
}

Shown Reader::show() {
  allow(effect_, "show", std::array<std::string_view, 1>{"show"});
  Shown out;
  const Json& all = *find("show");
  if (!all.is_object()) {
    set_error(text(R"(`show` is {}, but must be a JSON object such as {{"role": "leader"}})",
                   short_text(all)));
    return out;
  }
  // Any other field is a variable, which the debugger reads from the recorded reply.
  for (const auto& [name, value] : all.items()) {
    if (name == "role") read_role(value, out);
    if (name == "vote") out.vote = member(value, "vote", true);
    if (name == "leader") out.leader = member(value, "leader", true);
    if (name == "term") out.term = count(value, "term");
    if (name == "commit") out.commit = count(value, "commit");
    if (name == "log") out.log = log(value);
    if (name == "from") out.from = std::max<std::uint64_t>(count(value, "from"), 1);
    if (name == "first") out.first = count(value, "first");
    if (name == "snapshot_term") out.snapshot_term = count(value, "snapshot_term");
  }
  return out;
}

ProgramFailure Reader::sentence(std::string_view effect) {
  allow(effect_, effect, std::array<std::string_view, 2>{effect, "at"});
  const Json* at = find("at");
  return {.message = read_string(*find(effect), effect),
          .at = at == nullptr ? "" : read_string(*at, "at")};
}

Result<Effect> Reader::read() {
  if (!effect_.is_object()) {
    return fail(Errc::Syntax,
                text("the program's reply contains {}, but each element of a reply (an effect) "
                     "must be a JSON object such as {{\"note\": \"hello\"}}",
                     short_text(effect_)));
  }
  const auto is_there = [&](std::string_view name) { return effect_.contains(name); };
  // `answer` and `send` cannot appear inside another effect, so the first of these names identifies the effect.
  const auto kind = std::ranges::find_if(kEffects, is_there);
  if (kind == kEffects.end()) {
    const std::string name = effect_.empty() ? std::string() : effect_.begin().key();
    return fail(Errc::Syntax,
                text("the program's reply asks the simulator for the unknown operation {}{}",
                     named(name), hint(name, kEffects)));
  }
  Effect out;
  if (*kind == "send") out = send();
  if (*kind == "save") out = save();
  if (*kind == "set") out = set();
  if (*kind == "apply") out = apply();
  if (*kind == "answer") out = answer();
  if (*kind == "refuse") out = refuse();
  if (*kind == "show") out = show();
  if (*kind == "note") out = ProgramNote{sentence("note").message};
  if (*kind == "fail") out = sentence("fail");
  if (*kind == "trace") out = Shown{};  // it changes nothing in the world
  return error_.empty() ? Result<Effect>(std::move(out)) : fail(Errc::Syntax, error_);
}

}  // namespace

Result<std::vector<Effect>> read_effects(std::string_view line, std::uint32_t members) {
  const Json all = parse_json(line);
  if (!all.is_array()) return fail(Errc::Syntax, "");
  std::vector<Effect> out;
  out.reserve(all.size());
  for (const Json& one : all) {
    if (out.empty() && one.is_object() && one.contains("protocol")) {
      if (one["protocol"] == 1) continue;
      return fail(Errc::Syntax, text("the program uses version {} of the node protocol, but this "
                                     "Orrery supports only version 1",
                                     short_text(one["protocol"])));
    }
    auto effect = Reader(one, members).read();
    if (!effect) return fail(effect.error());
    out.push_back(std::move(*effect));
  }
  return out;
}

}  // namespace orrery::external_node
