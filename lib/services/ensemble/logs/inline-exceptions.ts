/**
 * Zoodeck's server writes Apache's message and Java's exception on one line. Only the messages below count, because
 * clients choose parts of the others and could make them look like an exception.
 */

const messages = [
  String.raw`Cannot open channel to \d+ at election address \S+`,
  'Exception (?:when (?:following|observing) the leader|when accepting a connection|while listening)',
  'Unexpected exception(?: in LearnerHandler)?',
  String.raw`Close of session 0x\w+`,
  '(?:Unexpected exception|Invalid config|Unable to access datadir|Unable to start AdminServer), exiting abnormally',
  'Unable to load database on disk',
  'Severe unrecoverable error, exiting',
  "Couldn't bind to the quorum port",
  'Problem starting AdminServer',
];
const pattern = new RegExp(String.raw`^(?:${messages.join('|')}): (\w+(?:Exception|Error)\b.*)`);

/** Returns the exception with the rest of its line, or nothing. */
export const inlineException = (message: string): string[] => pattern.exec(message)?.slice(1) ?? [];
