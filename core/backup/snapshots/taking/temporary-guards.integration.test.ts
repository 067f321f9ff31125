import { chmodSync, readdirSync, writeFileSync } from "node:fs";
import path from "node:path";
import { expect, it } from "vitest";
import { createLocalStore } from "#core/engine/storage/local/index.ts";
import { content, prepareDeletionFixtures, sha256 } from "#testing/fixtures/deletion-fixture.ts";
import { refusal } from "#testing/refusal.ts";
import { linkOrCopyTemporarySnapshot, type TemporaryToKeep } from "./temporary.ts";

const newFixture = prepareDeletionFixtures();

it.each([
  ["is as it was verified", content, /^ok$/, ["s.snap"]],
  ["has other bytes", content.toReversed(), /^archive_invalid/, []],
  ["is shorter", content.subarray(1), /^archive_invalid/, []],
])(
  "a temporary snapshot is only copied to the history if it is intact: it %s",
  async (_, bytes, outcome, files) => {
    const { folder, local, archiveFile } = await newFixture();
    writeFileSync(archiveFile("t"), bytes);
    // A file that others can read is copied instead of linked, like one on another disk.
    chmodSync(archiveFile("t"), 0o644);
    const temporary = {
      id: "t",
      store: local,
      report: { digests: { archiveSha256: sha256 } },
    } as TemporaryToKeep;
    const history = path.join(folder, "history");

    const copied = linkOrCopyTemporarySnapshot(
      temporary,
      createLocalStore(history),
      "s",
      new AbortController().signal,
    );
    expect(await refusal(copied.then((writer) => writer.commit()))).toMatch(outcome);
    expect(readdirSync(history)).toEqual(files);
  },
);
