import type { RemovablePlace } from "./contract.ts";

/** A destination that is only read. It names what it passes on, so that a new way to write isn't passed on. */
export function createReadOnlyPlace(place: RemovablePlace, refusal: () => Error): RemovablePlace {
  const refuse = () => Promise.reject(refusal());
  const { signal, open, list, readLock, close } = place;
  return {
    signal,
    open,
    list,
    ...(readLock && { readLock }),
    close,
    put: refuse,
    lock: refuse,
    remove: refuse,
  };
}
