import { setImmediate as nextTurn } from "node:timers/promises";
import { firstPreviousHash } from "../contract.ts";
import type { AuditBounds, AuditStore, ChainHead } from "../store.ts";
import { computeChainHash, getEntryNumber, type Seals, toCanonicalText } from "./canonical.ts";

const batchRows = 2_000;

/**
 * Adds hashes to the rows from before the chain, to all or none. Never if some rows already have hashes: otherwise, the
 * next start would seal rows inserted by an attacker.
 * @param isUpgrade whether this start added the chain to the database. Later, missing hashes mean that they were
 * removed.
 * @returns the number of sealed rows, and a problem at the end of the chain. A problem doesn't stop the start, because
 * the console is needed during an incident.
 */
export async function upgradeChainAndCheckEnd(
  store: AuditStore,
  seals: Seals,
  isUpgrade: boolean,
): Promise<{ chained: number; fault: string | null }> {
  const chained = isUpgrade && (await store.isUnchained()) ? await buildHashChain(store, seals) : 0;
  return { chained, fault: await findChainEndFault(store, seals, await store.readBounds()) };
}

function buildHashChain(store: AuditStore, seals: Seals): Promise<number> {
  return store.runLongTransaction(async (tx) => {
    const { last } = await store.readBounds(tx);
    let hash: string = firstPreviousHash;
    let entry = 0;
    let count = 0;
    for (;;) {
      const rows = await store.readChainRows(entry + 1, last ?? 0, batchRows, tx);
      if (rows.length === 0) break;
      const links: ChainHead[] = rows.map((row) => {
        entry = getEntryNumber(row);
        hash = computeChainHash(hash, toCanonicalText(row[0]));
        return { entry, hash, seal: seals.row(entry, hash) };
      });
      count += links.length;
      await store.putHashes(links, tx);
      await nextTurn();
    }
    if (count > 0) await store.putHead({ entry, hash }, tx);
    return count;
  });
}

async function findChainEndFault(
  store: AuditStore,
  seals: Seals,
  { head, last, segments }: AuditBounds,
): Promise<string | null> {
  if (head === null) return last === null && segments.length === 0 ? null : "the head is missing";
  if (head.seal !== seals.head(head.entry, head.hash)) return "the head is forged";
  if (last === null) {
    const end = segments.at(-1);
    return end?.lastEntry === head.entry && end.lastHash === head.hash ? null : "the entries are missing";
  }
  if (last !== head.entry) return `the head is entry ${head.entry}, the last entry is ${last}`;
  const [row] = await store.readChainRows(last, last, 1);
  return row?.[1] === head.hash ? null : "the last entry has another hash than the head";
}
