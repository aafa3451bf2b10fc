import { ApiError } from './errors';

/** Only an ACL with more than 2,000 entries needs more. */
const valuesMax = 20_000;
const depthMax = 64;

const quote = 0x22;
const backslash = 0x5c;
const comma = 0x2c;
const openList = 0x5b;
const closeList = 0x5d;
const openObject = 0x7b;
const closeObject = 0x7d;

/** Counts the values of a JSON body while it arrives. Parsing and validating take memory for each value, however short it is. */
export class JsonSize {
  private values = 0;
  private depth = 0;
  private isInString = false;
  private isEscaped = false;

  /** Set once the body exceeds a limit. */
  refusal: ApiError | null = null;

  /** Does not validate the syntax. */
  add(bytes: Uint8Array): void {
    for (let at = 0; at < bytes.length && this.refusal === null; at += 1) {
      const byte = bytes[at];
      if (this.isEscaped) this.isEscaped = false;
      else if (byte === quote) this.isInString = !this.isInString;
      else if (this.isInString) this.isEscaped = byte === backslash;
      else if (byte === comma) this.count(0);
      else if (byte === openList || byte === openObject) this.count(1);
      else if (byte === closeList || byte === closeObject) this.depth -= 1;
    }
  }

  private count(levels: number): void {
    this.values += 1;
    this.depth += levels;
    if (this.values > valuesMax)
      this.refusal = new ApiError('TOO_LARGE', `The body has more than ${valuesMax} values.`);
    if (this.depth > depthMax)
      this.refusal = new ApiError('TOO_LARGE', `The body is nested more than ${depthMax} levels deep.`);
  }
}
