// Implements the operations common to all rows of the command table.
#include "script/console/syntax/command_table.h"

#include <array>

namespace orrery::script {
namespace {

constexpr std::array kClientFlags{
    FlagRow{"write-out", 'w', "", "simple json fields table", "the output format", "simple"},
    FlagRow{"hex", '\0', "", "",
            "print keys and values as hexadecimal escapes, such as \\x68\\x65"},
    FlagRow{"endpoints", '\0', "ENDPOINTS", "", "the members to send the request to"},
    FlagRow{"via", '\0', "MEMBER", "", "the members to send the request to (same as --endpoints)"},
    FlagRow{"user", '\0', "USER", "", "authenticate as this user (NAME:PASSWORD)"},
    FlagRow{"keep-token", '\0', "", "",
            "with --user: stay logged in, as a program that uses clientv3 does. The client reuses "
            "its token, and logs in again only if a member rejects it"},
    FlagRow{"command-timeout", '\0', "TIME", "",
            "how long the client waits for the response, retries included (default: 5s). As in "
            "etcdctl, it does not limit a watch, a lock or an election"},
    FlagRow{"recorded", '\0', "", "",
            "the request repeats what a real client sent: its client stays logged in and does not "
            "resume a watch, and sharing the run gives it pseudonyms"},
    FlagRow{"client", '\0', "CLIENT", "",
            "the client that sends the request (or start the line with \"as c2:\")"},
    FlagRow{"background", '\0', "", "",
            "do not wait for the response (same as ending the line with \"&\")"},
};

}  // namespace

std::string_view to_text(Group group) {
  switch (group) {
    case Group::Client: return "Client";
    case Group::Stepping: return "Stepping";
    case Group::Fault: return "Messages and faults";
    case Group::Time: return "Time and branches";
    case Group::Debugger: return "Debugger";
    case Group::Look: return "Inspection";
    case Group::Invariant: return "Assertions and invariants";
    case Group::Session: return "Session";
    case Group::Lab: return "Lab";
  }
  return {};
}

const CommandRow* find_command(std::string_view name) {
  for (const CommandRow& row : command_table()) {
    if (row.name == name || (!row.alias.empty() && row.alias == name)) return &row;
  }
  return nullptr;
}

bool has_trait(const CommandBody& body, Trait trait) {
  const auto* plain = get_if<PlainCommand>(&body);
  return plain != nullptr && plain->row->is(trait);
}

std::span<const FlagRow> client_flags() {
  return kClientFlags;
}

std::vector<FlagRow> flags_of(const CommandRow& row) {
  std::vector<FlagRow> out(row.flags.begin(), row.flags.end());
  if (row.is_call) out.insert(out.end(), kClientFlags.begin(), kClientFlags.end());
  return out;
}

}  // namespace orrery::script
