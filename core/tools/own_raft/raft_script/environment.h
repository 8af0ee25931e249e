// Environment is the test cluster that etcd's Raft interaction scripts drive: the nodes, their undelivered messages
// and the output so far. Each node has its storage, two queues of storage work, and an append-only state machine
// whose every state is kept as a snapshot. Nothing happens without a command.
//   from: etcd raft rafttest/interaction_env.go and the handlers beside it
#pragma once

#include <deque>
#include <optional>
#include <string>
#include <vector>

#include "raft/raft.h"

namespace orrery::raft_script {

// Collects a script's output. The log levels are etcd's, and kQuiet also suppresses the commands' own output.
struct Output {
  static constexpr int kQuiet = 5;

  std::string text;
  int level = 0;

  bool quiet() const { return level == kQuiet; }

  void write(std::string_view message) {
    if (!quiet()) text += message;
  }

  void write_line(std::string_view message) { write(std::string(message) + "\n"); }
};

struct ScriptedMember {
  raft::Raft raft;
  std::vector<raftpb::Snapshot> history;  // the state machine after each applied entry
  std::deque<raft::Message> append_work;  // asynchronous variant: for the append thread
  std::deque<raft::Message> apply_work;   // and for the apply thread
};

struct Recipient {
  NodeId id;
  bool drop = false;
};

class Environment {
 public:
  Output output;

  Result<void> add_members(std::size_t count, const raft::Config& config,
                           const raftpb::Snapshot& bootstrap);

  bool has(NodeId id) const { return id > NodeId(0) && id.value() <= members_.size(); }

  // requires: has(id)
  ScriptedMember& member(NodeId id) { return members_[id.value() - 1]; }

  std::vector<NodeId> ids() const;

  // Runs `action(raft, io)` on a member's Raft and prints what it logs.
  template <class Action>
  auto run(NodeId id, Action action) {
    const Printing printing{*this};
    return action(member(id).raft, raft::Io{0, &log_});
  }

  // -- the operations of etcd's test harness

  Result<void> process_ready(NodeId id);
  // Processes one queued message of the append thread or the apply thread.
  Result<void> process_thread(NodeId id, NodeId thread);
  // Delivers or drops the recipients' messages, optionally only those of one type. Returns how many it handled.
  std::size_t deliver(const std::vector<Recipient>& to, std::optional<raft::MessageType> type);
  Result<void> stabilize(const std::vector<NodeId>& ids);

  void post(raft::Message message) { messages_.push_back(std::move(message)); }

  // Runs `action` under a header line, its output indented by two spaces.
  template <class Action>
  Result<void> under(const std::string& header, Action action) {
    output.write_line(header);
    return indented(action);
  }

  template <class Action>
  Result<void> indented(Action action) {
    const std::string before = std::exchange(output.text, {});
    const Result<void> result = action();
    indent_after(before);
    return result;
  }

 private:
  // Prints the collected log lines when it goes out of scope, even if the call throws.
  struct Printing {
    Environment& environment;

    ~Printing() { environment.print_log(); }
  };

  void print_log();
  void indent_after(const std::string& before);
  Result<void> append_to_storage(ScriptedMember& member, const raftpb::HardState& state,
                                 const std::vector<raftpb::Entry>& entries,
                                 const raftpb::Snapshot& snapshot);
  void apply(NodeId id, const std::vector<raftpb::Entry>& entries);
  std::deque<raft::Message>& work_of(NodeId id, NodeId thread);
  void route(NodeId from, std::vector<raft::Message> messages);
  std::vector<raft::Message> take_messages(const Recipient& to,
                                           std::optional<raft::MessageType> type);
  bool has_messages(NodeId to) const;
  Result<bool> drain_thread(NodeId id, NodeId thread);
  Result<bool> stabilize_round(const std::vector<NodeId>& ids);

  std::deque<ScriptedMember> members_;  // id = position + 1
  std::vector<raft::Message> messages_;
  raft::LogSink log_;
};

}  // namespace orrery::raft_script
