"use client";
import { useState } from "react";
import { useAction } from "#app/_client/use-action.ts";
import { ActionDialog } from "#app/_ui/action-dialog.tsx";
import type { PersonView } from "#core/access/contract.ts";
import { scopeKey } from "../_lib/grant-words.ts";
import { roleNames } from "../_lib/role-names.ts";
import { setGrants } from "../actions.ts";
import { firstDraft, type GrantDraft, GrantsEditor, newDraft, toGrants } from "./grants-editor.tsx";

type Props = { person: PersonView; opened: boolean; onClose: () => void };

export function RolesDialog({ person, ...common }: Props) {
  const [grants, setDrafts] = useState(() => draftsOf(person));
  const save = useAction(setGrants, common.onClose);
  return (
    <ActionDialog
      {...common}
      title={`Change roles for ${person.name}`}
      size={600}
      act={save}
      verb="Change roles"
      failed="Could not change the roles."
      hint={
        person.you
          ? "These are your own roles. The change takes effect immediately."
          : "Takes effect immediately, including in open sessions."
      }
      onAct={() => save.mutate({ id: person.id, grants: toGrants(grants) })}
    >
      <GrantsEditor value={grants} onChange={setDrafts} />
    </ActionDialog>
  );
}

/** An unknown role has no permissions, so it isn't offered again. */
function draftsOf(person: PersonView): GrantDraft[] {
  const drafts = person.grants.flatMap((grant) => {
    const role = roleNames.find((name) => name === grant.role);
    return role === undefined ? [] : [newDraft(role, scopeKey(grant))];
  });
  return drafts.length === 0 ? [firstDraft()] : drafts;
}
