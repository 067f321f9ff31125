"use client";

import { Button, type ButtonProps } from "@mantine/core";
import type { ReactNode } from "react";
import { useCanInAllScopes } from "#app/_client/session/use-can-all.ts";
import type { Permission } from "#core/kernel/operations/permission.ts";
import type { Scope } from "#core/kernel/operations/scope.ts";
import { Tip } from "../popups/tip.tsx";
import { Link } from "./link.tsx";

type Props = ButtonProps & {
  permission: Permission;
  /** All of these have to allow the action. A row with a cluster and a datacenter can be passed. */
  scopes?: readonly Scope[];
  /** The reason if nobody can do it now; null otherwise. */
  reason?: string | null;
  children: ReactNode;
} & ({ onClick: () => void; href?: undefined } | { href: string; onClick?: undefined });

/**
 * A button that stays focusable when disabled and shows the reason. The Tab key skips buttons with `disabled`, and they
 * show no tooltip.
 */
export function GuardedButton({
  permission,
  scopes,
  reason = null,
  children,
  onClick,
  href,
  ...rest
}: Props) {
  const decision = useCanInAllScopes(permission, scopes);
  const disabledReason = decision.allowed ? reason : decision.reason;
  if (disabledReason !== null) {
    return (
      <Tip text={disabledReason}>
        <Button
          {...rest}
          data-disabled
          aria-disabled
          aria-description={disabledReason}
          onClick={(event) => event.preventDefault()}
        >
          {children}
        </Button>
      </Tip>
    );
  }
  if (href !== undefined) {
    return (
      <Button {...rest} component={Link} href={href}>
        {children}
      </Button>
    );
  }
  return (
    <Button {...rest} onClick={onClick}>
      {children}
    </Button>
  );
}
