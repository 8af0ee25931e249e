// AnonymizedDisk: a member's disk, and what members send each other, with Pseudonyms for all keys, values and names.
//   used by: anonymize_run.h    uses: message_fields.h, wal, backend, datadir
//   ideas:   every text is as long as before, so files keep their places: pages, records and sizes are what they were;
//            only checksums are new. What no member reads any more (free pages, ends of files) is empty.
//   errors:  the file and what in it can't be read: then nothing can be promised.
#pragma once

#include "base/result.h"
#include "disk/disk.h"
#include "server/packet.h"
#include "tools/anonymize/pseudonyms.h"

namespace orrery::lab {

Result<disk::Disk> anonymized(Pseudonyms& words, const disk::Disk& disk);
Result<server::Payload> anonymized(Pseudonyms& words, const server::Payload& payload);

}  // namespace orrery::lab
