export {
  type ConsulBinary,
  catalogVersion,
  findConsulBinary,
  locateConsul,
  type WhereConsulIs,
} from "./binary.ts";
export type * from "./contract.ts";
export { assertDiskSpace } from "./disk-space.ts";
export { removeLeftovers } from "./leftovers.ts";
export { lackedMemory } from "./memory.ts";
export { runTempConsul } from "./run.ts";
