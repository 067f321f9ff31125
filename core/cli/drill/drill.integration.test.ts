import { mkdirSync, rmSync } from "node:fs";
import path from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { seedWorld } from "#testing/consul/consul-seed-world.ts";
import { findConsul } from "#testing/consul-binary.mjs";
import { startConsulServer } from "#testing/consul-cluster.ts";
import { fetchArchive } from "#testing/consul-http.ts";
import { writeArchive } from "#testing/data/archive-writer.ts";
import { noTraces, tracesIn } from "#testing/drill-traces.ts";
import { type CommandFixture, openCommandFixture } from "#testing/fixtures/command-fixture.ts";
import { waitFor } from "#testing/wait-for.ts";

let fixture: CommandFixture;
let archive: Buffer;
let consul: { path: string; version: string };
/** Has its own folder for temporary files, so that leftovers are visible. */
const temporary = () => path.join(fixture.folder, "tmp");
const env = () => ({ CONSUL_BIN: consul.path, TMPDIR: temporary() });

beforeAll(async () => {
  consul = await findConsul({ fetch: true });
  fixture = await openCommandFixture();
  mkdirSync(temporary());
  const server = await startConsulServer({ acl: true, dev: true });
  try {
    await seedWorld({ client: server.target(), keys: 300, acl: true });
    archive = await fetchArchive(server.target());
  } finally {
    await server.stop();
  }
  await fixture.write("a.snap", archive);
  await fixture.write("odd.snap", writeArchive({ records: [{ type: 60, value: { A: 1 } }] }));
});
afterAll(() => fixture?.close());

describe("snapkeep drill", () => {
  it("proves a good archive, and leaves nothing", async () => {
    const { code, out, errors } = await fixture.run(["drill", "a.snap"], { env: env() });
    expect({ code, errors }).toMatchObject({ code: 0, errors: expect.stringContaining("Restoring…") });
    expect(out).toMatch(
      /^a\.snap: proven\n {2}Consul \S+ restored all data: \d+ records match(; [^.]+)?\.\n/,
    );
    // The program may report 2.1.0-dev while its servers report 2.1.0.
    expect(out).toMatch(
      new RegExp(`Tested with Consul ${consul.version}\\S*; snapshot taken by ${consul.version}\\n`),
    );
    expect(out).toContain("50 of 50 sampled keys match");
    expect(out).toMatch(/ KVS +kv +302 +302 +302( +0)+\n/);
    expect(tracesIn(temporary())).toEqual(noTraces);
  });

  it("reads an archive from a pipe, and prints JSON", async () => {
    const { code, out } = await fixture.run(["drill", "--json", "-"], { env: env(), stdin: archive });
    expect(code).toBe(0);
    expect(JSON.parse(out)).toMatchObject({
      file: "-",
      outcome: "passed",
      consulVersion: expect.stringContaining(consul.version),
      sameVersion: true,
      report: { matches: true, sampledKeys: 50, sampledEqual: 50 },
    });
    expect(tracesIn(temporary())).toEqual(noTraces);
  });

  it("exits with 1 if Consul rejects the archive, and prints its message", async () => {
    const { code, out } = await fixture.run(["drill", "odd.snap"], { env: env() });
    expect(code).toBe(1);
    expect(out).toMatch(/^odd\.snap: not proven\n {2}Consul \S+ panicked: .*Unrecognized msg type 60/);
    expect(tracesIn(temporary())).toEqual(noTraces);
  });

  it.each(["SIGINT", "SIGTERM"] as const)("%s also ends Consul", async (signal) => {
    const running = fixture.start(["drill", "a.snap"], { env: env() });
    await waitFor("Consul to run", async () => (tracesIn(temporary()).processes.length > 0 ? true : null));
    running.child.kill(signal);
    const { code } = await running.ended;
    expect(code).toBe(signal === "SIGINT" ? 130 : 143);
    // Files may be left, because Consul can still write while its folder is being removed.
    await waitFor("Consul to be gone", async () =>
      tracesIn(temporary()).processes.length === 0 ? true : null,
    );
    rmSync(temporary(), { recursive: true });
    mkdirSync(temporary());
  });

  it("exits with 2 if the consul program or a file is missing, and says which", async () => {
    const nowhere = path.join(fixture.folder, "nowhere");
    const lost = await fixture.run(["drill", "a.snap"], { env: { ...env(), CONSUL_BIN: nowhere } });
    expect(lost).toMatchObject({ code: 2, out: "" });
    expect(lost.errors).toContain(`CONSUL_BIN is set to ${nowhere}, which isn't an executable.`);
    expect(await fixture.run(["drill", "none.snap"], { env: env() })).toMatchObject({ code: 2, out: "" });
    expect(await fixture.run(["drill"], { env: env() })).toMatchObject({ code: 2, out: "" });
    expect(tracesIn(temporary())).toEqual(noTraces);
  });
});
