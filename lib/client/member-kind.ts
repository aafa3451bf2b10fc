import type { JuteReader } from '@/lib/jute/reader';
import { errorCodes } from '@/lib/protocol/errors';
import { ops, type Op } from '@/lib/protocol/ops';
import * as proto from '@/lib/protocol/proto';
import type { MemberKind } from './capabilities';
import { frameOf } from './protocol-request';

/**
 * Identifies a member by its system znodes: ZooKeeper has /zookeeper/config since 3.5, and ClickHouse Keeper has
 * /keeper. Every member supports these reads.
 */

/** The xids of ordinary requests start at 1. */
const questionXid = 0;

interface Question {
  readonly op: Op;
  readonly path: string;
}

const questions = {
  config: { op: ops.exists, path: '/zookeeper/config' },
  flags: { op: ops.getData, path: '/keeper/feature_flags' },
  keeper: { op: ops.exists, path: '/keeper/api_version' },
} as const satisfies Record<string, Question>;

export class KindQuestions {
  private asked: keyof typeof questions = 'config';

  constructor(private readonly send: (frame: Buffer) => void) {}

  start(): void {
    this.ask('config');
  }

  private ask(name: keyof typeof questions): null {
    this.asked = name;
    const { op, path } = questions[name];
    this.send(frameOf(questionXid, op.code, proto.getDataRequest.encode({ path, watch: false })));
    return null;
  }

  isAnswer({ xid }: proto.ReplyHeader): boolean {
    return xid === questionXid;
  }

  /** Handles a reply. Returns the member's kind, or null if another read is needed. */
  onReply({ err }: proto.ReplyHeader, body: JuteReader): MemberKind | null {
    const exists = err !== errorCodes.NONODE;
    if (this.asked === 'config') {
      return exists ? { product: 'zookeeper', release: [3, 5, 3], isExact: false } : this.ask('flags');
    }
    if (this.asked === 'flags' && !exists) return this.ask('keeper');
    if (!exists) return { product: 'zookeeper', release: [3, 4, 0], isExact: false };
    const flags = this.asked === 'flags' && err === 0 ? proto.getDataResponse.read(body).data : null;
    // A release without feature flags predates all the features that they describe.
    if (this.asked === 'keeper') return { product: 'keeper', release: [22, 0, 0], flags: null };
    return { product: 'keeper', release: null, flags };
  }
}
