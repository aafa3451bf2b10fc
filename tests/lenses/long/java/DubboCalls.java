package shop;

import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.*;
import org.apache.dubbo.config.*;
import org.apache.dubbo.config.bootstrap.DubboBootstrap;

/**
 * An application of Dubbo 2.7 or 3 with many interfaces.
 *
 * Arguments: its name, the registries' URLs with spaces between them, `provider` or `consumer`, and a provider's protocols as `name:port`.
 * Each line of the file NAME.plan describes a service or a reference, as `key=value` pairs with tabs between them.
 * A consumer calls each reference once, and writes the errors to NAME.errors: the interface, a tab and the message.
 */
public class DubboCalls {
  public static void main(String[] args) throws Exception {
    String name = args[0];
    var application = new ApplicationConfig(name);
    application.setQosEnable(false);
    var dubbo = DubboBootstrap.getInstance().application(application);
    for (var url : args[1].split(" ")) {
      var registry = new RegistryConfig(url);
      registry.setId("registry" + Math.abs(url.hashCode()));
      registry.setTimeout(60_000);
      dubbo.registry(registry);
    }
    List<String> plan = Files.readAllLines(Path.of(name + ".plan"));
    if (args[2].equals("provider")) {
      var protocols = new LinkedHashMap<String, ProtocolConfig>();
      for (String endpoint : Arrays.copyOfRange(args, 3, args.length)) {
        String[] parts = endpoint.split(":");
        var protocol = new ProtocolConfig(parts[0], Integer.parseInt(parts[1]));
        protocols.put(parts[0], protocol);
        dubbo.protocol(protocol);
      }
      for (String line : plan) dubbo.service(service(settingsOf(line), protocols));
      dubbo.start();
    } else {
      dubbo.start();
      var errors = new ArrayList<String>();
      for (String line : plan) {
        var settings = settingsOf(line);
        Class<?> type = Class.forName(settings.remove("interface"));
        try {
          call(type, settings);
        } catch (Exception error) {
          errors.add(type.getName() + "\t" + error.getMessage().lines().findFirst().orElseThrow());
        }
      }
      Files.write(Path.of(name + ".errors"), errors);
    }
    System.out.println(name + " is ready");
    Thread.currentThread().join();
  }

  static Map<String, String> settingsOf(String line) {
    var settings = new HashMap<String, String>();
    for (String pair : line.split("\t")) {
      String[] parts = pair.split("=", 2);
      settings.put(parts[0], parts[1]);
    }
    return settings;
  }

  static ServiceConfig<Object> service(Map<String, String> settings, Map<String, ProtocolConfig> protocols)
      throws ClassNotFoundException {
    Class<?> type = Class.forName(settings.remove("interface"));
    var service = new ServiceConfig<Object>();
    service.setId(type.getName());
    service.setInterface(type);
    service.setRef(implementationOf(type));
    service.setVersion(settings.remove("version"));
    service.setGroup(settings.remove("group"));
    String only = settings.remove("protocol");
    service.setProtocols(new ArrayList<>(only == null ? protocols.values() : List.of(protocols.get(only))));
    service.setParameters(settings);
    return service;
  }

  static Object implementationOf(Class<?> type) {
    var identity = new Object();
    return Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type},
        (proxy, method, args) -> method.getName().equals("call") ? "answer" : method.invoke(identity, args));
  }

  static void call(Class<?> type, Map<String, String> settings) throws Exception {
    var reference = new ReferenceConfig<Object>();
    reference.setInterface(type);
    reference.setTimeout(60_000);
    reference.setCheck(Boolean.parseBoolean(settings.remove("check")));
    reference.setVersion(settings.remove("version"));
    reference.setGroup(settings.remove("group"));
    reference.setProtocol(settings.remove("protocol"));
    reference.setParameters(settings);
    Object answer = ((Callee) reference.get()).call();
    if (!"answer".equals(answer)) throw new IllegalStateException("The provider returned " + answer);
  }

  /** The generated interfaces extend this one. */
  public interface Callee { String call(); }
}
