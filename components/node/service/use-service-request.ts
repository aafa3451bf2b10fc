'use client';

import { parseAsString, useQueryStates } from 'nuqs';

const parameters = {
  key: parseAsString,
  protocol: parseAsString,
  release: parseAsString,
  host: parseAsString,
  application: parseAsString,
  providedBy: parseAsString,
};

/** The URL parameters with a Dubbo consumer's service key and fields, which come from an error message that the user pasted. */
export const useServiceRequest = () => useQueryStates(parameters, { history: 'push' });
