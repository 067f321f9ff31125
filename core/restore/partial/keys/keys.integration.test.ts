import { afterAll, beforeAll, beforeEach, describe, expect, it } from "vitest";
import { isAppError } from "#core/kernel/errors.ts";
import { createToken } from "#testing/consul/consul-token.ts";
import { askConsul, callConsul, writeKey } from "#testing/consul-http.ts";
import {
  deleteTree,
  openPartialRestoreFixture,
  type PartialRestoreFixture,
  readTree,
  writeKeys,
} from "#testing/fixtures/partial-restore-fixture.ts";
import { clusterId } from "#testing/runtime.ts";

const allFlags = "18446744073709551615";
const allBytes = Buffer.from(Array.from({ length: 256 }, (_, at) => at));
const odd = [
  { key: "odd/binary", value: allBytes, flags: allFlags },
  { key: "odd/empty", value: "", flags: "9007199254740993" },
  { key: "odd/with space & ?#=+", value: "a" },
  { key: "odd/100%/%2F", value: "b" },
  { key: "odd/ünïcode/😀/\u2028", value: "c" },
  { key: "odd/a//b/./c", value: "d" },
  { key: "odd//", value: "e" },
  { key: 'odd/"quoted\\"Flags": 5,', value: "f", flags: "3" },
  { key: "odd/replaced\ufffd", value: "g" },
];
const large = Buffer.alloc(512 * 1024, 7);

let fixture: PartialRestoreFixture;
beforeAll(async () => {
  fixture = await openPartialRestoreFixture(async (target) => {
    await writeKeys(target, odd);
    await writeKey(target, "large/one", large);
    await callConsul(target, "PUT", `/v1/kv/large/flags?flags=${allFlags}`, large.subarray(1));
    for (const last of ["%FF%FE", "%C3%28"]) await callConsul(target, "PUT", `/v1/kv/raw/${last}`, allBytes);
    await writeKeys(target, [
      { key: "app/a", value: "1" },
      { key: "app/b", value: "2", flags: "7" },
      { key: "app/c", value: "3" },
      { key: "app/db_password", value: "never-to-be-told" },
      { key: "apple", value: "4" },
    ]);
  });
});
afterAll(() => fixture?.close());
beforeEach(() => fixture.proxy.clear());

const refusal = (work: Promise<unknown>): Promise<string> =>
  work.then(
    () => "ok",
    (error: unknown) => (isAppError(error) ? `${error.code}: ${error.userMessage}` : String(error)),
  );
const contents = async (prefix: string) =>
  new Map(
    [...(await readTree(fixture.target, prefix))].map(([key, { value, flags }]) => [key, { value, flags }]),
  );

describe("exact bytes", () => {
  it("restores every name, value and flag exactly", async () => {
    const before = await contents("");
    for (const prefix of ["odd", "large/", "raw/"]) await deleteTree(fixture.target, prefix);
    const plan = await fixture.plan([{ prefix: "odd" }, { prefix: "large/" }, { prefix: "raw/" }]);
    expect(plan).toMatchObject({ state: "planned", notes: [], canApply: true, canUndo: false });
    expect(plan.counts).toMatchObject({ create: 13, update: 0, unchanged: 0 });
    expect(await fixture.apply(plan.id)).toMatchObject({
      state: "applied",
      outcomeText: "13 of 13 restored.",
      counts: { applied: 13 },
    });
    expect(await contents("")).toEqual(before);
    for (const last of ["%FF%FE", "%C3%28"]) {
      const [found] = await callConsul<{ Value: string }[]>(fixture.target, "GET", `/v1/kv/raw/${last}`);
      expect(found?.Value).toBe(allBytes.toString("base64"));
    }
    const again = await fixture.plan([{ prefix: "" }]);
    expect(again.counts).toMatchObject({ create: 0, update: 0, unchanged: 18 });
  });

  it("leaves existing keys unchanged if only missing ones are restored", async () => {
    await writeKeys(fixture.target, [{ key: "app/b", value: "newer" }]);
    await deleteTree(fixture.target, "app/c");
    const plan = await fixture.plan([{ prefix: "app/", onlyMissing: true }]);
    expect(plan.counts).toMatchObject({ create: 1, update: 0, unchanged: 0 });
    expect(plan.notes).toEqual(["3 keys still exist in the live data and won't be changed."]);
    await fixture.apply(plan.id);
    expect(String((await contents("app/c")).get("app/c")?.value)).toBe("3");
    expect(String((await contents("app/b")).get("app/b")?.value)).toBe("newer");
    // Selected twice, it is restored in both cases.
    const both = await fixture.plan([
      { prefix: "app/", onlyMissing: true },
      { keyId: Buffer.from("app/b").toString("base64url") },
    ]);
    expect(both.counts).toMatchObject({ create: 0, update: 1 });
    await fixture.apply(both.id);
  });

  it("selects single keys by their bytes", async () => {
    const keys = ["odd/a//b/./c", "odd/replaced\ufffd", "app/a"];
    await writeKeys(fixture.target, [{ key: "odd/a//b/./c", value: "other" }]);
    await deleteTree(fixture.target, "odd/replaced\ufffd");
    const selections = [...keys, "no/such"].map((key) => ({ keyId: Buffer.from(key).toString("base64url") }));
    const plan = await fixture.plan(selections);
    expect(plan.notes).toEqual(["1 key you selected isn't in the snapshot."]);
    const items = await fixture.items(plan.id);
    expect(items.map(({ label, action, parts }) => [label, action, parts])).toEqual([
      ["app/a", "unchanged", []],
      ["odd/a//b/./c", "update", ["value"]],
      ["odd/replaced\ufffd", "create", []],
    ]);
    await fixture.apply(plan.id);
    const now = await contents("odd");
    expect(now.get("odd/a//b/./c")?.value.toString()).toBe("d");
    expect(now.get("odd/replaced\ufffd")?.value.toString()).toBe("g");
  });
});

describe("plan, apply, undo", () => {
  it("shows a plan, applies only that, and undoes it", async () => {
    await writeKeys(fixture.target, [
      { key: "app/a", value: "changed" },
      { key: "app/b", value: "2", flags: "8" },
      { key: "app/new", value: "stays" },
    ]);
    await deleteTree(fixture.target, "app/db_password");
    const before = await contents("");
    const plan = await fixture.plan([{ prefix: "app/" }, { prefix: "app/a" }, { prefix: "nothing/" }]);
    expect(plan.counts).toMatchObject({ create: 1, update: 2, unchanged: 1 });
    expect(plan.notes).toEqual([
      "1 key exists only in the live data. A partial restore doesn't delete or change them.",
      'The snapshot has no keys that start with "nothing/".',
    ]);
    expect(await contents("")).toEqual(before);
    const items = await fixture.items(plan.id, "create,update");
    expect(
      items.map(({ label, action, parts, closed, liveBytes, snapshotBytes, result }) => ({
        label,
        action,
        parts,
        closed,
        liveBytes,
        snapshotBytes,
        result,
      })),
    ).toEqual([
      {
        label: "app/a",
        action: "update",
        parts: ["value"],
        closed: null,
        liveBytes: 7,
        snapshotBytes: 1,
        result: null,
      },
      {
        label: "app/b",
        action: "update",
        parts: ["flags"],
        closed: null,
        liveBytes: 1,
        snapshotBytes: 1,
        result: null,
      },
      {
        label: "app/db_password",
        action: "create",
        parts: [],
        closed: "*password*",
        liveBytes: null,
        snapshotBytes: 16,
        result: null,
      },
    ]);

    const applied = await fixture.apply(plan.id);
    expect(applied).toMatchObject({ state: "partial", reason: "a test", canUndo: true, canApply: false });
    expect(
      Object.fromEntries(
        [...(await contents("app/"))].map(([key, { value, flags }]) => [key, `${value} ${flags}`]),
      ),
    ).toEqual({
      "app/a": "1 0",
      "app/b": "2 7",
      "app/c": "3 0",
      "app/db_password": "never-to-be-told 0",
      "app/new": "stays 0",
    });
    expect(await refusal(fixture.apply(plan.id))).toBe(
      `conflict: ada has already started this partial restore. See ${plan.id} for its result.`,
    );

    expect(await fixture.undo(plan.id)).toMatchObject({
      state: "undone",
      outcomeText: "3 undone.",
      canUndo: false,
    });
    expect(await contents("")).toEqual(before);
    expect(await refusal(fixture.undo(plan.id))).toBe("conflict: There is nothing to undo.");
    const rows = await fixture.snapkeep().auditRows();
    expect(
      rows
        .filter((row) => row.action.startsWith("recovery.") && row.outcome !== "failed")
        .slice(-6)
        .map((row) => `${row.action} ${row.outcome} ${row.reason}`),
    ).toEqual([
      "recovery.plan intent null",
      "recovery.plan ok null",
      "recovery.apply intent a test",
      "recovery.apply ok a test",
      "recovery.undo intent a test",
      "recovery.undo ok a test",
    ]);
    for (const text of ["never-to-be-told", Buffer.from("never-to-be-told").toString("base64")])
      expect(fixture.told().includes(text)).toBe(false);
  });

  it("ignores keys changed after the plan, when applying and when undoing", async () => {
    await writeKeys(fixture.target, [
      { key: "app/a", value: "x" },
      { key: "app/b", value: "y" },
      { key: "app/c", value: "z" },
    ]);
    await deleteTree(fixture.target, "apple");
    const plan = await fixture.plan([{ prefix: "app" }]);
    await writeKeys(fixture.target, [
      { key: "app/a", value: "somebody's" },
      { key: "apple", value: "somebody's" },
    ]);
    const applied = await fixture.apply(plan.id);
    expect(applied).toMatchObject({ state: "partial", counts: { applied: 3, conflict: 2 } });
    expect(
      (await fixture.items(plan.id, "conflict")).map(({ label, resultText }) => [label, resultText]),
    ).toEqual([
      ["app/a", "Skipped, because it changed after the plan was created."],
      ["apple", "Skipped, because it changed after the plan was created."],
    ]);
    await writeKeys(fixture.target, [{ key: "app/b", value: "later" }]);
    expect(await fixture.undo(plan.id)).toMatchObject({
      state: "undone-partial",
      counts: { undone: 2, undoConflict: 1 },
    });
    const now = await contents("app");
    expect(
      [now.get("app/a"), now.get("apple"), now.get("app/b"), now.get("app/c")].map((one) =>
        one?.value.toString(),
      ),
    ).toEqual(["somebody's", "somebody's", "later", "z"]);
  });

  it("also works by path, for values too large for a transaction and names that aren't UTF-8", async () => {
    const small = Buffer.from("small");
    const putRaw = (value: Uint8Array) => callConsul(fixture.target, "PUT", "/v1/kv/raw/%FF%FE", value);
    const raw = async () => {
      const [found] = await callConsul<{ Value: string }[]>(fixture.target, "GET", "/v1/kv/raw/%FF%FE");
      return Buffer.from(found?.Value ?? "", "base64");
    };
    await writeKey(fixture.target, "large/one", large.subarray(2));
    await writeKey(fixture.target, "large/flags", small);
    await putRaw(small);
    const before = await contents("large/");
    const plan = await fixture.plan([{ prefix: "large/" }, { prefix: "raw/" }]);
    expect(plan.counts).toMatchObject({ update: 3, unchanged: 1 });
    await writeKey(fixture.target, "large/flags", "somebody's");
    expect(await fixture.apply(plan.id)).toMatchObject({
      state: "partial",
      counts: { applied: 2, conflict: 1 },
    });
    const now = await contents("large/");
    expect(now.get("large/one")?.value.equals(large)).toBe(true);
    expect(now.get("large/flags")?.value.toString()).toBe("somebody's");
    expect((await raw()).equals(allBytes)).toBe(true);
    await putRaw(Buffer.from("later"));
    expect(await fixture.undo(plan.id)).toMatchObject({
      state: "undone-partial",
      counts: { undone: 1, undoConflict: 1 },
    });
    expect((await contents("large/")).get("large/one")).toEqual(before.get("large/one"));
    expect((await raw()).toString()).toBe("later");
  });

  it("writes the other keys if the token can't write one that needs its own request", async () => {
    const rules = 'key_prefix "" { policy = "write" } key "large/flags" { policy = "read" }';
    const token = await createToken(fixture.target, "one-large-key", rules);
    for (const prefix of ["large/", "raw/"]) await deleteTree(fixture.target, prefix);
    const plan = await fixture.plan([{ prefix: "large/" }, { prefix: "raw/" }], token);
    expect(await fixture.apply(plan.id, token)).toMatchObject({
      state: "partial",
      counts: { create: 4, applied: 3, refused: 1 },
    });
    const [refused] = await fixture.items(plan.id, "refused");
    expect(refused).toMatchObject({ label: "large/flags" });
    // From 1.12 on, the message includes the missing permission.
    expect(refused?.resultText).toMatch(
      /^Permission denied(: .* lacks permission 'key:write' .*|\. The ACL token needs key "large\/flags" \{ policy = "write" \}\.)$/,
    );
  });
});

it("loses no write of another client that changes keys during the restore", async () => {
  const name = (at: number) => `many/${String(at).padStart(4, "0")}`;
  const all = Array.from({ length: 1_000 }, (_, at) => ({ key: name(at), value: `snapshot ${at}` }));
  await writeKeys(fixture.target, all);
  const taken = await fixture.snapkeep().take();
  await writeKeys(
    fixture.target,
    all.filter((_, at) => at % 2 === 0).map(({ key }) => ({ key, value: "before" })),
  );
  for (const { key } of all.filter((_, at) => at % 4 === 1))
    await callConsul(fixture.target, "DELETE", `/v1/kv/${key}`);
  const selections = [{ prefix: "many/" }];
  const input = { snapshotId: taken.id, clusterId, datacenter: "dc1", selections };
  const { id } = await fixture.snapkeep().execute("recoveries.plan", input);
  expect((await fixture.settled(id)).counts).toMatchObject({ create: 250, update: 500, unchanged: 250 });

  const written = new Map<string, string>();
  let stop = false;
  const writer = (async () => {
    for (let round = 0; !stop; round += 1) {
      const key = name((round * 37) % 1_000);
      const value = `writer ${round}`;
      await writeKey(fixture.target, key, value);
      written.set(key, value);
    }
  })();
  const applied = await fixture.apply(id);
  stop = true;
  await writer;

  const now = await readTree(fixture.target, "many/");
  for (const [key, value] of written) expect(now.get(key)?.value.toString(), key).toBe(value);
  const items = await fixture.items(id);
  expect(applied.counts.applied + applied.counts.conflict).toBe(750);
  // Both must occur for a meaningful test.
  expect(applied.counts.conflict).toBeGreaterThan(0);
  expect(applied.counts.applied).toBeGreaterThan(0);
  for (const { label, result, action } of items) {
    if (written.has(label)) continue;
    expect(result, label).toBe(action === "unchanged" ? null : "applied");
    expect(now.get(label)?.value.toString()).toBe(`snapshot ${Number(label.slice(-4))}`);
  }
  const undone = await fixture.undo(id);
  expect(undone.counts.applied + undone.counts.unknown).toBe(0);
  const after = await readTree(fixture.target, "many/");
  for (const [key, value] of written) expect(after.get(key)?.value.toString(), key).toBe(value);
});

describe("a token that Consul refuses", () => {
  it("a plan with an unknown token, or one without write permission", async () => {
    const wrong = await fixture.plan([{ prefix: "app" }], "11111111-2222-3333-4444-555555555555");
    expect(wrong).toMatchObject({ state: "failed", canApply: false });
    expect(wrong.outcomeText).toMatch(/^ACL not found\..*No data was changed\.$/);
    await writeKeys(fixture.target, [{ key: "app/a", value: "again" }]);
    const plan = await fixture.plan([{ prefix: "app/a" }]);
    const failed = await fixture.apply(plan.id, "11111111-2222-3333-4444-555555555555");
    expect(failed).toMatchObject({
      state: "failed",
      counts: { applied: 0, refused: 1 },
      outcomeText: "Nothing was written. 0 of 1 restored. 1 rejected by Consul. ACL not found.",
    });
    expect(fixture.told()).not.toContain("11111111-2222-3333-4444-555555555555");
    expect((await askConsul(fixture.target, "GET", "/v1/kv/app/a?raw")).text).toBe("again");
  });

  it("an undo with a wrong token changes nothing, and works with a valid one", async () => {
    const plan = await fixture.plan([{ prefix: "app/a" }]);
    expect(await fixture.apply(plan.id)).toMatchObject({ state: "applied" });
    const refused = await fixture.undo(plan.id, "11111111-2222-3333-4444-555555555555");
    expect(refused).toMatchObject({ state: "undone-partial", counts: { applied: 1 }, canUndo: true });
    expect(await fixture.undo(plan.id)).toMatchObject({ state: "undone", counts: { undone: 1 } });
  });
});
