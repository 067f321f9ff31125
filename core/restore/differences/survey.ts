import { isLasting, recordsOf } from "#core/engine/archive/changes/index.ts";
import type { ContentsIndex } from "#core/engine/archive/contents-index/index.ts";
import { isIssuedToken } from "#core/engine/archive/identity/index.ts";
import { type RecordKind, vaultStorageOf } from "#core/engine/archive/index.ts";
import type { DifferenceLine } from "#core/engine/archive/thread/index.ts";
import { createFolders } from "./folders.ts";
import { keyTextOf, restorableKindOf } from "./left-out.ts";

export type DifferenceSurvey = Awaited<ReturnType<typeof surveyDifferences>>;

/**
 * The first pass over the differences finds their folders, names and owners.
 * @param index that of side A. What only side B has is among the differences.
 */
export async function surveyDifferences(lines: AsyncIterable<DifferenceLine>, index: ContentsIndex) {
  const folders = createFolders();
  const vaults = await vaultsIn(index);
  const records = new Map<RecordKind, Set<string>>();
  for await (const line of lines) {
    if (line.kind === "kv") {
      const key = keyTextOf(line);
      folders.take(key);
      const vault = vaultStorageOf(key);
      if (vault !== null) vaults.add(vault);
    } else if (restorableKindOf(line) !== undefined)
      records.set(line.kind, (records.get(line.kind) ?? new Set<string>()).add(line.id));
  }
  return { folders, vaults: [...vaults], ...(await readRecords(index, records)) };
}

async function vaultsIn({ kv }: ContentsIndex): Promise<Set<string>> {
  const paths = new Set<string>();
  let after: string | undefined;
  do {
    const page = await kv.search({ pattern: "*core/?e*", limit: 200, after });
    for (const path of page.items.flatMap(({ text }) => vaultStorageOf(text) ?? [])) paths.add(path);
    after = page.next ?? undefined;
  } while (after !== undefined);
  return paths;
}

async function readRecords(index: ContentsIndex, wanted: ReadonlyMap<RecordKind, ReadonlySet<string>>) {
  const names = new Map<string, string>();
  const issuedTokens = new Set<string>();
  const sessionQueries = new Set<string>();
  for (const [kind, identities] of wanted)
    for await (const record of recordsOf(index, kind)) {
      const { identity, fields } = record;
      if (!identities.has(identity)) continue;
      if (isIssuedToken(record)) issuedTokens.add(identity);
      if (kind === "prepared-query" && !isLasting(record)) sessionQueries.add(identity);
      const name =
        kind === "intention"
          ? `${fields.SourceName} to ${fields.DestinationName}`
          : fields.Name || fields.Description;
      if (kind !== "config-entry" && typeof name === "string" && name !== "") names.set(identity, name);
    }
  return { names, issuedTokens, sessionQueries };
}
