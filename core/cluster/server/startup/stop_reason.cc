#include "server/startup/stop_reason.h"

#include "disk/disk.h"

namespace orrery::server {

// As in Go, each layer wraps an error by putting its own words first, so the disk's constant stays at the end.
StopReason stop_reason_of(const Error& error, StopReason otherwise) {
  if (error.detail.ends_with(disk::kNoSpace)) return StopReason::DiskFull;
  if (error.detail.ends_with(disk::kIoError)) return StopReason::DiskError;
  return otherwise;
}

bool is_failed_write(StopReason reason) {
  return reason == StopReason::DiskFull || reason == StopReason::DiskError;
}

bool is_refusal_to_start(StopReason reason) {
  return reason == StopReason::NoPeerAnswers || reason == StopReason::NotListed ||
         reason == StopReason::Incompatible || reason == StopReason::TooManyLearners;
}

bool is_fatal_error(StopReason reason) {
  return is_failed_write(reason) || is_refusal_to_start(reason) ||
         reason == StopReason::UnreadableWal || reason == StopReason::AlreadyBootstrapped ||
         reason == StopReason::OlderBinary;
}

}  // namespace orrery::server
