import { expect, it } from "vitest";
import { createLogger } from "#core/kernel/logger.ts";
import { buildSummaryColumns, listKeys } from "#testing/data/summaries.ts";
import { daysAgo, dc1 } from "#testing/fixtures/deletion-fixture.ts";
import { prepareHistoryFixtures } from "#testing/fixtures/history-fixture.ts";
import { createDatacenterStore, type DatacenterStore } from "../store.ts";
import { createChangeDigestReader } from "./change-digests.ts";

const newFixture = prepareHistoryFixtures();

/** The summary `latest`, and eleven or twelve before it with the same heartbeats. */
async function prepareHeartbeats(earlierCount: number) {
  const fixture = await newFixture();
  const store = createDatacenterStore(fixture.db);
  const put = (id: string, days: number, folder = "beats/") =>
    fixture.putSummary({
      id,
      takenAt: daysAgo(days),
      beforeId: "before",
      beforeAt: daysAgo(20),
      ...buildSummaryColumns({ keys: listKeys(folder, 30) }),
    });
  await put("latest", 1);
  for (let at = 0; at < earlierCount; at += 1) await put(`beat-${at}`, 2 + at / 4);
  const listSummaries = (take: number) =>
    store.listChangeSummaries(dc1, { from: new Date(0), until: null }, take);
  /** A new reader each time, as after a restart. */
  const createReader = (steps: Partial<DatacenterStore> = {}) =>
    createChangeDigestReader({ ...store, ...steps }, createLogger("silent"));
  async function readForeground(steps?: Partial<DatacenterStore>) {
    const { digests } = await createReader(steps).readDigests(dc1, await listSummaries(1));
    return digests.get("latest")?.foreground.map(({ name }) => name);
  }
  return { prisma: fixture.db.prisma, store, put, listSummaries, createReader, readForeground };
}

it("judges a summary once, and keeps the verdict when the week before it has expired", async () => {
  const { prisma, readForeground } = await prepareHeartbeats(12);
  expect(await readForeground()).toEqual([]);
  await prisma.snapshotChange.deleteMany({ where: { NOT: { id: "latest" } } });
  expect(await readForeground()).toEqual([]);
  await prisma.snapshotChange.deleteMany();
  expect(await prisma.snapshotBackground.count()).toBe(0);
});

it("judges a summary again after its snapshot was compared again", async () => {
  const { put, readForeground } = await prepareHeartbeats(12);
  expect(await readForeground()).toEqual([]);
  await put("latest", 1, "shop/");
  expect(await readForeground()).toEqual(["shop/"]);
});

it("doesn't keep a verdict whose week has gained a summary while it was judged", async () => {
  const { store, put, readForeground } = await prepareHeartbeats(11);
  const saveBackgroundVerdicts: DatacenterStore["saveBackgroundVerdicts"] = async (verdicts) => {
    await put("late", 1.5);
    await store.saveBackgroundVerdicts(verdicts);
  };
  expect(await readForeground({ saveBackgroundVerdicts })).toEqual(["beats/"]);
  expect(await readForeground()).toEqual([]);
});

it("replaces an unreadable verdict", async () => {
  const { prisma, readForeground } = await prepareHeartbeats(11);
  await prisma.snapshotBackground.create({ data: { id: "latest", verdictJson: "{" } });
  expect(await readForeground()).toEqual(["beats/"]);
  expect(await prisma.snapshotBackground.findMany()).toEqual([
    { id: "latest", verdictJson: '{"rule":2,"foreground":[0],"background":[]}' },
  ]);
});

it.each([
  ["1.10 stays", {}, []],
  ["this rule stays", { rule: 2 }, []],
  ["another rule is replaced", { rule: 3 }, ["beats/"]],
])("a verdict of %s", async (_, version, foreground) => {
  const { prisma, readForeground } = await prepareHeartbeats(0);
  const verdictJson = JSON.stringify({ ...version, foreground: [], background: [] });
  await prisma.snapshotBackground.create({ data: { id: "latest", verdictJson } });
  expect(await readForeground()).toEqual(foreground);
});

it("still answers if the verdicts can't be saved", async () => {
  const { readForeground } = await prepareHeartbeats(12);
  const fail = () => Promise.reject(new Error("database or disk is full"));
  expect(await readForeground({ reserveBackgroundVerdicts: fail, saveBackgroundVerdicts: fail })).toEqual([]);
});

it("only reads the folders of as many changes as a page needs", async () => {
  const { createReader, listSummaries } = await prepareHeartbeats(12);
  const summaries = await listSummaries(100);
  const { digests, from } = await createReader().readDigests(dc1, summaries, 2);
  expect([[...digests.keys()], from]).toEqual([["latest", "beat-0", "beat-1"], summaries[2]?.takenAt]);
});
