/** What the checks of one run found: wrong answers, and how many answers were certain. */
export class Findings {
  readonly faults: string[] = [];
  right = 0;
  unsure = 0;

  /** `told` must be `truth`. */
  hold(what: string, told: unknown, truth: unknown): void {
    const [one, other] = [told, truth].map((value) => JSON.stringify(value));
    if (one === other) this.right += 1;
    else this.faults.push(`${what}: ${one}, but true is ${other}`);
  }
}
