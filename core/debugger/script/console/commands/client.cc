#include "script/console/commands/client.h"

#include "base/strings/split.h"

namespace orrery::script {

LeaseId lease_in(const Arguments& arguments, std::string_view name) {
  return LeaseId(whole_number<std::int64_t>(arguments.text(name), 16).value_or(0));
}

KeyRange range_of(const Arguments& arguments) {
  const std::string key = arguments.text("KEY");
  const bool to_the_end = arguments.is_on("--from-key");
  KeyRange out{.key = Blob(key), .range_end = Blob(arguments.text("RANGE_END"))};
  if (!arguments.is_on("--prefix") && !to_the_end) return out;
  const std::string zero(1, '\0');
  if (key.empty()) out.key = Blob(zero);
  out.range_end = Blob(key.empty() || to_the_end ? zero : rpc::prefix_end(key));
  return out;
}

Result<KeyRange> keys_of(const Arguments& arguments) {
  const bool prefix = arguments.is_on("--prefix");
  const bool from_key = arguments.is_on("--from-key");
  if (prefix && from_key) {
    return fail_at(arguments.place(), "expected --prefix or --from-key, found both");
  }
  const Capture* range_end = arguments.find("RANGE_END");
  if (range_end != nullptr && (prefix || from_key)) {
    return fail_at(range_end->place, text("a range end cannot be combined with --{}",
                                          prefix ? "prefix" : "from-key"));
  }
  return range_of(arguments);
}

}  // namespace orrery::script
