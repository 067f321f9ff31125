import { toJson } from "#core/engine/db/index.ts";
import { formatFullMessage } from "#core/kernel/errors.ts";
import { type CopyPage, copyView } from "./contract.ts";
import type { CopyRecord, DestinationRecord, ListedCopy } from "./store.ts";

export const isOnHold = ({ heldFor }: Pick<DestinationRecord, "heldFor">): boolean =>
  heldFor !== null && heldFor !== "confirmed";

export const describeCopyFault = (
  fault: Pick<CopyRecord, "text" | "said"> | null,
  includesProviderText: boolean,
): string | null =>
  fault === null || fault.text === null
    ? null
    : formatFullMessage({ userMessage: fault.text, said: includesProviderText ? (fault.said ?? "") : "" });

/** A good copy in a destination on hold doesn't count, and shows the reason. */
export function toCopyView(
  row: ListedCopy,
  holder: { record: DestinationRecord; isElsewhere: boolean } | undefined,
  /** Whether to include the error message of the storage provider. */
  includesProviderText: boolean,
): CopyPage["rows"][number] {
  const destination = holder?.record;
  const isDestinationOnHold = destination !== undefined && isOnHold(destination);
  return toJson(copyView, {
    ...row,
    destinationName: destination?.name ?? "",
    isElsewhere: holder?.isElsewhere ?? false,
    state: isDestinationOnHold && row.state === "good" ? "waiting" : row.state,
    text: isDestinationOnHold ? destination.heldText : describeCopyFault(row, includesProviderText),
  });
}
