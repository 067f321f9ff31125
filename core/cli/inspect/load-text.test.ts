import { describe, expect, it } from "vitest";
import { type TestRecord, writeArchive } from "#testing/data/archive-writer.ts";
import { folderWith } from "#testing/fixtures/folder-fixture.ts";
import { runHere } from "#testing/fixtures/run-here.ts";

const register = (fields: object): TestRecord => ({
  type: 0,
  value: { Node: "abc-0", Address: "10.0.0.9", Datacenter: "dc1", ...fields },
});
const serverId = "a577b288-0000-0000-0000-000000000000";
const meta = { Configuration: { Servers: [{ Suffrage: 0, ID: serverId, Address: "10.0.0.9:8300" }] } };
const server = (version: string) =>
  register({ ID: serverId, Service: { ID: "consul", Service: "consul", Meta: { version } } });
const check = register({ Check: { Node: "Abc-0", CheckID: "alive", Status: "passing" } });

const files = {
  "old.snap": writeArchive({ records: [server("1.8.7"), check], meta }),
  "new.snap": writeArchive({ records: [server("1.21.4"), check], meta }),
};
const run = (args: string[]) => runHere(folderWith(files), args);

describe("a file that its own Consul can't load again", { timeout: 60_000 }, () => {
  it.each([
    ["verify", 1],
    ["inspect", 0],
  ])("is reported by %s, with the records and a solution, and exits with %i", async (command, exitCode) => {
    const { code, out } = await run([command, "old.snap"]);
    expect(code).toBe(exitCode);
    expect(out).toContain("Warning: Consul 1.8.7 can't load this snapshot again.");
    expect(out).toContain("node Abc-0 / abc-0");
    expect(out).toContain("PUT /v1/catalog/deregister");
  });

  it("isn't reported if its Consul version can load it", async () => {
    expect(await run(["verify", "new.snap"])).toMatchObject({
      code: 0,
      out: expect.not.stringContaining("Warning"),
    });
    const { out } = await run(["verify", "--format", "json", "old.snap", "new.snap"]);
    const told = out
      .trim()
      .split("\n")
      .map((line) => JSON.parse(line).loadProblem?.title ?? null);
    expect(told).toEqual(["Consul 1.8.7 can't load this snapshot again", null]);
  });
});
