export type Variables = { readonly [name: string]: string };

const quotedPart = /'([^']*)'[ \t]*|"((?:\\[\s\S]|[^"\\])*)"[ \t]*/g;
const assignment = new RegExp(
  String.raw`^[ \t]*(?<name>[A-Za-z_]\w*)[ \t]*=[ \t]*(?<quoted>(?:${quotedPart.source})*)(?<bare>(?:\\[\s\S]|[^\\\r\n])*)`,
  "gm",
);

/** Reads a file as systemd's EnvironmentFile= does: quotes only count at the start, and # only at that of a line. */
export function parseEnvironmentFile(text: string): Variables {
  const removeEscapes = (part: string, escapes: RegExp) =>
    part.replaceAll(escapes, (_, letter: string) => (letter === "\n" ? "" : letter));
  const entries = [...text.matchAll(assignment)].map(
    ({ groups: { name = "", quoted = "", bare = "" } = {} }) => {
      const parts = [...quoted.matchAll(quotedPart)].map(
        ([, single, double = ""]) => single ?? removeEscapes(double, /\\(["\\`$\n])/g),
      );
      return [name, `${parts.join("")}${removeEscapes(bare.trimEnd(), /\\([\s\S])/g)}`];
    },
  );
  return Object.fromEntries(entries);
}

/** The sample with these variables at its end. */
export function toEnvironmentFile(sample: string, variables: Variables): string {
  const lines = Object.entries(variables).map(([name, value]) =>
    /^[\w./:@,=+-]*$/.test(value)
      ? `${name}=${value}\n`
      : `${name}="${value.replaceAll(/["\\`$]/g, "\\$&")}"\n`,
  );
  return lines.length === 0 ? sample : `${sample}\n# From snapkeep service install\n${lines.join("")}`;
}
