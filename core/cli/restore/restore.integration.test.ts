import { spawn } from "node:child_process";
import { existsSync, readdirSync, readFileSync, rmSync, statSync } from "node:fs";
import path from "node:path";
import { afterAll, beforeAll, beforeEach, describe, expect, it } from "vitest";
import { compareRestoredArchive } from "#core/engine/archive/identity/index.ts";
import { preflightNames } from "#core/restore/full/names.ts";
import { seedKeys } from "#testing/consul/consul-seed.ts";
import { seedWorld } from "#testing/consul/consul-seed-world.ts";
import { createToken } from "#testing/consul/consul-token.ts";
import {
  type ConsulCluster,
  type SingleServer,
  startConsulCluster,
  startConsulServer,
} from "#testing/consul-cluster.ts";
import { askConsul, callConsul, fetchArchive, readKey, writeKey } from "#testing/consul-http.ts";
import { kvsEntry, writeArchive } from "#testing/data/archive-writer.ts";
import { type FaultProxy, startFaultProxy } from "#testing/faults/fault-proxy.ts";
import { isWrite } from "#testing/faults/is-write.ts";
import { type CommandFixture, openCommandFixture } from "#testing/fixtures/command-fixture.ts";
import { registerChild } from "#testing/leftovers.ts";
import { StopWaiting, waitFor } from "#testing/wait-for.ts";
import type { RestoreCommandResult } from "./outcome.ts";

let fixture: CommandFixture;
let server: SingleServer;
let proxy: FaultProxy;
let archive: Buffer;
const put = { method: "PUT", path: "/v1/snapshot" };

beforeAll(async () => {
  fixture = await openCommandFixture();
  server = await startConsulServer({ acl: true, dev: true });
  await seedWorld({ client: server.target(), keys: 200, acl: true });
  await writeKey(server.target(), "safe/core/keyring", "of Vault");
  archive = await fetchArchive(server.target());
  await fixture.write("a.snap", archive);
  await fixture.write("cut.snap", archive.subarray(0, archive.length - 20));
  proxy = await startFaultProxy({ target: server.server.httpAddress });
});
afterAll(async () => {
  await proxy?.stop();
  await server?.stop();
  await fixture?.close();
});
beforeEach(() => proxy.clear());

const env = (more: Record<string, string> = {}): Record<string, string> => ({
  CONSUL_HTTP_ADDR: proxy.address,
  CONSUL_HTTP_TOKEN: server.managementToken ?? "",
  SNAPKEEP_RESTORE_SETTLE_MS: "300",
  ...more,
});
const acceptAll = ["--accept", preflightNames.join()];
let restores = 0;
/**
 * Gives each safety snapshot its own name, because the default names only differ by the second.
 * @param run `fixture.run` for the bundle in a process of its own, which each exit code gets at least once.
 */
function restore(args: string[], more: Record<string, string> = {}, run = fixture.runHere) {
  restores += 1;
  const hasSafetyFlag = args.some((arg) => arg.includes("safety"));
  const safety = hasSafetyFlag ? [] : ["--safety-out", `safety-${restores}.snap`];
  const accepted = args.includes("--accept") ? [] : acceptAll;
  return run(["restore", "a.snap", "--confirm", "dc1", ...safety, ...accepted, ...args], { env: env(more) });
}
const resultOf = (out: string): RestoreCommandResult => JSON.parse(out) as RestoreCommandResult;
const putRequests = () => proxy.requests.filter(isWrite);
/** A key that isn't in the snapshot, so it disappears exactly when the data is replaced. */
const mark = (name: string) => writeKey(server.target(), name, "after the snapshot");
const isReplaced = async (name: string) =>
  (await waitFor("dc1 to answer", async () => ({ value: await readKey(server.target(), name) }))).value ===
  null;
const leftOvers = () => readdirSync(fixture.folder).filter((name) => /partial|^before-restore/.test(name));

/** Runs the command in a terminal and answers the question. */
function onTerminal(args: string[], line: string): Promise<{ code: number | null; out: string }> {
  const command = [process.execPath, path.join(fixture.folder, "snapkeep.mjs"), ...args].map(
    (part) => `'${part}'`,
  );
  const child = spawn("script", ["-qefc", command.join(" "), "/dev/null"], {
    cwd: fixture.folder,
    env: { NODE_ENV: "test", PATH: process.env.PATH, ...env() },
  });
  registerChild(child);
  let out = "";
  child.stdout.setEncoding("utf8").on("data", (text: string) => {
    const isAsked = out.includes(" continue: ");
    out += text;
    if (!isAsked && out.includes(" continue: ")) child.stdin.write(`${line}\n`);
  });
  return new Promise((resolve, reject) => {
    child.once("error", reject);
    child.once("close", (code) => resolve({ code, out }));
  });
}

describe("snapkeep restore", () => {
  it("takes a safety snapshot, restores, compares, and reports each step", async () => {
    await mark("marked-whole");
    const kept = `safety-whole-${restores}.snap`;
    const { code, out, errors } = await restore(["--safety-out", kept], {}, fixture.run);
    expect({ code, errors }).toMatchObject({ code: 0 });
    expect(out).toMatch(
      /^dc1: restored\n {2}Consul responded with 200, and a new snapshot confirms that dc1 has the restored data: /,
    );
    expect(out).toContain("The restore removed 1 key");
    const steps = ["Verifying a.snap…", "Verified: ", "dc1 at http", "Saved to ", "Sending ", "Comparing "];
    const positions = steps.map((step) => errors.indexOf(step));
    expect(positions).toEqual([...positions].sort((a, b) => a - b));
    expect(positions).not.toContain(-1);
    expect(errors).toMatch(/Warning: Vault stores .* Under safe\/\..* Stop Vault.*Saved to /s);
    expect(await isReplaced("marked-whole")).toBe(true);
    const safety = path.join(fixture.folder, kept);
    expect(statSync(safety).mode & 0o777).toBe(0o600);
    expect((await fixture.runHere(["browse", kept, "--get", "marked-whole"])).out).toBe("after the snapshot");
    const now = await fetchArchive(server.target());
    const identity = await compareRestoredArchive({
      wanted: async () => [archive] as unknown as AsyncIterable<Buffer>,
      found: async () => [now] as unknown as AsyncIterable<Buffer>,
      sinceIndex: null,
      inProcess: true,
    });
    expect(identity.wanted).toBeGreaterThan(200);
    expect(identity.kinds.find(({ kind }) => kind === "kv")).toMatchObject({ unexplained: 0, found: 203 });
  });

  it("names the safety snapshot by datacenter and time by default, and prints everything as JSON", async () => {
    const args = ["restore", "a.snap", "--confirm", "dc1", ...acceptAll, "--json", "-dc", "dc1"];
    const { code, out } = await fixture.run(args, { env: env() });
    const result = resultOf(out);
    expect(code).toBe(0);
    expect(result).toMatchObject({ datacenter: "dc1", outcome: "restored", consulStatus: 200 });
    expect(["snapshot", "both"]).toContain(result.verdict);
    expect(path.basename(result.safetyFile ?? "")).toMatch(/^before-restore-dc1-\d{8}T\d{6}Z\.snap$/);
    expect(existsSync(result.safetyFile ?? "")).toBe(true);
    expect(result.report).toMatchObject({ matches: true, unexplained: 0 });
  });

  it("rolls back without names only with --rollback, and never for a token that was revoked since", async () => {
    const client = server.target();
    const create = (Description: string) =>
      callConsul<{ AccessorID: string }>(client, "PUT", "/v1/acl/token", { Description });
    const exists = async ({ AccessorID }: { AccessorID: string }) =>
      (await askConsul(client, "GET", `/v1/acl/token/${AccessorID}`)).status === 200;
    const leaked = await create("leaked");
    await fixture.write("leaked.snap", await fetchArchive(client));
    const newer = await create("newer");
    const run = (file: string, ...args: string[]) => {
      restores += 1;
      const safety = args.includes("--safety-out") ? [] : ["--safety-out", `safety-${restores}.snap`];
      return fixture.runHere(["restore", file, "--confirm", "dc1", ...safety, ...args], { env: env() });
    };
    const safetyFile = "before-restore-by-name.snap";
    const restoreAndRemoveNewer = async (file: string) =>
      expect((await run("leaked.snap", ...acceptAll, "--safety-out", file)).out).toContain(
        `snapkeep restore --rollback ${file}`,
      );

    await restoreAndRemoveNewer(safetyFile);
    expect([(await run(safetyFile)).code, await exists(newer)]).toEqual([1, false]);
    expect([(await run(safetyFile, "--rollback")).code, await exists(newer)]).toEqual([0, true]);

    await restoreAndRemoveNewer("second.snap");
    await callConsul(client, "DELETE", `/v1/acl/token/${leaked.AccessorID}`);
    const refused = await run("second.snap", "--rollback");
    expect([refused.code, await exists(leaked)]).toEqual([1, false]);
    expect(refused.errors).toMatch(
      /1 deleted ACL token becomes valid again: .*leaked.* use --accept deleted_tokens in/s,
    );
    expect((await run("second.snap", "--rollback", "--accept", "deleted_tokens")).code).toBe(0);
    expect(await exists(leaked)).toBe(true);

    // It is revoked after the checks have taken their snapshot.
    const revoke = () => callConsul<void>(client, "DELETE", `/v1/acl/token/${leaked.AccessorID}`);
    await proxy.use(
      { kind: "at-response-byte", atByte: 1, run: revoke },
      { method: "GET", path: "/v1/snapshot", times: 1 },
    );
    const stopped = await run("leaked.snap", ...acceptAll);
    expect([stopped.code, await exists(leaked)]).toEqual([1, false]);
    expect(stopped.errors).toMatch(/has changed since the checks: .*leaked.*Nothing was sent to Consul/);
  });

  it("continues without a safety snapshot only with a reason", async () => {
    const without = await restore(["--without-safety", "the disk is full", "--json"]);
    expect({ code: without.code, result: resultOf(without.out) }).toMatchObject({
      code: 0,
      result: { outcome: "restored", safetyFile: null, removed: null, verdict: "snapshot" },
    });
    expect(without.errors).toContain("No safety snapshot: the disk is full");
    expect(without.errors).not.toContain("in the safety snapshot");
    expect(await restore(["--without-safety", ""])).toMatchObject({ code: 2, out: "" });
  });

  it("has next steps for intentions that come back, and for workloads that started after the preflight", async () => {
    const { text } = await askConsul(server.target(), "GET", "/v1/connect/intentions");
    const [{ ID, SourceName, DestinationName }] = JSON.parse(text);
    const intention = ID || `exact?source=${SourceName}&destination=${DestinationName}`;
    await callConsul(server.target(), "DELETE", `/v1/connect/intentions/${intention}`);
    const preflight = await proxy.hold("answer", { method: "GET", path: "/v1/snapshot" });
    const running = restore([]);
    await preflight.reached;
    const pod = { Node: "pod", Address: "192.0.2.1", Service: { Service: "late" } };
    await callConsul(server.target(), "PUT", "/v1/catalog/register", pod);
    preflight.release();
    const { out, errors } = await running;
    expect(errors).not.toContain("[workloads]");
    expect(out).toMatch(/restart the client agent.*Restart 1 workload .*: late\./s);
  });
});

describe("nothing is sent", () => {
  it("of an archive that does not verify", async () => {
    const { code, out, errors } = await fixture.runHere(["restore", "cut.snap", "--confirm", "dc1"], {
      env: env(),
    });
    expect({ code, out }).toEqual({ code: 1, out: "" });
    expect(errors).toContain("GZIP_TRUNCATED");
    expect(proxy.requests).toEqual([]);
  });

  it("without a leader, or if no server responds", async () => {
    const three = await startConsulCluster();
    const [first, ...others] = three.servers;
    const CONSUL_HTTP_ADDR = first?.httpAddress ?? "";
    await Promise.all(others.map((one) => one.kill()));
    await waitFor("the last one to know of no leader", async () => {
      const { text } = await askConsul({ httpAddress: CONSUL_HTTP_ADDR }, "GET", "/v1/status/leader");
      return text.trim() === '""' ? true : null;
    });
    const leaderless = await restore([], { CONSUL_HTTP_ADDR, CONSUL_HTTP_TOKEN: "" });
    await three.stop();
    expect(leaderless).toMatchObject({ code: 1, out: "" });
    expect(leaderless.errors).toMatch(
      /No cluster leader\. .* Start enough of its servers .*\. Nothing was sent to Consul\.\n$/,
    );
    const withoutServer = await restore([], { CONSUL_HTTP_ADDR }, fixture.run);
    expect(withoutServer).toMatchObject({ code: 1, out: "" });
    expect(withoutServer.errors).toMatch(
      /Can't connect to \S+: connection refused\. Nothing was sent to Consul\./,
    );
  });

  it("if another name is typed in the terminal; the right one continues", { tags: "linux" }, async () => {
    const type = async (name: string) => {
      const { code, out } = await onTerminal(["restore", "a.snap", "--without-safety", "a test"], name);
      expect(out).toMatch(/This replaces all data in dc1\. Type dc1 to accept .*\[vault\].* and continue: /);
      return { code, out };
    };
    const wrong = await type("dc2");
    expect(wrong.code).toBe(2);
    expect(wrong.out).toContain("'dc2' doesn't match dc1. Nothing was sent to Consul.");
    expect(putRequests()).toEqual([]);
    const right = await type("dc1");
    expect(right.code).toBe(0);
    expect(right.out).toContain("dc1: restored");
    expect(putRequests()).toHaveLength(1);
  });

  it("with --confirm and an unaccepted warning, even on a terminal", { tags: "linux" }, async () => {
    const { code, out } = await onTerminal(["restore", "a.snap", "--confirm", "dc1"], "yes");
    expect([code, putRequests()]).toEqual([1, []]);
    expect(out).toMatch(/use --accept \S*vault/);
    expect(out).not.toContain(" continue: ");
  });

  it("for the name of another datacenter, or without one in a script", async () => {
    const wrong = await fixture.runHere(["restore", "a.snap", "--confirm", "dc2"], { env: env() });
    expect(wrong).toMatchObject({ code: 2, out: "" });
    expect(wrong.errors).toContain("'dc2' doesn't match dc1. Nothing was sent to Consul.");
    const silent = await fixture.run(["restore", "a.snap"], { env: env() });
    expect(silent).toMatchObject({ code: 2, out: "" });
    expect(silent.errors).toContain("No terminal available. Use --confirm");
    expect(putRequests()).toEqual([]);
  });

  it("when the safety snapshot fails, and nothing half-written stays", async () => {
    const before = leftOvers();
    const cut = { kind: "cut-response", at: { afterBytes: 500 }, ending: "clean" } as const;
    await proxy.use(cut, { method: "GET", path: "/v1/snapshot" });
    const { code, out, errors } = await restore([]);
    expect({ code, out }).toEqual({ code: 1, out: "" });
    expect(errors).toMatch(/incomplete or damaged archive: .*Nothing was sent to Consul\.\n$/);
    expect(putRequests()).toEqual([]);
    expect(leftOvers()).toEqual(before);
  });

  it("for a file that would crash the target's servers", async () => {
    const unknown = writeArchive({ records: [{ type: 60, value: { A: 1 } }] });
    await fixture.write("unknown-type.snap", unknown);
    const args = ["restore", "unknown-type.snap", "--confirm", "dc1"];
    const { code, errors } = await fixture.runHere(args, { env: env() });
    expect(code).toBe(1);
    expect(errors).toMatch(
      /Consul [\d.]+ can't load this snapshot: Unknown record types: .*type 60.* Nothing was sent to Consul\.\n$/,
    );
    expect(putRequests()).toEqual([]);
  });

  it("with --strict, until --accept names each warning of the preflight", async () => {
    const pod = { Node: "pods", Address: "192.0.2.1", Service: { Service: "checkout" } };
    await askConsul(server.target(), "PUT", "/v1/catalog/register", pod);
    const { code, errors } = await restore(["--strict", "--accept", "age, vault"]);
    expect([code, putRequests()]).toEqual([1, []]);
    expect(errors).toMatch(/Missing: .*"sessions".*"workloads" \(1 workload loses its/);
    expect((await restore(["--strict", "--accept", "workload"])).code).toBe(2);
    const names = [...errors.matchAll(/^Warning: .* \[(\w+)\]$/gm)].map(([, name]) => name);
    const result = resultOf((await restore(["--strict", "--accept", names.join(), "--json"])).out);
    expect(result.outcome).toBe("restored");
    expect(result.warnings.map(({ name }) => name)).toContain("workloads");
    expect(result.nextSteps).toContainEqual(expect.stringMatching(/^Restart 1 workload .*: checkout\./));
  });

  it.each([
    ["the archive is replaced", "changing.snap", "no longer matches its checksum"],
    ["another program takes its name", "contested.snap", "contested.snap"],
  ])("if %s during the safety snapshot", async (_, name, words) => {
    rmSync(path.join(fixture.folder, "contested.snap"), { force: true });
    await fixture.write("changing.snap", archive);
    const other = writeArchive();
    const run = async () => {
      if (leftOvers().includes("contested.snap.partial")) await fixture.write(name, other);
    };
    await proxy.use({ kind: "at-response-byte", atByte: 0, run }, { method: "GET", path: "/v1/snapshot" });
    const args = [
      "restore",
      "changing.snap",
      "--confirm",
      "dc1",
      ...acceptAll,
      "--safety-out",
      "contested.snap",
    ];
    expect((await fixture.run(args, { env: env() })).errors).toContain(words);
    expect(putRequests()).toEqual([]);
    expect(readFileSync(path.join(fixture.folder, name))).toEqual(other);
    // A follower's snapshot can lack the latest writes.
    expect(proxy.requests.filter(({ url }) => /snapshot.*stale/.test(url))).toEqual([]);
  });

  it("by --repair-only, which fails if it can't read the nodes", async () => {
    await proxy.use(
      { kind: "answer-at-once", status: 403, text: "Permission denied" },
      { path: "/v1/catalog/nodes" },
    );
    expect(await restore(["--repair-only"])).toMatchObject({
      code: 1,
      out: expect.stringContaining("Could not repair"),
    });
    expect(putRequests()).toEqual([]);
  });

  it("if the file for the safety snapshot already exists", async () => {
    const taken = readFileSync(path.join(fixture.folder, "a.snap"));
    expect(await restore(["--safety-out", "a.snap"])).toMatchObject({
      code: 2,
      out: "",
      errors: expect.stringContaining("won't be overwritten"),
    });
    expect(readFileSync(path.join(fixture.folder, "a.snap")).equals(taken)).toBe(true);
    expect(putRequests()).toEqual([]);
  });

  it("without a token, where ACLs are enabled", async () => {
    const { code, errors } = await restore([], { CONSUL_HTTP_TOKEN: "" });
    expect(code).toBe(1);
    expect(errors).toMatch(
      /no token is set\. Set CONSUL_HTTP_TOKEN .* consul acl bootstrap\. Nothing was sent/,
    );
    await proxy.use({ kind: "answer-at-once", status: 500, text: "EOF" }, { path: "/v1/acl/replication" });
    expect((await restore([], { CONSUL_HTTP_TOKEN: "" })).errors).toMatch(
      /needs a global token\. Nothing was sent/,
    );
    expect(putRequests()).toEqual([]);
  });

  it("with a token that may not restore", async () => {
    const reader = await createToken(server.target(), "reads-agents", 'agent_prefix "" { policy = "read" }');
    const { code, out, errors } = await restore(["--without-safety", "a test"], {
      CONSUL_HTTP_TOKEN: reader,
    });
    expect({ code, out }).toEqual({ code: 1, out: "" });
    expect(errors).toContain("Permission denied. Snapshots and restores require an ACL token");
    expect(putRequests()).toEqual([]);
  });
});

describe("after the first byte, only the comparison says how it ended", () => {
  it("a 500 after Consul has replaced the data: restored", async () => {
    await mark("marked-500");
    await proxy.use({ kind: "answer-after-upload", status: 500, text: "timeout" }, put);
    const { code, out } = await restore(["--json"]);
    expect({ code, result: resultOf(out) }).toMatchObject({
      code: 0,
      result: { outcome: "restored", consulStatus: 500, verdict: "snapshot" },
    });
    expect(await isReplaced("marked-500")).toBe(true);
  });

  it("an answer that got lost after the whole body: restored", async () => {
    await mark("marked-lost");
    await proxy.use({ kind: "cut-request", when: "after-body" }, put);
    const { code, out } = await restore(["--json"]);
    expect({ code, result: resultOf(out) }).toMatchObject({
      code: 0,
      result: { outcome: "restored", consulStatus: null, verdict: "snapshot" },
    });
    expect(resultOf(out).text).toMatch(
      /^Consul's response was lost, and a new snapshot confirms that dc1 has the restored data/,
    );
    expect(await isReplaced("marked-lost")).toBe(true);
  });

  it("a connection cut after the whole archive has left: unproven, because Consul may still apply it", async () => {
    await mark("marked-cut");
    await proxy.use({ kind: "cut-request", when: { afterBytes: 1_000 } }, put);
    const { code, out, errors } = await restore(["--json"]);
    expect({ code, result: resultOf(out) }).toMatchObject({
      code: 3,
      result: { outcome: "unproven", consulStatus: null, verdict: "safety" },
    });
    expect(errors).toContain("The datacenter currently has its previous data. Checking again");
    expect(await isReplaced("marked-cut")).toBe(false);
  });

  it("the same without a safety snapshot: unproven, with 3", async () => {
    await mark("marked-unsafe");
    await proxy.use({ kind: "cut-request", when: { afterBytes: 1_000 } }, put);
    const { code, out } = await restore(["--without-safety", "a test", "--json"], {}, fixture.run);
    expect({ code, result: resultOf(out) }).toMatchObject({
      code: 3,
      result: { outcome: "unproven", verdict: "neither" },
    });
    expect(resultOf(out).text).toContain("and there is no safety snapshot to compare with");
    expect(await isReplaced("marked-unsafe")).toBe(false);
  });

  it("a cut archive with a large state: compared again after Consul had the time to apply all of it", async () => {
    // 30 MB of zeros, compressed to about 30 KB. Consul writes them to disk uncompressed, so that size counts.
    const records = Array.from({ length: 60 }, (_, at) => ({
      type: 2,
      value: kvsEntry(`large/${String(at).padStart(2, "0")}`, Buffer.alloc(500_000), 12),
    }));
    const large = writeArchive({ records });
    expect(large.length).toBeLessThan(1_000_000);
    await fixture.write("large.snap", large);
    await proxy.use({ kind: "cut-request", when: { afterBytes: 1_000 } }, put);
    const args = [
      "restore",
      "large.snap",
      "--confirm",
      "dc1",
      ...acceptAll,
      "--safety-out",
      "before-large.snap",
      "--json",
    ];
    const { code, out, errors } = await fixture.run(args, { env: env() });
    expect({ code, result: resultOf(out) }).toMatchObject({
      code: 3,
      result: { outcome: "unproven", verdict: "safety" },
    });
    expect(errors).toContain("The datacenter currently has its previous data. Checking again in 3 s…");
  });

  it("a token that Consul rejects at first, as right after a restore: retries until the result is known", async () => {
    const denied = { kind: "answer-at-once", status: 403, text: "ACL not found" } as const;
    // With the pauses, the sixth attempt is about nine seconds after the first. The preflight makes one more.
    await proxy.use(denied, { method: "GET", path: "/v1/snapshot", times: 7 });
    const { code, out, errors } = await restore(["--without-safety", "a test", "--json"]);
    expect({ code, result: resultOf(out) }).toMatchObject({
      code: 0,
      result: { outcome: "restored", consulStatus: 200, verdict: "snapshot" },
    });
    expect(errors).toContain("Retrying…");
  });

  it("a refusal with Consul's message: unchanged, after two comparisons", async () => {
    await mark("marked-refused");
    await proxy.use({ kind: "answer-at-once", status: 403, text: "Permission denied" }, put);
    const { code, out } = await restore(["--json"]);
    expect({ code, result: resultOf(out) }).toMatchObject({
      code: 1,
      result: { outcome: "unchanged", consulStatus: 403, verdict: "safety" },
    });
    expect(await isReplaced("marked-refused")).toBe(false);
  });

  it("a 200 from a server that replaced nothing: unproven", async () => {
    await mark("marked-lie");
    await proxy.use({ kind: "answer-at-once", status: 200, text: "" }, put);
    const { code, out } = await restore(["--json"]);
    expect({ code, result: resultOf(out) }).toMatchObject({
      code: 3,
      result: { outcome: "unproven", consulStatus: 200, verdict: "safety" },
    });
    expect(await isReplaced("marked-lie")).toBe(false);
  });
});

describe("a fresh cluster whose bootstrap token is not in the snapshot", () => {
  let fresh: ConsulCluster;
  beforeAll(async () => {
    fresh = await startConsulServer({ acl: { management: "bootstrapped" } });
  });
  afterAll(() => fresh?.stop());
  const freshEnv = () => ({
    CONSUL_HTTP_ADDR: fresh.target().httpAddress,
    CONSUL_HTTP_TOKEN: fresh.managementToken ?? "",
  });

  it("is compared with --token-after, and is unproven without", async () => {
    // As PowerShell writes it.
    await fixture.write("old-token", Buffer.from(`\ufeff"${server.managementToken}"\r\n`, "utf16le"));
    const args = ["restore", "a.snap", "--confirm", "dc1", ...acceptAll, "--json"];
    const bootstrap = fresh.managementToken ?? "";
    const without = await fixture.run(args, { env: freshEnv() });
    expect({ code: without.code, result: resultOf(without.out) }).toMatchObject({
      code: 3,
      result: { outcome: "unproven", consulStatus: 200, verdict: null },
    });
    expect(resultOf(without.out).text).toMatch(
      /^Consul responded with 200, but dc1 could not be compared .*ACL not found.* use a token from the snapshot/,
    );
    expect(resultOf(without.out).nextSteps.join("\n")).toContain("bootstrap token of a new cluster");
    expect(`${without.out}${without.errors}`).not.toContain(bootstrap);

    const again = { ...freshEnv(), CONSUL_HTTP_TOKEN: server.managementToken ?? "" };
    const withToken = await fixture.run([...args, "--token-after", "old-token"], { env: again });
    expect({ code: withToken.code, result: resultOf(withToken.out) }).toMatchObject({
      code: 0,
      result: { outcome: "restored" },
    });
    // A denial is believed after 30 s.
  }, 120_000);
});

it.each([
  ["SIGINT", 130],
  ["SIGTERM", 143],
] as const)("%s while Consul has the archive explains the consequences", async (signal, expected) => {
  await proxy.hold("answer", put);
  restores += 1;
  const args = [
    "restore",
    "a.snap",
    "--confirm",
    "dc1",
    ...acceptAll,
    "--safety-out",
    `safety-${signal}-${restores}.snap`,
  ];
  const running = fixture.start(args, { env: env() });
  let stderr = "";
  running.child.stderr.on("data", (chunk: Buffer) => {
    stderr += chunk.toString("utf8");
  });
  await waitFor("the archive to be sent", async () => {
    if (running.child.exitCode !== null) throw new StopWaiting(new Error(stderr));
    return stderr.includes("Sent. Consul is applying") ? true : null;
  });
  running.child.kill(signal);
  const { code, errors } = await running.ended;
  expect(code).toBe(expected);
  expect(errors).toContain("the data in dc1 may have been replaced");
});

it("restores many keys completely", async () => {
  await seedKeys({ client: server.target(), count: 2_000 });
  await fixture.write("many.snap", await fetchArchive(server.target()));
  await restore([]);
  const { code, out } = await fixture.run(
    ["restore", "many.snap", "--confirm", "dc1", ...acceptAll, "--json"],
    {
      env: env(),
    },
  );
  expect({ code, result: resultOf(out) }).toMatchObject({ code: 0, result: { outcome: "restored" } });
  const { report } = resultOf(out);
  expect(report?.kinds.find(({ kind }) => kind === "kv")?.equal).toBeGreaterThan(2_000);
});
