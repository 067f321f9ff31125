import { z } from "zod";
import { changesPage } from "#core/inspect/changes/contract.ts";
import {
  type ChangeStore,
  type createChangeOperations,
  findDatacenterOnFirstPage,
  type LossReports,
  parseKindChanges,
  parseSince,
} from "#core/inspect/changes/index.ts";
import type { Clock } from "#core/kernel/time/clock.ts";
import { releasedRemoval, toRemoval } from "./removal.ts";
import { replaceOperationOutput } from "./replace-output.ts";

type Deps = { losses: Pick<LossReports, "listOpenLarge">; changeStore: ChangeStore; clock: Clock };

/** Changed keys in some consecutive snapshots. */
const changeBar = z.object({
  from: z.string(),
  to: z.string(),
  snapshots: z.number(),
  added: z.number(),
  changed: z.number(),
  removed: z.number(),
});
type ChangeBar = z.infer<typeof changeBar>;
const barsMax = 100;

export const createReleasedChangeOperations = (
  { "changes.list": today }: ReturnType<typeof createChangeOperations>,
  { losses, changeStore, clock }: Deps,
) => ({
  "changes.list": replaceOperationOutput(today, {
    output: changesPage.extend({
      /** The latest open large loss there. */
      removal: releasedRemoval.nullable(),
      /** The whole period, oldest first. Only on the first page for a single datacenter. */
      bars: z.array(changeBar),
    }),
    async run(context, input) {
      const { reach } = context;
      const { clusterId, datacenter } = input;
      const page = await today.run(context, input);
      const [large = null] = await losses.listOpenLarge({ clusterId, datacenter, reach });
      const dc = findDatacenterOnFirstPage(input, reach);
      const since = parseSince(input.since, clock.nowMs());
      const bars = dc === null ? [] : toBars(await changeStore.listKindChanges({ ...dc, reach, since }));
      return { ...page, removal: large && toRemoval(large), bars };
    },
  }),
});

/** Changed keys over time: one bar per snapshot, or per group of consecutive snapshots if there are many. */
function toBars(rows: Awaited<ReturnType<ChangeStore["listKindChanges"]>>): ChangeBar[] {
  const each = Math.ceil(rows.length / barsMax);
  const bars: ChangeBar[] = [];
  for (const [at, { beforeAt, takenAt, kindsJson }] of rows.entries()) {
    const keys = parseKindChanges(kindsJson).find(({ kind }) => kind === "kv");
    const to = takenAt.toISOString();
    const last = at % each === 0 ? undefined : bars.at(-1);
    const bar = last ?? { from: (beforeAt ?? takenAt).toISOString(), to, snapshots: 0, ...none };
    if (last === undefined) bars.push(bar);
    bar.to = to;
    bar.snapshots += 1;
    for (const count of ["added", "changed", "removed"] as const) bar[count] += keys?.[count] ?? 0;
  }
  return bars;
}

const none = { added: 0, changed: 0, removed: 0 };
