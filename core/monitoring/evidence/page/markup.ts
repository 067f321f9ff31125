/** HTML in which all inserted values are escaped. */
export type Markup = { readonly text: string };
type Part = Markup | string | number | readonly (Markup | string)[];

const entities: Readonly<Record<string, string>> = {
  "&": "&amp;",
  "<": "&lt;",
  ">": "&gt;",
  '"': "&quot;",
  "'": "&#39;",
};

const toEscapedHtml = (part: Part): string => {
  if (typeof part === "object") return "text" in part ? part.text : part.map(toEscapedHtml).join("");
  return String(part).replace(/[&<>"']/g, (letter) => entities[letter] ?? letter);
};

/** html`<p>${name}</p>`: escapes all values, except those created by this function. */
export function html(texts: TemplateStringsArray, ...parts: readonly Part[]): Markup {
  return {
    text: texts.reduce((markup, text, at) => `${markup}${toEscapedHtml(parts[at - 1] ?? "")}${text}`),
  };
}

/** Marks a text as safe. Only for constants, and for text that was escaped in another way. */
export const markAsSafeHtml = (text: string): Markup => ({ text });
