/** Whether an ACL entry needs no credentials. A prefix of length 0 matches every address. Java also parses `+0` and `00`. */
export const admitsEveryone = ({ scheme, id }: { readonly scheme: string; readonly id: string }): boolean =>
  scheme === 'world' ? id === 'anyone' : scheme === 'ip' && /\/[+-]?0+$/.test(id);
