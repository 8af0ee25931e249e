#include "sim/linearizability/events.h"

#include <algorithm>
#include <array>
#include <utility>

#include "base/strings/excerpt.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "sim/linearizability/event_lookalikes.h"
#include "sim/linearizability/porcupine.h"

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

// Recognizes Jepsen's earliest logs ("INFO  jepsen.util - "). They give no reason for a failure, and a compare-and-set
// that found another value just repeats its arguments.
bool is_early_log(std::string_view line) {
  constexpr std::string_view kLevel = "INFO";
  if (!line.starts_with(kLevel)) return false;
  line.remove_prefix(kLevel.size());
  line.remove_prefix(std::min(line.find_first_not_of(kBlanks), line.size()));
  return line.starts_with("jepsen.util");
}

// Parses an event such as "3 :invoke :read nil" after any log prefix. Returns nothing for the log's other lines. Sets
// `unread` to what follows the event's value.
Result<std::optional<ClientEvent>> event_of_line(std::string_view line, std::string_view& unread) {
  for (std::size_t at = line.find(':'); at != std::string_view::npos; at = line.find(':', at + 1)) {
    const std::size_t end = std::min(line.find_first_of(kBlanks, at), line.size());
    const auto type = type_of(line.substr(at, end - at));
    const auto process = whole_number<std::int64_t>(last_word(line.substr(0, at)));
    if (!type || !process || at == 0 || !kBlanks.contains(line[at - 1])) {
      continue;
    }
    EdnReader rest(line.substr(end));
    if (rest.peek() != ':') continue;
    const auto what = rest.read();
    if (!what) return fail(what.error());
    ClientEvent out{.type = *type, .process = *process, .what = normalized_name(what->text)};
    out.has_value = rest.peek() != '\0';
    if (!out.has_value) return out;
    auto value = rest.read();
    if (!value) return fail(value.error().code, "cannot parse the operation's value as EDN");
    out.value = std::move(*value);
    out.saw_another = is_early_log(line) && *type == ClientEvent::Type::Fail &&
                      out.value.is_pair() && rest.peek() == '\0';
    unread = rest.rest_of_line();
    return out;
  }
  return std::nullopt;
}

bool has_event_line(std::string_view bytes) {
  while (!bytes.empty()) {
    const std::size_t end = std::min(bytes.find('\n'), bytes.size() - 1);
    const std::string_view line = trimmed(bytes.substr(0, end + 1));
    bytes.remove_prefix(end + 1);
    if (line.empty() || std::string_view("{:\"").contains(line.front())) continue;
    std::string_view unread;
    if (line.find('{') == 1 || line.starts_with("#jepsen")) continue;
    if (event_of_line(line, unread).value_or(std::nullopt)) return true;
  }
  return false;
}

// Accepts 12 and 12.5.
std::optional<std::pair<std::int64_t, std::int64_t>> time_of(std::string_view number) {
  constexpr std::size_t kDigits = 9;
  const std::size_t point = std::min(number.find('.'), number.size());
  std::string fraction(number.substr(std::min(point + 1, number.size())));
  if (fraction.find_first_not_of("0123456789") != std::string::npos) return std::nullopt;
  fraction.resize(kDigits, '0');
  const auto whole = whole_number<std::int64_t>(number.substr(0, point));
  if (!whole) return std::nullopt;
  return std::pair(*whole, leading_number<std::int64_t>(fraction) * (number[0] == '-' ? -1 : 1));
}

// Of two values for one field, either may be the true one.
Result<void> refuse_repeated_fields(const Edn& map) {
  for (std::size_t i = 0; i + 1 < map.items.size(); i += 2) {
    const Edn* const first = map.find(map.items[i].text);
    if (first == nullptr || *first == map.items[i + 1]) continue;
    return fail(Errc::Corrupt,
                text("the event has two values for the field {}", excerpt(map.items[i].text)));
  }
  return {};
}

bool is_of_nemesis(const Edn& map) {
  const Edn* const process = map.find("process");
  return process != nullptr && process->text.contains("nemesis");
}

// A history of one client may leave it unnamed.
Result<void> read_process(const Edn& map, ClientEvent& event) {
  const Edn* const process = map.find("process");
  event.has_process = process != nullptr && process->kind != Edn::Kind::Nil;
  if (!event.has_process) return {};
  const auto number = whole_number<std::int64_t>(process->text);
  if (!number) {
    return fail(Errc::Corrupt, text("expected an integer in the event's :process field, found {}",
                                    excerpt(to_text(*process))));
  }
  event.process = *number;
  return {};
}

// {:process 3, :type :invoke, :f :read, :value nil}
Result<std::optional<ClientEvent>> event_of_map(const Edn& map) {
  const Edn* const type = map.find("type");
  const Edn* const what = map.find("f");
  const Edn* const value = map.find("value");
  if (type == nullptr) {
    if (what == nullptr || map.find("process") == nullptr) return std::nullopt;
    return fail(Errc::Corrupt,
                "the event has no :type field; expected :invoke, :ok, :fail or :info");
  }
  const bool is_of_client = type_of(type->text) && map.find("process") != nullptr;
  if (what == nullptr && value == nullptr && !is_of_client) return std::nullopt;
  constexpr std::size_t kMaxFields = 64;  // the check takes quadratic time
  if (map.items.size() <= 2 * kMaxFields) {
    if (const auto once = refuse_repeated_fields(map); !once) return fail(once.error());
  }
  ClientEvent out;
  if (const auto read = read_process(map, out); !read) return fail(read.error());
  const auto known = type_of(type->text);
  if (!known) {
    return fail(Errc::Corrupt,
                text("expected the event type :invoke, :ok, :fail or :info, found :{}",
                     type->text.substr(0, kExcerpt)));
  }
  out.type = *known;
  out.what = what == nullptr || what->kind == Edn::Kind::Nil ? "txn" : normalized_name(what->text);
  if (out.what.starts_with(':')) out.what.erase(0, 1);
  out.has_value = value != nullptr;
  if (out.has_value) out.value = *value;
  if (const Edn* const key = map.find("key")) out.key = to_text(*key);
  if (const Edn* const time = map.find("time")) out.time = time_of(time->text);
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

// The offset of an event's map that follows a prefix on its line, or npos.
std::size_t offset_of_event_map(std::string_view line) {
  const std::size_t at = line.find('{', 1);
  if (at == std::string_view::npos || resembles_event(line.substr(0, at))) return line.npos;
  const auto map = EdnReader(line.substr(at)).read();
  if (!map) return line.npos;
  const Edn* const type = map->find("type");
  const bool is_event = type != nullptr && type_of(type->text) && map->find("f") != nullptr;
  return is_event || is_porcupine_operation(*map) ? at : line.npos;
}

}  // namespace

EventReader::EventReader(std::string_view bytes) : reader_(bytes), is_log_(has_event_line(bytes)) {}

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
  constexpr std::size_t kMaxNamed = 10;
  for (std::size_t i = 0; i < map.items.size() && ignored_fields_.size() < kMaxNamed; i += 2) {
    const std::string name = normalized_name(map.items[i].text);
    if (std::ranges::find(kKnown, name) == kKnown.end()) ignored_fields_.insert(name);
  }
}

// Skips the bracket that opens or closes a list of events, if one comes next.
bool EventReader::take_list_bracket() {
  const char next = reader_.peek();
  const bool is_in_list = list_end_ != '\0';
  if (is_in_list ? next != list_end_ : !reader_.begins_list_of_maps()) return false;
  const char closing = next == '[' ? ']' : ')';
  list_end_ = is_in_list ? '\0' : closing;
  reader_.take();
  return true;
}

// At equal times invocations precede responses, so that the operations overlap. The list is consumed from the end.
void EventReader::sort_timed() {
  std::ranges::stable_sort(timed_, [](const TimedEvent& a, const TimedEvent& b) {
    return std::pair(a.time, a.event.type) > std::pair(b.time, b.event.type);
  });
}

// Porcupine's operations may stand in any order, so none is returned before the file has ended.
Result<std::optional<ClientEvent>> EventReader::next() {
  while (!has_ended_ && reader_.peek() != '\0') {
    auto found = read_next();
    if (found && *found) has_untimed_ = true;
    if (found && has_untimed_ && !timed_.empty()) {
      return fail(Errc::Corrupt,
                  "the file has both Porcupine operations and Jepsen events, which cannot be put "
                  "in one order; expected one format");
    }
    if (!found || *found) return found;
  }
  if (list_end_ != '\0') return reader_.ends_early(text("expected {}", list_end_));
  if (!std::exchange(has_ended_, true)) sort_timed();
  if (timed_.empty()) return std::nullopt;
  ClientEvent out = std::move(timed_.back().event);
  timed_.pop_back();
  return out;
}

void EventReader::skip(std::size_t line, std::string_view line_text, bool resembles_event) {
  if (skipped_.count++ == 0) skipped_.first = line;
  if (!resembles_event || !skipped_.doubt.empty()) return;
  skipped_.doubt =
      text("line {} resembles an event, but cannot be read as one: {}", line, excerpt(line_text));
}

// A log message may continue on indented lines, as Knossos's analysis does, whose maps repeat earlier events.
bool EventReader::begins_form() {
  if (list_end_ != '\0') return true;
  if (is_log_ && is_in_message_ && reader_.is_indented()) return false;
  const char next = reader_.peek();
  if (next == '{') return true;
  if (next != '#') return reader_.begins_numbered_list();
  // A comment of a shell or Python program is not a tag.
  const std::string_view line = reader_.peek_line();
  const std::size_t after_tag = line.find_first_not_of(' ', line.find_first_of(" {"));
  return line.starts_with("#_") || (after_tag != line.npos && line[after_tag] == '{');
}

// Nothing = what stood there was no event.
Result<std::optional<ClientEvent>> EventReader::read_next() {
  const bool continues = is_log_ && is_in_message_ && reader_.is_indented();
  if (!continues && take_list_bracket()) return std::nullopt;
  const std::size_t line = reader_.line();
  auto event = begins_form() ? read_form(line) : read_line(line);
  if (!event || !*event) return event;
  (*event)->line = line;
  is_in_message_ = false;
  return event;
}

Result<std::optional<ClientEvent>> EventReader::read_line(std::size_t line) {
  const bool continues = is_in_message_ && reader_.is_indented();
  const std::string_view line_text = reader_.peek_line();
  if (const std::size_t at = is_log_ ? line_text.npos : offset_of_event_map(line_text);
      at != line_text.npos) {
    reader_.skip(at);
    return read_form(line);
  }
  std::string_view unread;
  auto event = event_of_line(reader_.rest_of_line(), unread);
  if (!event) odd_line_ = line;
  if (!event || *event) {
    if (resembles_event_line(unread)) skip(line, unread, true);
    return event;
  }
  is_in_message_ = true;
  if (line_text.contains(":nemesis") && !resembles_event(line_text)) return std::nullopt;
  const bool is_analysis = is_log_ && (continues || line_text.contains(":valid?"));
  skip(line, line_text, is_analysis ? resembles_event_line(line_text) : resembles_event(line_text));
  return std::nullopt;
}

Result<std::optional<ClientEvent>> EventReader::read_form(std::size_t line) {
  auto form = reader_.read();
  if (!form) return fail(form.error());
  if (form->kind == Edn::Kind::List) form = map_of_list(std::move(*form));
  const bool has_times = form->find("Call") != nullptr || form->find("Input") != nullptr;
  if (is_porcupine_operation(*form) || (has_times && !timed_.empty())) {
    const auto taken = append_porcupine_events(timed_, *form);
    if (!taken) return fail(taken.error());
    return std::nullopt;
  }
  if (is_of_nemesis(*form)) return std::nullopt;
  auto event = event_of_map(*form);
  if (!event) odd_line_ = line;
  if (event && *event) note_ignored_fields(*form);
  if (event && !*event) {
    const std::string form_text = to_text(*form);
    const bool is_analysis = form->find("valid?") != nullptr;
    skip(line, form_text, !is_analysis && (has_times || map_resembles_event(*form)));
  }
  return event;
}

}  // namespace orrery::linearizability
