import { LineOutput } from '@/lib/command/output';

/** Collects the lines that a command prints. */
export class Lines extends LineOutput {
  readonly all: string[] = [];
  override line(text: string): void {
    this.all.push(text);
  }
}
