import { z } from "zod";
import { retentionEffect } from "#core/backup/retention/contract.ts";
import { defineOperation } from "#core/engine/db/index.ts";
import { formatDestinationLocation } from "#core/engine/storage/contract.ts";
import { everywhere } from "#core/kernel/operations/scope.ts";
import { canReadExternalErrorTexts } from "#core/platform/access/contract.ts";
import { savedRef, toWaitingResponse } from "#core/platform/approvals/contract.ts";
import { toStartedBy } from "#core/platform/jobs/index.ts";
import { destinationAuditFields } from "./audit-fields.ts";
import {
  assessedCoverage,
  chooseDatabaseInput,
  confirmKitInput,
  copyListInput,
  copyOlderInput,
  copyPage,
  copyRef,
  copyRulesPreviewInput,
  destinationList,
  destinationRef,
  editDestinationInput,
  recoveryKit,
  removableArchives,
  removableArchivesInput,
  snapshotFromCopy,
  soleCopies,
  tryDestinationInput,
} from "./contract.ts";
import type { DestinationService } from "./service.ts";

/** A destination receives all secrets of the copied clusters. */
const destinationsTarget = { kind: "destination", id: null, label: "destinations", scopes: [everywhere] };

export function createDestinationOperations(deps: { destinationService: DestinationService }) {
  const { destinationService } = deps;
  const loadAuditTarget = async (id: string) => ({
    ...destinationsTarget,
    id,
    label: (await destinationService.requireDestination(id)).name,
  });
  const manageDefaults = {
    permission: "destination.manage",
    output: destinationRef,
    target: (_: unknown, { id }: { id: string }) => loadAuditTarget(id),
  } as const;
  const previewDefaults = {
    uses: "preview",
    permission: "destination.manage",
    audit: "none",
    auditAction: "destination.preview",
    target: () => destinationsTarget,
  } as const;
  return {
    "copies.destinations": defineOperation({
      api: ["GET /destinations", "List destinations"],
      sharesRun: true,
      output: destinationList,
      permission: "destination.manage",
      audit: "none",
      auditAction: "destination.list",
      target: () => destinationsTarget,
      run: () => destinationService.list(),
    }),
    "copies.coverage": defineOperation({
      api: ["GET /copies/coverage", "Get what would be left if the Snapkeep host was lost"],
      sharesRun: true,
      output: assessedCoverage,
      permission: "snapshot.read",
      audit: "none",
      auditAction: "copy.coverage",
      target: () => ({ kind: "copy", id: null, label: "copies" }),
      run: ({ reach, caller }) => destinationService.readCoverage(reach, canReadExternalErrorTexts(caller)),
    }),
    "copies.saveDestination": defineOperation({
      api: ["PUT /destinations", "Add or update a destination"],
      ...manageDefaults,
      input: editDestinationInput,
      output: savedRef,
      whileWaiting: toWaitingResponse,
      audit: "change",
      signIn: "recent",
      auditAction: "destination.set",
      auditFields: destinationAuditFields,
      target: (_, { id, name }) =>
        id === undefined
          ? { ...destinationsTarget, label: name ?? destinationsTarget.label }
          : loadAuditTarget(id),
      before: (input, caller) =>
        destinationService.assertLocationAllowed(input, { isSystem: caller?.kind === "system" }),
      run: async (context, input) => {
        const { caller, request, tx } = context;
        const isSystem = caller.kind === "system";
        const mayAwaitEncryption = isSystem || request.cause?.kind === "approval";
        const { before, after } = await destinationService.save(
          input,
          { byName: caller.name, mayAwaitEncryption, isSystem },
          tx,
        );
        context.changed(before && destinationService.toAudited(before), destinationService.toAudited(after));
        return { id: after.id };
      },
    }),
    "copies.preview": defineOperation({
      api: ["GET /destinations/{id}/preview", "Preview which copies new rules would delete"],
      ...previewDefaults,
      input: copyRulesPreviewInput,
      output: retentionEffect,
      run: (_, input) => destinationService.preview(input),
    }),
    "copies.removableArchives": defineOperation({
      api: [
        "GET /destinations/{id}/removable-archives",
        "Count the local archives that a new `giveUpDays` would remove",
      ],
      ...previewDefaults,
      input: removableArchivesInput,
      output: removableArchives,
      run: (_, { id, giveUpDays }) => destinationService.countRemovableArchives(id, giveUpDays),
    }),
    "copies.soleCopies": defineOperation({
      api: ["GET /destinations/{id}/sole-copies", "Count the snapshots that only a destination has"],
      ...previewDefaults,
      input: destinationRef,
      output: soleCopies,
      run: (_, { id }) => destinationService.readSoleCopies(id),
    }),
    "copies.removeDestination": defineOperation({
      api: ["DELETE /destinations/{id}", "Remove a destination; existing copies are kept"],
      ...manageDefaults,
      input: destinationRef,
      output: savedRef,
      whileWaiting: toWaitingResponse,
      audit: "change",
      signIn: "recent",
      auditAction: "destination.remove",
      auditFields: destinationAuditFields,
      run: async (context, { id }) => {
        context.changed(destinationService.toAudited(await destinationService.remove(id, context.tx)), null);
        return { id };
      },
    }),
    "copies.copyOlder": defineOperation({
      api: ["POST /destinations/{id}/copy-older", "Copy existing snapshots to a destination"],
      ...manageDefaults,
      input: copyOlderInput,
      detail: ({ onlyLatest }) =>
        onlyLatest ? "Only the latest snapshot of each datacenter" : "All snapshots",
      audit: "change",
      signIn: "recent",
      auditAction: "destination.copy_older",
      run: async (context, { id, onlyLatest }) => {
        await (onlyLatest
          ? destinationService.copyLatest(id)
          : destinationService.includeOlderSnapshots(id, context.tx));
        return { id };
      },
    }),
    "copies.retry": defineOperation({
      api: ["POST /destinations/{id}/retry", "Retry the waiting copies of a destination now"],
      ...manageDefaults,
      input: destinationRef,
      audit: "change",
      auditAction: "destination.retry",
      run: async (context, { id }) => {
        await destinationService.retryCopiesNow(id, context.tx);
        return { id };
      },
    }),
    "copies.confirmDestination": defineOperation({
      api: ["POST /destinations/{id}/confirm", "Confirm the location of a destination on hold"],
      ...manageDefaults,
      input: destinationRef,
      audit: "change",
      signIn: "recent",
      auditAction: "destination.confirm",
      run: async (context, { id }) => {
        await destinationService.confirmLocationAndRecheckCopies(id, context.tx);
        return { id };
      },
    }),
    "copies.chooseDatabase": defineOperation({
      api: [
        "POST /destinations/{id}/database",
        "Decide whether a destination for one cluster gets Snapkeep's database, which has data of all clusters",
      ],
      ...manageDefaults,
      input: chooseDatabaseInput,
      output: savedRef,
      whileWaiting: toWaitingResponse,
      audit: "change",
      signIn: "recent",
      auditAction: "destination.choose_database",
      auditFields: ["databaseChoice"],
      run: async (context, { id, getsDatabase }) => {
        const { before, after } = await destinationService.setGetsDatabaseBackups(
          id,
          getsDatabase,
          context.tx,
        );
        context.changed(before, after);
        return { id };
      },
    }),
    "copies.beginKeys": defineOperation({
      api: [
        "POST /destinations/{id}/recovery-kit",
        "Create encryption keys; the recovery key is returned only once",
      ],
      ...manageDefaults,
      input: destinationRef,
      output: recoveryKit,
      audit: "change",
      signIn: "recent",
      auditAction: "destination.make_kit",
      run: async (context, { id }) => ({
        recoveryKey: await destinationService.createPendingRecoveryKey(id, context.tx),
      }),
    }),
    "copies.confirmKeys": defineOperation({
      api: ["POST /destinations/{id}/encrypt", "Turn on encryption, confirmed with the recovery key"],
      ...manageDefaults,
      input: confirmKitInput,
      output: savedRef,
      whileWaiting: toWaitingResponse,
      hiddenInRequest: { recoveryKey: "confirmed" },
      audit: "change",
      signIn: "recent",
      auditAction: "destination.encrypt",
      run: async (context, { id, recoveryKey }) => {
        const isApproved = context.request.cause?.kind === "approval";
        await destinationService.activateKeysAndEncryptCopies(
          id,
          isApproved ? null : recoveryKey,
          context.tx,
        );
        return { id };
      },
    }),
    "copies.test": defineOperation({
      api: [
        "POST /destinations/{id}/test",
        "Test a destination by writing, reading, listing and deleting a small file",
      ],
      ...manageDefaults,
      uses: "answer",
      input: destinationRef,
      audit: "act",
      auditAction: "destination.test",
      run: async (_, { id }) => {
        await destinationService.test(id);
        return { id };
      },
    }),
    "copies.tryDestination": defineOperation({
      api: ["POST /destinations/test", "Test a destination without saving it"],
      permission: "destination.manage",
      uses: "answer",
      input: tryDestinationInput,
      output: z.object({}),
      audit: "act",
      signIn: "recent",
      auditAction: "destination.test",
      target: (_, { name }) => ({ ...destinationsTarget, label: name }),
      detail: ({ config }) => formatDestinationLocation(config),
      run: async (_, { config }) => {
        await destinationService.testUnsaved(config);
        return {};
      },
    }),
    "copies.list": defineOperation({
      api: ["GET /copies", "List copies, newest first"],
      input: copyListInput,
      output: copyPage,
      permission: "snapshot.read",
      audit: "none",
      auditAction: "copy.list",
      target: () => ({ kind: "copy", id: null, label: "copies" }),
      run: (context, input) =>
        destinationService.listCopies(input, context.reach, canReadExternalErrorTexts(context.caller)),
    }),
    "copies.bringBack": defineOperation({
      api: ["POST /copies/{id}/bring-back", "Restore a deleted snapshot to the history from a copy"],
      uses: "fetch",
      input: copyRef,
      output: snapshotFromCopy,
      permission: "snapshot.upload",
      audit: "act",
      auditAction: "copy.bring_back",
      seenWith: "snapshot.read",
      target: async (_, { id }) => {
        const { clusterId, datacenter, snapshotId } = await destinationService.requireCopy(id);
        return { kind: "copy", id, label: snapshotId, scopes: [{ clusterId, datacenter }] };
      },
      run: async (context, { id }) => ({
        snapshotId: await destinationService.addSnapshotFromCopy(id, context.subject, toStartedBy(context)),
      }),
    }),
  };
}
