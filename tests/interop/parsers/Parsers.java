import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import java.io.*;
import java.net.URLDecoder;
import java.util.*;
import javax.xml.parsers.DocumentBuilderFactory;
import org.xml.sax.InputSource;
import org.xml.sax.helpers.DefaultHandler;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;

/** Reads and writes values with SnakeYAML and the JDK. parser.ts describes the protocol. */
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

  static Object answer(String command, String text) throws Exception {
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
      case "readLatin1Properties":
        properties.load(new ByteArrayInputStream(text.getBytes(UTF_8)));
        return properties;
      case "readXml":
        var builder = DocumentBuilderFactory.newInstance().newDocumentBuilder();
        builder.setErrorHandler(new DefaultHandler());
        var root = builder.parse(new InputSource(new StringReader(text))).getDocumentElement();
        return List.of(root.getAttribute("k"), root.getTextContent(), root.getElementsByTagName("*").getLength());
      case "readUrl":
        return Arrays.stream(text.split("[&#]", -1)).map(part -> URLDecoder.decode(part, UTF_8)).toList();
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
      } catch (Exception error) {
        System.out.println(json(Map.of("error", error.toString())));
      }
    }
  }
}
