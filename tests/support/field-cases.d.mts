export const fieldCases: string;
