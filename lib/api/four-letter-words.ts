/**
 * The cost of `expensive` commands grows with sessions or watches. They are never polled, and run at most once per 10 s
 * per cluster. `mutating` commands change the server.
 */
export type WordCost = 'plain' | 'expensive' | 'mutating';

/** The four-letter words of ZooKeeper and of ClickHouse Keeper, in the order in which the page lists them. */
const words = {
  srvr: { cost: 'plain', product: 'any' },
  mntr: { cost: 'plain', product: 'any' },
  conf: { cost: 'plain', product: 'any' },
  envi: { cost: 'plain', product: 'any' },
  ruok: { cost: 'plain', product: 'any' },
  isro: { cost: 'plain', product: 'any' },
  wchs: { cost: 'plain', product: 'any' },
  dirs: { cost: 'plain', product: 'any' },
  hash: { cost: 'plain', product: 'zookeeper' },
  gtmk: { cost: 'plain', product: 'zookeeper' },
  lgif: { cost: 'plain', product: 'keeper' },
  ftfl: { cost: 'plain', product: 'keeper' },
  apiv: { cost: 'plain', product: 'keeper' },
  stat: { cost: 'expensive', product: 'any' },
  cons: { cost: 'expensive', product: 'any' },
  dump: { cost: 'expensive', product: 'any' },
  wchp: { cost: 'expensive', product: 'any' },
  wchc: { cost: 'expensive', product: 'any' },
  srst: { cost: 'mutating', product: 'any' },
  crst: { cost: 'mutating', product: 'any' },
  csnp: { cost: 'mutating', product: 'keeper' },
  rqld: { cost: 'mutating', product: 'keeper' },
  stmk: { cost: 'mutating', product: 'zookeeper' },
} as const satisfies Record<
  string,
  { readonly cost: WordCost; readonly product: 'any' | 'zookeeper' | 'keeper' }
>;
export type FourLetterWord = keyof typeof words;
export const fourLetterWords = Object.keys(words) as FourLetterWord[];

/** Excludes `stmk`, which needs an argument. */
export const offeredWords: readonly FourLetterWord[] = fourLetterWords.filter((word) => word !== 'stmk');

export const costOf = (word: FourLetterWord): WordCost => words[word].cost;
export const isKeeperWord = (word: FourLetterWord): boolean => words[word].product === 'keeper';

/** Whether the server supports the word: ClickHouse Keeper if `isKeeper`, otherwise Apache's or the bundled one. */
export function supportsWord(isKeeper: boolean, word: FourLetterWord): boolean {
  const { product } = words[word];
  return product === 'any' || (product === 'keeper') === isKeeper;
}
