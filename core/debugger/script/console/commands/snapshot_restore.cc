// Implements `snapshot restore`, which does for each named member what `etcdutl snapshot restore` does on its machine.
#include <algorithm>
#include <utility>

#include "base/switches/changes.h"
#include "base/text.h"
#include "datadir/restore.h"
#include "script/console/commands/name_lookup.h"
#include "script/console/interpreter.h"
#include "script/console/syntax/parser.h"

namespace orrery::script {
namespace {

// Returns the members that --initial-cluster lists, or else the restored ones.
Result<std::vector<std::uint32_t>> new_cluster_of(const sim::World& world,
                                                  const RestoreSnapshot& request) {
  const auto command = parse_command_text("", request.line);
  const Arguments* const arguments = command ? arguments_of(command->body, "snapshot") : nullptr;
  if (arguments == nullptr || !arguments->has("--initial-cluster")) return request.members;
  std::vector<std::uint32_t> out;
  for (const std::string& name : split_list(arguments->text("--initial-cluster"))) {
    const auto no = member_of(world, name);
    if (!no) {
      return fail(
          Errc::InvalidArgument,
          text("--initial-cluster: expected members of this cluster, such as n1,n2,n3, found {}",
               quoted(name)));
    }
    if (std::ranges::count(out, *no) == 0) out.push_back(*no);
  }
  for (const std::uint32_t no : request.members) {
    if (std::ranges::count(out, no) > 0) continue;
    return fail(Errc::InvalidArgument,
                text("--initial-cluster must list every restored member, but lacks n{}", no));
  }
  return out;
}

// All disks are made first, so that a bad file changes nothing.
Result<Actions> restored_disks(const sim::World& world, const RestoreSnapshot& request,
                               BytesView file) {
  datadir::RestoreOptions options;
  options.cluster.clear();
  const auto cluster = new_cluster_of(world, request);
  if (!cluster) return fail(cluster.error());
  for (const std::uint32_t no : *cluster) {
    const auto& peer = world.member(no).plan().peers[no - 1];
    options.cluster.push_back({.name = peer.name, .url = peer.peer_url});
  }
  if (!request.token.empty()) options.token = request.token;
  options.skip_hash_check = request.skip_hash_check;
  options.bump_revision = request.bump_revision;
  Actions out;
  for (const std::uint32_t no : request.members) {
    const server::Member& member = world.member(no);
    options.name = member.name();
    options.release = member.behavior().entry_format;
    options.keeps_old_members =
        member.behavior().release_does(server::Change::RestoreKeepsOldMembers);
    const auto disk = datadir::restore_snapshot(file, options);
    if (!disk)
      return fail(Errc::InvalidArgument, text("{}: {}", request.file, disk.error().detail));
    out.all.emplace_back(
        sim::Install{.member = no, .archive = datadir::Archive(*disk), .is_restored = true});
  }
  return out;
}

}  // namespace

Outcome Interpreter::restore(const RestoreSnapshot& request, BytesView file) {
  outcome() = {};
  begin_line(request.line);
  const auto done = perform_aloud(restored_disks(world(), request, file));
  if (done) note("the restored members are down until `restart` starts them");
  return take_outcome(done);
}

}  // namespace orrery::script
