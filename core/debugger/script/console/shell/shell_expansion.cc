#include "script/console/shell/shell_expansion.h"

#include <algorithm>
#include <optional>
#include <set>
#include <vector>

#include "base/strings/ascii.h"
#include "base/strings/excerpt.h"
#include "base/text.h"
#include "script/console/shell/shell_input.h"
#include "script/console/shell/shell_text.h"
#include "script/language/text/placeholders.h"
#include "script/language/text/scanner.h"

namespace orrery::script {

namespace {

// The variable that a leading "$" refers to.
struct Reference {
  std::string_view name;   // empty = the "$" is literal
  std::size_t length = 1;  // with the "$" and its braces
};

Reference reference_at(std::string_view text) {
  const bool in_braces = text.size() > 1 && text[1] == '{';
  const std::size_t begin = in_braces ? 2U : 1U;
  const std::size_t length = name_length(text.substr(std::min(begin, text.size())));
  const std::size_t end = begin + length;
  if (length == 0 || (in_braces && (end == text.size() || text[end] != '}'))) return {};
  return {.name = text.substr(begin, length), .length = end + (in_braces ? 1 : 0)};
}

bool is_one_of(char c, std::string_view all) {
  return all.contains(c);
}

// Whether the word at the start of the text, which begins with "{", has a list "{a,b}" or a sequence "{1..3}".
bool is_brace_expansion(std::string_view text, bool has_lists) {
  bool has_separator = false;
  for (std::size_t at = 1; at < text.size() && !is_one_of(text[at], " \t\n");) {
    if (text[at] == '}' && has_separator) return true;
    has_separator = has_separator || (has_lists && text[at] == ',') || text.substr(at, 2) == "..";
    at = text.substr(at, 2) == "${"
             ? at + std::max<std::size_t>(reference_at(text.substr(at)).length, 2)
             : behind_shell_token(text, at);
  }
  return false;
}

// A path such as --data-dir ~/etcd is ignored later, but a key or a text must not keep its "~".
bool takes_text(const SourceLine& line) {
  for (Scanner scanner(line); !scanner.at_end();) {
    const std::string_view word = scanner.skip();
    if (is_text_source(word) || word == "put" || word == "get" || word == "del") return true;
    if (word == "watch" || word == "grep" || word == "cut" || word == "awk") return true;
  }
  return false;
}

class Expander {
 public:
  Expander(const SourceLine& line, Quoting quoting, const Variables& variables,
           std::uint32_t members)
      : line_(line), quoting_(quoting), variables_(variables), members_(members) {}

  Result<SourceLine> run() {
    while (at_ < line_.text.size()) {
      if (quote_ == '\0' && begins_word(line_.text, at_)) begin_word();
      if (const auto taken = take(); !taken) return fail(taken.error());
    }
    return SourceLine{line_.file, line_.number, std::move(out_)};
  }

 private:
  std::string_view rest() const { return std::string_view(line_.text).substr(at_); }
  bool is_one_word() const { return quoting_ == Quoting::HereString || !assigning_.empty(); }

  void begin_word() {
    if (is_one_of(rest()[0], " \t\n")) return;
    if (!assigning_.empty()) assigned_.insert(assigning_);
    assigning_ = may_assign_ ? rest().substr(0, assigned_name(rest())) : "";
    const bool is_export = may_assign_ && rest().starts_with("export ");
    exports_ = exports_ || is_export;
    may_assign_ = is_export || !assigning_.empty();
    follows_flag_ = is_flag_;
    is_flag_ = rest().starts_with("--") && !Scanner(line_, at_).peek().contains('=');
  }

  Result<void> take() {
    const char c = rest()[0];
    if (quote_ != '\'' && is_unsupported()) {
      return fail_at(line_.place(at_),
                     text("the shell expansion in {} is not supported; put it in single quotes if "
                          "it is an argument",
                          excerpt(Scanner(line_, at_).peek())));
    }
    if (c == '\\' && quote_ != '\'') {
      take_escape();
      return {};
    }
    if (quote_ == '\0' && rest().starts_with("$'")) return take_ansi_quoted();
    if (c == '$' && quote_ != '\'') return take_variable();
    if (is_quote(c) && (quote_ == '\0' || quote_ == c)) quote_ = quote_ == c ? '\0' : c;
    out_ += c;
    ++at_;
    return {};
  }

  bool is_status() const { return rest().starts_with("$?") && variables_.contains("?"); }

  // Whether a shell would expand what comes next, which is no plain variable: "$1", "${A:-b}", "{1..3}", "~".
  bool is_unsupported() const {
    const std::string_view next = rest();
    const bool is_shells = quoting_ != Quoting::Language;
    if (next[0] == '`') return is_shells;
    if (is_status()) return false;
    if (next[0] == '$' && next.size() > 1) {
      const bool is_special =
          is_one_of(next[1], "?$!#@*({[-") || (next[1] == '"' && quote_ == '\0');
      return reference_at(next).name.empty() && (is_special || is_digit(next[1]));
    }
    if (quote_ != '\0') return false;
    // The assignments after `export` are arguments, so their braces are expanded.
    if (next[0] == '{') return (exports_ || !is_one_word()) && is_brace_expansion(next, is_shells);
    if (!is_shells || !begins_word(line_.text, at_)) return false;
    if (next[0] == '~') {
      return quoting_ == Quoting::HereString || (!follows_flag_ && takes_text(line_));
    }
    return next[0] == '#';  // "#2" is a comment in a shell, and a word in the command language
  }

  void take_escape() {
    const std::string_view pair = rest().substr(0, 2);
    const char c = pair.size() == 2 ? pair[1] : '\\';
    at_ += pair.size();
    const bool is_special = is_one_of(c, quote_ == '"' ? "$`\"\\" : " \"'$&;()|<>*#`\\");
    if (!is_special && quoting_ == Quoting::Language) {
      out_ += pair;
    } else if (!is_special && quote_ == '"') {
      add_text(pair);
    } else {
      add_text({&c, 1});
    }
  }

  Result<void> take_ansi_quoted() {
    const std::size_t end = behind_shell_token(line_.text, at_);
    if (end > line_.text.size())
      return fail_at(line_.place(at_), "this opening quote has no closing '");
    const auto value = unescaped(line_.text.substr(at_ + 2, end - at_ - 3), Escapes::AnsiQuotes);
    if (!value) return fail_at(line_.place(at_), value.error().detail);
    if (value->contains('\0')) return no_zero_byte();
    out_ += quoted(*value);
    at_ = end;
    return {};
  }

  std::unexpected<Error> no_zero_byte() const {
    return fail_at(line_.place(at_), "a shell's argument or variable cannot hold a zero byte");
  }

  Result<void> take_variable() {
    const Reference reference =
        is_status() ? Reference{.name = "?", .length = 2} : reference_at(rest());
    const auto value = reference.name.empty() ? "$" : value_of(reference.name);
    if (!assigning_.empty() && assigned_.contains(reference.name)) {
      return fail_at(line_.place(at_), text("{} is set and used in one command; put ; between the "
                                            "assignments",
                                            reference.name));
    }
    if (!value) {
      return fail_at(line_.place(at_),
                     text("the variable {0} is not set; set it with {0}=...", reference.name));
    }
    if (value->contains('\0')) return no_zero_byte();
    const bool splits = quote_ == '\0' && !is_one_word();
    for (const char& c : *value) {
      if (splits && is_one_of(c, " \t\n")) {
        out_ += ' ';
      } else {
        add_text({&c, 1});
      }
    }
    at_ += reference.length;
    return {};
  }

  // Quotes only what needs it, because a flag that begins with a quote is an argument in the command language.
  void add_text(std::string_view literal) {
    for (const char c : literal) {
      if (quote_ == '"') {
        if (c == '"' || c == '\\') out_ += '\\';
        out_ += c;
      } else if (c == '\'') {
        out_ += R"("'")";
      } else {
        out_ += is_one_of(c, " \t\n\"&;#") ? std::string{'\'', c, '\''} : std::string(1, c);
      }
    }
  }

  std::optional<std::string> value_of(std::string_view name) const {
    const auto known = variables_.find(name);
    if (known != variables_.end()) return known->second;
    // Variables that the documentation defines on an earlier page.
    for (const std::string_view machine : {"HOST_", "NODE"}) {
      if (!name.starts_with(machine)) continue;
      std::string member = "n" + std::string(name.substr(machine.size()));
      if (is_member_name(member)) return member;
    }
    if (name != "ENDPOINTS" && name != "ENDPOINT") return std::nullopt;
    std::vector<std::string> all;
    for (std::uint32_t no = 1; no <= members_; ++no) all.push_back(text("n{}", no));
    return name == "ENDPOINT" ? "n1" : joined(all, ",");
  }

  const SourceLine& line_;
  Quoting quoting_;
  const Variables& variables_;
  std::uint32_t members_;
  std::string out_;
  std::size_t at_ = 0;
  char quote_ = '\0';                             // the one that is open
  bool may_assign_ = quoting_ == Quoting::Shell;  // only assignments have come so far
  std::string_view assigning_;                    // the variable that the current word sets
  std::set<std::string_view> assigned_;           // those that earlier words set
  bool is_flag_ = false;                          // the current word is a flag without "="
  bool follows_flag_ = false;
  bool exports_ = false;
};

}  // namespace

Result<SourceLine> expanded(const SourceLine& line, Quoting quoting, const Variables& variables,
                            std::uint32_t members) {
  return Expander(line, quoting, variables, members).run();
}

bool mentions_variable(std::string_view line, const Variables& variables) {
  for (auto at = line.find('$'); at != std::string_view::npos; at = line.find('$', at + 1)) {
    if (variables.contains(reference_at(line.substr(at)).name)) return true;
  }
  return false;
}

}  // namespace orrery::script
