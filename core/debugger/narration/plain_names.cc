#include "narration/plain_names.h"

#include <algorithm>
#include <cstdint>
#include <optional>
#include <vector>

#include "base/strings/split.h"
#include "base/text.h"
#include "narration/granted_leases.h"

namespace orrery::narration {
namespace {

// A shorter word could be a number, or an ID that the user chose as a name.
constexpr std::size_t kShortestId = 12;
constexpr std::string_view kHexDigits = "0123456789abcdef";

// Whether the word that follows is a key or a value.
bool leads_to_user_text(std::string_view before) {
  if (!before.empty() && before.back() != ' ' && before.back() != '(') return true;
  const std::vector<std::string_view> words = split_fields(before, " `\"");
  const auto is_at = [&](std::size_t back, std::string_view word) {
    return words.size() >= back && words[words.size() - back] == word;
  };
  return is_at(1, "=") || is_at(2, "put") || is_at(1, "put") || is_at(1, "get") ||
         is_at(1, "del") || is_at(1, "key");
}

// Empty if the ID has no name.
std::string name_of_id(std::string_view before, std::uint64_t id, const sim::World& world) {
  if (leads_to_user_text(before) && !before.ends_with("--lease=")) return {};
  if (const std::uint32_t member = world.number_of(NodeId(id))) return text("n{}", member);
  const std::size_t lease = GrantedLeases(world).number_of(LeaseId(static_cast<std::int64_t>(id)));
  return lease == 0 ? "" : text("L{}", lease);
}

// "n1 has 3/4" and "entry 3/4" both mean the entry with term 3 and index 4.
void spell_out_entries(std::string& sentence) {
  for (const std::string_view cue : {" has ", " entry "}) {
    for (std::size_t at = 0; (at = sentence.find(cue, at)) != std::string::npos;) {
      at += cue.size();
      const std::string word =
          sentence.substr(at, sentence.find_first_not_of("0123456789/", at) - at);
      const std::vector<std::string_view> parts = split_fields(word, "/");
      if (parts.size() != 2) continue;
      sentence.replace(at, word.size(),
                       text("{}{} of term {}", cue == " has " ? "entry " : "", parts[1], parts[0]));
    }
  }
}

}  // namespace

std::string with_plain_names(std::string sentence, const sim::World& world) {
  for (std::size_t at = 0; (at = sentence.find_first_of(kHexDigits, at)) != std::string::npos;) {
    const std::size_t length =
        std::min(sentence.find_first_not_of(kHexDigits, at), sentence.size()) - at;
    const std::string_view all = sentence;
    const auto id = length < kShortestId ? std::nullopt : whole_number(all.substr(at, length), 16);
    const std::string name = id ? name_of_id(all.substr(0, at), *id, world) : "";
    if (!name.empty()) sentence.replace(at, length, name);
    at += name.empty() ? length : name.size();
  }
  return sentence;
}

std::string plain_violation(std::string sentence, const sim::World& world) {
  sentence = with_plain_names(std::move(sentence), world);
  spell_out_entries(sentence);
  const std::size_t colon = sentence.find(": ");
  if (!sentence.starts_with('n') || colon == std::string::npos) return sentence;
  const std::string member = sentence.substr(0, colon);
  if (!whole_number(member.substr(1))) return sentence;
  std::string rest = sentence.substr(colon + 2);
  // A member that was added but never started has only its ID.
  if (const std::size_t id = rest.find_first_not_of(kHexDigits);
      id >= kShortestId && id < rest.size())
    rest.replace(0, id, "another member");
  if (rest.starts_with(member + " ") || rest.starts_with(member + ":")) return rest;
  if (rest.starts_with("its ")) return text("{}'s {}", member, rest.substr(4));
  return text("on {}, {}", member, rest);
}

std::string_view plain_lane_name(server::LaneKind kind) {
  using server::LaneKind;
  switch (kind) {
    case LaneKind::Node: return "Raft ticker";
    case LaneKind::Raft: return "Raft loop";
    case LaneKind::Apply: return "apply loop";
    case LaneKind::Commit: return "backend commit";
    case LaneKind::Compact: return "compaction";
    case LaneKind::SyncWatchers: return "loop for unsynced watchers";
    case LaneKind::SyncVictims: return "loop for victim watchers";
    case LaneKind::Read: return "read loop";
    case LaneKind::Lease: return "lease expiry";
    case LaneKind::Tokens: return "token expiry";
    case LaneKind::Compactor: return "auto-compaction";
    case LaneKind::Snapshot: return "snapshot writer";
    case LaneKind::SnapSend: return "snapshot sender";
    case LaneKind::SnapReceive: return "snapshot receiver";
    case LaneKind::Purge: return "file purge";
    case LaneKind::Versions: return "version monitor";
    case LaneKind::Corruption: return "corruption check";
    case LaneKind::Handler: return "request handler";
    case LaneKind::StreamRecv: return "watch request loop";
    case LaneKind::StreamSend: return "watch send loop";
    case LaneKind::Transport: return "client connection";
    case LaneKind::Disk: return "disk";
    case LaneKind::Timer: return "timer";
  }
  return {};
}

}  // namespace orrery::narration
