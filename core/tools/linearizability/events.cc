#include "tools/linearizability/events.h"

#include <algorithm>
#include <array>
#include <utility>

#include "base/strings/excerpt.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "tools/linearizability/porcupine.h"

namespace orrery::linearizability {
namespace {

constexpr std::string_view kBlanks = " \t\r";

std::optional<ClientEvent::Type> type_of(std::string_view word) {
  constexpr std::array<std::string_view, 4> kTypes{"invoke", "ok", "fail", "info"};
  word.remove_prefix(std::min(word.find_first_not_of(" :"), word.size()));
  word = word.substr(0, word.find_last_not_of(' ') + 1);
  const std::string small = normalized_name(word);
  const auto found = std::ranges::find(kTypes, small);
  if (found == kTypes.end()) return std::nullopt;
  return static_cast<ClientEvent::Type>(found - kTypes.begin());
}

std::string_view last_word(std::string_view text) {
  const std::size_t end = text.find_last_not_of(kBlanks);
  if (end == std::string_view::npos) return {};
  text = text.substr(0, end + 1);
  const std::size_t blank = text.find_last_of(kBlanks);
  return blank == std::string_view::npos ? text : text.substr(blank + 1);
}

// "INFO  jepsen.util - ": the first logs have no reasons, and repeat the values of a swap that saw another one.
bool is_early_log(std::string_view line) {
  constexpr std::string_view kLevel = "INFO";
  if (!line.starts_with(kLevel)) return false;
  line.remove_prefix(kLevel.size());
  line.remove_prefix(std::min(line.find_first_not_of(kBlanks), line.size()));
  return line.starts_with("jepsen.util");
}

// 3 :invoke :read nil, behind whatever a log writes before it. A log has other lines, too, in anybody's words.
Result<std::optional<ClientEvent>> event_of_line(std::string_view line) {
  for (std::size_t at = line.find(':'); at != std::string_view::npos; at = line.find(':', at + 1)) {
    const std::size_t end = std::min(line.find_first_of(kBlanks, at), line.size());
    const auto type = type_of(line.substr(at, end - at));
    const auto process = whole_number<std::int64_t>(last_word(line.substr(0, at)));
    if (!type || !process || at == 0 || kBlanks.find(line[at - 1]) == std::string_view::npos) {
      continue;
    }
    EdnReader rest(line.substr(end));
    if (rest.peek() != ':') continue;
    const auto what = rest.read();
    if (!what) return fail(what.error());
    ClientEvent out{.type = *type, .process = *process, .what = normalized_name(what->text)};
    if (rest.peek() == '\0') return out;
    auto value = rest.read();
    if (!value) return fail(value.error().code, "cannot parse the operation's value as EDN");
    out.value = std::move(*value);
    out.saw_another = is_early_log(line) && *type == ClientEvent::Type::Fail &&
                      out.value.is_pair() && rest.peek() == '\0';
    return out;
  }
  return std::nullopt;
}

// {:process 3, :type :invoke, :f :read, :value nil}
Result<std::optional<ClientEvent>> event_of_map(const Edn& map) {
  const Edn* const type = map.find("type");
  const Edn* const what = map.find("f");
  const Edn* const value = map.find("value");
  if (type == nullptr || (what == nullptr && value == nullptr)) return std::nullopt;
  ClientEvent out;
  // A history of one client may leave it unnamed.
  const Edn* const process = map.find("process");
  if (process != nullptr && process->kind != Edn::Kind::Nil) {
    // The nemesis's events are not client operations.
    if (process->text.find("nemesis") != std::string::npos) return std::nullopt;
    const auto number = whole_number<std::int64_t>(process->text);
    if (!number) {
      return fail(Errc::Corrupt, text("expected an integer in the event's :process field, found {}",
                                      excerpt(to_text(*process))));
    }
    out.process = *number;
  }
  const auto known = type_of(type->text);
  if (!known) {
    return fail(Errc::Corrupt,
                text("expected the event type :invoke, :ok, :fail or :info, found :{}",
                     type->text.substr(0, kExcerpt)));
  }
  out.type = *known;
  out.what = what == nullptr || what->kind == Edn::Kind::Nil ? "txn" : normalized_name(what->text);
  if (out.what.starts_with(':')) out.what.erase(0, 1);
  if (value != nullptr) out.value = *value;
  if (const Edn* const key = map.find("key")) out.key = to_text(*key);
  return out;
}

// [3 :invoke :read nil], as the first histories had it.
Edn map_of_list(Edn list) {
  constexpr std::array kNames{"process", "type", "f", "value"};
  Edn out{.kind = Edn::Kind::Map, .text = {}, .items = {}};
  for (std::size_t i = 0; i < std::min(kNames.size(), list.items.size()); ++i) {
    out.items.push_back({.kind = Edn::Kind::Keyword, .text = kNames.at(i), .items = {}});
    out.items.push_back(std::move(list.items[i]));
  }
  return out;
}

}  // namespace

std::string normalized_name(std::string_view word) {
  std::string out(word);
  for (char& c : out) {
    if (c >= 'A' && c <= 'Z') c = static_cast<char>(c - 'A' + 'a');
    if (c == '_') c = '-';
  }
  return out;
}

// Jepsen tests attach whatever they like to an event, so an unknown field cannot be an error as it is for Porcupine.
void EventReader::note_ignored_fields(const Edn& map) {
  constexpr std::array<std::string_view, 10> kKnown{
      "process", "type", "f", "value", "key", "time", "index", "error", "exception", "node"};
  constexpr std::size_t kMostNamed = 10;
  for (std::size_t i = 0; i < map.items.size() && ignored_fields_.size() < kMostNamed; i += 2) {
    const std::string name = normalized_name(map.items[i].text);
    if (std::ranges::find(kKnown, name) == kKnown.end()) ignored_fields_.insert(name);
  }
}

// Skips the bracket that opens or closes a list of events, if one comes next.
bool EventReader::take_list_bracket() {
  const char next = reader_.peek();
  const bool is_in_list = list_end_ != '\0';
  if (is_in_list ? next != list_end_ : !reader_.begins_list_of_maps()) return false;
  list_end_ = is_in_list ? '\0' : next == '[' ? ']' : ')';
  reader_.take();
  return true;
}

// {"ClientId":0,"Input":{"Op":1,"Key":"a","Value":"x"},"Call":10,"Output":{"Value":""},"Return":20}, and all behind it.
Result<void> EventReader::take_timed(Edn one) {
  std::vector<TimedEvent> all;
  while (true) {
    const auto taken = append_porcupine_events(all, one);
    if (!taken) return taken;
    // A file may have one list for each client, and their times interleave.
    while (take_list_bracket()) {
    }
    if (reader_.peek() != '{') break;
    auto read = reader_.read();
    if (!read) return fail(read.error());
    one = std::move(*read);
  }
  // At equal times invocations precede responses, so that the operations overlap. The list is consumed from the end.
  std::ranges::stable_sort(all, [](const TimedEvent& a, const TimedEvent& b) {
    return std::pair(a.time, a.event.type) > std::pair(b.time, b.event.type);
  });
  for (TimedEvent& timed : all) timed_.push_back(std::move(timed.event));
  return {};
}

Result<std::optional<ClientEvent>> EventReader::next() {
  while (timed_.empty()) {
    if (reader_.peek() == '\0') {
      if (list_end_ != '\0') return reader_.ends_early(text("expected {}", list_end_));
      return std::nullopt;
    }
    auto found = read_next();
    if (!found || *found) return found;
  }
  ClientEvent out = std::move(timed_.back());
  timed_.pop_back();
  return out;
}

// Nothing = what stood there was no event.
Result<std::optional<ClientEvent>> EventReader::read_next() {
  if (take_list_bracket()) return std::nullopt;
  const char next = reader_.peek();
  const bool is_in_list = list_end_ != '\0';
  const std::size_t line = reader_.line();
  using MaybeEvent = Result<std::optional<ClientEvent>>;
  const auto with_line = [&](MaybeEvent event) {
    if (!event) odd_line_ = line;
    if (event && *event) (*event)->line = line;
    return event;
  };
  const bool is_form = is_in_list || next == '{' || next == '#' || reader_.begins_numbered_list();
  if (!is_form) return with_line(event_of_line(reader_.rest_of_line()));
  auto form = reader_.read();
  if (!form) return fail(form.error());
  if (form->kind == Edn::Kind::List) form = map_of_list(std::move(*form));
  if (is_porcupine_operation(*form)) {
    const auto taken = take_timed(std::move(*form));
    if (!taken) return fail(taken.error());
    return std::nullopt;
  }
  MaybeEvent out = event_of_map(*form);
  if (out && *out) note_ignored_fields(*form);
  return with_line(std::move(out));
}

}  // namespace orrery::linearizability
