/** The results of the checks of one run: the wrong answers, and the number of certain answers. */
export class Findings {
  readonly faults: string[] = [];
  right = 0;
  unsure = 0;

  /** Records a failure unless `reported` equals `truth`. */
  hold(what: string, reported: unknown, truth: unknown): void {
    const [one, other] = [reported, truth].map((value) => JSON.stringify(value));
    if (one === other) this.right += 1;
    else this.faults.push(`${what}: ${one}, but true is ${other}`);
  }
}
