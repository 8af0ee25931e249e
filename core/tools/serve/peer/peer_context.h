// PeerContext is the state shared by a member's peer connections, including the events queued for the world's thread.
// The transport's mutex guards it. Events are handed over whole, because a Blob may be used by only one thread.
//   from: etcd server/etcdserver/api/rafthttp transport.go (Transport: peers, remotes)
#pragma once

#include <chrono>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "proto/raftpb.h"
#include "serve/api/peer_counters.h"
#include "serve/api/rpc_events.h"
#include "serve/peer/peer_calls.h"
#include "serve/peer/peer_identity.h"
#include "serve/peer/peer_warnings.h"

namespace orrery::net {

using PeerClock = std::chrono::steady_clock;

struct PeerEvents {
  struct Message {
    NodeId from;
    raftpb::Message message;
  };
  struct Snapshot {
    CallId call_id = 0;  // for PeerTransport::answer()
    raftpb::Message message;
    Bytes db;
  };
  struct Page {
    CallId call_id = 0;
    PeerRequest request;
  };
  struct Answer {
    CallId call_id = 0;  // chosen by the caller
    PeerAnswer answer;
  };
  std::vector<Message> messages;
  std::vector<NodeId> lost;  // peers to which a message may have been lost
  std::vector<NodeId> met;   // peers with which a stream has just opened
  std::vector<Snapshot> snapshots;
  std::vector<Page> pages;
  std::vector<Answer> answers;
  std::vector<PeerWarning> troubles;
  bool is_removed = false;  // the peers report that this member was removed

  bool empty() const {
    return messages.empty() && lost.empty() && met.empty() && snapshots.empty() && pages.empty() &&
           answers.empty() && troubles.empty() && !is_removed;
  }
};

struct PeerTable {
  std::map<NodeId, std::vector<std::string>> members;  // the others, with their URLs
  std::set<NodeId> removed;

  friend bool operator==(const PeerTable&, const PeerTable&) = default;
};

struct PeerContext {
  PeerIdentity self;
  PeerTable table;
  // Unknown members that have contacted this one, with the URLs that they reported. They must be answered, or this
  // member would never learn of them.
  std::map<NodeId, std::vector<std::string>> strangers;
  // warnings already logged; reset when the member responds
  std::set<std::pair<NodeId, std::string>> logged_warnings;
  PeerEvents events;
  FiguresByPeer figures = {};

  void warn(PeerWarning warning) {
    constexpr std::size_t kMaxReported = 256;
    if (logged_warnings.size() >= kMaxReported) logged_warnings.clear();
    if (logged_warnings.emplace(warning.with, warning.message + warning.about).second) {
      events.troubles.push_back(std::move(warning));
    }
  }
  void warn(std::vector<PeerWarning> troubles) {
    for (PeerWarning& one : troubles) warn(std::move(one));
  }
};

}  // namespace orrery::net
