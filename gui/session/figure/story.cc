#include "gui/session/figure/story.h"

#include "gui/session/controller.h"
#include "platform/files.h"

namespace orrery::gui {

Result<Figure> open_story(const std::string& path) {
  return platform::read_file(path)
      .and_then([&](const std::string& contents) { return parse_figure(path, contents); })
      .and_then(Figure::open);
}

Result<void> debug_story(Controller& controller, Figure story, const std::string& name) {
  if (controller.is_busy()) return LongWork::refusal();
  if (auto ended = story.use(story.definition().controls.size() - 1); !ended) return ended;
  controller.files().open_example(story.run().timeline(), name);
  controller.files().play_to_harm();
  return {};
}

}  // namespace orrery::gui
