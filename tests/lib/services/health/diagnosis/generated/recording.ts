/** The format in which recorded and simulated responses are compared. */

export const words = ['srvr', 'mntr', 'conf'] as const;
export type Word = (typeof words)[number];

/** `hangs`: the connection is accepted. `timeout`: it is not. */
export type Failure = 'refused' | 'timeout' | 'hangs' | 'closes';
/** A failure, or the decisive lines of a reply, joined by ` | `. */
export type Answer = Failure | (string & {});

export type SceneName =
  | 'healthy'
  | 'paused'
  | 'cutOff'
  | 'hostOff'
  | 'connectionLimit'
  | 'openFiles'
  | 'stopped'
  | 'srvrOnly'
  | 'readOnly'
  | 'standalone'
  | 'foreignData'
  | 'diskFull'
  | 'majorityStopped';

/** The distinct responses for each scene, member and word. */
export type Recording = Record<SceneName, Record<Word, Answer[]>[]>;

/** Lines whose values decide the diagnosis. */
const exact =
  /^(This .*|\w+ is not executed .*|READ-ONLY .*|Mode: .*|zk_(server_state|quorum_size|synced_followers|synced_observers)\t.*|(serverId|tickTime|syncLimit|maxClientCnxns)=.*)$/;
/** Lines that the diagnosis reads, and whose values differ from run to run. */
const present =
  /^(Zookeeper version|Zxid|Node count|zk_(?:version|uptime|znode_count|ephemerals_count|learners|open_file_descriptor_count|max_file_descriptor_count)|clientPort|dataDir|membership|version)[:=\t]/;

export function decisiveLines(text: string): Answer {
  const lines = text.split('\n').flatMap((line) => {
    const server = /^(server\.\d+)=.*:(participant|observer)/.exec(line);
    if (server !== null) return `${server[1]} ${server[2]}`;
    return exact.test(line) ? line.replace('\t', ' ') : (present.exec(line)?.[1] ?? []);
  });
  return lines.sort().join(' | ');
}
