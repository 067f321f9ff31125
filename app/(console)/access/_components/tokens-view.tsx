"use client";
import { Button } from "@mantine/core";
import { IconApi, IconPlus } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { type ReactNode, useState } from "react";
import { useCan } from "#app/_client/session/use-viewer.ts";
import { ToggleChip } from "#app/_ui/controls/chip.tsx";
import { GuardedButton } from "#app/_ui/controls/guarded-button.tsx";
import { Link } from "#app/_ui/controls/link.tsx";
import { DialogSlot } from "#app/_ui/dialogs/dialog-slot.tsx";
import { lazyDialog } from "#app/_ui/dialogs/lazy-dialog.tsx";
import { useDialog } from "#app/_ui/dialogs/use-dialog.ts";
import { CliStrip } from "#app/_ui/layout/cli-strip.tsx";
import { Panel } from "#app/_ui/layout/panel.tsx";
import { Empty } from "#app/_ui/status/empty.tsx";
import { ErrorPanel } from "#app/_ui/status/error-panel.tsx";
import { SkeletonList } from "#app/_ui/status/skeleton-rows.tsx";
import { everywhere } from "#core/kernel/operations/scope.ts";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import type { TokenView } from "#core/platform/tokens/contract.ts";
import type { GrantableScopesByRole } from "../_lib/role-names.ts";
import { isTokenInactive } from "../_lib/token-text.ts";
import { tokensQuery } from "../queries.ts";
import css from "./access.module.css";
import { AccessFrame } from "./access-frame.tsx";
import { TokenTable } from "./token-table.tsx";

const NewTokenDialog = lazyDialog(() => import("./new-token-dialog.tsx"), "NewTokenDialog");
const RevokeDialog = lazyDialog(() => import("./revoke-dialog.tsx"), "RevokeDialog");

type Open = { act: "new"; token: null } | { act: "revoke"; token: TokenView };

/** API tokens: all of them for users who manage access, otherwise the user's own. */
export function TokensView({ grantable }: { grantable: GrantableScopesByRole }) {
  const can = useCan("token.make");
  const tokens = useQuery({ ...tokensQuery, enabled: can.allowed });
  const dialog = useDialog<Open>();
  const [withOver, setWithOver] = useState(false);
  const allTokens = tokens.data?.tokens;
  const inactiveCount = allTokens?.filter(isTokenInactive).length ?? 0;
  const visibleTokens = withOver ? allTokens : allTokens?.filter((token) => !isTokenInactive(token));
  const make = (
    <GuardedButton
      permission="token.make"
      variant="primary"
      leftSection={<IconPlus aria-hidden />}
      onClick={() => dialog.open({ act: "new", token: null })}
    >
      New token…
    </GuardedButton>
  );
  return (
    <AccessFrame tab="tokens" sub={<Sub tokens={allTokens} />} actions={<Actions>{make}</Actions>}>
      {!can.allowed && (
        <Panel>
          <Empty title="You can't view API tokens" picture={false}>
            {can.reason}. A token never has more permissions than the user who created it.
          </Empty>
        </Panel>
      )}
      {can.allowed && tokens.error !== null && allTokens === undefined && (
        <ErrorPanel title="Could not load API tokens" error={tokens.error} onRetry={tokens.refetch} />
      )}
      {inactiveCount > 0 && (
        <div className={`row ${css.chips}`}>
          <ToggleChip label={`Revoked and expired (${inactiveCount})`} on={withOver} onChange={setWithOver} />
        </div>
      )}
      {can.allowed && (allTokens !== undefined || tokens.error === null) && (
        <Panel aria-busy={tokens.isPending}>
          {visibleTokens === undefined && <SkeletonList rows={3} />}
          {visibleTokens?.length === 0 && <NoToken make={make} />}
          {visibleTokens !== undefined && visibleTokens.length > 0 && (
            <TokenTable tokens={visibleTokens} onRevoke={(token) => dialog.open({ act: "revoke", token })} />
          )}
        </Panel>
      )}
      <DialogSlot dialog={dialog}>
        {(common, { act, token }) =>
          act === "new" ? (
            <NewTokenDialog grantable={grantable} {...common} />
          ) : (
            <RevokeDialog token={token} {...common} />
          )
        }
      </DialogSlot>
    </AccessFrame>
  );
}

function Sub({ tokens }: { tokens: readonly TokenView[] | undefined }) {
  const everybodys = useCan("access.manage", everywhere).allowed;
  if (tokens === undefined) return null;
  const good = tokens.filter((token) => token.state === "active").length;
  return `${formatCountWithNoun(good, "active token")}${everybodys ? "" : " created by you"}`;
}

function Actions({ children }: { children: ReactNode }) {
  return (
    <>
      <Button component={Link} href="/api-reference" leftSection={<IconApi aria-hidden />}>
        API reference
      </Button>
      {children}
    </>
  );
}

function NoToken({ make }: { make: ReactNode }) {
  const seesAllTokens = useCan("access.manage", everywhere).allowed;
  return (
    <Empty
      title={seesAllTokens ? "No API tokens" : "You have no API tokens"}
      actions={make}
      command={<CliStrip command="snapkeep token create --role operator --name ci" />}
      picture={false}
    >
      Scripts and pipelines need a token to call the API. A token has a role, and can't have more permissions
      than you.
    </Empty>
  );
}
