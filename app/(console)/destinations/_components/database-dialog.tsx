"use client";
import { Radio } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { useActionAndRefresh } from "#app/_client/server-actions/use-action.ts";
import { ActionDialog, type DialogProps } from "#app/_ui/dialogs/action-dialog.tsx";
import { toastIfAwaitingApproval } from "#app/_ui/dialogs/approval-toast.ts";
import { Note } from "#app/_ui/status/note.tsx";
import type { Destination } from "#core/backup/destinations/contract.ts";
import { chooseDatabase } from "../actions.ts";
import { destinationsQuery } from "../queries.ts";
import css from "./destinations.module.css";

type Props = DialogProps & { destination: Destination };

/** Says what the database contains before an administrator sends it to a destination that isn't for all clusters. */
export function DatabaseDialog({ destination, ...common }: Props) {
  const { id, name, isSealed, databaseUse } = destination;
  const [answer, setAnswer] = useState<string | null>(null);
  const choice = useActionAndRefresh(
    () => chooseDatabase({ id, getsDatabase: answer === "yes" }),
    (output) => {
      toastIfAwaitingApproval(output);
      common.onClose();
    },
  );
  const { data } = useQuery(destinationsQuery);
  const loss =
    databaseUse === "none" ? null : describeRiskOfLosingBackups(destination, data?.destinations ?? []);
  const isDeleting = answer === "no" && databaseUse !== "none";
  return (
    <ActionDialog
      {...common}
      danger={isDeleting}
      title={`Back up Snapkeep's database to ${name}?`}
      size={560}
      act={choice}
      verb={isDeleting ? "Delete backups" : "Save"}
      failed="Could not save the choice."
      blocked={answer === null ? "Select an option" : null}
      onAct={choice.mutate}
    >
      <p>
        This destination is limited to one cluster, but the database covers all clusters. A backup contains:
      </p>
      <ul className={css.contents}>
        <li>the addresses of all clusters, and the names of their keys and records that changed</li>
        <li>all users with their hashed passwords, and the audit log</li>
        <li>
          all Consul tokens and the keys of all destinations and channels, encrypted with the instance key
        </li>
      </ul>
      <p>
        {isSealed
          ? "This destination's recovery kit decrypts all of this, as well as secret.key and the values of partial restores."
          : "The destination isn't encrypted, so anyone with access to it can read the backups. The backups don't contain the instance key."}
      </p>
      <Radio.Group aria-label="Backups of the database" value={answer} onChange={setAnswer}>
        <div className="stack gap8">
          <Radio value="yes" label={`Back it up to ${name}`} />
          <Radio
            value="no"
            label={databaseUse === "none" ? "Don't back it up there" : "Stop, and delete the backups there"}
          />
        </div>
      </Radio.Group>
      {isDeleting && loss !== null && (
        <Note tone="warn" title={loss}>
          Add an encrypted destination for all clusters first, and wait for its first backup.
        </Note>
      )}
    </ActionDialog>
  );
}

/** What only this destination has outside the host, or null. */
function describeRiskOfLosingBackups(
  { id, isSealed }: Destination,
  destinations: readonly Destination[],
): string | null {
  const others = destinations
    .filter((other) => other.id !== id && other.enabled && other.hold === null && other.lostWith === null)
    .map(({ backup }) => backup)
    .filter((backup) => backup !== null)
    .filter(({ lastAt }) => lastAt);
  if (others.length === 0) return "No other off-host destination has a backup of the database.";
  const isOnlyKey = isSealed && others.every(({ needs }) => needs === "key");
  return isOnlyKey ? "These backups may have the only off-host copy of the instance key." : null;
}
