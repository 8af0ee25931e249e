// Models a large range, which takes etcd seconds. A read opens a transaction at the store's current revision, and then
// reads. Normally both happen in the Serve phase (serve_read.cc). While the failpoint `handler.read` is set, the
// reading is a phase of its own, Read, before which the handler can sleep or be held.
//
// A held read sees its revision whatever happens meanwhile:
// - Writes go on. They add revisions to the key index, which the read passes over.
// - Backend commits go on. The read has a copy of the read buffer, and the pages of its tree are not reused.
// - A compaction that had begun goes on, since it deletes only what no read may ask for. The next compaction request
//   waits for the store lock (simulator/locks.h), and with it all later entries and reads.
// - A defragmentation copies the file, and then waits to close the old one. Writes and new reads wait with it.
//
//   from: etcd server/etcdserver/v3_server.go (doSerialize), server/storage/mvcc/kvstore_txn.go (Read),
//         server/storage/backend/backend.go (ConcurrentReadTx)
#pragma once

#include "server/context.h"

namespace orrery::server {

// Keeps the open transaction in the call, and returns Read.
ReadCallPhase hold_read(Context& context, ReadCall& call, mvcc::ReadTxn txn);
void resume_held_read(Context& context, HandlerLane& handler, ReadCall& call);

// A read maps the file, so it sees the pages that a commit writes. None is one of its own, unless the safety rule
// keep_reader_pages is off.
void show_pages_to_held_reads(Context& context, const backend::CommitPlan& plan);

}  // namespace orrery::server
