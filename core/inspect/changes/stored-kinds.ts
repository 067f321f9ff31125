import { z } from "zod";
import type { KindChanges } from "#core/engine/archive/changes/index.ts";
import { recordKinds } from "#core/engine/archive/contract.ts";
import { storedJson } from "#core/kernel/stored-json.ts";

/** Most counts are zero, and every snapshot keeps its summary for more than a year, so zeros aren't stored. */
export const toKindsJson = (kinds: readonly KindChanges[]): string =>
  JSON.stringify(kinds, (_name, value) => (value === 0 ? undefined : value));

const count = z.number().default(0);
const kindChanges = z.object({
  kind: z.enum(recordKinds),
  before: count,
  after: count,
  added: count,
  changed: count,
  removed: count,
  churn: count,
});
const storedKinds = storedJson("the changes in a snapshot", z.array(kindChanges));

/** Also reads the rows of earlier versions, which have all counts. */
export const parseKinds = (json: string): KindChanges[] => storedKinds.readOr(json, []);
