#include "serve/etcd/runtime_log_messages.h"

#include <algorithm>

#include "base/text.h"
#include "serve/server/process_metrics.h"

namespace orrery::etcd {

void say_snapshot(const EtcdLog& log, server::Version version, Index newest) {
  log.say(ZapLevel::Info, "etcdserver", text("saved snapshot at index {}", newest.value()),
          version >= server::Version::V3_6 ? "saved snapshot to disk" : "saved snapshot",
          text(R"(,"snapshot-index":{})", newest.value()));
}

void say_full(const EtcdLog& log) {
  const net::ProcessFacts facts = net::facts_of_process();
  log.say(ZapLevel::Warn, "etcdserver",
          text("80% of the file descriptor limit is used [used = {}, limit = {}]", facts.open_files,
               facts.max_fds),
          "80% of file descriptors are used",
          text(R"(,"used":{},"limit":{})", facts.open_files, facts.max_fds));
}

void say_panic(const EtcdLog& log, const std::string& text) {
  constexpr std::string_view kNoFile = "snap: snapshot file doesn't exist";
  const std::size_t colon = std::min(text.find(": "), text.size());
  std::string why = text.substr(std::min(colon + 2, text.size()));
  if (why == kNoFile) why = orrery::text("failed to find database snapshot file ({})", kNoFile);
  log.say(ZapLevel::Panic, "etcdserver", text, text.substr(0, colon),
          why.empty() ? "" : log_field("error", why));
}

}  // namespace orrery::etcd
