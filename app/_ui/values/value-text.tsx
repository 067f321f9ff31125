import { IconLock } from "@tabler/icons-react";
import { Fragment } from "react";
import { maskText } from "#core/inspect/contents/names.ts";
import { invalidBytesPattern, maskMark, maskPattern, toCopiedText } from "./display-text.ts";
import { invisibleInLinePattern, markInvisibleCharactersInLine } from "./invisible-characters.ts";
import css from "./visible-text.module.css";
import { VisibleText } from "./visible-text.tsx";

const symbols = [maskPattern, invalidBytesPattern, invisibleInLinePattern]
  .map(({ source }) => source)
  .join("|");
const symbolPattern = new RegExp(`(${symbols})`, "u");
const symbolOrSpacePattern = new RegExp(`(${symbols}|[ \\t\\u00a0]+)`, "u");
const spaceSymbols: Record<string, string> = { " ": "·", "\t": "→", "\u00a0": "°" };
const shownFingerprintChars = 6;

/**
 * A part of a display text, with symbols for what it can't show. `data-copy` has what a symbol stands for, which
 * `copySelectedLines` copies instead.
 */
export function ValueText({ text, showsSpaces = false }: { text: string; showsSpaces?: boolean }) {
  return text.split(showsSpaces ? symbolOrSpacePattern : symbolPattern).map((part, index) => (
    // biome-ignore lint/suspicious/noArrayIndexKey: the parts of a text have no other identity
    <Fragment key={index}>{index % 2 === 0 ? part : <TextSymbol text={part} />}</Fragment>
  ));
}

function TextSymbol({ text }: { text: string }) {
  if (text.startsWith(maskMark)) return <Mask fingerprint={text.slice(maskMark.length)} />;
  if (text.search(invalidBytesPattern) === 0) {
    // The clipboard can't hold these bytes, so they are copied as they are shown.
    return (
      <span className={css.bytes} title="Not valid UTF-8">
        {toCopiedText(text)}
      </span>
    );
  }
  const visibleText = markInvisibleCharactersInLine(text).replace(
    /\s/g,
    (space) => spaceSymbols[space] ?? space,
  );
  return (
    <span data-copy={text}>
      <VisibleText text={visibleText} />
    </span>
  );
}

function Mask({ fingerprint }: { fingerprint: string }) {
  return (
    <>
      {maskText}
      <span className={css.fingerprint} data-copy="" title="Redacted. Equal secrets have equal fingerprints.">
        <IconLock size={11} aria-hidden />
        <span className="sr-only">redacted, fingerprint </span>
        {fingerprint.slice(0, shownFingerprintChars)}
      </span>
    </>
  );
}
