// The names under which the debugger and the log show watchers.
#include "base/text.h"
#include "watch/store.h"
#include "watch/watcher.h"

namespace orrery::watch {

std::string to_text(WatcherKey who) {
  return text("s{}/{}", who.stream.value(), who.id);
}

std::string_view to_text(Place place) {
  switch (place) {
    case Place::Synced: return "synced";
    case Place::Unsynced: return "unsynced";
    case Place::Victim: return "victim";
    case Place::Moving: return "moving";
    case Place::Compacted: return "compacted";
  }
  return "";
}

std::string range_text(const Watcher& watcher) {
  if (watcher.is_single()) return quoted(watcher.key);
  if (watcher.is_open_ended()) return text("[{}, end)", quoted(watcher.key));
  return text("[{}, {})", quoted(watcher.key), quoted(watcher.range_end));
}

std::string_view to_text(SendKind kind) {
  switch (kind) {
    case SendKind::Delivered: return "delivered";
    case SendKind::AllFiltered: return "all filtered";
    case SendKind::NothingToSend: return "nothing to send";
    case SendKind::ChannelFull: return "channel full";
    case SendKind::NoticeSent: return "notice sent";
    case SendKind::NoticeDeferred: return "notice deferred";
    case SendKind::Gone: return "gone";
  }
  return "";
}

}  // namespace orrery::watch
