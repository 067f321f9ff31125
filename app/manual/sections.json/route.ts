import { getManualRoot } from "#app/_server/manual-root.ts";
import { openManual } from "../_lib/manual.ts";
import { searchSections } from "../_lib/search.ts";

/** The sections that match `q` for the console's search, or else all headings. Like the manual, they need no sign-in. */
export function GET(request: Request): Response {
  const typed = new URL(request.url).searchParams.get("q");
  const sections = openManual(getManualRoot()).sections();
  return Response.json(
    typed === null ? sections.map(({ text: _, ...name }) => name) : searchSections(sections, typed),
  );
}
