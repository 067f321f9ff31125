// Finds where the value of a name ends, in a text of unknown format. If in doubt, it takes more. Browser-safe.
import type { TextSpan } from "./secret-shapes.ts";

export type Label = {
  readonly name: string;
  readonly start: number;
  /** `>` for an XML element, and empty for a space. */
  readonly separator: string;
  readonly valueStart: number;
};

const lineEnd = /[\r\n]/g;
/** In properties and in a shell, a backslash continues the line. */
const continuedLineEnd = /(?<!\\\r?)[\r\n]/g;
/** Indentation, a list's dash, a comment's sign, a shell's `export` and a quote can come before a line's first name. */
const lineStart = /(?:^\ufeff?|[\r\n])([ \t]*(?:(?:-|#+|\/\/|export|set|ENV)[ \t]*)?)(["']?)$/;
const indentCharsMax = 200;
/** Nothing, a bracket or YAML's `|`, perhaps with a comment: the value is in the next lines. */
const blockStart = /(?:[{[(\\]|[|>][+\d-]{0,2})?[ \t]*(?=[\r\n]|$|(?<=[ \t])# )/y;
const hereDocument = /<<-?["']?(\w{1,40})["']?(?=[\r\n])/y;
/** What can't be a secret ends at the next delimiter, even at the start of a line. */
const literal = /(?:true|false|null|\d{1,9})(?=,(?:\s|["'])|[ \t]+#|[ \t]*[}\]])/iy;
const template = /\{\{[^\r\n]{0,200}?\}\}(?![^\s"'])/y;

/** Inside a line, the character before a name says what ends its value: `?a=x&b=y`, `a=x;b=y`, `{a: x, b: y}`. */
const valueEnds: Readonly<Record<string, RegExp>> = {
  "?": /[&\s"'<]/g,
  "&": /[&\s"'<]/g,
  ";": /[;"'<\r\n]/g,
  ",": /[,}"'<\r\n]/g,
  "{": /[,}"'\r\n]/g,
  '"': /["\r\n]/g,
  "'": /['\r\n]/g,
};
const wordEnd = /[\s"']|<\//g;

/** The value without its quotes, or null if it is in the lines below. */
export function findLabelValue(text: string, label: Label): TextSpan | null {
  const start = label.valueStart;
  if (label.separator === ">") return findXmlContentSpan(text, start);
  const quote = matchFromPosition(/"""|'''|\\?"|'/y, text, start)?.[0];
  if (quote !== undefined) return findQuotedSpan(text, start + quote.length, quote);
  if (matchFromPosition(blockStart, text, start) !== null) return null;
  const marker = matchFromPosition(hereDocument, text, start);
  if (marker !== null) return findSpanUntilMarker(text, start + marker[0].length, marker[1] ?? "");
  const whole = matchFromPosition(literal, text, start) ?? matchFromPosition(template, text, start);
  if (whole !== null) return [start, start + whole[0].length];
  return trimSpan(text, [start, searchFrom(chooseValueEnd(text, label), text, start)]);
}

/** Whether other names can be below this one. */
export const opensBlock = (text: string, { valueStart }: Label): boolean =>
  /[{&]/.test(text[valueStart] ?? "") || matchFromPosition(blockStart, text, valueStart) !== null;

/** How far a line's first name is indented. null for any other name, and in a comment. */
export function findLabelIndent(text: string, label: Label): number | null {
  const indent = lineStart.exec(getTextBeforeLabel(text, label))?.[1];
  return indent === undefined || /[#/]/.test(indent) ? null : indent.length;
}

function chooseValueEnd(text: string, label: Label): RegExp {
  const head = getTextBeforeLabel(text, label);
  const [, indent, quote] = lineStart.exec(head) ?? [];
  // In `- "PASSWORD=x"`, the quote encloses the value, too.
  const isQuotedWhole = quote && text[label.start + label.name.length] !== quote;
  if (indent !== undefined && !isQuotedWhole) return continuedLineEnd;
  if (text[label.valueStart] === "[") return /(?<=\])|[\r\n]/g;
  if (text[label.valueStart] === "{") return /(?<=\})|[\r\n]/g;
  const before = head.trimEnd().at(-1) ?? "";
  // In `user="x" password=y`, the quote belongs to the value before.
  return (/["'] $/.test(head) ? undefined : valueEnds[before]) ?? wordEnd;
}

/** The text before a name. It only starts where the whole text starts if that is near. */
function getTextBeforeLabel(text: string, { start }: Label): string {
  return start > indentCharsMax ? `…${text.slice(start - indentCharsMax, start)}` : text.slice(0, start);
}

function findXmlContentSpan(text: string, start: number): TextSpan {
  const data = matchFromPosition(/\s{0,200}<!\[CDATA\[/y, text, start);
  if (data !== null) return findSpanUntilMarker(text, start + data[0].length, "]]>");
  const end = searchFrom(/</g, text, start);
  // Without an end tag, it is a placeholder, as in "login <token> first".
  return text[end + 1] === "/" ? trimSpan(text, [start, end]) : [start, start];
}

function findQuotedSpan(text: string, start: number, quote: string): TextSpan {
  if (quote.length === 3) return findSpanUntilMarker(text, start, quote);
  let end = start;
  while (end < text.length && text[end] !== "\n" && text[end] !== "\r") {
    // YAML and SQL escape a single quote by doubling it.
    const isEscape = quote === "'" ? text.startsWith("''", end) : quote === '"' && text[end] === "\\";
    if (!isEscape && text.startsWith(quote, end)) break;
    end += isEscape ? 2 : 1;
  }
  return [start, Math.min(end, text.length)];
}

function findSpanUntilMarker(text: string, start: number, marker: string): TextSpan {
  const end = text.indexOf(marker, start);
  return trimSpan(text, [start, end < 0 ? text.length : end]);
}

type Block = {
  readonly end: number;
  /** The values that have no name of their own: the items of a list, or the lines of a text. */
  readonly items: readonly TextSpan[];
};

const blockLine = /\r?\n([ \t]*)(-[ \t]+)?([^\r\n]*)/y;
const noValue = /^(?:# |[[\]{},\s]*$)/;
const labeledLine = /^["']?[\w.-]{1,200}["']?(?::(?:\s|$)|[ \t]+[={]|=[^=])/;

/**
 * The lines below a name that are indented further, or that are the items of its list.
 * @param isGroup whether lines with names of their own are part of the value. If not, they make the result null.
 */
export function findIndentedBlock(text: string, label: Label, isGroup: boolean): Block | null {
  const indent = lineStart.exec(getTextBeforeLabel(text, label))?.[1]?.length;
  if (indent === undefined) return null;
  let end = searchFrom(lineEnd, text, label.valueStart);
  const isText = /[|>\\]/.test(text[label.valueStart] ?? "");
  const items: TextSpan[] = [];
  for (
    let line = matchFromPosition(blockLine, text, end);
    line !== null;
    line = matchFromPosition(blockLine, text, end)
  ) {
    const [whole, spaces = "", dash = "", rest = ""] = line;
    if (rest !== "" && spaces.length + Math.min(dash.length, 1) <= indent) break;
    end += whole.length;
    const isLabeled = !isText && labeledLine.test(rest);
    if (isLabeled && !isGroup) return null;
    if (!isLabeled && !noValue.test(rest)) items.push(trimSpan(text, [end - rest.length, end]));
  }
  return { end, items: isText && items.length > 0 ? [[items[0]?.[0] ?? end, end]] : items };
}

/** Leaves out the white space at both ends. */
export function trimSpan(text: string, [start, end]: TextSpan): TextSpan {
  const part = text.slice(start, end);
  const trimmedStart = end - part.trimStart().length;
  return [trimmedStart, trimmedStart + part.trim().length];
}

function matchFromPosition(pattern: RegExp, text: string, position: number): RegExpExecArray | null {
  pattern.lastIndex = position;
  return pattern.exec(text);
}

function searchFrom(pattern: RegExp, text: string, position: number): number {
  return matchFromPosition(pattern, text, position)?.index ?? text.length;
}
