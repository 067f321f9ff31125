import { getPriority, setPriority } from "node:os";

const lowPriority = 10;

/** Only Linux has a priority per thread. If the service already runs with a lower one, only root could set this one. */
export function lowerPriority(): void {
  if (process.platform === "linux" && getPriority() < lowPriority) setPriority(lowPriority);
}
