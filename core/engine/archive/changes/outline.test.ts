import { createReadStream } from "node:fs";
import { expect, it } from "vitest";
import { createTestIndexSource } from "#testing/data/contents-index.ts";
import { openContentsIndex } from "../contents-index/open.ts";
import { runArchiveJobInThread } from "../thread/index.ts";
import { type ArchiveOutline, loadIndexOutline, readOutlineWithoutWorkloads } from "./outline.ts";

const key = { fingerprintKey: "a key for tests" };
/** An index has its records by type, and an archive in Consul's order. */
const sorted = (outline: ArchiveOutline | undefined) => ({
  ...outline,
  records: outline?.records.toSorted((one, other) => one.kind.localeCompare(other.kind)),
});

it.each(["1.8.7", "1.21", "2.1"])(
  "an archive of Consul %s has the same outline as its index, with or without stored facts",
  async (version) => {
    const open = async () =>
      createReadStream(new URL(`../../../../testing/consul-snapshots/${version}/full.snap`, import.meta.url));
    const output: Buffer[] = [];
    const options = { onOutput: (bytes: Buffer) => void output.push(bytes) };

    const outlined = await runArchiveJobInThread({ kind: "verify", outline: key }, [open], options);
    expect(output).toEqual([]);
    expect(outlined.outline?.instances.length).toBeGreaterThan(0);

    const indexed = await runArchiveJobInThread({ kind: "verify", index: key }, [open], options);
    const index = await openContentsIndex(createTestIndexSource(Buffer.concat(output)));
    expect(sorted(outlined.outline)).toEqual(sorted(await loadIndexOutline(index)));
    expect(outlined.inspection).toEqual(indexed.inspection);

    const { kept, ...factsBefore15 } = index.facts;
    expect(kept).toMatchObject({ hasVault: false, agentNodes: expect.arrayContaining([expect.any(String)]) });
    const outline = await loadIndexOutline(index);
    expect(await loadIndexOutline({ ...index, facts: factsBefore15 })).toEqual(outline);
    const servers = outline.instances.filter(({ name }) => name === "consul");
    expect(servers).not.toEqual([]);
    expect(await readOutlineWithoutWorkloads(index)).toEqual({ ...outline, instances: servers });
  },
);
