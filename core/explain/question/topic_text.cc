// Parses and formats the argument of `why`. A topic is a noun, which may have an argument and a member, or a name
// that needs no noun: r12, w1, L1, n2, 353. "not", "no" and "still" may come first, because the thing's state already
// says whether the question is why or why not. Only "not n2" differs from "n2".
#include <algorithm>
#include <array>
#include <optional>
#include <span>
#include <vector>

#include "base/strings/excerpt.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "explain/question/question.h"
#include "explain/question/world_facts.h"
#include "explain/trace/event_index.h"
#include "explain/trace/request_text.h"

namespace orrery::explain {
namespace {

using TopicKind = WhyTopic::Kind;
using Words = std::span<const std::string>;

struct Noun {
  std::string_view word;
  TopicKind kind;
  std::string_view usage;  // what may follow the noun
};

// The first noun of each kind is the one that to_text() writes.
constexpr auto kNouns = std::to_array<Noun>({
    {"request", TopicKind::Request, "[r12]"},
    {"watch", TopicKind::Watch, "[NAME]"},
    {"watcher", TopicKind::Watch, "[NAME]"},
    {"event", TopicKind::Watch, "[NAME]"},
    {"key", TopicKind::Key, "KEY [on MEMBER]"},
    {"lease", TopicKind::Lease, "[L1 | ID]"},
    {"entry", TopicKind::Entry, "[INDEX] [on MEMBER]"},
    {"commit", TopicKind::Entry, "[INDEX] [on MEMBER]"},
    {"member", TopicKind::Member, "MEMBER"},
    {"election", TopicKind::Election, "[TERM]"},
    {"leader", TopicKind::Election, "[TERM]"},
    {"compaction", TopicKind::Compaction, "[MEMBER]"},
    {"snapshot", TopicKind::Snapshot, "[MEMBER]"},
    {"size", TopicKind::FileSize, "[MEMBER]"},
    {"panic", TopicKind::Panic, "[MEMBER]"},
    {"violation", TopicKind::Violation, "[INVARIANT]"},
});

constexpr std::string_view kThings =
    "a step number, a request (r12), a watch (w1), a lease (L1), a member (n2, not n2), key KEY, "
    "entry INDEX, leader, compaction, snapshot, size, panic or violation";

const Noun* find_noun(std::string_view word) {
  const auto found = std::ranges::find(kNouns, word, &Noun::word);
  return found == kNouns.end() ? nullptr : &*found;
}

bool is_negation(std::string_view word) {
  return word == "not" || word == "no" || word == "still";
}

// The number after the letter in "n2", "r12" or "L1".
std::optional<std::uint32_t> numbered(std::string_view word, char letter) {
  return word.starts_with(letter) ? whole_number<std::uint32_t>(word.substr(1)) : std::nullopt;
}

// Reads one word, which may be in quotes, with \xNN for any byte. Errors: InvalidArgument.
Result<std::string> take_word(std::string_view& rest) {
  const char quote = rest.front();
  if (quote != '"' && quote != '\'') {
    const std::string_view word = rest.substr(0, rest.find_first_of(" \t"));
    rest.remove_prefix(word.size());
    return std::string(word);
  }
  std::string out;
  for (std::size_t i = 1; i < rest.size(); ++i) {
    if (rest[i] == quote) {
      rest.remove_prefix(i + 1);
      return out;
    }
    if (rest[i] == '\\' && quote == '"' && i + 1 < rest.size()) {
      const auto byte =
          rest[++i] == 'x' ? whole_number<std::uint8_t>(rest.substr(i + 1, 2), 16) : std::nullopt;
      out += byte ? static_cast<char>(*byte) : rest[i];
      if (byte) i += 2;
    } else {
      out += rest[i];
    }
  }
  return fail(Errc::InvalidArgument, text("the quote in {} is not closed", excerpt(rest)));
}

Result<std::vector<std::string>> topic_words(std::string_view rest) {
  std::vector<std::string> out;
  while (!(rest = trimmed(rest)).empty()) {
    auto word = take_word(rest);
    if (!word) return fail(word.error());
    out.push_back(std::move(*word));
  }
  return out;
}

std::string as_word(std::string_view name) {
  const auto is_plain = [](char c) {
    return c > ' ' && c < 0x7f && c != '"' && c != '\'' && c != '\\' && c != '#';
  };
  if (!name.empty() && std::ranges::all_of(name, is_plain)) return std::string(name);
  std::string out = "\"";
  for (const char c : name) {
    out += is_plain(c) || c == ' ' ? std::string(1, c)
                                   : text("\\x{:02x}", static_cast<std::uint8_t>(c));
  }
  return out + "\"";
}

// -- names

// "c2:5" is the fifth call or watch of c2. Unlike r12, it can be written without replaying the run.
std::optional<WhyTopic> of_client(TopicKind kind, std::string_view word) {
  const std::vector<std::string_view> parts = split_fields(word, ":");
  if (parts.size() < 2 || parts.size() > 3) return std::nullopt;
  const auto client = numbered(parts[0], 'c');
  const auto number = whole_number<std::int64_t>(parts[1]);
  const auto step =
      parts.size() == 3 ? whole_number<std::size_t>(parts[2]) : std::optional<std::size_t>(0);
  if (!client || !number || !step) return std::nullopt;
  return WhyTopic{.kind = kind, .step = *step, .client = *client, .number = *number};
}

// The watch with this name or, for an empty one, the last that a user started.
std::optional<WhyTopic> named_watch(const sim::Timeline& timeline, std::string name) {
  for (std::size_t step = timeline.position(); name.empty() && step > 0; --step) {
    const sim::Action action = timeline.action_before(step);
    const auto* submit = get_if<sim::Submit>(&action);
    const auto* begin = submit == nullptr ? nullptr : get_if<client::BeginWatch>(&submit->command);
    if (begin != nullptr) name = begin->name;
  }
  for (const auto& [no, client] : timeline.world().clients()) {
    for (const auto& [number, watch] : client->watches()) {
      if (!name.empty() && watch.name == name) {
        return WhyTopic{
            .kind = TopicKind::Watch, .client = no, .number = static_cast<std::int64_t>(number)};
      }
    }
  }
  return std::nullopt;
}

WhyTopic topic_of(const trace::TracedRequest& request) {
  const auto* revoke =
      trace::message_in<rpc::LeaseRevokeRequest, rpc::LeaseRequest>(request.request);
  if (request.client == 0 && revoke != nullptr)
    return {.kind = TopicKind::Lease, .number = revoke->id.value()};
  return {.kind = request.is_watch ? TopicKind::Watch : TopicKind::Request,
          .step = request.is_external && request.is_watch ? request.first_step : 0,
          .client = request.client,
          .number = static_cast<std::int64_t>(request.call)};
}

Result<WhyTopic> parse_request(const sim::Timeline& timeline, const std::string& name) {
  if (const auto direct = of_client(TopicKind::Request, name)) return *direct;
  const FoundCall last = last_call(timeline.world(), [](const client::Call& call) {
    return call.program == 0 && call.watches_on == 0;
  });
  if (name.empty() && last) {
    return WhyTopic{.kind = TopicKind::Request,
                    .client = last.client,
                    .number = static_cast<std::int64_t>(last.number)};
  }
  trace::EventIndex index;
  index.follow(timeline, timeline.position());
  const std::vector<trace::TracedRequest>& all = index.requests().all();
  if (all.empty()) {
    return fail(Errc::NotFound,
                "no request has been sent up to this step; send one, as in `put hello world`");
  }
  const std::size_t no = name.empty() ? all.size() : trace::request_number(name);
  if (no >= 1 && no <= all.size()) return topic_of(all[no - 1]);
  return fail(Errc::NotFound, text("there is no request {}: the requests up to this step are r1 to "
                                   "r{}, and `events request` lists them",
                                   excerpt(name), all.size()));
}

Result<WhyTopic> parse_watch(const sim::Timeline& timeline, const std::string& name) {
  if (const auto named = named_watch(timeline, name)) return *named;
  if (const auto direct = of_client(TopicKind::Watch, name)) return *direct;
  if (numbered(name, 'r')) return parse_request(timeline, name);
  if (name.empty()) {
    return fail(Errc::NotFound,
                "no watch has been started up to this step; start one, as in `watch hello`");
  }
  return fail(
      Errc::NotFound,
      text("there is no watch {} at this step; `events request` lists the watches", excerpt(name)));
}

Result<WhyTopic> parse_lease(const sim::World& world, const std::string& name) {
  const trace::LeaseNames names(world);
  Result<LeaseId> id =
      fail(Errc::InvalidArgument,
           text("expected a lease such as L1, or its ID in hexadecimal, found {}", excerpt(name)));
  if (name.empty()) {
    const std::uint32_t next = *numbered(names.next_name(), 'L');
    id = names.id_of(text("L{}", std::max(next - 1, 1U)), world);
  } else if (name.starts_with('L')) {
    id = names.id_of(name, world);
  } else if (const auto bits = whole_number<std::uint64_t>(name, 16)) {
    id = LeaseId(static_cast<std::int64_t>(*bits));
  }
  if (!id) return fail(id.error());
  return WhyTopic{.kind = TopicKind::Lease, .number = id->value()};
}

// -- nouns

// Takes "on n2" from the end, or "n2" alone if the noun has no other argument.
std::optional<std::uint32_t> take_member(Words& words, const Noun& noun) {
  if (words.empty() || noun.usage.find("MEMBER") == std::string_view::npos) return std::nullopt;
  const auto member = numbered(words.back(), 'n');
  const bool has_on = words.size() >= 2 && words[words.size() - 2] == "on";
  if (!member || (!has_on && noun.kind == TopicKind::Key)) return std::nullopt;
  words = words.first(words.size() - (has_on ? 2 : 1));
  return member;
}

Result<WhyTopic> parse_noun(const sim::Timeline& timeline, const Noun& noun, Words words) {
  const std::string found = joined(std::vector<std::string>(words.begin(), words.end()), " ");
  const auto malformed = [&] {
    return fail(Errc::InvalidArgument,
                text("expected `why {} {}`{}", noun.word, noun.usage,
                     found.empty() ? "" : text(", found {} after {}", excerpt(found), noun.word)));
  };
  const auto member = take_member(words, noun);
  if (member == 0U) return fail(Errc::NotFound, "there is no member n0: the first one is n1");
  if (words.size() > 1) return malformed();
  const std::string name = words.empty() ? "" : words.front();
  if (noun.kind == TopicKind::Request) return parse_request(timeline, name);
  if (noun.kind == TopicKind::Watch) return parse_watch(timeline, name);
  if (noun.kind == TopicKind::Lease) return parse_lease(timeline.world(), name);
  WhyTopic out{.kind = noun.kind, .member = member.value_or(0)};
  if (noun.kind == TopicKind::Key || noun.kind == TopicKind::Violation) {
    out.name = name;
    if (noun.kind == TopicKind::Key && name.empty()) return malformed();
  } else if (!words.empty()) {
    out.number = whole_number<std::int64_t>(name).value_or(0);
    if (out.number <= 0 || (noun.kind != TopicKind::Entry && noun.kind != TopicKind::Election))
      return malformed();
  }
  if (noun.kind == TopicKind::Member && !member) return malformed();
  return out;
}

// The noun that a name implies, or null.
const Noun* noun_of_name(const sim::Timeline& timeline, const std::string& word) {
  if (numbered(word, 'n')) return find_noun("member");
  if (!word.empty() && named_watch(timeline, word)) return find_noun("watch");
  if (numbered(word, 'r')) return find_noun("request");
  if (numbered(word, 'w')) return find_noun("watch");
  return numbered(word, 'L') || word.starts_with("L-") ? find_noun("lease") : nullptr;
}

}  // namespace

bool is_topic(const sim::Timeline& timeline, std::string_view words) {
  const std::vector<std::string_view> all = split_fields(words);
  if (all.empty() || is_negation(all.front()) || find_noun(all.front()) != nullptr) return true;
  return all.size() == 1 &&
         (whole_number(all.front()) || noun_of_name(timeline, std::string(all.front())) != nullptr);
}

Result<WhyTopic> parse_topic(const sim::Timeline& timeline, std::string_view words) {
  const auto all = topic_words(words);
  if (!all) return fail(all.error());
  if (all->empty()) return WhyTopic{.step = timeline.position()};
  if (const auto step = all->size() == 1 ? whole_number<std::size_t>(all->front()) : std::nullopt)
    return WhyTopic{.step = *step};
  Words rest = *all;
  while (!rest.empty() && is_negation(rest.front())) rest = rest.subspan(1);
  const Noun* noun = rest.empty() ? nullptr : find_noun(rest.front());
  if (noun != nullptr) return parse_noun(timeline, *noun, rest.subspan(1));
  if (rest.size() == 1) noun = noun_of_name(timeline, rest.front());
  if (noun == nullptr)
    return fail(Errc::InvalidArgument, text("expected {}, found {}", kThings, excerpt(words)));
  auto out = parse_noun(timeline, *noun, rest);
  if (out && out->kind == TopicKind::Member && all->front() == "not")
    out->kind = TopicKind::Candidate;
  return out;
}

std::string to_text(const WhyTopic& topic) {
  if (topic.kind == TopicKind::Step) return text("{}", topic.step);
  if (topic.kind == TopicKind::Member) return text("n{}", topic.member);
  if (topic.kind == TopicKind::Candidate) return text("not n{}", topic.member);
  std::string out(std::ranges::find(kNouns, topic.kind, &Noun::kind)->word);
  if (topic.kind == TopicKind::Request || topic.kind == TopicKind::Watch) {
    const bool has_step = topic.kind == TopicKind::Watch && topic.step != 0;
    return text("{} c{}:{}{}", out, topic.client, topic.number,
                has_step ? text(":{}", topic.step) : "");
  }
  if (topic.kind == TopicKind::Lease)
    return text("{} {:x}", out, static_cast<std::uint64_t>(topic.number));
  if (topic.kind == TopicKind::Key || !topic.name.empty()) out += " " + as_word(topic.name);
  const bool has_number = topic.kind == TopicKind::Entry || topic.kind == TopicKind::Election;
  if (has_number && topic.number != 0) out += text(" {}", topic.number);
  const bool has_member = topic.kind != TopicKind::Election && topic.kind != TopicKind::Violation;
  return has_member && topic.member != 0 ? text("{} on n{}", out, topic.member) : out;
}

}  // namespace orrery::explain
