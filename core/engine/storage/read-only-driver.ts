import type { RemovableDriver } from "./contract.ts";
import { wrapPutToDestroySource } from "./destroying-source.ts";

/** A destination that is only read. It lists the allowed methods, so that a new method that writes is left out. */
export function createReadOnlyDriver(
  driver: RemovableDriver,
  createRefusalError: () => Error,
): RemovableDriver {
  const refuse = () => Promise.reject(createRefusalError());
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
