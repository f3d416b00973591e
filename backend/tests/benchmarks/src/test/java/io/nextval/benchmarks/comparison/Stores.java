package io.nextval.benchmarks.comparison;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.KV;
import io.etcd.jetcd.kv.PutResponse;
import io.etcd.jetcd.maintenance.StatusResponse;
import io.etcd.jetcd.options.PutOption;
import io.nextval.testkit.FreePorts;

import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Version;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.server.quorum.QuorumPeerMain;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.StringJoiner;
import java.util.concurrent.TimeUnit;

/**
 * Counters in etcd, ZooKeeper and Valkey. The callers of each share one client, which pipelines
 * their requests to the leader. Each method starts a system, measures it, and returns its version.
 */
record Stores(Servers servers, Field field) {
    private static final String HOST = "127.0.0.1";

    /** A number is the version of a key, which each put increments. */
    String etcd() throws Exception {
        List<String> clients = urls();
        List<String> peers = urls();
        StringJoiner members = new StringJoiner(",");
        for (int i = 0; i < Servers.NODES; i++) {
            members.add("etcd" + i + "=" + peers.get(i));
        }
        for (int i = 0; i < Servers.NODES; i++) {
            servers.start(
                    "etcd" + i,
                    List.of(
                            "etcd",
                            "--name=etcd" + i,
                            "--data-dir=" + Servers.directory("etcd" + i).resolve("data"),
                            "--listen-client-urls=" + clients.get(i),
                            "--advertise-client-urls=" + clients.get(i),
                            "--listen-peer-urls=" + peers.get(i),
                            "--initial-advertise-peer-urls=" + peers.get(i),
                            "--initial-cluster=" + members));
        }
        String leader = Servers.await("etcd's leader", () -> etcdLeader(clients));
        try (Client client = Client.builder().endpoints(leader).build()) {
            KV store = client.getKVClient();
            PutOption withPrevious = PutOption.builder().withPrevKV().build();
            Caller caller =
                    counter -> {
                        ByteSequence key = ByteSequence.from("c" + counter, StandardCharsets.UTF_8);
                        PutResponse put = store.put(key, ByteSequence.EMPTY, withPrevious).get();
                        return put.hasPrevKv() ? put.getPrevKv().getVersion() + 1 : 1;
                    };
            field.measureAlone(new Target("etcd", true, () -> caller), 9);
            return "etcd " + client.getMaintenanceClient().statusMember(leader).get().getVersion();
        }
    }

    private static List<String> urls() {
        return FreePorts.next(Servers.NODES).stream().map(p -> "http://" + HOST + ":" + p).toList();
    }

    private static String etcdLeader(List<String> urls) throws Exception {
        for (String url : urls) {
            try (Client client = Client.builder().endpoints(url).build()) {
                StatusResponse status =
                        client.getMaintenanceClient().statusMember(url).get(5, TimeUnit.SECONDS);
                if (status.getLeader() == status.getHeader().getMemberId()) {
                    return url;
                }
            }
        }
        throw new IOException("etcd has no leader");
    }

    /** A number is the suffix of a new sequential node, plus one. */
    String zooKeeper() throws Exception {
        List<Integer> ports = FreePorts.next(Servers.NODES);
        StringBuilder common = new StringBuilder("tickTime=2000\ninitLimit=10\nsyncLimit=5\n");
        common.append("admin.enableServer=false\n");
        for (int i = 0; i < Servers.NODES; i++) {
            common.append(
                    Page.format(
                            "server.%1$d=%2$s:%3$d:%4$d;%2$s:%5$d\n",
                            i + 1, HOST, FreePorts.next(), FreePorts.next(), ports.get(i)));
        }
        for (int i = 0; i < Servers.NODES; i++) {
            Path data = Servers.directory("zookeeper" + i);
            Files.writeString(data.resolve("myid"), Integer.toString(i + 1));
            Path settings = Files.writeString(data.resolve("zoo.cfg"), common + "dataDir=" + data);
            servers.start(
                    "zookeeper" + i,
                    Servers.java(QuorumPeerMain.class, List.of(settings.toString())));
        }
        String leader = Servers.await("ZooKeeper's leader", () -> zooKeeperLeader(ports));
        ZooKeeper client = new ZooKeeper(leader, 30_000, event -> {});
        try {
            for (int i = 0; i < Target.COUNTERS; i++) {
                create(client, "/c" + i, CreateMode.PERSISTENT);
            }
            Caller caller =
                    counter -> {
                        String prefix = "/c" + counter + "/n";
                        String path = create(client, prefix, CreateMode.PERSISTENT_SEQUENTIAL);
                        return Long.parseLong(path.substring(prefix.length())) + 1;
                    };
            field.measureAlone(new Target("ZooKeeper", true, () -> caller), 24);
            create(client, "/c" + Target.COUNTERS, CreateMode.PERSISTENT);
            Caller lone = counter -> caller.next(Target.COUNTERS);
            try (Target nextval = new Nextval(servers, "lone").nextval();
                    Target zooKeeper = new Target("ZooKeeper", true, () -> lone)) {
                field.compareLoneCallers(nextval, zooKeeper);
            }
        } finally {
            client.close();
        }
        return "ZooKeeper " + Version.getVersion().replaceAll("-.*", "");
    }

    private static String create(ZooKeeper client, String path, CreateMode mode) throws Exception {
        return client.create(path, new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, mode);
    }

    private static String zooKeeperLeader(List<Integer> ports) throws IOException {
        for (int port : ports) {
            try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
                socket.setSoTimeout(5_000);
                socket.getOutputStream().write("srvr".getBytes(StandardCharsets.UTF_8));
                byte[] status = socket.getInputStream().readAllBytes();
                if (new String(status, StandardCharsets.UTF_8).contains("Mode: leader")) {
                    return HOST + ":" + port;
                }
            }
        }
        throw new IOException("ZooKeeper has no leader");
    }

    /** Valkey takes turns with Nextval and PostgreSQL. */
    String valkey(Field.Row plain, Field.Row keyed, Field.Row postgres) throws Exception {
        try (Valkey valkey = new Valkey(servers);
                Target counters = valkey.counters()) {
            field.measureInTurns(plain, keyed, postgres, Field.Row.of(counters));
            return valkey.describe();
        }
    }
}
