/** The limits that pages share with lib/api/clients.ts, which would add its parser to their bundles. */

/** The number of clients in one request for names. */
export const namedClientsMax = 1_000;
export const clientAddressMax = 300;
export const labelLengthMax = 80;
