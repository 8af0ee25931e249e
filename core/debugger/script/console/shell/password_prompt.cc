#include "script/console/shell/password_prompt.h"

#include <algorithm>
#include <string_view>
#include <vector>

#include "base/strings/split.h"
#include "base/text.h"
#include "script/language/text/scanner.h"

namespace orrery::script {
namespace {

constexpr std::string_view kUserFlag = "--user";

bool has_password(const std::string& user) {
  return user.empty() || user.contains(':');
}

std::optional<PasswordPrompt> of_login(const std::vector<Word>& all) {
  for (std::size_t i = 0; i < all.size(); ++i) {
    const Word& word = all[i];
    PasswordPrompt out{.ask = "Password: ", .again = {}, .lead = {}, .owner = {}, .user = {}};
    const std::string equals = text("{}=", kUserFlag);
    if (word.text == kUserFlag && i + 1 < all.size()) {
      out.begin = all[i + 1].offset, out.end = all[i + 1].end;
      out.owner = all[i + 1].text;
    } else if (word.text.starts_with(equals)) {
      out.begin = word.offset, out.end = word.end;
      out.lead = equals, out.owner = word.text.substr(equals.size());
    } else {
      continue;
    }
    if (has_password(out.owner)) return std::nullopt;
    out.user = out.owner;
    out.owner += ':';
    return out;
  }
  return std::nullopt;
}

// The words after `user add` or `user passwd`, without flags.
std::vector<const Word*> positional_arguments(const std::vector<Word>& all) {
  std::vector<const Word*> out;
  bool is_value = false;
  for (const Word& word : all) {
    const bool is_flag = word.text.starts_with("-") && !word.quoted;
    if (!is_flag && !is_value) out.push_back(&word);
    is_value = word.text == kUserFlag || word.text == "--endpoints";
  }
  if (out.size() > 1 && out.front()->text == "as") out.erase(out.begin(), out.begin() + 2);
  if (!out.empty() && out.front()->text == "etcdctl") out.erase(out.begin());
  return out;
}

std::optional<PasswordPrompt> of_new_one(const std::vector<Word>& all) {
  const std::vector<const Word*> words = positional_arguments(all);
  if (words.size() != 3 || words[0]->text != "user") return std::nullopt;
  const bool adds = words[1]->text == "add";
  if (!adds && words[1]->text != "passwd") return std::nullopt;
  const bool says_how = std::ranges::any_of(all, [](const Word& word) {
    return word.text.starts_with("--no-password") || word.text.starts_with("--new-user-password");
  });
  const std::string& name = words[2]->text;
  if (adds && (says_how || has_password(name))) return std::nullopt;
  return PasswordPrompt{.ask = text("Password of {}: ", name),
                        .again = text("Type password of {} again for confirmation: ", name),
                        .begin = words[2]->end,
                        .end = words[2]->end,
                        .lead = adds ? " --new-user-password=" : " ",
                        .owner = {},
                        .user = name};
}

// A transcript does not show what was typed at a prompt, but a later login may.
std::string password_in(std::string_view transcript, const std::string& user) {
  const std::vector<std::string_view> words = split_fields(transcript, " \t\r\n=\"'");
  for (std::size_t i = 1; i < words.size(); ++i) {
    if (words[i - 1] == kUserFlag && words[i].starts_with(user + ":"))
      return std::string(words[i].substr(user.size() + 1));
  }
  return "123";
}

}  // namespace

std::optional<PasswordPrompt> missing_password(const SourceLine& line) {
  const auto all = all_tokens(line);
  if (!all) return std::nullopt;  // its error is the parser's to report
  if (auto login = of_login(*all)) return login;
  return of_new_one(*all);
}

std::string answered_line(const std::string& line, const PasswordPrompt& prompt,
                          const std::string& password) {
  return text("{}{}{}{}", line.substr(0, prompt.begin), prompt.lead,
              word_text(prompt.owner + password), line.substr(prompt.end));
}

std::vector<std::string> assume_passwords(SourceLine& line, std::string_view transcript) {
  std::vector<std::string> out;
  if (Scanner(line).peek() != "etcdctl") return out;
  while (const auto prompt = missing_password(line)) {
    const std::string password = password_in(transcript, prompt->user);
    line.text = answered_line(line.text, *prompt, password);
    out.push_back(prompt->ask + password);
  }
  return out;
}

}  // namespace orrery::script
