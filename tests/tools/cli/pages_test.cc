// Tests that shell commands written in the style of etcd's documentation work at the prompt.
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "tests/tools/cli/program.h"

namespace orrery {
namespace {

// What was typed, and a part of what it answers. Empty = it prints nothing.
struct Line {
  std::string typed;
  std::string answer;
};

// One session. Between two lines a text is printed by which their answers are told apart.
void hold(const std::vector<Line>& lines) {
  std::string input;
  for (std::size_t i = 0; i < lines.size(); ++i) {
    input += text("{}\nprint \"@{}\"\n", lines[i].typed, i);
  }
  const ProcessResult result = orrery("console", input);
  EXPECT_EQ(result.status, 0) << result.err;
  std::size_t begin = 0;
  for (std::size_t i = 0; i < lines.size(); ++i) {
    const std::string mark = text("\"@{}\"\n", i);
    const std::size_t end = result.out.find(mark, begin);
    ASSERT_NE(end, std::string::npos) << lines[i].typed << "\n" << result.out << result.err;
    const std::string answer = result.out.substr(begin, end - begin);
    begin = end + mark.size();
    if (lines[i].answer.empty()) {
      EXPECT_EQ(answer, "") << lines[i].typed;
    } else {
      EXPECT_NE(answer.find(lines[i].answer), std::string::npos) << lines[i].typed << "\n"
                                                                 << answer;
    }
  }
}

TEST(Pages, EtcdDocsStylePutGetDelAndCompactCommandsWorkInTheConsole) {
  hold({{"export ETCDCTL_API=3", ""},
        {"etcdctl --endpoints=$ENDPOINTS put greeting \"Hello, etcd\"", "OK\n"},
        {"$ etcdctl get greeting\ngreeting\nHello, etcd", "greeting\nHello, etcd\n"},
        {"$ ETCDCTL_API=3 etcdctl --endpoints=127.0.0.1:2379 put foo bar  # revision 3", "OK\n"},
        {"./etcdctl --endpoints=localhost:22379 get foo --hex", R"(\x66\x6f\x6f)"},
        {"etcdctl --endpoints=$ENDPOINTS --write-out=\"json\" get foo", R"("key":"Zm9v")"},
        {"etcdctl put web1 one; etcdctl put web2 two", "OK\nOK\n"},
        {"$ etcdctl get --prefix --limit=1 web", "web1\none\n"},
        {"$ etcdctl get --prefix --rev=4 web # as it was", "web1\none\n"},
        {"$ etcdctl get --from-key web2 --print-value-only", "two\n"},
        {"$ etcdctl del --prev-kv web1", "1\nweb1\none\n"},
        {"$ etcdctl del web web9", "1\n"},
        {"$ etcdctl compact 5", "compacted revision 5"},
        {"$ etcdctl get --rev=4 foo", "required revision has been compacted"},
        {"$ etcdctl get none -w=json", R"({"header":{)"},
        {R"(ETCDCTL_API=3 etcdctl put svc/1.2.3.4 '{"Addr":"1.2.3.4"}')", "OK\n"},
        {"etcdctl get svc/1.2.3.4 --print-value-only", "{\"Addr\":\"1.2.3.4\"}\n"}});
}

TEST(Pages, AnEtcdDocsStyleInteractiveTxnCanBePastedWithItsPrompts) {
  hold({{"etcdctl put user1 bad", "OK\n"},
        {"etcdctl txn --interactive\n\ncompares:\nvalue(\"user1\") = \"bad\"\n\n"
         "success requests (get, put, delete):\ndel user1\nput user2 good\n\n"
         "failure requests (get, put, delete):\nget user1\n",
         "SUCCESS\n\n1\n\nOK\n"},
        {"etcdctl txn -i\nvalue(\"user1\") = \"bad\"\n\ndel user1\n\nput user1 \"is good\"\n",
         "FAILURE\n\nOK\n"}});
}

TEST(Pages, EtcdDocsStyleWatchAndProgressCommandsWorkInTheConsole) {
  hold({{"$ etcdctl watch -i", "watch KEY"},
        {"$ watch stock1", "named w1"},
        {"$ etcdctl put stock1 1000\nsettle", "PUT\nstock1\n1000\n"},
        {"$ progress\nsettle", "progress notify: 2\n"},
        {"etcdctl --endpoints=$ENDPOINTS watch stock --prefix", "named w2"},
        {"etcdctl put stock2 20\nsettle", "PUT\nstock2\n20\n"}});
}

TEST(Pages, EtcdDocsStyleLeaseLockAndElectCommandsWorkInTheConsole) {
  hold({{"etcdctl --endpoints=$ENDPOINTS lease grant 300", "granted with TTL(300s)"},
        {"# lease 2be7547fbc6a5afa granted with TTL(300s)", ""},
        {"$ etcdctl lease timetolive --keys 694d5765fc71500b", "already expired"},
        {"etcdctl --endpoints=$ENDPOINTS lock mutex1", "mutex1/"},
        {"./etcdctl elect my-election proposal1", "proposal1\n"}});
}

TEST(Pages, UsersAndRolesControlReadAccess) {
  hold({{"export ETCDCTL_API=3", ""},
        {"ENDPOINTS=localhost:2379", ""},
        {"etcdctl --endpoints=${ENDPOINTS} role add root", "Role root created\n"},
        {"etcdctl --endpoints=${ENDPOINTS} user add root", "User root created\n"},
        {"etcdctl --endpoints=${ENDPOINTS} user grant-role root root", "granted"},
        {"etcdctl --endpoints=${ENDPOINTS} role add role0", "created"},
        {"etcdctl --endpoints=${ENDPOINTS} role grant-permission role0 readwrite foo", "updated"},
        {"etcdctl --endpoints=${ENDPOINTS} user add user0", "created"},
        {"etcdctl --endpoints=${ENDPOINTS} user grant-role user0 role0", "granted"},
        {"etcdctl --endpoints=${ENDPOINTS} auth enable", "Authentication Enabled\n"},
        {"etcdctl --endpoints=${ENDPOINTS} --user=user0:123 put foo bar", "OK\n"},
        {"etcdctl --endpoints=${ENDPOINTS} get foo", "user name is empty"},
        {"etcdctl --endpoints=${ENDPOINTS} --user=user0:123 get foo", "foo\nbar\n"},
        {"etcdctl --endpoints=${ENDPOINTS} --user=user0:123 get foo1", "permission denied"},
        {"$ etcdctl --user root --password 123 role list", "role0\nroot\n"}});
}

TEST(Pages, EtcdsOperatorExamplesWorkAsPasted) {
  hold({{"etcdctl --endpoints=$ENDPOINTS endpoint health", "127.0.0.1:2379 is healthy"},
        {"etcdctl --write-out=table --endpoints=$ENDPOINTS endpoint status", "RAFT APPLIED INDEX"},
        {"+------------------+------------------+", "ignored as pasted"},
        {"etcdctl --cluster endpoint hashkv  --write-out=table", "|    HASH    |"},
        {"HOST_1=10.240.0.17\nHOST_2=10.240.0.18 # the second\nHOST_3=10.240.0.19", ""},
        {"etcdctl --endpoints=$HOST_1:2379,$HOST_2:2379,$HOST_3:2379 member list",
         "10.240.0.19:2379 is treated as n3"},
        {"MEMBER_ID=278c654c9a6dfd3b", ""},
        {"etcdctl --endpoints=${HOST_1}:2379,${HOST_2}:2379,${HOST_3}:2379 \\\n"
         "\tmember remove ${MEMBER_ID}",
         "member not found"},
        {"NAME_4=etcd-node-4; etcdctl --endpoints=${HOST_1}:2379,${HOST_2}:2379 \\\n\tmember add "
         "${NAME_4} \\\n"
         "\t--peer-urls=http://${HOST_4}:2380",
         "added to cluster"},
        {"etcd --data-dir=data.etcd --name n1 \\\n\t--initial-cluster n1=http://10.0.0.1:2380",
         "already running"},
        {"$ rev=$(ETCDCTL_API=3 etcdctl --endpoints=:2379 endpoint status --write-out=\"json\" | "
         "egrep -o '\"revision\":[0-9]*' | egrep -o '[0-9].*')",
         ""},
        {"$ ETCDCTL_API=3 etcdctl get --rev=$rev nothing", ""},
        {"lease=`ETCDCTL_API=3 etcdctl lease grant 5 | cut -f2 -d' '`", ""},
        {"ETCDCTL_API=3 etcdctl put --lease=$lease a b", "OK\n"},
        {"$ etcdctl defrag --cluster", "Finished defragmenting"},
        {"$ ETCDCTL_API=3 etcdctl alarm list", ""},
        {"$ etcdctl version", "API version: 3.6"}});
}

}  // namespace
}  // namespace orrery
