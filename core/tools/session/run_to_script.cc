#include "session/run_to_script.h"

#include <vector>

#include "base/text.h"
#include "platform/data_dir.h"
#include "platform/files.h"
#include "script/language/text/scanner.h"

namespace orrery::course {
namespace {

bool is_load(const std::string& line) {
  return line.starts_with("load n");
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
                              const std::string& file) {
  std::string heading;
  for (; lines.front().starts_with('#'); lines.erase(lines.begin()))
    heading += lines.front() + "\n";
  const std::string cluster = lines.front();
  lines.erase(lines.begin());
  std::vector<sim::Install> installs = installs_of(timeline);
  // `snapshot restore` makes its disks again when the script is played.
  std::erase_if(installs, [](const sim::Install& one) { return one.is_restored; });
  // For "some/where/my.crank", the disks go in "my.disks" in the same folder.
  const std::string where = platform::folder_of(file);
  const std::string name = file.substr(where.size());
  const std::string disks = name.substr(0, name.rfind('.')) + ".disks";
  std::vector<std::string> folders;
  for (std::size_t i = 0; i < installs.size(); ++i) {
    const bool is_first = i < timeline.config().members;
    folders.push_back(
        text("{}/n{}{}", disks, installs[i].member, is_first ? std::string() : text("-{}", i + 1)));
    const std::string folder = where + folders.back();
    const disk::Disk& disk = installs[i].archive.disk();
    const auto done = platform::folder_exists(folder + "/member")
                          ? platform::replace_data_dir(disk, folder)
                          : platform::write_data_dir(disk, folder);
    if (!done) return done;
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
  return platform::write_file(file, out, {.is_private = !installs.empty()});
}

}  // namespace orrery::course
