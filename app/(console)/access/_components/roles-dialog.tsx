"use client";
import { useState } from "react";
import { useConflictCheck } from "#app/_client/forms/use-conflict-check.ts";
import { fetchFreshBeforeSave } from "#app/_client/requests/fetch-saved.ts";
import { useActionAndRefresh } from "#app/_client/server-actions/use-action.ts";
import { ActionDialog, type DialogProps } from "#app/_ui/dialogs/action-dialog.tsx";
import type { UserView } from "#core/platform/access/contract.ts";
import { describeGrantScope, encodeScopeOption, parseScopeOption } from "../_lib/grant-text.ts";
import { roleNames } from "../_lib/role-names.ts";
import { useClustersWithDatacenters } from "../_lib/use-scopes.ts";
import { listUsers, setGrants } from "../actions.ts";
import {
  createDefaultGrantDraft,
  createGrantDraftRow,
  type GrantDraft,
  GrantsEditor,
  toGrants,
} from "./grants-editor.tsx";

type Props = DialogProps & { user: UserView };

export function RolesDialog({ user, ...common }: Props) {
  const [grants, setDrafts] = useState(() => ensureAtLeastOneDraft(toGrantDrafts(user)));
  const clusters = useClustersWithDatacenters();
  const describeGrant = ({ role, scope, folder }: GrantDraft): string =>
    `${role} for ${describeGrantScope({ ...parseScopeOption(scope), folder: role === "folder" ? folder : undefined }, clusters)}`;
  const { mergeAndThrowOnConflict } = useConflictCheck(user, {
    fetchCurrent: async () => (await fetchFreshBeforeSave(listUsers)).people.find(({ id }) => id === user.id),
    toFormValues: (saved) => ({ roles: toGrantDrafts(saved).map(describeGrant).sort() }),
    typed: { roles: grants.map(describeGrant).sort() },
    onMerged({ roles }, current) {
      const drafts = new Map(
        [...toGrantDrafts(current), ...grants].map((draft) => [describeGrant(draft), draft]),
      );
      setDrafts(ensureAtLeastOneDraft(roles.flatMap((name) => drafts.get(name) ?? [])));
    },
  });
  const save = useActionAndRefresh(setGrants, common.onClose, mergeAndThrowOnConflict);
  return (
    <ActionDialog
      {...common}
      title={`Change roles for ${user.name}`}
      size={600}
      act={save}
      verb="Change roles"
      failed="Could not change the roles."
      hint={
        user.you
          ? "These are your own roles. The change takes effect immediately."
          : "Takes effect immediately, including in open sessions."
      }
      onAct={() => save.mutate({ id: user.id, grants: toGrants(grants) })}
    >
      <GrantsEditor value={grants} onChange={setDrafts} />
    </ActionDialog>
  );
}

/** An unknown role has no permissions, so it isn't offered again. */
function toGrantDrafts(user: UserView): GrantDraft[] {
  return user.grants
    .map((grant) => {
      const role = roleNames.find((name) => name === grant.role);
      return role === undefined ? null : createGrantDraftRow(role, encodeScopeOption(grant), grant.folder);
    })
    .filter((row) => row !== null);
}

const ensureAtLeastOneDraft = (drafts: GrantDraft[]): GrantDraft[] =>
  drafts.length === 0 ? [createDefaultGrantDraft()] : drafts;
