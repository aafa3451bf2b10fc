export const root: string;
export function projectFiles(): string[];
