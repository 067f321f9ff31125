"use client";
import { Button } from "@mantine/core";
import { IconFingerprint, IconPencil, IconTrash } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { DialogSlot } from "#app/_ui/dialogs/dialog-slot.tsx";
import { lazyDialog } from "#app/_ui/dialogs/lazy-dialog.tsx";
import { useDialog } from "#app/_ui/dialogs/use-dialog.ts";
import { Panel, PanelBody, PanelHeader } from "#app/_ui/layout/panel.tsx";
import { ActionMenu } from "#app/_ui/popups/action-menu.tsx";
import { ErrorNote } from "#app/_ui/status/error-panel.tsx";
import { Time } from "#app/_ui/text/time.tsx";
import type { OwnAccountView, PasskeyView } from "#core/platform/access/contract.ts";
import { passkeysQuery } from "../queries.ts";
import css from "./account.module.css";

const AddPasskeyDialog = lazyDialog(() => import("./add-passkey-dialog.tsx"), "AddPasskeyDialog");
const RenamePasskeyDialog = lazyDialog(() => import("./rename-passkey-dialog.tsx"), "RenamePasskeyDialog");
const RemovePasskeyDialog = lazyDialog(() => import("./remove-passkey-dialog.tsx"), "RemovePasskeyDialog");

type Open = { act: "add"; passkey: null } | { act: "rename" | "remove"; passkey: PasskeyView };

/** Passkeys replace the password: the device asks for a fingerprint or PIN, and they can't be phished. */
export function PasskeysPanel({ account }: { account: OwnAccountView }) {
  const list = useQuery(passkeysQuery);
  const dialog = useDialog<Open>();
  const passkeys = list.data?.passkeys ?? [];
  const refusal = explainPasskeyUnavailable(account);
  return (
    <Panel>
      <PanelHeader title="Passkeys" sub={passkeys.length === 0 ? undefined : String(passkeys.length)} />
      {passkeys.length > 0 && (
        <ul aria-label="Passkeys">
          {passkeys.map((passkey) => (
            <PasskeyLine
              key={passkey.id}
              passkey={passkey}
              onAct={(action) => dialog.open({ act: action, passkey })}
            />
          ))}
        </ul>
      )}
      <PanelBody className={css.lines}>
        {list.error !== null && list.data === undefined && (
          <ErrorNote title="Could not load passkeys." error={list.error} />
        )}
        <p className="t2">
          {refusal ?? "Sign in with your fingerprint or device PIN instead of a password."}
        </p>
        {refusal === null && (
          <div className={css.buttons}>
            <Button
              leftSection={<IconFingerprint aria-hidden />}
              onClick={() => dialog.open({ act: "add", passkey: null })}
            >
              Add passkey…
            </Button>
          </div>
        )}
      </PanelBody>
      <DialogSlot dialog={dialog}>
        {(common, request) => <PasskeyDialog asked={request} {...common} />}
      </DialogSlot>
    </Panel>
  );
}

type DialogProps = { asked: Open; opened: boolean; onClose: () => void };

function PasskeyDialog({ asked, ...props }: DialogProps) {
  switch (asked.act) {
    case "add":
      return <AddPasskeyDialog {...props} />;
    case "rename":
      return <RenamePasskeyDialog passkey={asked.passkey} {...props} />;
    case "remove":
      return <RemovePasskeyDialog passkey={asked.passkey} {...props} />;
    default:
      return asked satisfies never;
  }
}

/** Why the user can't add a passkey, or null. */
function explainPasskeyUnavailable({ passkeySupport, ways }: OwnAccountView): string | null {
  if (!ways.password)
    return `You sign in with ${ways.provider ?? "your identity provider"}. Manage your passkeys there.`;
  return passkeySupport.available ? null : (passkeySupport.reason ?? "Passkeys are not available here.");
}

type LineProps = { passkey: PasskeyView; onAct: (action: "rename" | "remove") => void };

function PasskeyLine({ passkey, onAct }: LineProps) {
  return (
    <li className={css.passkey}>
      <IconFingerprint className="t3" aria-hidden />
      <span className="grow">
        <span className="med">{passkey.name}</span>{" "}
        <span className="t3 fs12">
          {passkey.createdAt !== null && (
            <>
              added <Time at={passkey.createdAt} as="day" />
              {passkey.synced && ", "}
            </>
          )}
          {passkey.synced && "synced between your devices"}
        </span>
      </span>
      <ActionMenu
        label={`Actions for ${passkey.name}`}
        actions={[
          { label: "Rename…", icon: IconPencil, onSelect: () => onAct("rename") },
          { label: "Remove…", icon: IconTrash, danger: true, onSelect: () => onAct("remove") },
        ]}
      />
    </li>
  );
}
