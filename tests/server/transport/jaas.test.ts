import fs from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { findAccepted, loginOf } from '@/server/transport/jaas';
import { removeDir, tempDir } from '../../support/temp';

/** A password in a JAAS file is read exactly as Java reads it, or rejected. */

const digest = 'org.apache.zookeeper.server.auth.DigestLoginModule required';
const properties = new Map([
  ['orders.password', 'north 7'],
  ['nothing', ''],
  ['unreplaced', '${PASSWORD}'],
]);
let home: string;

beforeAll(async () => void (home = await tempDir('jaas')));
afterAll(() => removeDir(home));

function usersOf(text: string | Buffer): Record<string, string> {
  const file = path.join(home, 'jaas.conf');
  fs.writeFileSync(file, text);
  const users = findAccepted({ file, properties }, 'Server');
  return users instanceof Map ? Object.fromEntries(users) : {};
}

const passwordOf = (value: string): string | undefined =>
  usersOf(`Server { ${digest} user_ann=${value}; };`).ann;

test.each([
  ['"${orders.password}"', 'north 7'],
  ['"<${orders.password}${/}>"', '<north 7/>'],
  ['"${{orders.password}}"', '${{orders.password}}'],
  ['"${orders.password"', '${orders.password'],
  ['"$5 {off}"', '$5 {off}'],
  [String.raw`"a\tb\101\7\"\\"`, 'a\tbA\x07"\\'],
  [String.raw`"\477\z"`, "'7z"],
  ['plain', 'plain'],
  ['"// no comment /* at all */"', '// no comment /* at all */'],
  ['""', ''],
])('reads %s as the password %j', (value, password) => {
  expect(passwordOf(value)).toBe(password);
});

test.each([
  ['"${gone}"', /line 1: user_ann needs the system property gone, which is not set; add -Dgone=VALUE/],
  ['"${}"', /needs the system property/],
  ['"${unreplaced}"', /line 1: \$\{unreplaced\} expands to another placeholder/],
  ['"${nothing}"', /line 1: \$\{nothing\} is empty, so user_ann has no value/],
  ['"open', /line 1: a quote is not closed/],
  ["'single'", /line 1: a value must be in double quotes/],
  ['', /line 1: a value of user_ann is expected before ;/],
  ['"a" # mine', /line 1: a comment begins with \/\/, not with #/],
])('rejects %s instead of using it as a password', (value, reason) => {
  expect(() => passwordOf(value)).toThrow(reason);
});

test('a comment in GBK does not change a password in UTF-8', () => {
  const text = `// \xb6\xa9\nServer { ${digest} user_ann="p\xc3\xa4ss"; };`;
  expect(usersOf(Buffer.from(text, 'latin1'))).toEqual({ ann: 'päss' });
});

test('parses comments, unrelated sections and multiple modules as Java does', () => {
  expect(
    usersOf(`/* Server { ${digest} user_ann="old"; }; */
Client {
  com.sun.security.auth.module.Krb5LoginModule required keyTab="\${gone}"; // not ours
};
Server {\r
  ${digest}//the first
  user_ann="one" "user_bob"="two";
  ${digest} user_bob="three";
};`),
  ).toEqual({ ann: 'one', bob: 'three' });
  expect(() => usersOf(`Server { ${digest} user_a="1"; }; Server { ${digest} user_b="2"; };`)).toThrow(
    'section Server appears twice',
  );
  expect(() => usersOf(`\n\nServer { ${digest.replace(' required', '')} user_a="1"; };`)).toThrow(
    'line 3: required, requisite, sufficient or optional, not user_a, is expected before =',
  );
});

test('accepts Java’s forms of the file name, and a system property as a client’s password', () => {
  const file = path.join(home, 'client file.conf');
  fs.writeFileSync(file, `Client { ${digest} username="ann" password="\${orders.password}"; };`);
  for (const name of [file, `=${file}`, pathToFileURL(file).href])
    expect(loginOf({ file: name, properties }, 'Client')).toEqual({ username: 'ann', password: 'north 7' });
});

test.each([
  [
    'com.sun.security.auth.module.Krb5LoginModule required useKeyTab=true storeKey=true keyTab="/k" principal="zookeeper/h@R";',
    { principal: 'zookeeper/h@R', secret: { kind: 'keytab', path: '/k' } },
  ],
  [
    'com.sun.security.auth.module.Krb5LoginModule required useKeyTab=false useTicketCache=true;',
    { principal: null, secret: { kind: 'cache', path: null } },
  ],
  [
    'com.ibm.security.auth.module.Krb5LoginModule required useKeytab="file:///k" credsType=both principal=p;',
    { principal: 'p', secret: { kind: 'keytab', path: '/k' } },
  ],
])('%s logs in with Kerberos', (module, expected) => {
  const file = path.join(home, 'krb5.conf');
  fs.writeFileSync(file, `Client { ${module} };`);
  const krb5 = new Map([['java.security.krb5.conf', '/own/krb5.conf']]);
  expect(loginOf({ file, properties: krb5 }, 'Client')).toEqual({ ...expected, krb5Conf: '/own/krb5.conf' });
});

test('rejects a Krb5LoginModule that would prompt for a password', () => {
  const file = path.join(home, 'krb5.conf');
  fs.writeFileSync(file, 'Client { com.sun.security.auth.module.Krb5LoginModule required; };');
  expect(() => loginOf({ file, properties }, 'Client')).toThrow(/section Client needs useKeyTab=true/);
});

test('any login module provides users and passwords, and a section may have no users', () => {
  const plain = 'org.apache.kafka.common.security.plain.PlainLoginModule required username="a" password="1"';
  expect(usersOf(`Server { ${plain} user_ann="one"; ${digest} user_bob="two"; };`)).toEqual({
    ann: 'one',
    bob: 'two',
  });
  const file = path.join(home, 'kafka.conf');
  fs.writeFileSync(file, `Server { ${plain}; }; Client { ${plain}; }; Empty { };`);
  expect(findAccepted({ file, properties }, 'Server')).toEqual(new Map());
  expect(findAccepted({ file, properties }, 'Empty')).toBeNull();
  expect(loginOf({ file, properties }, 'Client')).toEqual({ username: 'a', password: '1' });
});
