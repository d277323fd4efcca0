// A client's memory, across its calls, of the sends that may have used a key.
const MOST_KEYS = 100_000;

/** Holds each key's sends that are under way, or whose response did not show that they left the key unused. */
export class OpenSends {
  readonly #sends = new Map<string, Set<symbol>>();

  has(key: string): boolean {
    return this.#sends.has(key);
  }

  add(key: string): symbol {
    const send = Symbol();
    this.#sends.set(key, (this.#sends.get(key) ?? new Set<symbol>()).add(send));
    if (this.#sends.size > MOST_KEYS) this.#sends.delete(this.#sends.keys().next().value!);
    return send;
  }

  remove(key: string, send: symbol): void {
    const sends = this.#sends.get(key);
    if (sends?.delete(send) && sends.size === 0) this.#sends.delete(key);
  }

  /** Once the key's operation is known, the engine's lookup finds it. */
  forget(key: string): void {
    this.#sends.delete(key);
  }
}
