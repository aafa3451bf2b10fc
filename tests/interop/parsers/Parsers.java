import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import java.io.*;
import java.util.*;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;

/** Reads and writes values with SnakeYAML and Properties. parser.ts describes the protocol. */
public class Parsers {
  static class Tagged extends SafeConstructor {
    Tagged() {
      super(new LoaderOptions());
      yamlMultiConstructors.put("!", new ConstructYamlMap());
    }
  }

  static String json(Object value) {
    if (value instanceof Map<?, ?> map)
      return map.entrySet().stream().map(one -> json(key(one.getKey())) + ":" + json(one.getValue())).collect(joining(",", "{", "}"));
    if (value instanceof List<?> list) return list.stream().map(Parsers::json).collect(joining(",", "[", "]"));
    if (value instanceof byte[] bytes) return json(Map.of("base64", Base64.getEncoder().encodeToString(bytes)));
    if (value instanceof String text)
      return text.chars().mapToObj(unit -> "\\u" + HexFormat.of().toHexDigits((char) unit)).collect(joining("", "\"", "\""));
    boolean isJson = value == null || value instanceof Boolean || value instanceof Number number && Double.isFinite(number.doubleValue());
    return isJson ? String.valueOf(value) : json(key(value));
  }

  static String key(Object value) {
    return value instanceof String text ? text : "(not text) " + value;
  }

  static Object answer(String command, String text) throws IOException {
    var properties = new Properties();
    switch (command) {
      case "readYaml":
        var documents = new ArrayList<Object>();
        new Yaml(new Tagged()).loadAll(text).forEach(documents::add);
        return documents;
      case "writeYaml":
        return new Yaml().dump(Map.of("k", List.of(text)));
      case "readProperties":
        properties.load(new StringReader(text));
        return properties;
      default:
        var out = new ByteArrayOutputStream();
        properties.put("k", text);
        properties.store(out, null);
        return out.toString(UTF_8).replaceFirst("#.*", "#");
    }
  }

  public static void main(String[] args) throws IOException {
    var in = new BufferedReader(new InputStreamReader(System.in));
    for (String line; (line = in.readLine()) != null; ) {
      String[] parts = line.split(" ", 2);
      try {
        System.out.println(json(Map.of("value", answer(parts[0], new String(Base64.getDecoder().decode(parts[1]), UTF_8)))));
      } catch (RuntimeException error) {
        System.out.println(json(Map.of("error", error.toString())));
      }
    }
  }
}
