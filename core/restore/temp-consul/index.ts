export {
  type ConsulBinary,
  type ConsulBinaryEnv,
  findConsulBinary,
  locateConsul,
  stripVersionSuffix,
} from "./binary.ts";
export type * from "./contract.ts";
export { assertDrillDiskSpace } from "./disk-space.ts";
export { removeDrillLeftovers } from "./leftovers.ts";
export { isMemoryRefusal } from "./memory.ts";
export { runDrillInTempConsul } from "./run.ts";
