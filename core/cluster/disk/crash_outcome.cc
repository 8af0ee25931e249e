#include "disk/crash_outcome.h"

#include <algorithm>

#include "base/overloaded.h"
#include "base/strings/split.h"
#include "base/text.h"

namespace orrery::disk {
namespace {

std::optional<std::uint32_t> number(std::string_view digits) {
  const auto out = whole_number(digits);
  if (!out || *out > UINT32_MAX) return {};
  return static_cast<std::uint32_t>(*out);
}

std::optional<Keep> parse_chosen(std::string_view list) {
  KeepChosen out;
  while (!list.empty()) {
    const std::size_t plus = std::min(list.find('+'), list.size());
    const auto piece = number(list.substr(0, plus));
    if (!piece || plus + 1 == list.size()) return {};
    out.pieces.push_back(*piece);
    list.remove_prefix(std::min(plus + 1, list.size()));
  }
  std::ranges::sort(out.pieces);
  return out;
}

std::optional<Keep> parse_keep(std::string_view word) {
  if (word == "none") return KeepNone{};
  if (word == "all") return KeepAll{};
  if (word.starts_with("torn:")) {
    const auto pieces = number(word.substr(5));
    if (pieces) return KeepTorn{*pieces};
  }
  if (word.starts_with("pieces:")) return parse_chosen(word.substr(7));
  return {};
}

// Parses one word of the text form into `out`. Returns false if it is invalid.
bool read_word(std::string_view word, bool first, CrashOutcome& out) {
  const std::size_t equals = word.rfind('=');
  const auto keep = parse_keep(equals == word.npos ? word : word.substr(equals + 1));
  if (equals == word.npos) {
    if (first && keep) out.writes = *keep;
    return first && keep;
  }
  if (word.substr(0, equals) == "names") {
    out.names = number(word.substr(equals + 1));
    return out.names.has_value();
  }
  if (keep) out.files.emplace_back(std::string(word.substr(0, equals)), *keep);
  return keep.has_value();
}

}  // namespace

bool keeps(const Keep& keep, std::uint32_t piece) {
  return visit(Overloaded{
                   [](const KeepNone&) { return false; },
                   [](const KeepAll&) { return true; },
                   [&](const KeepTorn& torn) { return piece < torn.pieces; },
                   [&](const KeepChosen& chosen) {
                     return std::ranges::binary_search(chosen.pieces, piece);
                   },
               },
               keep);
}

const Keep& CrashOutcome::of_file(std::string_view path) const {
  for (const auto& [name, keep] : files) {
    if (name == path) return keep;
  }
  return writes;
}

std::string to_text(const Keep& keep) {
  return visit(Overloaded{
                   [](const KeepNone&) { return std::string("none"); },
                   [](const KeepAll&) { return std::string("all"); },
                   [](const KeepTorn& torn) { return text("torn:{}", torn.pieces); },
                   [](const KeepChosen& chosen) {
                     std::string out = "pieces:";
                     for (const std::uint32_t piece : chosen.pieces) {
                       if (out.back() != ':') out += '+';
                       out += std::to_string(piece);
                     }
                     return out;
                   },
               },
               keep);
}

std::string to_text(const CrashOutcome& survivors) {
  std::string out = to_text(survivors.writes);
  for (const auto& [path, keep] : survivors.files) out += text(" {}={}", path, to_text(keep));
  if (survivors.names) out += text(" names={}", *survivors.names);
  return out;
}

Result<CrashOutcome> parse_survivors(std::string_view input) {
  CrashOutcome out;
  bool first = true;
  for (const std::string_view word : split_fields(input, " ")) {
    if (!read_word(word, first, out)) {
      return fail(Errc::Syntax,
                  text("{} does not describe which writes survive a crash: expected none, all, "
                       "torn:N (the first N pieces) or pieces:A+B (pieces A and B). A piece is an "
                       "unsynced 512-byte sector or size change of a file, numbered from 0 in "
                       "write order. After that, you can override the choice for one file, as in "
                       "member/snap/db=all, or keep the first N directory changes with names=N",
                       quoted(word)));
    }
    first = false;
  }
  return out;
}

}  // namespace orrery::disk
