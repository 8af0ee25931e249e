#include "real_etcd/importer/import_report.h"

#include <optional>

#include "base/strings/split.h"
#include "base/text.h"
#include "platform/files.h"
#include "real_etcd/robustness/client_files.h"
#include "script/language/text/encoding.h"

namespace orrery::importer {
namespace {

// Returns nothing for a file that is absent, which is normal, or unreadable, which is added to `unread`.
std::optional<std::string> client_file(const ReportPlace& place, const std::string& name,
                                       std::vector<std::string>& unread) {
  const std::string path = text("{}/{}", place.path, name);
  if (!platform::file_exists(path)) return std::nullopt;
  const auto bytes = platform::read_file(path);
  if (bytes) return script::utf8_text(*bytes);
  unread.push_back(text("{} ({})", name, bytes.error().detail));
  return std::nullopt;
}

}  // namespace

Result<robustness::RecordedHistory> read_clients(const ReportPlace& place,
                                                 const ProgressCallback& progress_callback) {
  robustness::RecordedHistory out;
  std::size_t done = 0;
  for (const std::string& folder : place.clients) {
    if (!progress_callback.lasts(done++, place.clients.size())) {
      return fail(Errc::Budget, text("{}: opening was canceled", place.shown));
    }
    const auto client = leading_number<std::int64_t>(folder.substr(kClientFolder.size()));
    const std::string operations = folder + "/operations.json";
    if (const auto utf8 = client_file(place, operations, out.unread_operations)) {
      robustness::read_operations(out, operations, *utf8, client);
    }
    const std::string watches = folder + "/watch.json";
    if (const auto utf8 = client_file(place, watches, out.unread_watches)) {
      robustness::read_watches(out, watches, *utf8, client);
    }
  }
  return out;
}

}  // namespace orrery::importer
