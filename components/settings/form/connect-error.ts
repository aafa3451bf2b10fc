/** Classifies the English messages of `parseConnectionString`, so that the form can show them in any language. */

const patterns = {
  peerPorts: /^"(.*)" has the ports that members use/s,
  ipv6: /^"(.*)" is not host:port; write an IPv6/s,
  member: /^"(.*)" is not host:port$/s,
  port: /^"(.*)" has port \d+/s,
  chroot: /^the chroot "(.*)" holds/s,
  chrootOnce: /^the chroot must appear only once, at the end: (.*)$/s,
  chrootSpaces: /^a chroot with spaces/,
  tooMany: /^(\d+) members are named/,
  twice: /^(\S+) is named twice$/,
  password: /^set the user and password/,
  brokers: /^this names Kafka brokers/,
  scheme: /^(\S+) is not a ZooKeeper address/,
} as const;

export interface ConnectError {
  readonly kind: keyof typeof patterns | 'other';
  readonly value: string;
  readonly suggestion?: string | undefined;
}

export function connectErrorOf(message: string): ConnectError {
  for (const [kind, pattern] of Object.entries(patterns) as [keyof typeof patterns, RegExp][]) {
    const match = pattern.exec(message);
    if (match === null) continue;
    const hasSuggestion = kind === 'password' || kind === 'scheme' || kind === 'chrootSpaces';
    const suggestion = hasSuggestion ? /; write (.+)$/s.exec(message)?.[1] : undefined;
    return { kind, value: match[1] ?? '', suggestion };
  }
  return { kind: 'other', value: '' };
}
