const RENEW_MS = 5_000;
/** A window that crashes releases nothing. */
const EXPIRY_MS = 3 * RENEW_MS;

/** Takes one of the slots of all windows. Web Locks would be simpler, but plain HTTP lacks them. */
function takeShared(max: number): (() => void) | undefined {
  const key = Array.from(
    { length: max },
    (_, at) => `stateful-apps.stream.${at}`,
  ).find(
    it =>
      !(Math.abs(Date.now() - Number(localStorage.getItem(it))) < EXPIRY_MS),
  );
  if (!key) return undefined;
  let mark: string;
  const renew = () => {
    mark = String(Date.now());
    localStorage.setItem(key, mark);
  };
  const isOwn = () => localStorage.getItem(key) === mark;
  renew();
  const timer = setInterval(() => isOwn() && renew(), RENEW_MS);
  const release = () => {
    clearInterval(timer);
    window.removeEventListener('pagehide', release);
    if (isOwn()) localStorage.removeItem(key);
  };
  window.addEventListener('pagehide', release);
  return release;
}

/** The streams that may be open at once. */
export class StreamSlots {
  #taken = 0;

  /** @param isShared - Whether the limit covers all windows, as the browser's limit of connections does. */
  constructor(
    private readonly max: number,
    private readonly isShared = false,
  ) {}

  /** Takes a slot and returns its release function, or `undefined` if all slots are taken. */
  take(): (() => void) | undefined {
    if (this.#taken === this.max) return undefined;
    let release: (() => void) | undefined = () => {};
    try {
      if (this.isShared) release = takeShared(this.max);
    } catch {
      // Without storage, only this window's streams can be counted.
    }
    if (!release) return undefined;
    this.#taken += 1;
    return () => {
      this.#taken -= 1;
      release();
    };
  }
}
