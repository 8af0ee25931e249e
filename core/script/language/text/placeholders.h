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
// requires: the name is one of the table's
const Placeholder& placeholder(std::string_view name);

// n1, n2, ...
bool is_member_name(std::string_view word);
// "L1", "L-3a04f1": see sim/trace/lease_names.h.
bool is_lease_name(std::string_view word);
// An expression in place of a member's name: "leader", "n1.vote", or any other in braces.
bool is_member_reference(std::string_view word);
// A name, or a member reference.
bool is_party(std::string_view word);
// A letter, then letters, digits, '-', '_' or '.'.
bool is_name(std::string_view word);
bool is_count(std::string_view word);
bool is_link(std::string_view word);

}  // namespace orrery::script
