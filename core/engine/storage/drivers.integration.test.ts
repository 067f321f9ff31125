import { randomBytes } from "node:crypto";
import { PassThrough, Readable } from "node:stream";
import { buffer } from "node:stream/consumers";
import { afterAll, afterEach, beforeAll, describe, expect, it } from "vitest";
import {
  type DriverFixture,
  type DriverUnderTest,
  driversUnderTest,
  manyObjects,
} from "#testing/fixtures/drivers-under-test.ts";
import type { RemovableDriver } from "./contract.ts";

for (const kind of driversUnderTest) describe(kind.title, () => testContract(kind));

function testContract({ suffix, objects, severalParts, start }: DriverUnderTest): void {
  let fixture: DriverFixture;
  let driver: RemovableDriver;
  beforeAll(async () => {
    fixture = await start();
    driver = await fixture.open();
  });
  afterEach(() => fixture.proxy?.clear());
  afterAll(async () => {
    driver?.close();
    await fixture?.stop();
  });

  const put = (name: string, content: Buffer, isUnlocked = false, at = driver) => {
    const source = Readable.from(content.length === 0 ? [] : [content], { objectMode: false });
    return at.put(`${name}${suffix}`, source, {
      bytes: content.length,
      ...(isUnlocked ? { lock: "none" } : {}),
    });
  };
  const read = async (name: string, version?: string | null): Promise<Buffer | null> => {
    const source = await driver.open(`${name}${suffix}`, version);
    return source === null ? null : buffer(source);
  };
  const list = async (): Promise<string[]> => {
    const names: string[] = [];
    for await (const { name } of driver.list()) names.push(name.slice(0, -suffix.length));
    return names;
  };
  const remove = (name: string, version?: string | null) => driver.remove(`${name}${suffix}`, version);

  it.each([0, 1, severalParts])("returns %i stored bytes unchanged", async (bytes) => {
    const content = randomBytes(bytes);
    await put("dc1/whole", content);
    expect((await read("dc1/whole"))?.equals(content)).toBe(true);
  });

  it("destroys the source of a put that fails before it has read all of it", async () => {
    const missing = await fixture.openMissing();
    const source = new Readable({ read: () => source.push(Buffer.alloc(1024 * 1024)) });
    await expect(missing.put(`dc1/refused${suffix}`, source, { bytes: 1024 ** 3 })).rejects.toThrow();
    missing.close();
    expect(source.destroyed).toBe(true);
  });

  it("has no object that was never stored or was removed, and can remove it twice", async () => {
    expect(await read("dc1/never")).toBeNull();
    const { version } = await put("dc1/gone", Buffer.from("x"));
    await remove("dc1/gone", version);
    expect(await read("dc1/gone")).toBeNull();
    expect(await read("dc1/gone", version)).toBeNull();
    await remove("dc1/gone", version);
    await remove("dc1/never");
  });

  it("returns the latest version, or the requested one if there are versions", async () => {
    const { version } = await put("dc1/twice", Buffer.from("first"));
    await put("dc1/twice", Buffer.from("second"));
    expect(String(await read("dc1/twice"))).toBe("second");
    expect(String(await read("dc1/twice", version))).toBe(version === null ? "second" : "first");
  });

  it("returns a replaced object, not a cached one", async () => {
    const { version } = await put("dc1/changed", Buffer.from("ours"));
    const bare = await fixture.openBare();
    await put("dc1/changed", Buffer.from("theirs"), false, bare);
    bare.close();
    const found = await read("dc1/changed").then(String, () => "can't be opened");
    expect(found).toBe(suffix === ".age" ? "can't be opened" : "theirs");
    if (version !== null) expect(String(await read("dc1/changed", version))).toBe("ours");
  });

  it.each(["prod eu/dc 1", "ä/ß/日本", "a#b?c&d=e+f%41", "it's (a) ~test!*,;@$", "..hidden/x.y."])(
    "accepts any name: %s",
    async (name) => {
      await put(name, Buffer.from(name));
      expect(String(await read(name))).toBe(name);
      expect(await list()).toContain(name);
      await remove(name);
      expect(await list()).not.toContain(name);
    },
  );

  it("shows no interrupted upload, and keeps the existing object", async () => {
    await put("dc1/kept", Buffer.from("before"));
    for (const name of ["dc1/kept", "dc1/half"]) {
      const stopping = new AbortController();
      const other = await fixture.open(stopping.signal);
      const source = new PassThrough();
      source.write(randomBytes(100_000));
      const writing = other.put(`${name}${suffix}`, source, { bytes: severalParts });
      const outcome = expect(writing).rejects.toThrow();
      setTimeout(() => stopping.abort(), 200);
      await outcome;
      other.close();
      const broken = Readable.from(
        (async function* () {
          yield randomBytes(100_000);
          throw new Error("the disk broke");
        })(),
      );
      await expect(driver.put(`${name}${suffix}`, broken, { bytes: severalParts })).rejects.toThrow();
    }
    expect(await read("dc1/half")).toBeNull();
    expect(await list()).not.toContain("dc1/half");
    expect(String(await read("dc1/kept"))).toBe("before");
  });

  it("lists all objects page by page, and fails if a page fails", async () => {
    const names = Array.from({ length: objects }, (_, at) => `many/${String(at).padStart(5, "0")}`);
    if (fixture.fill !== undefined && objects >= manyObjects)
      await fixture.fill(names.map((name) => `${name}${suffix}`));
    else
      for (let at = 0; at < names.length; at += 5)
        await Promise.all(names.slice(at, at + 5).map((name) => put(name, Buffer.alloc(0), true)));
    expect((await list()).filter((name) => name.startsWith("many/"))).toEqual(names);
    const isNextPage = /[?&](?:continuation-token|marker)=./;
    if (fixture.proxy === null || objects < manyObjects) return;
    expect(fixture.proxy.requests.filter(({ url }) => isNextPage.test(url))).not.toEqual([]);
    await fixture.proxy.use({ kind: "answer-at-once", status: 403, text: "" }, { path: isNextPage });
    await expect(list()).rejects.toThrow(/Can't list/);
  });

  it("that doesn't exist reports it for every request", async () => {
    const missing = await fixture.openMissing();
    const all = async () => {
      for await (const _ of missing.list());
    };
    await expect(put("x", Buffer.from("x"), false, missing)).rejects.toThrow(/doesn't exist/);
    await expect(missing.open(`x${suffix}`)).rejects.toThrow(/doesn't exist/);
    await expect(missing.remove(`x${suffix}`)).rejects.toThrow(/doesn't exist/);
    await expect(all()).rejects.toThrow(/doesn't exist/);
    missing.close();
  });

  it("that is unavailable isn't reported as empty", async () => {
    if (fixture.proxy === null) return;
    await fixture.proxy.use({ kind: "refuse-connections" });
    await Promise.all(
      [read("x"), list(), remove("x"), put("x", Buffer.from("x"))].map((asked) =>
        expect(asked).rejects.toThrow(/Can't/),
      ),
    );
  });
}
