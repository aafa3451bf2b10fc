/** The results of the checks of one run: the wrong answers, and the number of certain answers. */
export class Findings {
  readonly faults: string[] = [];
  right = 0;
  unsure = 0;

  /** Records a failure unless `told` equals `truth`. */
  hold(what: string, told: unknown, truth: unknown): void {
    const [one, other] = [told, truth].map((value) => JSON.stringify(value));
    if (one === other) this.right += 1;
    else this.faults.push(`${what}: ${one}, but true is ${other}`);
  }
}
