"""What Patroni does with two PostgreSQL servers: begin, replicate, switch over, fail over.
Usage: with_patroni.py HOST:PORT,..."""
import glob
import os
import pwd
import signal
import socket
import subprocess
import sys
import tempfile
import time

import psycopg2

BIN = sorted(glob.glob("/usr/lib/postgresql/*/bin"))[-1]
PATIENCE = 90  # seconds
CONFIG = """
scope: demo
name: {name}
restapi: {{listen: "127.0.0.1:{rest}", connect_address: "127.0.0.1:{rest}"}}
etcd3: {{hosts: [{hosts}]}}
bootstrap:
  dcs: {{ttl: 20, loop_wait: 1, retry_timeout: 3, postgresql: {{use_pg_rewind: true}}}}
  pg_hba: [host all all 127.0.0.1/32 trust, host replication all 127.0.0.1/32 trust]
postgresql:
  listen: 127.0.0.1:{port}
  connect_address: 127.0.0.1:{port}
  data_dir: {folder}/{name}
  pgpass: {folder}/{name}.pass
  bin_dir: {bin}
  authentication: {{superuser: {{username: postgres, password: x}}, replication: {{username: copy, password: x}}}}
  parameters: {{unix_socket_directories: {folder}, shared_buffers: 16MB, fsync: "off"}}
"""


def free_port():
    with socket.socket() as one:
        one.bind(("127.0.0.1", 0))
        return one.getsockname()[1]


class Server:
    """A PostgreSQL server, and the Patroni that looks after it."""

    def __init__(self, folder, name, hosts):
        self.folder, self.name, self.port = folder, name, free_port()
        self.config = f"{folder}/{name}.yml"
        with open(self.config, "w") as file:
            file.write(CONFIG.format(name=name, rest=free_port(), port=self.port, folder=folder, bin=BIN,
                                     hosts=", ".join(f'"{host}"' for host in hosts)))
        # PostgreSQL runs for no root.
        user = "postgres" if os.getuid() == 0 else None
        with open(f"{folder}/{name}.log", "w") as log:
            self.process = subprocess.Popen(["/usr/bin/patroni", self.config], user=user, cwd=folder,
                                            env={**os.environ, "HOME": folder}, stdout=log, stderr=log)

    def ask(self, words):
        with psycopg2.connect(host="127.0.0.1", port=self.port, user="postgres", dbname="postgres") as line:
            line.autocommit = True
            with line.cursor() as cursor:
                cursor.execute(words)
                return cursor.fetchall() if cursor.description else []

    def holds(self, words):
        try:
            return self.ask(words) == [(True,)]
        except psycopg2.Error:
            return False

    def leads(self):
        return self.holds("select not pg_is_in_recovery()")

    def kill(self):
        with open(f"{self.folder}/{self.name}/postmaster.pid") as file:
            postmaster = int(file.readline())
        self.process.kill()
        self.process.wait()
        os.kill(postmaster, signal.SIGQUIT)

    def end(self):
        if self.process.poll() is None:
            self.process.terminate()
            self.process.wait()


def wait_until(holds, what):
    end = time.monotonic() + PATIENCE
    while not holds():
        assert time.monotonic() < end, what
        time.sleep(0.2)


def play(folder, hosts, servers):
    for name in ("one", "two"):
        servers.append(Server(folder, name, hosts))
    first, second = servers
    wait_until(lambda: first.leads() or second.leads(), "nobody leads")
    leader, other = (first, second) if first.leads() else (second, first)
    leader.ask("create table kept (word text)")
    leader.ask("insert into kept values ('a')")
    wait_until(lambda: other.holds("select count(*) = 1 from kept"), "the other has no copy")

    subprocess.run(["/usr/bin/patronictl", "-c", leader.config, "switchover", "--master", leader.name, "--candidate",
                    other.name, "--force"], check=True, stdout=subprocess.DEVNULL)
    wait_until(other.leads, "the candidate does not lead")
    other.ask("insert into kept values ('b')")
    wait_until(lambda: leader.holds("select count(*) = 2 from kept"), "the one that led does not follow")

    other.kill()
    wait_until(leader.leads, "nobody leads after the leader's death")
    assert leader.ask("select word from kept order by word") == [("a",), ("b",)]


def main():
    with tempfile.TemporaryDirectory() as folder:
        if os.getuid() == 0:
            os.chown(folder, pwd.getpwnam("postgres").pw_uid, -1)
        servers = []
        try:
            play(folder, sys.argv[1].split(","), servers)
        except BaseException:
            for server in servers:
                with open(f"{folder}/{server.name}.log") as log:
                    print(f"-- {server.name}", *log.readlines()[-20:], sep="\n")
            raise
        finally:
            for server in servers:
                server.end()


main()
