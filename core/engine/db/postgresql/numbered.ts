const known = new Map<string, string>();
const knownMax = 500;

/** Replaces each `?` outside of texts and names by `$1`, `$2` … */
export function numbered(text: string): string {
  const found = known.get(text);
  if (found !== undefined) return found;
  let number = 0;
  const made = text.replace(/'(?:[^']|'')*'|"[^"]*"|\?/g, (part) => {
    if (part !== "?") return part;
    number += 1;
    return `$${number}`;
  });
  if (known.size === knownMax) known.clear();
  known.set(text, made);
  return made;
}
