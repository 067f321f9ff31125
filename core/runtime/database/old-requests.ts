// Converts the requests for approval that versions up to 2.0 stored.
import { z } from "zod";
import type { Database } from "#core/engine/db/index.ts";
import type { SecretBox } from "#core/kernel/encryption/secret-box.ts";
import { pickScope } from "#core/kernel/operations/scope.ts";
import { defineStoredJson } from "#core/kernel/stored-json.ts";
import type { Clock } from "#core/kernel/time/clock.ts";
import {
  mapSettingsByKey,
  type ProtectionSettings,
  toWeakeningBasis,
} from "#core/monitoring/protection/index.ts";
import {
  type ApprovalRecord,
  createRequestInputs,
  getRequestKindName,
  requestValidMs,
} from "#core/platform/approvals/index.ts";
import { computeValuesExpiryMs, listRevertedFolders, parseSelections } from "#core/restore/partial/index.ts";
import { createOldRequestStore } from "./old-request-store.ts";

export type OldRequestDeps = {
  db: Database;
  box: SecretBox;
  clock: Pick<Clock, "nowMs">;
  readSettings: () => Promise<ProtectionSettings>;
};
type Fields = Partial<ApprovalRecord>;

const plainInput = defineStoredJson("a change that waits for approval", z.looseObject({}).nullable());
const knownFields = z.object({
  id: z.string().optional(),
  clusterId: z.string().nullish(),
  datacenter: z.string().nullish(),
  reason: z.string().default(""),
});
/** The settings that an operation without an ID saves. */
const savedSettings: Record<string, readonly string[]> = {
  "schedules.save": ["schedules"],
  "retention.save": ["retentions"],
  "drills.saveSchedule": ["drillSchedules"],
};
const ownBasisOperations = ["silences.create", "losses.markIntended"];

/** The old basis was a hash of what the text says, in the wording of 1.2. */
function toTodaysBasis({ text, datacenter }: ApprovalRecord): string {
  const effect = text.slice(0, text.lastIndexOf(` (${datacenter ?? "all datacenters"} in `));
  return toWeakeningBasis(
    effect
      .replaceAll("raise the objective from", "raise the RPO from")
      .replaceAll("turn off the live check", "stop checking for deletions between snapshots"),
  );
}

/** Up to 1.10, only that hash had the versions. A setting that was edited after the request gets one that can't match. */
function findVersions({ operation, at }: ApprovalRecord, input: object, settings: ProtectionSettings) {
  const { id, clusterId, datacenter = null } = knownFields.safeParse(input).data ?? {};
  const kinds = [...(savedSettings[operation] ?? []), ...("retention" in input ? ["retentions"] : [])];
  const rows = [...mapSettingsByKey(settings)].filter(
    ([key, row]) =>
      row.id === id ||
      (kinds.some((kind) => key.startsWith(`${kind} `)) &&
        "clusterId" in row &&
        "datacenter" in row &&
        row.clusterId === clusterId &&
        row.datacenter === datacenter),
  );
  return Object.fromEntries(
    rows.map(([key, { updatedAt }]) => [
      key,
      at !== null && new Date(updatedAt) <= at ? updatedAt : "edited",
    ]),
  );
}

export async function convertOldRequests({ db, box, clock, readSettings }: OldRequestDeps): Promise<void> {
  const store = createOldRequestStore(db);
  const inputs = createRequestInputs(box);
  const toOutdated = (cause: string): Fields => ({
    state: "outdated",
    sealedInput: null,
    endedAt: new Date(clock.nowMs()),
    endReason: `The request is outdated. ${cause}`,
  });

  /** @returns null if its key is lost. */
  function readInput(request: ApprovalRecord): object | null {
    try {
      return request.sealedInput === null
        ? plainInput.read(request.inputJson ?? "")
        : inputs.decrypt(request);
    } catch {
      return null;
    }
  }

  const readAccessJson = async (request: ApprovalRecord): Promise<string> =>
    JSON.stringify({ scopes: [pickScope(request), await store.readSourceScope(request.basis)] });

  async function convertPlanRequest(request: ApprovalRecord, input: object): Promise<Fields> {
    const plan = await store.findPlan(request.basis);
    if (plan?.state !== "planned") return toOutdated("The plan was applied without it.");
    return {
      reason: knownFields.safeParse(input).data?.reason ?? "",
      accessJson: await readAccessJson(request),
      revertedFolder: listRevertedFolders(parseSelections(plan))[0] ?? null,
      expiresAt: new Date(computeValuesExpiryMs(plan)),
      // Up to 1.10, a plan could have several requests.
      ...((await store.hasNewerRequest(request)) && {
        ...toOutdated("A newer request for this plan has replaced it."),
        endedAt: request.at,
      }),
    };
  }

  async function convertSettingsRequest(request: ApprovalRecord, input: object): Promise<Fields> {
    if (!request.basis.startsWith("effect "))
      return toOutdated("It doesn't say which settings it was made for.");
    const details = inputs.readShown(request).requestDetails ?? {
      versions: findVersions(request, input, await readSettings()),
    };
    return { basis: toTodaysBasis(request), sealedInput: inputs.encrypt(request.id, input, details) };
  }

  async function convertRequest(request: ApprovalRecord): Promise<Fields> {
    const kindName = getRequestKindName(request);
    if (kindName === "restore")
      return { accessJson: await readAccessJson(request), ...(await store.readRestoreEnder(request)) };
    const expiresAt = new Date(request.expiresAt.getTime() + requestValidMs);
    const input = readInput(request);
    if (input === null) return { expiresAt, ...toOutdated("Its input can't be read.") };
    const fields = {
      expiresAt,
      sealedInput: request.sealedInput ?? inputs.encrypt(request.id, input, undefined),
    };
    if (kindName === "plan") return { ...fields, ...(await convertPlanRequest(request, input)) };
    if (ownBasisOperations.includes(request.operation)) return fields;
    return { ...fields, ...(await convertSettingsRequest(request, input)) };
  }

  for (const request of await store.listUnconverted())
    await store.saveConverted(request.id, {
      ...(await convertRequest(request)),
      byTokenId: await store.findRequestingTokenId(request),
    });
  await store.recordPlanHistories();
}
