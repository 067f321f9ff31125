import type { Tx } from "#core/engine/db/index.ts";
import { newAlertId } from "#core/kernel/ids.ts";
import type { Logger } from "#core/kernel/logger.ts";
import { dayMs } from "#core/kernel/time/durations.ts";
import type { AlertOutcome, ConditionContext } from "./conditions/condition.ts";
import type { ActiveCondition, FoundConditions } from "./conditions/find-conditions.ts";
import { toCauseKey } from "./names.ts";
import type { CheckedAlerts, SendableAlert } from "./notifications/pending-messages.ts";
import { judgeAlertOutcome } from "./outcomes/outcomes.ts";
import type { AlertRecord, AlertStore } from "./store.ts";

type Deps = { store: AlertStore; log: Logger };
type AlertUpdate = Partial<
  Pick<AlertRecord, "condition" | "title" | "detail" | "reasons" | "severity" | "actionJson">
>;

/** Past alerts keep the details of the fault, which are no longer true for a channel. */
const worksText = "Snapkeep has checked again, and the problem is gone.";
const waitsForOthers: AlertOutcome = {
  type: "stays",
  severity: "notice",
  detail: "This problem is over, but the destination had other problems, too.",
};

/** The outcomes of the open alerts that were no longer found, by key. Those of one cause end together. */
export async function judgeAlertsNoLongerFound(
  { store, log }: Deps,
  { conditions, isAsBefore }: FoundConditions,
  context: ConditionContext,
): Promise<Map<string, AlertOutcome>> {
  const foundKeys = new Set(conditions.map(({ key }) => key));
  const outcomes = new Map<string, AlertOutcome>();
  const open = await store.listOpenAlerts();
  for (const alert of open) {
    if (foundKeys.has(alert.key) || isAsBefore(alert)) continue;
    try {
      outcomes.set(alert.key, await judgeAlertOutcome(alert, context));
    } catch (error) {
      log.warn({ err: error, alarm: alert.key }, "end of an alert could not be checked");
    }
  }
  const isOver = (key: string): boolean => outcomes.has(key) && outcomes.get(key)?.type !== "stays";
  const keys = [...foundKeys, ...open.map(({ key }) => key)];
  const lasting = new Set(keys.filter((key) => !isOver(key)).map(toCauseKey));
  for (const key of outcomes.keys())
    if (isOver(key) && lasting.has(toCauseKey(key))) outcomes.set(key, waitsForOthers);
  return outcomes;
}

/** Opens new alerts, updates those that are still active, and ends the others. */
export async function saveAlertChanges(
  { store, log }: Deps,
  {
    conditions,
    outcomes,
    now,
  }: { conditions: readonly ActiveCondition[]; outcomes: ReadonlyMap<string, AlertOutcome>; now: Date },
  tx: Tx,
): Promise<CheckedAlerts> {
  const update = async (alert: AlertRecord, words: AlertUpdate): Promise<AlertRecord> =>
    isChanged(alert, words) ? store.updateAlert(alert.id, words, tx) : alert;
  const before = new Map((await store.listOpenAlerts(tx)).map((alert) => [alert.key, alert]));
  const open: SendableAlert[] = [];
  for (const { action, isDeferrable, ...condition } of conditions) {
    const existingAlert = before.get(condition.key);
    before.delete(condition.key);
    const row = { ...condition, actionJson: JSON.stringify(action) };
    if (existingAlert === undefined) {
      log[row.severity === "notice" ? "info" : "warn"]({ alarm: row.key, detail: row.detail }, row.title);
      open.push(await store.createAlert({ ...row, id: newAlertId(), since: now }, tx));
    } else if (isDeferrable) {
      const isOld = now.getTime() - existingAlert.since.getTime() >= dayMs;
      const saved = await update(existingAlert, isOld ? { ...row, severity: "notice" } : row);
      // A channel that has missed it, as during a silence, still gets it with its first severity.
      open.push({ ...saved, severity: row.severity, sends: "once" });
    } else open.push(await update(existingAlert, row));
  }
  const ended: AlertRecord[] = [];
  for (const alert of before.values()) {
    const outcome = outcomes.get(alert.key);
    if (outcome === undefined) open.push(alert);
    else if (outcome.type === "stays") {
      const { type: _, isNews, ...changes } = outcome;
      open.push({ ...(await update(alert, changes)), sends: isNews ? "once" : "nothing" });
    } else {
      const { title, severity, actionJson, detail } =
        outcome.type === "ends" ? { ...alert, ...outcome, detail: outcome.reason } : alert;
      const row = await store.updateAlert(
        alert.id,
        { endedAt: now, title, severity, actionJson, detail },
        tx,
      );
      if (outcome.type === "expires") continue;
      log.info({ alarm: alert.key }, `resolved: ${title}`);
      ended.push(outcome.type === "works" ? { ...row, detail: worksText } : row);
    }
  }
  return { open, ended };
}

const isChanged = (alert: AlertRecord, words: AlertUpdate): boolean =>
  (["condition", "title", "detail", "reasons", "severity", "actionJson"] as const).some(
    (name) => name in words && alert[name] !== words[name],
  );
