// Defines the syntax tree of the expression language used by `expect`, `always`, `until`, breakpoints, lab goals and
// grading (docs/reference/language.md).
//
// The tree is a vector of nodes that refer to each other by index, children first and the root last, so an expression
// is a plain value. parse_expression() returns only expressions whose names resolve and whose types check (see
// expression_terms.h). "n2.applied" and "applied(n2)" give the same node, as do "hashkv(n1)@7" and "hashkv(n1, 7)".
//   in: expression_parser.cc, expression_text.cc
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/containers/tagged_union.h"
#include "base/strong_types.h"
#include "script/language/expression/value.h"
#include "script/language/text/scanner.h"

namespace orrery::script {

using NodeIndex = std::uint32_t;

enum class UnaryOp : std::uint8_t { Not, Negate };
enum class BinaryOp : std::uint8_t {
  Or,
  And,
  Equal,
  NotEqual,
  Less,
  LessEqual,
  Greater,
  GreaterEqual,
  In,
  Add,
  Subtract
};
// "==", "and"
std::string_view symbol_of(BinaryOp op);

// A literal such as 5, true, "text" or 3s, or a bare name such as n2, w1 or follower.
struct Literal {
  Value value;
  bool is_duration = false;  // print as 3s
  bool is_word = false;      // print without quotes

  friend bool operator==(const Literal&, const Literal&) = default;
};

struct ListOf {
  std::vector<NodeIndex> items;

  friend bool operator==(const ListOf&, const ListOf&) = default;
};

// The name that an enclosing all/any binds.
struct Variable {
  std::string name;

  friend bool operator==(const Variable&, const Variable&) = default;
};

// A query of the world's state, or a list function (count, min, max).
struct StateTerm {
  std::string name;
  std::vector<NodeIndex> arguments;

  friend bool operator==(const StateTerm&, const StateTerm&) = default;
};

struct Unary {
  UnaryOp op = UnaryOp::Not;
  NodeIndex operand = 0;

  friend bool operator==(const Unary&, const Unary&) = default;
};

struct Binary {
  BinaryOp op = BinaryOp::Or;
  NodeIndex left = 0;
  NodeIndex right = 0;

  friend bool operator==(const Binary&, const Binary&) = default;
};

// The quantifiers `all`, `any`, count() and member(), in this order.
enum class Quantity : std::uint8_t { All, Any, Count, One };

// A quantified expression: `all m: ...`, `any m: ...`, count(m.up), or member(m.up) for the one that matches.
struct Quantified {
  Quantity quantity = Quantity::All;
  std::string variable;
  std::optional<NodeIndex> over;  // the list to range over; empty = all members
  NodeIndex body = 0;

  friend bool operator==(const Quantified&, const Quantified&) = default;
};

// Allowed only as the root of an `expect`. The interpreter steps until the body holds.
struct Eventually {
  Nanos within;
  NodeIndex body = 0;

  friend bool operator==(const Eventually&, const Eventually&) = default;
};

// A subexpression in braces, such as {leader.commit + 2}. with_start_values() substitutes its value at the start of a
// lab task.
struct AtStart {
  NodeIndex of = 0;
  bool is_duration = false;  // as in Literal
  bool is_word = false;

  friend bool operator==(const AtStart&, const AtStart&) = default;
};

struct ExpressionNode {
  OneOf<Literal, ListOf, Variable, StateTerm, Unary, Binary, Quantified, Eventually, AtStart> what;
  std::uint32_t column = 1;  // source column; not part of the value

  friend bool operator==(const ExpressionNode& a, const ExpressionNode& b) {
    return a.what == b.what;
  }
};

struct Expression {
  std::vector<ExpressionNode> nodes;  // children before parents; the last is the root

  bool empty() const { return nodes.empty(); }

  NodeIndex root() const { return static_cast<NodeIndex>(nodes.size() - 1); }

  friend bool operator==(const Expression&, const Expression&) = default;
};

enum class Temporal : std::uint8_t { Forbidden, AllowedAtRoot };

// Parses and type-checks the longest boolean expression at the scanner's position, and advances past it.
Result<Expression> parse_invariant(Scanner& scanner, Temporal temporal = Temporal::Forbidden);
// The same for an expression of any type, as "show EXPR" takes it.
Result<Expression> parse_any(Scanner& scanner);
// Parses a whole string, for callers without a script, such as labs, breakpoints and searches.
Result<Expression> parse_invariant(std::string_view text, Temporal temporal = Temporal::Forbidden);

// Formats the expression in canonical form: subjects before a dot, and parentheses only where they are needed.
std::string to_text(const Expression& expression);

// An expression parsed from a whole string, and whether its value is a duration.
struct ParsedExpression {
  Expression expression;
  bool is_duration = false;
};
Result<ParsedExpression> parse_filling(std::string_view text);

// Whether the expression uses the term with this name.
bool has_term(const Expression& expression, std::string_view name);
// Whether it uses a term such as `logged`, which needs the timeline as well as the world.
bool asks_about_history(const Expression& expression);
// The time limit of "eventually within 3s: ..."; none for other expressions.
std::optional<Nanos> eventually_within(const Expression& expression);

// The error for a field path that names no variable, and so may be a mistyped term.
Error why_not_a_term(const TextPlace& place, std::string_view path);

}  // namespace orrery::script
