package shop;

import java.util.*;
import org.apache.nifi.attribute.expression.language.StandardPropertyValue;
import org.apache.nifi.components.*;
import org.apache.nifi.controller.leader.election.*;
import org.apache.nifi.controller.state.StandardStateProviderInitializationContext;
import org.apache.nifi.controller.state.providers.zookeeper.ZooKeeperStateProvider;
import org.apache.nifi.parameter.ParameterLookup;
import org.apache.nifi.util.NiFiProperties;

/** The two parts of a node of NiFi that use ZooKeeper: its elections and its state. Argument: members. */
public class NiFiNode {
  public static void main(String[] args) throws Exception {
    var properties = new NiFiProperties(Map.of("nifi.zookeeper.connect.string", args[0]));
    var state = new ZooKeeperStateProvider();
    state.setNiFiProperties(properties);
    var values = new HashMap<PropertyDescriptor, PropertyValue>();
    for (var key : state.getPropertyDescriptors()) {
      var value = key.getName().equals("Connect String") ? args[0] : key.getDefaultValue();
      values.put(key, new StandardPropertyValue(value, null, ParameterLookup.EMPTY));
    }
    state.initialize(new StandardStateProviderInitializationContext("zk", values, null, null));
    state.enable();
    state.setState(new TreeMap<>(Map.of("id.0", "订单.csv", "listing.timestamp", "1768470000000")), "7f3a1c52-0189-1000-8d2e-5b1f0c9a44e1");
    var elections = new CuratorLeaderElectionManager(2, properties);
    elections.start();
    var listener = new LeaderElectionStateChangeListener() {
      public void onLeaderElection() {}
      public void onLeaderRelinquish() {}
    };
    for (var role : List.of("Cluster Coordinator", "Primary Node")) elections.register(role, listener, "nifi1:11443");
    Thread.currentThread().join();
  }
}
