// Formats the faults of one member as lines of text and parses them back.
#include <array>
#include <optional>
#include <utility>
#include <vector>

#include "base/overloaded.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "sim/action.h"

namespace orrery::sim {
namespace {

using FaultTokens = std::vector<std::string_view>;

std::optional<Nanos> read_offset(std::string_view word) {
  if (!word.ends_with("ns")) return std::nullopt;
  const auto count = whole_number<std::int64_t>(word.substr(0, word.size() - 2));
  return count ? std::optional(Nanos(*count)) : std::nullopt;
}

std::optional<MemberFaultKind> read_disk_fault(std::string_view what, std::string_view value) {
  if (what == "free" && value == "unlimited") return LimitDisk{};
  if (const auto bytes = whole_number(value); bytes && what == "free") return LimitDisk{bytes};
  if (const auto time = read_offset(value); time && what == "fsync") return SlowDisk{*time};
  for (const DiskArea area : {DiskArea::None, DiskArea::Wal, DiskArea::Db, DiskArea::All}) {
    if (what == "errors" && value == to_text(area)) return FailDisk{area};
  }
  return std::nullopt;
}

std::optional<MemberFaultKind> read_flip(const FaultTokens& tokens) {
  const auto offset = whole_number(tokens[3]);
  const auto bit = whole_number<std::uint32_t>(tokens[4]);
  if (!offset || !bit) return std::nullopt;
  return FlipBit{.path = std::string(tokens[2]), .offset = *offset, .bit = *bit};
}

// The term is the rest of the line, because its message can contain spaces.
std::optional<MemberFaultKind> read_failpoint(std::string_view line, const FaultTokens& tokens) {
  const auto at = static_cast<std::size_t>(tokens[3].data() - line.data());
  auto term = server::parse_failpoint_term(line.substr(at));
  if (!term) return std::nullopt;
  return SetFailpoint{.name = std::string(tokens[2]), .term = std::move(*term)};
}

}  // namespace

std::string_view to_text(DiskArea area) {
  constexpr auto kNames = std::to_array<std::string_view>({"none", "wal", "db", "all"});
  return kNames.at(static_cast<std::size_t>(area));
}

std::string_view prefix_of(DiskArea area) {
  constexpr auto kPrefixes =
      std::to_array<std::string_view>({"", "member/wal/", "member/snap/db", "member/"});
  return kPrefixes.at(static_cast<std::size_t>(area));
}

std::string to_text(const MemberFault& fault) {
  const std::uint32_t no = fault.member;
  return visit(
      Overloaded{
          [&](const LimitDisk& a) {
            return text("disk n{} free {}", no,
                        a.free_bytes ? std::to_string(*a.free_bytes) : "unlimited");
          },
          [&](const FailDisk& a) { return text("disk n{} errors {}", no, to_text(a.area)); },
          [&](const SlowDisk& a) { return text("disk n{} fsync {}ns", no, a.fsync.value()); },
          [&](const FlipBit& a) { return text("flip n{} {} {} {}", no, a.path, a.offset, a.bit); },
          [&](const TruncateFile& a) { return text("truncate n{} {} {}", no, a.path, a.size); },
          [&](const StopProcess&) { return text("stop n{}", no); },
          [&](const WipeDisk&) { return text("wipe n{}", no); },
          [&](const PauseProcess& a) { return text("{} n{}", a.paused ? "freeze" : "thaw", no); },
          [&](const SetWallClock& a) { return text("wallclock n{} {}ns", no, a.offset.value()); },
          [&](const SetFailpoint& a) {
            return text("failpoint n{} {} {}", no, a.name, server::to_text(a.term));
          }},
      fault.what);
}

std::optional<MemberFaultKind> parse_member_fault(std::string_view line) {
  const FaultTokens tokens = split_fields(line, " ");
  const auto is = [&](std::string_view verb, std::size_t size) {
    return tokens.size() == size && tokens[0] == verb;
  };
  if (is("disk", 4)) return read_disk_fault(tokens[2], tokens[3]);
  if (is("flip", 5)) return read_flip(tokens);
  if (const auto size = is("truncate", 4) ? whole_number(tokens[3]) : std::nullopt) {
    return TruncateFile{.path = std::string(tokens[2]), .size = *size};
  }
  if (is("stop", 2)) return StopProcess{};
  if (is("wipe", 2)) return WipeDisk{};
  if (is("freeze", 2) || is("thaw", 2)) return PauseProcess{.paused = tokens[0] == "freeze"};
  if (tokens.size() >= 4 && tokens[0] == "failpoint") return read_failpoint(line, tokens);
  const auto offset = is("wallclock", 3) ? read_offset(tokens[2]) : std::nullopt;
  if (!offset) return std::nullopt;
  return SetWallClock{*offset};
}

}  // namespace orrery::sim
