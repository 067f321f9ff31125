/** Deeper JSON stays unformatted. This also protects the stack. */
const depthMax = 200;

/**
 * Formats JSON so that equal content gives equal text: two spaces, one line per item, sorted names. Numbers and strings
 * stay as written, because a number can be more exact than in JavaScript. Returns null if the text isn't JSON or is
 * nested too deeply.
 */
export function toPrettyJson(text: string): string | null {
  try {
    JSON.parse(text);
  } catch {
    return null;
  }
  // The text is valid JSON, so the code below doesn't check for errors.
  const tokens = text.match(/"[^"\\]*(?:\\.[^"\\]*)*"|[{}[\],:]|[^\s{}[\],:"]+/g) ?? [];
  const cursor: Tokens = { tokens, at: 0 };
  return formatNextValue(cursor, 0);
}

type Tokens = { readonly tokens: readonly string[]; at: number };

function takeToken(cursor: Tokens): string {
  const token = cursor.tokens[cursor.at] ?? "";
  cursor.at += 1;
  return token;
}

function formatNextValue(cursor: Tokens, depth: number): string | null {
  const token = takeToken(cursor);
  if (token !== "{" && token !== "[") {
    return token;
  }
  if (depth === depthMax) {
    return null;
  }
  const close = token === "{" ? "}" : "]";
  const items: { readonly name: string; readonly text: string }[] = [];
  while (cursor.tokens[cursor.at] !== close) {
    const name = token === "{" ? takeToken(cursor) : "";
    if (token === "{") {
      takeToken(cursor);
    }
    const text = formatNextValue(cursor, depth + 1);
    if (text === null) {
      return null;
    }
    items.push({ name, text });
    if (cursor.tokens[cursor.at] === ",") {
      takeToken(cursor);
    }
  }
  takeToken(cursor);
  return formatContainer(token, close, token === "{" ? items.sort(byName) : items, depth);
}

/** Repeated names keep their order, because the last one counts. */
function byName(a: { readonly name: string }, b: { readonly name: string }): number {
  return a.name < b.name ? -1 : a.name > b.name ? 1 : 0;
}

function formatContainer(
  open: string,
  close: string,
  items: readonly { readonly name: string; readonly text: string }[],
  depth: number,
): string {
  if (items.length === 0) {
    return open + close;
  }
  const indent = "  ".repeat(depth + 1);
  const lines = items.map(({ name, text }) => `${indent}${name === "" ? "" : `${name}: `}${text}`);
  return `${open}\n${lines.join(",\n")}\n${"  ".repeat(depth)}${close}`;
}
