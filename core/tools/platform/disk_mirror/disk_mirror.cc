#include "platform/disk_mirror/disk_mirror.h"

#include <algorithm>
#include <array>
#include <fcntl.h>
#include <filesystem>
#include <sys/file.h>
#include <sys/stat.h>
#include <utility>

#include "platform/archive/read_data_dir.h"
#include "platform/files.h"
#include "platform/system_calls.h"

namespace orrery::platform {

namespace {

constexpr std::string_view kLockName = "orrery.lock";
constexpr std::string_view kStoreName = "member/snap/db";
constexpr std::string_view kLogName = "member/wal";
constexpr std::size_t kMaxOpenFiles = 16;
constexpr useconds_t kLockRetry = 50'000;  // units: microseconds; bbolt: flockRetryTimeout

Result<void> make_folder_durable(const std::string& folder) {
  const Descriptor open(::open(folder.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
  if (!open.is_open() || ::fsync(open.number()) != 0) return failed("sync", folder);
  return {};
}

Result<void> write_at(const Descriptor& file, const std::string& path, std::uint64_t offset,
                      BytesView bytes) {
  while (!bytes.empty()) {
    const ssize_t put =
        ::pwrite(file.number(), bytes.data(), bytes.size(), static_cast<off_t>(offset));
    if (put < 0) return failed("write", path);
    bytes.remove_prefix(static_cast<std::size_t>(put));
    offset += static_cast<std::uint64_t>(put);
  }
  return {};
}

// An empty block is one of zeros.
Result<void> write_block(const Descriptor& file, const std::string& path, std::uint64_t number,
                         const disk::Content& content) {
  static constexpr std::array<char, disk::kBlockBytes> kZeros{};
  const std::uint64_t offset = number * disk::kBlockBytes;
  if (offset >= content.size()) return {};
  const Blob block = content.block(number);
  const BytesView bytes = block.empty() ? BytesView(kZeros.data(), kZeros.size()) : block.view();
  const std::uint64_t length = std::min<std::uint64_t>(bytes.size(), content.size() - offset);
  return write_at(file, path, offset, bytes.substr(0, length));
}

}  // namespace

Result<std::unique_ptr<DiskMirror>> DiskMirror::open(const std::string& folder,
                                                     const KeepWaiting& keep_waiting) {
  const std::string lock_path = text("{}/{}", folder, kLockName);
  if (const auto made = make_parents(lock_path); !made) return fail(made.error());
  const int lock = ::open(lock_path.c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0600);
  std::unique_ptr<DiskMirror> mirror(new DiskMirror(folder, lock));
  if (lock < 0) return failed("open", lock_path);
  while (::flock(lock, LOCK_EX | LOCK_NB) != 0 || !mirror->lock_store()) {
    if (!keep_waiting || !keep_waiting()) {
      return fail(Errc::InvalidState, text("{}: another process is using this directory", folder));
    }
    ::usleep(kLockRetry);
  }
  return mirror;
}

bool DiskMirror::lock_store() {
  const std::string path = text("{}/{}", folder_, kStoreName);
  Descriptor file(::open(path.c_str(), O_RDWR | O_CLOEXEC));
  if (file.is_open() && ::flock(file.number(), LOCK_EX | LOCK_NB) != 0) return false;
  store_lock_ = std::move(file);
  return true;
}

Result<void> DiskMirror::lead_log_to(const std::string& folder) const {
  std::error_code error;
  std::filesystem::create_directories(folder, error);
  const std::string target = std::filesystem::canonical(folder, error).string();
  if (error) return failed("make", folder);
  const std::string link = folder_ + "/" + std::string(kLogName);
  if (const auto made = make_parents(link); !made) return made;
  if (::symlink(target.c_str(), link.c_str()) == 0) return {};
  if (errno != EEXIST) return failed("make", link);
  if (std::filesystem::canonical(link, error).string() == target) return {};
  return fail(
      Errc::InvalidState,
      text("cannot use --wal-dir {}: this member already has a WAL in a different directory, {}",
           folder, link));
}

// Empty directories, which a failed first start leaves behind, do not count as a member.
bool DiskMirror::has_member() const {
  struct stat facts = {};
  const std::string log = folder_ + "/" + std::string(kLogName);
  const bool is_led = ::lstat(log.c_str(), &facts) == 0 && S_ISLNK(facts.st_mode);
  if (is_led && names_in(log).empty()) return false;
  const auto holds_state = [](const std::string& name) {
    return name == "db" || name.ends_with(".snap");
  };
  return is_log_folder(log) || std::ranges::any_of(names_in(folder_ + "/member/snap"), holds_state);
}

bool DiskMirror::lacks_log() const {
  return file_exists(text("{}/{}", folder_, kStoreName)) &&
         !is_log_folder(text("{}/{}", folder_, kLogName));
}

void DiskMirror::adopt(const disk::Disk& disk) {
  known_ = disk;
  (void)lock_store();
}

Result<void> DiskMirror::follow(const disk::Disk& disk, SyncPool& pool) {
  const bool same_names = known_.names().durable().same_root(disk.names().durable());
  const bool same_files = known_.files().same_root(disk.files());
  if (same_names && same_files) return {};
  if (!same_files) {
    if (const auto done = follow_contents(disk, pool); !done) return done;
  }
  if (!same_names) {
    if (const auto done = follow_names(disk, pool); !done) return done;
  }
  known_ = disk;
  return {};
}

// Writes the contents of existing files. This precedes renames, because in the world a rename follows its file's
// fsync.
Result<void> DiskMirror::follow_contents(const disk::Disk& disk, SyncPool& pool) {
  std::map<disk::Inode, std::string> paths;
  Result<void> done;
  difference(known_.files(), disk.files(),
             [&](disk::Inode inode, const CopyOnWrite<disk::File>* before,
                 const CopyOnWrite<disk::File>* after) {
               if (!done || before == nullptr || after == nullptr) return;
               const disk::Content& was = (*before)->durable();
               const disk::Content& is = (*after)->durable();
               if (was == is) return;
               if (paths.empty()) {
                 for (const auto& [path, named] : known_.names().durable()) paths[named] = path;
               }
               const auto path = paths.find(inode);
               if (path != paths.end()) done = write_changes(path->second, was, is, pool);
             });
  return done;
}

DiskMirror::Moves DiskMirror::moves_to(const disk::Disk& disk) const {
  std::map<disk::Inode, Move> by_inode;
  difference(known_.names().durable(), disk.names().durable(),
             [&](const std::string& path, const disk::Inode* before, const disk::Inode* after) {
               if (before != nullptr) by_inode[*before].from = path;
               if (after != nullptr) by_inode[*after].to = path;
             });
  Moves out;
  for (auto& [inode, one] : by_inode) {
    one.inode = inode;
    if (one.from.empty()) {
      out.made.push_back(one);
    } else if (one.to.empty()) {
      out.gone.push_back(one);
    } else {
      out.renamed.push_back(one);
    }
    for (const std::string& path : {one.from, one.to}) {
      if (!path.empty()) out.paths.insert(path);
    }
  }
  return out;
}

Result<void> DiskMirror::follow_names(const disk::Disk& disk, SyncPool& pool) {
  if (const auto synced = pool.finish(); !synced) return synced;
  const Moves moves = moves_to(disk);
  std::set<std::string> folders;
  for (const std::string& path : moves.paths) {
    files_.erase(path);
    log_pages_.forget(path);
    const std::string full = folder_ + "/" + path;
    folders.insert(full.substr(0, full.rfind('/')));
  }
  auto done = rename_all(moves.renamed, moves.made);
  if (done) done = make_all(moves.made, disk, pool);
  if (done) done = pool.finish();
  if (done) done = remove_all(moves.gone, disk);
  if (done && moves.paths.contains(std::string(kStoreName))) (void)lock_store();
  for (const std::string& folder : folders) {
    if (!done || !folder_exists(folder)) continue;  // its last file is gone
    done = make_folder_durable(folder);
  }
  return done;
}

// If one file takes a name that another gives up, all move to temporary names first.
Result<void> DiskMirror::rename_all(const std::vector<Move>& renamed,
                                    const std::vector<Move>& made) const {
  const bool crossing = renamed.size() > 1 || (!renamed.empty() && !made.empty());
  const auto aside = [&](const Move& one) {
    return crossing ? text("{}.aside-{}", one.from, one.inode.value()) : one.from;
  };
  for (const Move& one : renamed) {
    if (!crossing) break;
    if (const auto done = rename_one(one.from, aside(one)); !done) return done;
  }
  for (const Move& one : renamed) {
    if (const auto done = rename_one(aside(one), one.to); !done) return done;
  }
  return {};
}

Result<void> DiskMirror::rename_one(const std::string& from, const std::string& to) const {
  const std::string target = folder_ + "/" + to;
  if (const auto made = make_parents(target); !made) return made;
  if (::rename((folder_ + "/" + from).c_str(), target.c_str()) != 0) {
    return failed("rename to", target);
  }
  return {};
}

Result<void> DiskMirror::make_all(const std::vector<Move>& made, const disk::Disk& disk,
                                  SyncPool& pool) {
  for (const Move& one : made) {
    const std::string path = folder_ + "/" + one.to;
    if (const auto parents = make_parents(path); !parents) return parents;
    const Descriptor created(::open(path.c_str(), O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600));
    if (!created.is_open()) return failed("make", path);
    const CopyOnWrite<disk::File>* file = disk.files().find(one.inode);
    if (file == nullptr) continue;
    const auto written = write_changes(one.to, disk::Content(), (*file)->durable(), pool);
    if (!written) return written;
  }
  return {};
}

// A name that another file has taken over is that file's now.
Result<void> DiskMirror::remove_all(const std::vector<Move>& gone, const disk::Disk& disk) const {
  for (const Move& one : gone) {
    if (disk.names().durable().contains(one.from)) continue;
    const std::string path = folder_ + "/" + one.from;
    if (::unlink(path.c_str()) != 0 && errno != ENOENT) return failed("remove", path);
  }
  return {};
}

Result<std::shared_ptr<const Descriptor>> DiskMirror::opened(const std::string& path) {
  const auto known = files_.find(path);
  if (known != files_.end()) return known->second;
  if (files_.size() >= kMaxOpenFiles) files_.clear();
  const std::string full = folder_ + "/" + path;
  auto file = std::make_shared<const Descriptor>(::open(full.c_str(), O_RDWR | O_CLOEXEC));
  if (!file->is_open()) return failed("open", full);
  return files_.emplace(path, std::move(file)).first->second;
}

Result<void> DiskMirror::write_changes(const std::string& path, const disk::Content& before,
                                       const disk::Content& after, SyncPool& pool) {
  const auto file = opened(path);
  if (!file) return fail(file.error());
  const std::string full = folder_ + "/" + path;
  if (before.size() != after.size() &&
      ::ftruncate((*file)->number(), static_cast<off_t>(after.size())) != 0) {
    return failed("resize", full);
  }
  Result<void> done;
  difference(before.blocks(), after.blocks(),
             [&](std::size_t number, const Blob* /*was*/, const Blob* /*is*/) {
               if (done) done = write_block(**file, full, number, after);
             });
  if (done && path.starts_with(kLogName)) log_pages_.follow(**file, path, after);
  if (done) pool.add(*file, full);
  return done;
}

}  // namespace orrery::platform
