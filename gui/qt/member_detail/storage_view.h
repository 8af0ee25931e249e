// StorageView: what one member has in memory, and what on disk; a switch asks what a crash would leave.
//   used by: StoryPage, which asks for one when Storage is first opened    uses: member_head.h, storage_picture.h
#pragma once

#include <optional>

#include "gui/qt/controls/surface.h"
#include "gui/qt/member_detail/member_head.h"
#include "gui/qt/member_detail/toggle.h"
#include "gui/qt/panels/picture_panel.h"
#include "gui/scene/member_detail/after_crash.h"

namespace orrery::gui {

class StorageView : public Surface {
  Q_OBJECT

 public:
  StorageView(Session* session, const Theme* theme, QWidget* parent);

  MemberHead* head() { return head_; }
  PicturePanel* panel() { return panel_; }
  Toggle* crash_switch() { return switch_; }

 private:
  // Asked once for each state of the member.
  struct Asked {
    sim::World world;
    std::uint32_t member = 0;
    AfterCrash after;
  };

  void refresh();
  Picture draw(const Scene& scene);

  Session* session_;
  MemberHead* head_;
  Toggle* switch_;
  PicturePanel* panel_;
  std::optional<Asked> asked_;
};

}  // namespace orrery::gui
