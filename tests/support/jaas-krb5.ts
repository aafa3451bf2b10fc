/** A JAAS section that logs in with a keytab, in Java's syntax. */
export const krb5Section = (section: string, keytab: string, principal: string): string =>
  `${section} { com.sun.security.auth.module.Krb5LoginModule required useKeyTab=true storeKey=true useTicketCache=false keyTab="${keytab}" principal="${principal}"; };\n`;
