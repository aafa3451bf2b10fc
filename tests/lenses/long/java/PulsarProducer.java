package shop;

import org.apache.pulsar.client.api.PulsarClient;

/** Sends 100 KiB to a topic whose subscription keeps them. */
public class PulsarProducer {
  public static void main(String[] args) throws Exception {
    try (var client = PulsarClient.builder().serviceUrl("pulsar://127.0.0.1:6650").build()) {
      client.newConsumer().topic("orders").subscriptionName("billing").subscribe().close();
      client.newProducer().topic("orders").create().send(new byte[102_400]);
    }
  }
}
