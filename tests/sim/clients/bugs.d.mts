interface Change {
  readonly file: string;
  readonly from: string;
}

/** Each name completes "a client that …"; `story` is one that shows it. */
export declare const bugs: Record<string, Change & { readonly story: string; readonly also?: Change }>;
