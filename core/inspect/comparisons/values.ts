import type { StoredArchive } from "#core/backup/snapshots/index.ts";
import { diffRecordFields } from "#core/engine/archive/compare/index.ts";
import type { RecordFields, RecordKind } from "#core/engine/archive/index.ts";
import { formatNamespace } from "#core/inspect/contents/contract.ts";
import {
  type ContentsService,
  type Disclosure,
  type HiddenTexts,
  requireIndexedRecord,
  toFieldDifference,
} from "#core/inspect/contents/index.ts";
import { AppError, createConflictError, toAppError } from "#core/kernel/errors.ts";
import type { ComparedRecord, ValueDifference } from "./contract.ts";
import type { ValueWindow } from "./value-window.ts";

export type RecordQuery = {
  kind: RecordKind;
  identity: string;
  identityNow?: string;
  hiddenTexts: HiddenTexts;
};
type Archives = readonly [StoredArchive, StoredArchive];

/** Compares one key or record in both archives, read from them on request. */
export function createValueComparer(contents: ContentsService) {
  return {
    async compareKey(
      { archives: [a, b], valueWindow }: { archives: Archives; valueWindow: ValueWindow | null },
      keyId: string,
      disclosure: Disclosure,
    ): Promise<ValueDifference> {
      const pair = await valueWindow?.read(keyId);
      if (pair)
        return {
          before: pair.before && contents.discloseKey(pair.before, disclosure),
          after: pair.after && contents.discloseKey(pair.after, disclosure),
        };
      const before = await contents.readKeyValue(a, keyId, disclosure);
      const after = await contents.readKeyValue(b, keyId, disclosure);
      if (before === null && after === null)
        throw new AppError("not_found", "Neither snapshot contains this key.");
      const namespaces = [before, after]
        .filter((side) => side !== null)
        .map((side) => formatNamespace(side.entry));
      if (new Set(namespaces).size > 1)
        throw createConflictError(
          `A has this key in ${namespaces.join(", B in ")}. Its values can't be compared.`,
        );
      return { before, after };
    },

    async compareRecord(
      [a, b]: Archives,
      { kind, identity, identityNow = identity, hiddenTexts }: RecordQuery,
    ): Promise<ComparedRecord> {
      const readRecordFields = async (
        archive: StoredArchive,
        recordIdentity: string,
      ): Promise<RecordFields | null> =>
        requireIndexedRecord(await contents.loadIndex(archive), kind, recordIdentity).then(
          ({ fields }) => contents.redactTexts(fields, hiddenTexts),
          (error: unknown) => {
            if (toAppError(error).code === "not_found") return null;
            throw error;
          },
        );
      const before = await readRecordFields(a, identity);
      const after = await readRecordFields(b, identityNow);
      if (before === null && after === null)
        throw new AppError("not_found", "Neither snapshot contains this record.");
      const differences = diffRecordFields(before ?? {}, after ?? {}, { kind, identity });
      return { fields: differences.map(toFieldDifference) };
    },
  };
}
