// Tests that archives and compressed files are read transparently.
#include "platform/archive/unpack.h"

#include <array>
#include <cstdlib>
#include <filesystem>
#include <string>
#include <vector>
#include <zlib.h>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "base/text.h"
#include "platform/data_dir.h"
#include "platform/files.h"

namespace orrery::platform {
namespace {

using testing::ElementsAre;
using testing::EndsWith;
using testing::HasSubstr;

struct Packed {
  std::string name;
  std::string bytes;
};

std::string tar_of(const std::vector<Packed>& files) {
  std::string out;
  for (const Packed& one : files) {
    std::string head(512, '\0');
    head.replace(0, one.name.size(), one.name);
    const std::string size = text("{:011o}", one.bytes.size());
    head.replace(124, size.size(), size);
    head[156] = '0';
    head.replace(257, 5, "ustar");
    head.replace(263, 2, "00");
    head.replace(148, 8, 8, ' ');
    unsigned sum = 0;
    for (const char c : head) sum += static_cast<unsigned char>(c);
    head.replace(148, 7, text("{:06o}", sum) + '\0');
    out += head + one.bytes + std::string((512 - one.bytes.size() % 512) % 512, '\0');
  }
  return out + std::string(1024, '\0');
}

std::string gzip_of(const std::string& bytes, int window = MAX_WBITS + 16) {
  z_stream stream = {};
  EXPECT_EQ(::deflateInit2(&stream, 6, Z_DEFLATED, window, 8, Z_DEFAULT_STRATEGY), Z_OK);
  std::string in = bytes;
  std::string out(bytes.size() + 1000, '\0');
  stream.next_in = reinterpret_cast<Bytef*>(in.data());
  stream.avail_in = static_cast<uInt>(in.size());
  stream.next_out = reinterpret_cast<Bytef*>(out.data());
  stream.avail_out = static_cast<uInt>(out.size());
  EXPECT_EQ(::deflate(&stream, Z_FINISH), Z_STREAM_END);
  out.resize(out.size() - stream.avail_out);
  ::deflateEnd(&stream);
  return out;
}

std::string little(std::size_t value, int bytes) {
  std::string out;
  for (int i = 0; i < bytes; ++i, value >>= 8U) out += static_cast<char>(value);
  return out;
}

const Bytef* bytes_of(const std::string& text) {
  return reinterpret_cast<const Bytef*>(text.data());
}

std::string zip_of(const std::vector<Packed>& files) {
  std::string out;
  std::string list;
  for (const Packed& one : files) {
    const std::string packed = gzip_of(one.bytes, -MAX_WBITS);
    const std::string check = little(::crc32_z(0, bytes_of(one.bytes), one.bytes.size()), 4);
    const std::string facts = little(8, 2) + little(0, 4) + check + little(packed.size(), 4) +
                              little(one.bytes.size(), 4) + little(one.name.size(), 2) +
                              little(0, 2);
    list += "PK\x01\x02" + little(20, 4) + little(0, 2) + facts + little(0, 10) +
            little(out.size(), 4) + one.name;
    out += "PK\x03\x04" + little(20, 2) + little(0, 2);
    out.append(facts).append(one.name).append(packed);
  }
  const std::string count = little(files.size(), 2);
  return out + list + "PK\x05\x06" + little(0, 4) + count + count + little(list.size(), 4) +
         little(out.size(), 4) + little(0, 2);
}

class Unpack : public testing::Test {
 protected:
  std::string file(const std::string& name, const std::string& bytes) const {
    const std::string path = scratch_.folder() + "/" + name;
    EXPECT_TRUE(write_file(path, bytes, {.is_synced = false}));
    return path;
  }

  std::string error_of(const std::string& name, const std::string& bytes) const {
    const auto unpacked = unpack(file(name, bytes));
    return unpacked ? "" : unpacked.error().detail;
  }

 private:
  TempDirectory scratch_;
};

const std::vector<Packed> kFiles{{"member/snap/db", std::string(100'000, 'd') + "end"},
                                 {"../../member/wal/0.wal", std::string(3'000'000, '\0') + "x"}};

TEST_F(Unpack, ExtractsTheSameFilesFromTarGzipAndZipArchives) {
  const std::vector<std::string> packed{
      file("a.tar", tar_of(kFiles)), file("a.tar.gz", gzip_of(tar_of(kFiles))),
      file("a.tgz", gzip_of(tar_of(kFiles))), file("a.zip", zip_of(kFiles))};
  for (const std::string& path : packed) {
    EXPECT_TRUE(is_packed(path)) << path;
    const auto unpacked = unpack(path);
    ASSERT_TRUE(unpacked) << unpacked.error().detail;
    const std::string& folder = (*unpacked)->folder();
    // None leads out of the folder, and zeros take no room.
    EXPECT_EQ(read_file(folder + "/member/snap/db"), kFiles[0].bytes) << path;
    EXPECT_EQ(read_file(folder + "/member/wal/0.wal"), kFiles[1].bytes) << path;
    EXPECT_LT(bytes_on_disk(folder), 200'000U);
    EXPECT_THAT(names_in(folder), ElementsAre("member"));
  }
}

TEST_F(Unpack, TheFolderIsDeletedWithItsOwner) {
  std::string folder;
  {
    const auto unpacked = unpack(file("a.zip", zip_of(kFiles)));
    ASSERT_TRUE(unpacked);
    folder = (*unpacked)->folder();
    EXPECT_TRUE(folder_exists(folder));
  }
  EXPECT_FALSE(folder_exists(folder));
}

TEST_F(Unpack, ASingleFileIsReadFromPlainGzipOrZipAndTwoFilesAreAnError) {
  EXPECT_EQ(read_unpacked(file("plain", "abc")), "abc");
  EXPECT_EQ(read_unpacked(file("a.db.gz", gzip_of("abc"))), "abc");
  EXPECT_EQ(read_unpacked(file("a.zip", zip_of({{"a.db", "abc"}, {"__MACOSX/._a.db", "x"}}))),
            "abc");
  const auto two = read_unpacked(file("two.zip", zip_of(kFiles)));
  ASSERT_FALSE(two);
  EXPECT_THAT(two.error().detail,
              EndsWith("expected one file in the archive, found 2: unpack it first"));
}

TEST_F(Unpack, AnUnreadableArchiveIsReported) {
  EXPECT_THAT(error_of("a.7z", "7z\xbc\xaf rest"), EndsWith("unpack it first, with `7z x`"));
  const std::string damaged = "the archive is damaged or truncated";
  const std::string tar = tar_of(kFiles);
  EXPECT_THAT(error_of("a.tar", tar.substr(0, 60'000)), EndsWith(damaged));
  EXPECT_THAT(error_of("a.tgz", gzip_of(tar).substr(0, 1000)), EndsWith(damaged));
  EXPECT_THAT(error_of("a.zip", zip_of(kFiles).substr(0, 1000)), EndsWith(damaged));
  std::string secret = zip_of(kFiles);
  secret[6] = secret[secret.find("PK\x01\x02") + 8] = 1;
  EXPECT_THAT(error_of("b.zip", secret),
              EndsWith("\"member/snap/db\" from this archive: the archive is password-protected"));
  std::string altered = zip_of({{"a", "abc"}});
  altered[altered.find("PK\x01\x02") + 16] ^= 1;
  EXPECT_THAT(error_of("c.zip", altered), EndsWith("\"a\" from this archive: " + damaged));
}

TEST_F(Unpack, IntactFilesAreExtractedBesideDamagedOnes) {
  std::string secret = zip_of({{"a", "abc"}, {"b", "abc"}});
  secret[6] = secret[secret.find("PK\x01\x02") + 8] = 1;
  std::uint64_t remaining_bytes = 1000;
  const auto unpacked = unpack_what_can_be(file("a.zip", secret), remaining_bytes);
  ASSERT_TRUE(unpacked && unpacked->unread.size() == 1);
  EXPECT_EQ(unpacked->unread[0].name, "a");
  EXPECT_THAT(names_in(unpacked->files->folder()), ElementsAre("b"));
  EXPECT_EQ(remaining_bytes, 997U);

  const auto large = unpack_what_can_be(file("b.zip", zip_of(kFiles)), remaining_bytes);
  ASSERT_TRUE(large);
  EXPECT_EQ(large->unread.size(), 2U);
  EXPECT_EQ(large->unread[0].error.detail, "the unpacked data exceeds the size limit");
}

TEST_F(Unpack, FileNamesAreConvertedToUtf8AndTruncatedTo255Bytes) {
  const std::string far = std::string(300, 'd') + "/vote.cc";
  const std::string letters(200, 'e');
  std::string wide;
  for (int i = 0; i < 100; ++i) wide += "\u5b57";
  const auto unpacked = unpack(
      file("a.zip", zip_of({{"J\x94rg/a.txt", ""}, {far, ""}, {letters, ""}, {wide + ".cc", ""}})));
  ASSERT_TRUE(unpacked);
  const std::string& folder = (*unpacked)->folder();
  EXPECT_TRUE(file_exists(folder + "/J%94rg/a.txt"));
  EXPECT_TRUE(file_exists(folder + "/" + std::string(255, 'd') + "/vote.cc"));
  EXPECT_TRUE(file_exists(folder + "/" + letters));
  EXPECT_TRUE(file_exists(folder + "/" + wide.substr(0, std::size_t{84} * 3) + ".cc"));
}

TEST_F(Unpack, NamesInACodePageAreConvertedOnlyIfTheUserNamesIt) {
  const auto names_of = [&](const char* encoding, const std::vector<Packed>& files) {
    ::setenv("ORRERY_ARCHIVE_ENCODING", encoding, 1);
    const auto unpacked = unpack(file("a.zip", zip_of(files)));
    ::unsetenv("ORRERY_ARCHIVE_ENCODING");
    return unpacked ? names_in((*unpacked)->folder()) : std::vector{unpacked.error().detail};
  };
  // The second name is also valid UTF-8.
  const std::vector<Packed> gbk{{"\xd5\xc5\xc8\xfd/a", ""}, {"\xd0\xbb\xd0\xa1/a", ""}};
  EXPECT_THAT(names_of("GBK", gbk), ElementsAre("张三", "谢小"));
  EXPECT_THAT(names_of("", {gbk.front()}), ElementsAre("%D5%C5%C8%FD"));
  // The second byte is a backslash.
  EXPECT_THAT(names_of("CP932", {{"\x94\x5c\x93\x63/a", ""}}), ElementsAre("能田"));
  EXPECT_THAT(names_of("CP866", {{"\x88\xa2\xa0\xad/a", ""}}), ElementsAre("Иван"));
  EXPECT_THAT(names_of("GBK", {{"Jörg/a", ""}}), ElementsAre("Jörg"));
}

TEST_F(Unpack, ReadsWhatTarWrites) {
  const std::string bytes =
      "begin" + std::string(3'000'000, '\0') + "middle" + std::string(3'000'000, '\0');
  const std::string folder = folder_of(file("dense", bytes));
  for (const char* flags : {"--format=gnu", "--format=posix -z",
                            "--format=posix --sparse-version=0.1", "--format=gnu -J"}) {
    const std::string line = text(
        "cd {} && cp --sparse=always dense größe && ln -sf /etc/passwd link && tar --sparse {} -cf "
        "a größe link",
        folder, flags);
    ASSERT_EQ(std::system(line.c_str()), 0);  // NOLINT: the test's own command line
    const auto unpacked = unpack(folder + "a");
    ASSERT_TRUE(unpacked) << flags << ": " << unpacked.error().detail;
    EXPECT_THAT(names_in((*unpacked)->folder()), ElementsAre("größe")) << flags;
    EXPECT_TRUE(read_file((*unpacked)->folder() + "/größe") == bytes) << flags;
  }
}

TEST_F(Unpack, EachNameOfAHardLinkedFileGetsItsContents) {
  const std::string bytes(100'000, 'x');
  const std::string folder = folder_of(file("anna", bytes));
  // tar stores the second "anna" as a link to itself.
  const std::string line = text("cd {} && ln anna bo && tar -cf a ./anna bo anna", folder);
  ASSERT_EQ(std::system(line.c_str()), 0);  // NOLINT: the test's own command line

  const auto unpacked = unpack(folder + "a");

  ASSERT_TRUE(unpacked) << unpacked.error().detail;
  EXPECT_TRUE(read_file((*unpacked)->folder() + "/anna") == bytes);
  EXPECT_TRUE(read_file((*unpacked)->folder() + "/bo") == bytes);
}

TEST_F(Unpack, AWrongChecksumOrATruncatedArchiveIsReportedAsDamaged) {
  const std::string damaged = "the archive is damaged or truncated";
  const std::string tar = tar_of({{"a", "abc"}, {"b", "abc"}});
  EXPECT_THAT(error_of("a.tar", tar.substr(0, 1024)), EndsWith(damaged));
  for (const std::string& content : {tar + std::string(500'000, '\0'), std::string("abc")}) {
    std::string gzip = gzip_of(content);
    gzip[gzip.size() - 8] ^= 1;
    EXPECT_THAT(error_of("a.gz", gzip), EndsWith(damaged));
  }
}

TEST_F(Unpack, AZipNameThatIsWronglyMarkedAsUtf8IsReadAsALegacyName) {
  std::string zip = zip_of({{"J\x94rg/a", "abc"}, {"b", "abc"}});
  zip[7] = zip[zip.find("PK\x01\x02") + 9] = 8;  // bit 11 of the flags

  ::setenv("ORRERY_ARCHIVE_ENCODING", "CP437", 1);
  const auto unpacked = unpack(file("a.zip", zip));
  ::unsetenv("ORRERY_ARCHIVE_ENCODING");

  ASSERT_TRUE(unpacked) << unpacked.error().detail;
  EXPECT_THAT(names_in((*unpacked)->folder()), ElementsAre("J\u00f6rg", "b"));
  EXPECT_EQ(read_file((*unpacked)->folder() + "/J\u00f6rg/a"), "abc");
}

TEST_F(Unpack, AFileWithAnUnusablePathIsReportedAndTheOthersAreExtracted) {
  std::string deep;
  std::string wide;
  for (int i = 0; i < 101; ++i) deep += "d/";
  for (int i = 0; i < 30; ++i) wide += std::string(200, 'w') + "/";
  const std::vector<Packed> files{{"a", "1"}, {"a/b", "2"}, {"..", "3"}, {"z", "4"}};
  std::vector<Packed> more = files;
  more.insert(more.begin(), {{deep + "x", "5"}, {wide + "x", "6"}});

  for (const auto& [archive, unread] : {std::pair(tar_of(files), 2U), {zip_of(more), 4U}}) {
    std::uint64_t remaining_bytes = 1000;
    const auto unpacked = unpack_what_can_be(file("archive", archive), remaining_bytes);
    ASSERT_TRUE(unpacked) << unpacked.error().detail;
    EXPECT_EQ(unpacked->unread.size(), unread);
    for (const Unread& one : unpacked->unread) EXPECT_NE(one.name, "") << one.error.detail;
    EXPECT_EQ(read_file(unpacked->files->folder() + "/z"), "4");
  }
}

TEST_F(Unpack, ZipExtractionContinuesPastAFileThatCannotBeInflated) {
  std::string zip = zip_of({{"a", "abc"}, {"b", "abc"}});
  zip[31] = '\x07';  // a reserved type of block
  std::uint64_t remaining_bytes = 1000;
  const auto unpacked = unpack_what_can_be(file("a.zip", zip), remaining_bytes);
  ASSERT_TRUE(unpacked && unpacked->unread.size() == 1);
  EXPECT_THAT(names_in(unpacked->files->folder()), ElementsAre("b"));
}

TEST_F(Unpack, AnEmptyZipArchiveUnpacksWithoutAnError) {
  EXPECT_EQ(error_of("empty.zip", zip_of({})), "");
}

TEST_F(Unpack, ACorruptOrTruncatedArchiveCausesNoCrash) {
  const std::string zip = zip_of({{"a/b", "abcabcabcabc"}, {"c", "abc"}});
  const std::string tar = gzip_of(tar_of({{"a/b", "abcabcabcabc"}, {"c", "abc"}}));
  for (const std::string& whole : {zip, tar}) {
    for (std::size_t at = 0; at < whole.size(); ++at) {
      std::string damaged = whole;
      damaged[at] = static_cast<char>(damaged[at] ^ 0x55);
      std::uint64_t remaining_bytes = 100'000;
      (void)unpack_what_can_be(file("a", damaged), remaining_bytes);
      (void)unpack_what_can_be(file("a", whole.substr(0, at)), remaining_bytes);
    }
  }
}

}  // namespace
}  // namespace orrery::platform
