package shop;

import org.apache.hadoop.hbase.client.ConnectionFactory;
import org.apache.hadoop.hbase.replication.ReplicationPeerConfig;

/** Switches the balancer and splits off, and adds a disabled peer with the key in the first argument. */
public class HBaseMaintenance {
  public static void main(String[] args) throws Exception {
    try (var connection = ConnectionFactory.createConnection(); var admin = connection.getAdmin()) {
      admin.addReplicationPeer("dr", ReplicationPeerConfig.newBuilder().setClusterKey(args[0]).build(), false);
      admin.balancerSwitch(false, true);
      admin.splitSwitch(false, true);
    }
  }
}
