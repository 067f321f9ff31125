import { describe, expect, it } from "vitest";
import {
  createTestIndexSource,
  createTestKvRecord,
  fingerprintForTests,
  makeIndex,
  testFacts,
} from "#testing/data/contents-index.ts";
import { ContentsQueryError } from "./errors.ts";
import { decodeKvKeyId } from "./key-bytes.ts";
import { parseKeyId } from "./key-namespaces.ts";
import { openContentsIndex } from "./open.ts";
import { createContentsIndexWriter } from "./writer.ts";

const openKeys = (keys: readonly (string | Uint8Array)[]) =>
  openContentsIndex(createTestIndexSource(makeIndex(keys.map((key) => createTestKvRecord(key)))));

describe("an index of keys", () => {
  it("opens with two reads and returns the indexed keys", async () => {
    const source = createTestIndexSource(makeIndex([createTestKvRecord("a")]));
    const index = await openContentsIndex(source);
    expect(source.reads()).toBe(2);
    expect(index.facts).toEqual(testFacts);
    expect(index.kinds()).toEqual([{ kind: "kv", count: 1, bytes: 86 }]);
  });

  it("is refused beside another archive", async () => {
    const source = createTestIndexSource(makeIndex([createTestKvRecord("a")]));
    const other = openContentsIndex(source, { stateSha256: "cd".repeat(32) });
    await expect(other).rejects.toMatchObject({ code: "FOREIGN" });
    expect(await openContentsIndex(source, { stateSha256: testFacts.stateSha256 })).toBeDefined();
  });

  it("stays correct if the caller reuses the buffer of its keys", async () => {
    const memory = Buffer.alloc(16);
    const chunks: Uint8Array[] = [];
    const writer = createContentsIndexWriter({
      onBytes: (chunk) => chunks.push(chunk),
      computeFingerprint: fingerprintForTests,
    });
    const names = Array.from({ length: 1000 }, (_, i) => `k${(i * 7) % 1000}`.padEnd(6, "x"));
    for (const name of names) {
      memory.write(name);
      writer.kv(createTestKvRecord(memory.subarray(0, name.length)));
    }
    writer.finish(testFacts);
    const index = await openContentsIndex(createTestIndexSource(Buffer.concat(chunks)));
    for (const name of names) expect((await index.kv.find(name))?.text).toBe(name);
  });

  it("opens when there is nothing in the archive", async () => {
    const index = await openKeys([]);
    expect(index.kinds()).toEqual([]);
    const totals = { keys: 0, valueBytes: 0 };
    expect(await index.kv.listChildren("", { limit: 10 })).toEqual({ items: [], totals, next: null });
    expect(await index.kv.find("a")).toBeNull();
    expect((await index.kv.search({ limit: 5 })).ended).toBe("end");
  });

  it("shows a key that is also a folder as both", async () => {
    const index = await openKeys(["a", "a.b", "a/", "a/x", "b"]);
    const { items } = await index.kv.listChildren("", { limit: 10 });
    expect(items.map((item) => [item.name, item.isFolder, item.keys])).toEqual([
      ["a", false, 1],
      ["a.b", false, 1],
      ["a/", true, 2],
      ["b", false, 1],
    ]);
    const inside = await index.kv.listChildren("a/", { limit: 10 });
    expect(inside.items.map((item) => [item.name, item.path.text])).toEqual([
      ["", "a/"],
      ["x", "a/x"],
    ]);
  });

  it("shows empty segments as folders without a name", async () => {
    const index = await openKeys(["", "/", "/a", "a//b"]);
    const { items } = await index.kv.listChildren("", { limit: 10 });
    expect(items.map((item) => [item.name, item.isFolder])).toEqual([
      ["", false],
      ["/", true],
      ["a/", true],
    ]);
    const inside = await index.kv.listChildren("a/", { limit: 10 });
    expect(inside.items.map((item) => item.path.text)).toEqual(["a//"]);
  });

  it("names bytes that are no UTF-8 without loss", async () => {
    const key = Uint8Array.of(0x61, 0xff, 0x00);
    const index = await openKeys([key]);
    const { items } = await index.kv.listChildren("", { limit: 1 });
    expect(items[0]?.path).toEqual({ keyId: "Yf8A", text: "a\ufffd\u0000", isUtf8: false });
    expect(await index.kv.find(decodeKvKeyId("Yf8A"))).not.toBeNull();
    expect(() => decodeKvKeyId("Yf8A=")).toThrow(ContentsQueryError);
  });

  it("keeps every number, those beyond 2^53 among them", async () => {
    const odd = {
      valueBytes: 0,
      flags: 2n ** 64n - 1n,
      lockIndex: 3,
      session: "adf4238a-882b-9ddc-4a9d-5b6758e4159e",
      createIndex: 500,
      modifyIndex: 7,
      offset: 2 ** 50,
      bytes: 91,
    };
    const wide = { createIndex: 2 ** 63, modifyIndex: 2 ** 63 + 4096, lockIndex: 2 ** 60 };
    const empty = { valueBytes: 0, value: new Uint8Array() };
    const index = await openContentsIndex(
      createTestIndexSource(
        makeIndex([
          createTestKvRecord("a", odd),
          createTestKvRecord("b", wide),
          createTestKvRecord("c", empty),
          createTestKvRecord("d"),
        ]),
      ),
    );
    expect(await index.kv.find("a")).toMatchObject({ ...odd, valueIsNil: true });
    expect(await index.kv.find("b")).toMatchObject({ ...wide, valueIsNil: false });
    expect(await index.kv.find("c")).toMatchObject({ valueBytes: 0, valueIsNil: false });
    expect(await index.kv.find("d")).toMatchObject({
      createIndex: 10,
      modifyIndex: 10,
      flags: 0n,
      session: "",
    });
  });

  it("shortens names above 4 KiB to unique ones, and ends a page at half a megabyte of names", async () => {
    const keys = Array.from(
      { length: 200 },
      (_, i) => `long/${"ü".repeat(2_100)}${String(i).padStart(3, "0")}`,
    );
    const index = await openKeys([...keys, "m".repeat(4_096), "n".repeat(5_000_000)]);
    expect(await index.kv.readTotals("long/")).toEqual({ keys: 200, valueBytes: 1_000 });
    const first = await index.kv.listChildren("long/", { limit: 500 });
    const last = await index.kv.listChildren("long/", { limit: 500, after: first.next ?? "" });
    expect([first.items.length, last.items.length, last.next]).toEqual([130, 70, null]);
    expect(first.items[0]?.path).toMatchObject({
      isUtf8: true,
      text: expect.stringMatching(/ü…\[shortened: 4208 bytes, \w{24}\]$/),
    });
    expect(await index.kv.search({ pattern: "long/*", limit: 500, budgetMs: 60_000 })).toMatchObject({
      ended: "limit",
      scanned: 130,
    });
    expect(await index.kv.find("m".repeat(4_096))).not.toBeNull();
    expect((await index.kv.listChildren("n", { limit: 1 })).items[0]?.name).toContain("5000000 bytes");
  });

  it("finds by a pattern over the whole key, and by prefix when it has no wildcard", async () => {
    const index = await openKeys([
      "checkout/a/stripe_key",
      "checkout/stripe_key",
      "checkout/x",
      "other/a_key",
    ]);
    const texts = async (pattern: string, prefix = "") =>
      (await index.kv.search({ pattern, prefix, limit: 10 })).items.map((item) => item.text);
    expect(await texts("checkout/*_key")).toEqual(["checkout/a/stripe_key", "checkout/stripe_key"]);
    expect(await texts("*_key", "checkout/s")).toEqual(["checkout/stripe_key"]);
    expect(await texts("checkout/")).toHaveLength(3);
    expect(await texts("other/*", "checkout/")).toEqual([]);
  });

  it("refuses another query's cursor, a changed cursor, and limits out of range", async () => {
    const index = await openKeys(["a/1", "a/2", "b/1", "b/2"]);
    const { next } = await index.kv.listChildren("a/", { limit: 1 });
    const after = next ?? "";
    const refused = [
      () => index.kv.listChildren("b/", { limit: 1, after }),
      () =>
        index.kv.listChildren("a/", {
          limit: 1,
          after: `${after.startsWith("A") ? "B" : "A"}${after.slice(1)}`,
        }),
      () => index.kv.listChildren("a/", { limit: 1, after: "" }),
      () => index.kv.listChildren("a/", { limit: 0 }),
      () => index.kv.listChildren("a/", { limit: 1001 }),
      () => index.kv.search({ limit: 1, after }),
    ];
    for (const one of refused) await expect(one()).rejects.toBeInstanceOf(ContentsQueryError);
  });

  it("stops a search at its time limit and can continue it", async () => {
    const keys = Array.from({ length: 5000 }, (_, i) => `k${String(i).padStart(5, "0")}`);
    const index = await openKeys(keys);
    const page = await index.kv.search({ pattern: "*04999", limit: 10, budgetMs: 0 });
    expect(page).toMatchObject({ items: [], ended: "budget", scanned: 256 });
    // On a busy machine, the default time budget could end the search early.
    const more = { limit: 10, after: page.next ?? "", budgetMs: 60_000 };
    const rest = await index.kv.search({ pattern: "*04999", ...more });
    expect(rest).toMatchObject({ ended: "end", scanned: 4744 });
    expect(rest.items.map((item) => item.text)).toEqual(["k04999"]);
  });
});

describe("keys out of order", () => {
  it("keeps the same key in several namespaces apart", async () => {
    const namespaces = [{ namespace: "a" }, { namespace: "b", partition: "p" }, {}];
    const index = await openContentsIndex(
      createTestIndexSource(
        makeIndex(namespaces.map((ns, i) => createTestKvRecord("key", { ...ns, valueBytes: i }))),
      ),
    );
    const found = await index.kv.findAll("key");
    expect(found.map((entry) => [entry.namespace, entry.partition, entry.valueBytes])).toEqual([
      ["a", "default", 0],
      ["b", "p", 1],
      ["default", "default", 2],
    ]);
    expect(found.map(({ keyId }) => parseKeyId(keyId))).toEqual(
      found.map(({ partition, namespace }) => ({ key: Buffer.from("key"), ns: { partition, namespace } })),
    );
    expect(await index.kv.findAll("ke")).toEqual([]);
    const { items, totals } = await index.kv.listChildren("", { limit: 1 });
    expect(items.map(({ entry, keys }) => [entry, keys])).toEqual(found.map((entry) => [entry, 1]));
    expect(totals.keys).toBe(3);
    for (const budgetMs of [0, 1000])
      expect((await index.kv.search({ limit: 1, budgetMs })).items).toEqual(found);
  });

  it("returns a repeated key once, with its last record", async () => {
    const records = ["b", "a", "b", "c", "b", "a"].map((key, i) =>
      createTestKvRecord(key, { valueBytes: i }),
    );
    for (const lateBytesFull of [1, 700, 1e6]) {
      const index = await openContentsIndex(createTestIndexSource(makeIndex(records, { lateBytesFull })));
      const { items, totals } = await index.kv.listChildren("", { limit: 10 });
      expect(items.map((item) => [item.name, item.keys, item.entry?.valueBytes])).toEqual([
        ["a", 2, 5],
        ["b", 3, 4],
        ["c", 1, 3],
      ]);
      expect(totals).toEqual({ keys: 6, valueBytes: 15 });
      expect((await index.kv.find("b"))?.valueBytes).toBe(4);
      for (const budgetMs of [0, 1000]) {
        const first = await index.kv.search({ limit: 2, budgetMs });
        const seen = first.items.map((item) => [item.text, item.valueBytes]);
        expect([
          ["a", 5],
          ["b", 4],
        ]).toEqual(expect.arrayContaining(seen));
      }
    }
  });
});
