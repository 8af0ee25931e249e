#include "sim/external_node/go_raft.h"

#include <algorithm>

#include "base/text.h"

namespace orrery::external_node {
namespace {

// The program is "--go-raft 3D FOLDER". No command line begins like that.
constexpr std::string_view kGoRaftMark = "--go-raft ";

// The lab had the number 2 until 2023.
std::optional<LabPart> lab_part_named(std::string_view name) {
  if (name.starts_with('2') || name.starts_with('3')) name.remove_prefix(1);
  const std::size_t at =
      name.size() == 1 ? std::string_view("ABCDabcd").find(name) : std::string_view::npos;
  if (at == std::string_view::npos) return std::nullopt;
  return static_cast<LabPart>(at % 4);
}

}  // namespace

std::string to_text(LabPart part) {
  return text("3{}", static_cast<char>('A' + static_cast<int>(part)));
}

Result<std::string> go_raft_program(std::string_view folder, std::string_view part) {
  const auto named = part.empty() ? LabPart::Snapshots : lab_part_named(part);
  if (!named) {
    return fail(Errc::InvalidArgument,
                text("--part {}: expected 3A (leader election), 3B (log), 3C "
                     "(persistence) or 3D (log compaction)",
                     part));
  }
  if (folder.empty()) {
    return fail(Errc::InvalidArgument, "expected --go-raft with the folder of your 6.5840 labs");
  }
  if (std::ranges::any_of(folder, [](char c) { return static_cast<unsigned char>(c) < ' '; })) {
    return fail(Errc::InvalidArgument,
                text("--go-raft {}: expected a folder without control characters "
                     "in its name",
                     quoted(folder)));
  }
  return text("{}{} {}", kGoRaftMark, to_text(*named), folder);
}

std::optional<GoRaft> go_raft_of(std::string_view program) {
  if (!program.starts_with(kGoRaftMark)) return std::nullopt;
  program.remove_prefix(kGoRaftMark.size());
  const std::size_t blank = program.find(' ');
  const auto part = lab_part_named(program.substr(0, blank));
  if (!part || blank == std::string_view::npos) return std::nullopt;
  return GoRaft{.folder = std::string(program.substr(blank + 1)), .part = *part};
}

bool is_go_raft(std::string_view program) {
  return program.starts_with(kGoRaftMark);
}

std::string program_options(const std::string& program, std::string (*quote)(std::string_view)) {
  const auto raft = go_raft_of(program);
  if (!raft) return "--program " + quote(program);
  return text("--go-raft {}{}", quote(raft->folder),
              raft->part == LabPart::Snapshots ? "" : " --part " + to_text(raft->part));
}

bool is_rpc_reply(std::string_view type) {
  return type.ends_with("Reply") || type.ends_with("reply");
}

}  // namespace orrery::external_node
