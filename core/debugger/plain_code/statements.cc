// Joins the folded lines of a definition into statements, and tidies up what folding has left behind.
#include <algorithm>

#include "base/strings/split.h"
#include "debugger/plain_code/excerpt.h"
#include "debugger/plain_code/source_tokens.h"

namespace orrery::plain_code {
namespace {

bool is_case_label(std::string_view code) {
  return code.starts_with("case ") || code.starts_with("default:");
}

bool is_whole(const Statement& statement) {
  const std::string& code = statement.code;
  if (code.ends_with(" {")) return !code.ends_with("= {") && !code.ends_with("return {");
  if (code.ends_with(':')) return !code.ends_with(" :");
  if (code.ends_with(',')) return !statement.comment.empty();
  if (code.starts_with("for (") && std::ranges::count(code, '(') > std::ranges::count(code, ')'))
    return false;
  return code.ends_with(';') || code.ends_with('}') || code == "{" ||
         (code.starts_with("ORRERY_") && code.ends_with(')'));
}

Statement without_comment(const PlainLine& line) {
  Statement out{line.first_line, line.last_line};
  std::string_view code = line.code;
  const std::vector<SourceToken> tokens = tokens_of(code);
  if (!tokens.empty() && tokens.back().kind == SourceToken::Kind::Comment) {
    out.comment = trimmed(tokens.back().text.substr(2));
    code = code.substr(0, static_cast<std::size_t>(tokens.back().text.data() - code.data()));
  }
  out.code = trimmed(code);
  return out;
}

void append_part(Statement part, Statements& out) {
  if (out.empty() || is_whole(out.back()) || part.code.starts_with('}'))
    return out.push_back(std::move(part));
  Statement& last = out.back();
  const bool hugs = last.code.ends_with('(') || last.code.ends_with('{') ||
                    (part.code.starts_with('.') && !last.code.ends_with(','));
  last.code += (hugs ? "" : " ") + part.code;
  last.last_line = part.last_line;
  last.comment = part.comment;
}

Statements joined_statements(const std::vector<PlainLine>& lines, unsigned first_line) {
  Statements out;
  std::ptrdiff_t open = 0;
  std::string explanation;
  for (const PlainLine& line : lines) {
    if (line.first_line < first_line) continue;
    Statement part = without_comment(line);
    if (part.code.empty()) {
      // A comment with three slashes is for the debugger.
      if (!part.comment.starts_with('/')) explanation += " " + part.comment;
      continue;
    }
    part.explanation = trimmed(explanation);
    explanation.clear();
    const std::vector<SourceToken> tokens = tokens_of(line.code);
    open += std::ranges::count(tokens, "{", &SourceToken::text) -
            std::ranges::count(tokens, "}", &SourceToken::text);
    append_part(std::move(part), out);
    if (open <= 0 && is_whole(out.back())) break;
  }
  return out;
}

void set_depths(Statements& all) {
  std::vector<std::size_t> heads;  // the depths of the open blocks' heads
  std::size_t depth = 0;
  for (Statement& one : all) {
    const bool is_label = is_case_label(one.code) && !heads.empty();
    if (is_label) depth = heads.back() + 1;
    if (one.code.starts_with('}') && !heads.empty()) {
      depth = heads.back();
      heads.pop_back();
    }
    one.depth = depth;
    if (one.code.ends_with('{')) heads.push_back(depth);
    if (one.code.ends_with('{') || is_label) ++depth;
  }
}

// A function named unsafe_... does nothing while all rules are on.
bool is_scaffolding(const Statement& one, const server::Behavior& behavior) {
  const std::string_view callee =
      std::string_view(one.code).substr(0, one.code.find_first_of("( "));
  if (callee.starts_with("unsafe_")) return behavior.omitted_rules.empty();
  return one.code.starts_with("say(") || one.code.starts_with("ORRERY_FIELDS(") ||
         (one.code.starts_with("if (") && one.code.contains(") say("));
}

bool is_plain_if(const Statement& head, const Statement& end) {
  return end.code == "}" && head.code.starts_with("if (") && head.code.ends_with(") {");
}

// `end` closes the block whose head and body are the last statements of `out`.
void close_block(Statement end, Statements& out) {
  const Statement last = out.back();
  // A condition that calls something may have an effect.
  if (is_plain_if(last, end) && std::ranges::count(last.code, '(') == 1) return out.pop_back();
  if (last.code == "} else {") {
    out.pop_back();
  } else if (last.code.ends_with('{')) {
    out.push_back({.code = "// nothing to do"});
  }
  out.push_back(std::move(end));
}

Statements tidy_statements(std::span<const std::string_view> lines, unsigned first_line,
                           const server::Behavior& behavior) {
  Statements out;
  for (Statement& one : joined_statements(
           folded(lines, {.behavior = behavior, .resolves_bugs = true}), first_line)) {
    if (one.code.starts_with('}') && !out.empty()) {
      close_block(std::move(one), out);
    } else if (!is_scaffolding(one, behavior)) {
      out.push_back(std::move(one));
    }
  }
  // An early return is the last statement if the rest is folded away.
  if (out.size() > 3 && out[out.size() - 2].code == "return;") out.erase(out.end() - 2);
  set_depths(out);
  return out;
}

Statements merged_variants(const Statements& before, const Statements& after) {
  Statements out;
  const auto add = [&](Statement one, Statement::Edit edit) {
    one.edit = edit;
    out.push_back(std::move(one));
  };
  auto old = before.begin();
  auto added = after.begin();
  for (auto now = after.begin(); now != after.end(); ++now) {
    const auto same = std::find_if(old, before.end(), [&](const Statement& one) {
      return one.first_line == now->first_line && one.code == now->code;
    });
    if (same == before.end()) continue;
    while (old != same) add(*old++, Statement::Edit::Removed);
    while (added != now) add(*added++, Statement::Edit::Added);
    add(*added++, Statement::Edit::Kept);
    // In one variant, it also stands for the folded lines after it.
    out.back().last_line = std::min(now->last_line, (old++)->last_line);
  }
  while (old != before.end()) add(*old++, Statement::Edit::Removed);
  while (added != after.end()) add(*added++, Statement::Edit::Added);
  return out;
}

// An `if` with one statement loses its braces, which tracing may have needed.
Statements with_short_ifs(const Statements& all) {
  Statements out;
  for (std::size_t at = 0; at < all.size(); ++at) {
    Statement& head = out.emplace_back(all[at]);
    if (at + 2 >= all.size() || !is_plain_if(head, all[at + 2])) continue;
    const Statement& body = all[at + 1];
    if (body.code.starts_with("if (")) continue;
    if (body.first_line == 0 || body.edit != head.edit || all[at + 2].edit != head.edit) continue;
    head.code.replace(head.code.size() - 1, 1, body.code);
    at += 2;
    head.last_line = all[at].last_line;
  }
  return out;
}

// A bug's switch may overwrite what the statement before it has assigned. The faulty code had only the second one.
void replace_overwritten(Statements& all) {
  using enum Statement::Edit;
  for (std::size_t at = 1; at < all.size(); ++at) {
    const std::size_t sign = all[at].code.find(" = ");
    if (all[at].edit != Removed || all[at - 1].edit != Kept || sign == std::string::npos ||
        !all[at - 1].code.starts_with(all[at].code.substr(0, sign + 3))) {
      continue;
    }
    all[at - 1].edit = Added;
    std::swap(all[at - 1], all[at]);
  }
}

}  // namespace

Statements statements_of(std::span<const std::string_view> lines, unsigned first_line,
                         const server::Behavior& behavior) {
  return with_short_ifs(tidy_statements(lines, first_line, behavior));
}

Statements compared(std::span<const std::string_view> lines, unsigned first_line,
                    const server::Behavior& before, const server::Behavior& after) {
  if (before == after) return statements_of(lines, first_line, before);
  Statements out = merged_variants(tidy_statements(lines, first_line, before),
                                   tidy_statements(lines, first_line, after));
  replace_overwritten(out);
  return with_short_ifs(out);
}

}  // namespace orrery::plain_code
