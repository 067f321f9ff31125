import { Tag } from "../status/state-badge.tsx";
import { markInvisibleCharacters, markOuterSpaces } from "./invisible-characters.ts";
import { VisibleText } from "./visible-text.tsx";

const titleCharsMax = 1_000;

/** Makes the name of a key readable: control characters and the spaces around its parts become symbols, and long names lose their middle. */
export function formatKeyName(text: string, charsMax = 160): string {
  const readableText = markOuterSpaces(
    markInvisibleCharacters(text.length > charsMax ? truncateMiddle(text, charsMax) : text),
  );
  return readableText.length > charsMax * 2 ? truncateMiddle(readableText, charsMax) : readableText;
}

function truncateMiddle(text: string, charsMax: number): string {
  const letters = [...text];
  if (letters.length <= charsMax) return text;
  const end = Math.floor((charsMax - 1) / 3);
  return `${letters.slice(0, charsMax - 1 - end).join("")}…${letters.slice(-end).join("")}`;
}

type Props = { text: string; isUtf8?: boolean; charsMax?: number; className?: string; dimsFolder?: boolean };

/** The name of a key, or any other text from outside. It is safe for any content. */
export function KeyNameText({
  text,
  isUtf8 = true,
  charsMax = 160,
  className = "trunc",
  dimsFolder = false,
}: Props) {
  const words = formatKeyName(text, charsMax);
  const titleText = formatKeyName(text, titleCharsMax);
  const nameAt = dimsFolder ? words.lastIndexOf("/", words.length - 2) + 1 : 0;
  return (
    <>
      <bdi className={`mono ${className}`} title={titleText}>
        {nameAt > 0 && (
          <span className="t3">
            <VisibleText text={words.slice(0, nameAt)} />
          </span>
        )}
        <VisibleText text={words.slice(nameAt)} />
      </bdi>
      {!isUtf8 && <Tag>not valid UTF-8</Tag>}
    </>
  );
}
