import { expect, it, onTestFinished } from "vitest";
import { concurrencyLimits } from "#core/kernel/operations/limits.ts";
import { startConsulServer } from "#testing/consul-cluster.ts";
import { readKey, writeKey } from "#testing/consul-http.ts";
import {
  call,
  consul,
  first,
  prepareLossFixture,
  remove,
  snapkeep,
  take,
} from "#testing/fixtures/loss-fixture.ts";
import { partialRestoreWords } from "#testing/fixtures/partial-restore-fixture.ts";
import { administrator, clusterId } from "#testing/runtime.ts";
import { uploadArchive } from "#testing/upload-archive.ts";
import { waitFor } from "#testing/wait-for.ts";
import type { DifferenceFocus, DifferenceGroup } from "./contract.ts";
import { listItemIds } from "./names.ts";

prepareLossFixture();

const dc = { clusterId, datacenter: "dc1" };
const app = "config/prod/shop/";
const inApp = (...names: string[]) => names.map((name) => `${app}${name}`);
const password = "config/prod/billing/password";
const write = (keys: readonly string[], value: string) =>
  Promise.all(keys.map((key) => writeKey(consul.target(), key, value)));
const writeEntry = (Name: string, Protocol: string) =>
  call("PUT", "config", { Kind: "service-defaults", Name, Protocol });
const deleteSnapshot = (id: string) => snapkeep.execute("snapshots.delete", { id });

let beat = 0;
async function beatAndTake(heartbeats = ["beats/a", "beats/b"]): Promise<string> {
  beat += 1;
  await write(heartbeats, `${beat}`);
  return take();
}

/** A deploy with every type of change. Some of its keys are written again, and other teams write before and after it. */
async function playDeploy(earlierSnapshots = 1) {
  await remove("config/");
  await write([...inApp("ttl", "size", "pool", "old", "dropped", "revived"), password, "mail/from"], "good");
  let earlier = "";
  for (let count = 0; count < earlierSnapshots; count += 1) earlier = await beatAndTake();
  await write(["mail/from"], "earlier");
  const before = await beatAndTake();
  await write(inApp("ttl", "size", "pool", "dropped", "flag", "tuned"), "bad");
  for (const key of inApp("old", "revived")) await remove(key);
  const after = await beatAndTake();
  await write([...inApp("pool", "tuned", "revived", "later"), password], "hotfix");
  await remove(`${app}dropped`);
  return { earlier, before, after };
}

async function openUndo(snapshotId: string, focus: DifferenceFocus) {
  const { id } = await snapkeep.execute("comparisons.start", { a: { snapshotId }, b: dc });
  await waitFor("the comparison", async () => (await snapkeep.execute("comparisons.get", { id })).summary);
  const request = { id, view: "undo" as const, ...focus };
  const list = await snapkeep.execute("comparisons.restorable", request);
  const restores = partialRestoreWords(() => snapkeep, snapshotId);
  return {
    ...list,
    request,
    restores,
    listNames: (isWanted: (group: DifferenceGroup) => boolean) =>
      list.groups
        .filter(isWanted)
        .flatMap(({ items }) => items.map(({ label }) => label))
        .sort(),
    async plan(isWanted: (group: DifferenceGroup) => boolean) {
      const items = [...listItemIds(list.groups.filter(isWanted).flatMap(({ itemRanges }) => itemRanges))];
      const plan = await snapkeep.execute("recoveries.planDifferences", { ...request, ...dc, items });
      return restores.settled(plan.id);
    },
  };
}

const isAsLeft = ({ relation, fate }: DifferenceGroup) => relation === "own" && fate === undefined;
const isRestoredAsLeft = (group: DifferenceGroup) => isAsLeft(group) && group.action === "restore";

it("tells a change's own keys from hotfixes, heartbeats and later writes, and preselects none", async () => {
  const { before, after } = await playDeploy(14);
  const { listNames, change } = await openUndo(before, { changedIn: after });
  expect(change).toMatchObject({
    title: expect.stringMatching(/^4 keys changed, 2 added, 2 deleted in config\//),
    whyUnknown: null,
  });
  expect(listNames(isRestoredAsLeft)).toEqual(["beats/a", "beats/b", ...inApp("old", "size", "ttl")]);
  expect(listNames((group) => isAsLeft(group) && group.action === "delete")).toEqual(inApp("flag"));
  expect(listNames(({ fate }) => fate === "rewritten")).toEqual(inApp("dropped", "pool", "revived", "tuned"));
  expect(listNames(({ relation }) => relation === undefined)).toEqual([password, `${app}later`]);
  expect(listNames(({ isPreselected }) => isPreselected)).toEqual([]);
});

it("heartbeats hide no overwritten key of their folder, and only its usual additions fold", async () => {
  const heartbeats = Array.from({ length: 25 }, (_, at) => `fleet/heartbeat-${at}`);
  const settings = ["fleet/a", "fleet/ttl", "fleet/c"];
  async function workAndTake(): Promise<string> {
    await write([`fleet/job-${beat}`], "new");
    return beatAndTake(heartbeats);
  }
  const listLineCounts = async (snapshotId: string) =>
    (await snapkeep.execute("datacenters.change", { ...dc, snapshotId })).change?.lines.map(
      ({ countText }) => countText,
    );
  await write(settings, "good");
  let before = await workAndTake();
  // On the first day, the oldest snapshot says which keys are old.
  await deleteSnapshot(first);
  for (let count = 0; count < 14; count += 1) before = await workAndTake();
  expect(await listLineCounts(before)).toEqual([]);
  await write(settings, "bad");
  const job = `fleet/job-${beat}`;
  const after = await workAndTake();
  expect(await listLineCounts(after)).toEqual(["3 changed"]);
  await write(["fleet/ttl", ...heartbeats], "newer");

  const { listNames, plan } = await openUndo(before, { changedIn: after });
  expect(listNames(isAsLeft)).toEqual(["fleet/a", "fleet/c"]);
  expect(listNames(({ relation, fate }) => relation === "own" && fate === "rewritten")).toEqual(
    ["fleet/ttl", ...heartbeats].sort(),
  );
  expect(listNames(({ relation }) => relation === "background")).toEqual([job]);
  expect((await plan(isAsLeft)).notes).toEqual([
    `1 key that the change added stays in Consul: "${job}".`,
    expect.stringMatching(/^In the selected folders, 26 keys that were written again .*: "fleet\/ttl", /),
  ]);
});

it("a change with only background writes can be undone, and its hotfixes are marked", async () => {
  let before = "";
  for (let count = 0; count < 14; count += 1) before = await beatAndTake();
  const after = await beatAndTake();
  await write(["beats/b"], "hotfix");
  const { listNames, change, plan, restores } = await openUndo(before, { changedIn: after });
  expect(change).toMatchObject({ title: "", whyUnknown: null });
  expect(listNames(({ fate }) => fate === "rewritten")).toEqual(["beats/b"]);
  await restores.apply((await plan(isAsLeft)).id);
  expect(await readKey(consul.target(), "beats/a")).toBe(`${beat - 1}`);
  expect(await readKey(consul.target(), "beats/b")).toBe("hotfix");
});

it("the list of an undo counts as one comparison while it is built, however many requests wait for it", async () => {
  const { before, after } = await playDeploy();
  const { id } = (await openUndo(before, {})).request;
  const list = () => snapkeep.execute("comparisons.restorable", { id, view: "undo", changedIn: after });
  const releaseSlots = Array.from({ length: concurrencyLimits.comparison.each }, () =>
    snapkeep.runtime.limits.acquireSlot("comparison", administrator.userId),
  );
  onTestFinished(() => releaseSlots.forEach((releaseSlot) => void releaseSlot()));
  await expect(list()).rejects.toMatchObject({ code: "rate_limited" });
  releaseSlots[0]?.();
  await expect(Promise.all([list(), list(), list()])).resolves.toHaveLength(3);
  expect(() => snapkeep.runtime.limits.acquireSlot("comparison", administrator.userId)()).not.toThrow();
});

it("each deepest folder of a change is a group, and a search for one counts only its keys", async () => {
  const keys = [...inApp("ttl", "size", "db/pool"), "config/prod/shop-admin/url", password];
  await write([...keys, "config/prod/billing-old/url", "config/prod/mail/from"], "good");
  const before = await take();
  await write([...keys, "config/prod/mail-relay/host"], "bad");
  const { groups, request } = await openUndo(before, { changedIn: await take() });
  expect(groups.map(({ title }) => title.replace("config/prod/", "")).sort()).toEqual([
    "billing/",
    "mail-relay/",
    "shop-admin/",
    "shop/",
    "shop/db/",
  ]);

  const { id } = request;
  const search = (pattern: string) =>
    snapkeep.execute("comparisons.outline", { id, pattern, keyMatch: "auto" });
  for (const pattern of ["config/prod/shop", app, `${app}*`])
    expect(await search(pattern)).toMatchObject({
      keyFolder: app,
      total: 3,
      kinds: [{ count: 3 }],
      folders: [{ sharedPath: app, size: 3, count: 3 }],
    });
  expect(await search("config/prod/mail")).toMatchObject({ keyFolder: "config/prod/mail/", total: 0 });
  expect(await search("config/prod/sho")).toMatchObject({
    keyMatch: "start",
    total: 6,
    search: { total: 4, kinds: [{ count: 4 }] },
    folders: [{ count: 4 }],
  });
  expect(await search("relay")).toMatchObject({ keyMatch: "inside", search: { total: 1 } });
  const { key } = await snapkeep.execute("datacenters.timeline", { ...dc, key: "config/prod/shop" });
  expect(key).toMatchObject({ folder: app });
});

it("the plan names the added keys that stay and what it leaves in a selected folder, and writes only what was selected", async () => {
  const { before, after } = await playDeploy();
  const { plan, restores } = await openUndo(before, { changedIn: after });
  expect((await plan(({ relation }) => relation === "own")).notes).toEqual([]);
  const rewrittenNote = `In the selected folders, 3 keys that were written again since the change won't be restored: "${app}dropped", "${app}pool", "${app}revived".`;
  expect((await plan((group) => isAsLeft(group) && group.action === "delete")).notes).toEqual([
    `In the selected folders, 3 keys that the change overwrote or deleted won't be restored: "${app}old", "${app}size", "${app}ttl".`,
    `1 key that the change added stays in Consul: "${app}tuned".`,
    rewrittenNote,
  ]);
  const { id, notes } = await plan(isRestoredAsLeft);
  expect(notes).toEqual([
    `2 keys that the change added stay in Consul: "${app}flag", "${app}tuned".`,
    rewrittenNote,
  ]);
  expect(await restores.apply(id)).toMatchObject({ state: "applied" });
  const keys = [...inApp("ttl", "old", "pool", "flag", "dropped"), password];
  expect(await Promise.all(keys.map((key) => readKey(consul.target(), key)))).toEqual([
    "good",
    "good",
    "hotfix",
    "bad",
    null,
    "hotfix",
  ]);
});

it("records are the change's own, too, also those that a plan can't restore", async () => {
  const register = (Node: string) => call("PUT", "catalog/register", { Node, Address: "192.0.2.1" });
  for (const name of ["web", "api", "db"]) await writeEntry(name, "http");
  await register("removed");
  const before = await take();
  for (const name of ["web", "api", "new"]) await writeEntry(name, "tcp");
  await call("PUT", "catalog/deregister", { Node: "removed" });
  const after = await take();
  for (const name of ["api", "db"]) await writeEntry(name, "grpc");
  await register("later");

  const { listNames, plan, request } = await openUndo(before, { changedIn: after });
  const listEntries = (isWanted: (group: DifferenceGroup) => boolean) =>
    listNames(isWanted).map((label) => label.split("/").at(-1));
  expect(listEntries(isAsLeft)).toEqual(["new", "web"]);
  expect(listEntries(({ fate }) => fate === "rewritten")).toEqual(["api"]);
  expect(listEntries(({ relation }) => relation === undefined)).toEqual(["db"]);
  expect((await plan(isRestoredAsLeft)).notes).toEqual([
    '1 config entry that the change added stays in Consul: "service-defaults/new".',
  ]);
  const { folders } = await snapkeep.execute("comparisons.outline", {
    ...request,
    by: "restore",
    kind: "node",
  });
  expect(folders.map(({ section, rows }) => [section, rows.length])).toEqual([
    ["leftOut", 1],
    ["leftOut", 1],
  ]);
  expect(folders.find(({ relation }) => relation === "own")?.rows).toMatchObject([{ change: "removed" }]);
});

it.each([
  [["before"], /before the change was deleted.*earlier writes\.$/],
  [["after"], /^The snapshot with the change was deleted/],
  [["before", "after"], /earlier writes.*later writes/],
] as const)(
  "without the snapshots %j, no key is the change's own, and its folders are marked",
  async (gone, why) => {
    const ids = await playDeploy();
    await take();
    for (const name of gone) await deleteSnapshot(ids[name]);
    const isBeforeGone = gone[0] === "before";
    const { change: details } = await snapkeep.execute("datacenters.change", {
      ...dc,
      snapshotId: ids.after,
    });
    expect(details?.before.snapshotId).toBe(ids.before);
    expect(details?.undoFrom?.snapshotId).toBe(isBeforeGone ? ids.earlier : ids.before);

    const { listNames, change, plan } = await openUndo(details?.undoFrom?.snapshotId ?? "", {
      changedIn: ids.after,
    });
    expect(change?.whyUnknown).toMatch(why);
    expect(listNames(({ relation, isPreselected }) => relation === "own" || isPreselected)).toEqual([]);
    expect(listNames(({ relation }) => relation === "folder")).toEqual(
      expect.arrayContaining(inApp("ttl", "old", "flag")),
    );
    expect(listNames(({ relation }) => relation === undefined).includes("mail/from")).toBe(isBeforeGone);
    expect((await plan(({ action }) => action === "restore")).notes).toEqual([]);
  },
);

it("a list that starts from another snapshot calls no key the change's own", async () => {
  const { earlier, after } = await playDeploy();
  const { listNames, change } = await openUndo(earlier, { changedIn: after });
  expect(change?.whyUnknown).toMatch(/doesn't start from the snapshot just before/);
  expect(listNames(({ relation }) => relation === "own")).toEqual([]);
});

it("an undo doesn't fall back to an upload of another cluster's archive", async () => {
  const staging = await startConsulServer({ dev: true });
  onTestFinished(() => staging.stop());
  const address = staging.server.httpAddress;
  const earlier = await beatAndTake();
  const archive = Buffer.from(await (await fetch(`${address}/v1/snapshot`)).arrayBuffer());
  // The wrong label is only accepted while Snapkeep doesn't know the other cluster.
  await uploadArchive(snapkeep, archive, dc);
  const { id } = await snapkeep.execute("clusters.create", { name: "staging", addresses: [address] });
  await snapkeep.take({ clusterId: id, datacenter: "dc1" });
  const before = await beatAndTake();
  await write(inApp("url"), "bad");
  const after = await beatAndTake();
  await deleteSnapshot(before);
  const { change } = await snapkeep.execute("datacenters.change", { ...dc, snapshotId: after });
  expect(change?.undoFrom?.snapshotId).toBe(earlier);
});
