package shop;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cloud.zookeeper.serviceregistry.*;

/** Registers itself, and sets the status that the first argument names, as the actuator's endpoint does. */
@EnableAutoConfiguration
public class SpringApp {
  public static void main(String[] args) throws Exception {
    var context = SpringApplication.run(SpringApp.class);
    var registry = context.getBean(ZookeeperServiceRegistry.class);
    var registration = context.getBean(ZookeeperRegistration.class);
    registration.setPort(8080);
    registry.register(registration);
    registry.setStatus(registration, args[0]);
    Thread.currentThread().join();
  }
}
