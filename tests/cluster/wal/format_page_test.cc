// Checks that the hex dumps in docs/reference/formats match what the code writes. After a format change, regenerate
// them with ORRERY_REWRITE=1 and review the difference.
#include <cstdlib>
#include <fstream>
#include <sstream>

#include <gtest/gtest.h>

#include "base/text.h"
#include "source_dir.h"
#include "tests/cluster/wal/decode_wal.h"
#include "tests/cluster/wal/log_bench.h"
#include "wal/snap.h"

namespace orrery::wal {
namespace {

// Sixteen bytes a line: offset, hex, printable characters.
std::string dump(BytesView bytes) {
  std::string out;
  for (std::size_t at = 0; at < bytes.size(); at += 16) {
    const BytesView line = bytes.substr(at, 16);
    std::string hexes;
    std::string letters;
    for (std::size_t i = 0; i < line.size(); ++i) {
      hexes += text("{}{}", i == 8 ? "  " : " ", hex(line.substr(i, 1)));
      letters += line[i] >= ' ' && line[i] <= '~' ? line[i] : '.';
    }
    out += text("{:04x} {:<49}  {}\n", at, hexes, letters);
  }
  return out;
}

std::string record_lines(const Segment& segment) {
  std::string out;
  for (const Located& located : segment.records) {
    out += text("{:04x}  {:>3} bytes  {:<8}  crc {:08x}  data {}\n", located.offset, located.size,
                walpb::to_text(located.record.type), located.record.crc,
                located.record.data.empty() ? "-" : hex(located.record.data.view()));
  }
  return out;
}

// Puts `block` between the fences after the line `marker`, or compares it with what stands there.
void expect_in_page(const std::string& page, const std::string& marker, const std::string& block) {
  const std::string path = text("{}/docs/reference/formats/{}", ORRERY_SOURCE_DIR, page);
  std::ostringstream read;
  read << std::ifstream(path).rdbuf();
  std::string page_text = read.str();
  const std::size_t mark = page_text.find(marker);
  ASSERT_NE(mark, page_text.npos) << page << " has no line " << marker;
  const std::size_t open = page_text.find("```\n", mark) + 4;
  const std::size_t close = page_text.find("```\n", open);
  ASSERT_NE(close, page_text.npos) << page;
  if (std::getenv("ORRERY_REWRITE") != nullptr) {
    std::ofstream(path) << page_text.replace(open, close - open, block);
    return;
  }
  EXPECT_EQ(page_text.substr(open, close - open), block) << page << ": " << marker;
}

TEST(FormatPage, TheHexDumpInTheWalDocsMatchesTheEncodedBytes) {
  LogBench log(kSegmentBytes);
  log.save({entry(1, 1, "hi")}, state(1, 0x1234, 0));

  const Bytes bytes = *log.disk.read(kFirst, 0, log.wal.offset());

  expect_in_page("wal.md", "The file begins:", dump(bytes));
  expect_in_page("wal.md", "Record by record:", record_lines(decode_wal(bytes)));
}

TEST(FormatPage, TheHexDumpInTheSnapFileDocsMatchesTheEncodedBytes) {
  raftpb::Snapshot snap;
  snap.term = Term(2);
  snap.index = Index(5);
  snap.conf_state.voters = {NodeId(0x1234)};
  snap.data = Blob("{}");

  expect_in_page("snap.md", "The file:", dump(encode_snap(snap)));
}

}  // namespace
}  // namespace orrery::wal
