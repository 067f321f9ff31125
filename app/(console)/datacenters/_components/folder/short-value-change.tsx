import { IconLock } from "@tabler/icons-react";
import { Link } from "#app/_ui/controls/link.tsx";
import { formatBytes } from "#app/_ui/text/format.ts";
import { compareValues } from "#app/_ui/values/compare-values.ts";
import { chooseValueForm, toDisplayText } from "#app/_ui/values/display-text.ts";
import { type DisplayedKeyValue, findRedactionRule, type ValuePair } from "#app/_ui/values/value-pair.ts";
import { sumBy } from "#core/kernel/collections/sum.ts";
import { ChangedLines, ChangedRow, type Line } from "./changed-lines.tsx";
import css from "./folder.module.css";

const lineCharsMax = 200;

/** The whole value of an added or deleted key. null: it isn't text. */
function toAllLines(kind: Line["kind"], { value }: DisplayedKeyValue): Line[] | null {
  if (value.state === "closed" || value.isCut || chooseValueForm(value) === "binary") return null;
  const text = toDisplayText(value).replace(/\r?\n$/, "");
  return text
    .split(/\r?\n/)
    .map((line) => ({ kind, beforeLine: null, afterLine: null, parts: [{ text: line, marked: true }] }));
}

/** At most one short line of each side has changed. Otherwise null. */
function findShortLines(allLines: readonly Line[] | null): Line[] | null {
  const lines = allLines?.filter(({ kind }) => kind !== "same") ?? null;
  const isShort = ({ parts }: Line) => sumBy(parts, ({ text }) => text.length) <= lineCharsMax;
  return lines?.every(isShort) && new Set(lines.map(({ kind }) => kind)).size === lines.length ? lines : null;
}

/** A key's change in one line. @param href shows the whole values. Without it, all changed lines are shown here. */
export function ShortValueChange({ values, href }: { values: ValuePair; href: string | null }) {
  const { notes, lines: compared } = compareValues(values);
  const isRedacted = findRedactionRule(values) !== null;
  const { before, after } = values;
  const allLines =
    before === null || after === null
      ? ((after && toAllLines("added", after)) ?? (before && toAllLines("removed", before)))
      : compared;
  const lines = isRedacted ? null : findShortLines(allLines);
  const isExcerpt = lines === null || (compared?.length ?? 0) > lines.length;
  if (isExcerpt && href === null && allLines !== null && !isRedacted)
    return <ChangedLines lines={allLines} notes={notes} />;
  const sizes = [values.before, values.after]
    .filter((side) => side !== null)
    .map(({ entry }) => formatBytes(entry.valueBytes));
  return (
    <span className={css.value}>
      {lines && <ChangedRow lines={lines} />}
      {isRedacted && (
        <>
          <IconLock size={12} aria-hidden /> Redacted.
        </>
      )}
      {lines === null && !isRedacted && sizes.join(" → ")} <span className="t3">{notes.join(" ")}</span>{" "}
      {isExcerpt && href !== null && (
        <Link className="link" href={href} prefetch={false}>
          Open value
        </Link>
      )}
    </span>
  );
}
