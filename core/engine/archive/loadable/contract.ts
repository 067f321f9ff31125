// The records of a snapshot that would stop a Consul from loading it. Browser-safe: types only.
import type { LoadRuleName } from "./rules.ts";

/** Records of a snapshot that break the same rule of Consul's restore. */
export type LoadFault = {
  readonly rule: LoadRuleName;
  /** The number of these records. */
  readonly count: number;
  /** The names of the first ones: "node Abc-0 / abc-0". Never a secret. */
  readonly records: readonly string[];
};
