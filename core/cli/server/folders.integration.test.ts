import { execFile } from "node:child_process";
import { once } from "node:events";
import { chmodSync, readFileSync } from "node:fs";
import { createServer, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import path from "node:path";
import { isDeepStrictEqual } from "node:util";
import * as fc from "fast-check";
import { afterAll, afterEach, beforeAll, describe, expect, it } from "vitest";
import { createTokenSecret, hashToken } from "#core/kernel/encryption/token-secret.ts";
import { createTokenInProcess } from "#testing/command-in-process.ts";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { callConsul } from "#testing/consul-http.ts";
import { noteSecret } from "#testing/evidence.ts";
import { type FaultProxy, startFaultProxy } from "#testing/faults/fault-proxy.ts";
import { type CommandFixture, openCommandFixture } from "#testing/fixtures/command-fixture.ts";
import {
  deleteTree,
  readTree,
  type StoredKey,
  writeKeys,
} from "#testing/fixtures/partial-restore-fixture.ts";
import { isSoaking } from "#testing/seed.ts";
import { type ServerProcess, startServerProcess } from "#testing/server-process.ts";
import { waitFor } from "#testing/wait-for.ts";

let consul: SingleServer;
let proxy: FaultProxy;
let server: ServerProcess;
let fixture: CommandFixture;
let chat: Server;
const readme = readFileSync("README.md", "utf8");
const teamToken = noteSecret(createTokenSecret("skt_folder_"));

/** The README's entry, with this test's token and chat. */
async function writeTeamSettings(): Promise<string> {
  chat = createServer((_, response) => response.end("ok")).listen(0, "127.0.0.1");
  await once(chat, "listening");
  await fixture.write("chat", `http://127.0.0.1:${(chat.address() as AddressInfo).port}/`);
  const [, entry = ""] = /```json5\n(teams:.*?)```/s.exec(readme) ?? [];
  const settings = entry
    .replace('"prod"', '"default"')
    .replace("9f86…", hashToken(teamToken))
    .replace("/run/secrets/orders", path.join(fixture.folder, "chat"));
  await fixture.write("settings.json5", `{${settings}}`);
  return path.join(fixture.folder, "settings.json5");
}

beforeAll(async () => {
  [consul, fixture] = await Promise.all([startConsulServer({ acl: true, dev: true }), openCommandFixture()]);
  proxy = await startFaultProxy({ target: consul.target().httpAddress });
  server = await startServerProcess({
    CONSUL_HTTP_ADDR: proxy.address,
    CONSUL_HTTP_TOKEN: consul.target().token ?? "",
    SNAPKEEP_RESTORE_APPROVAL: "second-person",
    SNAPKEEP_SETTINGS: await writeTeamSettings(),
  });
});
afterEach(() => proxy.clear());
afterAll(async () => {
  await Promise.all([server?.stop(), fixture?.close()]);
  chat?.close();
  await Promise.all([proxy?.stop(), consul?.stop()]);
});

const write = (values: Record<string, string>) =>
  writeKeys(
    consul.target(),
    Object.entries(values).map(([key, value]) => ({ key, value })),
  );
const toContents = (keys: Iterable<[string, StoredKey]>) =>
  [...keys].map(([key, { value, flags }]) => [key, value.toString(), flags]);
const readContents = async (folder: string) => toContents(await readTree(consul.target(), folder));
const listPath = (folder: string) => new RegExp(`^/v1/kv/${folder}\\?recurse`);

async function openPipeline(folder: string, ...moreFolders: string[]) {
  const folderFlags = [folder, ...moreFolders].flatMap((name) => ["--folder", name]);
  const flags = ["--cluster", "default", "--datacenter", "dc1", ...folderFlags];
  const token = await createTokenInProcess(server.dataFolder, "folder", flags);
  const env = { SNAPKEEP_ADDR: server.origin, SNAPKEEP_TOKEN: token };
  const run = (...args: string[]) => fixture.runHere(args, { env });
  return {
    env,
    run,
    take: async (): Promise<string> => (await run("take")).out.trim(),
    revert: (id: string) => run("revert", folder, "--to", id, "--reason", "smoke test failed", "--yes"),
  };
}

it.each([1, 1_000])(
  "the README's team and lines roll back %i changed and as many added keys, and a deleted one, with approvals on, while other teams write",
  async (count) => {
    const folder = "config/prod/orders/";
    const toValues = (prefix: string, value: string) =>
      Object.fromEntries(Array.from({ length: count }, (_, at) => [`${folder}${prefix}${at}`, value]));
    await deleteTree(consul.target(), folder);
    await write({ ...toValues("kept-", "old"), [`${folder}flags/legacy`]: "true" });
    const before = await readContents(folder);
    const env = { SNAPKEEP_ADDR: server.origin, SNAPKEEP_TOKEN: teamToken };
    const deployed = Object.entries({ ...toValues("kept-", "new"), ...toValues("added-", "new") });
    const requests = [[{ KV: { Verb: "delete", Key: `${folder}flags/legacy` } }] as object[]];
    for (let from = 0; from < deployed.length; from += 64)
      requests.push(
        deployed
          .slice(from, from + 64)
          .map(([Key, value]) => ({ KV: { Verb: "set", Key, Value: btoa(value) } })),
      );
    const { httpAddress, token } = consul.target();
    const programs = {
      snapkeep: `#!/bin/sh\nexec "${process.execPath}" "${fixture.folder}/snapkeep.mjs" "$@"`,
      deploy: `#!/bin/sh\nexec "${process.execPath}" deploy.mjs`,
      smoke: "#!/bin/sh\nexit 1",
      "deploy.mjs": `for (const operations of ${JSON.stringify(requests)})
      await fetch("${httpAddress}/v1/txn", { method: "PUT", headers: { "X-Consul-Token": "${token}" }, body: JSON.stringify(operations) });`,
    };
    for (const [name, text] of Object.entries(programs)) {
      await fixture.write(name, text);
      chmodSync(path.join(fixture.folder, name), 0o755);
    }
    const [lines = ""] = /^id=\$\(snapkeep take[^`]*/m.exec(readme) ?? [];

    let isRunning = true;
    const pipeline = new Promise<{ code: unknown; out: string }>((resolve) => {
      const variables = {
        ...env,
        NODE_ENV: "test" as const,
        PATH: `${fixture.folder}:/usr/bin:/bin`,
        CONSUL_HTTP_TOKEN_FILE: "/only/for/the/deploy",
      };
      execFile("sh", ["-c", lines], { cwd: fixture.folder, env: variables }, (error, out, errors) => {
        isRunning = false;
        resolve({ code: error?.code, out: out + errors });
      });
    });
    const others: Record<string, string> = {};
    for (let round = 0; isRunning; round += 1) {
      const values = {
        "config/prod/orders-admin/beat": `${round}`,
        [`config/prod/shop/${count}-${round % 50}`]: `${round}`,
      };
      await write(values);
      Object.assign(others, values);
    }

    expect(await pipeline).toEqual({
      code: 1,
      out: expect.stringMatching(/--to (s-\w+)\n.*config\/prod\/orders\/ in default\/dc1 matches \1/s),
    });
    expect(await readContents(folder)).toEqual(before);
    const contents = await readContents("config/prod/");
    expect(Object.fromEntries(contents)).toMatchObject(others);
  },
);

it("a token with two folders rolls both back to one snapshot without approval, also a first deploy, and no other folder", async () => {
  await write({ "config/cart/url": "good", "flags/cart-admin/beta": "theirs" });
  const { run } = await openPipeline("config/cart/", "flags/cart/");
  const id = (await run("take", "--note", "cart 7")).out.trim();
  await write({ "config/cart/url": "bad", "flags/cart/beta": "on", "flags/cart-admin/beta": "new" });
  const revert = (folder: string) => run("revert", "config/cart/", folder, "--to", id, "--yes");

  for (const folder of ["config/cart/", "flags/cart/"])
    expect((await run("log", folder)).out).toContain("cart 7");
  expect(await revert("flags/cart/")).toMatchObject({
    code: 0,
    out: expect.stringContaining("~ config/cart/url\n- flags/cart/beta\n"),
  });
  for (const folder of ["flags/cart-admin/", "flags/"]) {
    const refusal = { code: 2, errors: expect.stringContaining("config/cart/ in dc1, flags/cart/ in dc1") };
    expect(await run("log", folder)).toMatchObject(refusal);
    expect(await revert(folder)).toMatchObject(refusal);
  }
  expect(await readContents("config/cart/")).toEqual([["config/cart/url", "good", expect.anything()]]);
  expect(await readContents("flags/cart")).toEqual([["flags/cart-admin/beta", "new", expect.anything()]]);
  expect(await run("take", "--folder", "config/cart/", "--folder", "flags/cart/")).toMatchObject({
    code: 2,
    errors: expect.stringContaining("--folder takes one value"),
  });
});

describe("snapkeep log and revert", () => {
  it("print the steps with their values, and the plan, which needs --yes", async () => {
    await write({
      "shop/level": "info",
      "shop/flags/old": "true",
      "shop/url": "postgres://app:hunter2secret@old/db",
    });
    const { run, take, revert } = await openPipeline("shop/");
    const id = await take();
    await deleteTree(consul.target(), "shop/flags/");
    await write({ "shop/flags/new": "true", "shop/url": "postgres://app:hunter2secret@new/db" });
    const deployId = (await run("take", "--note", "orders \u001b[31m43")).out.trim();
    await write({ "shop/level": "debug" });

    const log = await run("log", "shop/", "--values");
    expect(log.code).toBe(0);
    expect(
      log.out
        .replaceAll(/^\d\d:\d\d/gm, "14:36")
        .split("\n")
        .filter((line) => !/^\d{4}-/.test(line))
        .slice(0, 6),
      log.out,
    ).toEqual([
      'now    after "orders \\e[31m43"',
      "       ~ level  info → debug",
      `14:36  ${deployId}  "orders \\e[31m43"`,
      "       + flags/new  true",
      "       - flags/old  true",
      "       ~ url  postgres://app:••••••••@old/db → postgres://app:••••••••@new/db",
    ]);
    const deployed = await readContents("shop/");
    expect(
      await fixture.run(["revert", "shop/", "--to", id], { env: (await openPipeline("shop/")).env }),
    ).toMatchObject({
      code: 1,
      out: "+ flags/old\n~ level\n~ url\n- flags/new\n",
      errors: expect.stringContaining("Nothing was written"),
    });
    expect(await readContents("shop/")).toEqual(deployed);
    expect((await revert(id)).code).toBe(0);
    expect(await revert(id)).toMatchObject({
      code: 0,
      out: expect.stringMatching(/^shop\/ in default\/dc1 matches/),
    });
    expect((await run("log", "shop/")).out).toMatch(
      /api:test-folder reverted 4 keys to .*: "smoke test failed"/,
    );
  });

  it("print the note that a step follows, and the snapshot to go back to, also from before --since", async () => {
    await write({ "since/a": "1" });
    const { run } = await openPipeline("since/");
    const id = (await run("take", "--note", "before 43")).out.trim();
    const since = new Date().toISOString();
    await write({ "since/a": "2" });
    const next = (await run("take", "--note", "before 44")).out.trim();
    await write({ "since/a": "3" });
    const lines = (await run("log", "since/", "--since", since)).out.trimEnd().split("\n");
    expect(lines.filter((line) => !/^\d{4}-/.test(line)).map((line) => line.slice(7))).toEqual([
      'after "before 44"',
      "~ a",
      `${next}  after "before 43", until "before 44"`,
      "~ a",
      `${id}  "before 43"  (before these changes)`,
    ]);
  });

  it("name every key with --all, and otherwise say how many they leave out", async () => {
    await write({ "many/first": "1" });
    const { run, take } = await openPipeline("many/");
    const id = await take();
    await write(Object.fromEntries(Array.from({ length: 1_200 }, (_, at) => [`many/${at}`, "1"])));
    await take();
    for (const args of [
      ["log", "many/"],
      ["revert", "many/", "--to", id],
    ]) {
      expect((await run(...args)).out).toContain("and 1,100 more");
      expect((await run(...args, "--all")).out.match(/[+-] \d+$/gm)).toHaveLength(1_200);
    }
  });

  it("exit with 1 while an approval is pending, with 2 if they are refused, and with 3 if the result is unknown", async () => {
    await write({ "codes/a": "1" });
    const { run, take, revert } = await openPipeline("codes/");
    const id = await take();
    await write({ "codes/b": "1" });
    const foreignId = await (await openPipeline("other-codes/")).take();
    await write({ "codes/c": "1" });
    expect(await revert(foreignId)).toMatchObject({
      code: 1,
      errors: expect.stringContaining("someone else must approve"),
    });
    expect(await readContents("codes/")).toHaveLength(3);

    for (const [args, text] of [
      [["log", "codes"], "Did you mean codes/?"],
      [["log", "codes/none/"], "No such folder"],
      [["log", "shop/"], "The folder role can only"],
      [["log", "codes/", "--cluster", "staging"], "This cluster doesn't exist"],
      [["revert", "codes/", "--to", ""], "--to is required"],
      [["revert", "codes/", "--to", "14:30"], "a time with its zone"],
      [["revert", "codes/none/", "--to", id], "No such folder"],
      [["take", "--pin"], "can't use --pin"],
      [["take", "--datacenter", "dc2"], "The folder role can only"],
    ] as const)
      expect(await run(...args), text).toMatchObject({
        code: 2,
        out: "",
        errors: expect.stringContaining(text),
      });

    const planned = await proxy.hold("answer", { path: listPath("codes/"), times: 1 });
    const reverting = revert(id);
    await planned.reached;
    await proxy.use({ kind: "answer-at-once", status: 500, text: "no list" }, { path: listPath("codes/") });
    planned.release();
    expect(await reverting).toMatchObject({
      code: 3,
      errors: expect.stringMatching(`unknown whether the folder matches.* --to ${id}`),
    });
  });

  it("show every changed line, and take a commit message as a note and as a reason", async () => {
    const toYaml = (max: number, ttl: number) => `pool:\n  max: ${max}\n${"a: b\n".repeat(30)}ttl: ${ttl}\n`;
    await write({ "yaml/app.yml": toYaml(40, 60), "yaml/db/pass": "hunter2" });
    const { run } = await openPipeline("yaml/");
    const message = "Tune orders\n* one change\n".repeat(100);
    await run("take", "--note", message);
    const time = new Date(Date.now() + 1_000 + 2 * 3_600_000).toISOString().replace(/\.\d+Z/, "+0200");
    await write({ "yaml/app.yml": toYaml(41, 7777), "yaml/db/pass": "hunter3" });
    const { out } = await run("log", "yaml/", "--values");
    expect(
      out
        .split("\n")
        .slice(1, 7)
        .map((line) => line.slice(7)),
    ).toEqual([
      "~ app.yml",
      "    -   max: 40",
      "    +   max: 41",
      "    - ttl: 60",
      "    + ttl: 7777",
      "~ db/pass  (redacted) → (redacted)",
    ]);
    await waitFor("that time", async () => Date.parse(time) < Date.now() || null);
    expect(await run("revert", "yaml/", "--to", time, "--reason", message, "--yes")).toMatchObject({
      code: 0,
    });
  });

  it("revert only the keys of --only, as the plan prints them", async () => {
    await write({ "only/a": "1", "only/b": "1", "only/only/a": "1" });
    const { run, take } = await openPipeline("only/");
    const id = await take();
    await write({ "only/a": "2", "only/b": "2", "only/only/a": "2" });
    const { code, out } = await run("revert", "only/", "--to", id, "--only", "b", "only/only/a", "--yes");
    expect([code, out]).toEqual([
      0,
      expect.stringMatching(/^~ b\n~ only\/only\/a\n.* 2 keys .* weren't compared/),
    ]);
    expect((await readContents("only/")).map(([, value]) => value)).toEqual(["2", "1", "1"]);
  });

  it("exit with 4 and print only the earlier revert's snapshot, also if that revert ends after the plan", async () => {
    await write({ "overlap/a": "good" });
    const { env, run, take, revert } = await openPipeline("overlap/");
    const firstId = await take();
    await write({ "overlap/a": "first" });
    const secondId = await take();
    await write({ "overlap/a": "second" });
    const planned = await proxy.hold("answer", { path: listPath("overlap/"), times: 1 });
    const first = revert(firstId);
    await planned.reached;
    const applying = await proxy.hold("answer", { path: listPath("overlap/"), times: 1 });
    planned.release();
    await applying.reached;
    const second = fixture.start(["revert", "overlap/", "--to", secondId, "--yes"], { env });
    second.child.stderr.on("data", (text: Buffer) => text.includes("keeps trying") && applying.release());
    expect((await first).code).toBe(0);
    for (const refused of [await second.ended, await revert(secondId)])
      expect(refused).toMatchObject({ code: 4, out: `${firstId}\n` });
    expect(await readContents("overlap/")).toEqual([["overlap/a", "good", "0"]]);
    expect((await run("revert", "overlap/", "--to", secondId, "--yes", "--accept", "reverted")).code).toBe(0);
  });

  it("leave a shared folder's key to an earlier revert, write the rest, and exit with 1", async () => {
    await write({ "billing/a": "good", "common/a": "good" });
    const { run, take } = await openPipeline("billing/", "common/");
    const firstId = await take();
    await write({ "common/a": "bad" });
    const secondId = await take();
    await write({ "billing/a": "bad" });
    await run("revert", "common/", "--to", firstId, "--yes");
    expect(await run("revert", "billing/", "common/", "--to", secondId, "--yes")).toMatchObject({
      code: 1,
      out: "~ billing/a\n",
      errors: expect.stringMatching(/A revert at .* UTC undid .*"common\/a".*--accept reverted/),
    });
    expect(
      (await readContents("billing/")).concat(await readContents("common/")).map(([, value]) => value),
    ).toEqual(["good", "good"]);
  });

  it("roll back a subfolder's first deploy after take --folder", async () => {
    const { run } = await openPipeline("team/");
    const id = (await run("take", "--folder", "team/new/")).out.trim();
    await write({ "team/new/a": "bad" });
    expect((await run("revert", "team/new/", "--to", id, "--yes")).code).toBe(0);
    expect(await readContents("team/")).toEqual([]);
  });

  it("wait out an outage of Consul before the first write", async () => {
    await write({ "outage/a": "1" });
    const { env, take } = await openPipeline("outage/");
    const id = await take();
    await write({ "outage/a": "2" });
    await proxy.use(
      {
        kind: "answer-at-once",
        status: 500,
        text: "rpc error getting client: failed to get conn: dial tcp: connection refused",
      },
      { path: /^\/v1\/kv\// },
    );
    const reverting = fixture.start(["revert", "outage/", "--to", id, "--yes"], { env });
    reverting.child.stderr.on("data", (text: Buffer) => text.includes("keeps trying") && void proxy.clear());
    expect(await reverting.ended).toMatchObject({ code: 0, errors: expect.stringContaining("keeps trying") });
    expect(await readContents("outage/")).toEqual([["outage/a", "1", "0"]]);
  });

  it("wait for a leader to apply their plan, which keeps a key that was written in the meantime", async () => {
    await write({ "unreached/a": "1", "unreached/b": "1" });
    const { env, take } = await openPipeline("unreached/");
    const id = await take();
    await write({ "unreached/a": "2", "unreached/b": "2" });
    const listed = await proxy.hold("answer", { path: listPath("unreached/"), times: 1 });
    const reverting = fixture.start(["revert", "unreached/", "--to", id, "--yes"], { env });
    await listed.reached;
    // This is the plan's last request, but a health check sends it, too.
    const planned = await proxy.hold("answer", { path: /authorize/, times: 1 });
    listed.release();
    await planned.reached;
    await write({ "unreached/a": "hotfix" });
    await proxy.use(
      { kind: "answer-at-once", status: 500, text: "No cluster leader" },
      { path: /^\/v1\/txn/ },
    );
    planned.release();
    reverting.child.stderr.on("data", (text: Buffer) => text.includes("keeps trying") && void proxy.clear());
    expect(await reverting.ended).toMatchObject({
      code: 1,
      errors: expect.stringContaining(": unreached/a."),
    });
    expect((await readContents("unreached/")).map(([, value]) => value)).toEqual(["hotfix", "1"]);
  });

  it("wait for another restore", async () => {
    await write({ "first/a": "1", "second/a": "1" });
    const first = await openPipeline("first/");
    const second = await openPipeline("second/");
    const ids = [await first.take(), await second.take()];
    await write({ "first/a": "2", "second/a": "2" });
    const planned = await proxy.hold("answer", { path: listPath("first/"), times: 1 });
    const toArgs = (folder: string, id = "") => ["revert", folder, "--to", id, "--reason", "a test", "--yes"];
    const firstRun = fixture.run(toArgs("first/", ids[0]), { env: first.env });
    await planned.reached;
    const compared = await proxy.hold("answer", { path: listPath("first/") });
    planned.release();
    await compared.reached;
    const secondRun = fixture.start(toArgs("second/", ids[1]), { env: second.env });
    secondRun.child.stderr.on("data", (text: Buffer) => text.includes("keeps trying") && compared.release());
    expect([(await firstRun).code, (await secondRun.ended).code]).toEqual([0, 0]);
  });
});

it("a revert changes nothing outside its folder, and exits with 0 exactly if the folder matches", async () => {
  const folder = "p/a/";
  // The neighbours only differ from the folder's own names by a slash or a character.
  const prefixes = [folder, folder, folder, "p/a", "p/a-", "p/a0", "p/", "/p/a/", "p//a/", "P/a/", "q/p/a/"];
  const names = ["", "x", "x/", "x/y", "/x", "../b", "./x", "ü", "a b", "%2F", "?cas=0"];
  const key = fc
    .tuple(fc.constantFrom(...prefixes), fc.constantFrom(...names))
    .map((parts) => parts.join(""));
  const value = fc.option(
    fc.record({ value: fc.constantFrom("", "1", "2"), flags: fc.constantFrom("0", "18446744073709551615") }),
    { freq: 3 },
  );
  const edits = (maxLength: number) => fc.array(fc.tuple(key, value), { maxLength, size: "max" });
  async function applyEdits(list: [string, { value: string; flags: string } | null][]): Promise<void> {
    for (const [name, state] of list)
      await (state === null
        ? callConsul(consul.target(), "PUT", "/v1/txn", [{ KV: { Verb: "delete", Key: name } }])
        : writeKeys(consul.target(), [{ key: name, ...state }])
      ).catch((error: Error) => {
        // Newer versions of Consul refuse some of these names.
        if (!/invalid key/i.test(error.message)) throw error;
      });
  }
  const readOutside = async () =>
    [...(await readTree(consul.target()))].filter(([name]) => !name.startsWith(folder));
  const codes = new Set<number | null>();
  await fc.assert(
    fc.property(edits(30), edits(30), edits(4), async (initial, deployed, late) => {
      await deleteTree(consul.target(), "");
      await write({ [`${folder}version`]: "1" });
      await applyEdits(initial);
      const wanted = await readContents(folder);
      const { take, revert } = await openPipeline(folder);
      const id = await take();
      await write({ [`${folder}version`]: "2" });
      await applyEdits(deployed);
      const planned = await proxy.hold("answer", { path: listPath(folder), times: 1 });
      const reverting = revert(id);
      await planned.reached;
      await applyEdits(late);
      const outside = await readOutside();
      planned.release();
      const { code, errors } = await reverting;
      codes.add(code);
      expect(await readOutside()).toEqual(outside);
      expect(code, errors).toBe(isDeepStrictEqual(await readContents(folder), wanted) ? 0 : 1);
      if (!late.some(([name]) => name.startsWith(folder))) expect(code, errors).toBe(0);
    }),
    { numRuns: isSoaking ? 20 : 8, endOnFailure: !isSoaking },
  );
  if (!isSoaking) expect([...codes].sort()).toEqual([0, 1]);
});
