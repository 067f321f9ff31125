import { IconLock } from "@tabler/icons-react";
import { Link } from "#app/_ui/controls/link.tsx";
import { formatBytes } from "#app/_ui/text/format.ts";
import { compareValues } from "#app/_ui/values/compare-values.ts";
import { chooseValueForm, toDisplayText } from "#app/_ui/values/display-text.ts";
import type { TextDiffLine } from "#app/_ui/values/text-diff-rows.ts";
import { type DisplayedKeyValue, findRedactionRule, type ValuePair } from "#app/_ui/values/value-pair.ts";
import { ValueText } from "#app/_ui/values/value-text.tsx";
import css from "./folder.module.css";

const lineCharsMax = 200;

type Line = Pick<TextDiffLine, "kind" | "parts" | "showsSpaces">;

/** The whole value of an added or deleted key. null: it isn't one line of text. */
function toOnlyLine(kind: Line["kind"], { value }: DisplayedKeyValue): Line[] | null {
  if (value.state === "closed" || value.isCut || chooseValueForm(value) === "binary") return null;
  const text = toDisplayText(value).replace(/\r?\n$/, "");
  return text.includes("\n") ? null : [{ kind, parts: [{ text, marked: true }] }];
}

/** At most one short line of each side has changed. Otherwise null. */
function findShortLines({ before, after }: ValuePair, compared: readonly Line[] | null): Line[] | null {
  const lines =
    before === null || after === null
      ? ((after && toOnlyLine("added", after)) ?? (before && toOnlyLine("removed", before)))
      : (compared?.filter(({ kind }) => kind !== "same") ?? null);
  const isShort = ({ parts }: Line) =>
    parts.reduce((chars, { text }) => chars + text.length, 0) <= lineCharsMax;
  return lines?.every(isShort) && new Set(lines.map(({ kind }) => kind)).size === lines.length ? lines : null;
}

/** A key's change in one line. @param href shows the whole values */
export function ShortValueChange({ values, href }: { values: ValuePair; href: string | null }) {
  const { notes, lines: compared } = compareValues(values);
  const isRedacted = findRedactionRule(values) !== null;
  const lines = isRedacted ? null : findShortLines(values, compared);
  const isExcerpt = lines === null || (compared?.length ?? 0) > lines.length;
  const sizes = [values.before, values.after]
    .filter((side) => side !== null)
    .map(({ entry }) => formatBytes(entry.valueBytes));
  return (
    <span className={css.value}>
      {lines?.map((line, at) => (
        <span key={line.kind}>
          {at > 0 && <span className={css.arrow}> → </span>}
          <ChangedLine
            line={line}
            isAllMarked={!lines.some(({ parts }) => parts.some(({ marked }) => marked))}
          />
        </span>
      ))}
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

/** @param isAllMarked the comparison marks nothing in lines that have nothing in common. */
function ChangedLine({
  line: { kind, parts, showsSpaces },
  isAllMarked,
}: {
  line: Line;
  isAllMarked: boolean;
}) {
  const Marked = kind === "added" ? "ins" : "del";
  if (parts.every(({ text }) => text === "")) return <span className="t3">empty</span>;
  return (
    <bdi className="mono">
      {parts.map(({ text, marked }, at) => {
        const Part = marked || isAllMarked ? Marked : "span";
        return (
          // biome-ignore lint/suspicious/noArrayIndexKey: the parts of a line have no identity
          <Part key={at}>
            <ValueText text={text} showsSpaces={showsSpaces} />
          </Part>
        );
      })}
    </bdi>
  );
}
