#include "compat/legacy/panic_text.h"

#include <algorithm>
#include <array>
#include <cstddef>
#include <optional>

namespace orrery::server {
namespace {

// Both forms have the same values, written {}, in the same order.
struct Rewording {
  std::string_view current;
  std::string_view original;  // must never change
};

constexpr auto kRewordings = std::to_array<Rewording>({
    {"the v2 API request {} {} is not supported; only v2 requests that set member attributes or "
     "the cluster version are",
     "the v2 request {} {} says nothing about members"},
    {"the attributes of a member (its name and client URLs) are corrupt: expected a JSON object",
     "a member's attributes are not a JSON object"},
    {"cannot read the attributes of a member (its name and client URLs): {}",
     "a member's attributes: {}"},
    {"the database has the bucket {}, which etcd does not use and defragmentation would lose",
     "bucket {} is not one of etcd's: it would be lost"},
    {"{} of the bbolt file is truncated: it has only {} bytes",
     "{}: only {} bytes of it are there"},
    {"{} has the magic number {} instead of {}, so the file is corrupt or is not a bbolt database",
     "{}: magic is {}, {} expected: not a bbolt file"},
    {"{} has the bbolt format version {}, but only version {} is supported",
     "{}: version is {}, {} expected"},
    {"{} of the bbolt file is corrupt: its stored checksum is {}, but the computed one is {}",
     "{}: checksum is {}, its bytes give {}"},
    {"{} declares a bbolt page size of {} bytes, but only pages of {} bytes are supported",
     "{}: page size is {}, only {} can be read"},
    {"the meta page gives a page count (high water mark) of {}, but a bbolt file has at least 3 "
     "pages",
     "the high water mark is {}, less than any file has"},
    {"the bbolt file ends after {} pages, but its meta page gives a page count of {}",
     "the file ends after {} pages, its meta page counts {}"},
    {"{} refers to this page, but the file's data pages are numbered 2 to {}",
     "{} refers to it, but the file's pages are 2 to {}"},
    {"the page is used twice: with type {} in bucket {}, and with type {} below {}",
     "used twice, as {} of bucket {} and as {} below {}"},
    {"the page's header has the wrong page ID {}", "its header says page {}"},
    {"the page declares {} overflow pages, which would extend past the end of the file",
     "overflows into {} more pages, past the file's end"},
    {"{} bytes are stored for this page and its overflow, but its header declares {} whole pages",
     "{} bytes where {} pages are expected"},
    {"this leaf page is at depth {}, but the bucket's other leaf pages are at depth {}",
     "a leaf at depth {}, where the bucket's others are at {}"},
    {"the page's first key {} sorts before {}, the lower bound that {} gives for this page",
     "first key {} lies before {}, where {} says it begins"},
    {"the page's last key {} does not sort before {}, the upper bound that {} gives for this page",
     "last key {} does not lie before {}, where {} says it ends"},
    {"this branch page is at depth {}, which exceeds the maximum depth of a B+tree",
     "a branch at depth {}, deeper than any tree"},
    {"bucket {} is nested {} levels deep, which exceeds the limit",
     "bucket {}: {} buckets deep, too many"},
    {"the page's flags are {}, but a freelist page must have the flags 0x10",
     "flags are {}, a freelist (0x10) is expected"},
    {"{}: the page header is truncated to {} bytes", "{}: only {} bytes of its header are there"},
    {"{}: the branch page has no children", "{}: a branch without children"},
    {"cannot read the entry {} of the meta bucket: {}", "bucket meta, {}: {}"},
    {"the bytes {} are not an MVCC revision: expected an 8-byte main revision, '_' and an 8-byte "
     "sub revision",
     "not a revision row key: {}"},
    {"cannot decode the key-value record at revision {}: {}", "row {}: {}"},
    {"cannot read the record {} of the key bucket: {}", "bucket key, row {}: {}"},
    {"the data ({} bytes) cannot be decoded as a protobuf {}", "{} bytes are no {}"},
    {"the protobuf field {} is encoded with the wrong wire type", "{} has the wrong wire type"},
    {"the entry holds a {} request, which Orrery cannot apply",
     "the request {} cannot be carried out"},
    {"none of the message's request fields is set", "it holds no request"},
    {"offset {}: the file ends after {} bytes of a record's 8-byte length field",
     "offset {}: {} bytes are no length word"},
    {"crc mismatch: the {} record stores the checksum {}, but the log up to it has the checksum {}",
     "crc mismatch: the {} record says {}, the chain is {}"},
    {"cannot read a member record from a configuration change or the members bucket: it is not a "
     "JSON object",
     "the change's context is no JSON object"},
    {"cannot read a member record from a configuration change or the members bucket: it has no "
     "numeric member ID",
     "the change's context names no id"},
    {"; expected one of the names {}", "; there are {}"},
    {"`{}` is {}, but must be a JSON string", "`{}` is {}; it's words"},
    {"`{}` is {}, but must be a non-negative integer", "`{}` is {}; it's a whole number from 0 on"},
    {"`{}` is {}, but must be the name of a member: \"n1\"{}",
     "`{}` is {}; the members are \"n1\"{}"},
    {"`send` needs the field `to`, which names the member that receives the message",
     "`send` has no `to`: who gets the message?"},
    {"`save` is {}, but must be a JSON object such as {\"term\": 3}",
     "`save` is {}; it's an object: {\"term\": 3}"},
    {"`ms` is {}, but must be a number of milliseconds, a range such as [150, 300], or null to "
     "cancel the timer",
     "`ms` is {}; it's 50, [150, 300] or null"},
    {"`set` needs the field `ms`, which gives the timer's duration in milliseconds",
     "`set` has no `ms`: when is the timer's time over?"},
    {"`ms` is {}, but a range must be two numbers with the smaller one first, such as [150, 300]",
     "`ms` is {}; a range is [150, 300], the shortest time first"},
    {"`apply` is 0, but must be a log index, and log indexes start at 1",
     "`apply` is 0; the log's first entry is 1"},
    {"`log` is {}, but must be a list of [TERM, VALUE] entries",
     "`log` is {}; it's a list of [TERM, VALUE]"},
    {"`log` contains {}, but each entry must have the form [TERM, VALUE]",
     "`log` has {}; an entry is [TERM, VALUE]"},
    {R"(`show` is {}, but must be a JSON object such as {"role": "leader"})",
     R"(`show` is {}; it's an object: {"role": "leader"})"},
    {"the program's reply contains {}, but each element of a reply (an effect) must be a JSON "
     "object such as "
     "{\"note\": \"hello\"}",
     R"({} is no effect; one is an object: {"note": "hello"})"},
    {"the program's reply asks the simulator for the unknown operation {}{}",
     "there is no effect {}{}"},
    {"the program uses version {} of the node protocol, but this Orrery supports only version 1",
     "it speaks protocol {}; this Orrery speaks 1"},
    {"the program applies entry {} after entry {}, but entries must be applied in order; expected "
     "entry {}",
     "it applies entry {}, and the last one was {}: next is {}"},
    {"n{} has saved {} bytes, which exceeds its disk quota of {}",
     "n{} has saved {} bytes, and its disk has room for {}"},
    {"n{} answered event {} with {}, which is not a JSON array. Print debugging output to standard "
     "error, not standard output",
     "n{} answered event {} with {}. Is there a print? Standard error is the place for it"},
    {"no client request has the ID {}; expected the `id` field of an `ask` event",
     "no client has asked {}; it's the `id` of an `ask`"},
    {"the program answers a `get` with {}, but the answer must be the stored string or null",
     "it answers a `get` with {}; that's what was put, or null"},
    {"the program answers a `swap` with {}, but the answer must be true or false",
     "it answers a `swap` with {}; that's true or false"},
    {"n{} reports log entries from index {} on, which leaves a gap: the log that it reported "
     "before ends at index {}",
     "n{} shows a log from {} on, and what it showed before ends at {}"},
    {"cannot read the stored {} {} of the auth store: {}", "{} {}: {}"},
    {"cannot read the record {} of the lease bucket: {}", "lease {}: {}"},
    {"cannot read the record {} of the alarm bucket: {}", "alarm {}: {}"},
    {"'s program did not answer event {} within 2 s of CPU time",
     " had no answer to event {} after 2 s of computing"},
    {"'s program did not answer event {} within 5 s",
     " had no answer to event {} after 5 s of waiting"},
    {"'s program answered event {} with a line longer than 1 MB",
     " answered event {} with more than 1 MB in a line"},
    {"'s program exited while handling event {}", " ended in event {}"},
    {"the program is not deterministic: it first replied {}, and on replay {}",
     "first it said {}, now {}"},
    {"Only a number differs. Look for a random number, a clock other than `now`, or a counter that "
     "`start` does not reset",
     "Only a number has changed: a random one, one from another clock than `now`, or one that was "
     "counted on from before `start`"},
});

// Removes a form's text up to its next value, and returns that text.
std::string_view take_fixed_text(std::string_view& form) {
  const std::string_view fixed = form.substr(0, form.find("{}"));
  form.remove_prefix(std::min(form.size(), fixed.size() + 2));
  return fixed;
}

// Removes everything up to the end of the row's first message from `rest`, and returns it in the original wording.
std::optional<std::string> take_message(std::string_view& rest, Rewording row) {
  std::string out;
  std::size_t done = 0;
  while (!row.current.empty() || !row.original.empty()) {
    const std::string_view fixed = take_fixed_text(row.current);
    const std::size_t at = rest.find(fixed, done);
    if (at == std::string_view::npos) return std::nullopt;
    out.append(rest.substr(done, at - done)).append(take_fixed_text(row.original));
    done = at + fixed.size();
  }
  rest.remove_prefix(done);
  return out;
}

}  // namespace

std::string original_panic_text(std::string_view message) {
  std::string whole(message);
  for (const Rewording& row : kRewordings) {
    std::string changed;
    std::string_view rest = whole;
    while (const auto part = take_message(rest, row)) changed += *part;
    whole = changed.append(rest);
  }
  return whole;
}

}  // namespace orrery::server
