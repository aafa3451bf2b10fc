/** The values of the options in text-writing.ts. Pages import them without its schemas. */

export const escapeChoices = ['auto', 'always', 'never'] as const;
export const keyValueFormats = ['properties', 'env'] as const;
