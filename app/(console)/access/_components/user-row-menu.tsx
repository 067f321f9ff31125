"use client";
import {
  IconDeviceDesktopOff,
  IconKey,
  IconShieldCheck,
  IconShieldX,
  IconTrash,
  IconUserCheck,
  IconUserCog,
  IconUserOff,
} from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { ActionMenu } from "#app/_ui/popups/action-menu.tsx";
import type { UserView } from "#core/platform/access/contract.ts";
import type { UserAction } from "../_lib/user-actions.ts";
import { explainBlockedUserActions } from "../_lib/user-text.ts";
import { usersQuery } from "../queries.ts";

export type UserMenuAction = UserAction | "roles";
type Props = { user: UserView; onAct: (act: UserMenuAction, user: UserView) => void };

export function UserRowMenu({ user, onAct }: Props) {
  const disabledReasons = explainBlockedUserActions(user);
  const createActionHandler = (name: UserMenuAction) => () => onAct(name, user);
  const hasProvider = Boolean(useQuery(usersQuery).data?.provider);
  const disabled = user.disabledAt !== null;
  return (
    <ActionMenu
      label={`Actions for ${user.name}`}
      actions={[
        {
          label: "Change roles…",
          icon: IconUserCog,
          onSelect: createActionHandler("roles"),
          disabledReason: disabledReasons.roles,
        },
        {
          label: "Reset password…",
          icon: IconKey,
          onSelect: createActionHandler("password"),
          disabledReason: disabledReasons.password,
        },
        {
          label: "Reset two-factor…",
          icon: IconShieldX,
          onSelect: createActionHandler("secondFactor"),
          disabledReason: disabledReasons.secondFactor,
        },
        {
          label: "Sign out everywhere…",
          icon: IconDeviceDesktopOff,
          onSelect: createActionHandler("sessions"),
          disabledReason: disabledReasons.sessions,
        },
        ...(hasProvider || user.breakGlass
          ? [
              {
                label: user.breakGlass ? "Remove break-glass access…" : "Make break-glass account…",
                icon: IconShieldCheck,
                onSelect: createActionHandler(user.breakGlass ? "breakGlassOff" : "breakGlassOn"),
                disabledReason: disabledReasons.breakGlass,
              },
            ]
          : []),
        {
          label: disabled ? "Enable…" : "Disable…",
          icon: disabled ? IconUserCheck : IconUserOff,
          onSelect: createActionHandler(disabled ? "enable" : "disable"),
          disabledReason: disabledReasons.disable,
          danger: !disabled,
          rule: true,
        },
        {
          label: "Remove…",
          icon: IconTrash,
          onSelect: createActionHandler("remove"),
          disabledReason: disabledReasons.remove,
          danger: true,
        },
      ]}
    />
  );
}
