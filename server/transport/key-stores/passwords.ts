/**
 * Returns the possible spellings of a password, the most likely first. The store itself shows which one is right. The
 * tool that created it may have read the password differently: spaces and line ends after it may or may not count, and
 * Apache's server on Linux keeps the CR of a CRLF. Java always reads zoo.cfg as ISO-8859-1, and keytool in the C locale
 * turns each non-ASCII byte into the replacement character.
 */
export function spellingsOf(password: string): readonly string[] {
  const firstLine = password.split(/[\r\n]/, 1)[0]!;
  const cuts = [password, password.trim(), firstLine, firstLine.trimEnd(), `${password}\r`];
  const encodings = cuts.flatMap((cut) => {
    const bytes = Buffer.from(cut, 'utf8').toString('latin1');
    // oxlint-disable-next-line no-control-regex -- the ASCII range begins with control characters
    return [bytes, bytes.replace(/[^\x00-\x7f]/g, '\ufffd')];
  });
  return [...new Set([...cuts, ...encodings])];
}
