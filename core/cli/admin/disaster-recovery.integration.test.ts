import { spawn } from "node:child_process";
import { chmodSync, cpSync, mkdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { writeFile } from "node:fs/promises";
import path from "node:path";
import { generateX25519Identity, identityToRecipient } from "age-encryption";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { buildCopyObjectName } from "#core/backup/destinations/copying/object-name.ts";
import { compareRestoredArchive } from "#core/engine/archive/identity/index.ts";
import { encrypt } from "#core/engine/storage/age.ts";
import { bundledProgram } from "#testing/bundled-programs.ts";
import { seedWorld } from "#testing/consul/consul-seed-world.ts";
import { createToken } from "#testing/consul/consul-token.ts";
import { findConsul } from "#testing/consul-binary.mjs";
import { type ConsulCluster, startConsulCluster, startConsulServer } from "#testing/consul-cluster.ts";
import { askConsul, fetchArchive, readKey, writeKey } from "#testing/consul-http.ts";
import { type CommandFixture, openCommandFixture } from "#testing/fixtures/command-fixture.ts";
import { makeTempFolder, registerChild, removeTempFolder } from "#testing/leftovers.ts";
import { type Block, readCommands } from "#testing/manual.ts";
import { startRuntime } from "#testing/runtime.ts";
import { waitFor } from "#testing/wait-for.ts";

// Runs the commands in docs/rebuild.md in a shell, one block after the other. Only the block that defines
// locations gets values from this test.

/** What remains of the old cluster and its Snapkeep. */
type Left = {
  archives: string;
  /** The same archives as an encrypted destination has them. */
  copies: string;
  raftIndex: number;
  ids: string[];
  newestId: string;
  managementToken: string;
  agentToken: string;
};

let fixture: CommandFixture;
let left: Left;
let consulFolder: string;
const recoveryKey = await generateX25519Identity();
const folders: string[] = [];

beforeAll(async () => {
  fixture = await openCommandFixture();
  const binary = await findConsul({ fetch: true });
  consulFolder = newFolder();
  writeShim("consul", `exec ${binary.path} "$@"`);
  writeShim(
    "snapkeep",
    [
      `case "$1" in`,
      `token|user|audit|import) exec ${process.execPath} ${await bundledProgram("snapkeep-admin")} "$@" ;;`,
      `*) exec ${process.execPath} ${path.join(fixture.folder, "snapkeep.mjs")} "$@" ;;`,
      "esac",
    ].join("\n"),
  );
  left = await livedOnce();
  // The bucket is a folder here. Like the real command, this copies the contents of a prefix without its name.
  writeShim("aws", `mkdir -p "$4" && cp -R "${left.copies}/\${3#s3://acme-consul/snapkeep/}." "$4"`);
});
afterAll(async () => {
  for (const folder of folders) removeTempFolder(folder);
  await fixture?.close();
});

function newFolder(): string {
  const folder = makeTempFolder("snapkeep-disaster-");
  folders.push(folder);
  return folder;
}

function writeShim(name: string, script: string): void {
  const file = path.join(consulFolder, name);
  writeFileSync(file, `#!/bin/sh\n${script}\n`);
  chmodSync(file, 0o755);
}

/** A cluster and its Snapkeep with three snapshots. Both are lost. */
async function livedOnce(): Promise<Left> {
  const old = await startConsulServer({ acl: true, extraConfig: { node_name: "old-server" } });
  await seedWorld({ client: old.target(), keys: 300, acl: true });
  const rules = 'node_prefix "" { policy = "write" } service_prefix "" { policy = "read" }';
  const agentToken = await createToken(old.target(), "agents", rules);
  const snapkeep = await startRuntime({
    consulAddress: old.server.httpAddress,
    token: old.managementToken,
  });
  const ids: string[] = [];
  for (const name of ["first", "second", "third"]) {
    await writeKey(old.target(), "last-write", name);
    ids.push((await snapkeep.takeIndexed()).id);
  }
  const rows = await snapkeep.listRows();
  const copies = newFolder();
  const keys = { recipients: [await identityToRecipient(recoveryKey)], identities: [recoveryKey] };
  // The names all have the same second, and the download changes the files' times, so only the archives tell their order.
  const takenAt = rows[0]?.takenAt ?? "";
  for (const row of rows) {
    const file = path.join(copies, `${buildCopyObjectName({ ...row, takenAt, clusterName: "prod" })}.age`);
    mkdirSync(path.dirname(file), { recursive: true });
    await writeFile(file, encrypt(piecesOf(readFileSync(snapkeep.archivePath(row.id))), keys));
  }
  await snapkeep.stop();
  const archives = newFolder();
  cpSync(path.join(snapkeep.dataFolder, "archives"), archives, { recursive: true });
  await snapkeep.remove();
  await old.stop();
  return {
    archives,
    copies,
    raftIndex: rows[0]?.raftIndex ?? 0,
    ids,
    newestId: ids[2] ?? "",
    managementToken: old.managementToken ?? "",
    agentToken,
  };
}

type Ended = { code: number | null; out: string };

/** A shell that keeps exported variables between blocks. */
function openShell(folder: string) {
  const exported = path.join(folder, "exported");
  writeFileSync(exported, "");
  return (code: string): Promise<Ended> =>
    new Promise((resolve, reject) => {
      const child = spawn(
        "bash",
        ["-c", `set -euo pipefail\n. ./exported\n${code}\nexport -p > exported\n`],
        {
          cwd: folder,
          env: { NODE_ENV: "test", HOME: folder, PATH: `${consulFolder}:${process.env.PATH}` },
          stdio: ["ignore", "pipe", "pipe"],
        },
      );
      registerChild(child);
      let out = "";
      for (const stream of [child.stdout, child.stderr])
        stream.setEncoding("utf8").on("data", (text: string) => {
          out += text;
        });
      child.once("error", reject);
      child.once("close", (status) => resolve({ code: status, out }));
    });
}

/** Replaces the values with those of this test. Throws for unknown names, which would stay unset. */
function withOwnValues(block: Block, values: Readonly<Record<string, string>>): string {
  const names = [...block.code.matchAll(/^export (\w+)=/gm)].map(([, name = ""]) => name);
  expect(names.length).toBeGreaterThan(0);
  return names
    .map((name) => {
      const value = values[name];
      if (value === undefined)
        throw new Error(`${block.section} exports ${name}, which this test doesn't know.`);
      return `export ${name}='${value}'`;
    })
    .join("\n");
}

describe.each(["2. Restore", "With Consul alone"])("docs/rebuild.md, %s", (way) => {
  let fresh: ConsulCluster;
  let folder: string;
  let bootstrapToken = "";
  const said = new Map<string, string>();

  afterAll(() => fresh?.stop());

  /** The block with the values of this test, and with what a user would set or type. */
  async function prepare(block: Block): Promise<string> {
    const { code } = block;
    if (code.includes("snapkeep import")) {
      await startSnapkeepOnce(path.join(folder, "data"));
      const exports = withOwnValues(block, { ARCHIVES: left.archives });
      const command = code.replace(/^export .*\n/gm, "");
      return `${exports} SNAPKEEP_ARCHIVES=${left.archives} SNAPKEEP_DATA=data\n${command}`;
    }
    if (code.includes("snapkeep restore")) return `${code} --confirm dc1`;
    if (code.includes("$SNAPSHOT")) return `SNAPSHOT=${left.archives}/${left.newestId}.snap\n${code}`;
    if (!code.startsWith("export ")) return code;
    return withOwnValues(block, {
      CONSUL_HTTP_ADDR: fresh.servers[0]?.httpAddress ?? "",
      ARCHIVES: path.join(folder, "mnt/copies"),
      KIT: "kit.txt",
      OLD_TOKEN_FILE: "old-token",
      // Any agent shows that the command and its token work.
      CLIENT: `127.0.0.1:${fresh.servers[1]?.ports.serfLan}`,
    });
  }

  /** Replaces `npm start`, which needs a build. */
  async function startSnapkeepOnce(dataFolder: string): Promise<void> {
    mkdirSync(dataFolder);
    const snapkeep = await openHistory(dataFolder);
    await snapkeep.stop();
  }

  const openHistory = (dataFolder: string) =>
    startRuntime({
      consulAddress: fresh.servers[0]?.httpAddress ?? "",
      token: left.managementToken,
      dataFolder,
      env: { SNAPKEEP_ARCHIVES: left.archives },
    });

  it("runs from its first command to its last", { timeout: 240_000 }, async () => {
    // ACLs can be bootstrapped only once, so each try needs its own servers.
    await fresh?.stop();
    fresh = await startConsulCluster({ acl: { management: "none" } });
    folder = newFolder();
    said.clear();
    writeFileSync(path.join(folder, "old-token"), `${left.managementToken}\n`);
    writeFileSync(path.join(folder, "kit.txt"), recoveryKey);
    const shell = openShell(folder);
    // backup.integration.test.ts and rescue.integration.test.ts have the other sections.
    const sections = [
      "Without the console",
      "1. Bootstrap ACLs",
      way,
      "3. Join the clients",
      "Snapkeep from archives",
    ];
    const all = ["rebuild.md", "own-backups.md"].flatMap((page) => readCommands(page));
    const blocks = sections.flatMap((name) => all.filter(({ section }) => section === name));
    expect(blocks.map(({ section }) => section)).toEqual([sections[0], ...sections]);
    for (const block of blocks) {
      const code = await prepare(block);
      // A new cluster doesn't respond for a moment.
      const ended = await waitFor(
        `this block to end well:\n${code}\n`,
        async () => {
          const one = await shell(code);
          if (one.code !== 0) throw new Error(`It ended with ${one.code}: ${one.out}`);
          return one;
        },
        { timeoutMs: block.section === way ? 1 : 90_000 },
      );
      said.set(block.section, `${said.get(block.section) ?? ""}${ended.out}`);
      if (block.code.includes("consul acl bootstrap"))
        bootstrapToken = readFileSync(path.join(folder, "bootstrap-token"), "utf8").trim();
    }
    expect(said.get("3. Join the clients")).toContain("Successfully joined");
    if (way === "2. Restore") expect(said.get(way)).toMatch(/^dc1: restored$/m);
  });

  it("results in a cluster with the contents of the latest archive", async () => {
    const file = path.join(left.archives, `${left.newestId}.snap`);
    const archive = readFileSync(file);
    const target = { httpAddress: fresh.servers[0]?.httpAddress ?? "", token: left.managementToken };
    expect(await readKey(target, "last-write")).toBe("third");
    const found = await fetchArchive(target);
    const report = await compareRestoredArchive({
      wanted: async () => piecesOf(archive),
      found: async () => piecesOf(found),
      sinceIndex: left.raftIndex,
      inProcess: true,
    });
    expect(report).toMatchObject({ matches: true, unexplained: 0, examples: [] });
    const keys = report.kinds.find(({ kind }) => kind === "kv");
    expect(keys?.wanted).toBeGreaterThan(300);
    expect(keys?.found).toBe(keys?.wanted);
  });

  it("where an old token works, and the bootstrap token does not", async () => {
    const httpAddress = fresh.servers[1]?.httpAddress ?? "";
    const ask = (token: string) => askConsul({ httpAddress, token }, "GET", "/v1/acl/token/self");
    expect((await ask(left.managementToken)).status).toBe(200);
    expect((await ask(left.agentToken)).status).toBe(200);
    expect(bootstrapToken).toMatch(/^[0-9a-f-]{36}$/);
    const gone = await ask(bootstrapToken);
    expect(gone.status).toBe(403);
    expect(gone.text.trim()).toMatch(/ACL not found$/);
  });

  it("and a Snapkeep with its history, whose contents can be browsed", async () => {
    expect(said.get("Snapkeep from archives")).toContain("3 archives imported.");
    const snapkeep = await openHistory(path.join(folder, "data"));
    const rows = await snapkeep.listRows();
    expect(rows.map(({ id }) => id).sort()).toEqual([...left.ids].sort());
    expect(new Set(rows.map(({ state }) => state))).toEqual(new Set(["verified"]));
    const id = left.newestId;
    const { rows: found } = await snapkeep.execute("contents.search", { id, pattern: "last-write" });
    expect(found).toHaveLength(1);
    expect(statSync(path.join(left.archives, `${id}.contents`)).size).toBeGreaterThan(0);
    await snapkeep.stop();
  });
});

async function* piecesOf(archive: Buffer): AsyncGenerator<Buffer> {
  yield archive;
}
