import type { ArchiveStore, ArchiveWriter } from "#core/engine/storage/index.ts";

/**
 * Writes the index of an archive's contents. The index can always be created again, so a failure here doesn't fail the
 * archive. The index is then created on its first use.
 */
export function createContentsPart(store: ArchiveStore, id: string) {
  let writer: ArchiveWriter | null = null;
  let isGivenUp = false;

  const giveUp = async (): Promise<void> => {
    isGivenUp = true;
    // A partial index that can't be removed now is removed at the next start.
    await writer?.abort().catch(() => undefined);
  };
  const runUnlessGivenUp = async (act: () => Promise<unknown>): Promise<void> => {
    if (isGivenUp) return;
    await act().catch(giveUp);
  };

  return {
    write: (bytes: Buffer): Promise<void> =>
      runUnlessGivenUp(async () => {
        writer ??= await store.create(id, "contents");
        await writer.write(bytes);
      }),
    commit: (): Promise<void> => runUnlessGivenUp(async () => writer?.commit()),
    abort: giveUp,
  };
}
