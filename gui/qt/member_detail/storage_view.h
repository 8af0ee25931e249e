// StorageView shows what one member has in memory and on disk, with a toggle that previews the effect of a crash.
// StoryPage creates it when Storage is first opened.
#pragma once

#include <optional>

#include "gui/qt/controls/background_widget.h"
#include "gui/qt/member_detail/member_header.h"
#include "gui/qt/member_detail/toggle.h"
#include "gui/qt/panels/picture_panel.h"
#include "gui/scene/member_detail/after_crash.h"

namespace orrery::gui {

class StorageView : public BackgroundWidget {
  Q_OBJECT

 public:
  StorageView(Session* session, const Theme* theme, QWidget* parent);

  MemberHead* head() { return head_; }
  PicturePanel* panel() { return panel_; }
  Toggle* crash_switch() { return switch_; }

 private:
  // The crash preview, cached for each state of the member.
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
