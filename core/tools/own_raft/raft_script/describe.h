// Formats messages, entries and Readys exactly as etcd does, so that the expected output of its test scripts applies
// to Orrery.
//   note: this is a file format; the debugger has more readable descriptions.
//   from: etcd raft util.go (DescribeMessage, DescribeReady, DescribeEntry)
#pragma once

#include <span>
#include <string>

#include "raft/ready.h"

namespace orrery::raft_script {

// "1->2 MsgApp Term:1 Log:1/10 Commit:11 Entries:[1/12 EntryNormal "x"]", over several lines if need be.
std::string describe(const raft::Message& message);

// "1/12 EntryNormal "x""
std::string describe(const raftpb::Entry& entry);

// One line each.
std::string describe(std::span<const raftpb::Entry> entries);

// "Ready MustSync=true:" and what is in it; "<empty Ready>" without a newline.
std::string describe(const raft::Ready& ready);

}  // namespace orrery::raft_script
