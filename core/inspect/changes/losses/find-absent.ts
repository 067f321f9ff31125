import {
  countAbsentKeys,
  createNameSet,
  findAbsentPaths,
  hasKey,
  type KeyNames,
  type KeyPath,
  type NameSet,
  rootFolder,
} from "#core/engine/archive/changes/index.ts";
import type { ContentsIndex } from "#core/engine/archive/contents-index/index.ts";
import { ownerOf } from "#core/engine/archive/index.ts";
import type { PathChange } from "../contract.ts";
import { lossKinds } from "../names.ts";
import { countOfParts } from "./loss.ts";
import {
  isLinkable,
  type Missing,
  type MissingRecord,
  presenceOf,
  type Shortfall,
  together,
  toNameSet,
} from "./missing.ts";
import { namesShown } from "./missing-parts.ts";
import { boundId, itemsOf, namedRecords, type RecordKind } from "./record-names.ts";
import { type Sight, snapshotSight, turnoverKinds } from "./sight.ts";

/** Everything that a snapshot has and a later sight lacks, routine or not. */
export type Absent = Pick<Missing, "records" | "shortfalls"> & {
  keyPaths: PathChange[];
  /** The hashes of the absent keys in some folders. */
  keysIn: (keyPaths: readonly KeyPath[]) => Promise<Buffer>;
};

/** What users have deleted through Snapkeep, and therefore on purpose. */
export type OwnDeletions = { keys: NameSet; configEntries: ReadonlySet<string> };

/** Each new leader of Vault writes such a key, and deletes those of the earlier ones. */
const vaultLeader = /(?:^|\/)core\/leader\/[^/]+$/;

/** @param known what other losses of this snapshot have */
export async function findAbsent(
  index: ContentsIndex,
  sight: Sight,
  known = together([]),
  deleted: OwnDeletions | null = null,
): Promise<Absent> {
  const present = await sight.names("kv");
  const knownKeys = toNameSet(known.keys);
  const isAbsent: KeyNames["isAbsent"] = (keys, start, end) =>
    present !== null &&
    !hasKey(present, keys, start, end) &&
    !hasKey(knownKeys, keys, start, end) &&
    !deleted?.keys.has(keys, start, end) &&
    !vaultLeader.test(keys.toString("latin1", start, end));
  const keyPaths = await findAbsentPaths(index, rootFolder, { isAbsent, counted: createNameSet() });
  const nameOf = ({ kind, names }: MissingRecord) => `${kind} ${names}`;
  const knownRecords = new Set(known.records.map(nameOf));
  const before = snapshotSight(index);
  const records: MissingRecord[][] = [];
  for (const kind of lossKinds)
    if (kind !== "kv" && kind !== "node" && kind !== "service")
      records.push(await absentRecords(kind, index, before, sight));
  return {
    keyPaths,
    records: records
      .flat()
      .filter((record) => !knownRecords.has(nameOf(record)) && !deleted?.configEntries.has(record.identity)),
    shortfalls: await shortfallsOf(index, before, sight, known.shortfalls),
    async keysIn(wanted) {
      const counted = createNameSet();
      if (keyPaths.length > 0)
        for (const keyPath of wanted) await countAbsentKeys(index, keyPath, { isAbsent, counted });
      return counted.hashes();
    },
  };
}

async function absentRecords(
  kind: RecordKind,
  index: ContentsIndex,
  before: Sight,
  sight: Sight,
): Promise<MissingRecord[]> {
  const present = await sight.names(kind);
  if (present === null) return [];
  const absent: MissingRecord[] = [];
  let had = 0;
  for await (const { identity, names, fields } of namedRecords(index, kind)) {
    if (ownerOf({ kind, identity, fields }) === "issuer") continue;
    had += 1;
    const [id = "", name = ""] = names;
    const items = kind === "config-entry" ? itemsOf(fields) : [];
    const records = items.map((item): MissingRecord => ({ ...item, identity, isNeeded: true, isItem: true }));
    if (!present.has(Buffer.from(id))) {
      const linked = isLinkable(kind) ? ((await sight.linkedIds()) ?? (await before.linkedIds())) : null;
      const isNeeded =
        linked === null ? kind !== "acl-token" : linked.has(id) || linked.has(boundId(kind, name));
      records.push({ kind, identity, names, isNeeded });
    }
    for (const record of records) if ((await presenceOf(record, sight)) !== "present") absent.push(record);
  }
  if (kind !== "acl-token") return absent;
  // Other programs issue tokens, too. If half of them were replaced, that is turnover.
  const has = present.size() - ((await sight.turnover(kind)) ?? 0);
  return 2 * (had - has) > absent.length ? absent : [];
}

async function shortfallsOf(
  index: ContentsIndex,
  before: Sight,
  sight: Sight,
  known: readonly Shortfall[],
): Promise<Shortfall[]> {
  const shortfalls: Shortfall[] = [];
  for (const kind of turnoverKinds) {
    const now = await sight.turnover(kind);
    if (now === null) continue;
    const of = ((await before.turnover(kind)) ?? 0) - countOfParts(known.filter((one) => one.kind === kind));
    if (now >= of) continue;
    const present = await sight.names(kind);
    const gone = new Set<string>();
    for await (const { names } of namedRecords(index, kind)) {
      for (const name of names) if (!present?.has(Buffer.from(name))) gone.add(name);
      if (gone.size >= namesShown) break;
    }
    shortfalls.push({ kind, count: of - now, of, names: [...gone] });
  }
  return shortfalls;
}
