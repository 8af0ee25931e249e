#include "script/language/text/placeholders.h"

#include <algorithm>
#include <array>
#include <cstdint>

#include "base/assert.h"
#include "base/strings/ascii.h"
#include "base/strings/go_duration.h"
#include "base/strings/split.h"
#include "script/language/text/duration.h"
#include "script/language/text/result_reference.h"
#include "script/language/text/scanner.h"

namespace orrery::script {

namespace {

bool is_anything(std::string_view /*word*/) {
  return true;
}

bool is_duration(std::string_view word) {
  return parse_duration(word).has_value();
}

bool is_flag_time(std::string_view word) {
  return is_count(word) || parse_go_duration(word).has_value();
}

// External nodes name their own message types, as in "Msg:vote?".
bool is_message_type(std::string_view word) {
  return word.starts_with("Msg:") || (word.starts_with("Msg") && is_name(word));
}

bool is_ordinal(std::string_view word) {
  return word.starts_with('#') && is_count(word.substr(1));
}

// "3", or "3a" for a line of the scenario that has no number of its own.
bool is_line_label(std::string_view word) {
  return is_count(word.substr(0, word.find_last_not_of("abcdefghijklmnopqrstuvwxyz") + 1));
}

bool is_positive(std::string_view word) {
  return is_count(word) && word != "0";
}

bool is_percentage(std::string_view word) {
  return is_count(word.ends_with('%') ? word.substr(0, word.size() - 1) : word);
}

bool is_invariant_name(std::string_view word) {
  return word.ends_with(':') && is_name(word.substr(0, word.size() - 1));
}

// "apply", "handler#7", "stream-send#3.control"
bool is_lane(std::string_view word) {
  return is_name(word.substr(0, word.find('#')));
}

// "committed", "n1:MsgApp#2". script/faults/step_events.h knows which of them exist.
bool is_event(std::string_view word) {
  constexpr auto kAlone = std::to_array<std::string_view>(
      {"received", "proposed", "appended", "committed", "confirmed", "answered", "elected"});
  word = word.substr(0, word.find('#'));
  const std::size_t colon = word.find(':');
  if (colon == std::string_view::npos) return std::ranges::count(kAlone, word) > 0;
  return (word.starts_with('n') || word.starts_with('c')) && is_count(word.substr(1, colon - 1)) &&
         is_name(word.substr(colon + 1));
}

bool is_integer(std::string_view word) {
  return whole_number<std::int64_t>(word).has_value();
}

bool is_revision(std::string_view word) {
  return is_integer(word) || refers_to_revision(word);
}

bool is_lease(std::string_view word) {
  return whole_number(word, 16).value_or(UINT64_MAX) <= INT64_MAX || is_lease_name(word) ||
         refers_to_id(word);
}

bool is_id(std::string_view word) {
  return whole_number(word, 16).has_value() || is_member_name(word) || is_member_reference(word);
}

// "auth_ops_skip_ci_save,compact_drops_tombstone_at_rev"
bool is_names(std::string_view word) {
  return !word.empty() && std::ranges::all_of(word, [](char c) {
    return is_letter(c) || is_digit(c) || c == '_' || c == ',' || c == '-';
  });
}

// An issue may be written as "#19179" or as its URL.
bool is_bug_names(std::string_view word) {
  return !word.empty() && std::ranges::all_of(word, [](char c) {
    return is_letter(c) || is_digit(c) || std::string_view("_,-#:/.").contains(c);
  });
}

// "commit_own_term,persist_vote@n2"
bool is_rule_list(std::string_view word) {
  const auto parts = split_fields(word, "@,");
  return !parts.empty() && std::ranges::all_of(parts, is_names);
}

// "n2", "127.0.0.1:2379", "http://[::1]:2379", several with commas.
bool is_endpoints(std::string_view word) {
  constexpr std::string_view kSigns = ":.,/-_[]{}";
  return !word.empty() && std::ranges::all_of(word, [&](char c) {
    return is_letter(c) || is_digit(c) || kSigns.contains(c);
  });
}

bool is_member(std::string_view word) {
  return is_member_name(word) || is_member_reference(word);
}

// A member reference in braces may contain spaces.
std::string party(std::string_view word) {
  return word.starts_with('{') ? word_text(word) : std::string(word);
}

// A missing or malformed number is accepted here, so that the command can say which lines the file has.
bool is_source_line(std::string_view word) {
  const std::size_t colon = word.find(':');
  if (word.substr(0, colon).ends_with(".cc")) return true;
  // A program's file may have any extension.
  return colon != std::string_view::npos && word.find('.') < colon && word.find('"') > colon &&
         is_count(word.substr(colon + 1));
}

// -- normalizing arguments for the recorded command line

std::string decimal(std::string_view digits) {
  const bool is_negative = digits.starts_with('-');
  if (is_negative) digits.remove_prefix(1);
  digits.remove_prefix(std::min(digits.find_first_not_of('0'), digits.size() - 1));
  return (is_negative && digits != "0" ? "-" : "") + std::string(digits);
}

// Normalizes a hexadecimal ID, so that "2A" becomes 2a. A name is left unchanged.
std::string hexadecimal(std::string_view digits) {
  if (!whole_number(digits, 16)) return party(digits);
  std::string out = decimal(digits);
  std::ranges::transform(out, out.begin(), lower_case);
  return out;
}

std::string ordinal(std::string_view word) {
  return "#" + decimal(word.substr(1));
}

std::string percentage(std::string_view word) {
  return decimal(word.substr(0, word.find('%')));
}

std::string duration(std::string_view word) {
  return duration_text(parse_duration(word).value_or(Nanos(0)));
}

constexpr auto kPlaceholders = std::to_array<Placeholder>({
    {"KEY", "a key", is_anything, word_text},
    {"RANGE_END", "a range end", is_anything, word_text},
    {"VALUE", "a value", is_anything, word_text},
    {"REVISION", "a revision (a whole number)", is_revision, decimal},
    {"LIMIT", "a whole number", is_integer, decimal},
    {"LEASE", "a lease id in hexadecimal, or its name (e.g. L1)", is_lease, hexadecimal},
    {"TTL", "seconds (a whole number)", is_integer, decimal},
    {"USER", "a user", is_anything, word_text},
    {"ROLE", "a role", is_anything, word_text},
    {"ID", "a member id in hexadecimal, or its name (e.g. n2)", is_id, hexadecimal},
    {"URLS", "comma-separated peer URLs", is_anything, word_text},
    {"WATCH", "the name of a watch (e.g. w1)", is_name},
    {"REQUEST", "a request (e.g. r12) or the name of a watch", is_name},
    {"CLIENT", "the name of a client (e.g. c1)", is_name},
    {"MEMBER", "a member (e.g. n1, n2)", is_member, party},
    {"ENDPOINTS", "comma-separated members or their addresses (e.g. n1,n2)", is_endpoints},
    {"AMOUNT", "an amount (a whole number)", is_integer, decimal},
    {"PARTY", "a member or a client (e.g. n1, c1)", is_party, party},
    {"LINK", "a link (e.g. n1->n2, n1<->n2)", is_link},
    {"TYPE", "a type of message (e.g. MsgApp)", is_message_type},
    {"#K", "a message's position in the queue (e.g. #1, #2)", is_ordinal, ordinal},
    {"LANE", "a member's simulated goroutine (e.g. raft, apply, handler#3)", is_lane},
    {"ASPECT", "the part of the state to show (e.g. raft, log, wal, watch)", is_name},
    {"COMMAND", "a command", is_name},
    {"TXN", "a transaction: COMPARISONS then REQUESTS [else REQUESTS]", is_anything},
    {"TIMER", "a timer's name (e.g. tick, compact)", is_name},
    {"POINT", "a failpoint (e.g. raftBeforeSave)", is_name},
    {"TERM", "a failpoint action (e.g. panic, sleep(500), return, off)", is_anything, word_text},
    {"BYTES", "a number of bytes", is_count, decimal},
    {"PATH", "wal, db, snap or a path in the data directory", is_anything, word_text},
    {"OFFSET", "a byte offset", is_count, decimal},
    {"BIT", "a bit (0 to 7)", is_count, decimal},
    {"GROUPS", "groups of members (e.g. n1 | n2 n3)", is_party},
    {"N", "a positive number", is_positive, decimal},
    {"LINE", "a line, as `scenario` lists it (e.g. 3, 3a)", is_line_label},
    {"COUNT", "a whole number", is_count, decimal},
    {"PERCENT", "a percentage (e.g. 50 or 50%)", is_percentage, percentage},
    {"DURATION", "a duration (e.g. 2s, 150ms)", is_duration, duration},
    {"PERIOD", "how long the fault lasts (e.g. 2s, 150ms)", is_duration, duration},
    {"EVENT", "an event (e.g. committed, elected, n2:applied, n1:walBeforeSync)", is_event},
    {"TIME", "a duration (e.g. 1.5s, 5m), or a number for etcd's millisecond flags (e.g. 100)",
     is_flag_time},
    {"NAME", "a name", is_name},
    {"TITLE", "a name, or a title in any words", is_anything, word_text},
    {"NAME:", "a name and a colon (e.g. safe:)", is_invariant_name},
    {"FILE", "a file name", is_anything, word_text},
    {"FILE:LINE", "a source line (e.g. replication.cc:237)", is_source_line},
    {"PLACE", "a function, a source file or a line (e.g. maybe_commit, replication.cc:237)",
     is_anything},
    {"FOLDER", "a folder", is_anything, word_text},
    {"VERSION", "a version (e.g. v3.6.0)", is_name},
    {"TARGET_VERSION", "a minor version (e.g. 3.5)", is_anything, word_text},
    {"PRESET", "a release with its known bugs (e.g. v3.4.23, mixed-3.2-3.3, fixed)", is_name},
    {"BUGS", "comma-separated bug names or etcd issue numbers, or none", is_bug_names},
    {"RULE", "a safety rule (e.g. commit_own_term)", is_names},
    {"RULES", "comma-separated safety rules; RULE@n2 applies only to n2", is_rule_list},
    {"EXPR", "an expression", is_anything},
    {"CONDITION", "a condition (e.g. n1.applied == 3)", is_anything},
    {"ASSERTION", "a condition (put `eventually within 3s:` before it to wait up to 3s)",
     is_anything},
    {"ACTION", "an action, as the `enabled` command prints it", is_anything},
    {"QUESTION", "a question in words, a step number, a thing or an action", is_anything},
    {"TEXT", "a text", is_anything},
});

}  // namespace

std::span<const Placeholder> placeholders() {
  return kPlaceholders;
}

const Placeholder& placeholder(std::string_view name) {
  const auto found =
      std::ranges::find_if(kPlaceholders, [&](const Placeholder& one) { return one.name == name; });
  check(found != kPlaceholders.end(), "a usage line names only known placeholders");
  return *found;
}

bool is_count(std::string_view word) {
  return whole_number(word).has_value();
}

bool is_member_name(std::string_view word) {
  return word.size() > 1 && word.size() < 10 && word.front() == 'n' && word[1] != '0' &&
         std::all_of(word.begin() + 1, word.end(), is_digit);
}

bool is_lease_name(std::string_view word) {
  if (word.starts_with("L-")) return whole_number(word.substr(2), 16).has_value();
  return word.starts_with('L') && is_count(word.substr(1));
}

bool is_member_reference(std::string_view word) {
  if (word.size() > 2 && word.starts_with('{') && word.ends_with('}')) return true;
  // Only these terms are members. Any other word with a dot may be a file or a host: "n1.etcd".
  while (word.ends_with(".lead") || word.ends_with(".vote")) {
    word = word.substr(0, word.rfind('.'));
    if (is_member_name(word)) return true;
  }
  return word == "leader";
}

bool is_party(std::string_view word) {
  return is_name(word) || is_member_reference(word);
}

bool is_name(std::string_view word) {
  return !word.empty() && is_letter(word.front()) && std::ranges::all_of(word, [](char c) {
    return is_letter(c) || is_digit(c) || c == '-' || c == '_' || c == '.';
  });
}

bool is_link(std::string_view word) {
  const std::size_t arrow = word.find("->");
  if (arrow == std::string_view::npos || arrow == 0) return false;
  const std::size_t from = word[arrow - 1] == '<' ? arrow - 1 : arrow;
  return is_party(word.substr(0, from)) && is_party(word.substr(arrow + 2));
}

}  // namespace orrery::script
