// Anonymizes a member's disk and its peer messages by replacing all keys, values and names with pseudonyms. Lengths
// are preserved, so pages, records and file sizes keep their layout and only checksums change. Unused space (free
// pages and file tails) is cleared.
//   errors: an unreadable file is an error that names the file and the damage, because anonymity could not be
//            guaranteed.
#pragma once

#include "anonymize/pseudonyms.h"
#include "base/result.h"
#include "disk/disk.h"
#include "server/simulator/packet.h"

namespace orrery::anonymize {

// Whether it has a password, a hash or a token. It need not be readable.
bool has_secrets(const disk::Disk& disk);
Result<disk::Disk> anonymized(Pseudonyms& pseudonyms, const disk::Disk& disk);
Result<server::Payload> anonymized(Pseudonyms& pseudonyms, const server::Payload& payload);

}  // namespace orrery::anonymize
