import { Readable } from "node:stream";
import type { Scope } from "#core/kernel/operations/scope.ts";
import { administrator, type TestRuntime, testRequest } from "./runtime.ts";

/** Uploads an archive like a user's browser. @returns the snapshot's ID. */
export async function uploadArchive(snapkeep: TestRuntime, archive: Buffer, scope: Scope): Promise<string> {
  const about = { fileName: "a.snap", bytes: archive.length, ...scope };
  const { url } = await snapkeep.execute("snapshots.beginUpload", about);
  const ticket = url.split("/").at(-1) ?? "";
  const { streams } = snapkeep.runtime;
  const { id } = await streams.upload(
    ticket,
    administrator,
    testRequest("stream"),
    Readable.from([archive]),
    archive.length,
  );
  return id;
}
