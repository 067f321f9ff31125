import { execFileSync } from "node:child_process";
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { expect, it } from "vitest";
import { runArchiveJobInThread } from "#core/engine/archive/thread/index.ts";
import { createLocalStore } from "#core/engine/storage/local/index.ts";
import { createSecretBox } from "#core/kernel/encryption/secret-box.ts";
import { kvsEntry, writeArchive } from "#testing/data/archive-writer.ts";
import { folderWith } from "#testing/fixtures/folder-fixture.ts";
import { verifyArchiveAndIndex } from "./verify-stored.ts";

const fingerprintKey = "ab".repeat(32);
const values = [Buffer.from("30s"), Buffer.alloc(0), Buffer.alloc(300_000, "large")];
const content = writeArchive({
  records: values.map((value, at) => ({ type: 2, value: kvsEntry(`shop/${at}`, value, 9) })),
});

it.each([
  ["of this version", false],
  ["without fingerprints of values, as up to 1.9,", true],
])("an index %s matches its archive until it is damaged", async (_, omitsValueFingerprints) => {
  const folder = folderWith({ "s-1.snap": content });
  const store = createLocalStore(folder);
  const chunks: Uint8Array[] = [];
  const { report } = await runArchiveJobInThread(
    { kind: "verify", index: { fingerprintKey, omitsValueFingerprints } },
    [() => store.open("s-1")],
    { onOutput: (bytes) => void chunks.push(Buffer.from(bytes)) },
  );
  const archive = { id: "s-1", store, stateSha256: report.digests.stateSha256 ?? "" };
  const file = path.join(folder, "s-1.contents");
  const check = async () =>
    (await verifyArchiveAndIndex(archive, { signal: new AbortController().signal, fingerprintKey }))
      .isIndexed;

  expect(await check()).toBeNull();
  writeFileSync(file, Buffer.concat(chunks));
  expect(await check()).toBe(true);
  writeFileSync(file, readFileSync(file).fill(0, 10, 20));
  expect(await check()).toBe(false);
  writeFileSync(file, "cut");
  expect(await check()).toBe(false);
});

it("the indexes that a released version has written still match their archives", async () => {
  const folder = folderWith({});
  execFileSync("tar", ["xzf", "testing/released-data/aa2b4550.tgz", "--no-same-owner", "-C", folder]);
  const archives = path.join(folder, "data", "archives");
  const options = {
    signal: new AbortController().signal,
    fingerprintKey: createSecretBox("released-data-folder-0123456789abcdef").sign("fingerprints", "key"),
  };
  const indexFiles = readdirSync(archives).filter((name) => name.endsWith(".contents"));
  expect(indexFiles.length).toBeGreaterThan(0);
  for (const name of indexFiles) {
    const archive = {
      id: path.basename(name, ".contents"),
      store: createLocalStore(archives),
      stateSha256: "",
    };
    expect((await verifyArchiveAndIndex(archive, options)).isIndexed, name).toBe(true);
  }
});
