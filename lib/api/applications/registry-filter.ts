/** The lists of a Dubbo registry, and the meaning of their filter. */

export const registryViews = ['interfaces', 'applications', 'hosts', 'providers', 'consumers'] as const;
export type RegistryView = (typeof registryViews)[number];
export const registryFilterMax = 1_000;

/** The children of a registry's root that are not interfaces. */
export const dubboFolders: readonly string[] = ['config', 'mapping', 'metadata'];

const fields = ['interface', 'application', 'host'] as const;
export type RegistryField = (typeof fields)[number];
type Filterable = Readonly<Partial<Record<RegistryField | 'address', string>>>;

/** Returns the filter for exactly this name. */
export const exactFilter = (field: RegistryField, name: string): string => `${field}=${name}`;

const wholeAddress = /^(\d{1,3}(?:\.\d{1,3}){3})(?::\d*)?$/;

/** Returns the host of a whole IPv4 address, which must not match a longer one. Null for any other text. */
export const wholeHostOf = (text: string): string | null => wholeAddress.exec(text)?.[1] ?? null;

export function registryFilterOf(filter: string): (one: Filterable) => boolean {
  const text = filter.trim();
  if (text === '') return () => true;
  const field = fields.find((one) => text.startsWith(exactFilter(one, '')));
  if (field !== undefined) {
    const name = text.slice(field.length + 1);
    return (one) => one[field] === name;
  }
  const host = wholeHostOf(text);
  if (host !== null) return (one) => one.host === host && one.address?.startsWith(text) === true;
  const wanted = text.toLowerCase();
  const has = (name = ''): boolean => name.toLowerCase().includes(wanted);
  return (one) => has(one.interface) || has(one.application) || has(one.address);
}
