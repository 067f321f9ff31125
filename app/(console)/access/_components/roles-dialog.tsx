"use client";
import { useState } from "react";
import { useAction } from "#app/_client/use-action.ts";
import { ActionDialog } from "#app/_ui/dialogs/action-dialog.tsx";
import type { UserView } from "#core/platform/access/contract.ts";
import { scopeKey } from "../_lib/grant-words.ts";
import { roleNames } from "../_lib/role-names.ts";
import { setGrants } from "../actions.ts";
import { firstDraft, type GrantDraft, GrantsEditor, newDraft, toGrants } from "./grants-editor.tsx";

type Props = { user: UserView; opened: boolean; onClose: () => void };

export function RolesDialog({ user, ...common }: Props) {
  const [grants, setDrafts] = useState(() => draftsOf(user));
  const save = useAction(setGrants, common.onClose);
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
function draftsOf(user: UserView): GrantDraft[] {
  const drafts = user.grants.flatMap((grant) => {
    const role = roleNames.find((name) => name === grant.role);
    return role === undefined ? [] : [newDraft(role, scopeKey(grant))];
  });
  return drafts.length === 0 ? [firstDraft()] : drafts;
}
