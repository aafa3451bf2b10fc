package shop;

import org.apache.bookkeeper.client.BookKeeper;
import org.apache.bookkeeper.conf.ClientConfiguration;

/** Writes one ledger with two copies. Argument: members. */
public class LedgerWriter {
  public static void main(String[] args) throws Exception {
    try (var client = new BookKeeper(new ClientConfiguration().setMetadataServiceUri("zk+hierarchical://" + args[0].replace(",", ";") + "/ledgers"));
        var ledger = client.createLedger(2, 2, BookKeeper.DigestType.CRC32, new byte[0])) {
      ledger.addEntry(new byte[100]);
    }
  }
}
