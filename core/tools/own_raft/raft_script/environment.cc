#include "own_raft/raft_script/environment.h"

#include <algorithm>
#include <array>

#include "base/strings/split.h"
#include "own_raft/raft_script/describe.h"

namespace orrery::raft_script {

namespace {

bool never_lost(const raft::Message& m) {
  return m.from == m.to || raft::is_storage_thread(m.from) || raft::is_storage_thread(m.to);
}

}  // namespace

std::vector<NodeId> Environment::ids() const {
  std::vector<NodeId> out;
  while (out.size() < members_.size()) out.emplace_back(out.size() + 1);
  return out;
}

void Environment::print_log() {
  constexpr std::array<std::string_view, 4> kLevels{"DEBUG", "INFO", "WARN", "ERROR"};
  for (const raft::LogLine& line : std::exchange(log_.lines, {})) {
    const auto level = static_cast<std::size_t>(line.level);
    if (static_cast<int>(level) < output.level) continue;
    output.write_line(text("{} {}", kLevels.at(level), line.text));
  }
}

void Environment::indent_after(const std::string& before) {
  const std::string inner = std::exchange(output.text, before);
  for (const std::string_view line : lines_in(inner)) output.write_line(text("  {}", line));
}

Result<void> Environment::add_members(std::size_t count, const raft::Config& stub,
                                      const raftpb::Snapshot& bootstrap) {
  for (std::size_t i = 0; i < count; ++i) {
    raft::Config config = stub;
    config.id = NodeId(members_.size() + 1);
    raftpb::Snapshot snapshot = bootstrap;
    raft::Storage storage;
    if (bootstrap != raftpb::Snapshot{}) {
      if (snapshot.index <= Index(1)) {
        return fail(Errc::InvalidArgument, "index must be specified as > 1 due to bootstrap");
      }
      snapshot.term = Term(1);
      if (auto applied = storage.apply_snapshot(snapshot); !applied) return applied;
    }
    if (auto valid = validate(config); !valid) return valid;
    members_.push_back({{}, {snapshot}, {}, {}});
    run(config.id,
        [&](raft::Raft& raft, const raft::Io& io) { raft = raft::Raft(config, storage, io); });
  }
  return {};
}

Result<void> Environment::append_to_storage(ScriptedMember& member, const raftpb::HardState& state,
                                            const std::vector<raftpb::Entry>& entries,
                                            const raftpb::Snapshot& snapshot) {
  raft::Storage& storage = member.raft.storage();
  if (!state.empty()) storage.set_hard_state(state);
  if (snapshot.empty()) {
    storage.append(entries);
    return {};
  }
  if (!entries.empty()) {
    return fail(Errc::InvalidArgument, "can't apply snapshot and entries at the same time");
  }
  auto applied = storage.apply_snapshot(snapshot);
  // What this harness sends as a snapshot is always its own state machine's newest state.
  storage.set_snapshot(member.history.back());
  return applied;
}

void Environment::apply(NodeId id, const std::vector<raftpb::Entry>& entries) {
  for (const raftpb::Entry& entry : entries) {
    raftpb::Snapshot next = member(id).history.back();
    Blob update = entry.data;
    if (raft::is_conf_change(entry.type)) {
      const auto change = raft::change_of(entry);
      if (!change) raft::panic(change.error().detail);
      update = change->context;
      next.conf_state = run(id, [&](raft::Raft& raft, const raft::Io& io) {
        return raft.apply_conf_change(io, *change);
      });
    }
    next.index = entry.index;
    next.term = entry.term;
    next.data = Blob(Bytes(next.data.view()) + Bytes(update.view()));
    member(id).history.push_back(next);
    member(id).raft.storage().set_snapshot(next);
  }
}

std::deque<raft::Message>& Environment::work_of(NodeId id, NodeId thread) {
  return thread == raft::kAppendThread ? member(id).append_work : member(id).apply_work;
}

void Environment::route(NodeId from, std::vector<raft::Message> messages) {
  for (raft::Message& m : messages) {
    if (raft::is_storage_thread(m.to)) {
      work_of(from, m.to).push_back(std::move(m));
    } else {
      post(std::move(m));
    }
  }
}

Result<void> Environment::process_ready(NodeId id) {
  raft::Ready ready = member(id).raft.take_ready();
  output.write(describe(ready));
  const bool async = member(id).raft.state().config.async_storage_writes;
  if (!async) {
    const auto written = append_to_storage(
        member(id), ready.hard_state.value_or(raftpb::HardState{}), ready.entries, ready.snapshot);
    if (!written) return written;
    apply(id, ready.committed_entries);
  }
  route(id, std::move(ready.messages));
  if (!async) run(id, [](raft::Raft& raft, const raft::Io& io) { raft.advance(io); });
  return {};
}

Result<void> Environment::process_thread(NodeId id, NodeId thread) {
  const bool appends = thread == raft::kAppendThread;
  auto& work = work_of(id, thread);
  if (work.empty()) {
    output.write(appends ? "no append work to perform" : "no apply work to perform");
    return {};
  }
  raft::Message m = std::move(work.front());
  work.pop_front();
  std::vector<raft::Message> responses = std::exchange(m.responses, {});
  output.write_line("Processing:");
  output.write_line(describe(m));
  if (appends) {
    auto written = append_to_storage(member(id), {m.term, m.vote, m.commit}, m.entries, m.snapshot);
    if (!written) return written;
  } else {
    apply(id, m.entries);
  }
  output.write_line("Responses:");
  for (raft::Message& response : responses) {
    output.write_line(describe(response));
    post(std::move(response));
  }
  return {};
}

std::vector<raft::Message> Environment::take_messages(const Recipient& to,
                                                      std::optional<raft::MessageType> type) {
  std::vector<raft::Message> taken;
  std::vector<raft::Message> kept;
  for (raft::Message& m : messages_) {
    const bool matches = m.to == to.id && !(to.drop && never_lost(m)) && (!type || m.type == *type);
    (matches ? taken : kept).push_back(std::move(m));
  }
  messages_ = std::move(kept);
  return taken;
}

bool Environment::has_messages(NodeId to) const {
  return std::ranges::any_of(messages_, [to](const raft::Message& m) { return m.to == to; });
}

std::size_t Environment::deliver(const std::vector<Recipient>& recipients,
                                 std::optional<raft::MessageType> type) {
  std::size_t count = 0;
  for (const Recipient& to : recipients) {
    for (const raft::Message& m : take_messages(to, type)) {
      ++count;
      output.write_line((to.drop ? "dropped: " : "") + describe(m));
      if (to.drop || !has(to.id)) continue;
      const auto stepped =
          run(to.id, [&](raft::Raft& raft, const raft::Io& io) { return raft.step(io, m); });
      if (!stepped) output.write_line(stepped.error().detail);
    }
  }
  return count;
}

// Processes all the work of a member's append or apply thread. Returns whether there was any.
Result<bool> Environment::drain_thread(NodeId id, NodeId thread) {
  if (work_of(id, thread).empty()) return false;
  output.write_line(text("> {} processing {} thread", id.value(),
                         thread == raft::kAppendThread ? "append" : "apply"));
  while (!work_of(id, thread).empty()) {
    const auto done = indented([&] { return process_thread(id, thread); });
    if (!done) return fail(done.error());
  }
  return true;
}

// True = a member had something to do.
Result<bool> Environment::stabilize_round(const std::vector<NodeId>& ids) {
  bool any = false;
  const auto announce = [&](NodeId id, std::string_view doing) {
    any = true;
    output.write_line(text("> {} {}", id.value(), doing));
  };
  for (const NodeId id : ids) {
    if (!member(id).raft.has_ready()) continue;
    announce(id, "handling Ready");
    const auto done = indented([&] { return process_ready(id); });
    if (!done) return fail(done.error());
  }
  for (const NodeId id : ids) {
    if (!has_messages(id)) continue;
    announce(id, "receiving messages");
    const std::string before = std::exchange(output.text, {});
    deliver({{id}}, std::nullopt);
    indent_after(before);
  }
  for (const NodeId thread : {raft::kAppendThread, raft::kApplyThread}) {
    for (const NodeId id : ids) {
      const auto worked = drain_thread(id, thread);
      if (!worked) return worked;
      any = any || *worked;
    }
  }
  return any;
}

Result<void> Environment::stabilize(const std::vector<NodeId>& chosen) {
  const std::vector<NodeId> nodes = chosen.empty() ? ids() : chosen;
  while (true) {
    const auto moved = stabilize_round(nodes);
    if (!moved) return fail(moved.error());
    if (!*moved) return {};
  }
}

}  // namespace orrery::raft_script
