const here = "http://snapkeep.invalid";

/**
 * Normalizes the path and query of a request like a browser. Next resolves `..` before it searches for a page, so
 * `/_next/static/../../sign-in` would otherwise mean different pages to Next and to the rules before it.
 * @returns null if the URL is invalid.
 */
export function normalizeRequestTarget(text: string): string | null {
  const address = text.startsWith("/") ? `${here}${text}` : text;
  if (!URL.canParse(address)) return null;
  const { pathname, search } = new URL(address);
  return pathname.startsWith("/") ? `${pathname}${search}` : null;
}
