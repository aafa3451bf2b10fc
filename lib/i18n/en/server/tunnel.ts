const checkHost = 'Check its address, and that it runs.';
const addHostKey = 'If this fingerprint is right, add this line to {file}: {line}';

export const tunnel = {
  hops: {
    jump: 'The jump host {label}',
    host: 'The host {label}',
    proxy: 'The SOCKS5 proxy {label}',
  },
  /** `{hop}` is one of `hops`. */
  is: {
    noAddress: '{hop} has a host name that does not resolve',
    refused: '{hop} refuses connections',
    unreachable: '{hop} cannot be reached ({why})',
    silent: '{hop} does not answer',
    closed: '{hop} ended the connection ({why})',
    unknownKey: '{hop} has an unknown host key ({fingerprint})',
    unverifiedKey: '{hop} has an unknown host key ({fingerprint}; {why})',
    changedKey: '{hop} has a changed host key ({fingerprint})',
    revokedKey: '{hop} has a host key that {place} revokes',
    noKey: '{hop} needs a key, and the console has none ({why})',
    keyRefused: '{hop} refuses the key for {user} (offered: {offered})',
    untrustedKey: '{hop} has a host key that is not trusted yet ({fingerprint})',
    otherKey: '{hop} has another host key than the one that was entered ({fingerprint})',
    loginRefused: '{hop} refuses the key or password for {user}',
    forbidden: '{hop} forbids forwarding to {target}',
    proxyLogin: '{hop} refuses the login',
    proxyRule: '{hop} forbids connections to {target}',
    configuration: '{hop} has an SSH configuration that cannot be used ({why})',
  },
  next: {
    noAddress: 'Check the name in the configuration and in DNS.',
    refused: checkHost,
    unreachable: checkHost,
    silent: 'It hangs, or a firewall drops its packets. Check the host and the network.',
    closed: 'Check its port, and read its log.',
    unknownKey: addHostKey,
    unverifiedKey: addHostKey,
    changedKey:
      'Warning: somebody may intercept the connection. The old key is at {place}. Remove that line only if the host’s owner confirms the new key.',
    revokedKey: 'Give the host a new key.',
    noKey: 'Set ssh.keyFile, with secretEnv or secretFile for its passphrase, or use an agent.',
    keyRefused: 'Check the user name, and add the public key to authorized_keys of {user}.',
    forbidden:
      'Check AllowTcpForwarding and PermitOpen in its sshd_config, and the options of the key in authorized_keys.',
    untrustedKey: 'If this fingerprint is right, use this host key: {line}',
    otherKey:
      'Warning: somebody may intercept the connection. Replace the host key only if the host’s owner confirms the new one.',
    loginRefused: 'Check the user name and the key or password.',
    proxyLogin: 'Check socks5.username and its password.',
    proxyRule: 'Allow the address in the rules of the proxy.',
    configuration: 'Correct the file. The console reads it again by itself.',
  },
} as const;
