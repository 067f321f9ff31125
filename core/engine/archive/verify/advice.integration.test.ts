import { execSync } from "node:child_process";
import { createReadStream, writeFileSync } from "node:fs";
import path from "node:path";
import { expect, it } from "vitest";
import { archiveCases } from "#testing/data/broken-archives.ts";
import { folderWith } from "#testing/fixtures/folder-fixture.ts";
import { describeFindingAdvice } from "./advice.ts";
import { verifySnapshotArchive } from "./verify-archive.ts";

it.each([
  ["line ends changed to CR LF", /perl .* > repaired\.snap/, ""],
  ["gzipped twice", /gunzip .* > repaired\.snap/, ""],
  ["filled up to 10,240 bytes as GNU tar does", /tar -b .* SHA256SUMS/, "tar -xzf FILE &&"],
])(
  "the suggested command repairs an archive: %s",
  { tags: ["linux"] },
  async (name, command, preparation) => {
    const folder = folderWith({});
    const findingsOf = async (file: string) =>
      (await verifySnapshotArchive(createReadStream(path.join(folder, file)))).findings;
    writeFileSync(
      path.join(folder, "FILE"),
      archiveCases.find((broken) => broken.name === name)?.archive ?? "",
    );
    const [advice = ""] = (await findingsOf("FILE")).map(
      ({ code, text }) => describeFindingAdvice(code) ?? text,
    );
    execSync(`${preparation} ${command.exec(advice)?.[0]}`, { cwd: folder });
    expect(await findingsOf("repaired.snap")).toEqual([]);
  },
);
