"use client";
import { useActionAndRefresh } from "#app/_client/server-actions/use-action.ts";
import { ActionDialog, type DialogProps } from "#app/_ui/dialogs/action-dialog.tsx";
import { Ago } from "#app/_ui/text/time.tsx";
import type { TokenView } from "#core/platform/tokens/contract.ts";
import { revokeToken } from "../actions.ts";

type Props = DialogProps & { token: TokenView };

export function RevokeDialog({ token, ...common }: Props) {
  const revoke = useActionAndRefresh(revokeToken, common.onClose);
  return (
    <ActionDialog
      {...common}
      danger
      title={`Revoke ${token.name}`}
      act={revoke}
      verb={`Revoke ${token.name}`}
      failed="Could not revoke the token."
      onAct={() => revoke.mutate({ id: token.id })}
    >
      <p>
        Requests with <span className="mono">{token.prefix}…</span> are rejected immediately. This can't be
        undone.
      </p>
      <p className="t2">
        {token.lastUsedAt === null ? (
          "Never used."
        ) : (
          <>
            Last used <Ago at={token.lastUsedAt} suffix=" ago" />
            {token.lastUsedBy !== null && (
              <>
                , from <span className="mono">{token.lastUsedBy}</span>
              </>
            )}
            .
          </>
        )}
      </p>
    </ActionDialog>
  );
}
