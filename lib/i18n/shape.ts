/** A translation has exactly the keys of `Messages`, and as many paragraphs in each list. */
export type Translation<Messages> = {
  readonly [Key in keyof Messages]: Messages[Key] extends string ? string : Translation<Messages[Key]>;
};
