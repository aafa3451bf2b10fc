package shop;

import org.apache.dubbo.config.*;
import org.apache.dubbo.config.bootstrap.DubboBootstrap;

/** Arguments: members, and `consumer` or how a provider registers (`all`, `instance`). */
public class DubboApp {
  public interface Stock { String count(); }
  public static class Shelf implements Stock { public String count() { return "7 in stock"; } }

  public static void main(String[] args) throws Exception {
    boolean consumes = args[1].equals("consumer");
    var application = new ApplicationConfig(consumes ? "cart" : "stock");
    application.setQosEnable(false);
    if (!consumes) application.setRegisterMode(args[1]);
    var registry = new RegistryConfig("zookeeper://" + args[0].replaceFirst(",", "?backup="));
    var dubbo = DubboBootstrap.getInstance().application(application).registry(registry);
    if (consumes) {
      var reference = new ReferenceConfig<Stock>();
      reference.setInterface(Stock.class);
      reference.setTimeout(60_000);
      dubbo.reference(reference).start();
      System.out.println(reference.get().count());
    } else {
      var service = new ServiceConfig<Stock>();
      service.setInterface(Stock.class);
      service.setRef(new Shelf());
      dubbo.protocol(new ProtocolConfig("dubbo", 20880)).service(service).start();
    }
    Thread.currentThread().join();
  }
}
