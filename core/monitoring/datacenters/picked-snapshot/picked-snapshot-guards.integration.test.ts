import { rmSync } from "node:fs";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { aclWords } from "#testing/consul/consul-acls.ts";
import { prepareConsul } from "#testing/fixtures/consul-fixture.ts";
import { deleteTree, writeKeys } from "#testing/fixtures/partial-restore-fixture.ts";
import { clusterId, startRuntime, type TestRuntime } from "#testing/runtime.ts";
import { toPlainText } from "../phrase.ts";

const consul = prepareConsul();
const dc = { clusterId, datacenter: "dc1" };
const ids = { unreadable: "", full: "", latest: "" };
const manyFolders = Array.from({ length: 21 }, (_, at) => `team-${at}/key`);
let snapkeep: TestRuntime;

const write = (keys: string[], value: string) =>
  writeKeys(
    consul.target(),
    keys.map((key) => ({ key, value })),
  );
const pick = (name: keyof typeof ids, key = "") =>
  snapkeep.execute("datacenters.pick", { ...dc, snapshotId: ids[name], key });
const timeline = (key: string) => snapkeep.execute("datacenters.timeline", { ...dc, key });
const setLiveCheck = (liveCheck: boolean) =>
  snapkeep.execute("clusters.update", {
    id: clusterId,
    name: "default",
    addresses: [consul.address()],
    liveCheck,
  });

async function take(name: keyof typeof ids): Promise<void> {
  ids[name] = (await snapkeep.take()).id;
  await snapkeep.runtime.summarize();
}

/** The latest snapshot lacks `app/gone`, and has new values in many folders. */
beforeAll(async () => {
  snapkeep = await startRuntime({ consulAddress: consul.address(), token: consul.target().token });
  await setLiveCheck(false);
  await take("unreadable");
  await write(["app/kept", "app/gone", ...manyFolders], "old");
  await take("full");
  await deleteTree(consul.target(), "app/gone");
  await write(manyFolders, "new");
  await take("latest");
  const archive = snapkeep.archivePath(ids.unreadable);
  for (const file of [archive, archive.replace(/snap$/, "contents")]) rmSync(file);
});
afterAll(() => snapkeep?.remove());

describe("without a deletion check", () => {
  it.each(["app/kept", "app/"])("%s is neither called present nor missing", async (name) => {
    const text = expect.stringContaining("doesn't know whether");
    expect((await timeline(name)).key).toMatchObject({ existsNow: null, text });
  });

  it("a list of missing keys warns that it is only from the latest snapshot", async () => {
    expect((await pick("full")).warning).toBe("Compared with the latest snapshot, and not with Consul.");
  });
});

describe("with a deletion check", () => {
  beforeAll(async () => {
    await setLiveCheck(true);
    await snapkeep.runtime.checkLive();
  });

  it.each([
    ["latest", "", /^$/],
    ["full", "", /^$/],
    ["latest", "app/gone", /isn't in this snapshot/],
    ["unreadable", "", /Could not read/],
  ] as const)("the warning of the %s snapshot for the key %j is %s", async (name, key, warning) => {
    expect((await pick(name, key)).warning).toMatch(warning);
  });

  it("only the missing keys of a folder are preselected", async () => {
    expect(await pick("full", "app/")).toMatchObject({
      comesBack: [{ isPreselected: true, selections: [{ prefix: "app/", onlyMissing: true }] }],
    });
  });

  it.each([
    ["app/kept", "latest", "It is in the latest snapshot"],
    ["app/gone", "full", "It was last seen in the"],
    ["app/", "full", "1 of 2 keys in app/ is missing"],
  ] as const)("the timeline of %s offers the %s snapshot, and says: %s", async (key, name, words) => {
    expect((await timeline(key)).key).toMatchObject({
      snapshotId: ids[name],
      text: expect.stringContaining(words),
      textParts: expect.arrayContaining([{ text: key, isName: true }]),
    });
  });

  it("the row of a removal opens the last snapshot with the key", async () => {
    expect((await timeline("app/gone")).rows[0]).toMatchObject({ kind: "removed", snapshotId: ids.full });
  });

  it("the row of a change picks the snapshot before it, and names the one after it", async () => {
    const [row] = (await timeline("team-1/")).rows;
    expect(row).toMatchObject({ kind: "changed", snapshotId: ids.full, changedIn: ids.latest });
  });

  it("a change in many folders names the first two", async () => {
    const row = (await timeline("")).rows.find(({ kind }) => kind === "changed");
    expect(toPlainText(row?.title ?? [])).toBe("1 key changed in team-0/, 1 in team-1/, 19 elsewhere");
    expect(row?.changedIn).toBe(ids.latest);
  });

  it("a key that is missing isn't overwritten if an application writes it first", async () => {
    expect((await pick("full", "app/gone")).comesBack).toMatchObject([
      { selections: [{ onlyMissing: true }] },
    ]);
  });

  it.each([
    ["no row", "", true],
    ["the loss", "", true],
    ["a change", "", false],
    ["a change", "app/", false],
  ])("with %s picked and the search %j, the lost key is preselected: %s", async (row, key, isPreselected) => {
    const kind = { "the loss": "loss", "a change": "changed" }[row];
    const rowId = (await timeline(key)).rows.find((one) => one.kind === kind)?.id;
    const { comesBack } = await snapkeep.execute("datacenters.pick", {
      ...dc,
      snapshotId: ids.full,
      key,
      rowId,
    });
    expect(comesBack).toMatchObject([{ count: 1, isPreselected }]);
  });

  it("a folder that no readable snapshot has isn't called missing", async () => {
    const text = expect.stringContaining("1 snapshot could not be searched");
    expect((await timeline("other/")).key).toMatchObject({ existsNow: null, text });
  });

  it.each([
    ["dc1", true],
    ["dc2", false],
  ])("the timeline of %s suggests names from dc1: %s", async (datacenter, isSuggested) => {
    const { key } = await snapkeep.execute("datacenters.timeline", { clusterId, datacenter, key: "kep" });
    expect(key?.similar).toEqual(isSuggested ? ["app/kept"] : []);
  });
});

describe("the tokens that would come back", () => {
  const acls = () => aclWords(consul.target());
  const create = async (Description: string, policies: string[], roles: string[] = []) =>
    (await acls().token(policies, roles, { Description })).AccessorID;

  /** Picks a snapshot that is older than the one of the tokens' loss. */
  async function rowsAfterDeleting(accessorIds: string[], meanwhile?: () => Promise<unknown>) {
    const { id: snapshotId } = await snapkeep.take();
    await meanwhile?.();
    await take("latest");
    for (const id of accessorIds) await acls().remove(`token/${id}`);
    await take("latest");
    const { comesBack } = await snapkeep.execute("datacenters.pick", { ...dc, snapshotId });
    return comesBack.map(({ count, selections }) => ({ count, selections }));
  }

  it("select no management token and no issued one, but count them", async () => {
    await acls().policy("app");
    await acls().policy("admin", 'acl = "write"');
    await acls().role("admins", "admin");
    const widenedId = await acls().policy("widened");
    const identity = await create("app", ["app"]);
    const withheld = [
      await create("root", ["global-management"]),
      await create("by a role", [], ["admins"]),
      await create("by a later change", ["widened"]),
      await create("_nomad_si web", ["app"]),
    ];
    const widen = () => acls().put(`policy/${widenedId}`, { Name: "widened", Rules: 'acl = "write"' });
    expect(await rowsAfterDeleting([identity, ...withheld], widen)).toEqual([
      { count: withheld.length, selections: [] },
      { count: 1, selections: [{ kind: "acl-token", identity, onlyMissing: true }] },
    ]);
  });

  it.each([
    [21, 21],
    [101, 0],
  ])("are never selected by their type beside an issued one (%i tokens)", async (count, selected) => {
    const accessorIds = [await create("_nomad_si api", ["app"])];
    for (let at = 0; at < count; at += 1) accessorIds.push(await create(`app ${count} ${at}`, ["app"]));
    const selections = (await rowsAfterDeleting(accessorIds)).flatMap((row) => row.selections);
    expect(selections.map((selection) => "identity" in selection)).toEqual(Array(selected).fill(true));
  });
});
