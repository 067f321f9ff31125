import { type Loss, lossWords } from "#core/inspect/changes/contract.ts";
import type { LargeLoss } from "#core/inspect/changes/index.ts";
import { minuteMs } from "#core/kernel/durations.ts";
import { formatElapsedTime } from "#core/kernel/time-words.ts";
import { pluralize } from "#core/kernel/words.ts";
import { agentAdvice, intendedAction, lossPhrase, restoreActions, restoreAll } from "./loss-words.ts";
import { say } from "./phrase.ts";
import { leadingLoss, recentLosses, type Situation } from "./situation.ts";
import { type Rule, type RuleResult, time } from "./verdict-rule.ts";

function goneWords({ earlierSnapshot, count }: Loss, all: Situation): string {
  if (earlierSnapshot === undefined) return "The last snapshot with these records was deleted or is damaged.";
  const { parts, takenAt } = earlierSnapshot;
  const share = parts.reduce((sum, part) => sum + part.count, 0) < count ? "some of them" : "them";
  return `The last snapshot with these records was deleted or is damaged, but the ${time(takenAt, all)} snapshot has ${share}, possibly with older values.`;
}

function lossFound(loss: Loss, all: Situation): Omit<RuleResult, "tone"> {
  const what = lossWords(loss.parts);
  const seenMs = all.nowMs - Date.parse(loss.firstSeenAt);
  const others = recentLosses(all).filter((other) => other !== loss);
  const actions = restoreActions(loss);
  const count = loss.parts.reduce((sum, part) => sum + part.count, 0);
  const isOneKind = new Set(loss.parts.map(({ kind }) => kind)).size === 1;
  const subject = isOneKind && count > 2 ? `All ${what} are` : `The missing data (${what}) is`;
  return {
    label: `Lost ${what}`,
    headline: say(`${all.name} lost `, lossPhrase(loss)),
    statements: [
      agentAdvice(loss),
      loss.isRestorable
        ? `${subject} in the ${time(loss.snapshot.takenAt, all)} snapshot.`
        : goneWords(loss, all),
      `Detected ${seenMs < minuteMs ? "less than a minute" : formatElapsedTime(seenMs)} ago.`,
    ],
    otherProblems: others.some(({ leads }) => leads)
      ? [
          `there ${others.length === 1 ? "is" : "are"} ${pluralize(others.length, "more loss", "more losses")}`,
        ]
      : [],
    actions: actions.length > 0 ? actions : [intendedAction(loss)],
  };
}

function countsFound(large: LargeLoss, all: Situation): Omit<RuleResult, "tone"> {
  const { snapshot } = large;
  return {
    label: `Lost ${large.words}`,
    headline: say(`${all.name} lost ${large.words}`),
    statements: [
      snapshot === null
        ? "No remaining snapshot has these records."
        : `The ${time(snapshot.takenAt, all)} snapshot is the last one with these records.`,
    ],
    actions: [...(snapshot === null ? [] : [restoreAll(snapshot.snapshotId)]), intendedAction(large)],
  };
}

/** A large loss counts at once. Only its alert waits for a second look. */
export const largeLoss: Rule = (all) => {
  if (all.live.large === null) return null;
  const loss = leadingLoss(all.live);
  return {
    tone: "bad",
    ...(loss === undefined ? countsFound(all.live.large, all) : lossFound(loss, all)),
  };
};

export const otherLoss: Rule = (all) => {
  const found = leadingLoss(all.live);
  return found === undefined
    ? null
    : { tone: found.severity === "critical" ? "bad" : "warning", ...lossFound(found, all) };
};

/** A notice changes neither the tone nor the headline, and stays out of a verdict about a loss or worse. */
export function withNotice(found: RuleResult, all: Situation): RuleResult {
  const notice = all.live.losses.find(({ leads }) => leads);
  if (notice?.severity !== "notice" || found.tone === "bad") return found;
  const text = say(
    `At ${time(notice.firstSeenAt, all)}, Snapkeep detected the deletion of `,
    lossPhrase(notice),
    agentAdvice(notice) === "" ? "." : ", but a restore won't help for what agents have registered.",
  );
  return {
    ...found,
    statements: found.statements.toSpliced(1, 0, text),
    actions: [...found.actions, ...restoreActions(notice).slice(0, 1)],
  };
}
