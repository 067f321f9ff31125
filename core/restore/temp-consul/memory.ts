import { formatByteSize } from "#core/kernel/text/format-text.ts";
import { DrillFailed } from "./failure.ts";

type State = { stateBytes: number; records: { total: number } };
/** `limitBytes`: that of the container or service. Without one, Node returns 0, undefined or 2 ** 64. */
type Host = { limitBytes: number | undefined; ownBytes: number };

/** Consul holds the whole state, and indexes for each record. These figures are for keys, which need the least. */
const emptyConsulBytes = 30e6;
const bytesPerRecord = 1_000;
/** What Snapkeep uses beyond this is mostly garbage, which must not decide about a drill. */
const ownBytesMax = 250e6;
/** The estimate is rough, and a refused drill proves nothing. */
const tolerance = 1.1;

const refusal = "Not enough memory for the drill";

/** Whether this is the result of a drill that `assertEnoughMemoryForDrill` has refused. */
export const isMemoryRefusal = (outcomeText: string | null): boolean =>
  outcomeText?.startsWith(refusal) ?? false;

const readHostMemory = (): Host => ({
  limitBytes: process.constrainedMemory(),
  ownBytes: process.memoryUsage.rss(),
});

/**
 * The temporary Consul shares Snapkeep's limit, and a container that exceeds it is killed as a whole.
 * @throws DrillFailed if the state clearly doesn't fit.
 */
export function assertEnoughMemoryForDrill(
  { stateBytes, records }: State,
  { limitBytes, ownBytes } = readHostMemory(),
): void {
  const consulBytes = emptyConsulBytes + stateBytes + records.total * bytesPerRecord;
  const neededBytes = Math.min(ownBytes, ownBytesMax) + consulBytes;
  if (!limitBytes || neededBytes <= limitBytes * tolerance) return;
  throw new DrillFailed(
    `${refusal}: it needs ${formatByteSize(neededBytes)} or more, but Snapkeep's limit is ${formatByteSize(limitBytes)}. This doesn't mean that the snapshot is bad. Raise the limit, or run snapkeep drill on another host.`,
  );
}
