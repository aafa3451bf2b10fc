import { LRUCache } from 'lru-cache';

/** Each cached response takes about 100 kB. */
const answersMax = 100;

/** Caches chart responses for all browsers until there are new rows. */
export class SharedAnswers<Answer> {
  private readonly cache = new LRUCache<string, { readonly version: string; readonly answer: Answer }>({
    max: answersMax,
  });

  /** `version` changes whenever a new answer would differ. */
  get(key: string, version: string, read: () => Answer): Answer {
    const last = this.cache.get(key);
    if (last?.version === version) return last.answer;
    const answer = read();
    this.cache.set(key, { version, answer });
    return answer;
  }
}
