import { isDeepStrictEqual } from "node:util";
import { ruleNames } from "#core/backup/retention/contract.ts";
import type { RetentionService } from "#core/backup/retention/index.ts";
import { loadDatacenterAuditTarget } from "#core/backup/snapshots/index.ts";
import { defineOperation, type OperationRunContext } from "#core/engine/db/index.ts";
import { toAuditChanges } from "#core/kernel/operations/audit-changes.ts";
import { pickScope } from "#core/kernel/operations/scope.ts";
import { savedRef, toWaitingResponse } from "#core/platform/approvals/contract.ts";
import type { AuditService } from "#core/platform/audit/index.ts";
import type { ClusterService } from "#core/platform/clusters/index.ts";
import {
  recentRuns,
  removeScheduleInput,
  runListInput,
  saveScheduleWithRulesInput,
  scheduleList,
  schedulePreview,
  schedulePreviewInput,
  scheduleRunPage,
} from "./contract.ts";
import type { ScheduleService } from "./service.ts";

const schedulesTarget = { kind: "schedule", id: null, label: "schedules" };
const auditFields = [
  "cron",
  "timeZone",
  "spreadSeconds",
  "mode",
  "maxStaleMs",
  "staleWithoutLeader",
  "enabled",
  "retention",
];
const ruleFields = [...ruleNames, "leastDays", "timeZone", "enabled"] as const;

type Rules = Awaited<ReturnType<RetentionService["findOwnRules"]>>;

/** A schedule and the retention rules that change with it, for the audit log. */
function toAuditedSchedule(schedule: object | null, rules: Rules): object | null {
  if (rules === null) return schedule;
  return { ...schedule, retention: Object.fromEntries(ruleFields.map((field) => [field, rules[field]])) };
}

export function createScheduleOperations(deps: {
  schedules: ScheduleService;
  clusters: ClusterService;
  audit: Pick<AuditService, "write">;
  retention: Pick<RetentionService, "findOwnRules" | "remove" | "save">;
  /** Call it after every change. */
  reschedule: () => void;
}) {
  const { schedules, clusters, retention, reschedule } = deps;

  /** Rules that change with a schedule get their own entry, too. */
  async function writeRetentionEntry(
    { subject, tx }: OperationRunContext,
    before: Rules,
    after: Rules,
  ): Promise<void> {
    const changes = toAuditChanges(ruleFields, before, after);
    if (isDeepStrictEqual(changes.before, changes.after)) return;
    const action = after === null ? "retention.remove" : "retention.set";
    const target =
      after === null ? { ...subject.target, kind: "retention", id: before?.id ?? null } : subject.target;
    await deps.audit.write({ ...subject, action, target, changes }, "ok", undefined, tx);
  }

  const readDefaults = {
    permission: "snapshot.read" as const,
    audit: "none" as const,
    target: () => schedulesTarget,
  };
  return {
    "schedules.list": defineOperation({
      api: ["GET /schedules", "List schedules"],
      sharesRun: true,
      output: scheduleList,
      ...readDefaults,
      auditAction: "schedule.list",
      run: (context) => schedules.list(context.reach),
    }),
    "schedules.runs": defineOperation({
      api: ["GET /schedules/runs", "List scheduled runs, newest first"],
      input: runListInput,
      output: scheduleRunPage,
      ...readDefaults,
      auditAction: "schedule.runs",
      run: (context, input) => schedules.listRuns(input, context.reach),
    }),
    "schedules.recent": defineOperation({
      api: ["GET /schedules/recent", "Summarize the scheduled runs of the last 30 days"],
      sharesRun: true,
      output: recentRuns,
      ...readDefaults,
      auditAction: "schedule.recent",
      run: (context) => schedules.readRecentRuns(context.reach),
    }),
    "schedules.preview": defineOperation({
      api: ["GET /schedules/preview", "Describe a cron expression and its next runs"],
      uses: "preview",
      input: schedulePreviewInput,
      output: schedulePreview,
      ...readDefaults,
      auditAction: "schedule.preview",
      run: async (_, input) => schedules.preview(input),
    }),
    "schedules.save": defineOperation({
      api: ["PUT /schedules", "Set the schedule of a cluster or datacenter"],
      input: saveScheduleWithRulesInput,
      output: savedRef,
      whileWaiting: toWaitingResponse,
      permission: "schedule.manage",
      audit: "change",
      auditAction: "schedule.set",
      auditFields,
      seenWith: "cluster.read",
      target: (_, input) => loadDatacenterAuditTarget(clusters, input),
      run: async (context, input) => {
        const { retention: retentionInput, ...schedule } = input;
        const scope = pickScope(input);
        const rules = retentionInput === undefined ? null : { ...retentionInput, ...scope };
        const { before, after } = await schedules.save(schedule, context.caller.name, context.tx);
        const savedRetention =
          rules === null ? null : await retention.save(rules, context.caller.name, context.tx);
        if (savedRetention !== null)
          await writeRetentionEntry(context, savedRetention.before, savedRetention.after);
        context.changed(
          toAuditedSchedule(before, savedRetention?.before ?? null),
          toAuditedSchedule(after, savedRetention?.after ?? null),
        );
        context.afterCommit(reschedule);
        return { id: after.id };
      },
    }),
    "schedules.remove": defineOperation({
      api: ["DELETE /schedules/{id}", "Delete a schedule"],
      input: removeScheduleInput,
      output: savedRef,
      whileWaiting: toWaitingResponse,
      permission: "schedule.manage",
      audit: "change",
      auditAction: "schedule.remove",
      auditFields,
      seenWith: "snapshot.read",
      target: async (_, { id }) => ({
        ...(await loadDatacenterAuditTarget(clusters, await schedules.requireSchedule(id))),
        kind: "schedule",
        id,
      }),
      run: async (context, input) => {
        const { id } = input;
        const scope = pickScope(await schedules.requireSchedule(id));
        const rules = input.retention === "keep" ? null : await retention.findOwnRules(scope, context.tx);
        const removed = await schedules.remove(id, context.tx);
        if (rules !== null) await retention.remove(rules.id, context.tx);
        await writeRetentionEntry(context, rules, null);
        context.changed(toAuditedSchedule(removed, rules), null);
        context.afterCommit(reschedule);
        return { id };
      },
    }),
  };
}
