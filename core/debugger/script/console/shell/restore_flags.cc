#include "script/console/shell/restore_flags.h"

#include <algorithm>
#include <array>

#include "base/strings/excerpt.h"
#include "base/text.h"
#include "script/language/text/placeholders.h"
#include "script/language/text/scanner.h"

namespace orrery::script {
namespace {

constexpr std::array<std::string_view, 4> kMachineFlags{
    "--data-dir", "--wal-dir", "--initial-advertise-peer-urls", "--initial-memory-map-size"};

// A member is listed once for each of its URLs.
std::vector<std::string> names_in_initial_cluster(const std::string& list) {
  std::vector<std::string> out;
  for (const std::string& one : split_list(list)) {
    const std::string name = one.substr(0, one.find('='));
    if (std::ranges::count(out, name) == 0) out.push_back(name);
  }
  return out;
}

std::vector<std::string> machine_flags_in(const Variables& flags) {
  std::vector<std::string> out;
  for (const std::string_view flag : kMachineFlags) {
    if (flags.contains(flag)) out.emplace_back(flag);
  }
  return out;
}

}  // namespace

bool is_restore_flag(std::string_view name) {
  return name == "--name" || name == "--initial-cluster" ||
         std::ranges::count(kMachineFlags, name) > 0;
}

Result<std::string> restore_arguments(const Variables& flags, std::vector<std::string>& notes) {
  const auto value = [&](std::string_view flag) {
    return flags.contains(flag) ? flags.find(flag)->second : std::string();
  };
  std::vector<std::string> ignored = machine_flags_in(flags);
  const std::string name = value("--name");
  const std::string list = value("--initial-cluster");
  const std::vector<std::string> names = names_in_initial_cluster(list);
  const bool keeps_names =
      !list.contains('=') ||
      std::ranges::all_of(names, [](const std::string& one) { return is_member_name(one); });
  std::vector<std::string> members;
  std::string out = names.empty() && is_member_name(name) ? " " + name : "";
  for (const std::string& one : names) {
    members.push_back(keeps_names ? one : text("n{}", members.size() + 1));
    if (one != name) continue;
    out = " " + word_text(members.back());
    if (!keeps_names) notes.push_back(text("{} is treated as {}", excerpt(name), members.back()));
  }
  if (!name.empty() && out.empty() && !names.empty()) {
    return fail(Errc::Syntax,
                text("--initial-cluster must list the member {} that --name gives", excerpt(name)));
  }
  if (!name.empty() && out.empty()) ignored.emplace_back("--name");
  if (!ignored.empty()) {
    notes.push_back(text("ignored {}: a simulated member keeps its own name, disk and address",
                         joined(ignored, ", ")));
  }
  if (!flags.contains("--initial-cluster")) return out;
  return out + " --initial-cluster=" + word_text(joined(members, ","));
}

}  // namespace orrery::script
