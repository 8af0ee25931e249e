#include "platform/own_data_dir.h"

#include "platform/data_dir.h"
#include "platform/own_files.h"

namespace orrery::platform {

Result<void> replace_own_data_dir(const disk::Disk& disk, const std::string& folder) {
  const std::string member = folder + "/member";
  const std::string made = member + ".new";
  const std::string old = member + ".old";
  const auto clear = [&] { return remove_own(made).and_then([&] { return remove_own(old); }); };
  Result<void> done = clear();
  if (done) done = write_data_dir(disk, made);
  if (done) done = move_own(member, old);
  if (done) done = move_own(made + "/member", member);
  if (done) (void)clear();
  return done;
}

}  // namespace orrery::platform
