// Defines the syntax tree of the expression language used by `expect`, `always`, `until`, breakpoints, lab goals and
// grading (docs/language.md).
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

#include "base/containers/one_of.h"
#include "base/strong_types.h"
#include "script/language/expression/value.h"
#include "script/language/text/scanner.h"

namespace orrery::lang {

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

// 5, true, "text", 3s; also a name the checker took as itself: n2, w1, follower.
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

// A fact of the world, or one of the few functions of lists (count, min, max).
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

// What is asked of all that a variable may stand for.
enum class Quantity : std::uint8_t { All, Any, Count, One };

// all m: ..., any m: ...; how many there are for which the body holds, count(m.up), and which one, member(m.up).
struct Quantified {
  Quantity quantity = Quantity::All;
  std::string variable;
  std::optional<NodeIndex> over;  // the list; none = the members
  NodeIndex body = 0;

  friend bool operator==(const Quantified&, const Quantified&) = default;
};

// Allowed only as the root of an `expect`. The interpreter steps until the body holds.
struct Eventually {
  Nanos within;
  NodeIndex body = 0;

  friend bool operator==(const Eventually&, const Eventually&) = default;
};

// {leader.commit + 2}: what it came to when the task began (as_begun() puts it in).
struct AtStart {
  NodeIndex of = 0;
  bool is_duration = false;  // as in Literal
  bool is_word = false;

  friend bool operator==(const AtStart&, const AtStart&) = default;
};

struct ExpressionNode {
  OneOf<Literal, ListOf, Variable, StateTerm, Unary, Binary, Quantified, Eventually, AtStart> what;
  std::uint32_t column = 1;  // where it begins in its line; no part of its meaning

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

// Reads and checks the longest expression at the scanner, and leaves the scanner behind it. Its type is
// boolean.
Result<Expression> parse_invariant(Scanner& scanner, Temporal temporal = Temporal::Forbidden);
// The same for an expression of any type, as "show EXPR" takes it.
Result<Expression> parse_any(Scanner& scanner);
// Over a whole text, for callers with no script: labs, breakpoints, search goals.
Result<Expression> parse_invariant(std::string_view text, Temporal temporal = Temporal::Forbidden);

// In canonical form: subjects before a dot, parentheses only where they are needed.
std::string to_text(const Expression& expression);

// An expression of a whole text, and whether it comes to a duration.
struct Filling {
  Expression expression;
  bool is_duration = false;
};
Result<Filling> parse_filling(std::string_view text);

// Does it ask for the term of this name anywhere?
bool has_term(const Expression& expression, std::string_view name);
// The time limit of "eventually within 3s: ..."; none for other expressions.
std::optional<Nanos> eventually_within(const Expression& expression);

}  // namespace orrery::lang
