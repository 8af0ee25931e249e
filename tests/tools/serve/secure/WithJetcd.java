// jetcd over TLS, with users: what the people who run an etcd with both do from Java.
//   usage: java -cp 'JARS/*' WithJetcd.java HOST:PORT CA-FILE
import io.etcd.jetcd.Auth;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.ClientBuilder;
import io.etcd.jetcd.KV;
import io.etcd.jetcd.Watch;
import io.etcd.jetcd.auth.Permission;
import io.etcd.jetcd.op.Cmp;
import io.etcd.jetcd.op.CmpTarget;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.PutOption;
import io.etcd.jetcd.options.WatchOption;
import java.io.File;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

public class WithJetcd {
  private static String endpoint;
  private static File authority;

  private static ByteSequence bytes(String text) {
    return ByteSequence.from(text, StandardCharsets.UTF_8);
  }

  private static Client client(String user, String password) throws Exception {
    ClientBuilder builder = Client.builder().endpoints("https://" + endpoint);
    builder.sslContext(context -> context.trustManager(authority));
    if (user != null) builder.user(bytes(user)).password(bytes(password));
    return builder.build();
  }

  private static <T> T done(CompletableFuture<T> call) throws Exception {
    return call.get(20, TimeUnit.SECONDS);
  }

  private static void check(boolean holds, String what) {
    if (!holds) throw new AssertionError(what);
  }

  private static void refuses(String words, Callable<?> call) throws Exception {
    try {
      call.call();
    } catch (Exception error) {
      check(String.valueOf(error).contains(words), "not " + words + " but " + error);
      return;
    }
    throw new AssertionError("nobody says " + words);
  }

  private static String value(KV store, String key) throws Exception {
    var found = done(store.get(bytes(key))).getKvs();
    return found.isEmpty() ? null : found.get(0).getValue().toString(StandardCharsets.UTF_8);
  }

  private static void addUsers(Auth users) throws Exception {
    done(users.userAdd(bytes("root"), bytes("r")));
    done(users.roleAdd(bytes("root")));
    done(users.userGrantRole(bytes("root"), bytes("root")));
    done(users.userAdd(bytes("alice"), bytes("a")));
    done(users.roleAdd(bytes("hers")));
    done(users.roleGrantPermission(
        bytes("hers"), bytes("alice/"), bytes("alice0"), Permission.Type.READWRITE));
    done(users.userGrantRole(bytes("alice"), bytes("hers")));
    done(users.authEnable());
  }

  public static void main(String[] arguments) throws Exception {
    endpoint = arguments[0];
    authority = new File(arguments[1]);
    Client openForAll = client(null, null);
    addUsers(openForAll.getAuthClient());

    Client alice = client("alice", "a");
    KV store = alice.getKVClient();
    BlockingQueue<String> heard = new LinkedBlockingQueue<>();
    WatchOption all = WithJetcd.prefix();
    Watch.Watcher watcher = alice.getWatchClient().watch(bytes("alice/"), all, response ->
        response.getEvents().forEach(event ->
            heard.add(event.getKeyValue().getValue().toString(StandardCharsets.UTF_8))));
    Thread.sleep(500); // a watch is asked for without an answer to wait for
    done(store.put(bytes("alice/x"), bytes("1")));
    boolean changed = done(store.txn()
        .If(new Cmp(bytes("alice/x"), Cmp.Op.EQUAL, CmpTarget.value(bytes("1"))))
        .Then(Op.put(bytes("alice/x"), bytes("2"), PutOption.DEFAULT))
        .commit()).isSucceeded();
    check(changed, "the transaction finds its value");
    check(List.of("1", "2").equals(List.of(heard.poll(20, TimeUnit.SECONDS), heard.poll(20, TimeUnit.SECONDS))),
        "the watcher hears both");
    watcher.close();
    long lease = done(alice.getLeaseClient().grant(60)).getID();
    done(store.put(bytes("alice/leased"), bytes("1"), PutOption.builder().withLeaseId(lease).build()));
    done(alice.getLeaseClient().revoke(lease));
    check(value(store, "alice/leased") == null, "what was leased is gone");

    refuses("permission denied", () -> done(store.put(bytes("bob/x"), bytes("1"))));
    refuses("user name is empty", () -> done(openForAll.getKVClient().put(bytes("alice/x"), bytes("1"))));
    refuses("UNAUTHENTICATED", () -> value(client("alice", "no").getKVClient(), "alice/x"));
    check("2".equals(value(client("root", "r").getKVClient(), "alice/x")), "root reads all");
    System.out.println("it holds");
    System.exit(0);
  }

  private static WatchOption prefix() {
    return WatchOption.builder().isPrefix(true).build();
  }
}
