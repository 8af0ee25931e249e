// Parses expressions by recursive descent, with one function per rule in docs/reference/language.md. A name without
// arguments stays a StateTerm until the type checker resolves it.
#include <algorithm>
#include <utility>

#include "base/strings/excerpt.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "script/language/expression/expression.h"
#include "script/language/expression/expression_check.h"
#include "script/language/expression/expression_lexer.h"
#include "script/language/expression/expression_terms.h"
#include "script/language/text/duration.h"
#include "script/language/text/nesting.h"

namespace orrery::script {

namespace {

// Keeps "1 + 1 + ..." and "n1.a.a..." from overflowing the stack of whatever walks the expression.
constexpr std::size_t kNodesMax = 1000;

class ExpressionParser {
 public:
  explicit ExpressionParser(const Scanner& scanner)
      : line_(scanner.line()), token_(next_token(line_, scanner.offset())) {}

  // root = ["eventually" "within" DURATION [":"]] or
  Result<NodeIndex> root() {
    const std::size_t at = token_.offset;
    if (!take("eventually")) return unless_stray(disjunction());
    if (!take("within")) return expected("\"within\" and a duration");
    const auto within = parse_duration(token_.text);
    if (token_.kind != TokenKind::Duration || !within) return expected("a duration (e.g. 3s)");
    advance();
    take(":");
    const auto body = disjunction();
    if (!body) return body;
    return add(Eventually{.within = *within, .body = *body}, at);
  }

  Expression result() { return std::move(out_); }

  // The offset of the first token after the expression.
  std::size_t offset() const { return token_.offset; }

 private:
  void advance() { token_ = next_token(line_, token_.end); }

  // Matches a keyword or symbol, but not a string literal with the same text.
  bool is(std::string_view word) const {
    return (token_.kind == TokenKind::Name || token_.kind == TokenKind::Symbol) &&
           token_.text == word;
  }

  bool take(std::string_view word) {
    const bool found = is(word);
    if (found) advance();
    return found;
  }

  NodeIndex add(decltype(ExpressionNode::what) what, std::size_t offset) {
    out_.nodes.push_back(
        {.what = std::move(what), .column = static_cast<std::uint32_t>(offset + 1)});
    return out_.root();
  }

  std::unexpected<Error> expected(std::string_view what) const {
    if (token_.kind == TokenKind::Bad && !token_.text.empty()) {
      return fail(Errc::Syntax, token_.text);
    }
    const std::string found =
        token_.kind == TokenKind::End
            ? "the end of the line"
            : excerpt(
                  std::string_view(line_.text)
                      .substr(token_.offset, std::max<std::size_t>(1, token_.end - token_.offset)));
    return fail_at(line_.place(token_.offset), text("expected {}, found {}", what, found));
  }

  // A character outside ASCII that ends an expression early would otherwise be reported as a type error before it.
  Result<NodeIndex> unless_stray(Result<NodeIndex> parsed) const {
    const bool is_stray = token_.kind == TokenKind::Bad && token_.end > token_.offset + 1;
    if (parsed && is_stray) return expected("an operator or the end of the expression");
    return parsed;
  }

  // or = and {"or" and}
  Result<NodeIndex> disjunction() {
    auto left = conjunction();
    while (left && is("or")) left = binary(BinaryOp::Or, *left, &ExpressionParser::conjunction);
    return left;
  }

  // and = not {"and" not}
  Result<NodeIndex> conjunction() {
    auto left = negation();
    while (left && is("and")) left = binary(BinaryOp::And, *left, &ExpressionParser::negation);
    return left;
  }

  Result<NodeIndex> binary(BinaryOp op, NodeIndex left,
                           Result<NodeIndex> (ExpressionParser::*rule)()) {
    const std::size_t at = token_.offset;
    if (out_.nodes.size() > kNodesMax) return expected("a shorter expression");
    advance();
    const auto right = (this->*rule)();
    if (!right) return right;
    return add(Binary{.op = op, .left = left, .right = *right}, at);
  }

  // not = "not" not | ("all" | "any") NAME ["in" sum] ":" or | comparison
  Result<NodeIndex> negation() {
    // Every cycle of the grammar passes through this rule.
    const NestingLevel level(depth_);
    const std::size_t at = token_.offset;
    if (level.is_too_deep()) return nested_too_deeply(line_.place(at), "expressions");
    if (take("not")) {
      const auto operand = negation();
      if (!operand) return operand;
      return add(Unary{.op = UnaryOp::Not, .operand = *operand}, at);
    }
    if (is("all") || is("any")) return quantified();
    return comparison();
  }

  Result<NodeIndex> quantified() {
    const std::size_t at = token_.offset;
    Quantified node{.quantity = is("all") ? Quantity::All : Quantity::Any,
                    .variable = {},
                    .over = {},
                    .body = 0};
    advance();
    if (token_.kind != TokenKind::Name || is_reserved(token_.text)) {
      return expected("a variable name (m)");
    }
    node.variable = token_.text;
    advance();
    if (take("in")) {
      const auto over = sum();
      if (!over) return over;
      node.over = *over;
    }
    if (!take(":")) return expected(node.over ? "\":\"" : R"(":" or "in")");
    const auto body = disjunction();
    if (!body) return body;
    node.body = *body;
    return add(std::move(node), at);
  }

  std::optional<BinaryOp> comparison_op() const {
    for (const BinaryOp op :
         {BinaryOp::Equal, BinaryOp::NotEqual, BinaryOp::Less, BinaryOp::LessEqual,
          BinaryOp::Greater, BinaryOp::GreaterEqual, BinaryOp::In}) {
      if (is(symbol_of(op))) return op;
    }
    return std::nullopt;
  }

  // comparison = sum [("==" | "!=" | "<" | "<=" | ">" | ">=" | "in") sum]
  Result<NodeIndex> comparison() {
    auto left = sum();
    if (!left) return left;
    const auto op = comparison_op();
    if (!op && token_.kind == TokenKind::Bad && line_.text[token_.offset] == '=') {
      return expected("== between the two values to compare");
    }
    if (!op) return left;
    left = binary(*op, *left, &ExpressionParser::sum);
    if (left && comparison_op()) return expected("\"and\" between two comparisons");
    return left;
  }

  // sum = operand {("+" | "-") operand}
  Result<NodeIndex> sum() {
    auto left = operand();
    while (left && (is("+") || is("-"))) {
      const BinaryOp op = is("+") ? BinaryOp::Add : BinaryOp::Subtract;
      left = binary(op, *left, &ExpressionParser::operand);
    }
    return left;
  }

  // operand = ["-"] primary {"." NAME [arguments]} ["@" primary]
  Result<NodeIndex> operand() {
    const std::size_t at = token_.offset;
    const bool is_negated = take("-");
    auto node = primary();
    while (node && is(".")) {
      if (out_.nodes.size() > kNodesMax) return expected("a shorter expression");
      node = member_of(*node);
    }
    if (node && is("@")) node = at_revision(*node);
    if (!node || !is_negated) return node;
    return add(Unary{.op = UnaryOp::Negate, .operand = *node}, at);
  }

  Result<NodeIndex> member_of(NodeIndex subject) {
    advance();
    const std::size_t at = token_.offset;
    if (token_.kind != TokenKind::Name) return expected("a name after the dot, as in n1.applied");
    StateTerm node{.name = token_.text, .arguments = {subject}};
    advance();
    const auto more = arguments();
    if (!more) return fail(more.error());
    node.arguments.insert(node.arguments.end(), more->begin(), more->end());
    return add(std::move(node), at);
  }

  Result<NodeIndex> at_revision(NodeIndex node) {
    if (!holds_alternative<StateTerm>(out_.nodes[node].what)) {
      return expected("a state value before @REVISION, as in hashkv(n1)@7");
    }
    advance();
    // The term is the last node, and must move after its new argument.
    ExpressionNode term = std::move(out_.nodes.back());
    out_.nodes.pop_back();
    const auto revision = primary();
    if (!revision) return revision;
    get<StateTerm>(term.what).arguments.push_back(*revision);
    out_.nodes.push_back(std::move(term));
    return out_.root();
  }

  // arguments = ["(" [or {"," or}] ")"]
  Result<std::vector<NodeIndex>> arguments() {
    if (!take("(")) return std::vector<NodeIndex>{};
    return items(")");
  }

  // requires: the opening bracket was consumed
  Result<std::vector<NodeIndex>> items(std::string_view close) {
    std::vector<NodeIndex> out;
    if (take(close)) return out;
    while (true) {
      const auto item = disjunction();
      if (!item) return fail(item.error());
      out.push_back(*item);
      if (take(close)) return out;
      if (!take(",")) return expected(text("\",\" or {}", quoted(close)));
    }
  }

  // primary = NUMBER | DURATION | TEXT | LINK | "true" | "false" | NAME arguments | "(" or ")" | "{" or "}" | list
  Result<NodeIndex> primary() {
    const Token token = token_;
    switch (token.kind) {
      case TokenKind::Number: return number();
      case TokenKind::Duration: return duration();
      case TokenKind::Text: return literal({.value = Value(token.text)});
      case TokenKind::Link: return literal({.value = Value(token.text), .is_word = true});
      case TokenKind::Name: return name();
      case TokenKind::Symbol:
        if (token.text == "(" || token.text == "[" || token.text == "{") return bracket();
        break;
      case TokenKind::End:
      case TokenKind::Bad: break;
    }
    return expected("a term (e.g. n1.applied), a number, a text or \"(\"");
  }

  Result<NodeIndex> literal(Literal value) {
    const std::size_t at = token_.offset;
    advance();
    return add(std::move(value), at);
  }

  Result<NodeIndex> number() {
    const auto number = whole_number<std::int64_t>(token_.text);
    if (!number) return expected("a number below 9223372036854775808");
    return literal({.value = Value(*number)});
  }

  // "1m30s" is one token: letters and digits.
  Result<NodeIndex> duration() {
    const auto nanos = parse_duration(token_.text);
    if (!nanos) return expected("a number, or a duration (e.g. 3s, 150ms)");
    return literal({.value = Value(nanos->value()), .is_duration = true});
  }

  bool is_value(NodeIndex node) const {
    const auto* held = get_if<Literal>(&out_.nodes[node].what);
    return held != nullptr && !held->is_word;
  }

  Result<NodeIndex> name() {
    const Token token = token_;
    if (token.text == "true" || token.text == "false") {
      return literal({.value = Value(token.text == "true")});
    }
    if (is_reserved(token.text) && token.text != "none")
      return expected("a term (e.g. n1.applied)");
    advance();
    auto more = arguments();
    if (!more) return fail(more.error());
    // Without a member, as in value("hello"), the key is read on the leader.
    const bool begins_with_value = !more->empty() && is_value(more->front());
    if (begins_with_value && is_of_key(token.text)) {
      more->insert(more->begin(), add(StateTerm{.name = "leader", .arguments = {}}, token.offset));
    }
    const bool lacks_member = more->empty() || begins_with_value;
    if (lacks_member && is_of_history(token.text) && find_term(token.text)->result == kBoolean)
      return of_any_member(token, std::move(*more));
    return add(StateTerm{.name = token.text, .arguments = std::move(*more)}, token.offset);
  }

  // logged("text") is short for `any m: m.logged("text")`.
  Result<NodeIndex> of_any_member(const Token& term, std::vector<NodeIndex> arguments) {
    arguments.insert(arguments.begin(), add(StateTerm{.name = "m", .arguments = {}}, term.offset));
    const NodeIndex body =
        add(StateTerm{.name = term.text, .arguments = std::move(arguments)}, term.offset);
    return add(Quantified{.quantity = Quantity::Any, .variable = "m", .over = {}, .body = body},
               term.offset);
  }

  Result<NodeIndex> bracket() {
    const std::size_t at = token_.offset;
    if (take("[")) {
      auto list = items("]");
      if (!list) return fail(list.error());
      return add(ListOf{.items = std::move(*list)}, at);
    }
    const bool is_start = is("{");
    advance();
    const auto inner = disjunction();
    if (!inner) return inner;
    const std::string_view close = is_start ? "}" : ")";
    if (!take(close)) return expected(quoted(close));
    return is_start ? add(AtStart{.of = *inner}, at) : inner;
  }

  const SourceLine& line_;
  Token token_;
  Expression out_;
  int depth_ = 0;
};

Result<Expression> parse_wanting(Scanner& scanner, std::optional<Type> expected,
                                 Temporal temporal) {
  ExpressionParser parser(scanner);
  const auto root = parser.root();
  if (!root) return fail(root.error());
  Expression expression = parser.result();
  const auto checked = check_expression(expression, scanner.line(), expected, temporal);
  if (!checked) return fail(checked.error());
  scanner.jump(parser.offset());
  return expression;
}

}  // namespace

Result<Expression> parse_invariant(Scanner& scanner, Temporal temporal) {
  return parse_wanting(scanner, Type{Kind::Boolean}, temporal);
}

Result<Expression> parse_any(Scanner& scanner) {
  return parse_wanting(scanner, std::nullopt, Temporal::Forbidden);
}

Result<Expression> parse_invariant(std::string_view text, Temporal temporal) {
  const SourceLine line{.file = "expression", .number = 1, .text = std::string(text)};
  Scanner scanner(line);
  auto expression = parse_invariant(scanner, temporal);
  if (expression && !scanner.at_end()) {
    return fail_at(scanner.place(), "expected the end of the expression, found " + scanner.found());
  }
  return expression;
}

Result<ParsedExpression> parse_filling(std::string_view text) {
  const SourceLine line{.file = "expression", .number = 1, .text = std::string(text)};
  ExpressionParser parser((Scanner(line)));
  const auto root = parser.root();
  if (!root) return fail(root.error());
  Expression expression = parser.result();
  const auto type = check_expression(expression, line, std::nullopt, Temporal::Forbidden);
  if (!type) return fail(type.error());
  if (parser.offset() < line.text.size()) {
    return fail_at(line.place(parser.offset()), "expected the end of the expression");
  }
  return ParsedExpression{.expression = std::move(expression),
                          .is_duration = type->kind == Kind::Duration};
}

bool has_term(const Expression& expression, std::string_view name) {
  return std::ranges::any_of(expression.nodes, [&](const ExpressionNode& node) {
    const auto* term = get_if<StateTerm>(&node.what);
    return term != nullptr && term->name == name;
  });
}

bool asks_about_history(const Expression& expression) {
  return std::ranges::any_of(expression.nodes, [](const ExpressionNode& node) {
    const auto* term = get_if<StateTerm>(&node.what);
    return term != nullptr && is_of_history(term->name);
  });
}

std::optional<Nanos> eventually_within(const Expression& expression) {
  if (expression.empty()) return std::nullopt;
  const auto* node = get_if<Eventually>(&expression.nodes.back().what);
  return node == nullptr ? std::nullopt : std::optional(node->within);
}

Error why_not_a_term(const TextPlace& place, std::string_view path) {
  const SourceLine line = line_at(place, path);
  Scanner scanner(line);
  const auto parsed = parse_any(scanner);
  if (!parsed) return parsed.error();
  return fail_at(scanner.place(), "expected the end of the line, found " + scanner.found()).error();
}

}  // namespace orrery::script
