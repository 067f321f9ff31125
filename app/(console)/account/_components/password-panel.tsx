"use client";
import { Button } from "@mantine/core";
import { DialogSlot } from "#app/_ui/dialogs/dialog-slot.tsx";
import { lazyDialog } from "#app/_ui/dialogs/lazy-dialog.tsx";
import { useDialog } from "#app/_ui/dialogs/use-dialog.ts";
import { Panel, PanelBody, PanelHeader } from "#app/_ui/layout/panel.tsx";
import type { OwnAccountView } from "#core/platform/access/contract.ts";
import css from "./account.module.css";

const PasswordDialog = lazyDialog(() => import("./password-dialog.tsx"), "PasswordDialog");

export function PasswordPanel({ account }: { account: OwnAccountView }) {
  const dialog = useDialog<null>();
  const { provider } = account.ways;
  return (
    <Panel>
      <PanelHeader title="Password" />
      <PanelBody className={css.lines}>
        {account.ways.password ? (
          <>
            <p className="t2">Changing your password signs you out of all other sessions.</p>
            <div className={css.buttons}>
              <Button onClick={() => dialog.open(null)}>Change password…</Button>
            </div>
          </>
        ) : (
          <p className="t2">
            You sign in with {provider ?? "your identity provider"}. Change your password there.
          </p>
        )}
      </PanelBody>
      <DialogSlot dialog={dialog}>
        {(common) => <PasswordDialog name={account.name} {...common} />}
      </DialogSlot>
    </Panel>
  );
}
