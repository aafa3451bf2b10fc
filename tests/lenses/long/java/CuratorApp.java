package shop;

import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.leader.LeaderLatch;
import org.apache.curator.framework.recipes.queue.*;
import org.apache.curator.retry.RetryForever;
import org.apache.curator.x.discovery.*;

/** Registers a service, joins an election and fills a queue. Arguments: members, service, items. */
public class CuratorApp {
  public static void main(String[] args) throws Exception {
    var client = CuratorFrameworkFactory.builder().connectString(args[0]).retryPolicy(new RetryForever(500))
        .dontUseContainerParents().build();
    client.start();
    var instance = ServiceInstance.<Void>builder().name(args[1]).address("127.0.0.1").port(8080).build();
    ServiceDiscoveryBuilder.builder(Void.class).client(client).basePath("/services").thisInstance(instance).build().start();
    new LeaderLatch(client, "/leader", args[1]).start();
    var queue = QueueBuilder.builder(client, null, new QueueSerializer<String>() {
      public byte[] serialize(String item) { return item.getBytes(); }
      public String deserialize(byte[] bytes) { return new String(bytes); }
    }, "/mails").buildQueue();
    queue.start();
    for (int item = 0; item < Integer.parseInt(args[2]); item++) queue.put("mail " + item);
    Thread.currentThread().join();
  }
}
