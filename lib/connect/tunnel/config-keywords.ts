/** The keywords of ssh_config(5), with those of earlier releases and of Debian, Red Hat and Apple. */

const words = (text: string): string[] => text.trim().toLowerCase().split(/\s+/);

/** They affect the route, the trust or the login. Each is followed, or named in an error. */
const evaluated = words(`
  AddressFamily BindAddress BindInterface CanonicalDomains CanonicalizeFallbackLocal CanonicalizeHostname
  CanonicalizeMaxDots CanonicalizePermittedCNAMEs CASignatureAlgorithms CertificateFile CheckHostIP Ciphers ControlPath
  GlobalKnownHostsFile GSSAPIAuthentication GSSAPIKeyExchange Host HostbasedAuthentication HostKeyAlgorithms HostKeyAlias
  HostName IdentitiesOnly IdentityAgent IdentityFile IgnoreUnknown Include KexAlgorithms KnownHostsCommand MACs Match
  NoHostAuthenticationForLocalhost PKCS11Provider Port PreferredAuthentications ProxyCommand ProxyJump
  PubkeyAuthentication RefuseConnection RequiredRSASize RevokedHostKeys StrictHostKeyChecking Tag User UserKnownHostsFile
  VerifyHostKeyDNS
`);

/** They concern terminals, forwardings, prompts, timers and logs, tune a login method, or are obsolete. */
const withoutEffect = words(`
  AddKeysToAgent AFSTokenPassing AppleMultipath BatchMode ChallengeResponseAuthentication ChannelTimeout Cipher
  ClearAllForwardings Compression CompressionLevel ConnectionAttempts ConnectTimeout ControlMaster ControlPersist
  DynamicForward EnableEscapeCommandline EnableSSHKeysign EscapeChar ExitOnForwardFailure FallBackToRsh FingerprintHash
  ForkAfterAuthentication ForwardAgent ForwardX11 ForwardX11Timeout ForwardX11Trusted GatewayPorts GlobalKnownHostsFile2
  GSSAPIClientIdentity GSSAPIDelegateCredentials GSSAPIKexAlgorithms GSSAPIRenewalForcesRekey GSSAPIServerIdentity
  GSSAPITrustDns HashKnownHosts HostbasedAcceptedAlgorithms HostbasedKeyTypes IPQoS KbdInteractiveAuthentication
  KbdInteractiveDevices KeepAlive KerberosAuthentication KerberosTGTPassing LocalCommand LocalForward LogLevel LogVerbose
  NumberOfPasswordPrompts ObscureKeystrokeTiming PasswordAuthentication PermitLocalCommand PermitRemoteOpen Protocol
  ProtocolKeepAlives ProxyUseFdpass PubkeyAcceptedAlgorithms PubkeyAcceptedKeyTypes RekeyLimit RemoteCommand RemoteForward
  RequestTTY RhostsAuthentication RhostsRSAAuthentication RSAAuthentication SecurityKeyProvider SendEnv
  ServerAliveCountMax ServerAliveInterval SessionType SetEnv SetupTimeOut SkeyAuthentication StdinNull StreamLocalBindMask
  StreamLocalBindUnlink SyslogFacility TCPKeepAlive TISAuthentication Tunnel TunnelDevice UpdateHostKeys
  UseBlacklistedKeys UseKeychain UsePrivilegedPort UserKnownHostsFile2 UseRoaming UseRsh VersionAddendum VisualHostKey
  WarnWeakCrypto XAuthLocation
`);

export const knownKeywords: ReadonlySet<string> = new Set([...evaluated, ...withoutEffect]);

export const keywordAliases: ReadonlyMap<string, string> = new Map([
  ['identityfile2', 'identityfile'],
  ['dsaauthentication', 'pubkeyauthentication'],
  ['smartcarddevice', 'pkcs11provider'],
  ['rsaminsize', 'requiredrsasize'],
]);
