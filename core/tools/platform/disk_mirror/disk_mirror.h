// DiskMirror persists a live member's simulated disk to a real directory. After each simulation step it writes the
// blocks that have become durable, so a simulated fsync becomes a real one and unsynced data never reaches the host.
// Writes that several members make at the same simulated time are synced together by the SyncPool.
//   invariant: once the pool has finished, a host crash leaves the same files as a simulated crash of the member
//            would.
//   note: the directory is locked against other processes while the mirror exists. The db file is locked as bbolt
//            locks it, so Orrery and upstream etcd wait for each other.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "base/result.h"
#include "disk/disk.h"
#include "platform/disk_mirror/fsync_thread_pool.h"
#include "platform/disk_mirror/memory_mapped_wal.h"
#include "platform/file_descriptor.h"

namespace orrery::platform {

class DiskMirror {
 public:
  // Called repeatedly while another process has locked the folder. Returns false to stop waiting.
  using KeepWaiting = std::function<bool()>;
  // Creates the folder if necessary. Errors: Io; InvalidState if another process has locked it.
  static Result<std::unique_ptr<DiskMirror>> open(const std::string& folder,
                                                  const KeepWaiting& keep_waiting = {});
  // Keeps the WAL in a separate folder, possibly on another disk, to which member/wal links. Fails with Io, or
  // InvalidState if the WAL is already elsewhere.
  Result<void> lead_log_to(const std::string& folder) const;
  // Reports whether the folder already holds a member's files.
  bool has_member() const;
  // Reports whether the folder has a backend but no WAL.
  bool lacks_log() const;
  // Declares that the folder already matches this disk, so nothing is written.
  void adopt(const disk::Disk& disk);
  // Writes the blocks that have become durable. Changes to existing files are synced by `pool`, once it finishes.
  // Errors: Io, which leaves the folder in a state that a crash could have left.
  Result<void> follow(const disk::Disk& disk, SyncPool& pool);

  const std::string& folder() const { return folder_; }

 private:
  struct Move {
    std::string from;  // empty = a file that is new
    std::string to;    // empty = the file is deleted
    disk::Inode inode;
  };

  struct Moves {
    std::vector<Move> renamed;
    std::vector<Move> made;
    std::vector<Move> gone;
    std::set<std::string> paths;  // every path that these moves touch
  };

  DiskMirror(std::string folder, int lock) : folder_(std::move(folder)), lock_(lock) {}

  // Returns false if another process has locked the backend file, and true if there is no file yet.
  bool lock_store();
  Moves moves_to(const disk::Disk& disk) const;
  Result<void> follow_names(const disk::Disk& disk, SyncPool& pool);
  Result<void> follow_contents(const disk::Disk& disk, SyncPool& pool);
  Result<void> rename_all(const std::vector<Move>& renamed, const std::vector<Move>& made) const;
  Result<void> rename_one(const std::string& from, const std::string& to) const;
  Result<void> make_all(const std::vector<Move>& made, const disk::Disk& disk, SyncPool& pool);
  Result<void> remove_all(const std::vector<Move>& gone, const disk::Disk& disk) const;
  Result<void> write_changes(const std::string& path, const disk::Content& before,
                             const disk::Content& after, SyncPool& pool);
  Result<std::shared_ptr<const Descriptor>> opened(const std::string& path);

  std::string folder_;
  Descriptor lock_;
  Descriptor store_lock_;  // locks the current backend file
  disk::Disk known_;       // the disk as last mirrored
  std::map<std::string, std::shared_ptr<const Descriptor>> files_;  // the open files, by path
  MemoryMappedWal log_pages_;
};

}  // namespace orrery::platform
