// Lists the views that the "Look inside" bar offers directly. Its last button leads to all the others.
#pragma once

#include <array>
#include <cstdint>

#include "gui/scene/base/icon.h"

namespace orrery::scene {

// Which kind of member a view applies to. External programs expose less state than etcd members.
enum class Inside : std::uint8_t { All, Etcd, Program };

struct InsideRow {
  const char* words;
  Icon icon;
  const char* panel;  // a picture's name; empty = all panels
  Inside whose = Inside::All;
};

// No picture of one moment: messages over time.
inline constexpr const char* kTrafficPanel = "traffic";

inline constexpr std::array kInside{
    InsideRow{"Logs", Icon::Logs, "raft-logs"},
    InsideRow{"Program", Icon::Window, "programs", Inside::Program},
    InsideRow{"Disk", Icon::Disk, "disk", Inside::Etcd},
    InsideRow{"Revisions", Icon::Store, "revisions", Inside::Etcd},
    InsideRow{"Watcher groups", Icon::Eye, "watchers", Inside::Etcd},
    InsideRow{"Leases", Icon::Lease, "leases", Inside::Etcd},
    InsideRow{"Users", Icon::User, "auth", Inside::Etcd},
    InsideRow{"Clients", Icon::Client, "clients"},
    InsideRow{"Messages", Icon::Clock, kTrafficPanel},
    InsideRow{"All panels", Icon::Panels, ""},
};

}  // namespace orrery::scene
