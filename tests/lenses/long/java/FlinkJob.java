package shop;

import java.util.Map;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;

/** A JobManager and a TaskManager with one endless job. Arguments: members, folder. */
public class FlinkJob {
  public static void main(String[] args) throws Exception {
    var flink = StreamExecutionEnvironment.createLocalEnvironment(1, Configuration.fromMap(Map.of(
        "high-availability.type", "zookeeper",
        "high-availability.zookeeper.quorum", args[0],
        "high-availability.storageDir", "file://" + args[1])));
    flink.enableCheckpointing(2_000);
    flink.fromSequence(0, Long.MAX_VALUE).filter(number -> { Thread.sleep(100); return false; }).print();
    flink.execute();
  }
}
