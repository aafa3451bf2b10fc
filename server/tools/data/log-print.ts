import { JuteError } from '@/lib/jute/error';
import { formatZxid } from '@/lib/protocol/zxid';
import { StorageError } from '@/server/storage/errors';
import { readLog } from '@/server/storage/blocking';
import { readTxn, type Txn } from '@/server/tree/txn';
import type { LineOutput } from '@/lib/command/output';
import { txnJson, txnText } from './txn-text';

/** `zkData log` streams a log in the format of Apache's TxnLogToolkit. */

export interface LogPrintOptions {
  readonly isJson: boolean;
  /** The first and the last transaction to print. */
  readonly from: bigint;
  readonly to: bigint;
}

/** Returns an error message if the bytes are not a valid transaction. */
function txnOf(payload: Buffer): Txn | string {
  try {
    return readTxn(payload);
  } catch (error) {
    if (!(error instanceof JuteError)) throw error;
    return error.message;
  }
}

/** Returns whether every entry could be read. Reports errors to `printError`. */
export function printLog(
  file: string,
  options: LogPrintOptions,
  out: LineOutput,
  printError: (sentence: string) => void,
): boolean {
  if (!options.isJson) out.line('ZooKeeper Transactional Log File with dbid 0 txnlog format version 2');
  let isComplete = true;
  try {
    const end = readLog(
      file,
      (payload, zxid) => {
        if (zxid < options.from || zxid > options.to) return;
        const txn = txnOf(payload);
        if (typeof txn !== 'string') return out.line(options.isJson ? txnJson(txn) : txnText(txn));
        isComplete = false;
        printError(
          `${file}: transaction ${formatZxid(zxid)} is complete, but no server can apply it: ${txn}.`,
        );
      },
      true,
    );
    if (!options.isJson) out.line(`EOF reached after ${end.entries} txns.`);
    if (end.isTorn)
      printError(
        `${file} ends in a transaction that was cut off at offset ${end.offset} and never acknowledged.`,
      );
    if (end.repeats > 0)
      printError(`${file} holds ${end.repeats} transactions twice; the duplicates are skipped.`);
    return isComplete;
  } catch (error) {
    if (!(error instanceof StorageError)) throw error;
    printError(error.message);
    return false;
  }
}
