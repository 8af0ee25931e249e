// Hides the code that a member does not run because of its switches: has_bug(Bug::X), release_does(Change::X),
// has_correction(Correction::X) and follows(SafetyRule::X). A switch with a known value drops out of its `&&` or `||`.
// If that decides an `if` or a `?:`, only the branch that runs is left.
#include <optional>

#include "base/text.h"
#include "debugger/plain_code/folded_tokens.h"

namespace orrery::plain_code {
namespace {

// An expression whose value follows from a switch.
struct KnownExpression {
  TokenRange range;
  bool value = false;
};

// What folding one switch does.
struct SwitchFold {
  std::vector<TokenRange> hidden = {};  // empty = the switch cannot be folded here
  std::optional<std::size_t> unwrapped = {};
};

// The chain of `&&` and `||` that `operand` is part of.
TokenRange enclosing_chain(const FoldedTokens& tokens, TokenRange operand) {
  std::size_t begin = operand.begin;
  while (begin > 0 &&
         !tokens.is_any(begin - 1, {"(", "{", "[", ",", ";", "=", "?", ":", "return"})) {
    begin = tokens.is_any(begin - 1, {")", "}", "]"}) ? tokens[begin - 1].partner : begin - 1;
  }
  return {begin, tokens.find({operand.end, tokens.size()}, {")", "}", "]", ",", ";", "?", ":"})};
}

// Extends `known` over the operators whose result it decides, such as the `&&` in `false && x`.
KnownExpression widest_known(const FoldedTokens& tokens, KnownExpression known) {
  const auto [begin, end] = known.range;
  if (tokens.is_any(begin - 1, {"!"}))
    return widest_known(tokens, {{begin - 1, end}, !known.value});
  const bool is_grouped = tokens.is_any(begin - 1, {"("}) && tokens.is_any(end, {")"}) &&
                          tokens.is_any(begin - 2, {"(", "!", "&&", "||", "=", "return"});
  if (is_grouped) return widest_known(tokens, {{begin - 1, end + 1}, known.value});
  const auto is_beside = [&](const char* op) {
    return tokens.is_any(known.range.begin - 1, {op}) || tokens.is_any(known.range.end, {op});
  };
  const TokenRange chain = enclosing_chain(tokens, known.range);
  if (!is_beside("&&")) {
    return known.value && is_beside("||") ? widest_known(tokens, {chain, true}) : known;
  }
  if (known.value) return known;
  for (const TokenRange term : tokens.split(chain, "||")) {
    if (term.end >= end) return widest_known(tokens, {term, false});
  }
  return known;
}

// Whether the statement's last action leaves the block that it stands in.
bool always_jumps(const FoldedTokens& tokens, std::size_t statement) {
  if (!tokens.is_any(statement, {"{"})) {
    return tokens.is_any(statement, {"return", "continue", "break"});
  }
  const TokenRange body = tokens.inside(statement);
  bool jumps = false;
  for (std::size_t at = body.begin; at < body.end;) {
    if (!tokens.is_comment(at)) jumps = always_jumps(tokens, at);
    at = tokens.is_comment(at) ? at + 1 : tokens.statement_end(at);
  }
  return jumps;
}

// A comment above a dead branch explains that branch, except for a rule, where it gives the reason for the rule.
SwitchFold fold_if(const FoldedTokens& tokens, KnownExpression condition, bool keeps_comment) {
  const std::size_t begin = condition.range.begin - 2;
  const std::size_t body = condition.range.end + 1;
  const std::size_t body_end = tokens.statement_end(body);
  const std::size_t end = tokens.statement_end(begin);
  const bool is_chained = tokens.is_any(begin - 1, {"else"});
  if (!is_chained && !tokens.is_in_block(begin)) return {};
  if (condition.value) {
    if (is_chained) return {{{begin, body}, {body_end, end}}};
    const std::size_t block_end = tokens.find({end, tokens.size()}, {"}", "case", "default"});
    return {{{begin, body}, {body_end, always_jumps(tokens, body) ? block_end : end}}, body};
  }
  if (is_chained)
    return {{body_end == end ? TokenRange{begin - 1, end} : TokenRange{begin, body_end + 1}}};
  const std::size_t first = keeps_comment ? begin : tokens.comment_above(begin);
  if (body_end == end) return {{{first, end}}};
  return {{{first, body_end + 1}}, body_end + 1};
}

SwitchFold fold_conditional(const FoldedTokens& tokens, KnownExpression condition) {
  const std::size_t question = condition.range.end;
  const std::size_t colon = tokens.find({question + 1, tokens.size()}, {":", "?"});
  if (!tokens.is_any(colon, {":"})) return {};
  if (!condition.value) return {{{condition.range.begin, colon + 1}}};
  const std::size_t end = tokens.find({colon, tokens.size()}, {")", "}", "]", ",", ";"});
  return {{{condition.range.begin, question + 1}, {colon, end}}};
}

SwitchFold fold_of(const FoldedTokens& tokens, KnownExpression call, bool is_rule) {
  const KnownExpression known = widest_known(tokens, call);
  const auto [begin, end] = known.range;
  const char* const neutral_in = known.value ? "&&" : "||";
  if (tokens.is_any(end, {neutral_in})) return {{{begin, end + 1}}};
  if (tokens.is_any(begin - 1, {neutral_in})) return {{{begin - 1, end}}};
  if (tokens.is_any(end, {"?"})) return fold_conditional(tokens, known);
  if (!tokens.is_any(begin - 2, {"if"}) || !tokens.is_any(end, {")"})) return {};
  return fold_if(tokens, known, is_rule);
}

// requires: the tokens from `at` are NAME ( KIND :: ENUMERATOR
std::optional<server::SwitchState> switch_at(const FoldedTokens& tokens, std::size_t at,
                                             const FoldOptions& options) {
  return server::find_switch(options.behavior,
                             text("{}::{}", tokens.text_at(at + 2), tokens.text_at(at + 4)));
}

bool is_switch(const FoldedTokens& tokens, std::size_t at) {
  return tokens.is_any(at, {"has_bug", "release_does", "has_correction", "follows", "by_rule"}) &&
         tokens.is_any(at + 1, {"("}) && tokens.is_any(at + 3, {"::"});
}

// The reader must always see the line that the view points at, a bug that is on, and a rule that is off.
bool must_stay_visible(const FoldedTokens& tokens, std::size_t at, const FoldOptions& options) {
  if (tokens[at].line == options.shown_line) return true;
  if (!is_switch(tokens, at) || tokens.is_any(at, {"release_does", "has_correction"})) return false;
  const auto state = switch_at(tokens, at, options);
  return state && state->is_on == tokens.is_any(at, {"has_bug"});
}

bool may_hide(const FoldedTokens& tokens, const SwitchFold& fold, const FoldOptions& options) {
  for (const TokenRange range : fold.hidden) {
    for (std::size_t at = range.begin; at < range.end; ++at) {
      if (must_stay_visible(tokens, at, options)) return false;
    }
  }
  return !fold.hidden.empty();
}

std::string label_of(std::string_view kind, std::string_view name, bool is_on) {
  if (kind == "Bug") return text("bug {} is off", name);
  if (kind == "SafetyRule") return text("rule {} is on", name);
  if (kind == "Correction") return text("this run was saved before the correction {}", name);
  return text("this release {} {}", is_on ? "has" : "lacks", name);
}

// Leaves no trace of the switch. Where no branch can go, its value takes its place.
void resolve_switch(FoldedTokens& tokens, std::size_t at, bool is_on) {
  // A rule with a condition is that condition while it is on, and true while it is off.
  const bool has_condition = !tokens.is_any(at + 5, {")"});
  if (has_condition && is_on) return;
  const KnownExpression call{{tokens.receiver_of(at), tokens.after(at + 1)},
                             is_on || has_condition};
  const SwitchFold fold = fold_of(tokens, call, false);
  for (const TokenRange range : fold.hidden) tokens.hide(range);
  if (fold.unwrapped) tokens.unwrap(*fold.unwrapped);
  if (!fold.hidden.empty()) return;
  const KnownExpression known = widest_known(tokens, call);
  tokens.hide({known.range.begin + 1, known.range.end});
  tokens.replace(known.range.begin, known.value ? "true" : "false");
}

void fold_switch(FoldedTokens& tokens, std::size_t at, const FoldOptions& options) {
  const std::string_view kind = tokens.text_at(at + 2);
  const std::string_view name = tokens.text_at(at + 4);
  const auto state = switch_at(tokens, at, options);
  if (!state) return;
  if (options.resolves_bugs) return resolve_switch(tokens, at, state->is_on);
  FoldMarker marker{.line = tokens[at].line,
                    .label = label_of(kind, name, state->is_on),
                    .explanation = std::string(state->sentence)};
  if (!state->reference.empty()) marker.explanation += text(" ({})", state->reference);
  const bool is_rule = kind == "SafetyRule";
  if (is_rule && !state->is_on) return tokens.keep_as_written(at);
  if (!tokens.is_any(at + 5, {")"})) return;
  const SwitchFold fold =
      fold_of(tokens, {{tokens.receiver_of(at), at + 6}, state->is_on}, is_rule);
  if (!may_hide(tokens, fold, options)) return;
  // The code before a correction says nothing about etcd, so no marker offers to show it.
  if (kind != "Correction" || !state->is_on) {
    marker.is_open = options.opened.contains(marker.line);
    tokens.mark(at, marker);
    if (marker.is_open) return;
  }
  for (const TokenRange range : fold.hidden) tokens.hide(range);
  if (fold.unwrapped) tokens.unwrap(*fold.unwrapped);
}

}  // namespace

void fold_switches(FoldedTokens& tokens, const FoldOptions& options) {
  for (std::size_t at = 0; at < tokens.size(); ++at) {
    if (is_switch(tokens, at) && !tokens.is_hidden(at)) fold_switch(tokens, at, options);
  }
}

}  // namespace orrery::plain_code
