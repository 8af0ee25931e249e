#include "session/run_to_script.h"

#include <algorithm>
#include <vector>

#include "base/text.h"
#include "platform/data_dir.h"
#include "platform/files.h"
#include "script/language/text/scanner.h"
#include "script/requests/recorded_requests.h"

namespace orrery::course {
namespace {

bool is_load(const std::string& line) {
  return line.starts_with("load n");
}

// Returns the name under which the disk now is in the folder `where`: `name`, or else that with a number.
Result<std::string> place_disk(const disk::Disk& disk, const std::string& where,
                               const std::string& name) {
  std::string unused = name;
  for (int number = 2; !platform::names_in(where + unused).empty(); ++number) {
    if (platform::holds_disk(where + unused, disk)) return unused;
    unused = text("{}.{}", name, number);
  }
  return platform::write_data_dir(disk, where + unused).transform([&] { return unused; });
}

}  // namespace

std::vector<sim::Install> installs_of(const sim::Timeline& timeline) {
  std::vector<sim::Install> out;
  const std::size_t length = timeline.branches()[timeline.branch()].length();
  for (std::size_t at = 1; at <= length; ++at) {
    const sim::Action action = timeline.action_before(at);
    const auto* install = get_if<sim::Install>(&action);
    if (install != nullptr) out.push_back(*install);
  }
  return out;
}

Result<void> write_with_disks(const sim::Timeline& timeline, std::vector<std::string> lines,
                              const platform::OutputFile& file) {
  std::string heading;
  for (; lines.front().starts_with('#'); lines.erase(lines.begin()))
    heading += lines.front() + "\n";
  const std::string cluster = lines.front();
  lines.erase(lines.begin());
  std::vector<sim::Install> installs = installs_of(timeline);
  // `snapshot restore` makes its disks again when the script is played.
  std::erase_if(installs, [](const sim::Install& one) { return one.is_restored; });
  // For "some/where/my.crank", the disks go in "my.disks" in the same folder.
  const std::string where = platform::folder_of(file.path());
  const std::string name = file.path().substr(where.size());
  const std::string disks = name.substr(0, name.rfind('.')) + ".disks";
  std::vector<std::string> folders;
  for (std::size_t i = 0; i < installs.size(); ++i) {
    const bool is_first = i < timeline.config().members;
    const auto folder = place_disk(
        installs[i].archive.disk(), where,
        text("{}/n{}{}", disks, installs[i].member, is_first ? std::string() : text("-{}", i + 1)));
    if (!folder) return fail(folder.error());
    folders.push_back(*folder);
  }
  // Members that were opened together are opened together again.
  std::size_t opened = 0;
  while (opened < lines.size() && opened < installs.size() && is_load(lines[opened])) ++opened;
  std::string out;
  for (std::size_t i = 0; i < opened; ++i) out += " " + script::word_text(folders[i]);
  out = heading + (opened == 0 ? cluster : "open" + out) + "\n";
  // A comment below an empty line is narration, and the debugger would open the script in its guide.
  if (opened == lines.size() || !lines[opened].starts_with('#')) out += "\n";
  std::size_t next = opened;
  for (std::size_t i = opened; i < lines.size(); ++i) {
    const bool is_another = is_load(lines[i]) && next < installs.size();
    out += is_another ? text("load n{} {}", installs[next].member, script::word_text(folders[next]))
                      : lines[i];
    out += "\n";
    if (is_another) ++next;
  }
  return file.write(out, {.is_private = !installs.empty() ||
                                        std::ranges::any_of(lines, script::is_recorded_line)});
}

}  // namespace orrery::course
