import type { Word } from '../word';

export const access = {
  acl: [
    'ACL',
    'An ACL (access control list) says who may do what with a znode.',
    'Each entry names a scheme, an id and permissions. A client may do something if any entry that matches it allows it.',
    'Children do not inherit it: each znode has its own ACL. Many clients create znodes that are open to everyone unless the program says otherwise.',
    'Example: `world:anyone:r` and `digest:ops:…:cdrwa` let everyone read and let the user ops do everything.',
  ],
  permissions: [
    'Permissions',
    'There are five permissions: read, write, create, delete and admin.',
    'They apply to one znode only, not to the znodes below it. None of them includes another.',
    'In `zkCli` they are written as letters: `r`, `w`, `c`, `d` and `a`.',
  ],
  permissionRead: [
    'READ',
    'READ lets a client read the value and list the children.',
    'Someone without READ can still see the name of the znode, because the names are part of the parent’s list.',
    'From ZooKeeper 3.8.4 and 3.9.2 on, a client also needs READ to ask whether the znode exists and to get events of its watches.',
  ],
  permissionWrite: [
    'WRITE',
    'WRITE lets a client change the value.',
    'It does not include reading the value, changing the ACL, or creating children.',
    'Example: with WRITE alone a program can replace a value that it cannot see.',
  ],
  permissionCreate: [
    'CREATE',
    'CREATE lets a client create children.',
    'The client chooses the ACL of the new child. It can lock out everyone else, also the owner of the parent.',
    'Example: a group of workers has CREATE on `/workers`, and each creates its own znode below it.',
  ],
  permissionDelete: [
    'DELETE',
    'DELETE lets a client delete children, but not the znode itself.',
    'To delete `/app/config`, a client needs DELETE on `/app`. The ACL of `/app/config` does not matter.',
    'A znode that has children cannot be deleted. Its children must be deleted first.',
  ],
  permissionAdmin: [
    'ADMIN',
    'ADMIN lets a client change the ACL.',
    'Without it, members hide the password hashes in the ACL: a digest id is shown as `user:x`.',
    'If nobody has ADMIN any more, only a superuser can change the ACL.',
  ],
  world: [
    'world',
    'The scheme world stands for everyone; its only id is anyone.',
    'Example: `world:anyone:cdrwa` is an open znode. Every client that reaches a member can read and change it, and delete its children.',
    'Even clients that have not logged in match this entry.',
  ],
  auth: [
    'auth',
    'The scheme auth stands for the identities of the client that sets the ACL.',
    'ZooKeeper replaces the entry with the ids with which the client has logged in, such as a digest id. So the program need not know them.',
    'A client that has not logged in cannot use it. ZooKeeper refuses the ACL as invalid.',
  ],
  digest: [
    'digest',
    'The scheme digest identifies a client by a user name and a password: user:hash.',
    'The ACL contains a hash of both, not the password. The digest helper on the ACL tab computes it.',
    'The client sends the password as plain text when it logs in. So use TLS if others can read the network.',
    'Example: after `addauth digest ops:secret` in `zkCli`, the session has the rights of ops.',
  ],
  ip: [
    'ip',
    'The scheme ip identifies a client by its address or by a block such as 10.0.0.0/8.',
    'It needs no login. But all clients behind the same proxy or NAT have the same address.',
    'Apache’s server accepts IPv6 addresses from ZooKeeper 3.9.4 on.',
  ],
  sasl: [
    'sasl',
    'The scheme sasl identifies a client by its Kerberos or DIGEST-MD5 login, such as user/host@REALM.',
    'The server needs a JAAS file and `authProvider.N`. The client needs a login of its own.',
    'For Kerberos, the Members page shows at which step a login stops.',
  ],
  x509: [
    'x509',
    'The scheme x509 identifies a client by the subject of its TLS certificate, such as CN=ops,O=Example.',
    'The client connects to the port for TLS (`secureClientPort`) and shows its certificate. No password is needed.',
    'A renewed certificate keeps its rights if the subject stays the same.',
  ],
  superuser: [
    'Superuser',
    'A superuser may do everything, whatever the ACLs say.',
    'Use one to repair an ACL that has locked out everyone, and to change the members of an ensemble.',
    '`DigestAuthenticationProvider.superDigest` defines a superuser with a password. Set it on every member, because each member checks the logins of its own clients.',
  ],
} as const satisfies Record<string, Word>;
