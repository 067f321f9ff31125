// Facts that never change, and that would take a pass over the whole index each time. They are collected while the index
// is built. An index from before 1.5 has none of them, so each reader can also work its fact out.
import type { ContentsIndex } from "../contents-index/open.ts";
import { getMapField, getTextField } from "../records/identity.ts";
import type { KvRecord, OtherRecord, RecordFields } from "../records/visitor.ts";
import { hasSecretPattern } from "../redaction/secret-shapes.ts";
import { createVaultFinder } from "../vault-storage.ts";
import { readIndexRecords } from "./records.ts";

type IndexFacts = {
  /** Keys that neither hold nor held a lock. */
  readonly keysWithoutLock?: number;
  readonly hasVault?: boolean;
  /** The paths of all of Vault's storages. Missing up to 1.6, and if the list is too long. */
  readonly vaultPaths?: readonly string[];
  readonly agentNodes?: readonly string[];
};

/** The facts of an open index stay in memory, so a longer list is left out. This is enough for about 10,000 agents. */
const agentNodeCharsMax = 300_000;
/** The finder stops at 100 paths, so a list that fits is complete. */
const fitsIntoFacts = (paths: readonly string[]): boolean =>
  paths.length <= 50 && paths.join().length <= 5_000;

/** Collects the facts as a visitor of an archive's records. */
export function createIndexFactsCollector() {
  const vaults = createVaultFinder();
  const agentNodes = new Set<string>();
  let agentNodeChars = 0;
  let keysWithoutLock = 0;
  return {
    kv(record: KvRecord): void {
      vaults.take(record.key);
      if (isWithoutLock(record)) keysWithoutLock += 1;
    },
    other({ kind, fields }: OtherRecord): void {
      const node = kind === "check" ? findAgentNodeName(fields) : null;
      if (node === null) return;
      agentNodeChars += node.length;
      if (agentNodeChars <= agentNodeCharsMax) agentNodes.add(node);
    },
    result: (): IndexFacts => ({
      keysWithoutLock,
      hasVault: vaults.result().length > 0,
      ...(fitsIntoFacts(vaults.result()) && { vaultPaths: vaults.result() }),
      ...(agentNodeChars <= agentNodeCharsMax && { agentNodes: [...agentNodes] }),
    }),
  };
}

export const getIndexFacts = ({ facts }: Pick<ContentsIndex, "facts">): IndexFacts =>
  (facts.kept ?? {}) as IndexFacts;

export const isWithoutLock = ({ lockIndex, session }: KvRecord): boolean => lockIndex === 0 && session === "";

/** The preflight, its outline and the quick checks before the restore all ask for the agents. */
const agentNodesCache = new WeakMap<ContentsIndex, readonly string[]>();

/** The nodes with a Consul agent: those with a serfHealth check. */
export async function listAgentNodes(index: ContentsIndex): Promise<readonly string[]> {
  const knownNodes = getIndexFacts(index).agentNodes ?? agentNodesCache.get(index);
  if (knownNodes !== undefined) return knownNodes;
  const nodes = new Set<string>();
  for await (const { fields } of readIndexRecords(index, "check", (id) => /serfHealth$/i.test(id))) {
    const node = findAgentNodeName(fields);
    if (node !== null) nodes.add(node);
  }
  agentNodesCache.set(index, [...nodes]);
  return [...nodes];
}

/** The node of a serfHealth check. null: it is another check. */
export function findAgentNodeName(fields: RecordFields): string | null {
  return getTextField(getMapField(fields, "Check"), "CheckID") === "serfHealth"
    ? getNonSecretText(fields, "Node")
    : null;
}

/** An index redacts a text that looks like a secret, whatever its field. */
export function getNonSecretText(fields: RecordFields, name: string): string {
  const text = fields[name];
  return typeof text === "string" && !hasSecretPattern(text) ? text : "";
}
