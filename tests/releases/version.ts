// The places that hold Zoodeck's version.

/** Each pattern ends just before the version. */
export const versionPlaces = {
  'package.json': /^ {2}"version": "/gm,
  'package-lock.json': /"name": "zoodeck",\s+"version": "/g,
  'server/admin/version.ts': /zoodeckVersion = '/g,
  'server/deploy/helm/zoodeck/Chart.yaml': /^(?:version|appVersion): /gm,
};

const number = String.raw`(?:0|[1-9]\d*)`;
const form = String.raw`${number}\.${number}\.${number}`;

const versionAt = (place: RegExp) => new RegExp(`(?<=${place.source})${form}`, place.flags);

/** Accepts a version or its tag. */
export function parseVersion(text: string): string {
  const [, version] = new RegExp(`^v?(${form})$`).exec(text) ?? [];
  if (version === undefined) throw new Error(`"${text}" is not a version. Use three numbers, such as 1.2.0.`);
  return version;
}

export const isLater = (version: string, other: string) =>
  version.localeCompare(other, 'en', { numeric: true }) > 0;

export const versionsIn = (text: string, place: RegExp) => text.match(versionAt(place)) ?? [];

export const withVersion = (text: string, place: RegExp, version: string) =>
  text.replace(versionAt(place), version);
