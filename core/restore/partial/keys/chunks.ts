import { transactionOpsMax } from "../contract.ts";
import type { KeyChange } from "./key-changes.ts";
import { isKeyUsableInTransaction, transactionValueBytesMax } from "./keys.ts";

/** Consul's `txn_max_req_len` is 512 KiB unless set, and counts the body. */
const transactionBytesMax = 480 * 1024;

export type SizedChange = Pick<KeyChange, "key"> & { to: { value: { length: number } } | null };

/** A deletion needs a check before it. */
export const countOperations = ({ to }: SizedChange): number => (to === null ? 2 : 1);

/** Groups changes within Consul's limits: at most 64 operations, and a maximum body size. */
export function createKeyChunker<Change extends SizedChange = KeyChange>() {
  let pendingChanges: Change[] = [];
  let bytes = 0;
  let operations = 0;
  return {
    /** Returns the previous chunk if this change doesn't fit into it. */
    addAndTakeFullChunk(change: Change): Change[] {
      const needsOwnChunk = needsOwnRequest(change);
      // Base64 turns three bytes into four, and JSON can need six bytes for one byte of a key.
      const changeBytes =
        Math.ceil((change.to?.value.length ?? 0) / 3) * 4 +
        countOperations(change) * (change.key.length * 6 + 120);
      const isFull =
        pendingChanges.length > 0 &&
        (needsOwnChunk ||
          operations + countOperations(change) > transactionOpsMax ||
          bytes + changeBytes > transactionBytesMax);
      const fullChunk = isFull || pendingChanges.some(needsOwnRequest) ? this.takeRest() : [];
      pendingChanges.push(change);
      bytes += changeBytes;
      operations += countOperations(change);
      return fullChunk;
    },
    takeRest(): Change[] {
      const fullChunk = pendingChanges;
      pendingChanges = [];
      bytes = 0;
      operations = 0;
      return fullChunk;
    },
  };
}

/** Whether a change has to use `/v1/kv/`, because its name or the size of its new value doesn't fit a transaction. */
export function needsOwnRequest({ key, to }: SizedChange): boolean {
  return !isKeyUsableInTransaction(key) || (to?.value.length ?? 0) > transactionValueBytesMax;
}
