import { PassThrough } from "node:stream";
import { expect, it } from "vitest";
import { writeArchive } from "#testing/data/archive-writer.ts";
import { refusal } from "#testing/refusal.ts";
import { administrator, startRuntime, testRequest } from "#testing/runtime.ts";
import { waitFor } from "#testing/wait-for.ts";

it("an upload that a stop interrupts is refused with an explanation, and only leaves an audit entry", async () => {
  // These tests don't use Consul.
  const first = await startRuntime({ consulAddress: "127.0.0.1:1" });
  const archive = writeArchive();
  const about = { fileName: "a.snap", bytes: archive.length };
  const { url, snapshotId } = await first.execute("snapshots.beginUpload", about);
  const half = new PassThrough();
  half.write(archive.subarray(0, archive.length >> 1));
  const upload = refusal(
    first.runtime.streams.upload(
      url.split("/").at(-1) ?? "",
      administrator,
      testRequest("stream"),
      half,
      archive.length,
    ),
  );
  await waitFor("it to be under way", async () => (await first.snapshotRow(snapshotId))?.state ?? null);
  await first.stop();
  expect(await upload).toBe(
    "stopping: Snapkeep stopped before the snapshot was complete. Nothing was stored.",
  );

  const next = await startRuntime({ consulAddress: "127.0.0.1:1", dataFolder: first.dataFolder });
  expect(await next.snapshotRow(snapshotId)).toBeNull();
  expect(next.archiveFiles()).toEqual([]);
  const rows = (await next.auditRows()).filter((row) => row.targetId === snapshotId);
  expect(rows.at(-1)).toMatchObject({ action: "snapshot.upload", outcome: "failed" });
  await next.remove();
});
