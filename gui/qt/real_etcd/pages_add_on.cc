// Gives the window its pages about real etcd's files: a robustness test report, and members that have diverged.
#include <any>
#include <memory>

#include "gui/qt/paint/qt_strings.h"
#include "gui/qt/real_etcd/divergence_page.h"
#include "gui/qt/real_etcd/report_page.h"
#include "gui/qt/reports/findings_page.h"
#include "gui/qt/session/session.h"
#include "gui/scene/real_etcd/imported_members.h"

namespace orrery::gui {
namespace {

using namespace Qt::Literals::StringLiterals;

std::optional<FindingsPage> report_page(const FindingsHost& host) {
  const auto* report = std::any_cast<std::shared_ptr<const robustness::CheckedReport>>(
      &host.session->opened_details());
  if (report == nullptr || *report == nullptr) return std::nullopt;
  auto* page = new ReportPage(host.session, host.theme, host.parent);
  QObject::connect(page, &ReportPage::cluster_requested, host.parent, host.show_cluster);
  page->show_report(*report, course::holds_disks(host.session->timeline()));
  return FindingsPage{.widget = page,
                      .picture = page->panel(),
                      .picture_name = u"report"_s,
                      .notice = phrase("A report of etcd's robustness tests is open."),
                      .button = phrase("Show the report"),
                      .on_enter = [page] { page->show_next(); }};
}

std::optional<FindingsPage> divergence_page(const FindingsHost& host) {
  const auto found = scene::opened_in(host.session->timeline());
  if (!found || found->logs.members.empty()) return std::nullopt;
  auto* page = new DivergencePage(host.session, host.theme, host.parent);
  QObject::connect(page, &DivergencePage::cluster_requested, host.parent, host.show_cluster);
  page->show_account(*found);
  return FindingsPage{.widget = page,
                      .picture = page->logs(),
                      .picture_name = u"parted"_s,
                      .notice = host.session->findings(),
                      .button = phrase("Show the divergence")};
}

// A report comes first, since its members may have diverged too.
const FindingsPageAddOn report_add_on(report_page);
const FindingsPageAddOn divergence_add_on(divergence_page);

}  // namespace
}  // namespace orrery::gui
