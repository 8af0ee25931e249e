// Lists the terms that an expression can use to query the world. Each term has fixed parameter types and one result
// type. The first argument may be written before a dot (n2.applied) and the last after an @ (hashkv(n1)@7). Names of
// members, clients, watches and roles need no quotes.
//   invariant: term names are unique, and none is a reserved word.
#pragma once

#include <array>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>

namespace orrery::script {

enum class Kind : std::uint8_t {
  None,  // no such parameter
  Integer,
  Boolean,
  Text,
  Duration,
  Member,
  Client,
  Watch,
  Link,
  MessageType,
  Role,
  Pool,
  Status,
  List,
};

struct Type {
  Kind kind = Kind::None;
  Kind element = Kind::None;  // element type of a List; None = empty list

  friend bool operator==(const Type&, const Type&) = default;
};

inline constexpr Type kInteger{Kind::Integer};
inline constexpr Type kBoolean{Kind::Boolean};

struct TermRow {
  std::string_view name;
  std::array<Kind, 3> parameters;  // unused parameters are None and come last
  std::uint8_t required;           // how many of them must be given
  Type result;
  std::string_view help;
  std::string_view example;  // an expression that uses the term
};

std::span<const TermRow> term_table();
// Returns null if there is no term with this name.
const TermRow* find_term(std::string_view name);
// Whether the term, like `value`, queries a key on a member.
bool is_of_key(std::string_view name);
// Whether the term, like `logged`, asks about a member's past and not about its state.
bool is_of_history(std::string_view name);
std::size_t parameter_count(const TermRow& row);

// "a number", "a member (n1, none)", ...
std::string to_text(const Type& type);
// Whether the unquoted word is a value of this kind, as "leader" is for Role and "n2" for Member.
bool is_word_of(Kind kind, std::string_view word);
// Reports whether the word is a keyword, such as "and", "or" or "not".
bool is_reserved(std::string_view word);

}  // namespace orrery::script
