export const connectionTest = {
  outOfTime: 'This member was not tested, because the others took too long. Test fewer members at once.',
  dns: {
    byJumpHost: 'The jump host resolves the name.',
    notFound:
      'The name {host} does not resolve. Check its spelling. The console’s server looks it up, not your browser.',
  },
  tcp: {
    refused: 'Nothing listens on port {port}. Check the port, and that ZooKeeper is running.',
    timeout:
      'The host does not answer. Check the address, and the firewalls between the console and the member.',
    noCode: 'the connection was not allowed or not forwarded',
    unreachable: 'The host cannot be reached ({code}). Check the address and the network.',
  },
  tls: {
    none: 'The TLS handshake failed. Use the member’s secureClientPort, or turn TLS off.',
    refused:
      'The member refused the TLS handshake. ZooKeeper requires a client certificate by default, so paste one that it trusts, with its key. If you have, look for the reason in its log.',
    untrusted:
      'The member’s certificate is not trusted ({code}). Paste the certificate of the CA that signed it.',
    otherName:
      'The member’s certificate is for another name. Use that name as the host or as the server name.',
    weak: 'The member’s TLS key or signature is too weak. Give it keys of at least 2,048 bits, and certificates signed with SHA-256.',
    clientCertificate: 'The member requires a client certificate that it trusts. Paste one with its key.',
  },
  session: {
    foreign: 'The service on this port is not ZooKeeper. Use the member’s clientPort.',
    expectsTls: 'This port expects TLS. Turn TLS on, or use the member’s clientPort.',
    hangs:
      'The port accepts connections but does not answer. It may expect TLS, the member may hang, or another service may listen there.',
    hangsTls:
      'The port accepts connections but does not answer. The member hangs, or another service listens there.',
    closed:
      'The port closes connections without an answer. It may expect TLS, have reached maxClientCnxns, or not be the clientPort.',
    closedTls:
      'The port closes connections without an answer. It may require a client certificate, or have reached maxClientCnxns.',
    noQuorum: 'The member is running but has no quorum. Start the other members, or wait for the election.',
    refused:
      'The member answers, but opens no session. It may be overloaded or limit connections; check its log.',
    noChroot: 'The chroot {path} does not exist. Check its spelling, or create it.',
  },
  login: {
    none: 'No credentials were entered.',
    accepted: 'The member accepted the credentials.',
    canRead: 'These credentials can read {path}.',
    confirmed: 'The password matches an ACL in this cluster.',
    unconfirmed:
      'The password could not be verified. ZooKeeper accepts any digest password, and no ACL names this user ({checked, plural, one {# znode} other {# znodes}} checked).',
    denied:
      'The password may be wrong. ZooKeeper accepts any digest password, but {denied} of {checked} checked znodes deny access, and none confirms it.',
    otherPassword:
      'The password is probably wrong: an ACL in this cluster has this user with another password.',
    rootClosed:
      'These credentials give no access to /. If they are meant for a subtree, open it by its path. Otherwise check the user and the password.',
    rootDenied: 'These credentials give no access to {path}. Check the user and the password.',
    rootNeedsLogin: 'Reading {path} requires credentials. Enter them.',
    required:
      'The member requires a login that these settings do not provide. Enter SASL or digest credentials.',
    refused:
      'The member rejected the credentials. Check the scheme, and that the member has a provider for it.',
    saslRefused: 'The member rejected the SASL user or password.',
    noSasl:
      'The member does not offer SASL with a password. It needs the SASL authProvider, and a JAAS file with a Server section.',
    lost: 'The session was lost before the first read was answered. Check the member’s log.',
  },
  endpoint: {
    adminServer: 'The member does not answer {word}. The console reads the same from its AdminServer.',
    prometheus:
      'The member does not answer mntr. The console reads its metrics from its Prometheus endpoint.',
    foreign:
      'The member does not answer mntr, and the AdminServer at the configured port belongs to another server. Most metrics will be missing until you correct the AdminServer URL or allow mntr.',
  },
  mismatch: {
    shared:
      '{address} leads to several members, as a load balancer does. For figures by member, list each member’s own address instead.',
    sharedBy:
      '{address} leads to several members, as a load balancer does. For figures by member, list the members instead: {members}',
    standalone:
      '{members} {count, plural, one {runs} other {run}} standalone, not in an ensemble with the other addresses. List one standalone server, or the members of one ensemble.',
    servers:
      'The server lines of {member} have no address in common with those of {others}, so they probably belong to different ensembles. Add each ensemble as its own cluster.',
    sameId:
      '{members} report the same id {id}. Either they are one member under several names, or their myid files are equal. List each member once.',
    leaders:
      '{members} each report that they are the leader. Either they belong to different ensembles, or one member is listed twice.',
  },
  refused: {
    mntr: 'The member does not allow mntr, so most metrics will be missing.',
    conf: 'The member does not allow conf, so its settings cannot be shown or compared.',
  },
  unanswered: 'The member did not answer {word}. Browsing and editing work without it.',
} as const;
