/** Functions that are called synchronously, in the order in which they subscribed. */
export class Listeners<Event = void> {
  private readonly all = new Set<(event: Event) => void>();

  get size(): number {
    return this.all.size;
  }

  /** Returns the function that unsubscribes. */
  readonly subscribe = (listener: (event: Event) => void): (() => void) => {
    this.all.add(listener);
    return () => void this.all.delete(listener);
  };

  notify(event: Event): void {
    for (const listener of this.all) listener(event);
  }
}

/** A value that notifies its listeners when it is replaced. `get` and `subscribe` fit React's `useSyncExternalStore`. */
export class Store<Value> {
  private value: Value;
  private readonly listeners = new Listeners();
  readonly subscribe = this.listeners.subscribe;

  constructor(readonly initial: Value) {
    this.value = initial;
  }

  readonly get = (): Value => this.value;

  set(value: Value): void {
    if (Object.is(value, this.value)) return;
    this.value = value;
    this.listeners.notify();
  }
}
