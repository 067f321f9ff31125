import { writeFileSync } from "node:fs";
import { afterAll, beforeAll, expect, it } from "vitest";
import { kvsEntry, writeArchive } from "#testing/data/archive-writer.ts";
import { reservePorts } from "#testing/free-ports.ts";
import { refusal } from "#testing/refusal.ts";
import {
  clusterId,
  startRuntime,
  type TestRuntime,
  testRequest,
  type UserCaller,
  userWith,
} from "#testing/runtime.ts";
import { uploadArchive } from "#testing/upload-archive.ts";

// Who gets a folder with its secrets, and that nobody gets a JSON that looks complete but isn't.

let unused: Awaited<ReturnType<typeof reservePorts>>;
let snapkeep: TestRuntime;
beforeAll(async () => {
  // No Consul listens there. The cluster only gives the snapshots a datacenter.
  unused = await reservePorts(1);
  snapkeep = await startRuntime({ consulAddress: `http://127.0.0.1:${unused.ports[0]}` });
});
afterAll(async () => {
  await snapkeep?.remove();
  unused?.release();
});

const dc1 = { clusterId, datacenter: "dc1" };
const restorer = userWith("restorer", dc1);
const elsewhere = userWith("restorer", { clusterId, datacenter: "dc2" });
const folder = ["app/db/password", "app/name"];

function archiveWith(keys: readonly string[], index: number, partitions: Story["partitions"] = {}): Buffer {
  const all = ["app-old//name", ...folder, "web//name", ...keys].sort();
  const records = all.map((key) => ({
    type: 2,
    value: {
      ...(kvsEntry(key, Buffer.from("hunter2"), index) as object),
      ...(key in partitions && { Partition: partitions[key] }),
    },
  }));
  // Without compression, another index gives the same size.
  return writeArchive({ records, gzipLevel: 0 });
}

type Story = {
  moreKeys?: string[];
  /** The Enterprise partitions, by key. */
  partitions?: Record<string, string>;
  path?: string;
  reason?: string;
  /** Who asks for the link, and who opens it. */
  asker?: UserCaller;
  opener?: UserCaller;
  beforeAsking?: (id: string, archive: Buffer) => unknown;
  beforeOpening?: (id: string, archive: Buffer, open: () => Promise<unknown>) => unknown;
};

function damage(id: string, archive: Buffer): void {
  const at = archive.lastIndexOf("hunter2");
  writeFileSync(snapkeep.archivePath(id), Buffer.from(archive).fill("x", at, at + 1));
}

function truncate(id: string, archive: Buffer): void {
  writeFileSync(snapkeep.archivePath(id), archive.subarray(0, -1));
}

let stories = 0;

/** @returns what arrived, and the step that was refused with its error. */
async function download(story: Story) {
  const { path = "app/", reason = "INC-2041", asker = restorer, opener = asker } = story;
  const archive = archiveWith(story.moreKeys ?? [], ++stories, story.partitions);
  // An upload frees the bytes that it gets.
  const id = await uploadArchive(snapkeep, Buffer.from(archive), dc1);
  await story.beforeAsking?.(id, archive);
  let text = "";
  let step = "link";
  async function askAndRead(): Promise<void> {
    const { url } = await snapkeep.execute("contents.exportFolder", { id, path, reason }, asker);
    const ticket = url.split("/").at(-1) ?? "";
    const open = () => snapkeep.runtime.streams.exportFolder(ticket, opener, testRequest("stream"));
    await story.beforeOpening?.(id, archive, open);
    step = "start";
    const { pieces } = await open();
    step = "stream";
    for await (const piece of pieces) text += piece;
  }
  const result = await refusal(askAndRead());
  return { result: `${step} ${result}`, text };
}

it.each(["app/", "app", "/app/"])(
  "a restorer who asks for %s gets that folder and no other",
  async (path) => {
    const { result, text } = await download({ path });
    expect(result).toBe("stream ok");
    expect(JSON.parse(text)).toEqual(folder.map((key) => ({ key, flags: 0, value: btoa("hunter2") })));
  },
);

it.each<[string, Record<string, string>]>([
  ["all of its keys are in one other partition", { "app/db/password": "edge", "app/name": "edge" }],
  ["only other folders have other partitions", { "app-old//name": "edge", "web//name": "test" }],
  ["only one of its keys names the default partition", { "app/name": "default" }],
])("a folder is downloaded if %s", async (_, partitions) => {
  expect(JSON.parse((await download({ partitions })).text)).toMatchObject(folder.map((key) => ({ key })));
});

it.each([
  [0, []],
  [2, ["vault-0/", "vault-1/"]],
  [101, null],
])("with %i storages of Vault, the download's dialog gets the paths %j", async (length, vaultPaths) => {
  const marks = Array.from({ length }, (_, at) => `vault-${at}/core/keyring`);
  const id = await uploadArchive(snapkeep, archiveWith(marks, ++stories), dc1);
  expect(await snapkeep.execute("contents.summary", { id })).toMatchObject({ vaultPaths });
});

it.each<[string, Story, RegExp]>([
  ["the user is an operator", { asker: userWith("operator") }, /^link forbidden/],
  ["the role is for another datacenter", { asker: elsewhere }, /^link not_found/],
  ["the sign-in isn't recent", { asker: { ...restorer, lacks: "recent" } }, /^link confirmation_required/],
  ["the reason is blank", { reason: "    " }, /^link invalid_input: .*Enter a reason/],
  ["the folder is empty text", { path: "" }, /^link invalid_input: .*Enter a folder/],
  ["the folder is only a slash", { path: "/" }, /^link not_found/],
  ["the folder doesn't exist", { path: "App/" }, /^link not_found: .*"App\/"/],
  ["the folder with the slash is another one", { path: "/app/", moreKeys: ["/app/x"] }, /^link conflict/],
  [
    "keys would be left out",
    { moreKeys: ["app//a", "app/z\n"] },
    /^link conflict: .* 2 keys .*"app\/\/a" \(its path .*"app\/z\\n" \(its name /,
  ],
  [
    "many keys would be left out",
    { moreKeys: Array.from({ length: 300 }, (_, at) => `app/../${at}`) },
    /^link conflict: .* 300 keys .* and 280 more\./,
  ],
  [
    "its keys are in two partitions",
    { partitions: { "app/name": "edge" } },
    /^link conflict: .*partitions \(default.*edge\).*browse --export/,
  ],
  ["the archive is known to be corrupt", { beforeAsking: truncate }, /^link archive_invalid/],
  ["the link was used", { beforeOpening: (_id, _archive, open) => open() }, /^start ticket_invalid/],
  ["another user opens the link", { opener: { ...restorer, userId: "u-other" } }, /^start ticket_invalid/],
  ["the user is only an operator by then", { opener: userWith("operator") }, /^start forbidden/],
  ["the user has another datacenter by then", { opener: elsewhere }, /^start forbidden/],
])("nothing is sent if %s", async (_, story, refused) => {
  expect(await download(story)).toEqual({ result: expect.stringMatching(refused), text: "" });
});

it.each<[string, Story, RegExp]>([
  ["the archive is damaged", { beforeOpening: damage }, /^stream archive_invalid/],
  [
    "another archive has taken its place",
    { beforeOpening: (id) => writeFileSync(snapkeep.archivePath(id), archiveWith([], 127)) },
    /^stream archive_invalid: .*another checksum/,
  ],
  [
    "a key would be left out for the end of its name, which the index lacks",
    { moreKeys: [`app/${"z".repeat(5_000)}//a`] },
    /^stream conflict/,
  ],
])("the JSON is never closed if %s", async (_, story, refused) => {
  const { result, text } = await download(story);
  expect(result).toMatch(refused);
  expect(text).not.toContain("]");
});
