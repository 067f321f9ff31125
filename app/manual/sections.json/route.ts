import { manualRoot } from "#app/_server/manual-root.ts";
import { openManual } from "../_lib/manual.ts";

/** The headings for the console's search. Like the manual, they need no sign-in. */
export const GET = (): Response => Response.json(openManual(manualRoot()).sections());
