#include "script/console/show/known_messages.h"

#include <algorithm>
#include <array>
#include <limits>

#include "base/result.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "code_outline/cpp_tokens.h"
#include "script/console/show/etcd_assertions.h"
#include "script/console/show/server_log_messages.h"
#include "source/embedded_sources.h"

namespace orrery::script {
namespace {

constexpr std::string_view kAnything = "...";

// -- The wording of a message

bool is_message_letter(char c) {
  return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') ||
         static_cast<unsigned char>(c) > 0x7f;
}

std::vector<std::string_view> parts_between(std::string_view text, std::string_view separator) {
  std::vector<std::string_view> out;
  for (std::size_t at = text.find(separator); at != std::string_view::npos;
       at = text.find(separator)) {
    out.push_back(text.substr(0, at));
    text.remove_prefix(at + separator.size());
  }
  out.push_back(text);
  return out;
}

// A number, a duration or an ID. The "v3" of "failed to recover v3 backend" is wording.
bool is_value_word(std::string_view word) {
  const bool has_digit = word.find_first_of("0123456789") != std::string_view::npos;
  return has_digit && (word.size() != 2 || word.front() != 'v');
}

// The stretches of fixed words between a pattern's values, in the form of message_words(). A colon ends one too,
// because an error's cause is appended after one.
std::vector<std::string> phrases_in(std::string_view pattern) {
  std::vector<std::string> out;
  const std::string general = without_values(pattern);
  for (const std::string_view part : parts_between(general, kAnything)) {
    for (const std::string_view clause : split_fields(part, ":")) {
      if (std::string words = message_words(clause); words.size() > 1)
        out.push_back(std::move(words));
    }
  }
  return out;
}

std::size_t word_count(std::string_view text) {
  return static_cast<std::size_t>(std::ranges::count(message_words(text), ' ')) - 1;
}

// A format as a pattern, with "..." for each hole.
std::string pattern_of_format(std::string_view format) {
  std::string out;
  while (!format.empty()) {
    const bool is_escaped = format.starts_with("{{") || format.starts_with("}}");
    const bool is_hole = !is_escaped && format.front() == '{';
    out += is_hole ? kAnything : format.substr(0, 1);
    const std::size_t hole_end = std::min(format.find('}'), format.size() - 1) + 1;
    format.remove_prefix(is_hole ? hole_end : 1 + (is_escaped ? 1U : 0U));
  }
  return out;
}

struct PrintableMessage {
  std::string words;  // of the whole format, with a bar for each hole
  std::string head;   // as a pattern, without the fields that follow in JSON
  // It is a literal of the source, which may be printed together with others.
  bool is_fragment = false;
};

PrintableMessage printable_message(std::string_view format, bool is_fragment) {
  std::string pattern = pattern_of_format(format);
  // A literal with a blank at either end is joined to another text there.
  if (pattern.ends_with(' ')) pattern += kAnything;
  if (pattern.starts_with(' ') || pattern.starts_with(':')) pattern.insert(0, kAnything);
  PrintableMessage out{.words = {}, .head = {}, .is_fragment = is_fragment};
  for (const std::string_view part : parts_between(pattern, kAnything))
    out.words += message_words(part) + "|";
  std::string_view head = std::string_view(pattern).substr(0, pattern.find(" {\""));
  while (!head.empty() && !is_message_letter(head.front())) head.remove_prefix(1);
  while (!head.empty() && !is_message_letter(head.back())) head.remove_suffix(1);
  out.head = head;
  const bool is_open = std::ranges::count(head, '(') > std::ranges::count(head, ')');
  if (is_open) out.head += ')';
  return out;
}

// -- Where the messages come from

using PrintableMessages = std::vector<PrintableMessage>;

// Adds the string literals that have several words. With a `call`, only those among its arguments count.
// `suffix` is the format that the call appends to them.
void add_literals(std::string_view source, std::string_view call, PrintableMessages& out,
                  const std::string& suffix = {}) {
  const code_outline::CppTokens tokens(source);
  std::size_t wanted_until = call.empty() ? tokens.size() : 0;
  std::string literal;
  for (std::size_t at = 0; at < tokens.size(); ++at) {
    const bool is_call = tokens[at + 1] == "(";
    if (is_call && tokens[at] == call) wanted_until = std::max(wanted_until, tokens.after(at + 1));
    // These are addressed to Orrery's user and to its developers.
    if (is_call && tokens.is_any(at, {"note", "check"})) at = tokens.after(at + 1) - 1;
    if (at < wanted_until && tokens[at].starts_with('"')) {
      literal += tokens[at].substr(1, tokens[at].size() - 2);
      continue;
    }
    if (literal.contains(' ')) out.push_back(printable_message(literal + suffix, true));
    literal.clear();
  }
}

bool mentions(const debugger::EmbeddedSource& file, std::string_view code) {
  return file.text.contains(code);
}

// A panic's text may be put together anywhere in its file, and may quote an error of the storage.
PrintableMessages log_messages() {
  PrintableMessages out;
  for (const LogMessageRow& row : kLogMessages) out.push_back(printable_message(row.format, false));
  for (const debugger::EmbeddedSource& file : debugger::embedded_sources()) {
    if (file.path.starts_with("sim/external_node/")) continue;
    const bool is_storage =
        std::ranges::any_of(std::array{"/wal/", "/backend/", "/mvcc/", "/disk/"},
                            [&](const char* one) { return file.path.contains(one); });
    if (is_storage || mentions(file, "panic(")) add_literals(file.text, "", out);
    if (mentions(file, "must(")) add_literals(file.text, "must", out, ": {}");
  }
  return out;
}

PrintableMessages assertion_messages() {
  PrintableMessages out;
  for (const std::string_view format : assertion_formats())
    out.push_back(printable_message(format, false));
  return out;
}

PrintableMessages client_errors() {
  PrintableMessages out{printable_message(kContextDeadline, true)};
  for (const std::string_view error : simulated_errors())
    out.push_back(printable_message(error, true));
  for (const debugger::EmbeddedSource& file : debugger::embedded_sources()) {
    if (file.path.starts_with("sim/client/")) {
      add_literals(file.text, "", out);
    } else if (file.path.starts_with("cluster/server/") || file.path.starts_with("cluster/auth/")) {
      add_literals(file.text, "fail", out);
    }
  }
  return out;
}

const PrintableMessages& messages_of(MessageKind kind) {
  static const std::array all{log_messages(), assertion_messages(), client_errors()};
  return all.at(static_cast<std::size_t>(kind));
}

bool has_phrase(const PrintableMessage& message, const std::string& phrase) {
  return message.words.contains(phrase);
}

bool is_in_fragment(MessageKind kind, const std::string& phrase) {
  return std::ranges::any_of(messages_of(kind), [&](const PrintableMessage& one) {
    return one.is_fragment && has_phrase(one, phrase);
  });
}

// How the phrases before a place in a text can end.
enum class PhraseEnd : std::uint8_t { Impossible, AtEnd, AtHole };

// Notes where one fragment can end, if it supplies the phrases from `first` on.
void note_ends(const PrintableMessage& fragment, const std::vector<std::string>& phrases,
               std::size_t first, std::vector<PhraseEnd>& ends) {
  const std::string& words = fragment.words;
  const bool follows_hole = words.contains("|" + phrases[first]);
  const bool fills_hole = ends[first] == PhraseEnd::AtHole && words.starts_with(phrases[first]);
  if (first > 0 && !follows_hole && !fills_hole) return;
  std::size_t at = 0;
  for (std::size_t i = first; i < phrases.size(); ++i) {
    at = words.find(phrases[i], at);
    if (at == std::string::npos) return;
    at += phrases[i].size() - 1;
    const std::size_t bar = words.find(phrases[i] + "|");
    if (bar == std::string::npos && i + 1 < phrases.size()) continue;
    const bool is_last = bar != std::string::npos && bar + phrases[i].size() + 1 == words.size();
    ends[i + 1] = std::max(ends[i + 1], is_last ? PhraseEnd::AtEnd : PhraseEnd::AtHole);
  }
}

// Fragments join only where one of them has a hole. Otherwise any two words of the source would make a message.
bool is_made_of_fragments(MessageKind kind, const std::vector<std::string>& phrases) {
  std::vector ends(phrases.size() + 1, PhraseEnd::Impossible);
  ends.front() = PhraseEnd::AtHole;
  for (std::size_t first = 0; first < phrases.size(); ++first) {
    if (ends[first] == PhraseEnd::Impossible) continue;
    for (const PrintableMessage& one : messages_of(kind)) {
      if (one.is_fragment) note_ends(one, phrases, first, ends);
    }
  }
  return ends.back() != PhraseEnd::Impossible;
}

// How many of the typed words the message has, perhaps with a slip in them.
std::size_t shared_words(const std::vector<std::string_view>& typed, const std::string& message) {
  const std::string words = message_words(message);
  const std::vector<std::string_view> known = split_fields(words);
  return static_cast<std::size_t>(std::ranges::count_if(typed, [&](std::string_view word) {
    return std::ranges::any_of(known, [&](std::string_view one) {
      if (word.size() < 3 || word.size() > 2 * one.size()) return word == one;
      return std::ranges::is_permutation(word, one) ||
             letters_apart(word, one) <= (word.size() + 1) / 5;
    });
  }));
}

}  // namespace

std::string message_words(std::string_view message) {
  std::string out = " ";
  for (const char c : message) {
    if (is_message_letter(c)) out += c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
    if (!is_message_letter(c) && out.back() != ' ') out += ' ';
  }
  return out.back() == ' ' ? out : out + ' ';
}

MessagePattern::MessagePattern(std::string_view text) {
  for (const std::string_view part : parts_between(text, kAnything))
    parts_.push_back(message_words(part));
}

bool MessagePattern::matches(std::string_view words) const {
  for (const std::string& part : parts_) {
    const std::size_t at = words.find(part);
    if (at == std::string_view::npos) return false;
    words.remove_prefix(at + part.size() - 1);
  }
  return true;
}

std::string without_values(std::string_view text) {
  std::string out;
  while (!text.empty()) {
    const auto letters = std::ranges::find_if_not(text, is_message_letter) - text.begin();
    const std::string_view word =
        text.substr(0, std::max<std::size_t>(1, static_cast<std::size_t>(letters)));
    out += is_value_word(word) ? kAnything : word;
    text.remove_prefix(word.size());
  }
  return out;
}

std::vector<std::string_view> simulated_errors() {
  // Members know the cluster's version from their start, a stopping member closes its connections without an answer,
  // and a client that cancels a call does not wait for the member's word on it.
  constexpr std::array kOnlyOnRealEtcd{Errc::NotCapable, Errc::Stopped, Errc::Canceled};
  std::vector<std::string_view> out;
  for (unsigned number = 0; number <= std::numeric_limits<std::uint8_t>::max(); ++number) {
    const auto code = static_cast<Errc>(number);
    if (!wire_text(code).empty() && !std::ranges::contains(kOnlyOnRealEtcd, code))
      out.push_back(wire_text(code));
  }
  return out;
}

bool can_print(MessageKind kind, std::string_view pattern) {
  const std::vector<std::string> phrases = phrases_in(pattern);
  if (phrases.empty()) return message_words(pattern).size() > 1;
  const auto can_fill_a_hole = [&](const std::string& phrase) {
    return kind == MessageKind::Log && word_count(phrase) > 1 &&
           is_in_fragment(MessageKind::ClientError, phrase);
  };
  const auto has_all = [&](const PrintableMessage& message) {
    const bool quotes_errors = has_phrase(message, " error ");
    return !message.is_fragment && std::ranges::all_of(phrases, [&](const std::string& phrase) {
      return has_phrase(message, phrase) || (quotes_errors && can_fill_a_hole(phrase));
    });
  };
  return std::ranges::any_of(messages_of(kind), has_all) || is_made_of_fragments(kind, phrases);
}

std::string message_within(MessageKind kind, std::string_view line) {
  // Any sentence might contain a short fragment by chance.
  constexpr std::size_t kShortestFragment = 4;  // units: words
  const std::string words = message_words(line);
  std::string best;
  for (const PrintableMessage& one : messages_of(kind)) {
    const std::size_t length = word_count(one.head);
    if (length <= word_count(best) || (one.is_fragment && length < kShortestFragment)) continue;
    if (MessagePattern(one.head).matches(words)) best = one.head;
  }
  return best;
}

std::string nearest_message(std::initializer_list<MessageKind> kinds, std::string_view text) {
  constexpr std::size_t kLongestText = 400;
  constexpr std::size_t kConvincing = 5;  // units: words
  const std::string words = message_words(without_values(text.substr(0, kLongestText)));
  const std::vector<std::string_view> typed = split_fields(words);
  std::string best;
  std::size_t most = std::min(typed.size() * 2 / 3, kConvincing - 1);
  for (const MessageKind kind : kinds) {
    for (const PrintableMessage& one : messages_of(kind)) {
      const std::size_t shared = shared_words(typed, one.head);
      if (shared < most || (shared == most && one.head.size() >= best.size())) continue;
      most = shared;
      best = one.head;
    }
  }
  return best;
}

}  // namespace orrery::script
