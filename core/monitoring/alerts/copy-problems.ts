import { pluralize } from "#core/kernel/words.ts";
import type { AlertFinding, ConditionContext } from "./condition.ts";
import { inEach, toDestinations, toRelease, utc } from "./condition-words.ts";

const warning = (key: string, words: { title: string; detail: string }): AlertFinding => ({
  key,
  said: { severity: "warning", ...words, action: toDestinations },
});

const badCopies = (openKeys: ReadonlySet<string>) =>
  inEach(({ copies: { bad, text }, awaitedDestinations }, name) => {
    if (bad === 0) return null;
    // The alert of a destination that works again stays open until its copies have caught up.
    if (awaitedDestinations?.every((id) => openKeys.has(`destination/${id}`))) return "as before";
    const what = bad === 1 ? `A copy of ${name}` : `${bad} copies of ${name}`;
    const title = `${what} can't be used.`;
    return {
      severity: "warning",
      title,
      detail: text ?? "Copying has taken more than a day.",
      action: toDestinations,
    };
  });

/** The problems of copies, by datacenter, and those of whole destinations. */
export async function copyProblems(known: ConditionContext): Promise<AlertFinding[]> {
  const openKeys = new Set((await known.ask.alerts.openAlerts()).map(({ key }) => key));
  const found = [...badCopies(openKeys)(known)];
  for (const { id, name, held, failingSince, text } of known.own.destinations) {
    const words =
      held === null
        ? { title: `Copies to ${name} have failed since ${utc(failingSince ?? "")}.`, detail: text ?? "" }
        : {
            title: `Copies to ${name} have stopped: it may be the wrong location.`,
            detail: `${held} Restore the location, or confirm it on the Destinations page.`,
          };
    found.push(warning(`destination/${id}`, words));
  }
  for (const { id, name, unaccepted, fault, unchecked } of known.own.listings) {
    if (fault !== null) {
      const detail = `${fault} Copying continues, but Snapkeep deletes nothing there until it can list the files.`;
      found.push(warning(`listing/${id}`, { title: `The files in ${name} can't be listed.`, detail }));
    }
    if (unchecked > 0) {
      const title = `${pluralize(unchecked, "archive is", "archives are")} stored only in ${name}, which is disabled.`;
      const detail =
        "Snapkeep doesn't check whether they still exist. Enable the destination, or delete those snapshots.";
      found.push(warning(`disabled/${id}`, { title, detail }));
    }
    if (unaccepted === 0) continue;
    const words = {
      title: `${pluralize(unaccepted, "unknown snapshot was", "unknown snapshots were")} found in ${name}.`,
      detail:
        "They may be newer than Snapkeep's database, or belong to a lost installation. You can restore them, but retention ignores them until you release them.",
    };
    found.push({
      key: `unaccepted/${id}`,
      said: { severity: "warning", ...words, action: toRelease, canWait: true },
    });
  }
  return found;
}
