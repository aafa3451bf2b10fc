/** Per `FaultKind`. The API's `fault` and `message` fields have the same sentences, so scripts may depend on them. */
export const faults = {
  refused: '{member} refuses connections.',
  noAddress: '{member} has a host name that does not resolve.',
  lookupFailed: '{member} has a host name whose DNS lookup failed.',
  noRoute: '{member} has no route to it.',
  unreachable: '{member} cannot be reached ({detail}).',
  notDialled: '{member} cannot be dialled ({detail}).',
  hop: '{detail}',
  notAccepted: '{member} did not accept a connection within {detail} ms.',
  hangs:
    '{member} accepted the connection but did not answer within {detail} ms: it hangs, or speaks another protocol (TLS, HTTP).',
  closesPlain:
    '{member} accepts connections and closes them without an answer: it may be looking for a leader, have reached maxClientCnxns, or expect TLS.',
  closesTls:
    '{member} accepts connections and closes them without an answer: it may be looking for a leader, have reached maxClientCnxns, or not speak TLS.',
  noTls: '{member} does not speak TLS: name its secureClientPort, or remove tls for this cluster.',
  certificate: '{member} has a certificate that the console does not trust ({detail}).',
  ownCertificate: '{member} does not accept the console’s certificate ({detail}).',
  weakTls:
    '{member} has a TLS key or signature that is too weak ({detail}): give it keys of at least 2,048 bits, and certificates signed with SHA-256.',
  speaksHttp:
    '{member} speaks HTTP, not ZooKeeper’s protocol: it may be the port of an AdminServer or of metrics; name the clientPort instead.',
  speaksTls:
    '{member} speaks TLS: it may be a secureClientPort; name the clientPort instead, or set tls for this cluster.',
  speaksSsh: '{member} speaks SSH, not ZooKeeper’s protocol; name the clientPort instead.',
  foreignBytes:
    '{member} answers with bytes that are not ZooKeeper’s: something else may listen there; name the clientPort instead.',
  foreignText:
    '{member} answers {detail} with text that is not a ZooKeeper reply: something else may listen there; name the clientPort instead.',
  notServing: '{member} runs but serves no requests: it has no quorum, or is still starting.',
  notServingWord: '{member} serves no requests: it has no quorum, or is still starting.',
  wordRefused: '{member} does not allow the word {detail}, and no AdminServer of its own answers.',
  keeperLacks: '{member} is ClickHouse Keeper, which has no {detail}.',
  keeperRefuses: '{member} does not allow {detail}. The configuration of ClickHouse Keeper can allow it.',
  consoleBusy: 'The console is too busy to read {member}.',
  firstReading: 'It is being read for the first time.',
  closed: '{member} closed the connection.',
  closedEarly:
    '{member} closed the connection without opening a session: it may expect TLS, be at maxClientCnxns, or be behind the last zxid that this session has seen.',
  silent: '{member} was silent for {detail} ms.',
  unanswered: '{member} has not answered for {detail} ms.',
  noSession: '{member} did not open a session within {detail} ms.',
  sessionEnded: '{member} has ended the session.',
  expired: 'The session expired; opening a new session.',
  behind: '{member} is behind the last zxid that this session has seen; opening a new session.',
  seeksWritable: 'Looking for a writable member.',
  noLocalSessions: '{member} has no quorum, and needs localSessionsEnabled=true to open a read-only session.',
  notReached: 'No member was reached yet.',
  notReachedInTime: 'No member was reached in time.',
  credentials: '{member} refused the credentials.',
  saslRefused: '{member} refused the SASL user or password.',
  noSasl: '{member} does not authenticate by SASL.',
  loginRequired:
    '{member} requires clients to authenticate (sessionRequireClientSASLAuth, enforce.auth.schemes).',
  ticketRefused: '{member} refused the ticket for {detail}; its log has the reason.',
  noKerberos: '{member} does not speak Kerberos: check its JAAS file and authProvider.1 in its zoo.cfg.',
  kerberosFailed: '{member} is not accessible because the Kerberos login failed: {detail}.',
} as const;
