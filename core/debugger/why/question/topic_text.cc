// Parses and formats the forms of `why`. A form is a noun, which may have an argument and a member, or a name that
// needs no noun: r12, w1, L1, n2, 353. Before it, "not", "no" or "still" says what the user expected.
#include <algorithm>
#include <array>
#include <optional>
#include <span>
#include <vector>

#include "base/overloaded.h"
#include "base/strings/excerpt.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "base/utf8.h"
#include "narration/evidence.h"
#include "sim/world_lookups.h"
#include "trace/request_text.h"
#include "why/question/filter_words.h"
#include "why/question/indexed_run.h"
#include "why/question/lock_wait.h"
#include "why/question/question.h"
#include "why/question/world_facts.h"

namespace orrery::explain {
namespace {

using Words = std::span<const std::string>;

enum class Thing : std::uint8_t {
  Request,
  Slow,
  Allowed,
  Watch,
  ReceivedEvent,
  Lock,
  PreviousValue,
  Key,
  Lease,
  Entry,
  Member,
  Leader,
  Election,
  Compaction,
  Snapshot,
  Size,
  Panic,
  Violation
};

struct Noun {
  std::string_view word;
  Thing thing;
  std::string_view usage;  // what may follow the noun
};

constexpr auto kNouns = std::to_array<Noun>({
    {"request", Thing::Request, "[r12]"},
    {"slow", Thing::Slow, "[r12]"},
    {"watch", Thing::Watch, "[NAME]"},
    {"watcher", Thing::Watch, "[NAME]"},
    {"event", Thing::Watch, "[NAME] [for KEY]"},
    {"prev-kv", Thing::PreviousValue, "[NAME] [for KEY]"},
    {"extra-event", Thing::ReceivedEvent, "[NAME] [for KEY]"},
    {"repeated-event", Thing::ReceivedEvent, "[NAME] [for KEY]"},
    {"late-event", Thing::ReceivedEvent, "[NAME] [for KEY]"},
    {"allowed", Thing::Allowed, "[r12]"},
    {"lock", Thing::Lock, "[NAME]"},
    {"holders", Thing::Lock, "[NAME]"},
    {"key", Thing::Key, "KEY [on MEMBER]"},
    {"lease", Thing::Lease, "[L1 | ID]"},
    {"entry", Thing::Entry, "[INDEX] [on MEMBER]"},
    {"commit", Thing::Entry, "[INDEX] [on MEMBER]"},
    {"member", Thing::Member, "MEMBER"},
    {"election", Thing::Election, "[TERM]"},
    {"leader", Thing::Leader, "[TERM]"},
    {"compaction", Thing::Compaction, "[MEMBER]"},
    {"snapshot", Thing::Snapshot, "[MEMBER]"},
    {"size", Thing::Size, "[MEMBER]"},
    {"panic", Thing::Panic, "[MEMBER]"},
    {"violation", Thing::Violation, "[INVARIANT]"},
});

// In the order of EventSurprise.
constexpr auto kSurpriseNouns =
    std::to_array<std::string_view>({"extra-event", "repeated-event", "late-event"});

// The parts of a form, before its names are looked up.
struct TopicForm {
  const Noun* noun = nullptr;  // not state: points into kNouns
  UserExpects expected = UserExpects::Unsaid;
  std::string name = {};
  std::string key = {};
  std::string member = {};  // "n2" or "leader"
  std::string rest = {};    // all that follows the noun
  bool is_malformed = false;
};

constexpr std::string_view kThings =
    "a step number, a request (r12), a watch (w1), a lease (L1), a member (n2, not n2), key KEY, "
    "lock NAME, entry INDEX, leader, compaction, snapshot, size, panic or violation";

const Noun* find_noun(std::string_view word) {
  const auto found = std::ranges::find(kNouns, word, &Noun::word);
  return found == kNouns.end() ? nullptr : &*found;
}

UserExpects expectation_of(std::string_view word) {
  if (word == "not" || word == "no") return UserExpects::Present;
  return word == "still" ? UserExpects::Absent : UserExpects::Unsaid;
}

// The number after the letter in "n2", "r12" or "L1".
std::optional<std::uint32_t> numbered(std::string_view word, char letter) {
  return word.starts_with(letter) ? whole_number<std::uint32_t>(word.substr(1)) : std::nullopt;
}

// Appends what the escape stands for, and returns its length. `escape` begins after the backslash.
std::size_t append_escape(std::string& out, std::string_view escape) {
  constexpr std::string_view kLetters = "ntr";
  const char letter = escape.front();
  const std::size_t digits = letter == 'u' ? 4 : 2;
  const auto code = whole_number<std::uint16_t>(escape.substr(1, digits), 16);
  if (code && escape.size() > digits && (letter == 'x' || letter == 'u')) {
    if (letter == 'u') append_utf8(out, *code);
    if (letter == 'x') out += static_cast<char>(*code);
    return 1 + digits;
  }
  const std::size_t control = kLetters.find(letter);
  out += control == std::string_view::npos ? letter : "\n\t\r"[control];
  return 1;
}

// Reads one word, which may be in quotes, with the escapes that answers print. Errors: InvalidArgument.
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
      i += append_escape(out, rest.substr(i + 1));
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
std::optional<WatchTopic> of_client(std::string_view word) {
  const std::vector<std::string_view> parts = split_fields(word, ":");
  if (parts.size() < 2 || parts.size() > 3) return std::nullopt;
  const auto client = numbered(parts[0], 'c');
  const auto number = whole_number(parts[1]);
  const auto step =
      parts.size() == 3 ? whole_number<std::size_t>(parts[2]) : std::optional<std::size_t>(0);
  if (!client || !number || !step) return std::nullopt;
  return WatchTopic{.client = *client, .watch = *number, .created = *step};
}

// The watch with this name or, for an empty one, the last that a user started.
std::optional<WatchTopic> named_watch(const sim::Timeline& timeline, std::string name) {
  for (std::size_t step = timeline.position(); name.empty() && step > 0; --step) {
    const sim::Action action = timeline.action_before(step);
    if (const auto* begin = sim::submitted<client::BeginWatch>(action)) name = begin->name;
  }
  for (const auto& [no, client] : timeline.world().clients()) {
    for (const auto& [number, watch] : client->watches()) {
      if (!name.empty() && watch.name == name) return WatchTopic{.client = no, .watch = number};
    }
  }
  return std::nullopt;
}

// The latest watch of the program with this name, such as an informer, or of any program if the name is empty.
std::optional<WatchTopic> watch_of_program(const sim::World& world, const std::string& name) {
  std::optional<WatchTopic> out;
  for (const auto& [no, client] : world.clients()) {
    for (const auto& [number, watch] : client->watches()) {
      const client::Program* program = client->programs().find(watch.program);
      if (program != nullptr && (name.empty() || program->name == name))
        out = WatchTopic{.client = no, .watch = number};
    }
  }
  return out;
}

WhyTopic topic_of(const trace::TracedRequest& request) {
  const auto* revoke =
      trace::message_in<rpc::LeaseRevokeRequest, rpc::LeaseRequest>(request.request);
  if (request.client == 0 && revoke != nullptr) return LeaseTopic{revoke->id};
  if (!request.is_watch) return RequestTopic{request.client, request.call};
  return WatchTopic{request.client, request.call, request.is_external ? request.first_step : 0};
}

FoundCall last_call_of_user(const sim::World& world) {
  return last_call(world, [](const client::Call& call) {
    return call.program == 0 && call.login_for_watch == 0;
  });
}

Result<WhyTopic> parse_request(const IndexedRun& run, const std::string& name,
                               const ProgressCallback& progress_callback) {
  if (const auto direct = of_client(name)) return RequestTopic{direct->client, direct->watch};
  const FoundCall last = last_call_of_user(run.timeline.world());
  if (name.empty() && last) return RequestTopic{last.client, last.number};
  const std::span<const trace::TracedRequest> all = run.requests(progress_callback);
  if (!progress_callback.lasts(0, 0)) return question_canceled();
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

Result<WhyTopic> parse_watch(const IndexedRun& run, const std::string& name,
                             const ProgressCallback& progress_callback) {
  if (const auto named = named_watch(run.timeline, name)) return *named;
  if (const auto own = watch_of_program(run.timeline.world(), name)) return *own;
  if (const auto direct = of_client(name)) return *direct;
  if (numbered(name, 'r')) return parse_request(run, name, progress_callback);
  if (name.empty()) {
    return fail(Errc::NotFound,
                "no watch has been started up to this step; start one, as in `watch hello`");
  }
  return fail(
      Errc::NotFound,
      text("there is no watch {} at this step; `events request` lists the watches", excerpt(name)));
}

const client::Program* named_program(const sim::World& world, const std::string& name) {
  for (const auto& [no, client] : world.clients()) {
    if (const client::Program* program = client->find_program(name)) return program;
  }
  return nullptr;
}

Result<WhyTopic> parse_lease(const sim::World& world, const std::string& name) {
  const client::Program* program = named_program(world, name);
  if (const auto* renewer =
          program == nullptr ? nullptr : get_if<client::KeepAlive>(&program->work))
    return LeaseTopic{.id = renewer->lease, .renewer = name};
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
  return LeaseTopic{*id};
}

// -- forms

bool names_member(std::string_view word) {
  return word == "leader" || numbered(word, 'n');
}

// The noun that a name implies, or null.
const Noun* noun_of_name(const sim::Timeline& timeline, const std::string& word) {
  if (numbered(word, 'n')) return find_noun("member");
  if (!word.empty() && named_watch(timeline, word)) return find_noun("watch");
  if (const client::Program* program = named_program(timeline.world(), word)) {
    if (holds_alternative<client::LockHold>(program->work)) return find_noun("lock");
    if (holds_alternative<client::KeepAlive>(program->work)) return find_noun("lease");
    if (watch_of_program(timeline.world(), word)) return find_noun("watch");
  }
  if (numbered(word, 'r')) return find_noun("request");
  if (numbered(word, 'w')) return find_noun("watch");
  return numbered(word, 'L') || word.starts_with("L-") ? find_noun("lease") : nullptr;
}

// Takes "for KEY" or "on n2" from the end, or "n2" alone if the noun has no other argument.
void take_ending(Words& words, TopicForm& form) {
  const std::string_view usage = form.noun->usage;
  const std::string_view marker =
      words.size() >= 2 ? std::string_view(words[words.size() - 2]) : "";
  if (marker == "for" && usage.ends_with(text("[{} KEY]", marker))) {
    form.key = words.back();
    words = words.first(words.size() - 2);
  }
  if (words.empty() || !usage.contains("MEMBER") || !names_member(words.back())) return;
  if (marker != "on" && form.noun->thing == Thing::Key) return;
  form.member = words.back();
  words = words.first(words.size() - (marker == "on" ? 2 : 1));
}

// The form has no noun if the words do not begin like one.
TopicForm form_of(const sim::Timeline& timeline, Words words) {
  TopicForm out;
  for (; !words.empty() && expectation_of(words.front()) != UserExpects::Unsaid;
       words = words.subspan(1))
    out.expected = expectation_of(words.front());
  if (words.empty()) return out;
  out.noun = find_noun(words.front());
  if (out.noun != nullptr) {
    words = words.subspan(1);
  } else if (words.size() == 1) {
    out.noun = noun_of_name(timeline, words.front());
  }
  if (out.noun == nullptr) return out;
  const Thing thing = out.noun->thing;
  if (thing == Thing::Slow && !words.empty() && words.front() == "request")
    words = words.subspan(1);
  out.rest = joined(std::vector<std::string>(words.begin(), words.end()), " ");
  take_ending(words, out);
  if (!words.empty()) out.name = words.front();
  const bool takes_number =
      thing == Thing::Entry || thing == Thing::Leader || thing == Thing::Election;
  const bool has_bad_name = takes_number
                                ? whole_number<std::int64_t>(out.name).value_or(0) <= 0
                                : out.noun->usage.starts_with("[MEMBER") || thing == Thing::Member;
  out.is_malformed = words.size() > 1 || (!words.empty() && has_bad_name) ||
                     (thing == Thing::Key && out.name.empty()) ||
                     (thing == Thing::Member && out.member.empty());
  return out;
}

Result<std::uint32_t> member_of_form(const sim::World& world, const TopicForm& form) {
  if (form.member.empty()) return 0U;
  const std::uint32_t no =
      form.member == "leader" ? sim::leader_number(world) : *numbered(form.member, 'n');
  if (no != 0) return no;
  return fail(Errc::NotFound, form.member == "leader"
                                  ? "there is no leader now; `why no leader` says why"
                                  : "there is no member n0: the first one is n1");
}

// A request's name may turn out to be that of a watch or of a lease's revocation.
Result<WhyTopic> in_form(WhyTopic topic, const TopicForm& form) {
  const Thing thing = form.noun->thing;
  auto* request = get_if<RequestTopic>(&topic);
  const auto* watch = get_if<WatchTopic>(&topic);
  if (thing == Thing::Slow && request != nullptr) return SlowRequestTopic{*request};
  if (thing == Thing::Allowed && request != nullptr) return AllowedRequestTopic{*request};
  if (thing == Thing::ReceivedEvent && watch != nullptr) {
    const auto surprise =
        std::ranges::find(kSurpriseNouns, form.noun->word) - kSurpriseNouns.begin();
    return ReceivedEventTopic{*watch, form.key, static_cast<EventSurprise>(surprise)};
  }
  if (thing == Thing::PreviousValue && watch != nullptr)
    return PreviousValueTopic{*watch, form.key};
  if (watch != nullptr && (form.expected == UserExpects::Present || !form.key.empty()))
    return MissedEventTopic{*watch, form.key};
  if (request != nullptr) request->expected = form.expected;
  auto* lease = get_if<LeaseTopic>(&topic);
  if (lease != nullptr && thing == Thing::Lease) lease->expected = form.expected;
  return topic;
}

// "no leader" expects a leader. "no election" and "still leader" expect the present one to go.
WhyTopic leadership_topic(const TopicForm& form) {
  const Term term(whole_number(form.name).value_or(0));
  const UserExpects stays =
      form.noun->thing == Thing::Election ? UserExpects::Present : UserExpects::Absent;
  if (term == Term(0) && form.expected == stays) return LeaderStayedTopic{};
  return ElectionTopic{term,
                       form.expected == UserExpects::Present ? form.expected : UserExpects::Unsaid};
}

Result<WhyTopic> topic_of_form(const IndexedRun& run, const TopicForm& form,
                               const ProgressCallback& progress_callback) {
  const auto member = member_of_form(run.timeline.world(), form);
  if (!member) return fail(member.error());
  const auto with_form = [&](Result<WhyTopic> topic) {
    return topic ? in_form(*std::move(topic), form) : topic;
  };
  switch (form.noun->thing) {
    case Thing::Request:
    case Thing::Allowed:
    case Thing::Slow: return with_form(parse_request(run, form.name, progress_callback));
    case Thing::Lock: return LockTopic{form.name, form.noun->word == "holders"};
    case Thing::ReceivedEvent:
    case Thing::Watch:
    case Thing::PreviousValue: return with_form(parse_watch(run, form.name, progress_callback));
    case Thing::Lease: return with_form(parse_lease(run.timeline.world(), form.name));
    case Thing::Key: return KeyTopic{form.name, *member, form.expected};
    case Thing::Entry:
      return EntryTopic{Index(whole_number(form.name).value_or(0)), *member, form.expected};
    case Thing::Member: return MemberStateTopic{*member};
    case Thing::Leader:
    case Thing::Election: return leadership_topic(form);
    case Thing::Compaction: return CompactionTopic{*member, form.expected};
    case Thing::Snapshot: return SnapshotTopic{*member, form.expected};
    case Thing::Size: return FileSizeTopic{*member};
    case Thing::Panic: return PanicTopic{*member};
    case Thing::Violation: break;
  }
  return ViolationTopic{form.name};
}

// Whether the word after the noun continues a sentence, as in "watch stopped", and is no name.
bool continues_sentence(const sim::Timeline& timeline, const TopicForm& form) {
  const auto is_letter = [](char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '\'';
  };
  if (form.name.empty() || !std::ranges::all_of(form.name, is_letter)) return false;
  const Thing thing = form.noun->thing;
  if (thing == Thing::Lock) return !contender_named(timeline.world(), form.name);
  if (thing == Thing::Watch || thing == Thing::ReceivedEvent || thing == Thing::PreviousValue)
    return !named_watch(timeline, form.name) && !watch_of_program(timeline.world(), form.name);
  if (thing == Thing::Lease && named_program(timeline.world(), form.name) != nullptr) return false;
  if (thing == Thing::Lease && !has_synonyms(form.name)) return !whole_number(form.name, 16);
  if (thing == Thing::Violation) return false;
  if (thing != Thing::Key) return true;
  const Blob key(form.name);
  return has_synonyms(form.name) && !narration::is_stored_key(timeline.world(), form.name) &&
         !last_call(timeline.world(),
                    [&](const client::Call& call) { return writes_into(call.request, key, {}); });
}

// -- formatting

std::string with_expectation(UserExpects expected, const std::string& form) {
  if (expected == UserExpects::Unsaid) return form;
  return (expected == UserExpects::Present ? "no " : "still ") + form;
}

std::string on_member(const std::string& form, std::uint32_t member) {
  return member == 0 ? form : text("{} on n{}", form, member);
}

std::string request_argument(const RequestTopic& topic, const sim::World& world) {
  const FoundCall last = last_call_of_user(world);
  return last.client == topic.client && last.number == topic.call
             ? ""
             : text(" c{}:{}", topic.client, topic.call);
}

std::string watch_argument(const WatchTopic& topic, const sim::World& world) {
  const client::Client* owner = sim::find_client(world, topic.client);
  const client::Watch* watch =
      owner == nullptr || topic.created != 0 ? nullptr : owner->watches().find(topic.watch);
  // A name that was used twice means its first watch.
  if (watch != nullptr && !watch->name.empty() && owner->find_watch(watch->name) == watch)
    return as_word(watch->name);
  return text("c{}:{}{}", topic.client, topic.watch,
              topic.created == 0 ? "" : text(":{}", topic.created));
}

std::string event_form(std::string_view noun, const WatchTopic& watch, const std::string& key,
                       const sim::World& world) {
  return text("{} {}{}", noun, watch_argument(watch, world),
              key.empty() ? "" : " for " + as_word(key));
}

std::string surprise_form(const ReceivedEventTopic& topic, const sim::World& world) {
  return event_form(kSurpriseNouns.at(static_cast<std::size_t>(topic.surprise)), topic.watch,
                    topic.key, world);
}

std::string lock_form(const LockTopic& topic) {
  return (topic.is_about_holders ? "holders" : "lock") +
         (topic.name.empty() ? "" : " " + as_word(topic.name));
}

std::string lease_form(LeaseId id, const sim::World& world) {
  const std::string name = trace::LeaseNames(world).name_of(id);
  return numbered(name, 'L') ? name : text("lease {:x}", static_cast<std::uint64_t>(id.value()));
}

std::string watch_form(const WatchTopic& topic, const sim::World& world) {
  const std::string name = watch_argument(topic, world);
  return numbered(name, 'w') ? name : "watch " + name;
}

std::string with_number(std::string_view noun, std::uint64_t number) {
  return number == 0 ? std::string(noun) : text("{} {}", noun, number);
}

}  // namespace

std::vector<std::string> topic_nouns() {
  std::vector<std::string> out;
  out.reserve(kNouns.size());
  for (const Noun& noun : kNouns) out.emplace_back(noun.word);
  return out;
}

bool is_topic(const sim::Timeline& timeline, std::string_view words) {
  const auto all = topic_words(words);
  if (!all) {
    const std::vector<std::string_view> fields = split_fields(words);
    return fields.size() == 2 && fields.front() == "key";
  }
  if (all->empty() || (all->size() == 1 && whole_number(all->front()))) return true;
  const TopicForm form = form_of(timeline, *all);
  if (form.noun == nullptr) return false;
  const bool is_quoted = words.contains(form.name + "\"") || words.ends_with(form.name + "'");
  if (form.is_malformed && form.rest.contains(' ')) return false;
  return is_quoted || !continues_sentence(timeline, form);
}

Result<WhyTopic> parse_topic(const IndexedRun& run, std::string_view words,
                             const ProgressCallback& progress_callback) {
  const sim::Timeline& timeline = run.timeline;
  const auto all = topic_words(words);
  if (!all) return fail(all.error());
  if (all->empty()) return StepTopic{timeline.position()};
  if (const auto step = all->size() == 1 ? whole_number<std::size_t>(all->front()) : std::nullopt)
    return StepTopic{*step};
  const TopicForm form = form_of(timeline, *all);
  if (form.noun == nullptr)
    return fail(Errc::InvalidArgument, text("expected {}, found {}", kThings, excerpt(words)));
  if (form.is_malformed) {
    return fail(
        Errc::InvalidArgument,
        text("expected `why {} {}`{}", form.noun->word, form.noun->usage,
             form.rest.empty() ? ""
                               : text(", found {} after {}", excerpt(form.rest), form.noun->word)));
  }
  auto out = topic_of_form(run, form, progress_callback);
  const auto* member = out ? get_if<MemberStateTopic>(&*out) : nullptr;
  if (member == nullptr || all->size() != 2 || form.expected == UserExpects::Unsaid) return out;
  if (form.expected == UserExpects::Present) return CandidateTopic{member->member};
  if (member->member == sim::leader_number(timeline.world()))
    return LeaderStayedTopic{member->member};
  return out;
}

std::string to_text(const WhyTopic& topic, const sim::World& world) {
  return visit(
      Overloaded{
          [](const StepTopic& one) { return text("{}", one.step); },
          [](const ViolationTopic& one) {
            return one.invariant.empty() ? std::string("violation")
                                         : "violation " + as_word(one.invariant);
          },
          [](const PanicTopic& one) { return on_member("panic", one.member); },
          [&](const RequestTopic& one) {
            return with_expectation(one.expected, "request" + request_argument(one, world));
          },
          [&](const SlowRequestTopic& one) {
            return "slow request" + request_argument(one.request, world);
          },
          [&](const WatchTopic& one) { return watch_form(one, world); },
          [&](const MissedEventTopic& one) {
            return event_form("no event", one.watch, one.key, world);
          },
          [&](const PreviousValueTopic& one) {
            return event_form("no prev-kv", one.watch, one.key, world);
          },
          [&](const ReceivedEventTopic& one) { return surprise_form(one, world); },
          [&](const AllowedRequestTopic& one) {
            return "allowed" + request_argument(one.request, world);
          },
          [](const LockTopic& one) { return lock_form(one); },
          [](const KeyTopic& one) {
            return with_expectation(one.expected, on_member("key " + as_word(one.key), one.member));
          },
          [&](const LeaseTopic& one) {
            return with_expectation(one.expected, lease_form(one.id, world));
          },
          [](const CompactionTopic& one) {
            return with_expectation(one.expected, on_member("compaction", one.member));
          },
          [](const FileSizeTopic& one) { return on_member("size", one.member); },
          [](const EntryTopic& one) {
            return with_expectation(one.expected,
                                    on_member(with_number("entry", one.index.value()), one.member));
          },
          [](const SnapshotTopic& one) {
            return with_expectation(one.expected, on_member("snapshot", one.member));
          },
          [](const MemberStateTopic& one) { return text("n{}", one.member); },
          [](const ElectionTopic& one) {
            return with_expectation(
                one.expected,
                with_number(one.term == Term(0) ? "leader" : "election", one.term.value()));
          },
          [](const CandidateTopic& one) { return text("not n{}", one.member); },
          [](const LeaderStayedTopic& one) {
            return one.member == 0 ? std::string("no election") : text("still n{}", one.member);
          },
          [](const ConditionTopic& one) { return one.text; }},
      topic);
}

}  // namespace orrery::explain
