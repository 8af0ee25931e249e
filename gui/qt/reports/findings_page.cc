#include "gui/qt/reports/findings_page.h"

#include <vector>

namespace orrery::gui {
namespace {

std::vector<FindingsPageAddOn::Make>& findings_page_makers() {
  static std::vector<FindingsPageAddOn::Make> all;
  return all;
}

}  // namespace

FindingsPageAddOn::FindingsPageAddOn(Make make) {
  findings_page_makers().push_back(make);
}

std::optional<FindingsPage> make_findings_page(const FindingsHost& host) {
  for (const FindingsPageAddOn::Make make : findings_page_makers()) {
    if (auto page = make(host)) return page;
  }
  return std::nullopt;
}

}  // namespace orrery::gui
