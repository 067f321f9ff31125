import { expect, it } from "vitest";
import { dayMs } from "#core/kernel/time/durations.ts";
import {
  call,
  check,
  fill,
  first,
  prepareLossFixture,
  remove,
  snapkeep,
  take,
} from "#testing/fixtures/loss-fixture.ts";
import { partialRestoreWords } from "#testing/fixtures/partial-restore-fixture.ts";
import { clusterId } from "#testing/runtime.ts";
import { waitFor } from "#testing/wait-for.ts";

prepareLossFixture();

const dc = { clusterId, datacenter: "dc1" };
const plans = () => partialRestoreWords(() => snapkeep, first);

/** The additions are most of the datacenter, and old enough to be usual. */
async function planToDeleteAdditions(): Promise<string> {
  await fill("added/", 200);
  await call("PUT", "config", { Kind: "service-defaults", Name: first });
  await take();
  await take(40 * dayMs);
  const ref = await snapkeep.execute("comparisons.start", { a: { snapshotId: first }, b: dc });
  await waitFor("the comparison", async () => (await snapkeep.execute("comparisons.get", ref)).summary);
  const groups = (await snapkeep.execute("comparisons.restorable", ref)).groups.map(({ id }) => id);
  const { id } = await snapkeep.execute("recoveries.planDifferences", { ...ref, ...dc, groups });
  return (await plans().settled(id)).id;
}

type Story = { before?: () => Promise<unknown>; after?: (id: string) => Promise<unknown> };

async function undoAndRemove(id: string): Promise<void> {
  await plans().undo(id);
  await remove("added/");
}

it.each<[string, Story, object[]]>([
  ["is no loss", {}, []],
  ["hides no other loss", { after: () => remove("app/") }, [{ count: 100, severity: "critical" }]],
  [
    "doesn't explain a skipped key",
    { before: () => call("PUT", "kv/added/0", "later"), after: () => remove("added/") },
    [{ count: 1 }],
  ],
  ["explains nothing after its undo", { after: undoAndRemove }, [{ count: 200, severity: "critical" }]],
])("deleting additions through Snapkeep %s", async (_, { before, after }, losses) => {
  const id = await planToDeleteAdditions();
  await before?.();
  await plans().apply(id);
  await after?.(id);
  expect((await check()).losses).toMatchObject(losses);
  await take();
  expect((await check()).losses).toMatchObject(losses);
});
