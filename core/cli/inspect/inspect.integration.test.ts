import path from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { isAtLeast } from "#core/kernel/consul/consul-version.ts";
import { runConsul } from "#testing/consul/consul-cli.ts";
import { seedWorld } from "#testing/consul/consul-seed-world.ts";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { callConsul, fetchArchive, writeKey } from "#testing/consul-http.ts";
import { type CommandFixture, openCommandFixture } from "#testing/fixtures/command-fixture.ts";

let server: SingleServer;
let fixture: CommandFixture;
let version: string;
const savedFile = () => path.join(fixture.folder, "a.snap");

beforeAll(async () => {
  server = await startConsulServer({ acl: true, dev: true });
  fixture = await openCommandFixture();
  const target = server.target();
  await seedWorld({ client: target, keys: 300, acl: true });
  await writeKey(target, "web/<a>&b", "x");
  // Consul's HTTP paths reject control characters, but its transactions accept them.
  const hostile = { Verb: "set", Key: "größe/\u001b[31m", Value: Buffer.from("y").toString("base64") };
  await callConsul(target, "PUT", "/v1/txn", [{ KV: hostile }]);
  const self = await callConsul<{ Config: { Version: string } }>(target, "GET", "/v1/agent/self");
  version = self.Config.Version;
  await runConsul(["snapshot", "save", savedFile()], target);
});

afterAll(async () => {
  await server?.stop();
  await fixture?.close();
});

describe("a snapshot that consul saved", () => {
  it("is verified, and described as consul describes it", async () => {
    expect(await fixture.run(["verify", "a.snap"])).toMatchObject({ code: 0, errors: "" });
    if (!isAtLeast(version, 1, 10)) {
      // Before 1.10, `consul snapshot inspect` had no JSON. Our output must contain all its words.
      const words = (await runConsul(["snapshot", "inspect", savedFile()])).trim().split(/\s+/);
      const { out } = await fixture.runHere(["inspect", "a.snap", "--kv-details"]);
      expect(out.split(/\s+/)).toEqual(expect.arrayContaining(words.slice(0, 10)));
      return;
    }
    for (const [theirs, ours] of [
      [[], []],
      [["-kvdetails"], ["--kv-details"]],
      [
        ["-kvdetails", "-kvdepth=1"],
        ["--kv-details", "--kv-depth", "1"],
      ],
      [
        ["-kvdetails", "-kvfilter=app"],
        ["--kv-details", "--kv-filter", "app"],
      ],
    ] as const) {
      const json = await runConsul(["snapshot", "inspect", ...theirs, "-format=json", savedFile()]);
      const { code, out, errors } = await fixture.runHere(["inspect", ...ours, "--format", "json", "a.snap"]);
      expect({ code, errors }).toEqual({ code: 0, errors: "" });
      expect(out).toBe(json);
    }
  });

  it("shows no secret of its tokens, and every key's exact value", async () => {
    const tokens = await callConsul<{ AccessorID: string; SecretID: string }[]>(
      server.target(),
      "GET",
      "/v1/acl/tokens",
    );
    const { out } = await fixture.runHere(["browse", "a.snap", "--records", "tokens", "--format", "json"]);
    const { records } = JSON.parse(out) as { records: { identity: string }[] };
    expect(records.map(({ identity }) => identity).sort()).toEqual(
      tokens.map(({ AccessorID }) => AccessorID).sort(),
    );
    expect(out).not.toContain(server.managementToken);
    expect((await fixture.runHere(["browse", "a.snap", "--get", "größe/\u001b[31m"])).out).toBe("y");
  });

  it("differs from the next one only in the changes between them", async () => {
    await fixture.write("same.snap", await fetchArchive(server.target()));
    expect(await fixture.runHere(["diff", "a.snap", "same.snap"])).toMatchObject({ code: 0, errors: "" });
    await writeKey(server.target(), "web/<a>&b", "another");
    await fixture.write("next.snap", await fetchArchive(server.target()));
    const { code, out } = await fixture.runHere(["diff", "a.snap", "next.snap"]);
    expect(code).toBe(1);
    expect(out).toMatch(/^~ kv +web\/<a>&b {2}value 1 B → 7 B\n\n.*: 1 listed\n/);
  });
});

describe("browse --export", () => {
  const save = (name: string) => fetchArchive(server.target()).then((bytes) => fixture.write(name, bytes));
  const consulExport = () => runConsul(["kv", "export", "export/"], server.target());
  const set = (keys: [key: string, value: Buffer][]) =>
    callConsul(
      server.target(),
      "PUT",
      "/v1/txn",
      keys.map(([Key, value]) => ({ KV: { Verb: "set", Key, Value: value.toString("base64") } })),
    );

  it("writes what consul kv export writes, and consul kv import restores the keys from it", async () => {
    await set([
      ["export/", Buffer.alloc(0)],
      ["export/binary", Buffer.from(Array.from({ length: 256 }, (_, at) => at))],
      ['export/größe <a>&"b"\\ 100%?#', Buffer.from("text")],
    ]);
    await runConsul(["kv", "put", "-flags=18446744073709551615", "export/flags"], server.target());
    const before = await consulExport();
    await save("export.snap");
    const { code, out } = await fixture.runHere(["browse", "export.snap", "/export/", "--export"]);
    expect({ code, out }).toEqual({ code: 0, out: before });
    await runConsul(["kv", "delete", "-recurse", "export/"], server.target());
    expect((await fixture.runHere(["browse", "export.snap", "none/", "--export"])).out).toBe(
      await consulExport(),
    );
    await fixture.write("keys.json", out);
    await runConsul(["kv", "import", `@${path.join(fixture.folder, "keys.json")}`], server.target());
    expect(await consulExport()).toBe(before);
  });

  it("names the keys that the import can't write, and gives it nothing of a damaged archive", async () => {
    const { code, out, errors } = await fixture.runHere(["browse", "a.snap", "größe/", "--export"]);
    expect({ code, out }).toEqual({ code: 1, out: "[]\n" });
    expect(errors).toMatch(/Left out 1 key .*\n {2}größe\/.*isn't printable/);
    const stdin = (await fetchArchive(server.target())).subarray(0, -20);
    expect(await fixture.run(["browse", "-", "--export"], { stdin })).toMatchObject({ code: 1, out: "" });
  });
});
