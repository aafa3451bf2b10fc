import java.io.*;
import java.math.*;
import java.net.*;
import java.time.*;
import java.util.*;
import java.util.concurrent.*;
import java.util.concurrent.atomic.*;

/** Prints what samples.tsv has: each object as Java serialises it, beside what Java itself prints of it. */
class JavaSamples {
  enum Mode { FAST, SLOW, OFF }
  record Member(String host, int port, Mode mode) implements Serializable {}
  static class Base implements Serializable { int port = 1; }
  static class Derived extends Base { int port = 2; }
  static class Table extends HashMap<String, String> { String owner = "web"; }
  static class Note implements Serializable { float load = 1.1f; byte[] body = "port: 80".getBytes(); byte[] key = { 1, 2, 3, 4 }; }
  static class Endpoint implements Externalizable {
    public Endpoint() {}
    public void writeExternal(ObjectOutput out) throws IOException { out.writeUTF("w3.example"); out.writeInt(8443); }
    public void readExternal(ObjectInput in) {}
  }
  static class Outside implements Externalizable {
    public Outside() {}
    public void writeExternal(ObjectOutput out) throws IOException { out.writeUTF("zone-a"); out.writeUTF("zone-b"); }
    public void readExternal(ObjectInput in) {}
  }

  static void add(String name, Object value) throws Exception { add(name, value, String.valueOf(value)); }

  static void add(String name, Object value, String printed) throws Exception {
    var bytes = new ByteArrayOutputStream();
    try (var out = new ObjectOutputStream(bytes)) { out.writeObject(value); }
    System.out.println(name + "\t" + printed + "\t" + HexFormat.of().formatHex(bytes.toByteArray()));
  }

  static <T> T filled(T map) {
    @SuppressWarnings("unchecked") var it = (Map<Object, Object>) map;
    it.put("a", 1L);
    it.put("b", 2L);
    return map;
  }

  public static void main(String[] args) throws Exception {
    var zone = ZoneId.of("Europe/Berlin");
    var at = LocalDateTime.of(2025, 11, 3, 9, 30);
    for (var time : new Object[] {
      Instant.ofEpochSecond(1762160000), Instant.ofEpochSecond(1762160000, 120_000_000), Instant.ofEpochSecond(-1, 5), Instant.MAX, Instant.MIN,
      LocalDate.of(2025, 11, 3), LocalDate.of(12, 1, 2), LocalDate.of(-5, 1, 2), LocalDate.of(12025, 1, 2),
      LocalTime.of(9, 0), LocalTime.of(9, 5), LocalTime.of(9, 5, 7), LocalTime.of(9, 5, 7, 1_000), LocalTime.of(0, 0, 0, 7), at,
      at.atZone(zone), at.atZone(ZoneOffset.ofHoursMinutes(-3, -30)), at.atOffset(ZoneOffset.UTC), at.atOffset(ZoneOffset.ofTotalSeconds(3723)),
      LocalTime.of(9, 5).atOffset(ZoneOffset.ofHours(2)), zone, ZoneOffset.ofHours(-8), Year.of(2025), YearMonth.of(2025, 3), MonthDay.of(2, 9),
      Period.of(1, -2, 3), Period.ZERO, Duration.ZERO, Duration.ofMillis(90_061_500), Duration.ofMillis(-1500), Duration.ofHours(3), Duration.ofNanos(-1), DayOfWeek.MONDAY,
    }) add(time.getClass().getSimpleName(), time);

    for (var number : new String[] { "19.90", "-0.00012", "1E+9", "1.2E-10", "0", "0.000", "123456789012345678901234567890.5" }) add("BigDecimal", new BigDecimal(number));
    for (var number : new String[] { "0", "-129", "123456789012345678901234567890" }) add("BigInteger", new BigInteger(number));
    add("AtomicInteger", new AtomicInteger(-7));
    add("AtomicLong", new AtomicLong(1L << 60));
    add("AtomicBoolean", new AtomicBoolean(true));
    var adder = new LongAdder(); adder.add(12); add("LongAdder", adder);
    add("AtomicIntegerArray", new AtomicIntegerArray(new int[] { 1, 2 }));
    add("AtomicReference", new AtomicReference<>("x"), "\"x\"");

    add("UUID", UUID.fromString("5f2c1d84-9a3e-4b71-8c06-d2e7f4a19b35"));
    add("UUID small", new UUID(1, -2));
    add("URI", new URI("hdfs://nn1.example:8020/flink/ha?x=1#y"));
    add("URL", new URL("http://web.example:8080/a/b?c=d#e"));
    add("File", new File("/var/lib/app"));
    add("Locale", Locale.US);
    add("Locale", new Locale("de"));
    add("Locale", Locale.forLanguageTag("zh-Hans-CN"));
    add("Currency", Currency.getInstance("EUR"));
    add("InetAddress", InetAddress.getByAddress("w3.example", new byte[] { 10, 0, 0, (byte) 200 }));
    add("InetAddress", InetAddress.getByAddress(new byte[] { 10, 0, 0, 3 }));
    add("Inet6Address", InetAddress.getByAddress(new byte[] { 0x20, 1, 0xd, (byte) 0xb8, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1 }));
    add("InetSocketAddress", new InetSocketAddress(InetAddress.getByAddress("w3.example", new byte[] { 10, 0, 0, 3 }), 47500));
    add("InetSocketAddress", InetSocketAddress.createUnresolved("w3.example", 47500));
    add("InetSocketAddress", new InetSocketAddress(InetAddress.getByAddress(new byte[] { 0x20, 1, 0xd, (byte) 0xb8, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1 }), 80));
    add("StringBuilder", new StringBuilder("a text"));
    add("StringBuffer", new StringBuffer("a text"));

    var listed = "[\"b\",\"a\"]";
    var two = List.of("b", "a");
    add("List.of", two, listed);
    add("List.of 1", List.of("b"), "[\"b\"]");
    add("List.of 0", List.of(), "[]");
    add("List.copyOf", List.copyOf(List.of(1, 2, 3)), "[1,2,3]");
    add("toList", java.util.stream.Stream.of("b", null).toList(), "[\"b\",null]");
    add("Set.of", Set.of("b"), "[\"b\"]");
    add("Arrays.asList", Arrays.asList("b", "a"), listed);
    var lists = List.<Collection<String>>of(
      new ArrayList<>(), new LinkedList<>(), new ArrayDeque<>(), new LinkedHashSet<>(), new Vector<>(), new Stack<>(), new CopyOnWriteArrayList<>(), new CopyOnWriteArraySet<>(),
      new ConcurrentLinkedQueue<>(), new ConcurrentLinkedDeque<>(), new LinkedBlockingQueue<>(), new LinkedBlockingDeque<>(), new ArrayBlockingQueue<>(2));
    for (var list : lists) { list.addAll(two); add(list.getClass().getSimpleName(), list, listed); }
    for (var set : List.<Collection<String>>of(new HashSet<>(), new TreeSet<>(), new ConcurrentSkipListSet<>(), new PriorityQueue<>(), new PriorityBlockingQueue<>(), ConcurrentHashMap.newKeySet(), Collections.newSetFromMap(new HashMap<>()))) {
      set.addAll(two); add(set.getClass().getSimpleName(), set, "[\"a\",\"b\"]");
    }
    add("reversed", reversed(), listed);
    var list = new ArrayList<>(two);
    for (var view : new Object[] { Collections.unmodifiableList(list), Collections.unmodifiableList(new LinkedList<>(two)), Collections.unmodifiableCollection(list), Collections.unmodifiableSet(new LinkedHashSet<>(two)), Collections.synchronizedList(list), Collections.synchronizedCollection(list), Collections.synchronizedSet(new LinkedHashSet<>(two)), Collections.checkedList(list, String.class) })
      add(view.getClass().getSimpleName(), view, listed);
    add("unmodifiableSortedSet", Collections.unmodifiableSortedSet(new TreeSet<>(two)), "[\"a\",\"b\"]");
    add("singletonList", Collections.singletonList("b"), "[\"b\"]");
    add("singleton", Collections.singleton("b"), "[\"b\"]");
    add("nCopies", Collections.nCopies(3, "b"), "[\"b\",\"b\",\"b\"]");
    add("emptyList", Collections.emptyList(), "[]");
    add("emptySet", Collections.emptySet(), "[]");
    add("emptyMap", Collections.emptyMap(), "{}");
    add("singletonMap", Collections.singletonMap("a", 1), "{\"a\":1}");
    add("EnumSet", EnumSet.of(Mode.FAST, Mode.OFF), "[\"FAST\",\"OFF\"]");
    add("BitSet", BitSet.valueOf(new long[] { 0b1011, 1 }), "[0,1,3,64]");

    var mapped = "{\"a\":1,\"b\":2}";
    for (var map : List.<Map<?, ?>>of(new HashMap<>(), new LinkedHashMap<>(), new TreeMap<>(), new Hashtable<>(), new ConcurrentHashMap<>(), new ConcurrentSkipListMap<>(), new IdentityHashMap<>())) {
      filled(map); if (!(map instanceof IdentityHashMap)) add(map.getClass().getSimpleName(), map, mapped);
    }
    var map = filled(new TreeMap<String, Object>());
    for (var view : new Object[] { Collections.unmodifiableMap(map), Collections.unmodifiableSortedMap(map), Collections.unmodifiableNavigableMap(map), Collections.synchronizedMap(map), Collections.synchronizedSortedMap(map), Collections.checkedMap(map, String.class, Object.class) })
      add(view.getClass().getSimpleName(), view, mapped);
    add("Map.of", Map.of("host", "w3.example"), "{\"host\":\"w3.example\"}");
    add("Map.of 0", Map.of(), "{}");
    var byMode = new EnumMap<Mode, Integer>(Mode.class); byMode.put(Mode.SLOW, 3);
    add("EnumMap", byMode, "{\"SLOW\":3}");
    var properties = new Properties(); properties.setProperty("port", "80"); add("Properties", properties, "{\"port\":\"80\"}");
    var empty = new Properties(properties); add("Properties", empty, "{\"defaults\":{\"port\":\"80\"},\"entries\":{}}");
    add("SimpleEntry", new AbstractMap.SimpleEntry<>("a", 1), "{\"a\":1}");
    var mixed = new LinkedHashMap<Object, Object>(); mixed.put(7, "x"); mixed.put(null, "y"); mixed.put(true, "z");
    add("keys", mixed, "{\"7\":\"x\",\"null\":\"y\",\"true\":\"z\"}");
    mixed.put("7", "w"); add("same keys", mixed, "[{\"key\":7,\"value\":\"x\"},{\"key\":null,\"value\":\"y\"},{\"key\":true,\"value\":\"z\"},{\"key\":\"7\",\"value\":\"w\"}]");
    var byList = new HashMap<Object, Object>(); byList.put(List.of(1, 2), "x"); add("list keys", byList, "[{\"key\":[1,2],\"value\":\"x\"}]");

    add("Date", new Date(1762160000123L), "2025-11-03T08:53:20.123Z");
    add("Timestamp", timestamp(), "2025-11-03T08:53:20.123456Z");
    var calendar = new GregorianCalendar(TimeZone.getTimeZone("Europe/Berlin")); calendar.setTimeInMillis(1762160000123L);
    add("GregorianCalendar", calendar, "{\"time\":\"2025-11-03T08:53:20.123Z\",\"zone\":\"Europe/Berlin\"}");
    add("TimeZone", TimeZone.getTimeZone("Europe/Berlin"), "Europe/Berlin");
    add("SimpleTimeZone", new SimpleTimeZone(3_600_000, "here"), "here");

    add("enum", Mode.SLOW);
    add("record", new Member("w3.example", 80, Mode.FAST), "{\"class\":\"JavaSamples$Member\",\"port\":80,\"host\":\"w3.example\",\"mode\":\"FAST\"}");
    add("array", new Object[] { "a", 1, new int[] { 1, 2 }, new char[] { 'x', 'y' }, new String[][] { { "p" }, {} } }, "[\"a\",1,[1,2],\"xy\",[[\"p\"],[]]]");
    add("array of doubles", new double[] { 0.5, Double.NaN }, "[0.5,\"NaN\"]");
    add("exception", failure(), "{\"class\":\"java.lang.IllegalStateException\",\"message\":\"stopped\",\"cause\":{\"class\":\"java.io.IOException\",\"message\":\"disk full\",\"stackTrace\":[]},\"stackTrace\":[\"app.Main.run(Main.java:7)\",\"app.Main.main(Native Method)\"]}");
    add("same name", new Derived(), "{\"class\":\"JavaSamples$Derived\",\"port (JavaSamples$Base)\":1,\"port\":2}");
    var table = new Table(); table.put("a", "x"); add("subclass of a map", table, "{\"class\":\"JavaSamples$Table\",\"owner\":\"web\",\"content\":{\"a\":\"x\"}}");
    add("externalizable", new Outside(), "{\"class\":\"JavaSamples$Outside\",\"written\":[\"zone-a\",\"zone-b\"]}");
    add("bytes of a text", new Note(), "{\"class\":\"JavaSamples$Note\",\"load\":1.1,\"body\":\"port: 80\",\"key\":\"0x01020304\"}");
    add("text and number", new Endpoint(), "{\"class\":\"JavaSamples$Endpoint\",\"written\":[\"w3.example\",8443]}");
    var shared = new ArrayList<>(List.of("s")); add("twice", Arrays.asList(shared, shared), "[[\"s\"],[\"s\"]]");
    var self = new ArrayList<Object>(); self.add(self); add("holds itself", self, "[\"(the java.util.ArrayList above)\"]");
  }

  static Object reversed() { var set = new TreeSet<String>(Comparator.reverseOrder()); set.addAll(List.of("a", "b")); return set; }

  static Object timestamp() throws Exception {
    var time = Class.forName("java.sql.Timestamp").getConstructor(long.class).newInstance(1762160000123L);
    time.getClass().getMethod("setNanos", int.class).invoke(time, 123_456_000);
    return time;
  }

  static Exception failure() {
    var cause = new IOException("disk full"); cause.setStackTrace(new StackTraceElement[0]);
    var failure = new IllegalStateException("stopped", cause);
    failure.setStackTrace(new StackTraceElement[] { new StackTraceElement("app.Main", "run", "Main.java", 7), new StackTraceElement("app.Main", "main", "Main.java", -2) });
    return failure;
  }
}
