import { spawnSync } from "node:child_process";
import { mkdirSync } from "node:fs";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { kvsEntry, writeArchive, writeState } from "#testing/data/archive-writer.ts";
import { archiveCases } from "#testing/data/broken-archives.ts";
import { type CommandFixture, openCommandFixture } from "#testing/fixtures/command-fixture.ts";

/** A process starts in a tenth of a second, but not on a busy machine. */
const slow = { timeout: 60_000 };

let fixture: CommandFixture;
const good = writeArchive();
const cut = writeArchive({ cutTo: 300 });
/** Three pages of keys, whose names fill a pipe several times. */
const manyNames = Array.from({ length: 3_000 }, (_, at) => `app/${String(at).padStart(300, "0")}`);
const manyKeys = manyNames.map((name) => ({ type: 2, value: kvsEntry(name, Buffer.from("v"), 9) }));

beforeAll(async () => {
  fixture = await openCommandFixture();
  await fixture.write("good.snap", good);
  await fixture.write("cut.snap", cut);
  await fixture.write("many.snap", writeArchive({ records: manyKeys }));
}, 120_000);

afterAll(() => fixture?.close());

describe("snapkeep", slow, () => {
  it("shows its version and the help of each command", async () => {
    const version = await fixture.run(["--version"]);
    expect(version).toMatchObject({ code: 0, errors: "" });
    expect(version.out).toMatch(/^\d+\.\d+\.\d+(?:\+[0-9a-f]{12}(?:\.dirty)?)?\n$/);
    for (const command of ["verify", "inspect", "diff", "browse"]) {
      const help = await fixture.runHere([command, "--help"]);
      expect(help).toMatchObject({ code: 0, errors: "" });
      expect(help.out).toContain(`snapkeep ${command} `);
      expect(help.out).toContain("Exit codes: 0");
    }
    expect((await fixture.run(["--help"])).out).toContain("snapkeep browse FILE");
    expect((await fixture.runHere(["serve", "--help"])).out).toContain(
      "Runs the server until it is stopped.",
    );
  });

  it("exports the keys that newer versions of Consul refuse, and warns of them", async () => {
    const refused = [" a", "a ", "a%20b", "a%2e.b", "a%41 b"];
    const keys = [...refused, "b c", "b..c", "b%41", "b 100%", "b%20%"];
    const records = keys.map((name) => ({ type: 2, value: kvsEntry(name, Buffer.from("v"), 9) }));
    await fixture.write("blanks.snap", writeArchive({ records }));
    const { code, out, errors } = await fixture.runHere(["browse", "blanks.snap", "--export"]);
    expect([code, JSON.parse(out).length]).toEqual([0, keys.length]);
    expect(errors).toContain("5 keys that Consul 1.22 and later reject");
    expect(errors.match(/(?<=^ {2}").*(?="$)/gm)).toEqual(refused);
  });

  it("exits with 2 on a usage error, with an explanation and no stack trace", async () => {
    const wrong: [string[], string][] = [
      [[], "snapkeep inspects and restores"],
      [["lsit"], "Unknown command lsit. Did you mean snapkeep list?"],
      [["Improt"], "Did you mean snapkeep import?"],
      [["save"], "Did you mean snapkeep take?"],
      [["xy"], "Unknown command xy. Use take, log, "],
      [["verify", "good.snap", "--in", "."], "--in only works with latest"],
      [["rewind"], "Unknown command rewind"],
      [["verify"], "Missing argument"],
      [["verify", "--frmat", "json", "good.snap"], "Unknown option '--frmat'"],
      [["verify", "gone.snap"], "File not found: gone.snap"],
      [["verify", "."], ". is a folder"],
      [["inspect", "good.snap", "cut.snap"], "Too many arguments"],
      [["inspect", "--kv-depth", "x", "good.snap"], "Invalid value 'x' for --kv-depth. Use a whole number."],
      [["diff", "good.snap"], "Missing argument"],
      [
        ["diff", "--type", "nonsense", "good.snap", "good.snap"],
        "Invalid record type 'nonsense' for --type. Use node",
      ],
      [
        ["browse", "good.snap", "app/", "--search", "x"],
        "Use only one of PREFIX, --get, --get-id, --search and --records",
      ],
      [["browse", "good.snap", "--get", "a", "--format", "json"], "can't be combined with --format"],
    ];
    for (const [args, sentence] of wrong) {
      const { code, out, errors } = await fixture.runHere(args);
      expect({ args, code, out }).toEqual({ args, code: 2, out: "" });
      expect(errors).toContain(sentence);
      expect(errors).not.toMatch(/^\s+at /m);
    }
  });

  it("ends with 130 on Ctrl-C, at once", async () => {
    const { code, errors } = await fixture.run(["verify", "good.snap", "-"], {
      stdin: "open",
      signal: "SIGINT",
    });
    expect({ code, errors }).toEqual({ code: 130, errors: "" });
  });

  it("exits silently if its output is closed", async () => {
    for (const format of ["pretty", "json"]) {
      const args = ["browse", "many.snap", "--search", "*", "--format", format];
      const { code, errors } = await fixture.run(args, { closeAfterBytes: 1 });
      expect({ code, errors }).toEqual({ code: 141, errors: "" });
    }
  });

  it("reports that the output can't be written", { tags: "linux" }, async () => {
    const shell = `"${process.execPath}" snapkeep.mjs inspect good.snap > /dev/full`;
    const { status, stderr } = spawnSync("sh", ["-c", shell], { cwd: fixture.folder });
    expect(status).toBe(2);
    expect(stderr.toString()).toBe(
      "snapkeep: Can't write the output: ENOSPC: no space left on device, write.\n",
    );
  });

  it("writes a long output completely, to a pipe and to a file", async () => {
    const { code, out } = await fixture.run(["browse", "many.snap", "--search", "*", "--format", "json"]);
    expect(code).toBe(0);
    const { keys } = JSON.parse(out) as { keys: { key: string }[] };
    expect(keys.map(({ key }) => key)).toEqual(manyNames);
    const shell = `"${process.execPath}" snapkeep.mjs browse many.snap --search '*' > list.txt && tail -1 list.txt`;
    expect(spawnSync("sh", ["-c", shell], { cwd: fixture.folder }).stdout.toString()).toBe("3,000 keys\n");
  });

  it("shows no progress bar where stderr is no terminal", async () => {
    expect((await fixture.run(["verify", "many.snap"])).errors).toBe("");
  });
});

describe("snapkeep verify", slow, () => {
  it("describes a problem with code, position and explanation", async () => {
    expect(await fixture.runHere(["verify", "good.snap"])).toMatchObject({ code: 0, errors: "" });
    const { code, out } = await fixture.runHere(["verify", "cut.snap", "good.snap"]);
    expect(code).toBe(1);
    expect(out).toMatch(
      /^cut\.snap: invalid\n {2}CODE +WHERE +WHAT\n {2}GZIP_TRUNCATED +byte 300 of the file +.*unexpected EOF/,
    );
    expect(out).toContain("good.snap: verified\n  2-13-1602222343947: raft index 13, term 2\n");
  });

  it("gives the whole report of every file as JSON, in the engine's own codes", async () => {
    const names = archiveCases.map((_, at) => `case-${at}.snap`);
    for (const [at, { archive }] of archiveCases.entries()) await fixture.write(`case-${at}.snap`, archive);
    const { code, out } = await fixture.runHere(["verify", "--format", "json", ...names]);
    expect(code).toBe(1);
    const reports = out
      .trimEnd()
      .split("\n")
      .map((line) => JSON.parse(line));
    const told = reports.map(({ file, ok, findings }) => [
      file,
      ok,
      findings.map((one: { code: string }) => one.code),
    ]);
    expect(told).toEqual(archiveCases.map(({ codes }, at) => [names[at], codes.length === 0, codes]));
    expect(reports[0]).toMatchObject({ meta: { index: 13 }, digests: { archiveSha256: expect.any(String) } });
  });

  it("reads stdin, from a pipe and from a file", async () => {
    const { code, out } = await fixture.run(["verify", "-"], { stdin: good });
    expect({ code, first: out.split("\n")[0] }).toEqual({ code: 0, first: "-: verified" });
    const shell = `"${process.execPath}" snapkeep.mjs verify - < good.snap`;
    expect(spawnSync("sh", ["-c", shell], { cwd: fixture.folder }).status).toBe(0);
    expect(await fixture.run(["verify", "-"], { stdin: Buffer.alloc(0) })).toMatchObject({ code: 1 });
    expect(await fixture.run(["verify", "-", "-"])).toMatchObject({ code: 2, out: "" });
  });

  it("continues after a missing file, and exits with 2", async () => {
    const { code, out, errors } = await fixture.runHere(["verify", "gone.snap", "cut.snap", "good.snap"]);
    expect(code).toBe(2);
    expect(errors).toContain("File not found: gone.snap");
    expect(out).toContain("cut.snap: invalid");
    expect(out).toContain("good.snap: verified");
  });

  it("finds a snapshot by its ID in the configured data folder", async () => {
    mkdirSync(`${fixture.folder}/data/archives`, { recursive: true });
    mkdirSync(`${fixture.folder}/.snapkeep/archives`, { recursive: true });
    await fixture.write("data/archives/s-7f3k2m9qa0b1.snap", good);
    await fixture.write(".snapkeep/archives/s-000000000000.snap", good);
    const id = "s-7f3k2m9qa0b1";
    const environments: Record<string, string>[] = [
      { SNAPKEEP_DATA: "data" },
      { SNAPKEEP_ARCHIVES: `${fixture.folder}/data/archives` },
    ];
    for (const env of environments) {
      expect(await fixture.runHere(["verify", id], { env })).toMatchObject({ code: 0, errors: "" });
    }
    expect(await fixture.run(["verify", "s-000000000000"])).toMatchObject({ code: 0 });
    const { code, errors } = await fixture.run(["verify", id]);
    expect(code).toBe(2);
    expect(errors).toContain("no snapshot with this ID in");
    const wrong = await fixture.runHere(["verify", id], { env: { SNAPKEEP_PORT: "none" } });
    expect(wrong).toMatchObject({ code: 2, out: "" });
    expect(wrong.errors).toContain("SNAPKEEP_PORT");
  });
});

describe("snapkeep inspect", slow, () => {
  it("prints only Consul's JSON, with the keys only on request", async () => {
    const plain = await fixture.runHere(["inspect", "good.snap", "--format", "json"]);
    expect(plain).toMatchObject({ code: 0, errors: "" });
    expect(plain.out).toMatch(/^\{\n {3}"Meta": \{\n {6}"ID": "2-13-1602222343947",/);
    expect(JSON.parse(plain.out)).toMatchObject({ Meta: { Index: 13 }, StatsKV: null, TotalSizeKV: 0 });
    const args = [
      "inspect",
      "good.snap",
      "--format",
      "json",
      "--kv-details",
      "--kv-depth",
      "1",
      "--kv-filter",
      "app/",
    ];
    const { StatsKV } = JSON.parse((await fixture.runHere(args)).out);
    expect(StatsKV).toMatchObject([{ Name: "app", Count: 2 }]);
  });

  it("adds our facts to Consul's table, and gives all of them as JSON", async () => {
    const { out } = await fixture.runHere(["inspect", "good.snap", "--kv-details"]);
    expect(out).toContain(" Key Name");
    expect(out).toMatch(/ Edition +community\n/);
    expect(out).toMatch(/ Keys +2 keys, 10 B of values, the largest 8 B\n/);
    expect(out).toMatch(/127\.0\.0\.1:8300 +voter/);
    const full = JSON.parse((await fixture.runHere(["inspect", "good.snap", "--format", "full"])).out);
    expect(full).toMatchObject({
      file: "good.snap",
      ok: true,
      inspection: { kv: { count: 2 }, edition: "community" },
    });
  });

  it("prints no partial JSON for a broken archive", async () => {
    const { code, out, errors } = await fixture.runHere(["inspect", "cut.snap", "--format", "json"]);
    expect({ code, out }).toEqual({ code: 1, out: "" });
    expect(errors).toContain("GZIP_TRUNCATED");
    const full = await fixture.runHere(["inspect", "cut.snap", "--format", "full"]);
    expect(full.code).toBe(1);
    expect(JSON.parse(full.out)).toMatchObject({ ok: false, findings: [{ code: "GZIP_TRUNCATED" }] });
  });

  it("reads a bare state.bin with the meta.json beside it", async () => {
    const state = writeState();
    mkdirSync(`${fixture.folder}/raft`, { recursive: true });
    await fixture.write("raft/state.bin", state);
    const without = await fixture.runHere(["inspect", "raft/state.bin"]);
    expect(without.code).toBe(2);
    expect(without.errors).toContain("file not found");
    const meta = {
      Version: 1,
      ID: "2-13-1602222343947",
      Index: 13,
      Term: 2,
      Peers: "kA==",
      Size: state.length,
    };
    const configuration = { Configuration: { Servers: [] }, ConfigurationIndex: 1 };
    await fixture.write("raft/meta.json", JSON.stringify({ ...meta, ...configuration }));
    const raw = await fixture.runHere(["inspect", "raft/state.bin", "--format", "json"]);
    expect({ code: raw.code, errors: raw.errors }).toEqual({ code: 0, errors: "" });
    const archived = await fixture.runHere(["inspect", "good.snap", "--format", "json"]);
    expect(JSON.parse(raw.out)).toEqual(JSON.parse(archived.out));
  });
});
