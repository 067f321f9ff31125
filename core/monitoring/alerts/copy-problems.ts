import { countOf } from "#core/kernel/words.ts";
import type { Found, Known } from "./condition.ts";
import { inEach, link, toDestinations, utc } from "./condition-words.ts";

const warning = (key: string, words: { title: string; detail: string }, action = toDestinations): Found => ({
  key,
  said: { severity: "warning", ...words, action },
});

const badCopies = inEach(({ copies: { bad, text, areUnreadable } }, name) => {
  if (bad === 0) return null;
  const what = bad === 1 ? `A copy of ${name}` : `${bad} copies of ${name}`;
  const title = areUnreadable
    ? `${what} can't be read.`
    : `${what} ${bad === 1 ? "is" : "are"} missing or damaged.`;
  return { severity: "warning", title, detail: text ?? "", action: toDestinations };
});

/** The problems of copies, by datacenter, and those of whole destinations. */
export function copyProblems(known: Known): Found[] {
  const found = [...badCopies(known)];
  for (const { id, name, held, failingSince, text } of known.own.destinations) {
    const words =
      held === null
        ? { title: `Copies to ${name} have failed since ${utc(failingSince ?? "")}.`, detail: text ?? "" }
        : {
            title: `Copies to ${name} are on hold.`,
            detail: `${held} Restore the location, or confirm it on the Destinations page.`,
          };
    found.push(warning(`destination/${id}`, words));
  }
  for (const { id, name, unaccepted, fault, unchecked } of known.own.listings) {
    if (fault !== null) {
      const detail = `${fault} Copying goes on, but Snapkeep deletes nothing there until it can list the files.`;
      found.push(warning(`listing/${id}`, { title: `The files in ${name} can't be listed.`, detail }));
    }
    if (unchecked > 0) {
      const title = `${countOf(unchecked, "archive is", "archives are")} stored only in ${name}, which is disabled.`;
      const detail =
        "Snapkeep doesn't check whether they still exist. Enable the destination, or delete those snapshots.";
      found.push(warning(`disabled/${id}`, { title, detail }));
    }
    if (unaccepted === 0) continue;
    const words = {
      title: `${countOf(unaccepted, "unknown snapshot was", "unknown snapshots were")} found in ${name}.`,
      detail:
        "They may be newer than Snapkeep's database, or belong to a lost installation. You can restore them, but no rule counts or deletes them until you accept them.",
    };
    found.push(warning(`unaccepted/${id}`, words, link("Accept…", "/destinations")));
  }
  return found;
}
