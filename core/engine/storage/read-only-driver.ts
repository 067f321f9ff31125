import type { RemovableDriver } from "./contract.ts";
import { wrapPutToDestroySource } from "./destroying-source.ts";

/** A destination that is only read. It names what it passes on, so that a new way to write isn't passed on. */
export function createReadOnlyDriver(driver: RemovableDriver, refusal: () => Error): RemovableDriver {
  const refuse = () => Promise.reject(refusal());
  const { signal, open, list, readLock, versions, close } = driver;
  return {
    signal,
    open,
    list,
    ...(readLock && { readLock }),
    ...(versions && { versions }),
    close,
    put: wrapPutToDestroySource(refuse),
    lock: refuse,
    remove: refuse,
  };
}
