import type { StoredArchive } from "#core/backup/snapshots/index.ts";
import { diffFields, diffTexts } from "#core/engine/archive/compare/index.ts";
import type { RecordFields, RecordKind } from "#core/engine/archive/index.ts";
import { namespaceWords } from "#core/inspect/contents/contract.ts";
import { type ContentsService, findRecord, toFieldDifference } from "#core/inspect/contents/index.ts";
import { AppError, conflict, toAppError } from "#core/kernel/errors.ts";
import type { RecordDifference, ValueDifference } from "./contract.ts";
import { toTextHunks } from "./rows.ts";

type Archives = readonly [StoredArchive, StoredArchive];

/** Larger values are not compared line by line, because this blocks other requests. */
const shownDiff = { pretty: true, charactersMax: 256 * 1024, linesMax: 5_000 };

/** Compares one key or record in both archives, read from them on request. */
export function createValues(contents: ContentsService) {
  return {
    async ofKey([a, b]: Archives, keyId: string, isRevealed: boolean): Promise<ValueDifference> {
      const before = await contents.valueIn(a, keyId, isRevealed);
      const after = await contents.valueIn(b, keyId, isRevealed);
      if (before === null && after === null)
        throw new AppError({ code: "not_found", userMessage: "Neither snapshot contains this key." });
      const namespaces = [before, after].flatMap((side) =>
        side === null ? [] : [namespaceWords(side.entry)],
      );
      if (new Set(namespaces).size > 1)
        throw conflict(`A has this key in ${namespaces.join(", B in ")}. Its values can't be compared.`);
      return { before, after, ...textOf(before, after) };
    },

    async ofRecord([a, b]: Archives, kind: RecordKind, identity: string): Promise<RecordDifference> {
      const fieldsIn = async (archive: StoredArchive): Promise<RecordFields | null> =>
        findRecord(await contents.indexOf(archive), kind, identity).then(
          ({ fields }) => fields,
          (error: unknown) => {
            if (toAppError(error).code === "not_found") return null;
            throw error;
          },
        );
      const [before, after] = [await fieldsIn(a), await fieldsIn(b)];
      if (before === null && after === null)
        throw new AppError({ code: "not_found", userMessage: "Neither snapshot contains this record." });
      const found = diffFields(before ?? {}, after ?? {}, { kind, identity });
      return { fields: found.map(toFieldDifference) };
    },
  };
}

function textOf(
  before: ValueDifference["before"],
  after: ValueDifference["after"],
): Pick<ValueDifference, "text" | "without"> {
  const sides = [before, after].filter((side) => side !== null);
  const closed = sides.find((side) => side.value.state === "closed");
  if (closed !== undefined) {
    return { text: null, without: `Redacted because the key name matches ${closed.entry.closed}` };
  }
  const texts = sides.map(({ value }) => (value.state === "open" ? value : null));
  if (texts.some((value) => value === null || value.form === "binary"))
    return { text: null, without: "There is no line-by-line diff for binary values." };
  if (texts.some((value) => value?.isCut))
    return { text: null, without: "The values are too large for a line-by-line diff." };
  const textIn = (side: ValueDifference["before"]) =>
    side?.value.state === "open" ? Buffer.from(side.value.base64, "base64").toString("utf8") : "";
  const diff = diffTexts(textIn(before), textIn(after), shownDiff);
  const hunks = toTextHunks(diff);
  if ("without" in hunks) return { text: null, without: hunks.without };
  const isJson = diff.kind === "lines" && diff.pretty;
  return { text: { form: isJson ? "json" : "text", hunks: hunks.hunks }, without: null };
}
