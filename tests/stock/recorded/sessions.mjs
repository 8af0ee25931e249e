// Short programs that use etcd3 for Node.js. run.py records one against `orrery serve`, and checks the lines that it becomes.
import { createRequire } from "node:module";
import process from "node:process";
import { setTimeout as sleep } from "node:timers/promises";

const { Etcd3 } = createRequire(`${process.env.LIBRARIES}/`)("etcd3");
const endpoints = process.env.ENDPOINTS.split(",");
const ignore = () => {};

async function fault(line) {
  const headers = { Authorization: `Bearer ${process.env.TOKEN}` };
  const response = await fetch(process.env.CONTROL, { method: "POST", body: line, headers });
  if (!response.ok) throw new Error(await response.text());
}

function connect(hosts = endpoints, options = {}) {
  const defaultCallOptions = (call) => (call.isStream ? {} : { deadline: Date.now() + 800 });
  return new Etcd3({ hosts, defaultCallOptions, ...options });
}

async function watch(client, prefix) {
  const watcher = await client.watch().prefix(prefix).withPreviousKV().create();
  return watcher.on("error", ignore);
}

async function write(client, count, faults) {
  for (let i = 0; i < count; i++) {
    if (faults[i]) await fault(faults[i]);
    await client.put(`/orders/${i % 3}`).value(`order ${i}`).exec().catch(ignore);
    await client.getAll().prefix("/orders/").strings().catch(ignore);
    await sleep(120);
  }
}

const sessions = {
  async namespace() {
    const users = connect().namespace("users/");
    await Promise.all(["ada", "größe", "a b"].map((name) => users.put(name).value(JSON.stringify({ name })).exec()));
    await users.getAll().sort("Create", "Descend").limit(2).keys();
    await users.getAll().count();
    await users.put("ada").value("{}").getPrevious();
    await users.put("ada").touch();
    await users.if("ada", "Version", ">", 1).then(users.delete().key("a b")).else(users.get("ada")).commit();
    await users.delete().all();
  },
  async lock() {
    const [first, second] = [connect([endpoints[0]]), connect([endpoints[2]])];
    const held = await first.lock("/locks/mail").ttl(2).acquire();
    await second.lock("/locks/mail").ttl(2).acquire().catch(ignore);
    await sleep(2200);
    await held.release();
    await second.lock("/locks/mail").do(() => second.put("/mail").value("sent").exec());
  },
  async election() {
    const first = connect().election("scheduler", 3).campaign("first");
    await first.wait();
    const observer = await connect().election("scheduler").observe();
    const second = connect().election("scheduler", 3).campaign("second");
    await sleep(1200);
    await first.proclaim("first, draining");
    await first.resign();
    await second.wait();
    await observer.cancel();
  },
  async roles() {
    const admin = connect([endpoints[0]]);
    await (await admin.user("root").create("tiger-lily")).addRole("root");
    const role = await admin.role("reader").create();
    await role.grant({ permission: "Read", range: admin.range({ prefix: "/docs/" }) });
    await (await admin.user("guest").create("snow-drop")).addRole(role);
    await admin.put("/docs/a").value("text");
    await admin.auth.authEnable();
    const guest = connect(endpoints, { auth: { username: "guest", password: "snow-drop" }, defaultCallOptions: {} });
    await guest.get("/docs/a");
    await guest.put("/docs/a").value("changed").exec().catch(ignore);
    const root = connect(endpoints, { auth: { username: "root", password: "tiger-lily" }, defaultCallOptions: {} });
    await root.getUsers();
    await root.role("reader").revoke({ range: root.range({ prefix: "/docs/" }) });
    await guest.get("/docs/a").catch(ignore);
  },
  async transactions() {
    const client = connect();
    const add = () => client.stm({ retries: 9 }).transact(async (txn) => {
      await txn.put("/stock").value(((await txn.get("/stock").number()) ?? 0) + 1);
    });
    await watch(client, "/stock");
    await Promise.all([add(), add(), add(), add()]);
    await sleep(100);
  },
  async "watch-through-crash"() {
    await watch(connect([endpoints[0]]), "/orders/");
    await write(connect([endpoints[1]]), 14, { 3: "crash n1", 7: "restart n1" });
    await sleep(1500);
  },
  async "leader-crash"() {
    await write(connect(), 12, { 3: "crash leader for 2s" });
  },
  async "lease-through-partition"() {
    const client = connect([endpoints[2]]);
    const lease = client.lease(3).on("lost", ignore);
    await lease.put("/nodes/c").value("ready");
    await watch(connect([endpoints[0]]), "/nodes/");
    await sleep(2200);
    await fault("partition n3 for 5s");
    await sleep(6000);
    await client.get("/nodes/c").catch(ignore);
  },
  async "frozen-member"() {
    await watch(connect([endpoints[1]]), "/orders/");
    await write(connect(), 9, { 2: "freeze n2", 6: "thaw n2" });
  },
  async "one-way-cut"() {
    const lease = connect([endpoints[0]]).lease(4).on("lost", ignore);
    await lease.put("/nodes/a").value("ready");
    await write(connect(), 12, { 2: "cut n1->n2\ncut n1->n3", 8: "heal" });
  },
};

await sessions[process.argv[2]]();
process.exit(0);
