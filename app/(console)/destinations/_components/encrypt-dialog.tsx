"use client";
import { Button, TextInput } from "@mantine/core";
import { IconDownload } from "@tabler/icons-react";
import { useEffect, useRef, useState } from "react";
import { type ActionResult, awaitActionData } from "#app/_client/server-actions/action-result.ts";
import { useAction, useActionAndRefresh } from "#app/_client/server-actions/use-action.ts";
import { downloadAsFile } from "#app/_ui/controls/save-file.ts";
import { ActionDialog, type DialogProps } from "#app/_ui/dialogs/action-dialog.tsx";
import { toastIfAwaitingApproval } from "#app/_ui/dialogs/approval-toast.ts";
import { Note } from "#app/_ui/status/note.tsx";
import type { Destination } from "#core/backup/destinations/contract.ts";
import { encryptCopies, makeRecoveryKit } from "../actions.ts";

export type EnableDestinationAction = () => Promise<ActionResult<{ id: string }>>;
type Props = DialogProps & {
  destination: Destination;
  /** For a new destination that is disabled until it is encrypted. */
  first?: { enable: EnableDestinationAction; onDone: () => void };
};

const encryptionTexts = {
  title: "Encrypt copies in",
  verb: "Encrypt",
  failed: "Could not turn on encryption.",
  hint: "Existing copies are replaced with encrypted ones, unless they are locked or have no local archive.",
};
const newKeysTexts = {
  title: "Change the encryption keys of",
  verb: "Change keys",
  failed: "Could not change the keys.",
  hint: "Only new copies use the new keys.",
};

/** Encrypts copies only after the user has proved that they have the key to open them without Snapkeep. */
export function EncryptDialog({ destination, first, ...common }: Props) {
  const [typed, setTyped] = useState("");
  const { id, name, isSealed } = destination;
  const texts = isSealed ? newKeysTexts : encryptionTexts;
  const kit = useAction({ mutationFn: () => awaitActionData(makeRecoveryKit({ id })) });
  // For a new destination, the user has just asked for the kit.
  const isNew = first !== undefined;
  useEffect(() => {
    if (isNew) kit.mutate();
  }, [isNew, kit.mutate]);
  const isEncrypted = useRef(false);
  const confirm = useActionAndRefresh(
    async () => {
      if (first === undefined) return encryptCopies({ id, recoveryKey: typed });
      // A kit is confirmed only once, so a second attempt only enables the destination.
      if (!isEncrypted.current) await awaitActionData(encryptCopies({ id, recoveryKey: typed }));
      isEncrypted.current = true;
      return first.enable();
    },
    (output) => {
      common.onClose();
      if (!toastIfAwaitingApproval(output)) first?.onDone();
    },
  );
  const key = kit.data?.recoveryKey ?? null;
  const createdAt = new Date(kit.submittedAt);
  return (
    <ActionDialog
      {...common}
      title={`${texts.title} ${name}`}
      size={620}
      act={confirm}
      verb={texts.verb}
      failed={texts.failed}
      hint={first === undefined ? texts.hint : "If you cancel, the destination stays disabled."}
      blocked={typed.trim() === "" ? "Enter the key from the recovery kit" : null}
      onAct={confirm.mutate}
    >
      <Note tone="warn" title="Store the recovery kit separately from Snapkeep and the copies.">
        If the Snapkeep host is lost, the key in the kit is the only way to decrypt the copies.
      </Note>
      {isSealed && (
        <Note tone="warn" title="Keep the old kit, too.">
          Existing copies aren't encrypted again. The old kit still decrypts them, and the new one doesn't.
        </Note>
      )}
      {key === null ? (
        <Button loading={kit.isPending} onClick={() => kit.mutate()}>
          Create recovery kit
        </Button>
      ) : (
        <>
          <pre className="mono" style={{ whiteSpace: "pre-wrap", overflowWrap: "anywhere" }}>
            {formatRecoveryKit(destination, key, createdAt)}
          </pre>
          <Button
            leftSection={<IconDownload aria-hidden />}
            onClick={() =>
              downloadAsFile(
                formatRecoveryKit(destination, key, createdAt),
                formatKitFileName(name, createdAt),
              )
            }
          >
            Download recovery kit
          </Button>
          <TextInput
            label="Key from the recovery kit"
            description="Enter the key from your saved kit to confirm that you have it."
            value={typed}
            autoComplete="off"
            spellCheck={false}
            onChange={(event) => setTyped(extractRecoveryKey(event.currentTarget.value))}
          />
        </>
      )}
    </ActionDialog>
  );
}

/** Users also paste the whole kit. */
const extractRecoveryKey = (text: string): string => /AGE-SECRET-KEY-1[A-Z\d]{58}/.exec(text)?.[0] ?? text;

/** A new kit must not overwrite another one, whose copies only it can decrypt. */
const formatKitFileName = (name: string, createdAt: Date): string =>
  `snapkeep-recovery-kit-${name.replace(/[^\p{L}\p{N}]+/gu, "-")}-${createdAt.toISOString().slice(0, 19).replaceAll(":", "")}Z.txt`;

/** Everything needed to restore a datacenter from a copy, for an engineer who doesn't know Snapkeep. */
const formatRecoveryKit = (
  { name, place: location }: Destination,
  key: string,
  createdAt: Date,
): string => `Recovery kit for the Consul snapshots in ${name}
${location}
Created on ${createdAt.toISOString().slice(0, 10)} (UTC). Copies that were encrypted with an earlier kit need that kit.

${key}

Save the line above as key.txt. Then run, with the copies in FOLDER:

  snapkeep restore latest --in FOLDER --recovery-key key.txt

Or, with age and consul installed:

  age -d -i key.txt COPY.snap.age > copy.snap
  consul snapshot inspect copy.snap
  consul snapshot restore copy.snap
`;
