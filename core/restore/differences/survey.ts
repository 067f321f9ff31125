import type { ContentsIndex } from "#core/engine/archive/contents-index/index.ts";
import { type RecordKind, vaultStorageOf } from "#core/engine/archive/index.ts";
import type { DifferenceLine } from "#core/engine/archive/thread/index.ts";
import { createFolders } from "./folders.ts";
import { keyTextOf, restorableKindOf } from "./left-out.ts";
import { readRecordFacts } from "./record-facts.ts";

export type DifferenceSurvey = Awaited<ReturnType<typeof surveyDifferences>>;

/**
 * The first pass over the differences finds their folders, names and owners.
 * @param index that of side A. The index of a live side B is only made if it has records that differ.
 */
export async function surveyDifferences(
  lines: AsyncIterable<DifferenceLine>,
  index: ContentsIndex,
  openB: () => Promise<ContentsIndex>,
) {
  const folders = createFolders();
  const vaults = await vaultsIn(index);
  const identities = {
    before: new Map<RecordKind, Set<string>>(),
    after: new Map<RecordKind, Set<string>>(),
  };
  for await (const line of lines) {
    if (line.kind === "kv") {
      const key = keyTextOf(line);
      folders.take(key);
      const vault = vaultStorageOf(key);
      if (vault !== null) vaults.add(vault);
    } else if (restorableKindOf(line) !== undefined)
      for (const side of ["before", "after"] as const) {
        const known = identities[side];
        if (line[side] !== null)
          known.set(line.kind, (known.get(line.kind) ?? new Set<string>()).add(line.id));
      }
  }
  const records = await readRecordFacts(
    { identities: identities.before, open: async () => index },
    { identities: identities.after, open: openB },
  );
  return { folders, vaults: [...vaults], records };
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
