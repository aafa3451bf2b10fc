export const fieldCases: string;
export const unfixedCases: readonly string[];
