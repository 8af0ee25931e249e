#include "anonymize/leak_check.h"

#include <algorithm>
#include <cctype>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "base/digest.h"
#include "base/strings/excerpt.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "script/console/syntax/command_table.h"
#include "script/console/syntax/help.h"

namespace orrery::anonymize {
namespace {

// The shortest string that is searched for in commands and in binary data.
constexpr std::size_t kLeastInCommands = 4;
constexpr std::size_t kLeastInData = 8;

bool is_alphanumeric(char c) {
  return std::isalnum(static_cast<unsigned char>(c)) != 0;
}

// Undoes one level of backslash escapes, as scripts, Go and JSON write them. \u is decoded only for ASCII.
std::string without_escapes(std::string_view text) {
  std::string out;
  for (std::size_t i = 0; i < text.size(); ++i) {
    if (text[i] != '\\' || i + 1 == text.size()) {
      out += text[i];
      continue;
    }
    const char kind = text[++i];
    const std::size_t digits = kind == 'x' ? 2 : 4;
    const auto code = whole_number<unsigned>(text.substr(i + 1, digits), 16);
    if (code && (kind == 'x' || (kind == 'u' && *code < 0x80))) {
      out += static_cast<char>(*code);
      i += digits;
      continue;
    }
    const std::size_t control = std::string_view("ntr").find(kind);
    out += control == std::string_view::npos ? kind : "\n\t\r"[control];
  }
  return out;
}

std::string from_hex_digits(std::string_view digits) {
  std::string out;
  for (std::size_t i = 0; i + 1 < digits.size(); i += 2) {
    const auto byte = whole_number<unsigned>(digits.substr(i, 2), 16);
    if (!byte) return {};
    out += static_cast<char>(*byte);
  }
  return out;
}

// The bytes of every word that can be read as base64 or hexadecimal.
std::string decoded_tokens(std::string_view text) {
  std::string out;
  for (const std::string_view word : split_fields(text, " \t\n\"',:=[]{}()")) {
    if (word.size() < kLeastInData) continue;
    const std::string padded = std::string(word) + std::string((4 - word.size() % 4) % 4, '=');
    out += from_base64(padded).value_or("") + "\n" + from_hex_digits(word) + "\n";
  }
  return out;
}

std::string console_vocabulary() {
  std::string out = script::terms_text();
  for (const script::CommandRow& row : script::command_table()) out += script::help_text(row);
  return out;
}

class LeakSearch {
 public:
  explicit LeakSearch(const Pseudonyms& pseudonyms) {
    for (std::size_t kind = 0; kind < kDatumKinds; ++kind) {
      for (const auto& [original, pseudonym] : pseudonyms.all(static_cast<Datum>(kind))) {
        if (original.size() < kLeastInCommands) continue;
        if (is_distinctive(original)) is_original_.try_emplace(original, true);
        is_original_[pseudonym] = false;
        begins_[slot_of(original)] = true;
        begins_[slot_of(pseudonym)] = true;
      }
    }
  }

  Result<void> check(std::string_view input, std::size_t least, std::string_view place) const {
    auto found = find(input, least);
    if (!found && input.contains('\\')) {
      const std::string plain = without_escapes(input);
      found = find(plain, least);
      if (!found) found = find(without_escapes(plain), least);
    }
    if (!found) found = find(decoded_tokens(input), kLeastInData);
    if (!found) return {};
    return fail(Errc::Internal,
                text("anonymization is incomplete: the original text {} would remain in {}",
                     excerpt(*found), place));
  }

 private:
  using Known = std::map<std::string_view, bool>;
  static constexpr std::size_t kSlots = std::size_t{1} << 22U;

  static std::size_t slot_of(std::string_view text) {
    return digest_bytes(text.substr(0, kLeastInCommands)) % kSlots;
  }

  // Small numbers and binary counters are also in the run's own structure.
  static bool is_distinctive(std::string_view text) {
    const auto zeros = static_cast<std::size_t>(std::ranges::count(text, '\0'));
    const bool is_number = text.find_first_not_of("0123456789") == std::string_view::npos;
    return text.size() - zeros >= (is_number || zeros > 0 ? kLeastInData : kLeastInCommands);
  }

  // The longest original or pseudonym with which `text` begins, or null.
  const Known::value_type* longest_known(std::string_view text) const {
    for (auto next = is_original_.upper_bound(text); next != is_original_.begin();) {
      const Known::value_type& one = *std::prev(next);
      const auto [here, there] = std::ranges::mismatch(one.first, text);
      if (here == one.first.end()) return &one;
      next =
          is_original_.upper_bound(text.substr(0, static_cast<std::size_t>(there - text.begin())));
    }
    return nullptr;
  }

  std::optional<std::string_view> find(std::string_view text, std::size_t least) const {
    for (std::size_t at = 0; at + least <= text.size(); ++at) {
      const auto* known =
          begins_[slot_of(text.substr(at))] ? longest_known(text.substr(at)) : nullptr;
      if (known == nullptr) continue;
      const auto& [found, is_original] = *known;
      const std::size_t end = at + found.size();
      // A long pseudonym contains short words by chance.
      if (!is_original) at = end - 1;
      if (!is_original || found.size() < least) continue;
      const bool is_within_word = (at > 0 && is_alphanumeric(text[at - 1])) ||
                                  (end < text.size() && is_alphanumeric(text[end]));
      if (found.size() < kLeastInData && is_within_word) continue;
      if (!vocabulary_.contains(found)) return found;
    }
    return std::nullopt;
  }

  Known is_original_;  // false for a pseudonym
  // Rules out most positions with one lookup, because a page can hold whole disks.
  std::vector<bool> begins_ = std::vector<bool>(kSlots);
  std::string vocabulary_ = console_vocabulary();
};

// Other actions consist of the simulator's own words, such as "deliver n1->n2 heartbeat#3".
bool carries_data(std::string_view action) {
  const bool is_clients =
      action.size() > 1 && action[0] == 'c' && action[1] >= '0' && action[1] <= '9';
  return is_clients || action.starts_with("install ") || action.starts_with("arrive ") ||
         action.starts_with("reply ");
}

Result<void> check_run(const LeakSearch& search, const script::SavedRun& run) {
  Result<void> clean;
  for (const script::Setting& setting : run.configuration) {
    if (clean) clean = search.check(setting.value, kLeastInData, "the setting " + setting.name);
  }
  for (const script::RecordedCommand& command : run.commands) {
    const std::string place = "the command " + excerpt(command.text);
    if (clean) clean = search.check(command.text, kLeastInCommands, place);
    for (const script::RecordedAction& action : command.actions) {
      if (!clean || !carries_data(action.text)) continue;
      clean = search.check(action.text, kLeastInData, "a step of " + place);
    }
  }
  return clean;
}

}  // namespace

Result<void> check_no_leak(const script::SavedRun& run, std::string_view title,
                           const Pseudonyms& pseudonyms) {
  const LeakSearch search(pseudonyms);
  return search.check(title, kLeastInData, "the title").and_then([&] {
    return check_run(search, run);
  });
}

}  // namespace orrery::anonymize
