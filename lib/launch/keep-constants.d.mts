export function keepConstants(code: string): Promise<string>;
