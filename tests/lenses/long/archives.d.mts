export function classPathOf(release: string): Promise<string>;
