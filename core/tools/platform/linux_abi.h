// The parts of Linux's system call interface that are newer than the oldest headers that Orrery builds with (those of
// glibc 2.28 systems). The running kernel decides what works, so a program that was built there loses no protection.
//   from: landlock(7), close_range(2)
#pragma once

#include <cstdint>

namespace orrery::platform::linux_abi {

// Calls that were added since Linux 5.1 have the same number on x86, Arm, PowerPC, RISC-V and s390.
inline constexpr int kPidfdOpen = 434;
inline constexpr int kClone3 = 435;
inline constexpr int kCloseRange = 436;
inline constexpr int kLandlockCreateRuleset = 444;
inline constexpr int kLandlockAddRule = 445;
inline constexpr int kLandlockRestrictSelf = 446;

inline constexpr unsigned kCloseRangeOnExec = 1U << 2U;
inline constexpr unsigned kLandlockAskVersion = 1;
inline constexpr int kLandlockRulePathBeneath = 1;

// Landlock's access rights to files.
inline constexpr std::uint64_t kExecute = 1U << 0U;
inline constexpr std::uint64_t kWriteFile = 1U << 1U;
inline constexpr std::uint64_t kReadFile = 1U << 2U;
inline constexpr std::uint64_t kReadDirectory = 1U << 3U;
inline constexpr std::uint64_t kRemoveDirectory = 1U << 4U;
inline constexpr std::uint64_t kRemoveFile = 1U << 5U;
inline constexpr std::uint64_t kMakeCharacterDevice = 1U << 6U;
inline constexpr std::uint64_t kMakeDirectory = 1U << 7U;
inline constexpr std::uint64_t kMakeFile = 1U << 8U;
inline constexpr std::uint64_t kMakeSocket = 1U << 9U;
inline constexpr std::uint64_t kMakeFifo = 1U << 10U;
inline constexpr std::uint64_t kMakeBlockDevice = 1U << 11U;
inline constexpr std::uint64_t kMakeSymlink = 1U << 12U;
inline constexpr std::uint64_t kRefer = 1U << 13U;        // version 2: moving between directories
inline constexpr std::uint64_t kTruncate = 1U << 14U;     // version 3
inline constexpr std::uint64_t kDeviceIoctl = 1U << 15U;  // version 5

inline constexpr std::uint64_t kTcp = 0b11;              // version 4: bind and connect
inline constexpr std::uint64_t kSignalScope = 1U << 1U;  // version 6

// landlock_ruleset_attr as of version 6. An older kernel accepts it if the fields that it does not know are zero.
struct LandlockRuleset {
  std::uint64_t files = 0;
  std::uint64_t network = 0;
  std::uint64_t scopes = 0;
};

// landlock_path_beneath_attr. The kernel's is packed, and does not read this one's trailing padding.
struct LandlockPathRule {
  std::uint64_t allowed = 0;
  std::int32_t parent = -1;
};

}  // namespace orrery::platform::linux_abi
