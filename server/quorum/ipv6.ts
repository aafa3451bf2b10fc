/** IPv6 addresses as Java prints them: eight groups without leading zeros, no `::` and no zone. */

const groupPattern = /^[0-9a-f]{1,4}$/i;

/** Returns the eight groups, or null if the address is invalid. A zone (`%eth0`) is dropped. */
function groupsOf(text: string): string[] | null {
  const address = text.replace(/%[0-9A-Za-z]+$/, '');
  const halves = address.split('::');
  if (halves.length > 2) return null;
  const [head, tail] = halves.map((half) => (half === '' ? [] : half.split(':')));
  const given = [...head!, ...(tail ?? [])];
  if (!given.every((group) => groupPattern.test(group))) return null;
  const missing = 8 - given.length;
  if (halves.length === 1) return missing === 0 ? given : null;
  return missing < 1 ? null : [...head!, ...Array<string>(missing).fill('0'), ...tail!];
}

/** Expands `::1` to `0:0:0:0:0:0:0:1`. Returns null if the address is invalid. */
export function longIPv6(text: string): string | null {
  return (
    groupsOf(text)
      ?.map((group) => parseInt(group, 16).toString(16))
      .join(':') ?? null
  );
}
