// Tests that the number of usable cores follows the affinity mask and cgroup quotas.
#include "platform/usable_cores.h"

#include <filesystem>
#include <fstream>
#include <map>
#include <sched.h>
#include <unistd.h>

#include <gtest/gtest.h>

namespace orrery::platform {
namespace {

std::optional<std::uint32_t> cores_given(const std::string& groups,
                                         std::map<std::string, std::string> files) {
  const std::filesystem::path root =
      testing::TempDir() + "orrery-cgroups-" + std::to_string(::getpid());
  files["../../../proc/self/cgroup"] = groups;
  for (const auto& [name, content] : files) {
    const auto file = (root / "sys/fs/cgroup" / name).lexically_normal();
    std::filesystem::create_directories(file.parent_path());
    std::ofstream(file) << content;
  }
  const auto cores = cgroup_cores(root);
  std::filesystem::remove_all(root);
  return cores;
}

TEST(UsableCores, TheTightestQuotaOfACgroupAndItsAncestorsIsRoundedUp) {
  EXPECT_EQ(cores_given("0::/a/b/c\n", {{"a/cpu.max", "250000 100000\n"},
                                        {"a/b/cpu.max", "800000 100000\n"},
                                        {"a/b/c/cpu.max", "max 100000\n"},
                                        {"other/cpu.max", "1000 100000\n"}}),
            3U);
  EXPECT_EQ(cores_given("0::/\n", {{"cpu.max", "max 100000\n"}}), std::nullopt);
}

TEST(UsableCores, ACgroupV1ContainersQuotaIsReadFromTheCgroupRoot) {
  const auto with_quota = [](const char* quota) {
    return cores_given("3:cpuset:/\n2:cpu,cpuacct:/docker/1f\n",
                       {{"cpu/cpu.cfs_quota_us", quota}, {"cpu/cpu.cfs_period_us", "100000\n"}});
  };
  EXPECT_EQ(with_quota("200000\n"), 2U);
  EXPECT_EQ(with_quota("-1\n"), std::nullopt);
}

#ifdef __linux__
TEST(UsableCores, FollowTheAffinityMask) {
  cpu_set_t before;
  ASSERT_EQ(::sched_getaffinity(0, sizeof before, &before), 0);
  cpu_set_t one;
  CPU_ZERO(&one);
  CPU_SET(static_cast<std::size_t>(::sched_getcpu()), &one);
  ASSERT_EQ(::sched_setaffinity(0, sizeof one, &one), 0);
  EXPECT_EQ(usable_cores(), 1U);
  ASSERT_EQ(::sched_setaffinity(0, sizeof before, &before), 0);
}
#endif

}  // namespace
}  // namespace orrery::platform
