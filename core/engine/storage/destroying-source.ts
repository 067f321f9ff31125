import { defer } from "#core/kernel/disposal.ts";
import type { Driver } from "./contract.ts";

/** A `put` that fails before it reads would leave its source open, and a deleted file would keep its disk space. */
export const wrapPutToDestroySource =
  (put: Driver["put"]): Driver["put"] =>
  async (name, source, options) => {
    // A source can fail while nothing reads it, such as a file that is deleted before it is open.
    source.on("error", () => undefined);
    using _source = defer(() => source.destroy());
    return await put(name, source, options);
  };
