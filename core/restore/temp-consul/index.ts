export {
  type ConsulBinary,
  findConsulBinary,
  locateConsul,
  stripVersionSuffix,
  type WhereConsulIs,
} from "./binary.ts";
export type * from "./contract.ts";
export { assertDiskSpace } from "./disk-space.ts";
export { removeLeftovers } from "./leftovers.ts";
export { isMemoryRefusal } from "./memory.ts";
export { runTempConsul } from "./run.ts";
