#include "script/runs/member_recording.h"

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "script/language/text/source_location.h"
#include "script/runs/run_file.h"

namespace orrery::script {

// Ignores the fields that a transport omits because its connection implies them.
Digest payload_digest(const server::Payload& payload) {
  const auto* post = get_if<CopyOnWrite<server::SnapshotPost>>(&payload);
  const auto* message = post != nullptr ? &(*post)->message : get_if<raftpb::Message>(&payload);
  if (message == nullptr) {
    const bool is_call = holds_alternative<server::CallRequest>(payload) ||
                         holds_alternative<server::CallAnswer>(payload) ||
                         holds_alternative<server::SnapshotReply>(payload);
    return is_call ? mix(payload.index()) : 0;
  }
  Digest out = combine(digest_of(message->type), digest_of(message->term));
  out = combine(combine(out, digest_of(message->index)), digest_of(message->commit));
  out = combine(combine(out, message->entries.size()), message->reject ? 1 : 0);
  return combine(out, digest_of(message->context));
}

namespace {

class Reader {
 public:
  Reader(RecordedMember& record, const SavedRun& run) : record_(record), run_(run) {}

  // Replays the recording. Errors: the first line that cannot be performed or that diverges.
  Result<void> read() {
    for (const RecordedCommand& command : run_.commands) {
      for (const RecordedAction& line : command.actions) {
        if (const auto done = perform(line); !done) return done;
      }
    }
    return {};
  }

 private:
  Result<void> perform(const RecordedAction& line) {
    const std::size_t good = record_.actions.size();
    const sim::World before = record_.end;
    for (std::uint64_t i = 0; i < line.times; ++i) {
      auto action = recorded_action(line, record_.end);
      const auto done = action ? record_.end.perform(*action) : fail(action.error());
      if (!done) return go_back(good, before, line, done.error().detail);
      keep(std::move(*action));
    }
    if (low_digest(record_.end.digest()) == line.digest) return {};
    return go_back(good, before, line,
                   "the member's replayed state differs from the recorded state");
  }

  // Discards all effects of an invalid line.
  Result<void> go_back(std::size_t good, const sim::World& before, const RecordedAction& line,
                       const std::string& why) {
    record_.actions.resize(good);
    record_.times.resize(good);
    for (auto* passages : {&record_.sent, &record_.arrived}) {
      while (!passages->empty() && passages->back().step >= good) passages->pop_back();
    }
    record_.end = before;
    return fail_at({.file = record_.file, .line = line.line, .column = 3}, why, Errc::Expectation);
  }

  void keep(sim::Action action) {
    const server::Member& self = record_.end.member(1);
    const auto& peers = self.plan().peers;
    for (const server::Packet& packet : record_.end.elsewhere().outgoing) {
      const bool is_known = packet.to.no >= 1 && packet.to.no <= peers.size();
      const NodeId to = is_known ? peers[packet.to.no - 1].id : NodeId(0);
      keep(record_.sent, self.id(), to, packet.channel, packet.payload);
    }
    if (const auto* arrival = get_if<sim::Arrive>(&action)) {
      keep(record_.arrived, arrival->sender, self.id(), arrival->channel, *arrival->payload);
    }
    record_.actions.push_back(std::move(action));
    record_.times.push_back(record_.end.now());
  }

  void keep(std::vector<Passage>& passages, NodeId from, NodeId to, server::Channel channel,
            const server::Payload& payload) const {
    const Digest digest = payload_digest(payload);
    if (digest == 0) return;
    const bool is_question = holds_alternative<server::CallRequest>(payload);
    const bool is_answer = channel == server::Channel::Calls && !is_question;
    passages.push_back({.step = record_.actions.size(),
                        .time = record_.end.now(),
                        .from = is_question ? NodeId(0) : from,
                        .to = is_answer ? NodeId(0) : to,
                        .channel = channel,
                        .digest = digest});
  }

  RecordedMember& record_;
  const SavedRun& run_;
};

}  // namespace

Nanos RecordedMember::begin() const {
  const auto first = std::ranges::find_if(times, [](Nanos time) { return time > Nanos(0); });
  return first == times.end() ? Nanos(0) : *first;
}

Result<RecordedMember> read_member_record(const std::string& file, const SavedRun& run) {
  auto config = config_of(file, run);
  if (!config) return fail(config.error());
  if (run.position || config->members != 1 || !config->settings.members.others_outside ||
      !config->worlds.empty()) {
    return fail(Errc::InvalidArgument,
                text("{}: this is a saved run of a whole cluster; `join` merges only recordings of "
                     "single members, which `orrery etcd` writes when ORRERY_RECORD is set",
                     file));
  }
  RecordedMember record{.file = file, .config = *config, .end = sim::World(*config)};
  const auto read = Reader(record, run).read();
  if (!read && record.actions.empty()) return fail(read.error());
  if (!read) record.broken = read.error().detail;
  if (record.actions.empty()) {
    return fail(Errc::InvalidArgument,
                text("{}: the recording is empty because the member exited before "
                     "its first step; run `orrery join` with only the other recordings",
                     file));
  }
  return record;
}

}  // namespace orrery::script
