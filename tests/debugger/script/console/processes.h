// Simulates three `orrery etcd` processes with one member each. They exchange messages, and each keeps the record that
// its process would write.
//   used by: join_runs_test.cc
#pragma once

#include <algorithm>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "datadir/disk_archive.h"
#include "script/runs/join_runs.h"
#include "script/runs/run_writer.h"

namespace orrery::script {

class Process {
 public:
  Process(std::size_t at, std::uint64_t seed, const std::string& token = "")
      : at_(at), world_(config_of(at, seed, token)), run_(world_.config(), "front door") {
    record_ = run_.take(world_);
  }

  void perform(const sim::Action& action) {
    run_.say_steps(world_);
    ASSERT_TRUE(world_.perform(action)) << to_text(action);
    run_.action(action, world_);
    record_ += run_.take(world_);
  }

  void step() {
    ASSERT_TRUE(world_.perform(*world_.next()));
    run_.step(world_);
  }

  // Killed, and started again on its files.
  Process again(std::uint64_t seed) const {
    Process out(at_, seed);
    out.perform(sim::Install{.member = 1, .archive = datadir::Archive(world_.member(1).disk())});
    out.perform(sim::Wait{.until = world_.now() + seconds(3).value()});
    out.perform(sim::Restart{.member = 1});
    return out;
  }

  void put(client::CallId call_id, const std::string& key) {
    rpc::PutRequest request;
    request.key = Blob(key);
    request.value = Blob(key);
    const client::ExternalClientRequest ask{
        .ticket = call_id, .via = 1, .request = rpc::Request(request), .token = {}};
    perform(sim::Submit{.client = 101, .command = client::ExternalClientCommand(ask)});
  }

  const sim::World& world() const { return world_; }
  NodeId id() const { return world_.member(1).id(); }
  // As far as it was written when the process ended.
  std::string record() {
    record_ += run_.take(world_);
    return record_;
  }

 private:
  static sim::WorldConfig config_of(std::size_t at, std::uint64_t seed, const std::string& token) {
    sim::WorldConfig config;
    config.seed = seed;
    config.members = 1;
    config.settings.members.others_outside = true;
    config.token = token;
    for (const char* name : {"a", "b", "c"}) {
      const std::string host = std::string("http://") + name + ".test";
      config.places.push_back({name, host + ":2380", host + ":2379"});
    }
    std::swap(config.places.front(), config.places[at]);
    return config;
  }

  std::size_t at_;
  sim::World world_;
  RunWriter run_;
  std::string record_;
};

class Processes {
 public:
  explicit Processes(const std::string& token = "") {
    for (std::size_t at = 0; at < 3; ++at) all.emplace_back(at, at + 1, token);
  }

  // Whatever is due first, in whichever world.
  void run_until(Nanos end) {
    for (;;) {
      const auto due = [&](const Process& one) {
        return is_down(one) ? end + 1 : one.world().next_due().value();
      };
      const auto first = std::ranges::min_element(all, {}, due);
      if (due(*first) > end) return;
      first->step();
      hand_over(*first);
    }
  }

  std::vector<Process> all;
  std::vector<NodeId> down;     // these members are unreachable
  std::vector<NodeId> cut_off;  // what they say is lost, and what they are told

 private:
  static bool has(const std::vector<NodeId>& list, NodeId id) {
    return std::ranges::find(list, id) != list.end();
  }

  bool is_down(const Process& one) const { return has(down, one.id()); }

  void hand_over(const Process& from) {
    const std::vector<server::Packet> packets = from.world().elsewhere().outgoing;
    const NodeId sender = from.id();
    for (const server::Packet& packet : packets) {
      const NodeId to = from.world().member(1).plan().peers[packet.to.no - 1].id;
      if (has(down, to) || has(cut_off, to) || has(cut_off, sender)) continue;
      std::ranges::find(all, to, &Process::id)
          ->perform(sim::Arrive{.sender = sender,
                                .member = 1,
                                .channel = packet.channel,
                                .payload = CopyOnWrite<server::Payload>(packet.payload)});
    }
  }
};

inline RecordedMember read(const std::string& file, const std::string& text) {
  const auto run = read_run(file, text);
  EXPECT_TRUE(run) << run.error().detail;
  auto record = read_member_record(file, *run);
  EXPECT_TRUE(record) << record.error().detail;
  return std::move(*record);
}

}  // namespace orrery::script
