import { readFileSync } from "node:fs";
import { Readable } from "node:stream";
import { expect, it } from "vitest";
import { loadIndexOutline, readArchiveOutline } from "#core/engine/archive/changes/index.ts";
import { openContentsIndex } from "#core/engine/archive/contents-index/index.ts";
import {
  createTestIndexSource,
  createTestRecord,
  makeIndex,
  testFacts,
} from "#testing/data/contents-index.ts";
import { buildRestoreNextSteps } from "../next-steps.ts";
import type { PreflightCheckResult } from "./check-result.ts";
import { checkCaProvider, checkLostPeerings, checkRestoredPeerings } from "./external-system-checks.ts";

const facts = { ...testFacts, inspection: { loadFaults: [] } };
const indexWith = async (others: ReturnType<typeof createTestRecord>[]) =>
  openContentsIndex(createTestIndexSource(makeIndex(others, { facts })));
const withPeering = async (ID: string, State = 3) =>
  loadIndexOutline(await indexWith([createTestRecord("peering", "billing", { ID, Name: "billing", State })]));
const stepsAfter = (lines: PreflightCheckResult[]) =>
  buildRestoreNextSteps(
    {
      state: "succeeded",
      verdict: null,
      openRepairs: null,
      origin: null,
      returnOf: null,
      isRolledBack: false,
      hasMetOtherServers: false,
    },
    lines,
  )
    .map(({ title }) => title)
    .join("; ");

it.each([
  [true, /until the leader restarts/, /^Restart the leader.*establish it again$/],
  [false, /take over the peering/, /turn off peering here.*establish it again$/],
])("warns of the peering in a snapshot of Consul 2.1 (in place: %s)", async (isInPlace, detail, steps) => {
  const archive = readFileSync("testing/consul-snapshots/2.1/full.snap");
  const outline = await readArchiveOutline(Readable.from([archive]), () => "");
  const lines = outline === null ? [] : checkRestoredPeerings(outline, isInPlace);
  expect(lines).toMatchObject([
    { title: expect.stringMatching(/peerings?: \w/), detail: expect.stringMatching(detail) },
  ]);
  expect(stepsAfter(lines)).toMatch(steps);
});

it.each([
  ["is in the snapshot", "a", 3, []],
  ["was established again since", "b", 3, ["The restore removes 1 cluster peering: billing"]],
  ["has ended", "b", 6, []],
])("knows whether a peering is lost that %s", async (_, id, state, titles) => {
  const lines = checkLostPeerings({ snapshot: await withPeering("a"), live: await withPeering(id, state) });
  expect(lines.map(({ title }) => title)).toEqual(titles);
});

it("names a CA provider only if it is external", async () => {
  const linesOf = async (Provider: string) =>
    checkCaProvider(await indexWith([createTestRecord("ca-config", "", { Provider })]), false);
  expect(await linesOf("consul")).toEqual([]);
  const lines = await linesOf("vault");
  expect(lines).toMatchObject([{ title: expect.stringMatching(/: vault$/) }]);
  expect(stepsAfter(lines)).toMatch(/^If an application still has [^;]*; Check the external CA provider$/);
});
