package shop;

import org.apache.solr.embedded.*;

/** A node of SolrCloud. Arguments: home folder, port. */
public class SolrNode {
  public static void main(String[] args) throws Exception {
    new JettySolrRunner(args[0], JettyConfig.builder().setPort(Integer.parseInt(args[1])).build()).start();
    System.out.println("node started");
    Thread.currentThread().join();
  }
}
