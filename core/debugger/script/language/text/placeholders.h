// Defines the argument types that a usage line can name. Each has a description for "expected ..." messages, and a
// predicate on a raw word that decides whether an optional part is taken.
#pragma once

#include <span>
#include <string>
#include <string_view>

namespace orrery::script {

struct Placeholder {
  std::string_view name;      // as written in usage lines
  std::string_view expected;  // "a member (e.g. n1, n2)"
  bool (*fits)(std::string_view raw);
  // Normalizes the argument for the recorded command line ("007" becomes 7). Null keeps it as typed.
  std::string (*written)(std::string_view raw) = nullptr;
};

std::span<const Placeholder> placeholders();
// requires: placeholders() has one with this name
const Placeholder& placeholder(std::string_view name);

// Whether the word is a member's name: n1, n2, ...
bool is_member_name(std::string_view word);
// Whether the word is a lease's name, such as "L1" or "L-3a04f1" (trace/lease_names.h).
bool is_lease_name(std::string_view word);
// Whether the word is an expression that stands for a member: "leader", "n1.vote", or any expression in braces.
bool is_member_reference(std::string_view word);
// Whether the word can name a member or a client, that is, whether it is a name or a member reference.
bool is_party(std::string_view word);
// Whether the word is a letter followed by letters, digits, '-', '_' or '.'.
bool is_name(std::string_view word);
bool is_count(std::string_view word);
bool is_link(std::string_view word);

}  // namespace orrery::script
