// Reads the system and the version of a Node binary from its bytes, because it may not run on this machine.
import { nodeFault } from '../node-version.mjs';

export interface NodeBinary {
  os: 'win32' | 'linux' | 'darwin';
  cpu: 'x64' | 'arm64';
  version: string;
  /** The system, as the archive's name has it. */
  label: string;
}

type Header = Pick<NodeBinary, 'os' | 'label'> & { cpu?: NodeBinary['cpu'] };

const machines: Record<NodeBinary['os'], Record<number, NodeBinary['cpu']>> = {
  win32: { 0x8664: 'x64', 0xaa64: 'arm64' },
  linux: { 62: 'x64', 183: 'arm64' },
  darwin: { 0x100_0007: 'x64', 0x100_000c: 'arm64' },
};
const headerBytes = 4096;

/** Reads the formats PE, ELF and Mach-O. */
function headerOf(bytes: Buffer): Header | null {
  if (bytes.length < headerBytes) return null;
  if (bytes.toString('latin1', 0, 2) === 'MZ') {
    const machine = bytes.readUInt16LE(Math.min(bytes.readUInt32LE(0x3c) + 4, headerBytes - 2));
    return { os: 'win32', cpu: machines.win32[machine], label: 'windows' };
  }
  if (bytes.toString('latin1', 0, 4) === '\x7fELF') {
    const cpu = machines.linux[bytes.readUInt16LE(18)];
    const isMusl = bytes.subarray(0, headerBytes).includes('/ld-musl-');
    return { os: 'linux', cpu, label: isMusl ? 'linux-musl' : 'linux' };
  }
  if (bytes.readUInt32LE(0) === 0xfeed_facf)
    return { os: 'darwin', cpu: machines.darwin[bytes.readUInt32LE(4)], label: 'macos' };
  return null;
}

/** Throws if a portable build cannot use this binary. */
export function describeNode(file: string, bytes: Buffer): NodeBinary {
  const advice = 'Take the binary from a zip or tar file of nodejs.org.';
  const header = headerOf(bytes);
  if (header?.cpu === undefined)
    throw new Error(`${file} is not a program for Windows, Linux or macOS on either x64 or arm64. ${advice}`);
  const version = /node\.js\/v(\d+\.\d+\.\d+)/.exec(bytes.toString('latin1'))?.[1];
  // Some distributions have a small program that loads Node from a library.
  if (version === undefined) throw new Error(`${file} does not contain Node. ${advice}`);
  const fault = nodeFault(version);
  if (fault !== null) throw new Error(`${file}: ${fault}`);
  const { os, cpu, label } = header;
  return { os, cpu, version, label: `${label}-${cpu}` };
}
