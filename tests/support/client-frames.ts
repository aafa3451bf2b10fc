import { JuteWriter } from '@/lib/jute/writer';
import { openAcl } from '@/lib/protocol/data';
import { writeMultiRequest } from '@/lib/protocol/multi';
import { ops, type OpName } from '@/lib/protocol/ops';
import * as proto from '@/lib/protocol/proto';

/** Client frames, for tests that corrupt them. */

export function frame(payload: Buffer): Buffer {
  const bytes = Buffer.alloc(4 + payload.length);
  bytes.writeInt32BE(payload.length);
  payload.copy(bytes, 4);
  return bytes;
}

export function request(xid: number, type: number, body: Buffer = Buffer.alloc(0)): Buffer {
  return frame(Buffer.concat([proto.requestHeader.encode({ xid, type }), body]));
}

/** Without the length prefix. */
export const handshakeBody = Buffer.concat([
  proto.connectRequest.encode({
    protocolVersion: 0,
    lastZxidSeen: 0n,
    timeOut: 10_000,
    sessionId: 0n,
    passwd: Buffer.alloc(16),
  }),
  Buffer.from([0]),
]);
export const handshake = frame(handshakeBody);

const acl = [...openAcl];
const data = Buffer.from('value');

function multiBody(): Buffer {
  const writer = new JuteWriter();
  writeMultiRequest(writer, [
    { op: 'create', path: '/fuzz/m', data, acl, flags: 0 },
    { op: 'setData', path: '/fuzz/m', data, version: 0 },
    { op: 'delete', path: '/fuzz/m', version: 1 },
  ]);
  return writer.copy();
}

/** Operations that a client may send as a standalone request. */
export type ClientOp = {
  [Name in OpName]: (typeof ops)[Name] extends { readonly forClients: true } ? Name : never;
}[OpName];

const watches = { relativeZxid: 0n, dataWatches: ['/fuzz/a'], existWatches: ['/fuzz/b'], childWatches: ['/fuzz'] }; // prettier-ignore

/** One body for every operation except closeSession and SASL, which cannot be repeated. */
const bodies: Readonly<Record<Exclude<ClientOp, 'closeSession' | 'sasl'>, Buffer | undefined>> = {
  create: proto.createRequest.encode({ path: '/fuzz/a', data, acl, flags: 0 }),
  create2: proto.createRequest.encode({ path: '/fuzz/s-', data, acl, flags: 3 }),
  createContainer: proto.createRequest.encode({ path: '/fuzz/c', data, acl, flags: 4 }),
  createTTL: proto.createTtlRequest.encode({ path: '/fuzz/t', data, acl, flags: 5, ttl: 9n }),
  setData: proto.setDataRequest.encode({ path: '/fuzz/a', data, version: -1 }),
  getData: proto.getDataRequest.encode({ path: '/fuzz/a', watch: true }),
  exists: proto.existsRequest.encode({ path: '/fuzz/b', watch: true }),
  getChildren: proto.getChildrenRequest.encode({ path: '/fuzz', watch: true }),
  getChildren2: proto.getChildren2Request.encode({ path: '/fuzz', watch: true }),
  delete: proto.deleteRequest.encode({ path: '/fuzz/a', version: -1 }),
  setACL: proto.setAclRequest.encode({ path: '/fuzz/a', acl, version: -1 }),
  getACL: proto.getAclRequest.encode({ path: '/fuzz/a' }),
  multi: multiBody(),
  multiRead: Buffer.from('0000000400ffffffff000000012f00ffffffff01ffffffff', 'hex'),
  reconfig: proto.reconfigRequest.encode({
    joiningServers: 'server.9=fuzz:1:2;3',
    leavingServers: null,
    newMembers: null,
    curConfigId: -1n,
  }),
  sync: proto.syncRequest.encode({ path: '/fuzz' }),
  addWatch: proto.addWatchRequest.encode({ path: '/fuzz', mode: 1 }),
  checkWatches: proto.checkWatchesRequest.encode({ path: '/fuzz', type: 3 }),
  removeWatches: proto.removeWatchesRequest.encode({ path: '/fuzz', type: 3 }),
  getEphemerals: proto.getEphemeralsRequest.encode({ prefixPath: '/fuzz' }),
  getAllChildrenNumber: proto.getAllChildrenNumberRequest.encode({ path: '/' }),
  whoAmI: undefined,
  ping: undefined,
  setWatches: proto.setWatches.encode(watches),
  setWatches2: proto.setWatches2.encode({
    ...watches,
    persistentWatches: ['/fuzz/p'],
    persistentRecursiveWatches: ['/fuzz/r'],
  }),
  auth: proto.authPacket.encode({ type: 0, scheme: 'digest', auth: Buffer.from('u:p') }),
};

const { ping, setWatches, auth } = proto.xids;
const ownXids: Partial<Record<OpName, number>> = { ping, setWatches, setWatches2: setWatches, auth };

/** One request frame of every kind. The last one (auth) closes its connection if it fails. */
export const requestTemplates: readonly Buffer[] = Object.entries(bodies).map(([name, body], index) =>
  request(ownXids[name as OpName] ?? index + 1, ops[name as OpName].code, body),
);
