import type { KindChanges } from "#core/engine/archive/changes/index.ts";

/** Most counts are zero, and every snapshot keeps its summary for more than a year, so zeros aren't stored. */
export const toKindsJson = (kinds: readonly KindChanges[]): string =>
  JSON.stringify(kinds, (_name, value) => (value === 0 ? undefined : value));

/** Also reads the rows of earlier versions, which have all counts. */
export const parseKinds = (json: string): KindChanges[] =>
  (JSON.parse(json) as (Pick<KindChanges, "kind"> & Partial<KindChanges>)[]).map(
    ({ kind, before = 0, after = 0, added = 0, changed = 0, removed = 0, churn = 0 }) => ({
      kind,
      before,
      after,
      added,
      changed,
      removed,
      churn,
    }),
  );
