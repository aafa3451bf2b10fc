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

/** The page's address has what the consumer of a pasted error asked for. */
export const useServiceRequest = () => useQueryStates(parameters, { history: 'push' });
