import { randomUUID } from "node:crypto";
import { unlink } from "node:fs/promises";
import { tmpdir } from "node:os";
import path from "node:path";
import { RequestFailed } from "../exit.ts";
import type { CommandIo } from "../io.ts";
import type { ServerFlags } from "../server/connect.ts";
import { describeDamagedDownload, findOnServer } from "../server/find-on-server.ts";
import { type ArchiveFile, readBytes } from "./archive-file.ts";
import { openNewFile } from "./new-file.ts";

/**
 * Downloads a snapshot once, however often the command reads it. The file has the cluster's secrets, so it loses its name
 * before it gets any data: the system then frees it however the process ends.
 */
export async function downloadArchive(id: string, flags: ServerFlags, io: CommandIo): Promise<ArchiveFile> {
  const { snapshot, saveTo } = await findOnServer(id, flags, io);
  const file = path.join(tmpdir(), `snapkeep-${randomUUID()}`);
  const handle = await openNewFile(file);
  // This also keeps the garbage collector from closing the file, which Node reports as an error.
  process.once("exit", () => void handle.close());
  await unlink(file);
  const { isIntact } = await saveTo(handle, file);
  if (!isIntact) throw new RequestFailed(describeDamagedDownload(snapshot), false);

  async function* read(): AsyncGenerator<Buffer> {
    for (let at = 0; ;) {
      const { buffer, bytesRead } = await handle.read(Buffer.allocUnsafe(readBytes), 0, readBytes, at);
      if (bytesRead === 0) return;
      at += bytesRead;
      yield buffer.subarray(0, bytesRead);
    }
  }

  return { name: snapshot.id, file: null, canReopen: true, open: read };
}
