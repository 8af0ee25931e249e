#include "cli/files/run_source.h"

#include "lab/labs.h"
#include "lab/play.h"
#include "lab/session.h"

namespace orrery::cli {

Result<sim::Timeline> run_of(const std::string& what) {
  if (what.ends_with(".orrery") || what.ends_with(".html")) return lab::read_and_replay(what);
  const auto script = lab::find_script(what);
  if (!script) return fail(script.error());
  auto play = lab::Play::open(*script);
  if (!play) return fail(play.error());
  (void)play->to_end();
  return play->session().interpreter().timeline();
}

}  // namespace orrery::cli
