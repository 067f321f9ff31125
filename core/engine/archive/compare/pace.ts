/**
 * Decides how much of an archive to pass on at once. The verifier inflates in another thread and doesn't report bytes
 * without a whole record. The amount in transit is therefore estimated from the decoded records, and should stay at a
 * few MiB, however well the archive is compressed. A wrong estimate costs a millisecond or some memory, never a record.
 */
export type Pace = {
  readonly pieceBytes: () => number;
  /** Reports the position in state.bin that decoding has reached. */
  readonly seen: (stateBytes: number) => void;
  /** To be awaited after a piece was written. */
  readonly written: (bytes: number) => Promise<void> | undefined;
};

const recordBytesOnTheirWay = 4 * 1024 * 1024;
const archiveBytesOnTheirWay = { min: 32 * 1024, max: 1024 * 1024 };
const piecesOnTheirWay = 4;
/** The estimate until the first record. Go's default compression is rarely better. */
const ratioAtFirst = 16;
/** A record can be longer than the data in transit, so waiting for a record must end. */
const waitMs = 1;

export function createPace(): Pace {
  let writtenBytes = 0;
  let stateBytes = 0;
  let unseenBytes = 0;
  let goOn: (() => void) | null = null;

  const onTheirWayMax = (): number => {
    const ratio = stateBytes === 0 ? ratioAtFirst : Math.max(1, stateBytes / writtenBytes);
    const { min, max } = archiveBytesOnTheirWay;
    return Math.min(max, Math.max(min, Math.floor(recordBytesOnTheirWay / ratio)));
  };

  return {
    pieceBytes: () => Math.ceil(onTheirWayMax() / piecesOnTheirWay),
    seen: (bytes) => {
      stateBytes = bytes;
      unseenBytes = 0;
      goOn?.();
      goOn = null;
    },
    written: (bytes) => {
      writtenBytes += bytes;
      unseenBytes += bytes;
      if (unseenBytes < onTheirWayMax()) {
        return undefined;
      }
      unseenBytes = 0;
      return new Promise((resolve) => {
        const timer = setTimeout(resolve, waitMs);
        goOn = () => {
          clearTimeout(timer);
          resolve();
        };
      });
    },
  };
}
