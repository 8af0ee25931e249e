#include "debugger/code_outline/marked_conditions.h"

#include <algorithm>
#include <utility>

#include "debugger/code_outline/cpp_tokens.h"

namespace orrery::code_outline {
namespace {

constexpr std::string_view kTrueIf = "True if ";
constexpr std::string_view kGoOnOnlyIf = "Go on only if ";

// The tokens from `begin` up to, but not including, `end`.
struct Expression {
  std::size_t begin = 0;
  std::size_t end = 0;

  bool empty() const { return begin >= end; }
};

std::vector<std::string> backquoted_in(std::string_view comment) {
  std::vector<std::string> out;
  for (std::size_t open = 0; (open = comment.find('`', open)) != std::string_view::npos;) {
    const std::size_t close = std::min(comment.find('`', open + 1), comment.size());
    out.emplace_back(comment.substr(open + 1, close - open - 1));
    open = close + 1;
  }
  return out;
}

std::string opening_sentence(std::string_view comment) {
  std::string out(comment.substr(0, comment.find(". ")));
  if (out.ends_with('.')) out.pop_back();
  std::erase(out, '`');
  return out;
}

std::string as_string_literal(std::string_view text) {
  std::string out = "\"";
  for (const char c : text) out.append(c == '"' || c == '\\' ? "\\" : "").push_back(c);
  return out + "\"";
}

// `function("name", name), ` for each name in backquotes.
std::string calls_with_values(std::string_view function, std::string_view comment) {
  std::string out;
  for (const std::string& name : backquoted_in(comment)) {
    out.append("::orrery::probes::").append(function).append("(").append(as_string_literal(name));
    const bool has_call = name.contains('(');
    out.append(", ").append(has_call ? "::orrery::probes::Unrecorded().gives(" + name + ")" : name);
    out.append("), ");
  }
  return out;
}

class MarkReader {
 public:
  explicit MarkReader(std::string_view text) : text_(text), tokens_(text) {}

  MarkedConditions read() {
    for (std::size_t at = 0; tokens_.is_balanced() && at < tokens_.size(); ++at) {
      const std::string comment = mark_before(at);
      if (comment.starts_with("Bug")) {
        read_bug(at, comment);
      } else if (comment.starts_with(kTrueIf) || comment.starts_with(kGoOnOnlyIf)) {
        read_condition(at, comment);
      } else if (!comment.empty()) {
        complain(at, R"(a /// comment begins with "True if", "Go on only if" or "Bug")");
      }
      if (is_rule_call(at) && at != explained_rule_)
        complain(at, "by_rule() needs a /// comment above its statement that says its condition");
    }
    std::ranges::stable_sort(out_.probes, {}, &Insertion::offset);
    return std::move(out_);
  }

 private:
  void complain(std::size_t at, const char* what) {
    out_.problems.push_back({tokens_.line(at), what});
  }

  // The `///` lines between this token and the one before it, joined.
  std::string mark_before(std::size_t at) {
    std::string comment;
    const std::size_t gap = at == 0 ? 0 : tokens_.end_of(at - 1);
    for (std::size_t offset = gap; offset < tokens_.begin_of(at);) {
      const std::string_view one = text_.substr(offset, length_of_comment(text_.substr(offset)));
      if (one.starts_with("/// ") && at > 0 && text_.find('\n', gap) > offset) {
        complain(at - 1, "a /// comment belongs on the lines above its condition");
      } else if (one.starts_with("/// ")) {
        comment.append(comment.empty() ? "" : " ")
            .append(one.substr(4, one.find_last_not_of(" \r\n") - 3));
      }
      offset += std::max<std::size_t>(one.size(), 1);
    }
    return comment;
  }

  bool is_rule_call(std::size_t at) const {
    return tokens_[at] == "by_rule" && tokens_[at + 2] == "SafetyRule" && tokens_[at + 5] == ",";
  }

  // With one blank wherever the source has any.
  std::string spelling(Expression range) const {
    std::string out;
    for (std::size_t at = range.begin; at < range.end; ++at) {
      if (at > range.begin && tokens_.end_of(at - 1) != tokens_.begin_of(at)) out += ' ';
      out += tokens_[at];
    }
    return out;
  }

  // What the statement tests, returns or names. Empty for any other statement.
  Expression expression_of(std::size_t statement) const {
    if (!tokens_.is_any(statement - 1, {";", "{", "}", ":"})) return {};
    if (tokens_.is_any(statement, {"if", "while"}) && tokens_[statement + 1] == "(") {
      const std::size_t close = tokens_.after(statement + 1) - 1;
      const std::size_t semicolon = tokens_.find(statement + 2, close, {";"});
      const Expression test{semicolon < close ? semicolon + 1 : statement + 2, close};
      return tokens_.find(test.begin, close, {"="}) < close ? Expression() : test;
    }
    const std::size_t end = tokens_.find(statement, tokens_.size(), {";"});
    if (tokens_[statement] == "return") return {statement + 1, end};
    const std::size_t type = tokens_[statement] == "const" ? statement + 1 : statement;
    if (tokens_[type] == "bool" && tokens_[type + 2] == "=") return {type + 3, end};
    return {};
  }

  void read_condition(std::size_t statement, std::string_view comment) {
    const Expression whole = expression_of(statement);
    const bool is_if = tokens_[statement] == "if";
    bool holds_when = comment.starts_with(kTrueIf);
    if (whole.empty() || (!holds_when && !is_if))
      return complain(statement, "the /// comment above this line is attached to no condition");
    comment.remove_prefix(holds_when ? kTrueIf.size() : kGoOnOnlyIf.size());
    MarkedCondition found{opening_sentence(comment), "", tokens_.line(statement),
                          tokens_.line(whole.end)};
    if (is_if) found.outcome_that_branches = holds_when;

    Expression test = whole;
    std::string rule = "{}";
    std::size_t call = whole.begin;
    while (call < whole.end && !is_rule_call(call)) ++call;
    if (call < whole.end) {
      explained_rule_ = call;
      test = {call + 6, tokens_.after(call + 1) - 1};
      rule = "::orrery::SafetyRule::" + std::string(tokens_[call + 4]);
      holds_when = true;
      const bool is_negated = tokens_[call - 1] == "!";
      const bool is_all =
          is_if && call == whole.begin + (is_negated ? 1 : 0) && test.end + 1 == whole.end;
      found.outcome_that_branches = is_all ? std::optional(!is_negated) : std::nullopt;
    }
    found.code = holds_when ? spelling(test) : "!(" + spelling(test) + ")";
    std::erase(found.code, ' ');

    const std::string values = calls_with_values("shown", comment);
    std::string opening = " ::orrery::probes::Evaluation().gives((";
    if (!values.empty())
      opening += "(::orrery::probes::traces_conditions() ? (" + values + "void()) : void()), ";
    out_.probes.push_back({tokens_.begin_of(test.begin), opening + "static_cast<bool>("});
    add_operands(test, false);
    out_.probes.push_back(
        {tokens_.end_of(test.end - 1), ")), " + as_string_literal(found.sentence) + ", " +
                                           std::to_string(found.first_line) +
                                           (holds_when ? ", true, " : ", false, ") + rule + ")"});
    out_.conditions.push_back(std::move(found));
  }

  // The values are evaluated only while the bug is on.
  void read_bug(std::size_t statement, std::string_view comment) {
    Expression test = tokens_[statement] == "if" ? expression_of(statement) : Expression();
    if (tokens_[test.begin] == "!") ++test.begin;
    const std::size_t open = tokens_.find(test.begin, test.end, {"("});
    if (test.empty() || tokens_[open - 1] != "has_bug") {
      return complain(statement,
                      "the /// comment above this line is attached to no `if (has_bug(...))`");
    }
    const std::string values = calls_with_values("bug_value", comment);
    if (values.empty()) return;
    out_.probes.push_back({tokens_.begin_of(test.begin), "("});
    out_.probes.push_back({tokens_.end_of(tokens_.after(open) - 1),
                           " && ::orrery::switches::bug_line_sees({" + values + "}))"});
  }

  // The brackets of a template have no blank before them.
  std::size_t comparison_in(Expression term) const {
    for (std::size_t at = term.begin;; ++at) {
      at = tokens_.find(at, term.end, {"==", "!=", "<", "<=", ">", ">="});
      if (at >= term.end || tokens_.end_of(at - 1) != tokens_.begin_of(at)) return at;
    }
  }

  // A variable or a field, perhaps through calls without arguments: `raft.log.committed()`.
  bool is_name_path(Expression range) const {
    std::size_t at = range.begin;
    while (tokens_.is_word(at)) {
      at += tokens_[at + 1] == "(" && tokens_[at + 2] == ")" ? 3U : 1U;
      if (at >= range.end || !tokens_.is_any(at, {".", "->"})) break;
      ++at;
    }
    return at == range.end;
  }

  // Each operand is recorded where it stands, so that none is evaluated twice, or after a test that protects it failed.
  void add_operands(Expression range, bool is_one_of_several) {
    if (range.empty() || tokens_.find(range.begin, range.end, {"?", ","}) < range.end) return;
    if (const std::size_t joint = tokens_.find(range.begin, range.end, {"&&", "||"});
        joint < range.end) {
      add_operands({range.begin, joint}, true);
      add_operands({joint + 1, range.end}, true);
    } else if (const std::size_t sign = comparison_in(range); sign < range.end) {
      add_operand({range.begin, sign});
      add_operand({sign + 1, range.end});
    } else if (tokens_[range.begin] == "!") {
      add_operands({range.begin + 1, range.end}, is_one_of_several);
    } else if (tokens_[range.begin] == "(" && tokens_.after(range.begin) == range.end) {
      add_operands({range.begin + 1, range.end - 1}, is_one_of_several);
    } else if (!is_name_path(range)) {
      add_arguments(range);
    } else if (is_one_of_several) {
      add_operand(range);
    }
  }

  // Those in any brackets of `range` that are plain names.
  void add_arguments(Expression range) {
    for (std::size_t open = range.begin; open < range.end; open = tokens_.after(open)) {
      if (!tokens_.is_any(open, {"(", "{"}) || tokens_[open - 1] == "]") continue;
      const std::size_t close = tokens_.after(open) - 1;
      for (std::size_t at = open + 1; at < close;) {
        const Expression argument{at, tokens_.find(at, close, {","})};
        if (is_name_path(argument)) add_operand(argument);
        if (tokens_[at] == "{") add_arguments(argument);
        at = argument.end + 1;
      }
    }
  }

  // Literals, constants and enumerators are left out, since their spelling is their value, and so are long expressions.
  void add_operand(Expression range) {
    constexpr std::size_t kLongestName = 48;
    const std::string name = spelling(range);
    const bool begins_like_variable =
        !name.empty() && ((name[0] >= 'a' && name[0] <= 'z') || name[0] == '*');
    const bool is_constant = name.size() > 1 && name[0] == 'k' && name[1] >= 'A' && name[1] <= 'Z';
    if (!begins_like_variable || is_constant || name.size() > kLongestName || name.contains("::") ||
        tokens_.is_any(range.begin, {"nullptr", "true", "false", "this"})) {
      return;
    }
    out_.probes.push_back({tokens_.begin_of(range.begin), " ::orrery::probes::operand(" +
                                                              as_string_literal(name) + ", " +
                                                              std::to_string(range.begin) + ", "});
    out_.probes.push_back({tokens_.end_of(range.end - 1), ")"});
  }

  std::string_view text_;
  CppTokens tokens_;
  MarkedConditions out_;
  std::size_t explained_rule_ = 0;  // the by_rule() of the last comment
};

}  // namespace

MarkedConditions marked_conditions_in(std::string_view text) {
  return MarkReader(text).read();
}

}  // namespace orrery::code_outline
