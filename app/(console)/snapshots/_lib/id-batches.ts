const snapshotsPerRequest = 20;

/** The IDs as lists with commas, each short enough for one request. */
export const toIdBatches = (snapshotIds: readonly string[]): string[] =>
  Array.from({ length: Math.ceil(snapshotIds.length / snapshotsPerRequest) }, (_, index) =>
    snapshotIds.slice(index * snapshotsPerRequest, (index + 1) * snapshotsPerRequest).join(),
  );
