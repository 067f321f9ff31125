import type { DifferenceLine } from "#core/engine/archive/thread/index.ts";
import { toShortPrintableLine } from "#core/kernel/text/clean-text.ts";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import { formatQuotedNames, quotedNamesMax } from "#core/restore/partial/index.ts";
import { decodeDifferenceKey } from "./left-out.ts";
import { differenceLabelCharsMax } from "./list.ts";

/** An undo without the keys that its change added must not look complete. Add the change's unselected differences. */
export function createKeptAdditionsNote() {
  const keys = { noun: "key", plural: "keys", count: 0, names: [] as string[] };
  const entries = { noun: "config entry", plural: "config entries", count: 0, names: [] as string[] };
  return {
    add(line: DifferenceLine): void {
      if (line.change !== "added") return;
      const additions = line.kind === "kv" ? keys : entries;
      additions.count += 1;
      if (additions.names.length === quotedNamesMax) return;
      const name = line.kind === "kv" ? decodeDifferenceKey(line) : line.id;
      additions.names.push(toShortPrintableLine(name, differenceLabelCharsMax));
    },
    buildNotes: (): string[] =>
      [keys, entries]
        .filter(({ count }) => count > 0)
        .map(
          ({ noun, plural, count, names }) =>
            `${formatCountWithNoun(count, noun, plural)} that the change added ${count === 1 ? "stays" : "stay"} in Consul: ${formatQuotedNames(names, count)}.`,
        ),
  };
}
