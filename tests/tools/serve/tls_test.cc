// Tests TLS: mutual authentication, a certificate's name as the user, and HTTPS pages.
#include <filesystem>
#include <string>

#include <gtest/gtest.h>

#include "serve/tls/self_signed.h"
#include "tests/tools/serve/etcd_process.h"
#include "tests/tools/serve/peer/certificates.h"
#include "tests/tools/serve/with_etcdctl.h"

namespace orrery::net {
namespace {

using testing::etcdctl;
using testing::make_certificates;
using testing::Output;
using testing::Serving;
using testing::shell;
using testing::TempDirectory;

class Tls : public testing::WithEtcdctl {
 protected:
  void SetUp() override {
    WithEtcdctl::SetUp();
    if (IsSkipped()) return;
    if (shell("openssl version").status != 0) GTEST_SKIP() << "no openssl program";
    std::filesystem::create_directories(folder_.path());
    make_certificates(folder_.path());
  }

  std::string file(const std::string& name) const {
    return "'" + folder_.path() + "/" + name + "'";
  }

  std::string server_flags() const {
    return "--cert-file " + file("server.crt") + " --key-file " + file("server.key");
  }

  Output ctl(const Serving& serving, const std::string& cert_name,
             const std::string& command) const {
    const std::string shown = cert_name.empty() ? ""
                                                : " --cert " + file(cert_name + ".crt") +
                                                      " --key " + file(cert_name + ".key");
    return WithEtcdctl::ctl("https://" + serving.endpoints(),
                            "--cacert " + file("ca.crt") + shown + " --dial-timeout 2s " + command);
  }

  TempDirectory folder_;
};

// curl and Go's http client offer both.
TEST_F(Tls, AlpnPrefersHttp1WhenBothAreOffered) {
  const Serving serving("--listen-client-port 0 " + server_flags());
  const std::string ask = "openssl s_client -connect " + serving.endpoints() + " </dev/null -alpn ";

  EXPECT_NE(shell(ask + "h2,http/1.1").output.find("ALPN protocol: http/1.1"), std::string::npos);
  EXPECT_NE(shell(ask + "h2").output.find("ALPN protocol: h2"), std::string::npos);
}

TEST_F(Tls, OnePortServesGrpcAndHttpButNoPlaintext) {
  const Serving serving("--as v3.4.23 --listen-client-port 0 " + server_flags());

  EXPECT_EQ(ctl(serving, "", "put a 1").output, "OK\n");
  EXPECT_EQ(ctl(serving, "", "get a").output, "a\n1\n");
  // More than a window of bytes, both ways.
  EXPECT_EQ(shell("head -c 900000 /dev/zero | tr '\\0' x > " + file("large")).status, 0);
  EXPECT_EQ(ctl(serving, "", "put large < " + file("large")).output, "OK\n");
  EXPECT_EQ(ctl(serving, "", "get large --print-value-only").output.size(), 900'001U);
  EXPECT_EQ(shell("python3 -c 'import ssl, urllib.request as u; "
                  "c = ssl.create_default_context(cafile=\"" +
                  folder_.path() + "/ca.crt\"); print(u.urlopen(\"https://" + serving.endpoints() +
                  "/health\", context=c).read().decode())'")
                .output,
            "{\"health\":\"true\"}\n");
  const Output plain = shell("ETCDCTL_API=3 '" + etcdctl() + "' --dial-timeout 1s --endpoints " +
                             serving.endpoints() + " --command-timeout 2s get a");
  EXPECT_NE(plain.status, 0);
}

TEST_F(Tls, WithATrustedCaAClientWithoutACertificateIsRejected) {
  const Serving serving("--listen-client-port 0 --trusted-ca-file " + file("ca.crt") + " " +
                        server_flags());

  EXPECT_EQ(ctl(serving, "bob", "put a 1").output, "OK\n");
  EXPECT_NE(ctl(serving, "", "--command-timeout 2s put a 2").status, 0);
  EXPECT_EQ(ctl(serving, "bob", "get a --print-value-only").output, "1\n");
}

TEST_F(Tls, TheCertificatesNameIsTheUserUnlessThereIsAToken) {
  const Serving serving(
      "--as v3.4.23 --listen-client-port 0 --client-cert-auth --trusted-ca-file " + file("ca.crt") +
      " " + server_flags());
  for (const char* command : {"user add root:pw", "user grant-role root root", "role add r",
                              "role grant-permission r readwrite b", "user add bob:pw",
                              "user grant-role bob r", "auth enable"}) {
    const Output result = ctl(serving, "bob", command);
    EXPECT_EQ(result.status, 0) << command << ": " << result.output;
  }

  EXPECT_EQ(ctl(serving, "root", "put a 1").output, "OK\n");
  EXPECT_EQ(ctl(serving, "bob", "put b 1").output, "OK\n");
  EXPECT_NE(ctl(serving, "bob", "put a 2").output.find("etcdserver: permission denied"),
            std::string::npos);
  // The server's own certificate does not name a user.
  EXPECT_NE(ctl(serving, "server", "get b").output.find("etcdserver: permission denied"),
            std::string::npos);
  EXPECT_EQ(ctl(serving, "bob", "--user root:pw put a 3").output, "OK\n");
}

TEST_F(Tls, In34AlpnAlsoPrefersHttp1) {
  const Serving serving("--as v3.4.23 --listen-client-port 0 " + server_flags());
  const auto agreed_on = [&](const std::string& offer) {
    return shell("openssl s_client -alpn " + offer + " -connect " + serving.endpoints() +
                 " </dev/null 2>&1 | grep ALPN")
        .output;
  };

  EXPECT_EQ(agreed_on("h2,http/1.1"), "ALPN protocol: http/1.1\n");
  EXPECT_EQ(agreed_on("h2"), "ALPN protocol: h2\n");
}

TEST_F(Tls, ARevokedCertificateIsRejectedFromThenOn) {
  const auto list = [&](const std::string& first) {
    const Output made =
        shell("cd " + file("") + " && touch index.txt && printf '[ca]\ndefault_ca=c\n[c]\n" +
              "database=index.txt\ndefault_md=sha256\ndefault_crl_days=2\n' > ca.cnf && " + first +
              "openssl ca -config ca.cnf -keyfile ca.key -cert ca.crt -gencrl -out revoked.crl");
    EXPECT_EQ(made.status, 0) << made.output;
  };
  list("");
  const Serving serving("--listen-client-port 0 --trusted-ca-file " + file("ca.crt") +
                        " --client-crl-file " + file("revoked.crl") + " " + server_flags());
  EXPECT_EQ(ctl(serving, "bob", "put a 1").output, "OK\n");

  list("openssl ca -config ca.cnf -keyfile ca.key -cert ca.crt -revoke bob.crt && ");

  EXPECT_NE(ctl(serving, "bob", "--command-timeout 2s put a 2").status, 0);
  EXPECT_EQ(ctl(serving, "root", "get a --print-value-only").output, "1\n");
}

TEST_F(Tls, CipherSuitesAreNamedAsInGo) {
  const Serving serving("--listen-client-port 0 " + server_flags() +
                        " --cipher-suites TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384,"
                        "TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305");
  const auto shakes = [&](const std::string& cipher) {
    return shell("openssl s_client -tls1_2 -cipher " + cipher + " -connect " + serving.endpoints() +
                 " </dev/null")
               .status == 0;
  };

  EXPECT_TRUE(shakes("ECDHE-ECDSA-AES256-GCM-SHA384"));
  EXPECT_TRUE(shakes("ECDHE-ECDSA-CHACHA20-POLY1305"));
  EXPECT_FALSE(shakes("ECDHE-ECDSA-AES128-GCM-SHA256"));
  const Output unknown =
      shell(std::string("'") + ORRERY_PROGRAM + "' serve --listen-client-port 0 " + server_flags() +
            " --cipher-suites TLS_X");
  EXPECT_EQ(unknown.status, 2);
  EXPECT_NE(unknown.output.find("unexpected TLS cipher suite \"TLS_X\""), std::string::npos)
      << unknown.output;
}

TEST_F(Tls, ASelfSignedCertificateIsGeneratedOnce) {
  const auto made = self_signed(folder_.path() + "/own", {"localhost", "127.0.0.1", "::1"});
  ASSERT_TRUE(made) << made.error().detail;
  const std::string names =
      shell("openssl x509 -noout -ext subjectAltName -in " + file("own/cert.pem")).output;
  EXPECT_NE(names.find("DNS:localhost, IP Address:127.0.0.1, IP Address:0:0:0:0:0:0:0:1"),
            std::string::npos)
      << names;
  EXPECT_EQ(shell("stat -c %a " + file("own/key.pem")).output, "600\n");

  const std::string before = shell("cat " + file("own/cert.pem")).output;
  EXPECT_TRUE(self_signed(folder_.path() + "/own", {"elsewhere"}));
  EXPECT_EQ(shell("cat " + file("own/cert.pem")).output, before);

  const Serving serving("--listen-client-port 0 --cert-file " + made->cert_file + " --key-file " +
                        made->key_file);
  EXPECT_EQ(WithEtcdctl::ctl("https://" + serving.endpoints(),
                             "--insecure-transport=false --insecure-skip-tls-verify put a 1")
                .output,
            "OK\n");
}

TEST_F(Tls, InvalidCertificateFilesAreRefusedByName) {
  const std::string orrery = std::string("'") + ORRERY_PROGRAM + "' serve --listen-client-port 0 ";

  const Output missing = shell(orrery + "--cert-file /nonexistent --key-file /nonexistent");
  EXPECT_EQ(missing.status, 2);
  EXPECT_NE(missing.output.find("--cert-file /nonexistent"), std::string::npos) << missing.output;
  const Output mismatched_key =
      shell(orrery + "--cert-file " + file("server.crt") + " --key-file " + file("bob.key"));
  EXPECT_EQ(mismatched_key.status, 2);
  EXPECT_NE(mismatched_key.output.find("--key-file"), std::string::npos) << mismatched_key.output;
}

// -- `orrery etcd`, whose URLs say what is secure

// "127.0.0.1:4001" of the line that says so.
std::string address_behind(const testing::Etcd& etcd, const std::string& needle) {
  if (!etcd.says(needle)) return etcd.output();
  const std::string all = etcd.output();
  const std::string before = R"("address":")";
  const std::size_t at = all.find(before, all.find(needle)) + before.size();
  return all.substr(at, all.find('"', at) - at);
}

TEST_F(Tls, EachListenUrlsSchemeDeterminesWhetherItUsesTls) {
  const testing::Etcd etcd(folder_.path(),
                           "--listen-client-urls http://127.0.0.1:0,https://127.0.0.1:0 "
                           "--advertise-client-urls http://127.0.0.1:0 "
                           "--listen-metrics-urls https://127.0.0.1:0 " +
                               server_flags());

  const std::string plain = address_behind(etcd, "serving client traffic insecurely");
  const std::string secure = address_behind(etcd, "serving client traffic securely");
  const std::string metrics = address_behind(etcd, "serving metrics");

  EXPECT_EQ(WithEtcdctl::ctl(plain, "put a 1").output, "OK\n");
  const std::string trust = "--cacert " + file("ca.crt") + " ";
  EXPECT_EQ(WithEtcdctl::ctl("https://" + secure, trust + "get a").output, "a\n1\n");
  const std::string fetch =
      "python3 -c 'import ssl, sys, urllib.request as u; "
      "c = ssl.create_default_context(cafile=sys.argv[1]); "
      "print(u.urlopen(sys.argv[2] + \"/health\", context=c).read().decode())' ";
  EXPECT_EQ(shell(fetch + file("ca.crt") + " " + metrics).output,
            "{\"health\":\"true\",\"reason\":\"\"}\n");
  EXPECT_TRUE(etcd.says("ignoring key and cert files")) << "of the plain URL";
}

TEST_F(Tls, ARenewedCertificateIsServedWithoutARestart) {
  const Serving serving("--listen-client-port 0 " + server_flags());
  const std::string subject = "openssl s_client -connect " + serving.endpoints() +
                              " </dev/null 2>/dev/null | openssl x509 -noout -subject";
  EXPECT_NE(shell(subject).output.find("server"), std::string::npos);

  // Half of it is no pair yet.
  EXPECT_EQ(shell("cp " + file("bob.crt") + " " + file("server.crt")).status, 0);
  EXPECT_NE(shell(subject).output.find("server"), std::string::npos);
  EXPECT_EQ(shell("cp " + file("bob.key") + " " + file("server.key")).status, 0);

  EXPECT_NE(shell(subject).output.find("bob"), std::string::npos);
}

TEST_F(Tls, TheMinimumVersionAndAllowedHostnameFlagsAreEnforced) {
  const std::string urls =
      "--listen-client-urls https://127.0.0.1:0 --advertise-client-urls https://127.0.0.1:0 " +
      server_flags() + " --trusted-ca-file " + file("ca.crt");
  const testing::Etcd strict(folder_.path(), urls +
                                                 " --data-dir a --tls-min-version TLS1.3 "
                                                 "--client-cert-allowed-hostname localhost");
  const testing::Etcd other(folder_.path(),
                            urls + " --data-dir b --client-cert-allowed-hostname elsewhere");
  const std::string shown =
      " --cert " + file("bob.crt") + " --key " + file("bob.key") + " --cacert " + file("ca.crt");
  const auto put = [&](const testing::Etcd& etcd) {
    return WithEtcdctl::ctl("https://" + address_behind(etcd, "serving client traffic securely"),
                            shown + " --dial-timeout 2s put a 1");
  };

  EXPECT_EQ(put(strict).output, "OK\n");
  EXPECT_NE(put(other).status, 0);
  const std::string old =
      shell("openssl s_client -tls1_2 -connect " +
            address_behind(strict, "serving client traffic securely") + " </dev/null 2>&1")
          .output;
  EXPECT_NE(old.find("alert protocol version"), std::string::npos) << old;
}

TEST_F(Tls, AnAddressListedWithBothSchemesServesHttpAndHttps) {
  const testing::Etcd etcd(folder_.path(),
                           "--listen-client-urls http://127.0.0.1:0,https://127.0.0.1:0 "
                           "--advertise-client-urls http://127.0.0.1:0 " +
                               server_flags());
  const std::string at = etcd.endpoint();
  EXPECT_EQ(address_behind(etcd, "serving client traffic securely"), at);

  EXPECT_EQ(WithEtcdctl::ctl("http://" + at, "put a plain").output, "OK\n");
  EXPECT_EQ(WithEtcdctl::ctl("https://" + at, "--cacert " + file("ca.crt") + " get a").output,
            "a\nplain\n");
}

TEST_F(Tls, ARejectedClientIsLogged) {
  const testing::Etcd etcd(folder_.path(),
                           "--listen-client-urls https://127.0.0.1:0 --advertise-client-urls "
                           "https://127.0.0.1:0 --trusted-ca-file " +
                               file("ca.crt") + " " + server_flags());
  const std::string at = address_behind(etcd, "serving client traffic securely");

  (void)shell("openssl s_client -connect " + at + " </dev/null");

  EXPECT_TRUE(etcd.says("rejected connection on client endpoint")) << etcd.output();
  EXPECT_NE(etcd.output().find("\"error\":\"tls: "), std::string::npos) << etcd.output();
}

}  // namespace
}  // namespace orrery::net
