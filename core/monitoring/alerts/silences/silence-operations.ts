import { defineOperation, type OperationRunContext } from "#core/engine/db/index.ts";
import { AppError } from "#core/kernel/errors.ts";
import type { Caller, CallerRoles } from "#core/kernel/operations/operation.ts";
import { everywhere, pickScope, toScopeKey } from "#core/kernel/operations/scope.ts";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import { formatDurationInUnits, formatUtcTimestamp } from "#core/kernel/text/time-text.ts";
import { minuteMs } from "#core/kernel/time/durations.ts";
import { evaluateAccess } from "#core/platform/access/contract.ts";
import { savedRef, toWaitingResponse } from "#core/platform/approvals/contract.ts";
import type { ApprovalService } from "#core/platform/approvals/index.ts";
import type { ClusterService } from "#core/platform/clusters/index.ts";
import { describeSilenceScopes, type SilenceScope } from "./silence.ts";
import { type CreateSilenceInput, createSilenceInput, silenceList, silenceRef } from "./silence-contract.ts";
import { type SilenceService, toSilenceTimes } from "./silence-service.ts";

type Deps = {
  silences: SilenceService;
  approvals: Pick<ApprovalService, "requestApprovalIfRequired">;
  clusters: Pick<ClusterService, "list">;
  /** Updates open pages, and sends the alerts that are no longer silenced. */
  onChanged: () => void;
};

const toViewer = (caller: Caller): CallerRoles | null => (caller.kind === "system" ? null : caller);

function toSilenceTarget(id: string | null, scopes: readonly SilenceScope[]) {
  const byKey = new Map(scopes.map((scope) => [toScopeKey(scope), pickScope(scope)]));
  return { kind: "silence", id, label: describeSilenceScopes(scopes), scopes: [...byKey.values()] };
}

/** A silence of everything includes alerts that only administrators see, such as those about the audit log. */
function assertMaySilenceAllClusters(caller: Caller, { clusterId }: CreateSilenceInput): void {
  if (clusterId !== null || caller.kind === "system") return;
  const verdict = evaluateAccess(caller, "alert.manage", [everywhere]);
  if (!verdict.allowed) throw new AppError("forbidden", `${verdict.reason}.`);
}

/**
 * Channels already have the open alerts. A silence of alerts that don't exist yet is as strong as disabling a channel,
 * so it waits for approval where that does.
 * @returns the ID of the request; null: the silence can be created.
 */
async function holdForApproval(
  { approvals, clusters }: Deps,
  context: OperationRunContext,
  input: CreateSilenceInput,
) {
  if (input.alerts !== undefined) return null;
  const covered = (await clusters.list()).filter(({ id }) => id === (input.clusterId ?? id));
  const guarded = covered.find(({ restoreApproval }) => restoreApproval === "second-person");
  if (guarded === undefined) return null;
  const from =
    input.startsAt === undefined ? "" : ` from ${formatUtcTimestamp(new Date(input.startsAt).toISOString())}`;
  return approvals.requestApprovalIfRequired(context, {
    operation: "silences.create",
    input,
    clusterId: guarded.id,
    datacenter: input.datacenter,
    alsoIn: covered.length > 1 ? formatCountWithNoun(covered.length - 1, "more cluster") : null,
    text: `silence all alerts for ${formatDurationInUnits(input.minutes * minuteMs, 3)}${from}`,
    basis: "silence",
    access: input.clusterId === null ? { permission: "alert.manage", scopes: [everywhere] } : undefined,
  });
}

export function createSilenceOperations(deps: Deps) {
  const { silences, onChanged } = deps;
  const change = {
    permission: "alert.silence",
    audit: "change",
    auditFields: ["startsAt", "endsAt"],
  } as const;
  return {
    "silences.list": defineOperation({
      api: ["GET /alerts/silences", "List active and planned silences"],
      output: silenceList,
      permission: "snapshot.read",
      audit: "none",
      auditAction: "silence.list",
      target: () => ({ kind: "silence", id: null, label: "silences" }),
      run: async ({ caller }) => ({ silences: await silences.list(toViewer(caller)) }),
    }),
    "silences.create": defineOperation({
      api: [
        "POST /alerts/silences",
        "Stop the notifications of alerts, a datacenter or a cluster for a time",
      ],
      ...change,
      input: createSilenceInput,
      output: savedRef,
      auditAction: "silence.create",
      reason: ({ reason }) => reason,
      seenWith: "snapshot.read",
      target: async ({ caller }, input) => {
        const { scopes, ...target } = toSilenceTarget(
          null,
          await silences.resolveScopes(input, toViewer(caller)),
        );
        if (input.clusterId === null) return target;
        return { ...target, scopes, kind: input.alerts === undefined ? "cluster" : "open alert" };
      },
      before: (input) => silences.assertDatacenterExists(input),
      run: async (context, input) => {
        const { caller, subject, tx } = context;
        assertMaySilenceAllClusters(caller, input);
        const silence = silences.buildDraft(
          input,
          await silences.resolveScopes(input, toViewer(caller)),
          caller.name,
        );
        const requestId = await holdForApproval(deps, context, input);
        if (requestId !== null) return toWaitingResponse(requestId);
        await silences.add(silence, tx);
        subject.target = toSilenceTarget(silence.id, silence.scopes);
        context.changed(null, toSilenceTimes(silence));
        context.afterCommit(onChanged);
        return { id: silence.id };
      },
    }),
    "silences.end": defineOperation({
      api: ["DELETE /alerts/silences/{id}", "End a silence now, or cancel a planned one"],
      ...change,
      input: silenceRef,
      output: silenceRef,
      auditAction: "silence.end",
      seenWith: "snapshot.read",
      target: async (_, { id }) => toSilenceTarget(id, (await silences.requireSilence(id)).scopes),
      run: async (context, { id }) => {
        context.changed(toSilenceTimes(await silences.end(id, context.tx)), null);
        context.afterCommit(onChanged);
        return { id };
      },
    }),
  };
}
