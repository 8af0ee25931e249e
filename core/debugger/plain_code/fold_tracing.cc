// Hides the notes that a member writes for the narration, and the by_rule() around a condition while its rule is on.
#include <algorithm>

#include "debugger/plain_code/folded_tokens.h"

namespace orrery::plain_code {
namespace {

// Whether the condition needs the call's parentheses to keep its meaning in the expression around the call.
bool needs_parentheses(const FoldedTokens& tokens, TokenRange call, TokenRange condition) {
  const auto has = [&](std::initializer_list<std::string_view> operators) {
    return tokens.find(condition, operators) != condition.end;
  };
  const auto is_beside = [&](std::initializer_list<std::string_view> operators) {
    const auto is_visible = [&](std::size_t at) {
      return tokens.is_any(at, operators) && !tokens.is_hidden(at);
    };
    return is_visible(call.begin - 1) || is_visible(call.end);
  };
  if (is_beside({"!", "==", "!="})) {
    return has({"?", "||", "&&", "==", "!=", "<", ">", "<=", ">=", "&"});
  }
  if (is_beside({"&&"})) return has({"?", "||"});
  return is_beside({"||", "?"}) && has({"?"});
}

// Turns the only operator of `a == b` into its opposite, so that `!by_rule(X, a == b)` can read `a != b`. Returns
// false for any other condition.
bool negate_comparison(FoldedTokens& tokens, TokenRange condition) {
  const std::initializer_list<std::string_view> operators{"==", "!=", "<",  ">=", ">",
                                                          "<=", "?",  "||", "&&", "&"};
  const std::size_t at = tokens.find(condition, operators);
  if (at == condition.end || tokens.is_any(at, {"?", "||", "&&", "&"}) ||
      tokens.find({at + 1, condition.end}, operators) != condition.end) {
    return false;
  }
  const auto place = std::ranges::find(operators, tokens.text_at(at)) - operators.begin();
  tokens.replace(at, operators.begin()[place ^ 1]);
  return true;
}

// Reduces by_rule(SafetyRule::X, condition) to its condition.
void keep_only_condition(FoldedTokens& tokens, std::size_t name) {
  TokenRange call{name, tokens.after(name + 1)};
  TokenRange condition{name + 6, call.end - 1};
  if (tokens.is_any(call.begin - 1, {"!"}) && negate_comparison(tokens, condition)) {
    tokens.hide({call.begin - 1, condition.begin});
    return tokens.hide({condition.end, call.end});
  }
  if (needs_parentheses(tokens, call, condition)) {
    tokens.hide({name, name + 1});
    tokens.hide({name + 2, condition.begin});
    return;
  }
  if (tokens.is_any(call.begin - 1, {"!"}) && tokens.is_any(condition.begin, {"!"})) {
    --call.begin;
    ++condition.begin;
  }
  tokens.hide({call.begin, condition.begin});
  tokens.hide({condition.end, call.end});
}

// An `if` or a loop goes with its only statement, unless its head calls something or an `else` follows.
void hide_statement(FoldedTokens& tokens, std::size_t begin) {
  if (tokens.is_any(begin - 1, {")"}) && !tokens.is_any(tokens.statement_end(begin), {"else"})) {
    const std::size_t open = tokens[begin - 1].partner;
    const TokenRange head = tokens.inside(open);
    if (tokens.find(head, {"("}) == head.end) begin = open - 1;
  }
  if (tokens.is_in_block(begin)) tokens.hide({begin, tokens.statement_end(begin)});
}

// Hides an `if` that starts by asking whether anyone is tracing.
void hide_tracing_branch(FoldedTokens& tokens, std::size_t name) {
  std::size_t begin = tokens.receiver_of(name);
  if (tokens.is_any(begin - 1, {"!"})) --begin;
  const bool is_decisive = tokens.is_any(tokens.after(name + 1), {")", "&&"});
  if (is_decisive && tokens.is_any(begin - 2, {"if"})) hide_statement(tokens, begin - 2);
}

// A function named note_... only records a note. Hides its definition or a call.
void hide_note_function(FoldedTokens& tokens, std::size_t name) {
  const std::size_t after = tokens.after(name + 1);
  if (!tokens.is_any(name - 1, {"void"})) return hide_statement(tokens, name);
  if (tokens.is_any(after, {"{"}))
    tokens.hide({tokens.comment_above(name - 1), tokens.after(after)});
}

}  // namespace

void fold_tracing(FoldedTokens& tokens) {
  for (std::size_t at = 0; at < tokens.size(); ++at) {
    if (!tokens.is_word(at) || tokens.is_hidden(at) || !tokens.is_any(at + 1, {"("})) continue;
    if (tokens.is_any(at, {"by_rule"}) && tokens.is_any(at + 3, {"::"})) {
      if (!tokens[at].stays_as_written && tokens[at].replacement.empty())
        keep_only_condition(tokens, at);
    } else if (tokens.is_any(at - 1, {"."})) {
      if (tokens.is_any(at, {"note"})) hide_statement(tokens, tokens.receiver_of(at));
      if (tokens.is_any(at, {"noting"})) hide_tracing_branch(tokens, at);
    } else if (tokens.text_at(at).starts_with("note_")) {
      hide_note_function(tokens, at);
    }
  }
}

}  // namespace orrery::plain_code
