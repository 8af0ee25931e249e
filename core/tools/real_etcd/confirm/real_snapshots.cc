#include "real_etcd/confirm/real_snapshots.h"

#include <utility>

#include "base/strings/split.h"
#include "base/text.h"
#include "platform/files.h"
#include "platform/own_files.h"
#include "proto/codec.h"
#include "proto/rpc/maintenance_messages.h"
#include "real_etcd/confirm/processes.h"

namespace orrery::real_etcd {

Result<void> save_real_snapshot(net::GrpcClientStream& stream, const std::string& file) {
  Bytes all;
  (void)stream.write({}, true);
  while (const auto bytes = stream.read(seconds(10))) {
    const auto part = rpc::decode<rpc::SnapshotResponse>(*bytes);
    if (!part) return fail(part.error());
    all += part->blob.view();
  }
  const auto& ending = stream.ending();
  if (ending && ending->code == 0) return platform::write_own_file(file, all);
  return fail(Errc::Unavailable,
              "the real etcd member did not send its snapshot for `snapshot save`: " +
                  (ending ? ending->message : "no response"));
}

Result<void> restore_real_member(RealMember& member, const std::string& name,
                                 std::vector<std::string> argv, const std::string& folder) {
  member.kill();
  member.erase_data();
  argv.insert(argv.end(), {"--name=" + name, "--data-dir=" + member.data_dir(),
                           "--initial-advertise-peer-urls=" + member.peer_url()});
  const std::string log = text("{}/{}-restore.log", folder, name);
  const auto passed = run_to_end(
      {.argv = std::move(argv), .log = log, .folder = folder, .variables = {"ETCDCTL_API=3"}});
  if (!passed) return fail(passed.error());
  if (*passed) return {};
  const std::string output = platform::read_file(log).value_or("");
  const auto lines = lines_in(trimmed(output));
  return fail(Errc::Unavailable,
              text("the restore failed: {}", lines.empty() ? "it printed nothing" : lines.back()));
}

}  // namespace orrery::real_etcd
