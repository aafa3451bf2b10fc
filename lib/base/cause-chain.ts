/** An error can be its own cause. */
const depthMax = 8;

/** Returns the error and its causes, outermost first. */
export function causeChain(error: unknown): Error[] {
  const chain: Error[] = [];
  for (let one = error; one instanceof Error && chain.length < depthMax; one = one.cause) chain.push(one);
  return chain;
}
